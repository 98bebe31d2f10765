import CaseAPI
import Primitives

/// The template of the link to a customer in the CRM.
package struct CRMLink {
    private static let placeholders: [String: @Sendable (Customer) -> String?] = [
        "email": { $0.emails.first }, "phone": { $0.phones.first }, "name": { $0.name },
        "company": { $0.company },
    ]

    private let start: String
    /// Each placeholder, and the text after it.
    private var parts: [(value: (Customer) -> String?, text: String)] = []

    /// Nil unless `template` is a web address with known placeholders. Customers choose their values,
    /// so none may stand in the host.
    package init?(_ template: String) {
        let authority = template.split { "/?#".contains($0) }.dropFirst().first
        guard WebAddress(template) != nil, authority?.contains("{") == false else { return nil }
        let pieces = template.utf8.split(
            separator: UInt8(ascii: "{"),
            omittingEmptySubsequences: false
        )
        start = String(decoding: pieces[0], as: UTF8.self)
        for piece in pieces.dropFirst() {
            let halves = piece.split(separator: UInt8(ascii: "}"), omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            guard halves.count == 2, let value = Self.placeholders[halves[0]] else { return nil }
            parts.append((value, halves[1]))
        }
    }

    /// Nil if the customer lacks a value.
    package func url(of customer: Customer) -> String? {
        var url = start
        for part in parts {
            // A browser would read dots alone as a step up in the path.
            guard let value = part.value(customer), value.contains(where: { $0 != "." }) else {
                return nil
            }
            for byte in value.utf8 {
                let isPlain =
                    (0x61...0x7A).contains(byte | 0x20) || "0123456789-._~".utf8.contains(byte)
                url +=
                    isPlain ? String(Unicode.Scalar(byte)) : "%" + Hex.encode([byte]).uppercased()
            }
            url += part.text
        }
        return url
    }
}

/// A URL with `https://` or `http://` and a host, in ASCII without spaces.
package struct WebAddress {
    /// The scheme, host and port. A user, a path or a query may be secret.
    package let origin: String

    package init?(_ url: String) {
        guard url.utf8.count <= SystemLimits.urlBytesMax,
            url.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") }),
            let scheme = ["https://", "http://"].first(where: url.hasPrefix),
            let host = url.dropFirst(scheme.count).prefix(while: { !"/?#".contains($0) })
                .split(separator: "@", omittingEmptySubsequences: false).last, !host.isEmpty
        else { return nil }
        origin = scheme + host
    }
}
