import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicationLog
import Synchronization

/// Writes the node's log on a single thread. Pending writes of all groups are combined into one
/// write and one sync.
///
/// Group commit needs no timer, because new writes accumulate while a sync runs. Records that no
/// caller waits for, such as commit indexes and compactions, are flushed with the next sync or when
/// the log goes idle.
///
/// A full disk is not fatal. Refused writes stay queued in order and are retried on each tick.
/// Meanwhile `isFull` stops new proposals.
///
/// `@unchecked Sendable`: `log`, `stalled`, `unsynced`, `pollsQuiet`, `space` and `overwriting` are
/// accessed only on `lane`. A mutex protects the other state.
package final class LogWriter: @unchecked Sendable {
    /// How long the log must be idle before it saves its last synced position in the metadata file.
    package static let idleMarkMilliseconds: Int64 = 200
    /// The number of idle ticks after which the log is shrunk (five seconds).
    static let quietPolls = 25
    /// The minimum number of ticks between two purges of erased data from the log (fifteen
    /// seconds). One purge covers all erasures in that time.
    static let overwritingPolls = 75
    /// The maximum number of queued jobs. Only a bug can reach it: a replica has one write and an
    /// occasional compaction in flight, so even 1,025 groups stay far below it.
    static let jobsMax = 1 << 16

    /// One log operation and its completion callback.
    package struct Job: Sendable {
        package var write: ReplicaWrite?
        var compact: (group: GroupID, through: LogIndex)?
        /// A group to remove from the log after all its earlier writes.
        package var remove: GroupID?
        /// The initial membership of `write.group`.
        package var founding: Configuration?
        package var reply: (@Sendable (StorageReceipt) -> Void)?
        /// Called once the group's removal is durable.
        package var removed: (@Sendable () -> Void)?

        /// Whether a callback is waiting for this job to become durable.
        package var isAwaited: Bool { reply != nil || removed != nil }
        /// The group that this job writes to or removes. Jobs of one group must run in order. Nil
        /// for a compaction, which may run out of order.
        package var group: GroupID? { write?.group ?? remove }
    }

    private struct Queue {
        var jobs: [Job] = []
        var isScheduled = false
        /// True after the writer has failed or was closed. It then writes nothing more.
        var isEnded = false
        var isFull = false
        /// The number of stores that cannot apply entries because the disk is full.
        var fullStores = 0
        /// True if the log was written to since its last synced position was saved in the metadata
        /// file.
        var isDirty = false
        /// True while ticks have nothing to do, so that they need not wake the thread.
        var isAsleep = false

        var lacksSpace: Bool { isFull || fullStores > 0 }
    }

    private let log: ReplicationLog
    private let lane: any Lane
    private let spareLane: any Lane
    private let queue = Mutex(Queue())
    private let onFailure: @Sendable (any Error) -> Void
    private let onFull: @Sendable (Bool) -> Void
    private let observer: (any ReplicaObserver)?
    private let segments: Atomic<Int>
    private let position: Atomic<UInt64>
    private let holders = Mutex<Set<GroupID>>([])
    private let isHeldByAny = Atomic(false)
    /// Jobs that the log refused because the disk is full, in submission order.
    private var stalled: [Job] = []
    /// Jobs that were appended to the log but not yet synced. They stay here if the sync fails
    /// because the disk is full.
    private var unsynced: [Job] = []
    /// The number of consecutive ticks without writes.
    private var pollsQuiet = 0
    /// Each group's last erasure that waits for a purge or that the running purge covers, and the
    /// ticks since the last purge began.
    private var overwriting = (
        wanted: [GroupID: LogIndex](), running: [GroupID: LogIndex](),
        polls: LogWriter.overwritingPolls
    )
    private let isDiskLow: @Sendable () -> Bool
    /// The result of `isDiskLow`, which is asked once for each new segment.
    private var space = (generation: UInt64(0), isLow: false)

    /// - Parameters:
    ///   - log: An open log. The writer takes exclusive ownership of it.
    ///   - lane: The lane on which the log is written.
    ///   - spareLane: The lane that fills spare segments with zeros.
    ///   - observer: Notified of each sync.
    ///   - isDiskLow: Whether the disk is nearly full. The log then keeps no old segments.
    ///   - onFailure: Called once, on the writer's thread, after a fatal error. Nothing is written
    ///     afterwards.
    ///   - onFull: Called when the disk becomes full, and when it has space again.
    package init(
        log: ReplicationLog,
        lane: any Lane = SerialThread(name: "log-writer"),
        spareLane: any Lane = SerialThread(name: "log-spare"),
        observer: (any ReplicaObserver)? = nil,
        isDiskLow: @escaping @Sendable () -> Bool = { false },
        onFailure: @escaping @Sendable (any Error) -> Void,
        onFull: @escaping @Sendable (Bool) -> Void
    ) {
        self.log = log
        self.lane = lane
        self.spareLane = spareLane
        log.fillSpareFiles { spareLane.submit($0) }
        self.observer = observer
        self.isDiskLow = isDiskLow
        segments = Atomic(log.segmentCount)
        position = Atomic(Self.syncedEnd(of: log))
        segmentBytesEach = log.configuration.segmentBytes
        self.onFailure = onFailure
        self.onFull = onFull
    }

    /// Whether the disk is too full for log entries. Writes then wait, and nothing new should be
    /// proposed.
    package var isFull: Bool { queue.withLock { $0.isFull } }

    /// Whether the log or any store is out of disk space.
    package var lacksSpace: Bool { queue.withLock { $0.lacksSpace } }

    /// Reports that a store on the same disk has no space to apply entries. Thread-safe.
    func storeRanFull() { report { $0.fullStores += 1 } }

    /// Reports that a store is no longer waiting for disk space. It undoes `storeRanFull`.
    func storeHasSpace() { report { $0.fullStores -= 1 } }

    /// Queues a job for the next batch. It can be called from any thread, and the reply runs on the
    /// writer's thread. After a failure or `close`, jobs are dropped without a reply, because the
    /// node is stopping.
    package func submit(_ job: Job) {
        let mustSchedule = queue.withLock { queue in
            guard !queue.isEnded else { return false }
            precondition(queue.jobs.count < Self.jobsMax, "the log's queue grew past its limit")
            queue.jobs.append(job)
            defer { queue.isScheduled = true }
            return !queue.isScheduled
        }
        if mustSchedule { lane.submit { [self] in writeBatch() } }
    }

    /// Saves the log's last synced position if it has changed, and retries writes that failed
    /// because the disk was full. Called by a timer.
    package func tick() {
        guard queue.withLock({ !$0.isAsleep || $0.isDirty || $0.isScheduled || $0.isFull }) else {
            return
        }
        lane.submit { [self] in
            let (isDirty, isBusy, isFull) = queue.withLock {
                ($0.isDirty, $0.isScheduled, $0.isFull)
            }
            defer {
                let isAsleep =
                    pollsQuiet >= Self.quietPolls && overwriting.polls >= Self.overwritingPolls
                    && overwriting.wanted.isEmpty && overwriting.running.isEmpty
                queue.withLock { $0.isAsleep = isAsleep }
            }
            goOnOverwriting()
            if isFull { return writeBatch() }
            pollsQuiet = isDirty || isBusy ? 0 : pollsQuiet + 1
            if pollsQuiet == Self.quietPolls {
                write {
                    try log.shrink()
                    segments.store(log.segmentCount, ordering: .relaxed)
                }
            }
            guard isDirty, !isBusy else { return }
            write {
                _ = try log.mark()
                queue.withLock { $0.isDirty = false }
                // Record which groups keep old segments in use, even if `retireAll` fails on a full
                // disk. Those groups must then compact their logs urgently.
                defer { noteHolders() }
                try log.retireAll()
                segments.store(log.segmentCount, ordering: .relaxed)
            }
        }
    }

    /// Requests that the log's current files be replaced, so that erased data does not remain in
    /// them. Groups are asked to compact their logs, and the records that are still needed are
    /// copied to new segments. The request is repeated after each restart, and ignored if a purge
    /// has covered that erasure. Thread-safe.
    func overwrite(_ group: GroupID, through erased: LogIndex) {
        lane.submit { [self] in
            write {
                if try !log.wasOverwritten(group, through: erased) {
                    overwriting.wanted[group] = erased
                }
            }
            queue.withLock { $0.isAsleep = false }
        }
    }

    private func goOnOverwriting() {
        overwriting.polls += 1
        if !overwriting.wanted.isEmpty, overwriting.running.isEmpty,
            overwriting.polls >= Self.overwritingPolls
        {
            overwriting = ([:], overwriting.wanted, 0)
            log.beginOverwriting()
        }
        guard !overwriting.running.isEmpty else { return }
        write {
            defer { noteHolders() }
            try log.overwrite()
            segments.store(log.segmentCount, ordering: .relaxed)
            guard !log.isBeingOverwritten else { return }
            for (group, erased) in overwriting.running.sorted(by: { $0.key < $1.key }) {
                try log.noteOverwritten(group, through: erased)
            }
            overwriting.running = [:]
        }
    }

    /// Reads a group's entries, at least one and up to `bytesMax` bytes of payload. `reply` runs on
    /// the writer's thread, with no entries if they were compacted. Damage is fatal.
    package func read(
        _ group: GroupID,
        _ indexes: ClosedRange<LogIndex>,
        bytesMax: Int,
        reply: @escaping @Sendable ([LogEntry]) -> Void
    ) {
        lane.submit { [self] in
            var entries: [LogEntry] = []
            let (first, last) = (indexes.lowerBound, indexes.upperBound)
            if first >= log.firstIndex(group), last <= log.lastIndex(group) {
                write {
                    entries = try log.entries(group, from: first, through: last, bytesMax: bytesMax)
                }
            }
            reply(entries)
        }
    }

    /// The number of segments in use after the last write. The value is cached, so a stalled disk
    /// cannot block the caller.
    package var segmentsKnown: Int { segments.load(ordering: .relaxed) }

    /// The end of the synced log, as a number that never falls, also across crashes. Thread-safe.
    var syncedPosition: UInt64 { position.load(ordering: .relaxed) }

    /// Generations and offsets both fit into 32 bits.
    private static func syncedEnd(of log: ReplicationLog) -> UInt64 {
        log.durableEnd.generation << 32 | log.durableEnd.offset
    }

    /// The size of one segment.
    package let segmentBytesEach: Int

    /// Replies with the total size of the segments in use, or 0 if the writer is closed.
    package func segmentBytes(_ reply: @escaping @Sendable (UInt64) -> Void) {
        let isTaken = lane.submit { [self] in
            reply(UInt64(log.segmentCount) * UInt64(log.configuration.segmentBytes))
        }
        if !isTaken { reply(0) }
    }

    /// Runs `body` on the writer's thread and waits for the result. Recovery uses it to read the
    /// log while other replicas are running. `body` must not write.
    /// - Throws: Any error from `body`, or `LogError.closed` if the writer is closed.
    func withLog<Value: Sendable>(
        _ body: @escaping @Sendable (ReplicationLog) throws -> Value
    ) throws -> Value {
        let result = lane.perform { [self] in Result { try body(log) } }
        guard let result else { throw LogError.closed(directory: "log") }
        return try result.get()
    }

    /// Durably removes a group from the log during recovery. It blocks, so do not call it on an
    /// event loop.
    /// - Throws: `LogError.diskFull` if there is no space to record the removal.
    package func forget(_ group: GroupID) throws {
        let isDone = Mutex(false)
        submit(Job(remove: group) { isDone.withLock { $0 = true } })
        let done = lane.perform { isDone.withLock { $0 } }
        guard done == true else { throw LogError.diskFull(file: "log") }
    }

    /// Writes the queued jobs, saves the last synced position and closes the log. Later jobs are
    /// dropped.
    package func close() {
        lane.submit { [self] in
            writeBatch()
            write { _ = try log.mark() }
            queue.withLock { $0.isEnded = true }
            log.close()
        }
        lane.close()
        spareLane.close()
    }

    // MARK: On the lane

    /// Runs a write operation. After a full disk, the next tick retries. Any other error is fatal.
    private func write(_ body: () throws -> Void) {
        guard !queue.withLock({ $0.isEnded }) else { return }
        do {
            try body()
            position.store(Self.syncedEnd(of: log), ordering: .relaxed)
        } catch LogError.diskFull {
            setFull(true)
        } catch {
            let isFirst = queue.withLock { queue in
                defer { queue.isEnded = true }
                return !queue.isEnded
            }
            if isFirst { onFailure(error) }
        }
    }

    private func setFull(_ isFull: Bool) { report { $0.isFull = isFull } }

    /// Applies `change`, and calls `onFull` if `lacksSpace` changed as a result.
    private func report(_ change: (inout Queue) -> Void) {
        let (before, after) = queue.withLock { queue in
            let before = queue.lacksSpace
            change(&queue)
            return (before, queue.lacksSpace)
        }
        if before != after { onFull(after) }
    }

    private func writeBatch() {
        let jobs = queue.withLock { queue in
            defer { queue.jobs = [] }
            queue.isScheduled = false
            return stalled + queue.jobs
        }
        stalled = []
        guard !jobs.isEmpty || !unsynced.isEmpty else { return setFull(false) }
        queue.withLock { $0.isDirty = true }
        write {
            for job in jobs { try append(job) }
            // Skip the sync if no caller is waiting for it.
            if unsynced.contains(where: \.isAwaited) || !stalled.isEmpty { try sync() }
            if !unsynced.contains(where: \.isAwaited) { unsynced = [] }
            setFull(!stalled.isEmpty)
        }
        noteHolders()
        segments.store(log.segmentCount, ordering: .relaxed)
    }

    /// Appends a job to the open batch. If a full disk has stalled earlier jobs of the same group,
    /// queues the job after them. A compaction does not wait for stalled jobs, because it affects
    /// only older entries and frees space.
    private func append(_ job: Job) throws(LogError) {
        let waits = job.group != nil && stalled.contains { $0.group == job.group }
        guard !waits else { return stalled.append(job) }
        do {
            try log.append(records(of: job))
            unsynced.append(job)
        } catch {
            guard case .diskFull = error else { throw error }
            stalled.append(job)
        }
    }

    private func sync() throws(LogError) {
        try log.sync { receipts in
            observer?.synced(receipts)
            let byGroup = Dictionary(uniqueKeysWithValues: receipts.map { ($0.group, $0) })
            let jobs = unsynced
            unsynced = []
            // The log confirms a sync with one receipt per Raft group. Each group has only one
            // write in flight, so the group ID is enough to match a receipt to its write.
            for job in jobs {
                if let group = job.remove { observer?.forgot(group) }
                job.removed?()
                guard let reply = job.reply, let group = job.write?.group else { continue }
                guard let receipt = byGroup[group] else {
                    // The log does not confirm a write if its group was removed while the write was
                    // queued. No reply is needed, because the group's replica has already stopped.
                    precondition(
                        jobs.contains { $0.remove == group },
                        "a group that was written to gets a receipt"
                    )
                    continue
                }
                reply(receipt)
            }
        }
    }

    // MARK: Log retention

    /// Whether `group` has entries that the log can no longer keep. The group's
    /// replica should then checkpoint its store and compact its log. Thread-safe.
    func isHeld(by group: GroupID) -> Bool {
        isHeldByAny.load(ordering: .relaxed) && holders.withLock { $0.contains(group) }
    }

    private func noteHolders() {
        let generation = log.durableEnd.generation
        if space.generation != generation { space = (generation, isDiskLow()) }
        let wanted = log.compactionWanted(isShortOfSpace: space.isLow || lacksSpace)
        let found = Set(wanted.map(\.group))
        holders.withLock { $0 = found }
        isHeldByAny.store(!found.isEmpty, ordering: .relaxed)
    }

    private func records(of job: Job) -> [LogWrite] {
        var records: [LogWrite] = []
        if let write = job.write {
            if let founding = job.founding {
                records.append(.configuration(write.group, founding.encodedBytes))
            }
            if let snapshot = write.snapshot {
                records.append(.snapshot(write.group, snapshot.id))
                // Record the snapshot's membership in the log. The store does not contain the
                // membership if it has never changed.
                records.append(
                    .configuration(write.group, snapshot.configuration.encodedBytes)
                )
            }
            if !write.entries.isEmpty { records.append(.entries(write.group, write.entries)) }
            // Write the hard state after the entries, because its commit index must not exceed the
            // last entry.
            if let state = write.hardState { records.append(.hardState(write.group, state)) }
        }
        if let group = job.remove { records.append(.removeGroup(group)) }
        if let compact = job.compact {
            records.append(.compact(compact.group, through: compact.through))
        }
        return records
    }
}

extension LogWriter.Job {
    /// Creates a job that removes a group from the log. `removed` is called once the removal is
    /// durable.
    package init(remove group: GroupID, removed: (@Sendable () -> Void)? = nil) {
        self.init()
        remove = group
        self.removed = removed
    }

    /// Creates a job that writes a group's initial membership as its first record. The job needs no
    /// confirmation: the log is written in order, so this record is durable once any later record
    /// is.
    package init(founding: Configuration, of group: GroupID) {
        self.init(
            write: ReplicaWrite(group: group, hardState: nil, entries: [], needsReceipt: false),
            founding: founding
        )
    }
}
