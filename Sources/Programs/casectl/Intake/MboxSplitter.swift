/// Splits an mbox file into messages as it is read, buffering at most one message.
///
/// The rules are in Protocol/Specs/intake.md. A separator is a `From …` line with a time of day and a
/// four-digit year, at the start of the file or after an empty line. That empty line belongs to the
/// separator, so a message has the same bytes however it is submitted. Inside a message, one `>` is
/// removed from lines such as `>From …` and `>>From …`.
///
/// An oversized message is skipped and reported with its size. Text before the first separator is
/// also skipped and reported. Neither affects the rest of the file.
struct MboxSplitter {
    /// A message or a problem found in the file. Items are returned in file order.
    enum Item: Equatable {
        /// A message's bytes.
        case message([UInt8])
        /// A message that exceeds the size limit.
        case tooLong(bytes: Int)
        /// Text was found before the first `From …` separator line. The file is damaged or is not
        /// an mbox file.
        case noSeparator
    }

    private let bytesMax: Int
    private var line: [UInt8] = []
    private var message: [UInt8] = []
    private var messageBytes = 0
    private var pendingBlank: [UInt8] = []
    private var afterBlank = true
    private var isInMessage = false
    private var isJunkNamed = false

    /// - Parameter bytesMax: the maximum size of one message, in bytes.
    init(bytesMax: Int) {
        precondition(bytesMax > 0)
        self.bytesMax = bytesMax
    }

    /// Consumes the next chunk of the file and returns the items that it completes.
    mutating func take(_ piece: some Sequence<UInt8>) -> [Item] {
        var found: [Item] = []
        for byte in piece {
            // Store at most one byte more than the limit, which is enough to detect an oversized
            // line. Count the remaining bytes without storing them.
            if line.count <= bytesMax { line.append(byte) } else { messageBytes += 1 }
            if byte == UInt8(ascii: "\n") { endLine(&found) }
        }
        return found
    }

    /// Signals the end of the file and returns the remaining items.
    mutating func finish() -> [Item] {
        var found: [Item] = []
        if !line.isEmpty { endLine(&found) }
        endMessage(&found)
        return found
    }

    private mutating func endLine(_ found: inout [Item]) {
        defer { line.removeAll(keepingCapacity: true) }
        let isBlank = line == [10] || line == [13, 10]
        if afterBlank, isSeparator {
            pendingBlank = []
            endMessage(&found)
            isInMessage = true
            afterBlank = false
            return
        }
        guard isInMessage else {
            if !isBlank, !isJunkNamed {
                isJunkNamed = true
                found.append(.noSeparator)
            }
            messageBytes = 0
            afterBlank = isBlank
            return
        }
        append(pendingBlank)
        pendingBlank = []
        afterBlank = isBlank
        if isBlank {
            // Hold back the empty line. It is part of the message only if no separator follows.
            pendingBlank = line
        } else {
            append(isQuoted ? Array(line.dropFirst()) : line)
        }
    }

    private mutating func append(_ bytes: [UInt8]) {
        messageBytes += bytes.count
        if messageBytes <= bytesMax { message += bytes } else { message = [] }
    }

    private mutating func endMessage(_ found: inout [Item]) {
        if isInMessage {
            found.append(
                messageBytes > bytesMax ? .tooLong(bytes: messageBytes) : .message(message)
            )
        }
        message = []
        messageBytes = 0
        isInMessage = false
    }

    private var isQuoted: Bool {
        let rest = line.drop { $0 == UInt8(ascii: ">") }
        return rest.count < line.count && rest.starts(with: Self.from)
    }

    /// Whether the current line is an mbox separator: `From ` followed by a sender and a date.
    /// Requiring the date avoids splitting at a body line that starts with an unescaped `From `.
    private var isSeparator: Bool {
        guard line.starts(with: Self.from), line.count <= Self.separatorBytesMax else {
            return false
        }
        let words = line.split { $0 == 32 || (9...13).contains($0) }.dropFirst()
        let hasYear = words.contains { $0.count == 4 && $0.allSatisfy(Self.isDigit) }
        let hasTime = words.contains { word in
            word.split(separator: UInt8(ascii: ":")).count >= 2
                && word.allSatisfy { Self.isDigit($0) || $0 == UInt8(ascii: ":") }
        }
        return hasYear && hasTime
    }

    private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

    private static let from = Array("From ".utf8)
    /// The maximum length of a separator line, which holds only an address of up to 320 bytes and a
    /// date.
    private static let separatorBytesMax = 1_024
}
