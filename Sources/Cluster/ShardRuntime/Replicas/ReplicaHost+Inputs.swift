import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import Synchronization

/// The replica's input methods, which can be called from any thread.
///
/// Each reply callback runs once, on the store's thread or the event loop. If the inbox is full, it
/// runs on the caller's thread.
extension ReplicaHost {
    /// Proposes a command. A non-leader fails with `.notLeader`, which names the node to try
    /// instead. A command that is still waiting for a leader at `deadline` is not proposed.
    package func propose(
        _ command: Machine.Command,
        by deadline: NIODeadline? = nil,
        reply: @escaping CommandReply
    ) {
        submit(request: .command(CommandCall<Machine>(command, reply: reply), by: deadline))
    }

    /// Requests a linearizable read, which only a leader grants. The store may be read once `reply`
    /// receives nil.
    package func read(reply: @escaping ReadReply) { submit(request: .read(reply)) }

    /// The same, unless `fromMemory` serves the read first.
    func read(fromMemory: MemoryRead?, reply: @escaping ReadReply) {
        submit(request: .read(reply, fromMemory))
    }

    /// Requests a read index. The leader first confirms with a quorum that it still leads. A
    /// follower can pass the index to its `whenApplied` and then read linearizably.
    package func readIndex(_ reply: @escaping IndexReply) { submit(request: .readIndex(reply)) }

    /// Replies once this replica's store has applied `index`, or fails when the replica stops.
    /// There is no timeout, but `DriverLimits.readsMax` limits the number of waiters.
    func whenApplied(_ index: LogIndex, _ reply: @escaping ReadReply) {
        submit(.whenApplied(index, reply))
    }

    /// Proposes a membership change and replies with the resulting configuration. For a joint
    /// change, that is the joint configuration, which the group then leaves automatically.
    package func changeMembership(_ change: ConfigurationChange, reply: @escaping ChangeReply) {
        submit(request: .change(change, reply))
    }

    /// Starts transferring leadership to `node`. `reply` receives nil if the transfer has started.
    package func transferLeadership(to node: NodeID, reply: @escaping ReadReply) {
        submit(.transfer(node, reply))
    }

    /// Starts transferring leadership to an up-to-date voter. Used before shutdown, or when this
    /// node's clock is wrong.
    package func handOver() { submit(.handOver) }

    /// Sets the preferred leader. Any other leader eventually transfers leadership to it, provided
    /// that it is healthy.
    package func prefer(_ node: NodeID?) { submit(.prefer(node)) }

    /// Gives up leadership permanently. The replica retries the transfer until it succeeds, and no
    /// longer campaigns or accepts transfers.
    package func resign() { submit(.resign) }

    /// Delivers the node-wide tick with the given number. A tick lasts
    /// `ReplicaTicker.milliseconds`.
    package func tick(_ number: Int) { ports.link.tick(number, pause: 0) }

    /// Reports that a message to `node` could not be delivered.
    func reportUnreachable(_ node: NodeID) { submit(.unreachable(node)) }

    /// Replies with the replica's current Raft status.
    package func status(_ reply: @escaping @Sendable (RaftStatus) -> Void) {
        submit(.status(reply))
    }

    /// Keeps the log entries after the given index, up to `bytesMax` bytes, because they are not
    /// backed up yet. Pass nil to keep no entries for the backup.
    package func keep(_ unshipped: (after: LogIndex, bytesMax: Int)?) { submit(.keep(unshipped)) }

    /// Runs `body` on the event loop, with the entries that are kept in memory.
    package func inspectLog(_ body: @escaping @Sendable (MemoryLog) -> Void) {
        submit(.inspect(body))
    }

    /// Fails all pending requests and refuses new proposals.
    package func stop() { submit(.stop) }

    /// Stops the replica permanently, because the node has left the group. `reply` runs on the
    /// event loop. After that, the replica sends nothing more to the log, the store or its peers.
    package func retire(_ reply: @escaping @Sendable () -> Void) { submit(.retire(reply)) }

    // MARK: The inbox

    private func submit(request: ReplicaRequest) {
        let count = inbox.withLock { inbox in
            defer { inbox.requests = min(inbox.requests + 1, Self.inboxMax) }
            return inbox.requests
        }
        guard count < Self.inboxMax else {
            meters.failed.add(.overloaded)
            return request.fail(.overloaded(inFlight: count, limit: Self.inboxMax))
        }
        submit(.request(request))
    }

    package func submit(_ input: ReplicaInput) {
        let mustSchedule = inbox.withLock { inbox in
            inbox.inputs.append(input)
            defer { inbox.isScheduled = true }
            return !inbox.isScheduled
        }
        if mustSchedule { eventLoop.execute { [self] in drain() } }
    }
}

extension ReplicaHost: ReplicaReceiver {
    package func receive(_ message: Message) {
        guard message.kind != .snapshot else { return }
        let fits = inbox.withLock { inbox in
            guard inbox.messages < Self.messagesMax else { return false }
            inbox.messages += 1
            return true
        }
        if fits, !postpone(message) { submit(.message(message)) }
    }

    package func beginSnapshot() -> String? { ports.snapshots.begin() }

    package func receivedSnapshot(_ message: Message, reply: @escaping @Sendable (Bool) -> Void) {
        guard message.kind == .snapshot, let snapshot = message.snapshot else {
            abandonSnapshot()
            return reply(false)
        }
        ports.snapshots.prepare(snapshot) { [self] isSound in
            guard isSound else { return reply(false) }
            submit(.snapshotReceived(message, reply))
        }
    }

    package func abandonSnapshot() { ports.snapshots.abandon() }
}
