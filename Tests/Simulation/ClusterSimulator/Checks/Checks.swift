import DiskSimulator
import Primitives
import RaftCore
import ReplicaDriver
import ReplicationLog

/// Checks the replication invariants at every simulation step. It keeps its own record of what
/// replicas write, send and apply, based only on their messages and disks.
///
/// It checks Raft's election safety, log matching and leader completeness. It also checks that:
/// - All replicas apply entries in the same order, and have the same rows at the same index.
/// - The commit index never decreases.
/// - No entry is applied or acknowledged before it is durable.
final class Checks {
    /// On average, one in `auditEvery` acknowledgements and votes is checked for durability when it
    /// is sent. The rest are checked when the node restarts.
    private static let auditEvery: UInt64 = 40

    private unowned let world: World
    let timers: TimerCheck
    private var replicas: [ReplicaKey: ReplicaAccount] = [:]
    private var groups: [GroupID: GroupAccount] = [:]
    private var audits: UInt64 = 0

    private struct ReplicaKey: Hashable {
        let node: NodeID
        let group: GroupID
    }

    /// The observed state, votes and acknowledgements of one replica.
    private struct ReplicaAccount {
        var log = ShadowLog()
        var status: RaftStatus?
        /// The replica's latest vote.
        var vote: (term: Term, candidate: NodeID)?
        /// The last entry that the replica acknowledged, and the term in which it did so.
        var acknowledged: (id: SnapshotID, inTerm: Term)?
        /// The highest term that the replica has written to its log.
        var term = Term.zero
        /// One record for each overwrite of log entries, with the first overwritten index and the
        /// term of the leader that caused it.
        var replaced: [(from: LogIndex, inTerm: Term)] = []
    }

    /// The observed history of one group.
    private struct GroupAccount {
        var leaders: [Term: NodeID] = [:]
        /// For each log index, every distinct entry that any replica has written there. Each item
        /// includes the term of the entry before it. Element 0 is log index 1.
        var identities: [[Identity]] = []
        /// The committed entries. Element 0 is log index 1.
        var committed: [ShadowLog.Item] = []
        var rows: [LogIndex: (SHA256Digest, NodeID)] = [:]
    }

    private struct Identity {
        let item: ShadowLog.Item
        let before: Term
    }

    init(_ world: World) {
        self.world = world
        timers = TimerCheck(world)
    }

    // MARK: The life of a log

    /// Checks that a recovered log contains everything the node has acknowledged or voted for.
    func recovered(
        _ node: NodeID,
        _ group: GroupID,
        _ found: RecoveredGroup?,
        _ log: ReplicationLog
    ) throws {
        guard let account = replicas[ReplicaKey(node: node, group: group)] else { return }
        if let lie = lie(account, found, { log.term(group, at: $0) }) {
            world.fail("node \(node), \(group): \(lie)")
        }
    }

    /// Checks that the replica's log still holds the vote that it cast and the entry that it
    /// acknowledged. Returns a description of what was lost, or nil.
    private func lie(
        _ account: ReplicaAccount,
        _ found: RecoveredGroup?,
        _ termAt: (LogIndex) -> Term?
    ) -> String? {
        let state = found?.hardState ?? HardState()
        if let vote = account.vote {
            guard state.term > vote.term || state.term == vote.term && state.vote == vote.candidate
            else {
                return "voted for \(vote.candidate) in term \(vote.term), "
                    + "and its log says \(state.vote) in \(state.term)"
            }
        }
        guard let acknowledged = account.acknowledged else { return nil }
        guard state.term >= acknowledged.inTerm else {
            return "acknowledged in term \(acknowledged.inTerm), and its log says \(state.term)"
        }
        let base = found?.base.index ?? .zero
        guard acknowledged.id.index > base else { return nil }
        guard termAt(acknowledged.id.index) == acknowledged.id.term else {
            return "acknowledged entry \(acknowledged.id.index) of term \(acknowledged.id.term), "
                + "and its log has none"
        }
        return nil
    }

    /// Records the log that a replica starts with.
    func started(_ node: NodeID, _ group: GroupID, _ log: MemoryLog) {
        let key = ReplicaKey(node: node, group: group)
        replicas[key, default: ReplicaAccount()].log = ShadowLog(log)
        replicas[key]?.status = nil
    }

    /// Discards the records of a node that returns with a new identity.
    func forget(_ node: NodeID) { replicas = replicas.filter { $0.key.node != node } }

    /// Discards the records of a replica whose data was deleted.
    func forget(_ node: NodeID, _ group: GroupID) {
        replicas[ReplicaKey(node: node, group: group)] = nil
    }

    /// Checks that a node that dropped its replica of a group is no longer a voter in that group.
    func gaveAway(_ node: NodeID, _ group: GroupID) {
        forget(node, group)
        guard let leader = world.leader(of: group)?.view, leader.id != node else { return }
        if leader.configuration.voters.contains(node) {
            world.fail("node \(node) let go of \(group), in which it votes")
        }
    }

    /// Records and checks a replica's write to its log.
    func wrote(_ node: NodeID, _ write: ReplicaWrite) {
        let key = ReplicaKey(node: node, group: write.group)
        var account = replicas[key] ?? ReplicaAccount()
        account.term = max(account.term, write.hardState?.term ?? .zero)
        if let snapshot = write.snapshot {
            let stood = account.log.term(at: snapshot.id.index)
            if stood.map({ $0 != snapshot.id.term }) ?? false {
                // Record that the snapshot replaced conflicting entries. The replica may still send
                // a late acknowledgement for them to an old leader, and the checker must ignore it.
                account.replaced.append((snapshot.id.index, account.term))
            }
            if var acknowledged = account.acknowledged, snapshot.id.index <= acknowledged.id.index,
                account.log.term(at: snapshot.id.index) != snapshot.id.term
            {
                // Stop requiring the replica to keep the entry that it acknowledged. A newer
                // leader's snapshot conflicts with that entry, so it was never committed.
                acknowledged.id = SnapshotID(index: .zero, term: .zero)
                account.acknowledged = acknowledged
            }
            account.log.begin(behind: snapshot.id)
        }
        if let first = write.entries.first, var acknowledged = account.acknowledged,
            first.index <= acknowledged.id.index,
            account.log.term(at: first.index) != first.term
        {
            // A newer leader is overwriting the entry that this replica acknowledged. Raft allows
            // that, so stop checking that the log keeps the entry.
            acknowledged.id = SnapshotID(index: .zero, term: .zero)
            account.acknowledged = acknowledged
        }
        record(write.entries, behind: account.log, write.group)
        let termBefore = account.log.term(at: account.log.lastIndex)
        if let first = write.entries.first, account.log.append(write.entries) {
            account.replaced.append((first.index, account.term))
            world.coverage[.conflictTruncated] += 1
        }
        if let last = write.entries.last, last.term != termBefore {
            opensTerm(node, last.term, write.group, account.log)
        }
        replicas[key] = account
    }

    /// Checks log matching: an index and a term uniquely identify an entry and all entries before
    /// it.
    private func record(_ entries: [LogEntry], behind log: ShadowLog, _ group: GroupID) {
        guard let first = entries.first, var before = log.term(at: first.index.previous) else {
            return
        }
        var account = groups[group] ?? GroupAccount()
        for entry in entries {
            let position = Int(entry.index.rawValue) - 1
            while account.identities.count <= position { account.identities.append([]) }
            let item = ShadowLog.Item(entry)
            if let known = account.identities[position].first(where: { $0.item.term == entry.term })
            {
                if known.item != item || known.before != before {
                    world.fail("\(group): two entries \(entry.index) of term \(entry.term)")
                }
            } else {
                account.identities[position].append(Identity(item: item, before: before))
            }
            before = entry.term
        }
        groups[group] = account
    }

    // MARK: Steps

    /// Checks a replica's status after it has processed its inputs.
    func stepped(_ node: NodeID, _ status: RaftStatus) {
        let key = ReplicaKey(node: node, group: status.group)
        var account = replicas[key] ?? ReplicaAccount()
        if let before = account.status {
            if status.term < before.term { world.fail("node \(node): the term falls") }
            if status.commit < before.commit { world.fail("node \(node): the commit index falls") }
            if before.role == .leader, status.role == .leader, before.term == status.term,
                status.commit > before.commit,
                let entry = account.log.item(at: status.commit), entry.term != status.term
            {
                // Raft paper, section 5.4.2: an entry from an older term can be overwritten even if
                // a majority stores it.
                world.fail(
                    "\(status.group): leader \(node) commits an older term's entry by itself"
                )
            }
            if before.role == .leader, status.role != .leader {
                world.coverage[.steppedDown] += 1
            }
            if before.role == .candidate, status.role == .follower {
                world.coverage[.electionLost] += 1
            }
        }
        if status.role == .leader, account.status?.role != .leader { leads(node, status) }
        account.status = status
        replicas[key] = account
    }

    private func leads(_ node: NodeID, _ status: RaftStatus) {
        var account = groups[status.group] ?? GroupAccount()
        if let other = account.leaders[status.term] {
            if other != node {
                world.fail("\(status.group): \(other) and \(node) lead in term \(status.term)")
            }
        } else {
            account.leaders[status.term] = node
            if account.leaders.count > 1 { world.coverage[.leaderChanged] += 1 }
        }
        groups[status.group] = account
        world.trace.note(1, node.rawValue, status.term.rawValue, UInt64(status.group.rawValue))
    }

    /// Checks that a new leader's log contains all committed entries (leader completeness). Runs
    /// when the leader writes the first entry of its term, because all earlier entries are written
    /// by then.
    private func opensTerm(_ node: NodeID, _ term: Term, _ group: GroupID, _ log: ShadowLog) {
        guard let account = groups[group], account.leaders[term] == node else { return }
        for (position, item) in account.committed.enumerated() where item.term < term {
            let index = LogIndex(UInt64(position) + 1)
            guard index > log.base.index, log.item(at: index) != item else { continue }
            return world.fail("\(group): leader \(node) lacks committed entry \(index)")
        }
    }

    /// Checks the committed entries that a replica passes to its store.
    func committed(_ node: NodeID, _ group: GroupID, _ entries: [LogEntry], durable: LogIndex) {
        var account = groups[group] ?? GroupAccount()
        for entry in entries {
            if entry.index > durable {
                world.fail("node \(node), \(group): entry \(entry.index) applied before durable")
            }
            let item = ShadowLog.Item(entry)
            let position = Int(entry.index.rawValue) - 1
            if position < account.committed.count {
                if account.committed[position] != item {
                    world.fail("\(group): two entries \(entry.index) are committed")
                }
            } else if position == account.committed.count {
                account.committed.append(item)
            } else {
                world.fail("\(group): entry \(entry.index) is committed before the one before it")
            }
        }
        groups[group] = account
    }

    /// Records in the trace that a store has applied entries up to `index`.
    func applied(_ node: NodeID, _ group: GroupID, through index: LogIndex) {
        world.trace.note(2, node.rawValue, UInt64(group.rawValue), index.rawValue)
    }

    /// Checks that all replicas have the same hash of their rows at `index`.
    func rows(_ node: NodeID, _ group: GroupID, _ index: LogIndex, _ hash: SHA256Digest) {
        world.trace.note(3, node.rawValue, index.rawValue)
        if let (known, other) = groups[group]?.rows[index] {
            if known != hash {
                world.fail("\(group): nodes \(other) and \(node) have different rows at \(index)")
            }
        } else {
            groups[group, default: GroupAccount()].rows[index] = (hash, node)
        }
    }

    // MARK: Words

    /// Checks an outgoing message. Any vote or acknowledgement in it must already be durable.
    func sends(_ node: SimulatedNode, _ message: Message, _ group: GroupID) {
        world.trace.note(4, node.id.rawValue, message.to.rawValue, UInt64(message.kind.rawValue))
        guard !message.reject else { return }
        let key = ReplicaKey(node: node.id, group: group)
        var account = replicas[key] ?? ReplicaAccount()
        switch message.kind {
        case .voteResponse:
            if let vote = account.vote, vote.term == message.term, vote.candidate != message.to {
                world.fail("node \(node.id), \(group): two votes in term \(vote.term)")
            }
            account.vote = (message.term, message.to)
        case .appendResponse:
            let index = min(message.index, account.log.lastIndex)
            guard let term = account.log.term(at: index) else { break }
            // Track the highest entry that the replica has acknowledged, because it must survive a
            // crash. Ignore a late acknowledgement of an entry that a newer leader has since
            // overwritten: it says nothing about the entry now at that index.
            let isReplaced = account.replaced.contains {
                $0.from <= index && $0.inTerm > message.term
            }
            var acknowledged =
                account.acknowledged ?? (SnapshotID(index: .zero, term: .zero), .zero)
            if index >= acknowledged.id.index, !isReplaced {
                acknowledged.id = SnapshotID(index: index, term: term)
            }
            acknowledged.inTerm = max(acknowledged.inTerm, message.term)
            account.acknowledged = acknowledged
        default: return
        }
        replicas[key] = account
        audits += 1
        if audits.isMultiple(of: Self.auditEvery) { audit(node, account, group) }
    }

    /// Checks the log as it would be after a power loss right now.
    private func audit(_ node: SimulatedNode, _ account: ReplicaAccount, _ group: GroupID) {
        guard !node.disk.isOff else { return }
        do throws(LogError) {
            let (log, recovered) = try ReplicationLog.open(
                directory: node.logPath,
                fileSystem: SimulatedLogFiles(node.disk.durableCopy()),
                configuration: world.options.logConfiguration,
                identity: LogIdentity(cluster: World.clusterID, node: node.id)
            )
            if let lie = lie(account, recovered[group], { log.term(group, at: $0) }) {
                world.fail("node \(node.id), \(group): said before it was durable: \(lie)")
            }
            log.close()
        } catch {
            world.fail("node \(node.id): what is durable can't be opened: \(error)")
        }
    }
}
