import FoundationEssentials

/// An error with a human-readable description.
struct AgentError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }

    /// Reads a whole UTF-8 text file.
    static func reading(_ path: String) throws(AgentError) -> String {
        do {
            return try String(contentsOfFile: path, encoding: .utf8)
        } catch { throw AgentError("\(path) can't be read as a text") }
    }
}

/// The agent's prepared replies, one per file.
struct Texts {
    struct Text {
        let path: String
        let words: Set<String>
        let answer: String
    }

    /// The maximum size of a text or a reply, in bytes.
    static let bytesMax = 64 << 10
    /// The reason given when a case is handed to a person because no prepared reply matches.
    static let noAnswer = "No text answers this."
    /// The minimum number of keywords that a prepared reply must share with the customer's question
    /// to match.
    private static let wordsMin = 2
    /// The minimum length of a word that counts for matching.
    private static let wordLengthMin = 4

    private let texts: [Text]

    var count: Int { texts.count }

    /// The reply files that have too few keywords to match any question. They are useful only as
    /// input for a language model.
    var withoutWords: [String] { texts.filter { $0.words.count < Self.wordsMin }.map(\.path) }

    init(folder: String) throws {
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
        } catch { throw AgentError("--texts: there is no folder \(folder) that can be read") }
        texts = try names.filter { !$0.hasPrefix(".") }.map { name in
            let path = "\(folder)/\(name)"
            let text = try AgentError.reading(path)
            let lines = text.split(separator: "\n", maxSplits: 1, omittingEmptySubsequences: false)
            let answer = lines.dropFirst().first?.drop(while: \.isWhitespace)
                .reversed().drop(while: \.isWhitespace).reversed()
            guard let about = lines.first, about.contains(where: { !$0.isWhitespace }),
                let answer, !answer.isEmpty
            else {
                throw AgentError("\(path): needs a line of words, and an answer below it")
            }
            guard text.utf8.count <= Self.bytesMax else {
                throw AgentError("\(path): has more than \(Self.bytesMax) bytes")
            }
            return Text(path: path, words: Self.words(in: String(about)), answer: String(answer))
        }
        guard !texts.isEmpty else { throw AgentError("\(folder): there is no text in it") }
    }

    /// Returns the prepared reply that shares the most keywords with the question, or nil if there
    /// is no match or a tie. At least two keywords must match, because one shows only the topic and
    /// not what the customer wants.
    func answer(to question: String) -> String? {
        let asked = Self.words(in: question)
        let ranked = texts.map { (fit: $0.words.intersection(asked).count, text: $0) }
            .sorted { $0.fit > $1.fit }
        guard let best = ranked.first, best.fit >= Self.wordsMin,
            ranked.dropFirst().first?.fit != best.fit
        else { return nil }
        return best.text.answer
    }

    /// All prepared replies, joined as input for a language model.
    var all: String { texts.map(\.answer).joined(separator: "\n---\n") }

    /// Returns the keywords of `text`. Skips short and common words, because they do not identify a
    /// topic.
    private static func words(in text: String) -> Set<String> {
        var words: Set<String> = []
        for word in text.lowercased().split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
            let isLong = word.count >= wordLengthMin || word.contains { $0.isNumber }
            if isLong, !common.contains(word) { words.insert(String(word)) }
        }
        return words
    }

    private static let common = Set(
        """
        about also been cannot could does doesn dont from have hello help here into just more need please some than thank \
        thanks that their them then there these they this very want what when where which will with would your \
        alla bara behöver dessa detta eller efter finns från hade hejsan hela hjälp hjälpa inte kanske kunna mina också \
        sedan skulle tack varför vara vill ville något någon
        """.split(separator: " ")
    )
}
