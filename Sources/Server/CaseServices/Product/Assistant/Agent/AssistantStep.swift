import CaseDirectory
import CaseKnowledge
import CaseLabels
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime
import Translations

/// One step of the built-in AI agent on one version of a case: it reads the conversation, lets
/// `AgentConversation` decide, and sends one command.
struct AssistantStep: Sendable {
    private let record: CaseRecord
    private let shard: GroupRoute<ShardMachine>
    private let context: ServiceContext
    private var state: SystemState { context.system.machine.state }

    init(_ record: CaseRecord, in shard: GroupRoute<ShardMachine>, _ context: ServiceContext) {
        (self.record, self.shard, self.context) = (record, shard, context)
    }

    /// Returns once the case needs no step at this version. Throws if the step must be repeated.
    func run() async throws {
        let entries = try await context.read(shard) { [id = record.id] in
            try $0.entries(of: id, limit: AgentConversation.entriesMax, includeStaff: true)
        }
        let conversation = AgentConversation(entries, of: record)
        var reason = obstacle(hasWholeHistory: entries.last?.number ?? 0 >= record.entryCount)
        if reason == nil {
            // The case was listed because the switch was off, and it is on again.
            guard record.awaitsAssistant else { return }
            reason = try await answer(conversation)
        }
        guard let reason else { return }
        let t = state.language(preferring: nil)
        // Readers of the history get the summary, see HandOverSummary.swift.
        let action = CaseAction.escalate(
            reason: t.word(for: reason),
            target: .queue(record.queue),
            summary: ""
        )
        if let refusal = try await send(action, { $0.handOver = reason }) {
            throw WireError(refusal)
        }
    }

    /// Returns the reason to hand the case over whatever the customer has written, if there is one.
    private func obstacle(hasWholeHistory: Bool) -> HandOverReason? {
        guard record.isSample || state.queue(record.queue)?.hasAssistant == true else {
            return .unavailable
        }
        if record.priority == .urgent { return .urgent }
        if record.answers > 0 || !record.mergeSources.isEmpty || record.publicAfter > 0 {
            return .takenOver
        }
        if record.chat != nil, !record.isLiveChat { return .emailReply }
        if record.isUnverified && !record.isLiveChat {
            return .noSafeAddress
        }
        return hasWholeHistory ? nil : .other
    }

    // MARK: Answering

    /// Answers, or returns the reason why people must.
    private func answer(_ conversation: AgentConversation) async throws -> HandOverReason? {
        let question = conversation.question
        let found =
            question.isEmpty ? Suggestions() : try await context.suggest(question, to: .customers)
        let starters = question.isEmpty ? state.articles.filter(maySend) : []
        let decision = conversation.decide(
            matches: found.articles.map {
                .init(id: $0.id, title: $0.title, isSendable: sendable($0.id) != nil)
            },
            isConfident: found.lead >= found.threshold,
            starters: starters.map { .init(id: $0.name, title: $0.title) }
        )
        var use = ArticleUse(suggested: found.articles.map(\.id), leadThousandths: found.lead)
        use.scoring = question.isEmpty ? nil : found.scoring
        let text: String
        switch decision {
        case .handOver(let reason): return HandOverReason(reason)
        case .wait:
            let t = state.language(preferring: nil)
            let note = t("The customer said thanks, so the AI agent did not reply.")
            return try await send(.note(note)) == nil ? nil : .unavailable
        case .quote(let id):
            guard let article = sendable(id) else { return .notApproved }
            guard try await isWithinMailLimit() else { return .noSafeAddress }
            (use.article, text) = (ArticleReference(article), article.text)
        case .offer(let ids):
            use.offered = ids.compactMap(sendable).map(ArticleReference.init)
            guard !use.offered.isEmpty else { return .notApproved }
            text = use.offered.map(\.title).joined(separator: "\n")
        }
        let refusal = try await send(.comment(CaseMessage(text: text))) { $0.articles = use }
        return refusal == nil ? nil : .unavailable
    }

    /// The only source of the words that customers get.
    private func sendable(_ id: String) -> ArticleRecord? {
        state.article(id).flatMap { maySend($0) ? $0 : nil }
    }

    /// A sample article's promises are made up, so only a sample's customer gets them.
    private func maySend(_ article: ArticleRecord) -> Bool {
        article.isPublic && (record.isSample ? article.isAutomatic : article.isSendable)
    }

    /// Counts the answer against the hourly limits, if it is an email.
    private func isWithinMailLimit() async throws -> Bool {
        guard !record.isLiveChat, let uri = record.mailAddress.flatMap(ContactURI.mail) else {
            return true
        }
        return try await context.allows(.article, to: uri)
    }

    /// Returns the refusal, or nil if the command was accepted or the case has changed meanwhile.
    private func send(
        _ action: CaseAction,
        _ complete: (inout CaseCommand) -> Void = { _ in }
    ) async throws -> CaseRefusal? {
        let queues = [record.queue]
        let actor = Actor(id: .assistant, role: .aiAgent, queues: queues, sendsIn: queues)
        var command = context.command(
            actor,
            target: record.id,
            action: action,
            expectedVersion: record.version
        )
        complete(&command)
        let scope = IdempotencyScope(
            principal: .assistant,
            method: action.name.label,
            key: "\(record.id) \(record.version)",
            requestHash: .zero
        )
        switch try await context.propose(.onCase(command, scope), to: shard) {
        case .success, .failure(.staleVersion), .failure(.notFound), .failure(.wrongTeam):
            return nil
        case .failure(let refusal): return refusal
        }
    }
}

extension ArticleReference {
    fileprivate init(_ article: ArticleRecord) {
        self.init(id: article.name, title: article.title, version: article.version)
    }
}

extension HandOverReason {
    fileprivate init(_ reason: AgentDecision.Reason) {
        switch reason {
        case .requested(.person): self = .askedForPerson
        case .requested(.urgent): self = .urgent
        case .requested(.legal): self = .legal
        case .noMatch: self = .noMatch
        case .notApproved: self = .notApproved
        case .triedTwice: self = .triedTwice
        case .replied: self = .emailReply
        case .undelivered: self = .undelivered
        case .unsure: self = .unsure
        case .noQuestion: self = .other
        }
    }
}
