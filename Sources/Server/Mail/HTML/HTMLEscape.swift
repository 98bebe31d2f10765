/// Writes untrusted texts and addresses into HTML.
package enum HTMLEscape {
    /// Longer addresses do not become links.
    package static let urlBytesMax = 2_048

    /// Returns the HTML attributes for a link, or nil if its URL scheme is not allowed. The `title`
    /// attribute shows the real target to the reader.
    package static func linkAttributes(_ target: String) -> String? {
        let start = target.utf8.prefix(8).map { (65...90).contains($0) ? $0 + 32 : $0 }
        guard target.utf8.count <= urlBytesMax,
            ["https://", "http://", "mailto:", "tel:"].contains(where: {
                start.starts(with: $0.utf8)
            })
        else { return nil }
        let url = escaped(target.utf8)
        return #" href="\#(url)" title="\#(url)" target="_blank" rel="noreferrer""#
    }

    /// Escapes UTF-8 for HTML text or a double-quoted attribute, and drops control characters.
    package static func escaped(_ bytes: some Sequence<UInt8>) -> String {
        var output: [UInt8] = []
        for byte in bytes { escape(byte, into: &output) }
        return String(decoding: output, as: UTF8.self)
    }

    package static func escape(_ byte: UInt8, into output: inout [UInt8]) {
        switch Unicode.Scalar(byte) {
        case "<", ">", "&", "\"": output += "&#\(byte);".utf8
        case "\n", "\t", " "...: output.append(byte)
        default: break
        }
    }
}
