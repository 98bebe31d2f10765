/// Recognises the attachments that a browser can play, such as voicemail.
enum AudioAttachment {
    /// Returns the media type that a file's first bytes show. The sender's own word is not trusted.
    static func mediaType(of bytes: [UInt8]) -> String? {
        if bytes.starts(with: "RIFF".utf8), bytes.dropFirst(8).starts(with: "WAVE".utf8) {
            return "audio/wav"
        }
        if bytes.starts(with: "OggS".utf8) { return "audio/ogg" }
        if bytes.starts(with: "fLaC".utf8) { return "audio/flac" }
        if bytes.dropFirst(4).starts(with: "ftypM4A".utf8) { return "audio/mp4" }
        let isFrame = bytes.count > 1 && bytes[0] == 0xFF && bytes[1] & 0xE6 == 0xE2
        return isFrame || bytes.starts(with: "ID3".utf8) ? "audio/mpeg" : nil
    }

    /// Returns the bytes that a `Range` header asks of a file of `count` bytes. Browsers need ranges
    /// to seek. Nil for any form but `bytes=FIRST-` and `bytes=FIRST-LAST`, which gets the whole file.
    static func range(_ header: String?, of count: Int) -> Range<Int>? {
        guard let header, header.hasPrefix("bytes=") else { return nil }
        let ends = header.dropFirst(6).split(separator: "-", omittingEmptySubsequences: false)
        guard ends.count == 2, let first = Int(ends[0]), first < count,
            let last = ends[1].isEmpty ? count : Int(ends[1]), first <= last
        else { return nil }
        return first..<min(last, count - 1) + 1
    }
}
