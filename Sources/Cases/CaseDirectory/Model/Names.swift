/// Validates the ids of directory entries. Display names belong in an entry's title, not in its id.
///
/// An id may contain printable ASCII except space, and letters of some scripts, but no combining
/// marks. Two ids with different bytes are therefore never equivalent in Unicode, so shards can
/// safely compare ids with `String`'s `==`.
enum IDText {
    /// The Unicode scalars allowed in an id. All are in composed normal form (NFC).
    static let ranges: [ClosedRange<UInt32>] = [
        0x21...0x7E,
        0xC0...0x17F,  // Latin-1 letters, Latin Extended-A
        0x391...0x3A1, 0x3A3...0x3A9, 0x3B1...0x3C9,  // Greek
        0x410...0x44F,  // Cyrillic
        0x4E00...0x9FFF,  // Unified ideographs
    ]

    /// Id prefixes reserved for requesters who are not in the directory.
    static let reservedPrefixes = ["mailto:", "tel:", "visitor:"]

    static func check(_ text: String, field: String) throws(SystemRefusal) {
        guard !text.isEmpty else { throw .invalid(field: field, reason: "is empty") }
        guard text.utf8.count <= SystemLimits.idBytesMax else {
            throw .tooLong(field: field, limit: UInt32(SystemLimits.idBytesMax))
        }
        for scalar in text.unicodeScalars
        where !ranges.contains(where: { $0.contains(scalar.value) }) {
            throw .invalid(
                field: field,
                reason: "takes letters, digits and ASCII signs without spaces or combining marks"
            )
        }
    }

    static func checkTitle(_ text: String, field: String) throws(SystemRefusal) {
        guard text.utf8.count <= SystemLimits.titleBytesMax else {
            throw .tooLong(field: field, limit: UInt32(SystemLimits.titleBytesMax))
        }
        for scalar in text.unicodeScalars where scalar.value < 0x20 || scalar.value == 0x7F {
            throw .invalid(field: field, reason: "has a control character")
        }
    }
}
