/// Shrinks an email to the size that a case can store, by removing the contents of its largest
/// attachments.
enum LargeMail {
    /// Reduces `mail` to at most `bytesMax` bytes. Empties attachments as needed, largest first,
    /// and truncates the email if it is still too large. Also returns the encoded size of the smallest
    /// attachment that was emptied.
    static func reduced(_ mail: [UInt8], bytesMax: Int) -> (mail: [UInt8], smallestBytes: Int) {
        let headers = HeaderBlock(parsing: mail)
        let boundary = Boundary.inForce(headers, mail[headers.bodyStart...])
        var leftOut: [Range<Int>] = []
        var count = mail.count
        if let boundary {
            let files = files(in: mail[headers.bodyStart...], boundary: boundary)
            for file in files.sorted(by: { $0.count > $1.count }) where count > bytesMax {
                leftOut.append(file)
                count -= file.count
            }
        }
        var output: [UInt8] = []
        output.reserveCapacity(count)
        var position = 0
        for file in leftOut.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            output += mail[position..<file.lowerBound]
            position = file.upperBound
        }
        output += mail[position...]
        return (Array(output.prefix(bytesMax)), leftOut.last?.count ?? .max)
    }

    /// Returns the byte ranges of the contents of all non-text parts.
    private static func files(in body: ArraySlice<UInt8>, boundary: [UInt8]) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var lines = PartLines(body, boundary: boundary)
        var start: Int?
        while let (line, kind) = lines.next() {
            if kind == .boundary {
                if let start, start < line.startIndex { found.append(start..<line.startIndex) }
                start = nil
            } else if kind == .endOfFields {
                let type = lines.contentType.map {
                    String(decoding: $0.prefix(64).map(ASCII.lowercased), as: UTF8.self)
                }
                start = type?.contains("text/") ?? true ? nil : line.endIndex
            }
        }
        if let start, start < body.endIndex { found.append(start..<body.endIndex) }
        return found
    }
}
