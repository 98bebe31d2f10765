extension String {
    /// The text in a form that Markdown shows as it is, and in which nothing becomes a link. Use it
    /// for a name or a subject that goes into a reply.
    public var escapedAsMarkdown: String {
        let bytes = Array(utf8)
        var escaped: [UInt8] = []
        var isLineStart = true
        for (index, byte) in bytes.enumerated() {
            let isMarkup =
                switch Unicode.Scalar(byte) {
                case "\\", "*", "_", "~", "`", "[", "]", "<", "@": true
                case "#", ">", "-", "+", "=", ")": isLineStart
                case ".": isLineStart || bytes[..<index].suffix(3).elementsEqual("www".utf8)
                case ":": bytes.dropFirst(index + 1).first == UInt8(ascii: "/")
                case "&": bytes.dropFirst(index + 1).first.map { $0 > 32 } == true
                default: false
                }
            if isMarkup { escaped.append(UInt8(ascii: "\\")) }
            escaped.append(byte)
            // Digits at the start of a line may be the number of a list's item.
            isLineStart = byte == 10 || isLineStart && (byte == 32 || byte &- 48 < 10)
        }
        return String(decoding: escaped, as: UTF8.self)
    }
}

extension Entry {
    /// The text without markup, for a reader who gets no HTML.
    public var shownText: String { plainText ?? text }
}

extension Attachment {
    private static let pictureTypes = [
        "image/png", "image/jpeg", "image/jpg", "image/gif", "image/webp", "image/bmp",
        "image/avif",
    ]

    /// True for a picture that browsers show, and that can hold no script.
    public var isPicture: Bool { !isRedacted && Self.pictureTypes.contains(contentType) }
}

extension [Attachment] {
    /// The names by which a text can show these files. Empty for each that is no picture.
    package var imageNames: [String] { map { $0.isPicture ? $0.fileName : "" } }
}
