/// Finds the name that a mistyped word was meant to be.
enum Spelling {
    /// A longer word is no mistyped name, and comparing it would take seconds.
    private static let wordBytesMax = 320

    /// Returns the name with the fewest edits from `word`, allowing one edit for every three
    /// letters. Otherwise returns a name that begins with `word`, or nil.
    static func closest(to word: String, in names: some Collection<String>) -> String? {
        guard word.utf8.count <= wordBytesMax else { return nil }
        let typed = word.lowercased()
        let best = names.map { (name: $0, edits: edits(Array(typed), Array($0.lowercased()))) }
            .min { $0.edits < $1.edits }
        if let best, best.edits <= max(1, typed.count / 3) { return best.name }
        return typed.count < 3 ? nil : names.first { $0.hasPrefix(typed) }
    }

    /// The end of an error message that suggests `name`. Empty for nil.
    static func question(_ name: String?) -> String { name.map { ". Did you mean '\($0)'?" } ?? "" }

    /// Counts the letters to insert, remove, replace or swap with a neighbour (the optimal string
    /// alignment distance).
    private static func edits(_ left: [Character], _ right: [Character]) -> Int {
        var rows = [Array(0...right.count)]
        for (i, letter) in left.enumerated() {
            var row = [i + 1]
            for (j, other) in right.enumerated() {
                var cost = min(
                    row[j] + 1,
                    rows[i][j + 1] + 1,
                    rows[i][j] + (letter == other ? 0 : 1)
                )
                if i > 0, j > 0, letter == right[j - 1], left[i - 1] == other {
                    cost = min(cost, rows[i - 1][j - 1] + 1)
                }
                row.append(cost)
            }
            rows.append(row)
        }
        return rows[left.count][right.count]
    }
}
