import Primitives

/// Takes out the files that a mail program wrote into the text itself.
enum EmbeddedFiles {
    /// Replaces each `src="data:…"` of `html` with a `cid:` reference. `attach` gets the picture and
    /// returns its Content-ID.
    static func extractingPictures(from html: String, attach: (MIMELeaf) -> String) -> String {
        guard html.includes("data:") else { return html }
        let bytes = Array(html.utf8)
        var output: [UInt8] = []
        var (index, copied) = (5, 0)
        while index + 5 < bytes.count {
            guard bytes[index + 4] == UInt8(ascii: ":"), bytes[index...].starts(with: "data:".utf8),
                let quote = quoteOfSource(endingAt: index, in: bytes), WorkBudget.pay(.part)
            else {
                index += 1
                continue
            }
            let url = bytes[(index + 5)...].prefix { $0 != quote && (quote != 32 || $0 != 62) }
            let head = url.prefix { $0 != UInt8(ascii: ",") }
            let content = Hex.percentDecoded(url[head.endIndex...].dropFirst())
            let kind = ASCII.lowercased(String(decoding: head.prefix(100), as: UTF8.self))
            var picture = MIMELeaf.plain(
                kind.hasSuffix("base64") ? Base64Runs.decode(content[...]) : content
            )
            let type = String(kind.prefix { $0 != ";" })
            picture.mediaType = FileEnding.byType[type] == nil ? "application/octet-stream" : type
            picture.disposition = "attachment"
            output += bytes[copied..<index]
            output += "cid:\(attach(picture))".utf8
            (index, copied) = (url.endIndex, url.endIndex)
        }
        return String(decoding: output + bytes[copied...], as: UTF8.self)
    }

    /// Returns the byte that ends the value, if `src=` stands before `index`.
    private static func quoteOfSource(endingAt index: Int, in bytes: [UInt8]) -> UInt8? {
        let isQuoted = "\"'".utf8.contains(bytes[index - 1])
        let name = bytes[..<(isQuoted ? index - 1 : index)].suffix(12).filter { !ASCII.isBlank($0) }
        guard name.suffix(4).map(ASCII.lowercased).elementsEqual("src=".utf8) else { return nil }
        return isQuoted ? bytes[index - 1] : 32
    }

    /// A uuencoded file may be this much larger than its text, whose trailing blanks were stripped.
    private static let paddingBytesMax = 4 << 10

    /// Returns `text` without its uuencoded files, and passes each to `attach`. A block without its
    /// `end` line stays in the text.
    static func extractingUuencoded(from text: [UInt8], attach: (MIMELeaf) -> Void) -> [UInt8] {
        guard String(decoding: text, as: UTF8.self).includes("begin "),
            WorkBudget.pay(.scannedByte, times: text.count / 2)
        else { return text }
        var output: [UInt8] = []
        var copied = 0
        var open: (start: Int, file: MIMELeaf)?
        var lines = LineCursor(text)
        while let line = lines.next() {
            if line.starts(with: "begin ".utf8) {
                let mode = line.dropFirst(6).prefix(while: ASCII.isDigit)
                guard (3...4).contains(mode.count) else { continue }
                var file = MIMELeaf.plain([])
                (file.mediaType, file.disposition) = ("application/octet-stream", "attachment")
                let name = line[mode.endIndex...].prefix(IntakeLimits.titleBytesMax)
                file.fileName = CharsetDecoder.decode(Array(name), charset: nil)
                open = (line.startIndex, file)
            } else if line.elementsEqual("end".utf8), let (start, file) = open {
                output += text[copied..<start]
                (copied, open) = (lines.position, nil)
                attach(file)
            } else if let start = open?.start, let bytes = uudecoded(line),
                open?.file.content.count ?? 0 <= line.endIndex - start + paddingBytesMax
            {
                open?.file.content += bytes
            } else {
                open = nil
            }
        }
        return output + text[copied...]
    }

    /// Decodes one line, whose first character is its length. Mail systems strip trailing blanks,
    /// which stand for zeros.
    private static func uudecoded(_ line: ArraySlice<UInt8>) -> [UInt8]? {
        guard line.allSatisfy({ (32...96).contains($0) }) else { return nil }
        let count = Int(((line.first ?? 32) - 32) & 63)
        var output: [UInt8] = []
        var (bits, held) = (0, 0)
        for byte in line.dropFirst() {
            bits = (bits & 63) << 6 | Int((byte - 32) & 63)
            held += 6
            guard held >= 8 else { continue }
            held -= 8
            output.append(UInt8(truncatingIfNeeded: bits >> held))
        }
        return Array(output.prefix(count))
            + [UInt8](repeating: 0, count: max(0, count - output.count))
    }
}
