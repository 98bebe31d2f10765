import Primitives

/// The mode in which the leader replicates to one follower.
package enum ReplicationState: Sendable {
    /// The leader does not know where the logs match, so it sends one append at a time.
    case probe
    /// The leader knows where the logs match, so it pipelines appends within the in-flight window.
    case replicate
    /// The follower needs compacted entries. Appends pause until it has received a snapshot.
    case snapshot
}

/// The leader's view of one member's replication progress.
///
/// Invariants: `match < next`, and all entries between them are in flight.
package struct Progress: Hashable, Sendable {
    /// The highest index up to which the member's durable log is known to match the leader's log.
    package internal(set) var match = LogIndex.zero
    /// The next entry to send.
    package internal(set) var next: LogIndex
    package internal(set) var state = ReplicationState.probe
    /// The index of the in-flight snapshot in state `.snapshot`. Zero in other states.
    package internal(set) var pendingSnapshot = LogIndex.zero
    /// Whether the member has responded since the last quorum check.
    package internal(set) var recentActive = false
    package internal(set) var isLearner = false
    /// Whether appends are paused until the member responds. Set after sending an append in the
    /// `.probe` state, or when the limit on in-flight appends is reached.
    var flowPaused = false
    /// The last commit index sent to the member. It is lowered whenever `next` is lowered, because
    /// the messages that carried it may have been lost.
    private(set) var sentCommit = LogIndex.zero
    var inflights: Inflights

    init(next: LogIndex, inflights: Inflights) {
        self.next = next
        self.inflights = inflights
    }

    /// The number of unacknowledged appends.
    package var inflightMessages: Int { inflights.count }

    package var isInflightFull: Bool { inflights.isFull }

    /// Whether appends are held back.
    package var isPaused: Bool {
        switch state {
        case .probe, .replicate: flowPaused
        case .snapshot: true
        }
    }

    private mutating func enter(_ state: ReplicationState) {
        self.state = state
        flowPaused = false
        pendingSnapshot = .zero
        inflights.reset()
    }

    /// Switches to the probe state. Probing starts after the last entry known to match. If a
    /// snapshot is pending, it is assumed to have arrived, and probing starts after it.
    mutating func becomeProbe() {
        let afterSnapshot = state == .snapshot ? pendingSnapshot.next : .zero
        enter(.probe)
        next = max(match.next, afterSnapshot)
        sentCommit = min(sentCommit, next.previous)
    }

    mutating func becomeReplicate() {
        enter(.replicate)
        next = match.next
    }

    mutating func becomeSnapshot(_ index: LogIndex) {
        enter(.snapshot)
        pendingSnapshot = index
        next = index.next
        sentCommit = index
    }

    /// Records that `count` entries were sent, starting at `next`.
    mutating func sent(count: Int, bytes: UInt64) {
        switch state {
        case .replicate:
            if count > 0 {
                next = LogIndex(next.rawValue + UInt64(count))
                inflights.add(last: next.previous, bytes: bytes)
            }
            // If the in-flight window is now full, pause sending until the follower responds.
            flowPaused = inflights.isFull
        case .probe:
            if count > 0 { flowPaused = true }
        case .snapshot:
            assertionFailure("no appends while a snapshot is under way")
        }
    }

    mutating func sent(commit: LogIndex) { sentCommit = commit }

    /// Whether sending `commit` could move the follower's commit index.
    func canAdvanceCommit(to commit: LogIndex) -> Bool {
        commit > sentCommit && sentCommit < next.previous
    }

    /// Records an acknowledgement. Returns false if it is stale.
    mutating func acknowledged(_ index: LogIndex) -> Bool {
        guard index > match else { return false }
        match = index
        next = max(next, index.next)
        flowPaused = false
        return true
    }

    /// Records that the follower rejected an append. `rejected` is the index just before the append's
    /// entries. Returns false if the rejection is stale.
    mutating func rejected(_ rejected: LogIndex, hint: LogIndex) -> Bool {
        if state == .replicate {
            guard rejected > match else { return false }
            next = match.next
            sentCommit = min(sentCommit, next.previous)
            return true
        }
        // While probing, only one append is in flight. A rejection of any other index is stale.
        guard next.previous == rejected else { return false }
        next = max(min(rejected, hint.next), match.next)
        sentCommit = min(sentCommit, next.previous)
        flowPaused = false
        return true
    }

    /// Resets the progress for a new term. `isLearner` is kept.
    mutating func reset(next: LogIndex, match: LogIndex) {
        enter(.probe)
        self.match = match
        self.next = next
        recentActive = false
        sentCommit = .zero
    }
}

/// The progress of every member, sorted by ID. It is not a Dictionary, because the iteration order
/// determines the message order, which must be deterministic.
struct ProgressTable: Hashable, Sendable {
    private(set) var ids: [NodeID] = []
    private var values: [Progress] = []
    private let inflightMessagesMax: Int
    private let inflightBytesMax: UInt64

    init(inflightMessagesMax: Int, inflightBytesMax: UInt64) {
        self.inflightMessagesMax = inflightMessagesMax
        self.inflightBytesMax = inflightBytesMax
    }

    /// Returns an empty table with the same limits.
    func emptied() -> ProgressTable {
        ProgressTable(inflightMessagesMax: inflightMessagesMax, inflightBytesMax: inflightBytesMax)
    }

    /// Returns the initial progress for a member whose log is unknown.
    func newcomer(next: LogIndex, isLearner: Bool, recentActive: Bool) -> Progress {
        let window = Inflights(countMax: inflightMessagesMax, bytesMax: inflightBytesMax)
        var progress = Progress(next: next, inflights: window)
        progress.isLearner = isLearner
        progress.recentActive = recentActive
        return progress
    }

    /// The member's progress, or nil for a non-member. Assigning nil removes the member.
    subscript(id: NodeID) -> Progress? {
        get { ids.firstIndex(of: id).map { values[$0] } }
        set {
            let slot = ids.firstIndex { $0 >= id } ?? ids.endIndex
            let known = slot < ids.endIndex && ids[slot] == id
            switch (newValue, known) {
            case (let value?, true): values[slot] = value
            case (let value?, false):
                ids.insert(id, at: slot)
                values.insert(value, at: slot)
            case (nil, true):
                ids.remove(at: slot)
                values.remove(at: slot)
            case (nil, false): break
            }
        }
    }

    /// Changes one member's progress in place; nil if `id` is not a member.
    mutating func update<Result>(_ id: NodeID, _ body: (inout Progress) -> Result) -> Result? {
        guard let slot = ids.firstIndex(of: id) else { return nil }
        return body(&values[slot])
    }

    /// Changes the progress of every member in place.
    mutating func updateAll(_ body: (NodeID, inout Progress) -> Void) {
        for slot in ids.indices { body(ids[slot], &values[slot]) }
    }
}
