extension User {
    /// True for the role admin, and for staff who have the admin permission.
    public var isAdmin: Bool { admin || role == .admin }

    /// Proposes a directory name for a new person, such as `eva` for `eva@example.com`. Adds a
    /// number if the name is in `taken`, or has a meaning of its own.
    public static func suggestedName(
        forEmail email: String,
        displayName: String = "",
        taken: Set<String> = []
    ) -> String {
        func word(_ text: Substring) -> String {
            let kept = text.lowercased().filter {
                $0.isASCII && ($0.isLetter || $0.isNumber || ".-_".contains($0))
            }
            return String(kept.drop { !$0.isLetter && !$0.isNumber }.prefix(64))
        }
        let reserved: Set = ["", "admin", "me", "system", "new"]
        let words = [word(email.prefix { $0 != "@" }), word(displayName.prefix { $0 != " " })]
        let base = words.first { !reserved.contains($0) } ?? "agent"
        var (name, number) = (base, 1)
        while taken.contains(name) {
            number += 1
            name = "\(base)\(number)"
        }
        return name
    }
}
