import CaseClient
import CaseKnowledge
import Translations
import WebPages

/// The links from a conversation's replies to the knowledge base. They name a message by its
/// number, so that no URL holds a customer's words.
struct ArticleLinks {
    private let log: ConversationLog
    private let entries: [Entry]

    init(_ log: ConversationLog, _ entries: [Entry]) {
        (self.log, self.entries) = (log, entries)
    }

    /// The page on which a person edits a question and adds it. An entry's number must follow.
    static func questionPath(of article: String, in caseID: CaseID) -> String {
        "/articles/\(article)/question?case=\(caseID)&entry="
    }

    /// "Save as article", for a reply that a person wrote without one.
    static func save(_ entry: Entry, in log: ConversationLog) -> HTML? {
        guard log.editsArticles, entry.kind == .reply, entry.isByStaff, entry.role != .aiAgent,
            !entry.isRedacted, !entry.text.isEmpty, entry.articles?.article == nil
        else { return nil }
        let t = log.t
        return """
            <a class="save" href="/new-article?case=\(log.record.id)&amp;entry=\(entry.number)">\(t("Save as article"))</a>
            """
    }

    /// Names the article that a reply quotes. If another was suggested first, the line offers to
    /// add the customer's question, so that the next suggestion is better.
    func lines(below entry: Entry) -> [HTML] {
        guard let use = entry.articles, let article = use.article else { return [] }
        let t = log.t
        let title: HTML = """
            <a class="link" href="/articles/\(article.slug)/versions/\(article.version)" translate="no">\
            \(article.title.isEmpty ? article.slug : article.title)</a>
            """
        var offer: HTML?
        if log.editsArticles, entry.role != .aiAgent, use.suggested.first != article.slug,
            let question = entries.last(where: { $0.number < entry.number && $0.isQuestion })
        {
            let path = Self.questionPath(of: article.slug, in: log.record.id)
            offer = """
                 · <a class="link" href="\(path)\(question.number)">\(t("Add this question to the article"))</a>
                """
        }
        let words = t.markup("From the article \(title), version \(article.version)")
        return [#"<li class="entry event source"><span>\#(words)\#(offer)</span></li>"#]
    }
}

extension Entry {
    /// Longer messages say more than thanks, so a page need not examine them.
    private static let courtesyBytesMax = 200

    /// True for a message in which the customer may have asked something. Thanks and a bare "Talk to
    /// a person" don't count, as in the suggestions.
    var isQuestion: Bool {
        guard !isRedacted, detail("automated") == nil else { return false }
        guard role == .requester, [.reply, .interaction].contains(kind) else {
            return kind == .created
        }
        return text.utf8.count > Self.courtesyBytesMax || !chat.isEmpty
            || !Question(lastOf: [text]).text.isEmpty
    }
}
