import Primitives
@_spi(StableStorage) import RaftCore
import ReplicaDriver

/// A fake log, store and network that record the driver's requests. The log and store complete
/// requests only when the test says so.
/// `@unchecked Sendable`: a test has one thread.
final class ScriptedPorts: ReplicaPorts, @unchecked Sendable {
    /// The outcome of a proposal or read.
    enum Outcome: Equatable {
        /// The proposal was applied at this index.
        case applied(LogIndex)
        /// The store may be read.
        case readable
        /// A read index was granted. Any store that has applied this index can serve the read.
        case index(LogIndex)
        case failed(ReplicaFailure)
    }

    private(set) var writes: [ReplicaWrite] = []
    private(set) var deliveries: [[DeliveredEntry]] = []
    private(set) var sent: [Message] = []
    /// The outcomes of each ticket. More than one outcome indicates a bug.
    private(set) var outcomes: [Int: [Outcome]] = [:]
    /// The configurations saved by the store, keyed by the index of their entry.
    private(set) var configurations: [LogIndex: Configuration] = [:]
    private(set) var loads: [EntryLoad] = []
    private(set) var copiesWanted = 0
    private(set) var snapshotsSent: [Message] = []
    private(set) var dropped: [SnapshotID] = []
    private(set) var leaderships: [Leadership] = []
    /// The last durable entry of the log.
    private(set) var durable = SnapshotID.zero
    private var durableTerm = Term.zero
    /// The entries that the store has applied, in order.
    private(set) var store: [LogEntry] = []

    func write(_ write: ReplicaWrite) { writes.append(write) }

    func apply(_ entries: [DeliveredEntry]) { deliveries.append(entries) }

    func send(_ messages: [Message]) { sent += messages }

    func readable(_ tickets: [Ticket]) {
        for ticket in tickets { end(ticket, .readable) }
    }

    func readIndexKnown(_ tickets: [Ticket], _ index: LogIndex) {
        for ticket in tickets { end(ticket, .index(index)) }
    }

    func load(_ request: EntryLoad) { loads.append(request) }

    func makeSnapshot() { copiesWanted += 1 }

    func sendSnapshot(_ message: Message) { snapshotsSent.append(message) }

    func dropSnapshot(_ id: SnapshotID) { dropped.append(id) }

    func failed(_ ticket: Ticket, _ failure: ReplicaFailure) { end(ticket, .failed(failure)) }

    func leadershipChanged(_ leadership: Leadership) { leaderships.append(leadership) }

    private func end(_ ticket: Ticket, _ outcome: Outcome) {
        outcomes[ticket.number, default: []].append(outcome)
    }

    /// Makes the oldest write durable. Returns its receipt if the write requires one.
    func persist() -> StorageReceipt? {
        guard !writes.isEmpty else { return nil }
        let write = writes.removeFirst()
        if let snapshot = write.snapshot { durable = snapshot.id }
        if let last = write.entries.last {
            durable = SnapshotID(index: last.index, term: last.term)
        }
        if let state = write.hardState { durableTerm = state.term }
        guard write.needsReceipt else { return nil }
        return StorageReceipt(group: write.group, last: durable, term: durableTerm)
    }

    /// Applies the oldest batch and completes the requests that wait for it.
    func applyOldest() -> (through: LogIndex, tickets: Int)? {
        guard !deliveries.isEmpty else { return nil }
        let batch = deliveries.removeFirst()
        var tickets = 0
        for item in batch {
            store.append(item.entry)
            if let configuration = item.entry.membership {
                configurations[item.entry.index] = configuration
            }
            guard let ticket = item.ticket else { continue }
            tickets += 1
            end(ticket, .applied(item.entry.index))
        }
        return batch.last.map { ($0.entry.index, tickets) }
    }
}

/// A `ReplicaDriver` whose log, store and network are controlled by the test.
struct DrivenDriver {
    let ports = ScriptedPorts()
    var driver: ReplicaDriver

    init(
        voters: [UInt64] = [1],
        async: Bool = false,
        checksQuorum: Bool = false,
        _ change: (inout DriverLimits) -> Void = { _ in }
    ) throws(RaftError) {
        var settings = RaftConfiguration(id: NodeID(1), group: .system, seed: 1)
        settings.preVote = false
        settings.checkQuorum = checksQuorum
        settings.asyncStorageWrites = async
        var limits = DriverLimits()
        change(&limits)
        driver = try ReplicaDriver(
            settings: settings,
            log: MemoryLog(configuration: Configuration(voters: voters.map { NodeID($0) })),
            hardState: HardState(),
            applied: .zero,
            limits: limits,
            ports: ports
        )
    }

    /// The only voter of a group, elected and ready.
    static func leadingAlone(_ change: (inout DriverLimits) -> Void = { _ in }) throws -> Self {
        var replica = try DrivenDriver(voters: [1], change)
        replica.driver.campaign()
        replica.settle()
        return replica
    }

    mutating func propose(_ ticket: Int, bytes: Int = 4) {
        driver.propose(
            Array(repeating: UInt8(truncatingIfNeeded: ticket), count: bytes),
            ticket: Ticket(ticket)
        )
    }

    /// Completes one log write. Returns false if none was pending.
    @discardableResult
    mutating func persist() -> Bool {
        guard !ports.writes.isEmpty else { return false }
        if let receipt = ports.persist() { driver.persisted(receipt) }
        driver.flush()
        return true
    }

    /// Applies one batch. Returns false if none was pending.
    @discardableResult
    mutating func apply() -> Bool {
        guard let (index, tickets) = ports.applyOldest() else { return false }
        driver.applied(through: index, tickets: tickets)
        driver.flush()
        return true
    }

    /// Completes writes and applies batches until no work is left.
    mutating func settle() {
        driver.flush()
        while persist() || apply() {}
    }

    mutating func receive(
        _ kind: Message.Kind,
        from: UInt64,
        term: UInt64,
        index: UInt64 = 0,
        reject: Bool = false
    ) {
        var message = Message(kind, from: NodeID(from), to: NodeID(1), term: Term(term))
        message.index = LogIndex(index)
        message.reject = reject
        driver.receive(message)
        driver.flush()
    }

    /// Becomes the leader of three voters in term 1. Node 2 grants its vote and acknowledges the
    /// first entry.
    mutating func leadThree() {
        driver.campaign()
        settle()
        receive(.voteResponse, from: 2, term: 1)
        settle()
        receive(.appendResponse, from: 2, term: 1, index: 1)
        settle()
    }

    func outcome(_ ticket: Int) -> [ScriptedPorts.Outcome] { ports.outcomes[ticket] ?? [] }
}

extension LogEntry {
    /// The decoded `configuration`, or nil if it is missing or invalid.
    var membership: Configuration? { configuration.flatMap { try? Configuration(decoding: $0) } }
}
