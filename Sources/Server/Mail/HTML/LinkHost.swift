import CGMime

/// Detects a link whose text names another host than the one it leads to.
enum LinkHost {
    /// Returns the destination to show beside the link, or nil if `text` does not mislead.
    static func warning(text: [UInt8], target: String) -> String? {
        guard let host = host(of: target) else { return nil }
        var scalars = String.UnicodeScalarView()
        for scalar in String(decoding: text.map(ASCII.lowercased), as: UTF8.self).unicodeScalars {
            scalars.append(dots.contains(scalar.value) ? "." : scalar)
        }
        let words = Array(String(scalars).utf8).split(whereSeparator: ASCII.isBlank)
        let misleads = words.contains { word in
            // In `https://bank.example@other.example/a.html`, each name before the path counts.
            let scheme = word.firstRange(of: Array("://".utf8))
            let names = word[(scheme?.upperBound ?? word.startIndex)...].prefix {
                !"/?#".utf8.contains($0)
            }
            // After a scheme even one label counts, because the rest may stand behind the link.
            let hosts = names.split { !isInHost($0) }.filter {
                looksLikeHost($0)
                    || scheme != nil && $0.endIndex == word.endIndex
                        && !$0.allSatisfy(ASCII.isDigit)
            }
            return hosts.dropFirst(scheme == nil && names.contains(64) && hosts.count > 1 ? 1 : 0)
                .contains { !belongs(host, to: $0) }
        }
        // A name in another script is shown as Punycode, because its letters may only look Latin.
        return misleads ? host : nil
    }

    /// Characters that look like a full stop.
    private static let dots: Set<UInt32> = [0x2024, 0x3002, 0xFF0E, 0xFF61, 0x0701, 0xA4F8]

    /// Returns the host that a browser would contact, in ASCII. Nil for a telephone number.
    private static func host(of target: String) -> String? {
        let url = target.utf8.filter { $0 >= 32 }.map(ASCII.lowercased)
        guard !url.starts(with: "tel:".utf8) else { return nil }
        let authority = url.drop { $0 != UInt8(ascii: ":") }.drop { ":/\\".utf8.contains($0) }
            .prefix { !"/\\?#".utf8.contains($0) }
        let name = authority.split(separator: 64).last?.prefix { $0 != UInt8(ascii: ":") } ?? []
        let host = String(decoding: name.suffix(nameBytesMax), as: UTF8.self)
        guard name.contains(where: { $0 >= 128 }), WorkBudget.pay(.converter),
            let ascii = g_hostname_to_ascii(host)
        else { return host }
        defer { g_free(ascii) }
        return String(cString: ascii)
    }

    /// The longest name in the DNS.
    static let nameBytesMax = 255

    private static func isInHost(_ byte: UInt8) -> Bool {
        ASCII.isLetter(byte) || ASCII.isDigit(byte) || byte == 45 || byte == 46 || byte >= 128
    }

    private static func looksLikeHost(_ name: ArraySlice<UInt8>) -> Bool {
        let labels = name.split(separator: 46)
        guard labels.count >= 2, let last = labels.last else { return false }
        return last.allSatisfy(ASCII.isDigit) ? labels.count == 4 : last.count >= 2
    }

    private static func belongs(_ host: String, to named: ArraySlice<UInt8>) -> Bool {
        let labels = named.split(separator: 46)
        let domain = labels.dropFirst(labels.count > 2 && named.starts(with: "www.".utf8) ? 1 : 0)
        return Array(host.utf8).split(separator: 46).suffix(domain.count) == domain
    }
}
