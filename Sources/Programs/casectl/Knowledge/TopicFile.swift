import ArgumentParser
import CaseClient

/// A file of tab-separated values with the columns `topic` and `text`.
struct TopicFile {
    struct Row {
        /// The line's number, from 1.
        let line: Int
        let topic: String
        let text: String
    }

    /// The meaning of the column `text`.
    enum Rows: String, CaseIterable, ExpressibleByArgument {
        case questions, texts
    }

    /// The file's articles for an import. They have no images, and their links stay.
    struct Source: ArticleSource {
        let articles: [FoundArticle]

        func target(of address: String, in article: Int) -> LinkTarget { .address(address) }

        func image(at address: String, in article: Int) async throws(Failure) -> [UInt8] {
            throw Failure(.notFound, "a TSV file has no images")
        }
    }

    /// The topic of a question that no article answers.
    static let noTopic = "-"
    /// Twice the size of the largest knowledge base.
    private static let bytesMax = 32 << 20

    /// The file's name for messages.
    let name: String
    private(set) var rows: [Row] = []

    /// Reads a file, or standard input for `-`. Skips empty lines. A text may contain tabs.
    init(_ path: String) throws(Failure) {
        name = Files.name(path)
        let lines = try Files.lines(path, bytesMax: Self.bytesMax)
        guard lines[0].trimmed.lowercased() == "topic\ttext" else {
            throw Failure(.badInput, "\(name):1: the header must be \"topic\", a tab, and \"text\"")
        }
        for (number, line) in zip(2..., lines.dropFirst()) where !line.allSatisfy(\.isWhitespace) {
            let cells = line.utf8.split(
                separator: 9,
                maxSplits: 1,
                omittingEmptySubsequences: false
            )
            .map { String(decoding: $0, as: UTF8.self).trimmed }
            guard cells.count == 2, !cells[0].isEmpty else {
                throw Failure(.badInput, "\(name):\(number): needs a topic, a tab, and a text")
            }
            rows.append(Row(line: number, topic: cells[0], text: cells[1]))
        }
    }

    /// Returns one article for each topic, in the order of their first rows.
    ///
    /// Without `meaning`, the rows are texts if no topic has two. A row that is too long for a
    /// question is then part of the text too.
    func articles(rows meaning: Rows?) throws(Failure) -> [FoundArticle] {
        let groups = try rowsByArticle()
        let areTexts = meaning.map { $0 == .texts } ?? groups.allSatisfy { $0.rows.count == 1 }
        return groups.map { article, rows in
            let title = rows[0].topic.replacing("_", with: " ").trimmed
            var change = ArticleChange(name: article, defaultTitle: title)
            var paragraphs: [String] = []
            for text in rows.map(\.text) where !text.isEmpty {
                if areTexts || meaning == nil && text.utf8.count > Article.questionBytesMax {
                    paragraphs.append(text)
                } else {
                    change.questions.append(text)
                }
            }
            if !paragraphs.isEmpty { change.text = paragraphs.joined(separator: "\n\n") }
            return FoundArticle(source: "\(name):\(rows[0].line)", change: change, isVerbatim: true)
        }
    }

    private func rowsByArticle() throws(Failure) -> [(article: String, rows: [Row])] {
        var groups: [(article: String, rows: [Row])] = []
        var indexes: [String: Int] = [:]
        for row in rows where row.topic != Self.noTopic {
            let article = Article.name(for: row.topic)
            guard let index = indexes[article] else {
                indexes[article] = groups.count
                groups.append((article, [row]))
                continue
            }
            let first = groups[index].rows[0]
            guard first.topic.lowercased() == row.topic.lowercased() else {
                throw Failure(
                    .badInput,
                    "\(name):\(row.line): this topic and that of line \(first.line) both give the slug \(article)"
                )
            }
            groups[index].rows.append(row)
        }
        return groups
    }
}
