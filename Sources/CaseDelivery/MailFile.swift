import ClusterPrimitives

/// A file attached to a message.
package struct MailFile: Equatable, Sendable {
    package let name: String
    package let mediaType: String
    package let content: [UInt8]

    /// Detects the media type from the first bytes of `content`, or else from the file extension.
    /// Removes any directory path from `name`.
    package init(name: String, content: [UInt8]) {
        let last = name.split { $0 == "/" || $0 == "\\" }.last ?? ""
        self.name = TextHygiene.line(String(last), bytesMax: IntakeLimits.nameBytesMax)
        self.content = content
        let lowered = ASCII.lowercased(self.name)
        // Skip `.eml`: its type is `message/*`, which MIME does not allow to be base64-encoded.
        let named = FileEnding.byType.filter {
            lowered.hasSuffix(".\($0.value)") && $0.value != "eml"
        }
        mediaType = Self.viewableType(of: content) ?? named.keys.min() ?? "application/octet-stream"
    }

    /// Returns the media type if the file's first bytes show a format that is safe to display in a
    /// browser. SVG and HTML are excluded because they can run scripts.
    package static func viewableType(of bytes: [UInt8]) -> String? {
        if bytes.starts(with: [0x89] + "PNG\r\n\u{1A}\n".utf8) { return "image/png" }
        if bytes.starts(with: [0xFF, 0xD8, 0xFF]) { return "image/jpeg" }
        if bytes.starts(with: "GIF87a".utf8) || bytes.starts(with: "GIF89a".utf8) {
            return "image/gif"
        }
        if bytes.starts(with: "RIFF".utf8), bytes.dropFirst(8).starts(with: "WEBP".utf8) {
            return "image/webp"
        }
        return bytes.starts(with: "%PDF-".utf8) ? "application/pdf" : nil
    }

    /// The attachments of a raw mail, by digest.
    package static func contents(in mail: [UInt8]) -> [SHA256Digest: [UInt8]] {
        let headers = HeaderBlock(parsing: mail)
        return BodyText(MIMEReader.read(headers: headers, body: mail[headers.bodyStart...]).root)
            .files
    }
}
