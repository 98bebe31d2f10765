import Primitives

/// The images of articles. A text names one by its path: `![words](/help/images/DIGEST)`.
package enum ArticleImage {
    /// The beginning of every image's path. The file's SHA-256 follows, in lowercase hexadecimal.
    package static let folder = "/help/images/"
    package static let bytesMax = RequestLimits.imageBytesMax
    private static let digitCount = 64

    package static func path(of digest: SHA256Digest) -> String { folder + digest.description }

    /// Returns nil unless `path` is exactly an image's.
    package static func digest(ofPath path: String) -> SHA256Digest? {
        let digits = String(decoding: path.utf8.suffix(digitCount), as: UTF8.self)
        let digest = Hex.decode(digits).flatMap { SHA256Digest(bytes: $0) }
        return digest.flatMap { self.path(of: $0) == path ? $0 : nil }
    }

    /// Returns the images that a text names, each once. It parses no Markdown, so that replicated
    /// apply can use it: a path counts wherever an address can begin.
    package static func digests(in text: String) -> [SHA256Digest] {
        let (bytes, start) = (Array(text.utf8), Array(folder.utf8))
        var (found, seen) = ([SHA256Digest](), Set<SHA256Digest>())
        for index in bytes.indices where bytes[index] == start[0] {
            guard index == 0 || " \t\n(<:".utf8.contains(bytes[index - 1]),
                bytes[index...].starts(with: start)
            else { continue }
            let path = bytes[index...].prefix(start.count + digitCount)
            guard let digest = digest(ofPath: String(decoding: path, as: UTF8.self)) else {
                continue
            }
            if seen.insert(digest).inserted { found.append(digest) }
        }
        return found
    }

    /// Returns `png`, `jpeg`, `gif` or `webp` by a file's first bytes, and nil for any other file.
    /// An SVG could run scripts.
    package static func fileType(of bytes: [UInt8]) -> String? {
        if bytes.starts(with: [0x89] + "PNG\r\n\u{1A}\n".utf8) { return "png" }
        if bytes.starts(with: [0xFF, 0xD8, 0xFF]) { return "jpeg" }
        if bytes.starts(with: "GIF87a".utf8) || bytes.starts(with: "GIF89a".utf8) { return "gif" }
        let isWebP = bytes.starts(with: "RIFF".utf8) && bytes.dropFirst(8).starts(with: "WEBP".utf8)
        return isWebP ? "webp" : nil
    }
}
