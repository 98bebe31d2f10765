import CaseModel
import Primitives
import WordMatch

extension Preferences {
    /// True if the change shows in the person's replies.
    var reachesCustomers: Bool { title != nil || signature != nil }
}

// The changes that people make to their own entry, without the admin permission.
extension SystemState {
    mutating func set(
        _ preferences: Preferences,
        of id: UserID,
        index: LogIndex
    ) throws(SystemRefusal) -> String {
        guard var entry = user(id) else { throw .notFound(field: "name", id: id.rawValue) }
        guard preferences.hasEmailNotifications != true || !entry.email.isEmpty else {
            throw .invalid(
                field: "email_notifications",
                reason: "needs an email address, which an admin can add"
            )
        }
        // A customer gets no notifications. A change would only raise the directory's version, and so
        // let them make every admin's open form stale.
        guard entry.role != .requester else { return id.rawValue }
        if let title = preferences.title, TextKey(title) != TextKey(entry.title) {
            try checkOwnTitle(title, of: id)
            entry.title = title
        }
        entry.signature = preferences.signature ?? entry.signature
        entry.language = preferences.language ?? entry.language
        entry.hasEmailNotifications =
            preferences.hasEmailNotifications ?? entry.hasEmailNotifications
        return try put(entry, index: index)
    }

    /// Refuses a name that could pass for somebody else's. A name is filled into signatures and saved
    /// replies, which are Markdown, and into an email's From. An admin may still give any name.
    private func checkOwnTitle(_ title: String, of id: UserID) throws(SystemRefusal) {
        let field = "display_name"
        try IDText.checkTitle(title, field: field)
        let letters = Self.letters(of: title)
        guard !letters.isEmpty else { throw .invalid(field: field, reason: "is required") }
        let hasMarkup = title.unicodeScalars.contains { scalar in
            "<>[]{}*_`\\@:".unicodeScalars.contains(scalar)
                || Self.invisible.contains { $0.contains(scalar.value) }
        }
        guard !hasMarkup else {
            throw .invalid(field: field, reason: "takes no markup, address or invisible character")
        }
        // People who share a name already may still correct its spelling.
        if let own = user(id), Self.letters(of: own) == letters { return }
        let namesake = userTable.first { other in
            other.role != .requester && Self.letters(of: other) == letters
        }
        if let namesake { throw .exists(field: field, id: namesake.name) }
    }

    /// Controls, marks of direction, and blanks that are not spaces. Persian and Indic names need the
    /// two joiners, which `TextFold` drops.
    private static let invisible: [ClosedRange<UInt32>] = [
        0x80...0x9F, 0x61C...0x61C, 0x115F...0x1160, 0x180E...0x180E, 0x2000...0x200B,
        0x200E...0x200F, 0x2028...0x202F, 0x205F...0x206F, 0x2800...0x2800, 0x3164...0x3164,
        0xFEFF...0xFEFF, 0xFFA0...0xFFA0, 0xE0000...0xE0FFF,
    ]

    private static func letters(of entry: UserRecord) -> [UInt8] {
        letters(of: entry.title.isEmpty ? entry.name : entry.title)
    }

    /// A name without letter case, accents, spaces and punctuation. Only scripts whose case pairs were
    /// fixed long ago are folded, so that every build gives the same result.
    private static func letters(of name: String) -> [UInt8] {
        name.unicodeScalars.flatMap { scalar -> [UInt8] in
            switch scalar.value {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0xC0..<0x530, 0x1E00..<0x1F00:
                TextFold.fold(Array(scalar.utf8))
            case ..<0xC0, 0x3000: []
            default: TextFold.isIgnored(scalar) ? [] : Array(scalar.utf8)
            }
        }
    }
}
