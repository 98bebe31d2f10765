/// Cuts hastily typed text into clauses of plain words: in lower case, without accents and
/// apostrophes, and with the slips in a few important words mended.
struct Spelling: Sendable {
    /// Two words are joined only to one of at least this many letters: "some one", but not "a i".
    private static let joinedBytesMin = 6

    /// These words stay as they are, and two words that spell one of them are joined.
    let known: Set<String>
    /// A word that is one slip away from one of these becomes it.
    let mended: [[UInt8]]
    /// A compound that begins or ends with one of these becomes it.
    let stems: [String]

    func clauses(of text: some Collection<UInt8>) -> [[String]] {
        var clauses: [[String]] = []
        var (clause, letters): ([String], [UInt8]) = ([], [])
        for scalar in (String(decoding: text, as: UTF8.self) + "\n").unicodeScalars {
            if let letter = Self.letter(scalar) {
                letters.append(letter)
                continue
            }
            if "'’`´\u{301}\u{308}\u{30A}".unicodeScalars.contains(scalar) { continue }
            if !letters.isEmpty { append(word(letters), to: &clause) }
            letters.removeAll(keepingCapacity: true)
            if !clause.isEmpty, ".,;:!?\n".unicodeScalars.contains(scalar) {
                clauses.append(clause)
                clause = []
            }
        }
        return clauses
    }

    private func append(_ word: String, to clause: inout [String]) {
        guard let joined = clause.last.map({ $0 + word }),
            joined.utf8.count >= Self.joinedBytesMin, known.contains(joined)
        else { return clause.append(word) }
        clause[clause.count - 1] = joined
    }

    private func word(_ letters: [UInt8]) -> String {
        let typed = String(decoding: letters, as: UTF8.self)
        guard letters.count >= 4, !known.contains(typed) else { return typed }
        if let stem = stems.first(where: { typed.hasPrefix($0) || typed.hasSuffix($0) }) {
            return stem
        }
        let single = Self.withoutRepeats(letters)
        let meant = mended.first {
            $0[0] == letters[0]
                && (Self.differByASlip($0, letters) || Self.withoutRepeats($0) == single)
        }
        return meant.map { String(decoding: $0, as: UTF8.self) } ?? typed
    }

    private static func letter(_ scalar: Unicode.Scalar) -> UInt8? {
        switch scalar {
        case "a"..."z", "0"..."9": UInt8(scalar.value)
        case "A"..."Z": UInt8(scalar.value) | 0x20
        case "å", "ä", "Å", "Ä", "æ", "á", "à": UInt8(ascii: "a")
        case "ö", "Ö", "ø", "ó": UInt8(ascii: "o")
        case "é", "É", "è": UInt8(ascii: "e")
        default: nil
        }
    }

    /// Turns "huuuman" into "human".
    private static func withoutRepeats(_ letters: [UInt8]) -> [UInt8] {
        letters.reduce(into: []) { if $0.last != $1 { $0.append($1) } }
    }

    /// Whether one letter is missing, added, changed, or swapped with its neighbour.
    private static func differByASlip(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        guard abs(one.count - other.count) <= 1 else { return false }
        var (one, other) = (one[...], other[...])
        while !one.isEmpty, one.first == other.first {
            (one, other) = (one.dropFirst(), other.dropFirst())
        }
        while !one.isEmpty, one.last == other.last {
            (one, other) = (one.dropLast(), other.dropLast())
        }
        return max(one.count, other.count) <= 1
            || one.count == 2 && one.elementsEqual(other.reversed())
    }
}
