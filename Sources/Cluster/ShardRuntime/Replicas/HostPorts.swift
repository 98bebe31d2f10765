import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import Synchronization

/// A reference to a replica for objects that may outlive it. It is cleared when the replica stops
/// or leaves its group.
///
/// A weak reference would be slower, because Swift would move the replica's reference counts to a
/// side table. Those counts change about thirty times per command.
package final class ReplicaLink<Machine: StateMachine>: Sendable {
    private struct Target {
        var host: ReplicaHost<Machine>?
        var isCut = false
    }

    private let target = Mutex(Target())

    /// The replica, or nil before it starts and after it stops.
    package var host: ReplicaHost<Machine>? { target.withLock { $0.host } }

    /// Whether the replica has stopped.
    var isCut: Bool { target.withLock { $0.isCut } }

    /// Stores a strong reference to the replica. Do not call it before the replica starts: the
    /// reference is cleared on stopping, so a replica that never started would leak.
    package func connect(_ host: ReplicaHost<Machine>) { target.withLock { $0.host = host } }

    package func cut() { target.withLock { $0 = Target(isCut: true) } }
}

/// The server's implementation of `ReplicaPorts`. It passes a replica's I/O to the log thread, the
/// store's serial queue and the connections to other nodes.
package final class HostPorts<Machine: StateMachine>: ReplicaPorts, Sendable {
    package typealias Ticket = ReplicaHost<Machine>.Ticket

    /// The delay before the store retries after a full disk.
    static var retryMilliseconds: Int64 { 500 }

    /// A reference to the owning replica, which is notified when log writes are durable and when
    /// entries are applied.
    package let link = ReplicaLink<Machine>()
    private let group: GroupID
    private let node: NodeID
    private let log: LogWriter
    package let lane: any Lane
    private let machine: Machine
    private let peers: any PeerTransport
    private let eventLoop: any EventLoop
    private let onFailure: @Sendable (any Error) -> Void
    private let meters: ReplicaMeters
    private let observer: (any ReplicaObserver)?
    private let queue: Mutex<ApplyQueue<Ticket>>
    package let snapshots: SnapshotTraffic

    package init(
        group: GroupID,
        node: NodeID,
        machine: Machine,
        inFlightMax: Int,
        environment: ReplicaHost<Machine>.Environment
    ) {
        self.group = group
        self.node = node
        // Always apply the system group's entries immediately. Every node checks permissions
        // against its own replica of that group, so the replica must be current.
        queue = Mutex(ApplyQueue(mayDefer: group != .system, inFlightMax: inFlightMax))
        self.machine = machine
        log = environment.log
        lane = environment.storeLane
        peers = environment.peers
        eventLoop = environment.eventLoop
        onFailure = environment.onFailure
        meters = environment.meters
        observer = environment.observer
        snapshots = SnapshotTraffic(
            file: machine.file,
            lane: environment.snapshotLane,
            onFailure: environment.onFailure
        )
    }

    private var host: ReplicaHost<Machine>? { link.host }

    /// Whether the store's disk is full or stalled. Committed entries then wait to be applied, and
    /// nothing new should be proposed.
    var isStoreFull: Bool { queue.withLock { $0.isFull } }

    // MARK: The log

    package func write(_ write: ReplicaWrite) {
        observer?.wrote(write)
        var job = LogWriter.Job(write: write)
        let host = self.host
        if let snapshot = write.snapshot {
            // Install the snapshot once the log has durably recorded it. From then on, the old
            // store is obsolete.
            job.reply = { [self] receipt in
                lane.submit { [self] in
                    guard install(snapshot) else { return }
                    host?.installed(snapshot.id, receipt)
                }
            }
        } else if write.needsReceipt {
            job.reply = { receipt in host?.persisted(receipt) }
        }
        log.submit(job)
    }

    // MARK: The store

    package func apply(_ entries: [DeliveredEntry<Ticket>]) {
        observer?.delivered(entries.map { $0.entry }, of: group)
        let now = SystemClock.monotonicNanoseconds()
        for index in entries.indices {
            guard case .command(_, at: let began) = entries[index].ticket else { continue }
            meters.commit.observe(nanoseconds: now - min(began, now))
        }
        let mustSchedule = queue.withLock { queue in
            queue.add(entries)
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }

    package func storeAwaited(through index: LogIndex) {
        let mustSchedule = queue.withLock { queue in
            queue.applyPromptly(through: index)
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }

    /// Applies deferred entries now if the oldest has waited at least `ticks` ticks. Thread-safe.
    package func bringStoreUp(olderThan ticks: Int = ApplyQueue<Ticket>.staleTicksMax) {
        let mustSchedule = queue.withLock { queue in
            queue.applyPromptly(olderThan: ticks)
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }

    /// Ages the deferred entries by one tick, and schedules them to be applied if they are due.
    package func tick() {
        let isCommitWanted = machine.isCommitWanted
        let mustSchedule = queue.withLock { queue in
            queue.tick()
            return queue.mustSchedule(isCommitWanted: isCommitWanted)
        }
        if mustSchedule { scheduleApply() }
    }

    private func scheduleApply() {
        guard !lane.submit({ [self] in applyGathered() }) else { return }
        // The store's serial queue is closed because the node is stopping. The entries are
        // committed and will be applied after a restart.
        answerUnknown(queue.withLock { $0.takeAll() })
    }

    /// Applies queued entries in the open transaction, and commits the transaction if a commit is
    /// due. Runs on the store's serial queue.
    private func applyGathered() {
        let batch: [DeliveredEntry<Ticket>]? = queue.withLock { queue in
            queue.isFailed || queue.isRetired ? nil : queue.takeSome()
        }
        guard let batch else { return answerUnknown(queue.withLock { $0.takeAll() }) }
        do {
            try applyBatch(batch)
        } catch StoreError.diskFull, StoreError.busy {
            return waitForSpace(batch)
        } catch {
            answerUnknown(batch)
            return fail(error)
        }
        do {
            try commitIfDue()
        } catch StoreError.diskFull, StoreError.busy {
            return waitForSpace([])
        } catch {
            return fail(error)
        }
        // Schedule a new task for any remaining entries, so that other shards on the same serial
        // queue get a turn first.
        let isCommitWanted = machine.isCommitWanted
        if queue.withLock({ $0.taskEnded(isCommitWanted: isCommitWanted) }) { scheduleApply() }
    }

    private func applyBatch(_ batch: [DeliveredEntry<Ticket>]) throws {
        guard !batch.isEmpty else { return }
        let began = SystemClock.monotonicNanoseconds()
        let answers = try machine.apply(batch.indices.map { batch[$0].entry })
        precondition(answers.count == batch.count, "one answer for each entry")
        meters.apply.observe(nanoseconds: SystemClock.monotonicNanoseconds() - began)
        meters.applied.add(UInt64(batch.count))
        // Record the batch as applied before replying. The caller may read its write right after
        // the reply. That read triggers a commit only if `queue` knows that the open transaction
        // contains the batch.
        queue.withLock { $0.applied(batch) }
        for index in batch.indices { Self.answer(batch[index], answers[index]) }
    }

    private func commitIfDue() throws {
        let isCommitWanted = machine.isCommitWanted
        #if CASECLUSTER_FAULTS
        if DeliberateFault.reportsUncommitted.isOn { reportOpen() }
        #endif
        guard queue.withLock({ $0.mustCommit(isCommitWanted: isCommitWanted) }) else { return }
        try machine.commit()
        setFull(false)
        reportOpen()
    }

    /// Notifies the replica that the transaction's entries are now visible to readers.
    private func reportOpen() {
        let open = queue.withLock { $0.takeOpen() }
        guard let last = open.entries.last else { return }
        host?.applied(through: last.entry.index, tickets: open.tickets, bytes: open.bytes)
    }

    private static func answer(_ item: DeliveredEntry<Ticket>, _ answer: Machine.Answer?) {
        switch item.ticket {
        case .command(let reply, _):
            reply(answer.map { .success($0) } ?? .failure(.outcomeUnknown))
        case .change(let reply):
            do {
                reply(.success(try Configuration(decoding: item.entry.configuration ?? [])))
            } catch {
                // Raft replaced the membership change with a no-op entry.
                reply(.failure(.outcomeUnknown))
            }
        case .read, .readIndex, nil: break
        }
    }

    /// Schedules a retry after the transaction was rolled back because the disk is full or stalled.
    /// This replica should not lead until the retry succeeds.
    private func waitForSpace(_ batch: [DeliveredEntry<Ticket>]) {
        let isRetired = queue.withLock { queue in
            queue.putBack(batch)
            return queue.isRetired
        }
        guard !isRetired else { return answerUnknown(queue.withLock { $0.takeAll() }) }
        setFull(true)
        eventLoop.scheduleTask(in: .milliseconds(Self.retryMilliseconds)) { [weak self] in
            self?.scheduleApply()
        }
    }

    private func setFull(_ isFull: Bool) {
        let hasChanged = queue.withLock { queue in
            // A store that is about to be deleted needs no disk space.
            let isFull = isFull && !queue.isRetired
            defer { queue.isFull = isFull }
            return queue.isFull != isFull
        }
        guard hasChanged else { return }
        if isFull { log.storeRanFull() } else { log.storeHasSpace() }
    }

    /// Stops applying entries after a fatal error. Waiting callers get `.outcomeUnknown`, because
    /// other replicas may still apply their commands.
    private func fail(_ error: any Error) {
        let rest = queue.withLock { queue in
            queue.isFailed = true
            return queue.takeAll()
        }
        onFailure(error)
        answerUnknown(rest)
    }

    /// Drops the queued entries, because the node has left the group and the store will be deleted.
    package func retire() {
        let waiting = queue.withLock { queue in
            queue.isRetired = true
            return queue.takeAll()
        }
        setFull(false)
        answerUnknown(waiting)
    }

    /// Fails the requests that wait for this batch with `.outcomeUnknown`. The entries were not
    /// applied on this node, but they are committed and may still take effect.
    private func answerUnknown(_ batch: [DeliveredEntry<Ticket>]) {
        for item in batch {
            if let ticket = item.ticket { failed(ticket, .outcomeUnknown) }
        }
    }

    /// Replaces the store with a received snapshot. Runs on the store's serial queue. Returns false
    /// on failure, which stops the node.
    private func install(_ snapshot: Snapshot) -> Bool {
        // Clear the disk-full flag. Entries that were waiting for disk space no longer need to be
        // applied, because the snapshot includes them.
        setFull(false)
        let (waiting, open) = queue.withLock { ($0.takeAll(), $0.takeOpen()) }
        answerUnknown(waiting)
        guard !queue.withLock({ $0.isFailed }) else { return false }
        do {
            try snapshots.install(snapshot.id)
        } catch {
            fail(error)
            return false
        }
        // Report the entries as applied only now that the snapshot is installed. The report wakes
        // waiting readers, which must not see the old store.
        if let last = waiting.last ?? open.entries.last {
            let tickets = open.tickets + waiting.count { $0.ticket != nil }
            host?.applied(through: last.entry.index, tickets: tickets, bytes: 0)
        }
        return true
    }

    // MARK: Peers

    package func send(_ messages: [Message]) { peers.send(messages, group: group) }

    package func sendSnapshot(_ message: Message) {
        guard let id = message.snapshot?.id else { return }
        let (host, node) = (self.host, message.to)
        guard let path = snapshots.path(of: id) else {
            host?.snapshotSent(id, to: node, arrived: false)
            return
        }
        peers.sendSnapshot(message, group: group, path: path) {
            host?.snapshotProgressed(to: node)
        } reply: { arrived in
            host?.snapshotSent(id, to: node, arrived: arrived)
        }
    }

    package func makeSnapshot() {
        let host = self.host
        snapshots.make { info in host?.snapshotMade(info) }
    }

    package func dropSnapshot(_ id: SnapshotID) { snapshots.drop(id) }

    // MARK: Answers

    package func readable(_ tickets: [Ticket]) {
        for ticket in tickets {
            if case .read(let reply) = ticket { reply(nil) }
        }
    }

    package func readIndexKnown(_ tickets: [Ticket], _ index: LogIndex) {
        for ticket in tickets {
            if case .readIndex(let reply) = ticket { reply(.success(index)) }
        }
    }

    package func failed(_ ticket: Ticket, _ failure: ReplicaFailure) {
        meters.failed.add(failure.reason)
        switch ticket {
        case .command(let reply, _): reply(.failure(failure))
        case .read(let reply): reply(failure)
        case .readIndex(let reply): reply(.failure(failure))
        case .change(let reply): reply(.failure(failure))
        }
    }

    package func leadershipChanged(_ leadership: Leadership) {
        let leads = leadership.leader == node
        let mustSchedule = queue.withLock { queue in
            queue.leads = leads
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }
}
