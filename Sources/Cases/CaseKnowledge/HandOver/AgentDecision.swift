/// The next step of the built-in AI agent in a chat. It names articles and holds no text, so nothing
/// that a visitor or a model has written can become a reply.
package enum AgentDecision: Hashable, Sendable {
    /// Offers the articles with these IDs.
    case offer([String])
    /// Asks a visitor who has only said hello for their question.
    case askForQuestion
    /// Asks a visitor who has said thanks to press a button. Words never close a case.
    case askWhetherItHelped
    case handOver(Reason)

    package enum Reason: Hashable, Sendable {
        case requested(HandOverRequest)
        /// No article is worth offering.
        case noMatch
        /// The visitor has written again, but named no topic.
        case noQuestion
        case triedTwice
    }
}

/// A chat, as far as the built-in AI agent's decision depends on it.
package struct AgentConversation: Sendable {
    /// The number of offers in one chat.
    package static let triesMax = 2
    /// The number of articles in an offer.
    package static let articlesMax = 3

    /// A public article.
    package struct Article: Hashable, Sendable {
        package var id: String
        package var title: String

        package init(id: String, title: String) { (self.id, self.title) = (id, title) }
    }

    package enum Line: Hashable, Sendable {
        /// A visitor's line. It is small talk if it names no topic.
        case asked(String, isSmallTalk: Bool = false)
        /// A line of the AI agent's, with the articles that it offers, if any.
        case replied([Article])
    }

    /// The visitor's lines since the AI agent's last one.
    private var unanswered: [(text: String, isSmallTalk: Bool)] = []
    private var hasReplied = false
    private var tries = 0
    /// All lines of the visitor's that name a topic.
    package private(set) var questions: [String] = []
    package private(set) var offered: [Article] = []

    /// Reads the public lines, which come oldest first.
    package init(_ lines: [Line]) {
        for line in lines {
            switch line {
            case .asked(let text, let isSmallTalk):
                unanswered.append((text, isSmallTalk))
                if !isSmallTalk { questions.append(text) }
            case .replied(let articles):
                if !articles.isEmpty { tries += 1 }
                offered += articles.filter { !wasOffered($0.id) }
                (unanswered, hasReplied) = ([], true)
            }
        }
    }

    /// The words to find articles for. Empty if the visitor has asked nothing new.
    package var question: String {
        unanswered.filter { !$0.isSmallTalk }.map(\.text).joined(separator: "\n")
    }

    /// Decides the next step. `matches` are the IDs of the articles that are worth offering for
    /// `question`, best first.
    package func decide(matches: [String]) -> AgentDecision {
        let requests = unanswered.flatMap { HandOverRequest.all(in: $0.text) }
        // Urgency comes first, because it also sets the priority.
        if let request = requests.contains(.urgent) ? HandOverRequest.urgent : requests.first {
            return .handOver(.requested(request))
        }
        guard !question.isEmpty else {
            guard hasReplied else { return .askForQuestion }
            let isThanked = tries > 0 && unanswered.allSatisfy { Self.isThanks($0.text) }
            return isThanked ? .askWhetherItHelped : .handOver(.noQuestion)
        }
        guard tries < Self.triesMax else { return .handOver(.triedTwice) }
        guard let best = matches.first else { return .handOver(.noMatch) }
        // A visitor who asks for the same article again has not been helped by it.
        guard !wasOffered(best) else { return .handOver(.triedTwice) }
        return .offer(Array(matches.filter { !wasOffered($0) }.prefix(Self.articlesMax)))
    }

    private func wasOffered(_ id: String) -> Bool { offered.contains { $0.id == id } }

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
