import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import ShardRuntime
import Synchronization

/// Runs the built-in AI agent on the shards that this node leads.
///
/// The job keeps nothing that matters: the cases' timers say which cases wait, and each command
/// expects the version that it was decided on. A new leader therefore goes on where the old one
/// stopped, and of two answers only one is accepted.
final class AssistantJob: ShardListener {
    /// The pause between checks for a new leadership or a changed switch, and between retries.
    private static let roundPause = Duration.milliseconds(250)
    /// The number of one shard's cases that are read and handled at once.
    private static let batchMax = 16

    private let context: ServiceContext
    private let log: RateLimitedLogger
    private let wakes: [(stream: AsyncStream<Void>, continuation: AsyncStream<Void>.Continuation)]
    /// The shards in which a case may be waiting.
    private let changed = Mutex<Set<ShardID>>([])
    private let alarm = JobAlarm()

    init(context: ServiceContext, log: RateLimitedLogger) {
        (self.context, self.log) = (context, log)
        wakes = context.shards.map { _ in
            AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        }
    }

    func notifyCoordinator(_ shard: ShardID, _ change: ShardChange) {
        guard let due = change.due, due <= CaseRecord.assistantHorizon(at: context.clock.now())
        else { return }
        changed.withLock { _ = $0.insert(shard) }
        wakes[Int(shard.rawValue)].continuation.yield()
    }

    /// Runs until its task is cancelled.
    func run() async {
        context.hints.listen { [weak self] passed in
            guard let self, passed.hint == .left, passed.outline.assignee == .assistant,
                Int(passed.id.shard.rawValue) < wakes.count
            else { return }
            changed.withLock { _ = $0.insert(passed.id.shard) }
            // The pause gives another node time to say that the visitor is there.
            context.system.eventLoop.scheduleTask(in: .init(Self.roundPause), alarm.ring)
        }
        await withDiscardingTaskGroup { group in
            for number in wakes.indices { group.addTask { await self.serve(number) } }
            var known: (directory: UInt64, leads: [Bool])?
            while await context.wait(for: alarm, after: Self.roundPause) {
                let version = context.system.machine.state.directoryVersion
                let leads = context.shards.map(mayWork)
                let isSame = known?.directory == version && known?.leads == leads
                known = (version, leads)
                let waiting = changed.withLock { $0 }
                for number in wakes.indices
                where !isSame || leads[number] && waiting.contains(ShardID(UInt16(number))) {
                    wakes[number].continuation.yield()
                }
            }
        }
    }

    private func mayWork(in shard: GroupRoute<ShardMachine>) -> Bool {
        shard.isLeader && !context.isReadOnly && !context.system.machine.state.isOnHold
    }

    private func serve(_ number: Int) async {
        let (id, shard) = (ShardID(UInt16(number)), context.shards[number])
        // The queues that had the AI agent at the last check. Nil for a new leader.
        var served: [QueueID]?
        for await _ in wakes[number].stream {
            guard mayWork(in: shard) else {
                served = nil
                continue
            }
            let queues = context.system.machine.state.queues.filter(\.hasAssistant).map(\.id)
            guard changed.withLock({ $0.remove(id) }) != nil || served != queues else { continue }
            do {
                try await answerAll(in: shard)
                if served != queues { try await releaseAll(in: shard, except: queues) }
                served = queues
            } catch {
                changed.withLock { _ = $0.insert(id) }
                alarm.ring()
                log.notice("the AI agent failed; retrying", metadata: ["error": "\(error)"])
            }
        }
    }

    private func answerAll(in shard: GroupRoute<ShardMachine>) async throws {
        while !Task.isCancelled {
            let now = context.clock.now()
            let records = try await context.read(shard) { [hints = context.hints] in
                try $0.awaitingAssistant(at: now, limit: Self.batchMax, hasLeft: hints.hasLeft)
            }
            guard !records.isEmpty else { return }
            try await handle(records, in: shard)
        }
    }

    /// Escalates the cases of the queues whose AI agent has been switched off.
    private func releaseAll(
        in shard: GroupRoute<ShardMachine>,
        except queues: [QueueID]
    )
        async throws
    {
        var query = CaseQuery(scope: nil)
        (query.assignee, query.statuses, query.limit) = (.assistant, [.open], Self.batchMax)
        repeat {
            let page = try await context.read(shard) { [query] in try $0.list(query) }
            let left = page.records.filter { !$0.isSample && !queues.contains($0.queue) }
            if !left.isEmpty { try await handle(left, in: shard) }
            query.after = page.next
        } while query.after != nil && !Task.isCancelled
    }

    private func handle(_ records: [CaseRecord], in shard: GroupRoute<ShardMachine>) async throws {
        // The switch or an article may just have changed at another node.
        try await context.catchUpDirectory()
        try await withThrowingDiscardingTaskGroup { [context] group in
            for record in records {
                group.addTask { try await AssistantStep(record, in: shard, context).run() }
            }
        }
    }
}
