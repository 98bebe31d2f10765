import Primitives

/// The full text and the attachments of a mail that was stored only as raw bytes, as mails were
/// before cluster version 5.
package struct StoredMail: Sendable {
    /// The text with its quoted history. Empty if the mail is too expensive to read.
    package let fullText: String
    /// The attachments with our tokens overwritten, by the digests of their original bytes.
    package let files: [SHA256Digest: [UInt8]]

    /// Parses `raw`, within the budget of an incoming mail.
    package init(parsing raw: [UInt8]) {
        (fullText, files) = WorkBudget.limiting(to: IntakeLimits.workMax) {
            let headers = HeaderBlock(parsing: raw)
            let root = MIMEReader.read(headers: headers, body: raw[headers.bodyStart...]).root
            let body = BodyText(root)
            // Earlier releases listed some parts as attachments that are now read or unwrapped.
            var files = body.files
            Self.collect(root, into: &files)
            return (
                TextHygiene.truncated(body.text, bytesMax: IntakeLimits.textBytesMax),
                files.mapValues(LinkSecrets.overwritten)
            )
        }
    }

    /// The memory that it needs.
    package var byteCount: Int { files.values.reduce(fullText.utf8.count) { $0 + $1.count } }

    private static func collect(_ node: MIMENode, into files: inout [SHA256Digest: [UInt8]]) {
        switch node {
        case .leaf(let leaf), .message(let leaf):
            files[SHA256Digest(hashing: leaf.content)] = leaf.content
        case .multipart(_, _, let children): for child in children { collect(child, into: &files) }
        }
    }
}
