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
package final class ReplicaLink: Sendable {
    typealias Submit = @Sendable (ReplicaInput) -> Void

    private struct Target {
        var submit: Submit?
        var isCut = false
        var isResting = false
        var onWake: (@Sendable () -> Void)?
    }

    private let target = Mutex(Target())

    /// Passes an input to the replica. Nil before it starts and after it stops.
    var submit: Submit? { target.withLock { $0.submit } }

    /// Whether the replica has stopped.
    var isCut: Bool { target.withLock { $0.isCut } }

    /// Stores a strong reference to the replica. Do not call it before the replica starts: the
    /// reference is cleared on stopping, so a replica that never started would leak.
    func connect(_ submit: @escaping Submit) { target.withLock { $0.submit = submit } }

    /// Whether the replica needs only the ticks in which heartbeats are due.
    var isResting: Bool { target.withLock { $0.isResting } }

    func setResting(_ isResting: Bool) {
        let onWake = target.withLock { target in
            target.isResting = isResting
            return target.onWake
        }
        if !isResting { onWake?() }
    }

    /// Sets the action for the end of a rest.
    func whenWoken(_ action: @escaping @Sendable () -> Void) {
        target.withLock { $0.onWake = action }
    }

    /// Passes a tick to the replica if it needs it.
    func tick(_ number: Int, pause: Int64) {
        target.withLock { !$0.isResting || ReplicaTicker.isBeat(number) ? $0.submit : nil }?(
            .tick(number, pause: pause)
        )
    }

    package func cut() { target.withLock { $0 = Target(isCut: true) } }
}

/// The server's implementation of `ReplicaPorts`. It passes a replica's I/O to the log thread, the
/// store's serial queue and the connections to other nodes.
package final class HostPorts<Machine: StateMachine>: ReplicaPorts, Sendable {
    /// The delay before the store retries after a full disk.
    static var retryMilliseconds: Int64 { 500 }

    /// A reference to the owning replica, which is notified when log writes are durable and when
    /// entries are applied.
    package let link = ReplicaLink()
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
    private let queue: Mutex<ApplyQueue>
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
            slots: environment.snapshotSlots,
            onFailure: environment.onFailure
        )
    }

    /// Whether the store's disk is full or stalled. Committed entries then wait to be applied, and
    /// nothing new should be proposed.
    var isStoreFull: Bool { queue.withLock { $0.isFull } }

    // MARK: The log

    package func write(_ write: ReplicaWrite) {
        observer?.wrote(write)
        var job = LogWriter.Job(write: write)
        let submit = link.submit
        if let snapshot = write.snapshot {
            // Install the snapshot once the log has durably recorded it. From then on, the old
            // store is obsolete.
            job.reply = { [self] receipt in
                lane.submit { [self] in
                    guard install(snapshot) else { return }
                    submit?(.installed(snapshot.id, receipt))
                }
            }
        } else if write.needsReceipt {
            job.reply = { receipt in submit?(.persisted(receipt)) }
        }
        log.submit(job)
    }

    package func load(_ request: EntryLoad) {
        let submit = link.submit
        log.read(group, request.indexes, bytesMax: request.bytesMax) { [meters] entries in
            meters.entriesLoaded.add(UInt64(entries.count))
            submit?(.loaded(entries, for: request.peer))
        }
    }

    // MARK: The store

    package func apply(_ entries: [DeliveredEntry]) {
        observer?.delivered(entries.map { $0.entry }, of: group)
        let now = SystemClock.monotonicNanoseconds()
        var proposals: [Proposal<Machine.Command>] = []
        for index in entries.indices {
            guard case .command(let call, let stamp, let began) = entries[index].ticket
            else { continue }
            meters.commit.observe(nanoseconds: now - min(began, now))
            guard proposals.count == index else { continue }
            proposals.reserveCapacity(entries.count)
            let command = CommandCall<Machine>.of(call).command
            proposals.append(Proposal(entry: entries[index].entry, command: command, at: stamp))
        }
        do {
            let answers = try enqueue(entries, proposals)
            for index in answers.indices { Self.answer(entries[index], answers[index]) }
            let isCommitWanted = !answers.isEmpty && machine.isCommitWanted
            if queue.withLock({ $0.mustSchedule(isCommitWanted: isCommitWanted) }) {
                scheduleApply()
            }
        } catch {
            answerUnknown(entries)
            fail(error)
        }
    }

    /// Applies the leading entries in memory, and leaves the others to the store's thread. It holds
    /// the queue's lock, so that a commit can't include entries that the queue does not know yet.
    /// - Returns: The results of the entries that were applied.
    private func enqueue(
        _ entries: [DeliveredEntry],
        _ proposals: [Proposal<Machine.Command>]
    ) throws -> [Machine.Answer?] {
        try queue.withLock { queue in
            guard !proposals.isEmpty, queue.mayApplyInMemory else {
                queue.add(entries)
                return []
            }
            let answers = try machine.applyInMemory(proposals)
            meters.applied.add(UInt64(answers.count))
            meters.appliedInMemory.add(UInt64(answers.count))
            queue.applied(Array(entries[..<answers.count]))
            queue.add(Array(entries[answers.count...]))
            return answers
        }
    }

    package func storeAwaited(through index: LogIndex) {
        let mustSchedule = queue.withLock { queue in
            queue.applyPromptly(through: index)
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }

    /// Applies deferred entries now if the oldest has waited at least `ticks` ticks. Thread-safe.
    package func bringStoreUp(olderThan ticks: Int = ApplyQueue.staleTicksMax) {
        let mustSchedule = queue.withLock { queue in
            queue.applyPromptly(olderThan: ticks)
            return queue.mustSchedule()
        }
        if mustSchedule { scheduleApply() }
    }

    /// Ages the deferred entries by one tick, and schedules them to be applied if they are due.
    package func tick() {
        guard queue.withLock({ !$0.isIdle }) else { return }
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
        let batch: [DeliveredEntry]? = queue.withLock { queue in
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

    private func applyBatch(_ batch: [DeliveredEntry]) throws {
        guard !batch.isEmpty else { return }
        let began = SystemClock.monotonicNanoseconds()
        let answers = try machine.apply(batch.map(\.entry))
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
        if DeliberateFault.reportsUncommitted.isOn { reportOpen(through: nil) }
        #endif
        guard queue.withLock({ $0.mustCommit(isCommitWanted: isCommitWanted) }) else { return }
        try machine.commit()
        setFull(false)
        reportOpen(through: machine.applied.index)
    }

    /// Notifies the replica that the transaction's entries are now visible to readers.
    private func reportOpen(through index: LogIndex?) {
        let open = queue.withLock { $0.takeOpen(through: index) }
        guard let last = open.entries.last else { return }
        link.submit?(.applied(through: last.entry.index, tickets: open.tickets, bytes: open.bytes))
    }

    private static func answer(_ item: DeliveredEntry, _ answer: Machine.Answer?) {
        switch item.ticket {
        case .command(let call, _, _):
            CommandCall<Machine>.of(call).reply(
                answer.map { .success($0) } ?? .failure(.outcomeUnknown)
            )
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
    private func waitForSpace(_ batch: [DeliveredEntry]) {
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
        snapshots.dropAll()
    }

    /// Fails the requests that wait for this batch with `.outcomeUnknown`. The entries were not
    /// applied on this node, but they are committed and may still take effect.
    private func answerUnknown(_ batch: [DeliveredEntry]) {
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
            link.submit?(.applied(through: last.entry.index, tickets: tickets, bytes: 0))
        }
        return true
    }

    // MARK: Peers

    package func send(_ messages: [Message]) { peers.send(messages, group: group) }

    package func sendSnapshot(_ message: Message) {
        guard let id = message.snapshot?.id else { return }
        let (submit, node) = (link.submit, message.to)
        guard let path = snapshots.path(of: id) else {
            submit?(.snapshotSent(id, node, arrived: false))
            return
        }
        peers.sendSnapshot(message, group: group, path: path) { arrived in
            submit?(.snapshotSent(id, node, arrived: arrived))
        }
    }

    package func makeSnapshot() {
        let submit = link.submit
        snapshots.make { info in submit?(.snapshotMade(info)) }
    }

    package func dropSnapshot(_ id: SnapshotID) { snapshots.drop(id) }

    // MARK: Answers

    package func readable(_ tickets: [Ticket]) {
        for ticket in tickets {
            if case .read(let reply, _) = ticket { reply(nil) }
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
        case .command(let call, _, _): call.fail(failure)
        case .read(let reply, _): reply(failure)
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
