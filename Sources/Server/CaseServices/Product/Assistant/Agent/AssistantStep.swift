import CaseDirectory
import CaseKnowledge
import CaseLabels
import CaseModel
import CaseRuntime
import CaseStore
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
        var reason = obstacle(in: entries)
        if reason == nil {
            // The switch is on again, or the visitor is back.
            guard record.awaitsAssistant else { return }
            var language: String?
            if case .created(let new)? = entries.first?.event {
                language = new.firstMessage.language
            }
            reason = try await answer(AgentConversation(entries), in: language)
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

    /// Returns the reason to escalate the case whatever the visitor has written, if there is one.
    private func obstacle(in entries: [HistoryEntry]) -> HandOverReason? {
        guard record.isSample || state.queue(record.queue)?.hasAssistant == true else {
            return .unavailable
        }
        if record.priority == .urgent { return .urgent }
        if record.answers > 0 || !record.mergeSources.isEmpty || record.publicAfter > 0 {
            return .takenOver
        }
        if !record.isLiveChat { return .emailReply }
        if context.hints.hasLeft(record.id) { return .left }
        // Triggers also act on a chat's first real line.
        for entry in entries {
            if case .triggered(let run) = entry.event, run.noAssistant { return .unavailable }
        }
        return entries.last?.number ?? 0 >= record.entryCount ? nil : .other
    }

    // MARK: Answering

    /// Answers, or returns the reason why people must. The visitor gets only articles' titles and
    /// the two questions here.
    private func answer(
        _ conversation: AgentConversation,
        in language: String?
    ) async throws -> HandOverReason? {
        let articles = try await context.articlesToOffer(
            for: conversation.question,
            in: language,
            toSample: record.isSample
        )
        let t = language.flatMap(Language.named) ?? state.language(preferring: nil)
        var use: ArticleUse?
        let text: String
        switch conversation.decide(matches: articles.map(\.slug)) {
        case .handOver(let reason): return HandOverReason(reason)
        case .askForQuestion: text = t("Hi! What is your question?")
        case .askWhetherItHelped:
            text = t("You are welcome. Did that help, or would you like to talk to a person?")
        case .offer(let ids):
            let offered = articles.filter { ids.contains($0.slug) }
            use = ArticleUse(offered: offered)
            text = offered.map(\.title).joined(separator: "\n")
        }
        let refusal = try await send(.reply(CaseMessage(text: text))) { $0.articles = use }
        return refusal == nil ? nil : .unavailable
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
            user: .assistant,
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

extension HandOverReason {
    fileprivate init(_ reason: AgentDecision.Reason) {
        switch reason {
        case .requested(.person): self = .askedForPerson
        case .requested(.urgent): self = .urgent
        case .requested(.legal): self = .legal
        case .noMatch: self = .noMatch
        case .triedTwice: self = .triedTwice
        case .noQuestion: self = .other
        }
    }
}
