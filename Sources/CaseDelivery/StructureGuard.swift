/// Detects bodies that would make the MIME library use far more memory than their size.
///
/// Each boundary costs a few KiB, each part header a few hundred bytes, and each nested address
/// group a stack frame. A body that exceeds the limits is still accepted, but is shown unparsed.
struct StructureGuard {
    /// Whether the MIME library can parse `body` without using too much memory.
    static func isAffordable(_ body: ArraySlice<UInt8>) -> Bool {
        var guardian = StructureGuard()
        var position = body.startIndex
        while position < body.endIndex {
            let end = body[position...].firstIndex(of: UInt8(ascii: "\n")) ?? body.endIndex
            guardian.note(body[position..<end])
            guard guardian.isWithinLimits else { return false }
            position = end + 1
        }
        return true
    }

    private var boundaryLines = 0
    private var headerLikeLines = 0
    private var interpretedBytes = 0
    /// The numbers of bytes and colons in the current header field, including its continuation
    /// lines. Nil for a field that the MIME library does not parse (see `interpreted`).
    private var field: (bytes: Int, colons: Int)?

    /// The fields that the MIME library parses instead of only storing.
    private static let interpreted: Set<String> = [
        "from", "sender", "reply-to", "to", "cc", "bcc", "resent-from", "resent-sender",
        "resent-reply-to", "resent-to", "resent-cc", "resent-bcc", "date", "subject",
        "message-id", "references", "in-reply-to", "content-type", "content-disposition",
        "content-id", "content-transfer-encoding", "autocrypt", "autocrypt-gossip",
    ]

    private var isWithinLimits: Bool {
        boundaryLines <= IntakeLimits.boundaryLinesMax
            && headerLikeLines <= IntakeLimits.headerLikeLinesMax
            && interpretedBytes <= IntakeLimits.partFieldsBytesMax
            && (field?.bytes ?? 0) <= IntakeLimits.headerFieldBytesMax
            && (field?.colons ?? 0) <= IntakeLimits.partFieldColonsMax
    }

    private mutating func note(_ line: ArraySlice<UInt8>) {
        if let first = line.first, Self.isSpace(first) {
            if let open = field {
                field = Self.added(line, to: open)
                interpretedBytes += line.count
            }
            return
        }
        field = nil
        if line.starts(with: [UInt8(ascii: "-"), UInt8(ascii: "-")]) {
            boundaryLines += 1
        } else if let name = Self.fieldName(of: line) {
            headerLikeLines += 1
            if Self.interpreted.contains(name) {
                field = Self.added(line, to: (0, 0))
                interpretedBytes += line.count
            }
        }
    }

    private static func added(
        _ line: ArraySlice<UInt8>,
        to field: (bytes: Int, colons: Int)
    ) -> (bytes: Int, colons: Int) {
        let colons = line.reduce(0) { $0 + ($1 == UInt8(ascii: ":") ? 1 : 0) }
        return (field.bytes + line.count, field.colons + colons)
    }

    /// Returns the lowercase name of a header field, or nil if `line` is not a field. Returns an
    /// empty string for a name over 40 bytes, because no field listed in `interpreted` is that
    /// long.
    private static func fieldName(of line: ArraySlice<UInt8>) -> String? {
        var end = line.startIndex
        while end < line.endIndex, line[end] != UInt8(ascii: ":") {
            if isSpace(line[end]) {
                guard isBlankBeforeColon(line[end...]) else { return nil }
            } else if line[end] < 32 || line[end] >= 127 {
                return nil
            }
            end += 1
        }
        guard end < line.endIndex else { return nil }
        guard end - line.startIndex <= 40 else { return "" }
        let name = line[line.startIndex..<end].filter { !isSpace($0) }
        return String(decoding: name.map(ASCII.lowercased), as: UTF8.self)
    }

    private static func isBlankBeforeColon(_ rest: ArraySlice<UInt8>) -> Bool {
        rest.prefix(8).first { !isSpace($0) } == UInt8(ascii: ":")
    }

    private static func isSpace(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t")
    }
}
