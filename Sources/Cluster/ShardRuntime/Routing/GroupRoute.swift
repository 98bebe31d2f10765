import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import Synchronization

/// Routes this node's requests to the leader of one Raft group. The leader is either the local
/// replica or one network hop away.
///
/// Each call proposes its command at most once. If the call fails with `outcomeUnknown`, the
/// command may have been proposed. After any other failure, it was not. A successful read sees
/// every write that was acknowledged before the read arrived.
package final class GroupRoute<Machine: RoutedMachine>: Sendable {
    package typealias Outcome = Result<Machine.Answer, ReplicaFailure>

    /// The timeout for a command forwarded to the leader, in milliseconds. It is long enough for a
    /// leader election, and close to a client's own timeout.
    static var proposeMilliseconds: Int64 { 3_000 }
    /// The timeout for getting a read index from the leader, in milliseconds. For the system group,
    /// it is also the timeout for the local replica to apply that index.
    static var readMilliseconds: Int64 { 2_000 }
    /// How long a read waits for a shard's replica to apply the read index, in milliseconds. A
    /// healthy follower commits several transactions in this time. A replica that needs longer has
    /// a stalled disk, or is catching up after a pause.
    static var catchUpMilliseconds: Int64 { 300 }
    /// The time that one node gets to answer a shard query before another node is tried, in
    /// milliseconds.
    package static var askMilliseconds: Int64 { 1_000 }
    /// The maximum number of reads that wait for one read index request. Further reads are refused
    /// as overload.
    static var readsMax: Int { 8_192 }

    /// The delay before a command is retried while no leader is reachable, in milliseconds. It is a
    /// twentieth of an election's duration.
    static var parkMilliseconds: Int64 { 50 }
    /// The maximum number of commands that wait for a retry.
    static var parkedMax: Int { 4_096 }

    /// The time that a former leader gets to answer commands already sent to it, in milliseconds.
    /// It covers a few round trips and disk syncs.
    static var graceMilliseconds: Int64 { 200 }

    package struct Reads {
        package var waiting: [@Sendable (ReadGrant) -> Void] = []
        var isAsking = false
    }

    package let group: GroupID
    package let node: NodeID
    package let eventLoop: any EventLoop
    package let peers: any PeerClient
    /// Returns the group's voters, as far as this node knows them.
    private let voters: @Sendable () -> [NodeID]
    private let held: Mutex<ReplicaHost<Machine>?>
    private let guesses = Mutex(LeaderGuess())
    package let reads = Mutex(Reads())
    private let parked = Atomic(0)
    private let sent = Mutex(ForwardedProposals<Outcome>())
    private let leadershipListeners = Mutex<[@Sendable () -> Void]>([])

    /// Creates a route. `replica` is the local replica, or nil if this node has none at present.
    package init(
        _ group: GroupID,
        replica: ReplicaHost<Machine>?,
        node: NodeID,
        eventLoop: any EventLoop,
        peers: any PeerClient,
        voters: @escaping @Sendable () -> [NodeID]
    ) {
        self.group = group
        self.node = node
        self.eventLoop = eventLoop
        self.peers = peers
        self.voters = voters
        held = Mutex(replica)
        if let replica { listen(to: replica) }
    }

    /// This node's replica; nil while it has none.
    package var local: ReplicaHost<Machine>? { held.withLock { $0 } }

    /// Attaches a local replica to the route.
    package func open(_ replica: ReplicaHost<Machine>) {
        held.withLock { $0 = replica }
        listen(to: replica)
    }

    /// Adds a listener that is called on the local replica's event loop when its leadership changes.
    package func whenLeadershipChanges(_ listener: @escaping @Sendable () -> Void) {
        leadershipListeners.withLock { $0.append(listener) }
    }

    private func listen(to replica: ReplicaHost<Machine>) {
        replica.whenLeadershipChanges { [weak self] leadership in
            for listener in self?.leadershipListeners.withLock({ $0 }) ?? [] { listener() }
            guard let leader = leadership.leader else { return }
            self?.giveUpOthers(than: leader)
        }
    }

    /// Detaches the local replica.
    /// - Returns: the detached replica, if there was one.
    package func close() -> ReplicaHost<Machine>? {
        held.withLock { replica in
            defer { replica = nil }
            return replica
        }
    }

    /// The group's leader, as far as this node knows.
    package var leader: NodeID? {
        guard let local else { return guesses.withLock { $0.leader } }
        return local.leadership.leader
    }

    /// Whether this node is the group's leader and is ready to serve requests.
    package var isLeader: Bool {
        guard let leadership = local?.leadership else { return false }
        return leadership.isReady && leadership.leader == node
    }

    /// Picks another voter to contact when the leader is not known locally. Returns nil if there is
    /// no other voter.
    func otherVoter() -> NodeID? {
        let others = voters().filter { $0 != node }
        return guesses.withLock { $0.next(of: others) }
    }

    /// Records the leader that another node reported. Nil means that the node named no leader or
    /// did not respond.
    package func noteLeader(_ leader: NodeID?) { guesses.withLock { $0.noteLeader(leader) } }

    /// Whether the local replica serves reads. It does so only if it is known to be a voter,
    /// because a learner may not have received the group's data yet.
    package var readsHere: Bool { local != nil && voters().contains(node) }

    /// Whether commands go to the local replica first. True if the replica knows the leader, or is
    /// a voter and will therefore learn of the leader.
    private var asksItself: Bool {
        guard let local else { return false }
        return local.leadership.leader != nil || voters().contains(node)
    }

    // MARK: Commands

    /// Proposes a command on the leader, whether local or remote. The command is not proposed after
    /// `time` has passed.
    package func propose(
        _ command: Machine.Command,
        within time: TimeAmount? = nil,
        reply: @escaping @Sendable (Outcome) -> Void
    ) {
        begin(
            PendingProposal(
                command: command,
                deadline: eventLoop.now + (time ?? .milliseconds(Self.proposeMilliseconds)),
                reply: reply
            )
        )
    }

    /// A command that is being routed and has definitely not been proposed yet.
    /// It is a class, so that the closures on its way don't copy the command.
    private final class PendingProposal: Sendable {
        let command: Machine.Command
        let deadline: NIODeadline
        let reply: @Sendable (Outcome) -> Void

        init(
            command: Machine.Command,
            deadline: NIODeadline,
            reply: @escaping @Sendable (Outcome) -> Void
        ) {
            (self.command, self.deadline, self.reply) = (command, deadline, reply)
        }
    }

    private func begin(_ proposal: PendingProposal) {
        guard asksItself, let local else {
            guard let other = otherVoter() else { return park(proposal) }
            return send(proposal, to: other, mayRedirect: true)
        }
        local.propose(proposal.command, by: proposal.deadline) { [self] outcome in
            guard case .failure(.notLeader(let leader?)) = outcome, leader != node else {
                return proposal.reply(outcome)
            }
            send(proposal, to: leader, mayRedirect: true)
        }
    }

    private func send(_ proposal: PendingProposal, to leader: NodeID, mayRedirect: Bool) {
        let rest = proposal.deadline - eventLoop.now
        guard rest > .zero else { return proposal.reply(.failure(.notLeader(leader: nil))) }
        let bytes = Machine.encode(unstamped: proposal.command)
        let number = sent.withLock { $0.add(to: leader, proposal.reply) }
        peers.propose(bytes, group: group, at: leader, within: rest) { [self] result in
            // Ignore the response if the caller already got a reply. That happens when
            // `giveUpOthers` abandons the command after a leader change.
            guard sent.withLock({ $0.take(number) }) != nil else { return }
            switch result {
            case .success(let answer):
                noteLeader(leader)
                arrive(answer, proposal.reply)
            case .failure(.notLeader(let hint?))
            where mayRedirect && hint != leader && hint != node:
                noteLeader(hint)
                send(proposal, to: hint, mayRedirect: false)
            case .failure(.notLeader):
                noteLeader(nil)
                park(proposal)
            case .failure(let failure): proposal.reply(.failure(failure))
            }
        }
    }

    /// Handles a leader change. Commands sent to an earlier leader fail with `outcomeUnknown` after
    /// a short grace period. The earlier leader may never respond, and failing early lets callers
    /// retry before their deadline.
    private func giveUpOthers(than leader: NodeID) {
        let numbers = sent.withLock { $0.numbers(besides: leader) }
        guard !numbers.isEmpty else { return }
        eventLoop.scheduleTask(in: .milliseconds(Self.graceMilliseconds)) { [self] in
            for number in numbers {
                let reply = sent.withLock { $0.take(number) }
                reply?(.failure(.outcomeUnknown))
            }
        }
    }

    /// Retries a command after a short delay, if its deadline allows. Called when no leader is
    /// reachable and the command was definitely not proposed. The caller then sees a leader
    /// election as a delay instead of an error.
    private func park(_ proposal: PendingProposal) {
        guard proposal.deadline - eventLoop.now > .milliseconds(Self.parkMilliseconds) else {
            return proposal.reply(.failure(.notLeader(leader: nil)))
        }
        guard parked.add(1, ordering: .relaxed).oldValue < Self.parkedMax else {
            parked.subtract(1, ordering: .relaxed)
            return proposal.reply(.failure(.notLeader(leader: nil)))
        }
        eventLoop.scheduleTask(in: .milliseconds(Self.parkMilliseconds)) { [self] in
            parked.subtract(1, ordering: .relaxed)
            begin(proposal)
        }
    }

    private func arrive(_ answer: RemoteAnswer, _ reply: @escaping @Sendable (Outcome) -> Void) {
        do {
            let decoded = try Machine.Answer(decoding: answer.bytes, from: .response)
            guard group == .system else { return reply(.success(decoded)) }
            // Apply the directory change locally before replying, so that the caller's next call to
            // this node sees it.
            catchUp(to: answer.applied) { _ in reply(.success(decoded)) }
        } catch {
            // The command was executed, but this node cannot decode the result, which comes from a
            // newer software version.
            reply(.failure(.outcomeUnknown))
        }
    }
}

/// Tracks forwarded commands that have no response yet. Its size is bounded by the number of
/// commands that callers have in flight.
private struct ForwardedProposals<Outcome: Sendable>: Sendable {
    typealias Reply = @Sendable (Outcome) -> Void

    private var proposals: [UInt64: (leader: NodeID, reply: Reply)] = [:]
    private var last: UInt64 = 0

    mutating func add(to leader: NodeID, _ reply: @escaping Reply) -> UInt64 {
        last += 1
        proposals[last] = (leader, reply)
        return last
    }

    /// Removes a command and returns its reply callback. The caller is then responsible for
    /// replying. Returns nil if the command was already removed.
    mutating func take(_ number: UInt64) -> Reply? { proposals.removeValue(forKey: number)?.reply }

    /// Returns the IDs that `add` gave to the commands sent to nodes other than `leader`, oldest
    /// first.
    func numbers(besides leader: NodeID) -> [UInt64] {
        proposals.filter { $0.value.leader != leader }.keys.sorted()
    }
}

/// Guesses a group's leader when no local replica knows it.
private struct LeaderGuess {
    /// The last known leader.
    private(set) var leader: NodeID?
    private var turn = 0

    /// Returns the node to contact next: the last known leader, otherwise each of `others` in turn.
    mutating func next(of others: [NodeID]) -> NodeID? {
        if let leader, others.contains(leader) { return leader }
        guard !others.isEmpty else { return nil }
        turn += 1
        return others[turn % others.count]
    }

    mutating func noteLeader(_ leader: NodeID?) { self.leader = leader }
}

extension GroupRoute where Machine: SystemGroupMachine {
    /// The local replica of the system group. Every node has one.
    package var replica: ReplicaHost<Machine> {
        guard let local else { preconditionFailure("a node without a replica of the system group") }
        return local
    }

    /// The system group's state machine.
    package var machine: Machine { replica.machine }
}
