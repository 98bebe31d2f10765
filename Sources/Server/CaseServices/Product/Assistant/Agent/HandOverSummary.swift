import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseLabels
import CaseModel
import CaseStore
import Mail
import Primitives
import Translations

// The summary of a hand-over is never stored. It is read from the history each time, so a timer's
// and a customer's hand-over have one too, and a redacted message leaves no words in it.

extension AgentConversation {
    /// The longest history that is read. Two tries need far fewer entries.
    static let entriesMax = 100

    init(_ entries: [HistoryEntry]) { self.init(entries.compactMap { Line($0) }) }
}

extension AgentConversation.Line {
    static func visitors(_ text: String) -> Self {
        .asked(text, isSmallTalk: ChatTitle.of(text) == nil || AgentConversation.isThanks(text))
    }

    fileprivate init?(_ entry: HistoryEntry) {
        switch entry.event {
        case .created(let new): self = .visitors(new.firstMessage.text)
        case .commentAdded(let message, _) where entry.role == .aiAgent:
            let use = message.articles ?? ArticleUse()
            let articles = use.offered + (use.article.map { [$0] } ?? [])
            self = .replied(articles.map { .init(id: $0.slug, title: $0.title) })
        case .commentAdded(let message, let byThirdParty)
        where byThirdParty || entry.role == .requester:
            self = .visitors(message.text)
        default: return nil
        }
    }
}

extension Entry {
    /// The summary repeats this many of the customer's questions, with this many bytes of each.
    private static let (questionsMax, questionBytesMax) = (3, 300)

    /// The names of the facts that wait for the company's language, which a shard does not know.
    private enum SummaryField: String {
        case asked, offered
    }

    /// True for an AI agent's hand-over, unless another program made it: that writes its own summary.
    private var isSummarized: Bool {
        handOver != nil && (role != .aiAgent || author.id == UserID.assistant.rawValue)
    }

    /// Adds the facts for a hand-over's summary. Other entries stay as they are.
    mutating func addSummaryFacts(of record: CaseRecord, in shard: ShardReader) throws {
        guard isSummarized else { return }
        let count = Int(min(number, UInt64(AgentConversation.entriesMax)))
        let before = try shard.entries(of: record.id, limit: count, includeStaff: true)
            .filter { $0.number < number && !$0.isRedacted }
        let conversation = AgentConversation(before)
        func add(_ fact: SummaryField, _ value: String) {
            if !value.isEmpty { interaction.append(NamedValue(fact.rawValue, value)) }
        }
        for question in conversation.questions.prefix(Self.questionsMax) {
            let whole = TextHygiene.line(question, bytesMax: 2 * Self.questionBytesMax)
            let start = TextHygiene.prefix(of: whole, bytesMax: Self.questionBytesMax)
            add(.asked, start == whole ? start : start + "…")
        }
        add(.offered, conversation.offered.map(\.title).joined(separator: "; "))
    }

    /// Turns a hand-over's facts into its text, in the company's language.
    mutating func wordSummary(_ state: SystemState) {
        guard isSummarized else { return }
        let t = state.language(preferring: nil)
        var lines = interaction.compactMap { fact -> String? in
            switch SummaryField(rawValue: fact.name) {
            case .asked: t("Asked: “\(fact.value)”")
            case .offered: t("Articles offered: \(fact.value)")
            case nil: nil
            }
        }
        if interaction.allSatisfy({ $0.name == SummaryField.asked.rawValue }) {
            lines.append(t("No article was offered."))
        }
        lines.append(t("Why it was escalated: \(t.word(for: handOver))"))
        (text, interaction) = (lines.joined(separator: "\n"), [])
    }
}
