import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import Synchronization

/// The parts of the replica that run on its event loop.
extension ReplicaHost {
    package func drain() {
        eventLoop.assertInEventLoop()
        // Before `start`, leave all inputs in the inbox. `start` calls this method again.
        guard let cell = state.value else { return }
        let inputs = inbox.withLock { inbox in
            let inputs = inbox.inputs
            inbox.inputs = []
            inbox.requests = 0
            inbox.messages = 0
            inbox.isScheduled = false
            return inputs
        }
        drain(inputs, &cell.state)
    }

    private func drain(_ inputs: [ReplicaInput], _ state: inout ReplicaLoopState) {
        let tick = state.tick
        for input in inputs {
            if state.isRetired { pass(input, state) } else { take(input, &state) }
        }
        guard !state.isRetired else { return }
        state.driver.flush()
        if state.driver.waitsForStore { ports.bringStoreUp(olderThan: 0) }
        updateLeadership(&state)
        if let observer { observer.stepped(state.driver.status) }
        startCheckpointIfDue(&state)
        updateRest(&state, hasTicked: state.tick != tick)
    }

    private func take(_ input: ReplicaInput, _ state: inout ReplicaLoopState) {
        switch input {
        case .postponed(_, let time): catchUp(to: time, &state)
        case .tick: break
        default: if state.isResting { catchUp(to: monotonic, &state) }
        }
        switch input {
        case .request(let request): take(request, &state)
        case .whenApplied(let index, let reply):
            state.driver.waitUntilApplied(index, ticket: .read(reply))
        case .persisted(let receipt): state.driver.persisted(receipt)
        case .applied(let index, let tickets, let bytes):
            let before = state.driver.appliedIndex
            state.driver.applied(through: index, tickets: tickets)
            age.withLock { $0.applied(through: index) }
            state.sinceCheckpoint += index.rawValue - before.rawValue
            noteUncovered()
            state.bytesSinceCheckpoint += bytes
        case .checkpointed(let outcome): finishCheckpoint(outcome, &state)
        case .message(let message):
            noteLeaderContact(message, state)
            receive(message, &state)
        case .postponed(let message, _): receive(message, &state)
        case .snapshotReceived(let message, let reply):
            receiveSnapshot(message, reply, &state)
        case .installed(let id, let receipt): install(id, receipt, &state)
        case .snapshotMade(let info): take(copy: info, &state)
        case .loaded(let entries, let node): state.driver.loaded(entries, for: node)
        case .snapshotSent(let id, let node, let arrived):
            meters.snapshotsSent.add(arrived ? .arrived : .failed)
            state.driver.snapshotSent(id, to: node, arrived: arrived)
        case .unreachable(let node): state.driver.reportUnreachable(node)
        case .transfer(let node, let reply): reply(state.driver.transferLeadership(to: node))
        case .keep(let unshipped): state.driver.unshipped = unshipped
        case .handOver: state.driver.handOver()
        case .prefer(let node): state.preferred = node
        case .resign:
            state.isResigning = true
            state.driver.handOver()
        case .tick(let number, let pause): tick(number, pause: pause, &state)
        case .status(let reply): reply(state.driver.status)
        case .inspect(let body): body(state.driver.log)
        case .retire(let reply):
            // The node keeps running, so fail with `.notLeader` to make callers retry on another
            // node.
            failWaiting(.notLeader(leader: nil), &state)
            stop(&state)
            ports.retire()
            state.isRetired = true
            leadershipCell.withLock { $0 = Leadership(term: $0.term, leader: nil, isReady: false) }
            reply()
        case .stop: stop(&state)
        }
    }

    /// Handles an input after this node has left the Raft group. Requests fail with `.notLeader`
    /// without being proposed, so that callers try another node.
    private func pass(_ input: ReplicaInput, _ state: ReplicaLoopState) {
        switch input {
        case .request(let request): request.fail(.notLeader(leader: nil))
        case .whenApplied(_, let reply), .transfer(_, let reply): reply(.notLeader(leader: nil))
        case .snapshotReceived(_, let reply): reply(false)
        case .status(let reply): reply(state.driver.status)
        case .inspect(let body): body(state.driver.log)
        case .retire(let reply): reply()
        default: break
        }
    }

    private func tick(_ number: Int, pause: Int64, _ state: inout ReplicaLoopState) {
        guard !state.isStopped, number > state.tick else { return }
        // The ticker's count began before this replica did.
        if state.tick == 0 { state.tick = number - 1 }
        dropStalledTicks(before: number, &state)
        if log.isHeld(by: group) { releaseLog(&state) }
        // Free the entries that a follower has fetched since the last checkpoint.
        if state.driver.neededAfter != state.neededAfter,
            state.driver.log.base.index < state.lastCheckpointIndex
        {
            compactLog(&state)
        }
        // If a case was erased, checkpoint now instead of at the regular interval, so that its data
        // leaves the disk soon.
        if machine.erasedIndex > state.erasedIndex { hastenCheckpoint(&state) }
        if machine.urgentIndex > state.lastCheckpointIndex { hastenCheckpoint(&state) }
        clock.noteApplied(machine.time)
        state.driver.holdBack(!clock.mayLead)
        preferLeader(&state)
        passTicks(through: number, &state)
        (state.tickedAt, state.isIdle) = (monotonic + pause, pause > 0)
        state.ticksSinceCheckpoint += pause / ReplicaTicker.milliseconds
        standFirst(&state)
        ports.tick()
        if state.driver.appliedIndex < state.driver.commitIndex, mustNotDefer {
            ports.bringStoreUp(olderThan: 0)
        }
        noteTime(state, isTick: true)
        giveWayIfFull(&state)
        guard !state.waiting.isEmpty else { return }
        state.waitingTicks += 1
        // Fail requests that have waited too long, so that callers try another node. A single-voter
        // group has no other node, so its requests keep waiting.
        if state.waitingTicks >= Self.waitingTicksMax,
            !state.driver.membership.isSingleVoter
        {
            failWaiting(.notLeader(leader: nil), &state)
        }
    }

    /// Whether the store should catch up now: the node is not ready without it, or the leader has
    /// missed a heartbeat. A backlog is then applied during the election timeout, and not after it.
    private var mustNotDefer: Bool {
        let overdue = Int64(ReplicaTicker.heartbeatTicks + 2) * ReplicaTicker.milliseconds
        return isCatchingUpAfterStart || silentMilliseconds ?? 0 > overdue
    }

    private func preferLeader(_ state: inout ReplicaLoopState) {
        let preferred = state.preferred.flatMap { $0 == node ? nil : $0 }
        let isLed = state.driver.currentLeadership.leader == preferred
        // Ignore the preferred leader unless it already leads or is currently allowed to take over
        // leadership.
        state.driver.preferredLeader = preferred.flatMap {
            isLed || transferTargets.contains($0) ? $0 : nil
        }
    }

    /// Updates the estimate of how stale the store is. Even a leader's store can lag, so a leader
    /// compares the store with its own commit index.
    private func noteTime(_ state: ReplicaLoopState, isTick: Bool) {
        let now = monotonic
        let leads = state.isReady && state.driver.leads
        age.withLock { age in
            if isTick { age.ticked(at: now) }
            guard leads else { return }
            let isAlone = state.driver.membership.isSingleVoter
            age.leaderCommitted(state.driver.commitIndex, at: now, isSure: isAlone)
        }
    }

    /// Makes the preferred leader campaign early after startup, and retry until it hears from a
    /// leader or the term changes. Otherwise, after a full cluster restart, all election timers
    /// would fire together and could split the vote.
    private func standFirst(_ state: inout ReplicaLoopState) {
        guard state.ticksAlone < ReplicaTicker.electionTicks, clock.mayLead else { return }
        let now = state.driver.currentLeadership
        let term = state.termAlone ?? now.term
        state.termAlone = term
        let isAlone =
            leaderContactAt.withLock { $0 == .min } && now.leader == nil && now.term == term
        guard isAlone, !state.isResigning else {
            return state.ticksAlone = ReplicaTicker.electionTicks
        }
        state.ticksAlone += 1
        guard state.ticksAlone % ReplicaTicker.firstStandTicks == 0 else { return }
        // The system group has no preferred leader, so use the voter with the lowest ID.
        let first = state.preferred ?? state.driver.membership.voters.voters.min()
        if first == node { state.driver.campaign() }
    }

    /// Advances the Raft driver to the tick `number`. A follower that is shutting down gets no
    /// ticks, so it never starts an election.
    func passTicks(through number: Int, _ state: inout ReplicaLoopState) {
        while state.tick < number, !state.isStopped {
            state.tick += 1
            state.tickedAt += ReplicaTicker.milliseconds
            state.ticksSinceCheckpoint += 1
            guard !state.isResigning || state.driver.leads else { continue }
            state.driver.tick(state.tick)
            if state.isResigning { state.driver.handOver() }
        }
    }

    /// Transfers leadership if the disk stays full. This leader would refuse every write, while
    /// another node may have space.
    private func giveWayIfFull(_ state: inout ReplicaLoopState) {
        guard log.isFull || ports.isStoreFull, state.driver.leads else {
            state.ticksFull = 0
            return
        }
        // If no node can take over leadership, do not advance the counter, so that the next tick
        // tries again.
        let isDue = (state.ticksFull + 1) % Self.fullTicks == Self.fullTicksMin
        if !isDue || state.driver.handOver() { state.ticksFull += 1 }
    }

    // MARK: Requests

    private func take(_ request: ReplicaRequest, _ state: inout ReplicaLoopState) {
        if let failure = failure(state) { return fail(request, failure) }
        if state.isReady, !mustWait(request, state) {
            perform(request, &state)
        } else {
            state.waiting.append(request)
        }
    }

    /// Whether a request must wait for the current leadership transfer. Proposals wait briefly, so
    /// that callers can be redirected to the new leader instead of retrying here. Reads are still
    /// served.
    private func mustWait(_ request: ReplicaRequest, _ state: ReplicaLoopState) -> Bool {
        guard state.driver.isHandingOver else { return false }
        switch request {
        case .command, .change: return true
        case .read, .readIndex: return false
        }
    }

    /// Returns the reason to refuse a request now, or nil if it can be served or queued. Requests
    /// are queued while this replica may be about to lead.
    private func failure(_ state: ReplicaLoopState) -> ReplicaFailure? {
        if state.isStopped { return .stopping }
        if state.isReady, !state.driver.isHandingOver { return nil }
        if let leader = state.driver.currentLeadership.leader, leader != node {
            return .notLeader(leader: leader)
        }
        let count = state.waiting.count
        return count < Self.waitingMax ? nil : .overloaded(inFlight: count, limit: Self.waitingMax)
    }

    private func perform(_ request: ReplicaRequest, _ state: inout ReplicaLoopState) {
        switch request {
        case .command(let call, let deadline):
            if let deadline, deadline < eventLoop.now {
                return call.fail(.notLeader(leader: nil))
            }
            // If the disk is full, refuse the command before proposing it, so that it cannot block
            // other work. Reads are still served.
            if log.isFull || ports.isStoreFull { return fail(request, .diskFull) }
            state.lastStamp = max(state.lastStamp, clock.now(), machine.time)
            let payload = machine.encode(CommandCall<Machine>.of(call).command, at: state.lastStamp)
            meters.proposed.add()
            state.driver.propose(
                payload,
                ticket: .command(
                    call,
                    stamp: state.lastStamp,
                    at: SystemClock.monotonicNanoseconds()
                )
            )
        case .read(let reply, let fromMemory): state.driver.read(ticket: .read(reply, fromMemory))
        case .readIndex(let reply): state.driver.readIndex(ticket: .readIndex(reply))
        case .change(let change, let reply): state.driver.propose(change, ticket: .change(reply))
        }
    }

    private func updateLeadership(_ state: inout ReplicaLoopState) {
        let now = state.driver.currentLeadership
        let before = leadershipCell.withLock { cell in
            defer { cell = now }
            return cell
        }
        if now.isReady, !before.isReady {
            // This replica has just become leader. Advance its clock to at least the last applied
            // timestamp, so that new commands are not stamped earlier.
            clock.raise(to: machine.time)
        }
        state.isReady = now.isReady && !state.isStopped
        if state.isReady, !before.isReady { noteTime(state, isTick: false) }
        if let leader = now.leader, leader != node {
            failWaiting(.notLeader(leader: leader), &state)
        }
        if now.leader != before.leader, now.leader != nil { meters.leadershipChanges.add() }
        if state.isReady, !state.driver.isHandingOver, !state.waiting.isEmpty {
            for request in takeWaiting(&state) { perform(request, &state) }
            state.driver.flush()
        }
        guard now != before else { return }
        onLeadership(now)
        leadershipListener.value?(now)
    }

    private func stop(_ state: inout ReplicaLoopState) {
        state.isStopped = true
        state.isReady = false
        failWaiting(.stopping, &state)
        state.driver.stop()
        ports.link.cut()
    }

    private func takeWaiting(_ state: inout ReplicaLoopState) -> [ReplicaRequest] {
        defer {
            state.waiting = []
            state.waitingTicks = 0
        }
        return state.waiting
    }

    private func fail(_ request: ReplicaRequest, _ failure: ReplicaFailure) {
        meters.failed.add(failure.reason)
        request.fail(failure)
    }

    /// Fails the requests that were waiting for this replica to lead. They were definitely not
    /// proposed.
    private func failWaiting(_ failure: ReplicaFailure, _ state: inout ReplicaLoopState) {
        for request in takeWaiting(&state) { fail(request, failure) }
    }

    // MARK: Peers

    private func receive(_ message: Message, _ state: inout ReplicaLoopState) {
        // A node that is shutting down ignores leadership transfers, because it would have to
        // transfer again immediately.
        if message.kind == .timeoutNow, state.isResigning { return }
        guard case .lostEntry(let index)? = state.driver.receive(message) else { return }
        onFailure(
            RollbackError(
                evidence: "\(group) lacks entry \(index), which node \(message.from) knows it had"
            )
        )
    }

    private func noteLeaderContact(_ message: Message, _ state: ReplicaLoopState) {
        guard message.kind == .append || message.kind == .heartbeat else { return }
        let isCurrent =
            message.kind == .heartbeat && message.term >= state.driver.currentLeadership.term
        noteLeaderContact(at: monotonic, committed: isCurrent ? message.index : .zero)
    }

    /// `committed` is zero unless it comes from a heartbeat of the current leader, which has
    /// committed in its term. Thread-safe.
    func noteLeaderContact(at now: Int64, committed: LogIndex) {
        leaderContactAt.withLock { $0 = now }
        if committed > .zero { age.withLock { $0.leaderCommitted(committed, at: now) } }
    }

    private func receiveSnapshot(
        _ message: Message,
        _ reply: @Sendable (Bool) -> Void,
        _ state: inout ReplicaLoopState
    ) {
        guard let id = message.snapshot?.id else { return reply(false) }
        leaderContactAt.withLock { $0 = monotonic }
        let isWanted = state.driver.receiveSnapshot(message)
        if !isWanted { ports.snapshots.discard(id) }
        // Report a successful transfer even if the snapshot was discarded. The leader learns which
        // entries this replica has from the Raft core's own response.
        reply(true)
    }

    private func install(
        _ id: SnapshotID,
        _ receipt: StorageReceipt,
        _ state: inout ReplicaLoopState
    ) {
        state.driver.persisted(receipt)
        meters.snapshotsInstalled.add()
        age.withLock { $0.applied(through: id.index) }
        // The installed snapshot file is fully durable, so it counts as a checkpoint.
        state.lastCheckpointIndex = max(state.lastCheckpointIndex, id.index)
        checkpointIndexCell.withLock { $0 = max($0, id.index) }
        state.sinceCheckpoint = 0
        state.bytesSinceCheckpoint = 0
        // The log may still hold data that was erased while this node was offline.
        eraseFromLog(MachineCheckpoint(durable: id.index), &state)
    }

    private func take(copy info: SnapshotInfo?, _ state: inout ReplicaLoopState) {
        guard let info else {
            return state.driver.snapshotMade(nil, configuration: foundingConfiguration)
        }
        do {
            let kept = try Configuration(stored: info.configuration)
            state.driver.snapshotMade(
                SnapshotID(index: info.index, term: info.term),
                configuration: kept ?? foundingConfiguration
            )
        } catch {
            onFailure(error)
        }
    }
}
