@testable import Mail

/// An email that a node has sent, with its parts decoded.
struct SentEmail: Sendable {
    let raw: String
    private(set) var text = ""
    private(set) var html = ""
    /// The attachments by their names.
    private(set) var files: [String: [UInt8]] = [:]
    private let headers: HeaderBlock

    init(_ bytes: [UInt8]) {
        (raw, headers) = (String(decoding: bytes, as: UTF8.self), HeaderBlock(parsing: bytes))
        add(MIMEReader.read(headers: headers, body: bytes[headers.bodyStart...]).root)
    }

    var recipient: String { self["Envelope-To"] }
    var subject: String { self["Subject"] }

    /// Returns a header's value, which is empty if the header is missing.
    subscript(name: String) -> String {
        EncodedWords.decode(headers.first(name.lowercased()) ?? [])
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    private mutating func add(_ node: MIMENode) {
        switch node {
        case .multipart(_, _, let parts): for part in parts { add(part) }
        case .leaf(let leaf), .message(let leaf):
            guard leaf.isBody else { return files[leaf.fileName ?? ""] = leaf.content }
            let content = String(decoding: leaf.content.filter { $0 != 13 }, as: UTF8.self)
            if leaf.isHTML { html += content } else { text += content }
        }
    }
}
