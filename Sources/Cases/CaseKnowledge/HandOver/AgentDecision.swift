/// The next step of the built-in AI agent. It names articles and holds no text, so nothing that a
/// customer or a model has written can become a reply.
package enum AgentDecision: Hashable, Sendable {
    /// Sends the article with this ID.
    case quote(String)
    /// Lets a chat's visitor choose among the titles of these articles.
    case offer([String])
    /// Says nothing, because the visitor has only said thanks.
    case wait
    case handOver(Reason)

    package enum Reason: Hashable, Sendable {
        case requested(HandOverRequest)
        /// No article resembles the question.
        case noMatch
        /// No article has a clear lead, and there are no new titles to offer.
        case unsure
        /// The visitor has written, but named no topic.
        case noQuestion
        /// The best article may not be sent automatically.
        case notApproved
        case triedTwice
        /// The customer wrote again, outside a chat.
        case replied
        /// The case needs attention although the customer has not written: they have not got the
        /// last message.
        case undelivered
    }
}

/// A conversation, as far as the built-in AI agent's decision depends on it.
package struct AgentConversation: Sendable {
    /// The number of questions that the AI agent tries in one chat.
    package static let triesMax = 2
    /// The number of titles in an offer.
    package static let titlesMax = 3

    /// A public article.
    package struct Article: Hashable, Sendable {
        package var id: String
        package var title: String
        package var isSendable: Bool

        package init(id: String, title: String, isSendable: Bool = true) {
            (self.id, self.title, self.isSendable) = (id, title, isSendable)
        }
    }

    package enum Line: Hashable, Sendable {
        /// A customer's message. It is small talk if it names no topic.
        case asked(String, isSmallTalk: Bool = false)
        case quoted(Article)
        case offered([Article])
    }

    private let isChat: Bool
    /// The customer's messages since the AI agent's last one, without the choice of a title.
    private var unanswered: [(text: String, isSmallTalk: Bool)] = []
    private var choice: Article?
    private var tries = 0
    /// All messages of the customer's that name a topic, without the choices of titles.
    package private(set) var questions: [String] = []
    package private(set) var quoted: [Article] = []
    package private(set) var offered: [Article] = []

    /// Reads the public messages, which come oldest first.
    package init(_ lines: [Line], isChat: Bool) {
        self.isChat = isChat
        for line in lines {
            switch line {
            case .asked(let text, let isSmallTalk):
                if let chosen = offered.last(where: { $0.title == text }), !wasQuoted(chosen) {
                    choice = chosen
                } else {
                    unanswered.append((text, isSmallTalk))
                    if !isSmallTalk { questions.append(text) }
                }
                continue
            case .quoted(let article): quoted.append(article)
            case .offered(let articles): offered += articles.filter { !offered.contains($0) }
            }
            if !question.isEmpty { tries += 1 }
            (unanswered, choice) = ([], nil)
        }
    }

    /// The words to find articles for. Empty if the customer has asked nothing new.
    package var question: String {
        unanswered.filter { !$0.isSmallTalk }.map(\.text).joined(separator: "\n")
    }

    /// Decides the next step.
    /// - Parameters:
    ///   - matches: the public articles that resemble `question`, best first.
    ///   - isConfident: true if the best one's lead reaches the threshold.
    ///   - starters: sendable articles to offer to a visitor who has only said hello.
    /// - Returns: a step that names only sendable articles, or one whose title was offered.
    package func decide(matches: [Article], isConfident: Bool, starters: [Article]) -> AgentDecision
    {
        if let request = unanswered.lazy.compactMap({ HandOverRequest(in: $0.text) }).first {
            return .handOver(.requested(request))
        }
        guard !unanswered.isEmpty || choice != nil else { return .handOver(.undelivered) }
        guard isChat || quoted.isEmpty && unanswered.count == 1 else { return .handOver(.replied) }
        guard !question.isEmpty else { return withoutQuestion(starters) }
        guard tries < Self.triesMax else { return .handOver(.triedTwice) }
        // "That did not help" resembles many articles, but asks for none.
        guard quoted.isEmpty || !ContentWords(Question(question)).all.isEmpty else {
            return .handOver(.noQuestion)
        }
        guard let best = matches.first else { return .handOver(.noMatch) }
        // A visitor who asks for the same article again has not been helped by it.
        guard !wasQuoted(best) else { return .handOver(.triedTwice) }
        guard best.isSendable else { return .handOver(isConfident ? .notApproved : .unsure) }
        if isConfident { return .quote(best.id) }
        let titles = matches.filter { $0.isSendable && !wasQuoted($0) }.prefix(Self.titlesMax)
        guard isChat, !titles.allSatisfy(offered.contains) || tries == 0 else {
            return .handOver(.unsure)
        }
        return .offer(titles.map(\.id))
    }

    private func withoutQuestion(_ starters: [Article]) -> AgentDecision {
        if let choice { return .quote(choice.id) }
        if !quoted.isEmpty, unanswered.allSatisfy({ Self.isThanks($0.text) }) { return .wait }
        guard isChat, quoted.isEmpty, offered.isEmpty, !starters.isEmpty else {
            return .handOver(.noQuestion)
        }
        return .offer(starters.prefix(Self.titlesMax).map(\.id))
    }

    private func wasQuoted(_ article: Article) -> Bool { quoted.contains { $0.id == article.id } }

    /// True if `text` says thanks and nothing else. "No thanks" and "ok" are not enough.
    package static func isThanks(_ text: String) -> Bool {
        guard text.utf8.count <= thanksBytesMax, !text.contains("?") else { return false }
        let words = text.lowercased().split { !$0.isLetter }
        return words.contains(where: thanks.contains)
            && words.allSatisfy { thanks.contains($0) || aroundThanks.contains($0) }
    }

    private static let thanksBytesMax = 80
    private static let thanks: Set<Substring> = [
        "thanks", "thank", "thx", "helped", "tack", "tackar", "hjälpte",
    ]
    /// No word here may negate or ask.
    private static let aroundThanks = Set(
        """
        a bye for good great help lot many much ok okay perfect so the very yes you your \
        answered answers awesome brilliant excellent fixed got helpful helps it now really s solved \
        super that this was worked works \
        det detta fungerade fungerar funkade funkar hjälper jättebra löste nu sig stort svaret var \
        bra då för ha hej hjälpen ja mycket okej perfekt ska du så toppen tusen
        """.split(separator: " ")
    )
}
