import Primitives

/// The bytes that an IMAP server has sent and the connection has not read yet.
///
/// Reading moves an offset instead of the remaining bytes, so a flood of short lines takes linear time.
struct IMAPBuffer {
    private var bytes: [UInt8] = []
    private var start = 0
    /// The index up to which `line` has found no line feed.
    private var searched = 0

    var count: Int { bytes.count - start }
    var isEmpty: Bool { start == bytes.count }

    mutating func reserveCapacity(_ count: Int) { bytes.reserveCapacity(count) }

    mutating func append(_ piece: ArraySlice<UInt8>) {
        if start > 0 {
            bytes.removeFirst(start)
            (start, searched) = (0, searched - start)
        }
        bytes += piece
    }

    /// Removes the next line, and returns it without its CRLF. Nil if it is not complete.
    mutating func line() -> String? {
        guard let end = bytes[searched...].firstIndex(of: 10) else {
            searched = bytes.count
            return nil
        }
        defer { (start, searched) = (end + 1, end + 1) }
        return GraphemeClusters.shortened(
            String(decoding: bytes[start..<end].dropLast(), as: UTF8.self)
        )
    }

    /// Removes and returns `count` bytes, which must have arrived.
    mutating func literal(_ count: Int) -> [UInt8] {
        let end = start + count
        guard count > bytes.count - end else {
            defer { (start, searched) = (end, end) }
            return Array(bytes[start..<end])
        }
        // Hand over the storage and copy only the rest, so that a large email is not in memory twice.
        var literal = Array(bytes[end...])
        swap(&literal, &bytes)
        literal.removeSubrange(end...)
        literal.removeFirst(start)
        (start, searched) = (0, 0)
        return literal
    }
}
