import Primitives

/// The Authentication-Results header (RFC 8601), in which a mail server reports whether an email's
/// sender is authentic.
///
/// Any sender can forge this header. The help desk's own server adds its header above all others,
/// so only the topmost one is trusted, and only if it has a configured server name.
struct AuthenticationResults {
    private struct Result {
        let method: String
        let value: String
        let properties: [String: String]
    }

    private let server: String
    private let results: [Result]

    private init(_ field: [UInt8]) {
        let parts = Self.parts(of: field)
        server = parts.first.flatMap { $0.first } ?? ""
        results = parts.dropFirst().prefix(Self.resultsMax).compactMap { words -> Result? in
            guard let first = words.first, let (name, value) = Self.pair(first) else { return nil }
            let method = String(name.prefix { $0 != "/" })
            let properties = words.dropFirst().compactMap(Self.pair)
            return Result(
                method: method,
                value: value,
                properties: Dictionary(properties) { first, _ in first }
            )
        }
    }

    /// The maximum number of results to parse. Real servers run fewer checks.
    private static let resultsMax = 64

    /// Returns the trusted mail server's verdict on whether the email is really from `address`.
    static func proof(
        of address: String,
        in headers: HeaderBlock,
        by servers: Set<String>
    ) -> MailOrigin.Proof {
        guard let field = headers.first("authentication-results") else { return .unknown }
        let found = AuthenticationResults(field)
        guard servers.contains(found.server) else { return .unknown }
        return found.proof(of: MailAddresses.domain(of: address))
    }

    private func proof(of domain: Substring) -> MailOrigin.Proof {
        func isAbout(_ result: Result, _ property: String) -> Bool {
            guard let value = result.properties[property] else { return false }
            // `smtp.mailfrom` and `header.i` may hold a full email address, so extract the domain.
            let other = MailAddresses.domain(of: value)
            return MailAddresses.isWithin(domain, other) || MailAddresses.isWithin(other, domain)
        }
        for result in results where result.method == "dmarc" {
            switch result.value {
            case "pass", "bestguesspass":
                // Trust the pass only if it is for the sender's domain. The mail server may have
                // checked a different From address than the one that we display.
                let isSame =
                    result.properties["header.from"] == nil || isAbout(result, "header.from")
                return isSame ? .proved : .forged
            case "fail": return .forged
            default: break  // The domain has no DMARC policy, so fall back to DKIM and SPF.
            }
        }
        let isSigned = results.contains {
            $0.method == "dkim" && $0.value == "pass"
                && (isAbout($0, "header.d") || isAbout($0, "header.i"))
        }
        let senders = results.filter { $0.method == "spf" && isAbout($0, "smtp.mailfrom") }
        if isSigned || senders.contains(where: { $0.value == "pass" }) { return .proved }
        return senders.contains { $0.value == "fail" } ? .forged : .unknown
    }

    // MARK: Reading

    /// Splits the header at semicolons, then splits each part into lowercase words. Removes
    /// comments and quotes.
    private static func parts(of field: [UInt8]) -> [[String]] {
        var parts: [[String]] = [[]]
        var word: [UInt8] = []
        var depth = 0
        var isQuoted = false
        var isEscaped = false
        func end() {
            if !word.isEmpty {
                let text = String(decoding: word, as: UTF8.self)
                parts[parts.count - 1].append(GraphemeClusters.shortened(text))
            }
            word = []
        }
        for byte in field {
            if isEscaped {
                isEscaped = false
                if depth == 0 { word.append(ASCII.lowercased(byte)) }
                continue
            }
            switch byte {
            case UInt8(ascii: "\\") where isQuoted || depth > 0: isEscaped = true
            case UInt8(ascii: "\"") where depth == 0: isQuoted.toggle()
            case _ where isQuoted: word.append(ASCII.lowercased(byte))
            case UInt8(ascii: "("): depth += 1
            case UInt8(ascii: ")"): depth = max(0, depth - 1)
            case _ where depth > 0: break
            case UInt8(ascii: ";"):
                end()
                parts.append([])
            case _ where ASCII.isBlank(byte): end()
            default: word.append(ASCII.lowercased(byte))
            }
        }
        end()
        return parts
    }

    private static func pair(_ word: String) -> (String, String)? {
        guard let sign = word.firstIndex(of: "=") else { return nil }
        return (String(word[..<sign]), String(word[word.index(after: sign)...]))
    }
}
