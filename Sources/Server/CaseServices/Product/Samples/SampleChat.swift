import CaseAPI
import CaseModel
import Primitives
import ShardRuntime

/// The visitor of the sample chat. He sees each reply, and answers the first one.
///
/// He lives in the memory of the node that added him. Once he has left, replies go to him by email,
/// as in any chat, and `SampleCustomers` answers.
struct SampleChat: Sendable {
    static let sample = Sample(name: "tom.okafor", age: nil)
    private static let question =
        "The technician never came. I took the morning off, and nobody even called."
    private static let answer =
        "Thank you. I am at home all day on Thursday. Can the technician call half an hour ahead?"

    /// The visitor stays for this many seconds, and reads the case once in each.
    private static let staySeconds = 3_600
    private static let typingTime = Duration.seconds(3)

    private let context: ServiceContext
    private let hints: ChatHints
    private let log: RateLimitedLogger
    private let begun = AsyncStream<CaseID>.makeStream(bufferingPolicy: .bufferingNewest(1))

    init(context: ServiceContext, hints: ChatHints, log: RateLimitedLogger) {
        (self.context, self.hints, self.log) = (context, hints, log)
    }

    /// Creates the chat in the default queue. The same `batch` gives the same case again.
    func begin(batch: String) async throws -> CaseID {
        let (state, address) = (context.system.machine.state, Self.sample.address)
        guard let queue = state.queueFacts(state.settings.defaultQueue),
            let customer = state.requester(forAddress: address)
        else { throw WireError.invalid("default-queue", "names no queue") }
        let new = NewCase(
            title: "The technician never came",
            requester: Requester(principal: customer, name: "Tom Okafor", address: address),
            channel: .chat,
            firstMessage: CaseMessage(text: Self.question),
            queue: queue,
            isSample: true,
            visitor: Visitor(widget: "sample", signedAs: "tom", awaitsTitle: false),
            chatWidget: "sample"
        )
        let scope = Self.scope(batch)
        let command = context.command(
            VisitorService.intake(from: ""),
            target: nil,
            action: .create(new)
        )
        let id = try await context.propose(.onCase(command, scope), to: context.shard(of: scope))
            .refusalAsError.get().id
        begun.continuation.yield(id)
        return id
    }

    /// Runs until its task is cancelled.
    func run() async {
        for await id in begun.stream {
            hints.watchBegan(id)
            defer { hints.watchEnded(id) }
            for _ in 0..<Self.staySeconds {
                do {
                    guard await pause(.seconds(1)), try await attend(id) else { break }
                } catch {
                    log.notice(
                        "the sample visitor failed to reply",
                        metadata: ["error": "\(error)"]
                    )
                }
            }
        }
    }

    /// Sees the new replies, and answers the first. Returns false once the chat is over.
    private func attend(_ id: CaseID) async throws -> Bool {
        guard let shard = context.shard(of: id),
            let record = try await context.query(ReadRecord(id), of: shard), record.isLiveChat,
            record.status.isLive || record.status == .resolved, let chat = record.chat
        else { return false }
        guard chat.lastReply > chat.seenThrough else { return true }
        _ = try await context.propose(.markSeen(id, through: chat.lastReply), to: shard)
        hints.pass(.seen, of: record)
        // The visitor of a resolved chat stays silent, because a line would reopen it.
        guard chat.seenThrough == 0, record.status.isLive else { return true }
        hints.pass(.typing, of: record)
        guard await pause(Self.typingTime) else { return false }
        let visitor = VisitorAccess(widget: chat.widget, visitor: Self.visitor, to: record).actor
        let line = context.command(visitor, target: id, action: .comment(.init(text: Self.answer)))
        _ = try await context.propose(.onCase(line, Self.scope("answer \(id)")), to: shard)
            .refusalAsError.get()
        return true
    }

    private static let visitor = PrincipalID("visitor:sample")

    private static func scope(_ key: String) -> IdempotencyScope {
        IdempotencyScope(principal: visitor, method: "samples", key: key, requestHash: .zero)
    }
}
