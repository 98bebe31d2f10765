/// Detects bodies that would make the MIME library use far more memory or time than their size.
///
/// Each boundary costs a few KiB, each part header a few hundred bytes, and each nested address
/// group a stack frame. A body that exceeds the limits is still accepted, but is shown unparsed.
struct StructureGuard {
    /// Whether the MIME library can parse `body` without using too much memory. Pays for the
    /// library's work.
    static func isAffordable(_ body: ArraySlice<UInt8>) -> Bool {
        var guardian = StructureGuard()
        var position = body.startIndex
        while position < body.endIndex {
            let end = body[position...].firstIndex(of: UInt8(ascii: "\n")) ?? body.endIndex
            guardian.note(body[position..<end])
            guard guardian.isWithinLimits, WorkBudget.pay(.scannedByte, times: 3) else {
                return false
            }
            position = end + 1
        }
        return WorkBudget.pay(.part, times: guardian.boundaryLines)
            && WorkBudget.pay(.headerLine, times: guardian.headerLikeLines)
            && WorkBudget.pay(.rescannedByte, times: guardian.rescannedBytes)
            && WorkBudget.pay(.converter, times: guardian.charsetMarks / 4)
    }

    private struct Field {
        var bytes = 0
        var colons = 0
        var delimiters = 0

        var rescannedBytes: Int { bytes * (delimiters + bytes / 16) }
    }

    private var boundaryLines = 0
    private var headerLikeLines = 0
    private var interpretedBytes = 0
    /// The bytes that the library may scan again: a whole field at each delimiter in it, and at one
    /// in 16 of its other bytes.
    private var rescannedBytes = 0
    /// The number of characters that may name a charset: four `?` an encoded word, or two `'`.
    private var charsetMarks = 0
    /// The counts for the current header field, including its continuation
    /// lines. Nil for a field that the MIME library does not parse (see `interpreted`).
    private var field: Field?

    /// The fields that the MIME library parses instead of only storing.
    private static let interpreted: Set<String> = [
        "from", "sender", "reply-to", "to", "cc", "bcc", "resent-from", "resent-sender",
        "resent-reply-to", "resent-to", "resent-cc", "resent-bcc", "date", "subject",
        "message-id", "references", "in-reply-to", "content-type", "content-disposition",
        "content-id", "content-transfer-encoding", "autocrypt", "autocrypt-gossip",
        "content-description", "content-location", "content-md5", "mime-version",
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
                add(line, to: open)
            }
            return
        }
        field = nil
        if line.starts(with: [UInt8(ascii: "-"), UInt8(ascii: "-")]) {
            boundaryLines += 1
        } else if let name = Self.fieldName(of: line) {
            headerLikeLines += 1
            if Self.interpreted.contains(name) {
                add(line, to: Field())
            }
        }
    }

    private mutating func add(_ line: ArraySlice<UInt8>, to open: Field) {
        var longer = open
        longer.bytes += line.count
        longer.colons += line.count { $0 == UInt8(ascii: ":") }
        longer.delimiters += line.count { ",;(<[?".utf8.contains($0) }
        field = longer
        interpretedBytes += line.count
        rescannedBytes += longer.rescannedBytes - open.rescannedBytes
        charsetMarks += line.count { $0 == UInt8(ascii: "?") || $0 == UInt8(ascii: "'") }
    }

    /// Returns the lowercase name of a header field, or nil if `line` is not a field. Returns an
    /// empty string for a name over 40 bytes, because no field listed in `interpreted` is that
    /// long.
    private static func fieldName(of line: ArraySlice<UInt8>) -> String? {
        let name = line.prefix { $0 > 32 && $0 != 127 && $0 != UInt8(ascii: ":") }
        guard line[name.endIndex...].first(where: { !isSpace($0) }) == UInt8(ascii: ":") else {
            return nil
        }
        return name.count <= 40 ? String(decoding: name.map(ASCII.lowercased), as: UTF8.self) : ""
    }

    private static func isSpace(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t")
    }
}
