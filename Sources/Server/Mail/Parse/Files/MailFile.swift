import CaseModel
import Primitives

/// A file attached to a message.
package struct MailFile: Equatable, Sendable {
    package let name: String
    package let mediaType: String
    package let content: [UInt8]

    /// Detects the media type from the first bytes of `content`, or else from the file extension.
    /// Removes any directory path from `name`, and anything that disguises its extension.
    package init(name: String, content: [UInt8]) {
        self.name = FileName.safe(name)
        self.content = content
        let lowered = ASCII.lowercased(self.name)
        // Skip `.eml`: its type is `message/*`, which MIME does not allow to be base64-encoded.
        let named = FileEnding.byType.filter {
            lowered.hasSuffix(".\($0.value)") && $0.value != "eml"
        }
        mediaType = Self.viewableType(of: content) ?? named.keys.min() ?? "application/octet-stream"
    }

    /// Returns the media type if the file's first bytes show a PDF, or a picture that is safe to
    /// display in a browser. SVG and HTML are excluded because they can run scripts.
    package static func viewableType(of bytes: [UInt8]) -> String? {
        if let type = ArticleImage.fileType(of: bytes) { return "image/\(type)" }
        if bytes.starts(with: "BM".utf8), bytes.dropFirst(6).starts(with: [0, 0, 0, 0]) {
            return "image/bmp"
        }
        if bytes.dropFirst(4).starts(with: "ftypavif".utf8) { return "image/avif" }
        return bytes.starts(with: "%PDF-".utf8) ? "application/pdf" : nil
    }
}
