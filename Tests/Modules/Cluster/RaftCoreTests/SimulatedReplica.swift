import Primitives

@_spi(StableStorage) @testable import RaftCore

/// A replica with a disk that can lose unsynced writes and a state machine that may lag.
///
/// It drives the core only through its public interface, as a server does. For each outgoing
/// message, it checks that the required state is durable.
struct SimulatedReplica {
    /// The durable state.
    struct Disk {
        var hardState = HardState()
        var log: MemoryLog
    }

    /// The state machine: the last applied entry and the resulting configuration.
    struct State {
        var last: SnapshotID
        var configuration: Configuration
    }

    private struct Write {
        var hardState: HardState?
        var snapshot: Snapshot?
        var entries: [LogEntry]
        var needsReceipt: Bool
    }

    private(set) var core: RaftCore
    private(set) var disk: Disk
    private(set) var state: State
    /// The state that the state machine recovers after a crash.
    private(set) var checkpoint: State
    private var settings: RaftConfiguration
    private var writes: [Write] = []
    private var applying: [LogEntry] = []
    /// The invariant violations found so far.
    private(set) var faults: [String] = []

    init(settings: RaftConfiguration, configuration: Configuration) throws(RaftError) {
        self.settings = settings
        let log = MemoryLog(configuration: configuration)
        disk = Disk(log: log)
        state = State(last: .zero, configuration: configuration)
        checkpoint = state
        core = try RaftCore(configuration: settings, storage: log)
    }

    var id: NodeID { core.id }

    @discardableResult
    mutating func step(_ event: Event) -> Refusal? { core.step(event) }

    /// Processes all pending effects. Returns the messages to send and the granted reads.
    mutating func flush() -> (messages: [Message], reads: [ReadState]) {
        var messages: [Message] = []
        var reads: [ReadState] = []
        while let effects = core.takeEffects() {
            if let snapshot = effects.snapshot { core.storage.applySnapshot(snapshot) }
            core.storage.append(effects.entries)
            if effects.hardState != nil || effects.snapshot != nil || !effects.entries.isEmpty
                || effects.needsReceipt
            {
                if effects.needsReceipt, effects.hardState == nil, effects.snapshot == nil,
                    effects.entries.isEmpty
                {
                    faults.append("a receipt is wanted for a write without content")
                }
                writes.append(
                    Write(
                        hardState: effects.hardState,
                        snapshot: effects.snapshot,
                        entries: effects.entries,
                        needsReceipt: effects.needsReceipt
                    )
                )
            }
            for message in effects.messages { check(message) }
            if let last = effects.committed.last, last.index > disk.log.lastIndex {
                faults.append("\(last.index) is to be applied and not durable here")
            }
            if effects.wantsSnapshot { compact() }
            messages += effects.messages
            reads += effects.readStates
            applying += effects.committed
        }
        return (messages, reads)
    }

    /// Checks against the disk that the state a message depends on is durable.
    private mutating func check(_ message: Message) {
        let durable = disk.hardState
        switch message.kind {
        case .voteResponse where !message.reject:
            let kept =
                durable.term > message.term
                || (durable.term == message.term && durable.vote == message.to)
            if !kept { faults.append("a vote for \(message.to) left before it was durable") }
        case .appendResponse where !message.reject && durable.term <= message.term:
            // An acknowledged entry must be on disk. This is checked only within the same term,
            // because a later leader may have overwritten the entry.
            if message.index > disk.log.lastIndex {
                faults.append("an acknowledgement of \(message.index) left too early")
            }
            if durable.term < message.term {
                faults.append("an acknowledgement of term \(message.term) left too early")
            }
        case .append, .snapshot:
            if durable.term < message.term || durable.vote != id && durable.term == message.term {
                faults.append("leads term \(message.term) without having made its vote durable")
            }
        default: break
        }
    }

    // MARK: Disk

    var writesPending: Int { writes.count }

    /// Syncs the oldest writes. Issues one receipt per write, or a single receipt if `merging` is
    /// true.
    mutating func sync(_ count: Int, merging: Bool) {
        var receipts: [StorageReceipt] = []
        for _ in 0..<min(count, writes.count) {
            let write = writes.removeFirst()
            persist(write)
            guard write.needsReceipt else { continue }
            let receipt = StorageReceipt(
                group: settings.group,
                last: disk.log.last,
                term: disk.hardState.term
            )
            if merging, !receipts.isEmpty {
                receipts[receipts.count - 1] = receipt
            } else {
                receipts.append(receipt)
            }
        }
        for receipt in receipts { core.step(.persisted(receipt)) }
    }

    private mutating func persist(_ write: Write) {
        if let snapshot = write.snapshot {
            disk.log.applySnapshot(snapshot)
            state = State(last: snapshot.id, configuration: snapshot.configuration)
            checkpoint = state
            applying.removeAll { $0.index <= snapshot.id.index }
        }
        disk.log.append(write.entries)
        if let hardState = write.hardState {
            if hardState.term < disk.hardState.term { faults.append("the durable term falls") }
            if hardState.term == disk.hardState.term, disk.hardState.vote != .none,
                hardState.vote != disk.hardState.vote
            {
                faults.append("two votes in term \(hardState.term)")
            }
            disk.hardState = hardState
        }
    }

    // MARK: State machine

    /// Applies and returns the oldest pending entries.
    mutating func apply(_ count: Int) -> [LogEntry] {
        let batch = Array(applying.prefix(count))
        applying.removeFirst(batch.count)
        for entry in batch {
            if entry.index != state.last.index.next {
                faults.append("\(entry.index) is applied behind \(state.last.index)")
            }
            state.last = SnapshotID(index: entry.index, term: entry.term)
            if entry.kind == .configurationChange {
                state.configuration = core.applyConfigurationChange(entry)
            }
        }
        if let last = batch.last { core.step(.applied(last.index)) }
        return batch
    }

    /// Checkpoints the state machine and compacts the log up to the checkpoint.
    mutating func compact() {
        checkpoint = state
        guard checkpoint.last.index > .zero else { return }
        let snapshot = Snapshot(id: checkpoint.last, configuration: checkpoint.configuration)
        core.storage.snapshot = snapshot
        core.storage.compact(through: checkpoint.last.index)
        // The log on disk may be behind the log in memory. Compact it only if it already contains
        // the checkpoint's last entry.
        if disk.log.term(at: checkpoint.last.index) == checkpoint.last.term {
            disk.log.compact(through: checkpoint.last.index)
            disk.log.snapshot = snapshot
        }
    }

    /// Simulates a crash that loses unsynced writes and all state since the last checkpoint. The
    /// first `survivingWrites` writes reach the disk, although they were never confirmed.
    mutating func crash(survivingWrites: Int, seed: UInt64) throws(RaftError) {
        for write in writes.prefix(survivingWrites) { persist(write) }
        writes = []
        applying = []
        state = checkpoint
        settings.seed = seed
        disk.log.configuration = checkpoint.configuration
        core = try RaftCore(
            configuration: settings,
            storage: disk.log,
            hardState: disk.hardState,
            applied: checkpoint.last.index
        )
    }
}
