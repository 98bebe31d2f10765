/// Decodes `format=flowed` (RFC 3676): a line that ends with a space continues on the next line of
/// the same quote depth.
enum FlowedText {
    static func joined(_ text: String, deletesSpace: Bool) -> String {
        // Return the text unchanged if it far exceeds the storage limit, because processing each
        // line is expensive.
        guard text.utf8.count <= 4 * IntakeLimits.textBytesMax,
            WorkBudget.pay(.splitByte, times: text.utf8.count)
        else { return text }
        var lines: [String] = []
        var openDepth: Int?
        let source = text.utf8.split(separator: 10, omittingEmptySubsequences: false)
        for raw in source {
            let line = raw.last == 13 ? raw.dropLast() : raw
            let depth = line.prefix { $0 == UInt8(ascii: ">") }.count
            var content = line.dropFirst(depth)
            if content.first == 32 { content = content.dropFirst() }  // Undo space-stuffing.
            let isSignature = content.elementsEqual("-- ".utf8)
            let flows = content.last == 32 && !isSignature
            let piece = String(
                decoding: content.dropLast(flows && deletesSpace ? 1 : 0),
                as: UTF8.self
            )
            if let openDepth, openDepth == depth, !isSignature, let last = lines.indices.last {
                lines[last] += piece
            } else {
                let mark = depth > 0 ? String(repeating: ">", count: depth) + " " : ""
                lines.append(mark + piece)
            }
            openDepth = flows ? depth : nil
        }
        return lines.joined(separator: "\n")
    }
}
