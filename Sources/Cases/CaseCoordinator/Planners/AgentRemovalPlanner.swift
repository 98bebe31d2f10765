import CaseDirectory
import CaseModel
import Primitives

/// Notifies every shard when an agent is removed from the directory or restored, and records which
/// shards were notified.
///
/// At most one notification per agent and shard is in flight. `assigneeBack` is sent only after the
/// preceding `assigneeGone` has completed or timed out.
struct AgentRemovalPlanner: Sendable {
    private struct Key: Hashable, Comparable, Sendable {
        var generation: UInt64
        var shard: ShardID
        var user: TextKey

        init(_ notice: AssigneeNotice, _ shard: ShardID) {
            generation = notice.generation
            self.shard = shard
            user = TextKey(notice.user.rawValue)
        }

        static func < (left: Key, right: Key) -> Bool {
            (left.generation, left.shard, left.user)
                < (right.generation, right.shard, right.user)
        }
    }

    /// The maximum number of notices about removed or restored agents that are processed
    /// concurrently, oldest first. A higher value would not help, because all notices share one
    /// limit on commands in flight.
    private static let noticesAtOnce = 4

    private let epoch: Epoch
    /// The notices currently being sent to shards, keyed by `AssigneeNotice.generation`. Each says
    /// that an agent was removed or restored.
    private var notices = Table<UInt64, AssigneeNotice>()
    /// Tracks which shards have confirmed each notice that an agent was removed or restored.
    /// Confirmations appear here before the system group stores them.
    private var notified = Table<Key, Bool>()
    private var shards = RetryQueue<Key>(limit: PlannerLimits.noticesInFlightMax)
    private var records = RetryQueue<Key>(limit: PlannerLimits.proposalsInFlightMax)

    init(epoch: Epoch) { self.epoch = epoch }

    var isIdle: Bool { notices.count == 0 && shards.isEmpty && records.isEmpty }

    /// Sends notices about removed or restored agents to the shards. `pending` holds the notices
    /// that at least one shard has not applied yet, according to the local state.
    mutating func tick(
        _ pending: [AssigneeNotice],
        shardCount: Int,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        shards.tick()
        records.tick()
        let chosen = pending.sorted { $0.generation < $1.generation }.prefix(Self.noticesAtOnce)
        var current = Table<UInt64, AssigneeNotice>()
        for notice in chosen where !isBusyWithEarlier(notice) {
            current[notice.generation] = notice
        }
        for key in notified.sortedKeys where current[key.generation] == nil { notified[key] = nil }
        notices = current
        for notice in current.sorted {
            for shard in notice.shardsDone.missing(of: shardCount) {
                let key = Key(notice, shard)
                if notified[key] == nil { shards.want(key) } else { records.want(key) }
            }
        }
        let isOpen = { (key: Key) in
            current[key.generation].map { !$0.shardsDone.contains(key.shard) } ?? false
        }
        shards.retain(isOpen)
        records.retain(isOpen)
        return startRecords(&attempts) + startShards(&attempts)
    }

    mutating func answered(
        _ attempt: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let key = shards.key(of: attempt) else { return [] }
        guard case .page(let count, let more, _) = answer, count > 0 || !more else {
            _ = shards.fail(attempt)
            return startShards(&attempts)
        }
        if more, let effect = notify(key, attempt) {
            _ = shards.renew(attempt)
            return [effect]
        }
        _ = shards.finish(attempt)
        if notices[key.generation] != nil {
            notified[key] = true
            records.want(key)
        }
        return startRecords(&attempts) + startShards(&attempts)
    }

    mutating func recorded(_ attempt: UInt64, _ answer: ProposalAnswer) {
        _ = answer == .applied ? records.finish(attempt) : records.fail(attempt)
    }

    /// Returns true if another notice about the same user is in flight.
    private func isBusyWithEarlier(_ notice: AssigneeNotice) -> Bool {
        let user = TextKey(notice.user.rawValue)
        return shards.anyOut { $0.user == user && $0.generation != notice.generation }
    }

    private mutating func startRecords(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        records.start(&attempts).compactMap { key, attempt in
            notices[key.generation].map { notice in
                .propose(
                    .noticeShardDone(
                        user: notice.user,
                        generation: notice.generation,
                        shard: key.shard,
                        epoch: epoch
                    ),
                    AttemptID(epoch: epoch, planner: .noticeRecord, attempt: attempt)
                )
            }
        }
    }

    private mutating func startShards(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        shards.start(&attempts).compactMap { notify($0.key, $0.attempt) }
    }

    private func notify(_ key: Key, _ attempt: UInt64) -> CoordinatorEffect? {
        guard let notice = notices[key.generation] else { return nil }
        let command: ShardCommand =
            switch notice.kind {
            case .gone:
                .assigneeGone(
                    epoch: epoch,
                    user: notice.user,
                    limit: PlannerLimits.pageCasesMax
                )
            case .back: .assigneeBack(epoch: epoch, user: notice.user)
            }
        return .send(
            key.shard,
            command,
            AttemptID(epoch: epoch, planner: .notice, attempt: attempt)
        )
    }
}
