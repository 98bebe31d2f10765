import CaseModel
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import NIOCore
import ShardRuntime
import Synchronization

/// Tells the coordinator who works at this node, and puts cases back into their queues whose owners are not there while the
/// customer waits.
///
/// A shard's leader looks at its cases. Each is released only as it was when it was looked at: an owner who answers at the
/// same moment keeps it. An AI agent says that it is there, also when its program has died since: only an answer proves it.
package final class AbsentOwners<Machine: RoutedMachine>: Sendable
where Machine.Command == ShardCommand, Machine.Answer == ShardResult {
    package typealias Shard = GroupRoute<Machine>
    /// Asks whoever coordinates.
    package typealias Asking =
        @Sendable (
            _ question: CoordinatorQuestion,
            _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
        ) -> Void

    /// Reads a shard that is held here; nothing where that can't be had now.
    package typealias Reading =
        @Sendable (
            _ shard: Shard,
            _ overdue: OverdueCases,
            _ reply: @escaping @Sendable ([CaseRecord]) -> Void
        ) -> Void

    private let shards: [Shard]
    private let presence: NodePresence
    private let times: PresenceTimes
    private let clock: SystemClock
    private let eventLoop: any EventLoop
    private let ask: Asking
    private let directory: @Sendable () -> SystemState
    private let read: Reading
    private let salt: @Sendable () -> [UInt8]
    private let isStopped = Mutex(false)

    /// - Parameters:
    ///   - shards: all, by number.
    ///   - presence: who works here.
    ///   - times: how often the coordinator is told.
    ///   - clock: the node's.
    ///   - eventLoop: counts the time between two reports.
    ///   - ask: the way to whoever coordinates.
    ///   - directory: the newest one that is known here.
    ///   - read: reads a shard's cases.
    ///   - salt: random bytes for a command.
    package init(
        _ shards: [Shard],
        presence: NodePresence,
        times: PresenceTimes = PresenceTimes(),
        clock: SystemClock,
        eventLoop: any EventLoop,
        ask: @escaping Asking,
        directory: @escaping @Sendable () -> SystemState,
        read: @escaping Reading,
        salt: @escaping @Sendable () -> [UInt8]
    ) {
        self.shards = shards
        self.presence = presence
        self.times = times
        self.clock = clock
        self.eventLoop = eventLoop
        self.ask = ask
        self.directory = directory
        self.read = read
        self.salt = salt
    }

    /// Tells and looks from now on.
    package func start() {
        presence.begin { [weak self] report in self?.ask(.presence(report)) { _ in } }
        eventLoop.execute { [self] in
            _ = eventLoop.scheduleRepeatedTask(
                initialDelay: .zero,
                delay: .milliseconds(times.report.milliseconds)
            ) { [weak self] task in
                guard let self, !isStopped.withLock({ $0 }) else { return task.cancel() }
                look()
            }
        }
    }

    package func stop() { isStopped.withLock { $0 = true } }

    private func look() {
        ask(.presence(presence.report())) { [self] answer in
            guard case .success(let bytes) = answer, !isStopped.withLock({ $0 }) else { return }
            let absences: Absences
            do {
                absences = try Absences(decoding: bytes, unknownFields: .skip)
            } catch {
                // A newer program answers: it is understood once this node is as new.
                return
            }
            presence.hear(absences)
            let overdue = OverdueCases(absences, directory(), at: clock.now())
            guard !overdue.owners.isEmpty else { return }
            for shard in shards where shard.isLeader {
                read(shard, overdue) { [self] records in
                    for record in records { release(record, shard) }
                }
            }
        }
    }

    private func release(_ record: CaseRecord, _ shard: Shard) {
        let actor = Actor(id: PrincipalID(StoreLimits.systemName), role: .system)
        let command = CaseCommand(
            actor: actor,
            target: record.id,
            action: .release(note: OverdueCases.note),
            expectedVersion: record.version,
            salt: salt()
        )
        let scope = IdempotencyScope(
            principal: actor.id,
            method: "absent",
            key: "\(record.id) \(record.version)",
            requestHash: .zero
        )
        // Without an answer the next look finds it again.
        let time = TimeAmount.milliseconds(PlannerLimits.tellMillisecondsMax)
        shard.propose(.onCase(command, scope), within: time) { _ in }
    }
}

/// The cases that absent owners have had for longer than their queues allow.
package struct OverdueCases: Sendable {
    /// Cases of one owner that are read at a time.
    static let pageMax = 100
    /// Stands in each case.
    static let note = "Its owner is not there, and the customer waits."

    package let owners: [Absence]
    private let directory: SystemState
    private let now: Timestamp

    init(_ absences: Absences, _ directory: SystemState, at now: Timestamp) {
        let shortest = directory.queues.map(\.absentTime).min() ?? .seconds(0)
        let people = absences.people.filter {
            $0.since + shortest <= now && directory.principal($0.id)?.role != .aiAgent
        }
        owners =
            people
            + directory.owners.filter { $0.role == .aiAgent }.map {
                Absence(id: $0.id, since: .zero)
            }
        self.directory = directory
        self.now = now
    }

    package func read(_ reader: ShardReader) throws(StoreError) -> [CaseRecord] {
        var found: [CaseRecord] = []
        for owner in owners {
            var query = CaseQuery(scope: nil)
            query.owner = owner.id
            query.statuses = [.assigned, .open]
            query.limit = Self.pageMax
            repeat {
                let page = try reader.list(query)
                found += page.records.filter { waitsTooLong($0, owner) }
                query.after = page.next
            } while query.after != nil
        }
        return found
    }

    /// Whether the customer's wait, or the return from parking, the absence and the owner's having the case are all older than
    /// the queue allows.
    private func waitsTooLong(_ record: CaseRecord, _ owner: Absence) -> Bool {
        guard let waitsSince = record.waitsSince ?? record.backSince,
            let ownedSince = record.ownedSince, let queue = directory.queue(record.queue),
            !owner.typedOn.contains(record.id)
        else { return false }
        let since = max(waitsSince, ownedSince, owner.since)
        return queue.service.hours.time(from: since, to: now) >= queue.absentTime
    }
}

extension ServiceContext {
    /// On a reader's thread.
    func read(
        _ overdue: OverdueCases,
        of shard: GroupRoute<ShardMachine>,
        _ reply: @escaping @Sendable ([CaseRecord]) -> Void
    ) {
        readers.submit { state in
            guard state == .active, let machine = shard.local?.machine else { return reply([]) }
            do throws(StoreError) {
                reply(try machine.read { reader throws(StoreError) in try overdue.read(reader) })
            } catch {
                reply([])  // The node has just said that its disk fails.
            }
        }
    }
}
