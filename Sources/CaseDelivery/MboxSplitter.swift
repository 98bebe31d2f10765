/// Splits a streamed mbox file (mboxo or mboxrd) into mails, in bounded memory.
///
/// A separator is a `From ...` line with a time and a year, at the start of the file or after an
/// empty line. The date is required because some programs do not escape `From ` in bodies, but all
/// write a date.
///
/// One `>` is removed from lines that start with `>From `, `>>From ` and so on. This is exact for
/// mboxrd, and correct for mboxo unless the original text contained `>From `. The separator and the
/// empty line before it are dropped, so a mail has the same bytes and key however it arrives.
package struct MboxSplitter: Sendable {
    /// One mail found in the file.
    package enum Item: Equatable, Sendable {
        /// A mail's bytes.
        case message([UInt8])
        /// A mail that exceeds the limit and was discarded. Both sizes are in bytes. `number` is
        /// its position among all items, starting at 1.
        case tooLarge(number: Int, bytes: Int, limit: Int)
    }

    private let limit: Int
    private var line: [UInt8] = []
    /// True if the current line is too long to be a separator and part of it is already in
    /// `message`.
    private var isLongLine = false
    private var message: [UInt8] = []
    private var messageBytes = 0
    private var hasBegun = false
    private var lastWasEmpty = true
    /// The empty line that was just read. It is added to the mail only if no separator follows.
    private var heldLine: [UInt8] = []
    private var itemCount = 0

    /// - Parameter messageBytesMax: the size limit. Larger mails are discarded and reported as
    ///   `.tooLarge`.
    package init(messageBytesMax: Int = IntakeLimits.mailBytesMax) {
        precondition(messageBytesMax > 0)
        limit = messageBytesMax
    }

    /// Consumes the next chunk of the file and returns the completed mails in order.
    package mutating func append(_ chunk: some Sequence<UInt8>) -> [Item] {
        var items: [Item] = []
        for byte in chunk {
            line.append(byte)
            if byte == UInt8(ascii: "\n") {
                endLine(into: &items)
            } else if line.count >= IntakeLimits.separatorLineBytesMax {
                releaseHeldLine()
                keep(unescaped(line))
                line.removeAll(keepingCapacity: true)
                isLongLine = true
                lastWasEmpty = false
            }
        }
        assert(message.count <= limit)
        return items
    }

    /// Signals the end of the file and returns the last mail.
    package mutating func finish() -> [Item] {
        var items: [Item] = []
        if !line.isEmpty { endLine(into: &items) }
        endMessage(into: &items)
        self = MboxSplitter(messageBytesMax: limit)
        return items
    }

    private mutating func endLine(into items: inout [Item]) {
        defer { line.removeAll(keepingCapacity: true) }
        if isLongLine {
            keep(line[...])
            isLongLine = false
            return
        }
        if lastWasEmpty, isSeparator(line) {
            heldLine = []
            endMessage(into: &items)
            hasBegun = true
            lastWasEmpty = false
            return
        }
        releaseHeldLine()
        lastWasEmpty = line == [10] || line == [13, 10]
        if lastWasEmpty {
            heldLine = line
        } else {
            keep(unescaped(line))
        }
    }

    private mutating func endMessage(into items: inout [Item]) {
        // Content before the first separator counts as a mail only if it is not blank.
        if hasBegun || !message.allSatisfy(ASCII.isBlank) {
            itemCount += 1
            items.append(
                messageBytes > limit
                    ? .tooLarge(number: itemCount, bytes: messageBytes, limit: limit)
                    : .message(message)
            )
        }
        message = []
        messageBytes = 0
    }

    private mutating func releaseHeldLine() {
        if !heldLine.isEmpty { keep(heldLine[...]) }
        heldLine = []
    }

    private mutating func keep(_ bytes: ArraySlice<UInt8>) {
        messageBytes += bytes.count
        if messageBytes > limit {
            message = []  // Discard the oversized mail and only count its bytes.
        } else {
            message.append(contentsOf: bytes)
        }
    }

    private func unescaped(_ line: [UInt8]) -> ArraySlice<UInt8> {
        guard !isLongLine, line.first == UInt8(ascii: ">") else { return line[...] }
        let rest = line.drop { $0 == UInt8(ascii: ">") }
        return rest.starts(with: Array("From ".utf8)) ? line.dropFirst() : line[...]
    }

    private func isSeparator(_ line: [UInt8]) -> Bool {
        guard line.starts(with: Array("From ".utf8)) else { return false }
        let words = line.split { ASCII.isBlank($0) }.dropFirst()
        let hasYear = words.contains { word in
            word.count == 4 && word.allSatisfy(ASCII.isDigit)
        }
        let hasTime = words.contains { word in
            word.split(separator: UInt8(ascii: ":")).count >= 2
                && word.allSatisfy { ASCII.isDigit($0) || $0 == UInt8(ascii: ":") }
        }
        return hasYear && hasTime
    }
}
