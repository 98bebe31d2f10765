import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import ShardRuntime

/// Plays the visitors of the sample chats. They see each reply, and answer a person's first one.
///
/// They live in the memory of the node that added them. Once they have left, replies go to them by
/// email, as in any chat, and `SampleCustomers` answers.
struct SampleChat: Sendable {
    /// A visitor stays for this many seconds, and reads the case once in each.
    private static let staySeconds = 3_600
    /// The AI agent's time for a line. Its first one also waits for the index of the new articles.
    private static let assistantLimit = TimeSpan.seconds(60)
    private static let assistantPoll = Duration.milliseconds(50)
    private static let typingTime = Duration.seconds(3)

    private let context: ServiceContext
    private let hints: ChatHints
    private let log: RateLimitedLogger
    private let begun = AsyncStream<(CaseID, String)>.makeStream(
        bufferingPolicy: .bufferingNewest(1 + SampleVisitor.ofAssistant.count)
    )

    init(context: ServiceContext, hints: ChatHints, log: RateLimitedLogger) {
        (self.context, self.hints, self.log) = (context, hints, log)
    }

    /// Creates the chat in the default queue. The same `batch` gives the same case again.
    func begin(_ visitor: SampleVisitor, batch: String) async throws -> CaseID {
        let (state, address) = (context.system.machine.state, visitor.sample.address)
        guard let queue = state.queueRef(state.settings.defaultQueue),
            let customer = state.requester(forAddress: address)
        else { throw WireError.invalid("default-queue", "names no queue") }
        let new = NewCase(
            title: visitor.title,
            requester: Requester(identity: customer, name: visitor.name, email: address),
            channel: .chat,
            firstMessage: CaseMessage(text: visitor.question),
            queue: queue,
            isSample: true,
            visitor: Visitor(widget: "sample", signedAs: visitor.sample.name, awaitsTitle: false),
            chatWidget: "sample",
            assistantLimit: visitor.toAssistant.map { _ in Self.assistantLimit }
        )
        let scope = Self.scope("\(batch) \(address)")
        let command = context.command(
            VisitorService.intake(from: ""),
            target: nil,
            action: .create(new)
        )
        let id = try await context.propose(.onCase(command, scope), to: context.shard(of: scope))
            .refusalAsError.get().id
        if let answer = visitor.toAgent { begun.continuation.yield((id, answer)) }
        return id
    }

    /// Reacts to the AI agent's answer, and returns once the chat is no longer the AI agent's. The
    /// case's own timer sees to that within `assistantLimit`.
    func talkToAssistant(_ reaction: CaseAction, in id: CaseID) async throws {
        var hasReacted = false
        while let record = try await liveChat(id), record.status.isLive,
            record.assignee == .assistant
        {
            if let chat = record.chat, !record.awaitsAssistant {
                // The AI agent has kept the chat, so the script has run out.
                guard !hasReacted else { return }
                try await see(record, through: chat.lastReply)
                try await send(reaction, key: "reaction", on: record)
                hasReacted = true
            }
            guard await pause(Self.assistantPoll) else { return }
        }
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            for await (id, answer) in begun.stream {
                group.addTask { await stay(in: id, answering: answer) }
            }
        }
    }

    /// Sees the new replies, and answers a person's first. Returns once the chat is over.
    private func stay(in id: CaseID, answering answer: String) async {
        hints.watchBegan(id)
        defer { hints.watchEnded(id) }
        var hasAnswered = false
        for _ in 0..<Self.staySeconds {
            do {
                guard await pause(.seconds(1)), let record = try await liveChat(id),
                    let chat = record.chat
                else { return }
                if chat.lastReply > chat.seenThrough {
                    try await see(record, through: chat.lastReply)
                }
                // The visitor of a resolved chat stays silent, because a line would reopen it.
                guard !hasAnswered, record.firstResponseAt != nil else { continue }
                hasAnswered = true
                guard record.status.isLive else { continue }
                hints.pass(.typing, of: record)
                guard await pause(Self.typingTime) else { return }
                try await send(.reply(.init(text: answer)), key: "answer", on: record)
            } catch {
                log.notice("a sample visitor failed to reply", metadata: ["error": "\(error)"])
            }
        }
    }

    /// Returns the case, or nil once the chat is over.
    private func liveChat(_ id: CaseID) async throws -> CaseRecord? {
        guard let shard = context.shard(of: id),
            let record = try await context.query(ReadRecord(id), of: shard), record.isLiveChat,
            record.status.isLive || record.status == .resolved
        else { return nil }
        return record
    }

    private func see(_ record: CaseRecord, through reply: UInt64) async throws {
        guard let shard = context.shard(of: record.id) else { throw WireError.notFound }
        _ = try await context.propose(.markSeen(record.id, through: reply), to: shard)
        hints.pass(.seen, of: record)
    }

    /// Acts as the visitor, once for each `key`.
    private func send(_ action: CaseAction, key: String, on record: CaseRecord) async throws {
        guard let shard = context.shard(of: record.id) else { throw WireError.notFound }
        let widget = WidgetRecord(Widget(name: "sample"))
        let visitor = SealedToken.chat(record, of: Self.visitor, in: widget)
            .actor(in: context.system.machine.state)
        let command = context.command(visitor, target: record.id, action: action)
        _ = try await context.propose(
            .onCase(command, Self.scope("\(key) \(record.id)")),
            to: shard
        )
        .refusalAsError.get()
    }

    private static let visitor = UserID("visitor:sample")

    private static func scope(_ key: String) -> IdempotencyScope {
        IdempotencyScope(user: visitor, method: "samples", key: key, requestHash: .zero)
    }
}
