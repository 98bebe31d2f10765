/// Phrases to look for in a clause, one on each line.
///
/// A phrase's terms are separated by blanks:
/// - `a|b|c` is one of these words, in the form that ``Spelling`` gives them.
/// - `_` is up to three words, and `?` up to one.
/// - `*` is up to eight fillers, such as "a", "please" and "to".
/// - `^` is the clause's start, and `$` its end.
struct PhraseList: Sendable {
    private enum Term: Sendable {
        case word(Set<String>)
        case gap(wordsMax: Int)
        case fillers
        case end
    }

    private static let fillersMax = 8

    private let fillers: Set<String>
    /// The remaining terms of each phrase, by its first word or `^`.
    private var phrases: [String: [[Term]]] = [:]
    /// Every word that a phrase names.
    private(set) var words: Set<String> = []

    init(_ lines: String, fillers: String = "") {
        self.fillers = Self.choices(fillers[...])
        for line in lines.split(separator: "\n") {
            let terms = line.split(separator: " ")
            let rest = terms.dropFirst()
                .map { term -> Term in
                    switch term {
                    case "_": .gap(wordsMax: 3)
                    case "?": .gap(wordsMax: 1)
                    case "*": .fillers
                    case "$": .end
                    default: .word(Self.choices(term))
                    }
                }
            for first in Self.choices(terms[0]) { phrases[first, default: []].append(rest) }
            for case .word(let choices) in rest { words.formUnion(choices) }
        }
        words.formUnion(phrases.keys)
        words.formUnion(self.fillers)
    }

    /// Whether the clause has one of the phrases. The cost is linear, since every gap is bounded.
    func occur(in clause: [String]) -> Bool {
        func continues(_ first: String, at next: Int) -> Bool {
            phrases[first]?.contains { matches($0[...], clause[next...]) } == true
        }
        return continues("^", at: 0)
            || clause.indices.contains { continues(clause[$0], at: $0 + 1) }
    }

    private func matches(_ terms: ArraySlice<Term>, _ words: ArraySlice<String>) -> Bool {
        let rest = terms.dropFirst()
        let skippedMax: Int
        switch terms.first {
        case nil: return true
        case .end: return words.isEmpty
        case .word(let choices):
            return words.first.map(choices.contains) == true && matches(rest, words.dropFirst())
        case .gap(let wordsMax): skippedMax = wordsMax
        case .fillers:
            skippedMax = words.prefix(Self.fillersMax).prefix(while: fillers.contains).count
        }
        return (0...skippedMax).contains { matches(rest, words.dropFirst($0)) }
    }

    private static func choices(_ term: Substring) -> Set<String> {
        Set(term.split(separator: "|").map(String.init))
    }
}
