import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import ReplicaStore
import ShardRuntime
import Synchronization

/// Reports this node's active staff to the coordinator. Also returns a case to its queue if its
/// assignee is absent while the customer waits.
///
/// Each shard's leader checks its own cases. A case is returned only if it has not changed since
/// the check, so an assignee who replies at the same moment keeps it.
package final class AbsentAssignees<Machine: RoutedMachine>: Sendable
where Machine.Command == ShardCommand, Machine.Answer == ShardResult {
    package typealias Shard = GroupRoute<Machine>
    /// Sends a query to the current coordinator.
    package typealias Asking =
        @Sendable (
            _ question: CoordinatorQuestion,
            _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
        ) -> Void

    /// Reads overdue cases from a local replica. Replies with an empty list if the read fails.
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
    ///   - shards: all shards, indexed by shard number.
    ///   - presence: tracks the staff who are active on this node.
    ///   - times: sets the interval between reports to the coordinator.
    ///   - clock: the node's clock.
    ///   - eventLoop: runs the report timer.
    ///   - ask: sends a query to the coordinator.
    ///   - directory: returns this node's latest copy of the directory.
    ///   - read: reads a shard's overdue cases.
    ///   - salt: generates random bytes for a command.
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

    /// Starts the periodic presence reports and checks for overdue cases.
    package func start() {
        presence.begin { [weak self] report in self?.ask(.presence(report)) { _ in } }
        eventLoop.execute { [self] in
            _ = eventLoop.scheduleRepeatedTask(
                initialDelay: .zero,
                delay: .milliseconds(times.report.milliseconds)
            ) { [weak self] task in
                guard let self, !isStopped.withLock({ $0 }) else { return task.cancel() }
                poll()
            }
        }
    }

    package func stop() { isStopped.withLock { $0 = true } }

    private func poll() {
        ask(.presence(presence.report())) { [self] answer in
            guard case .success(let bytes) = answer, !isStopped.withLock({ $0 }) else { return }
            let absences: Absences
            do {
                absences = try Absences(decoding: bytes, from: .response)
            } catch {
                // The coordinator runs a newer version. Ignore its responses until this node is
                // upgraded.
                return
            }
            presence.receive(absences)
            let overdue = OverdueCases(absences, directory(), at: clock.now())
            guard !overdue.assignees.isEmpty, !directory().isOnHold else { return }
            for shard in shards where shard.isLeader {
                read(shard, overdue) { [self] records in
                    for record in records { release(record, shard) }
                }
            }
        }
    }

    private func release(_ record: CaseRecord, _ shard: Shard) {
        let actor = Actor(id: UserID(StoreLimits.systemName), role: .system)
        let command = CaseCommand(
            actor: actor,
            target: record.id,
            action: .release(note: OverdueCases.note),
            expectedVersion: record.version,
            salt: salt()
        )
        let scope = IdempotencyScope(
            user: actor.id,
            method: "absent",
            key: "\(record.id) \(record.version)",
            requestHash: .zero
        )
        // Ignore the result. If the release fails, the next check finds the case again.
        let time = TimeAmount.milliseconds(PlannerLimits.sendMillisecondsMax)
        shard.propose(.onCase(command, scope), within: time) { _ in }
    }
}

/// Finds the cases whose assignee has been absent for longer than the case's queue allows.
package struct OverdueCases: Sendable {
    /// The page size for reading one assignee's cases.
    static let pageMax = 100
    /// The note added to each released case.
    static let note = "Its assignee is not there, and the customer waits."

    package let assignees: [Absence]
    private let directory: SystemState
    private let now: Timestamp

    init(_ absences: Absences, _ directory: SystemState, at now: Timestamp) {
        let shortest = directory.queues.map(\.unassignAfter).min() ?? .seconds(0)
        // An AI agent's cases have timers of their own.
        assignees = absences.people.filter {
            $0.since + shortest <= now && directory.user($0.id)?.role != .aiAgent
        }
        self.directory = directory
        self.now = now
    }

    package func read(_ reader: ShardReader) throws(StoreError) -> [CaseRecord] {
        var found: [CaseRecord] = []
        for assignee in assignees {
            var query = CaseQuery(scope: nil)
            query.assignee = assignee.id
            query.statuses = [.assigned, .open]
            query.limit = Self.pageMax
            repeat {
                let page = try reader.list(query)
                found += page.records.filter { waitsTooLong($0, assignee) }
                query.after = page.next
            } while query.after != nil
        }
        return found
    }

    /// Whether the case has waited for its absent assignee for longer than the queue's `unassignAfter`.
    /// The wait starts at the latest of three times: when the customer began waiting (or the case
    /// stopped being parked), when the assignee got the case, and when the assignee became absent.
    private func waitsTooLong(_ record: CaseRecord, _ assignee: Absence) -> Bool {
        // An assignee who has scheduled the reply need not stay for it.
        guard !record.awaitsSendTime, let waitsSince = record.waitsSince ?? record.backSince,
            let ownedSince = record.assignedSince, let queue = directory.queue(record.queue),
            !assignee.typedOn.contains(record.id)
        else { return false }
        let since = max(waitsSince, ownedSince, assignee.since)
        let hours = directory.rules(of: queue).service.hours
        return hours.time(from: since, to: now) >= queue.unassignAfter
    }
}

extension ServiceContext {
    /// Reads a shard's overdue cases on a reader thread.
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
                reply([])  // The node has already reported the disk failure.
            }
        }
    }
}
