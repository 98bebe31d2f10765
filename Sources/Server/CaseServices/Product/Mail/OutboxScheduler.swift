import CaseModel
import CaseStore
import NIOCore
import Primitives
import ShardRuntime
import Synchronization

/// The transport for outgoing email. The server sends to an SMTP relay, while the simulator only
/// records the email.
package protocol MailTransport<Machine>: Sendable {
    associatedtype Machine: RoutedMachine

    /// The minimum time between two emails, or zero if no rate limit is set.
    var interval: TimeAmount { get }

    /// Whether the shard's local replica has an email due at or before `now`. Must not block.
    func isAnyDue(_ shard: GroupRoute<Machine>, at now: Timestamp) -> Bool

    /// Reads the shard's due emails, oldest first. Replies with an empty list if the read fails.
    func due(
        _ shard: GroupRoute<Machine>,
        at now: Timestamp,
        limit: Int,
        _ reply: @escaping @Sendable ([OutboxRow]) -> Void
    )

    /// Sends one email and calls `reply` with the result, or with nil if the email was erased.
    /// `isClosed` is true if no email can be sent at all, because the transport is down.
    ///
    /// A delivery attempt expires after a while, and another node may then send the email. Measure
    /// this attempt's age from `begunAt`, the time just before it was proposed to the shard's Raft
    /// log.
    func send(
        _ delivery: OutboxRow,
        of shard: GroupRoute<Machine>,
        attempt: UInt32,
        begunAt: NIODeadline,
        _ reply: @escaping @Sendable (DeliveryResult?, _ isClosed: Bool) -> Void
    )
}

/// Schedules outgoing email for the shards that this node leads, a few emails at a time.
///
/// The shards store the pending emails (`Delivery`); this object tracks only those in flight. Each
/// attempt is committed before the email is sent, which stops a deposed leader from sending. The
/// outcome is committed afterwards. If the node crashes in between, the attempt expires and the
/// email is resent with the same Message-ID.
///
/// After `failuresMax` consecutive failures, the transport is considered down. One email is then
/// tried every `probeTime` while the others wait. The first success resumes normal sending.
package final class OutboxScheduler<Transport: MailTransport>: Sendable
where Transport.Machine.Command == ShardCommand, Transport.Machine.Answer == ShardResult {
    package typealias Shard = GroupRoute<Transport.Machine>

    /// The maximum number of emails in flight.
    package static var mailsMax: Int { 4 }
    /// The interval between polls while an email is unsent. A newly queued email does not wait for
    /// the next poll.
    private static var pollInterval: TimeAmount { .seconds(1) }
    /// The maximum number of attempts to record an email's delivery result in its shard. Together
    /// they outlast several leader elections. If all fail, the email is sent again.
    private static var reportsMax: Int { 20 }
    /// The delay between attempts to record an email's delivery result in its shard.
    private static var reportMilliseconds: Int64 { 1_000 }
    /// The number of consecutive transport failures after which the transport is considered down.
    /// It equals the maximum number of emails in flight.
    ///
    /// An email that the relay defers does not count as a failure. Otherwise a few bad addresses
    /// would block all email.
    private static var failuresMax: Int { mailsMax }
    /// The interval between attempts while the transport is down.
    package static var probeTime: TimeAmount { .seconds(5) }
    /// After an idle period, the sender may send this much time's worth of its rate limit in one
    /// burst. The value equals the polling interval.
    private static var burstTime: TimeAmount { .seconds(1) }

    private struct Mail: Hashable {
        let caseID: CaseID
        let entry: UInt64
        let copy: UInt32

        init(_ delivery: OutboxRow) {
            (caseID, entry, copy) = (delivery.caseID, delivery.entry, delivery.copy)
        }
    }

    private struct State {
        var inFlight: Set<Mail> = []
        /// Emails whose attempt failed to start. They are skipped until the next periodic poll.
        var held: Set<Mail> = []
        /// The shard whose turn is next.
        var next = 0
        /// The number of consecutive transport failures.
        var failures = 0
        /// The earliest time at which the next attempt may start.
        var opensAt = NIODeadline.uptimeNanoseconds(0)
        var isPolling = false
        /// True if `wake()` was called during the current poll, so another poll must follow.
        var pollsAgain = false
        var isPollScheduled = false
        var isStopped = false
        var whenIdle: (@Sendable () -> Void)?
    }

    private let shards: [Shard]
    private let clock: SystemClock
    private let eventLoop: any EventLoop
    private let transport: Transport
    /// The time after which an unfinished attempt expires.
    private let tryTime: TimeSpan
    private let state = Mutex(State())

    /// - Parameters:
    ///   - shards: all shards, indexed by shard number.
    ///   - clock: the node's clock.
    ///   - eventLoop: runs the polls.
    ///   - transport: the transport that sends the email.
    ///   - tryTime: the maximum duration of an attempt, including the work before and after
    ///     sending.
    package init(
        _ shards: [Shard],
        clock: SystemClock,
        eventLoop: any EventLoop,
        transport: Transport,
        tryTime: TimeSpan
    ) {
        self.shards = shards
        self.clock = clock
        self.eventLoop = eventLoop
        self.transport = transport
        self.tryTime = tryTime
    }

    /// Stops starting new attempts, and waits for the emails in flight.
    package func stop() async {
        await withCheckedContinuation { waiter in
            let isIdle = state.withLock { state in
                state.isStopped = true
                guard !state.inFlight.isEmpty else { return true }
                state.whenIdle = { waiter.resume() }
                return false
            }
            if isIdle { waiter.resume() }
        }
    }

    // MARK: Looking

    /// Takes the notification of `ShardListener`. Safe to call from any thread.
    package func shardChanged(_ id: ShardID) {
        let shard = shards[Int(id.rawValue)]
        guard hasUnsent(shard) else { return }
        if transport.isAnyDue(shard, at: clock.now()) { wake() } else { schedulePoll() }
    }

    private func hasUnsent(_ shard: Shard) -> Bool { transport.isAnyDue(shard, at: .distantFuture) }

    /// Followers poll too, because they may become the leader.
    private func schedulePoll() {
        guard state.withLock({ !$0.isStopped && !exchange(&$0.isPollScheduled, with: true) })
        else { return }
        eventLoop.scheduleTask(in: Self.pollInterval) { [weak self] in
            guard let self else { return }
            state.withLock { ($0.isPollScheduled, $0.held) = (false, []) }
            wake()
        }
    }

    /// Polls now, and then for as long as an email is unsent. Safe to call from any thread.
    package func wake() {
        let begins = state.withLock { state in
            defer { (state.pollsAgain, state.isPolling) = (state.isPolling, true) }
            return !state.isPolling
        }
        if begins { eventLoop.execute { [self] in poll() } }
    }

    private func poll() { poll(from: state.withLock { $0.next }, at: 0, hasBegun: false) }

    /// Takes one email from each shard in turn, so that a shard with a large backlog does not starve
    /// the others.
    private func poll(from first: Int, at step: Int, hasBegun: Bool) {
        let now = clock.now()
        for step in step..<shards.count {
            let index = (first + step) % shards.count
            let shard = shards[index]
            guard shard.isLeader, transport.isAnyDue(shard, at: now) else { continue }
            guard state.withLock({ mayBegin($0) }) else { return rest() }
            // Read `mailsMax + 1` due emails, because up to `mailsMax` of them may already be in
            // flight and must be skipped.
            return transport.due(shard, at: now, limit: Self.mailsMax + 1) { [self] due in
                let delivery = state.withLock { state in
                    let delivery = due.first {
                        let mail = Mail($0)
                        return !state.isStopped && !state.inFlight.contains(mail)
                            && !state.held.contains(mail)
                    }
                    if let delivery {
                        let earliest = eventLoop.now - Self.burstTime
                        state.opensAt = max(state.opensAt, earliest) + transport.interval
                        state.inFlight.insert(Mail(delivery))
                        state.next = (index + 1) % shards.count
                    }
                    return delivery
                }
                if let delivery { begin(delivery, shard) }
                poll(from: first, at: step + 1, hasBegun: hasBegun || delivery != nil)
            }
        }
        if hasBegun { poll() } else { rest() }
    }

    private func mayBegin(_ state: State) -> Bool {
        let atOnce = state.failures < Self.failuresMax ? Self.mailsMax : 1
        return !state.isStopped && state.inFlight.count < atOnce && state.opensAt <= eventLoop.now
    }

    /// Records whether a delivery attempt failed because the transport is down. Repeated failures
    /// slow sending to one email per `probeTime`, until an attempt succeeds.
    private func note(isClosed: Bool) {
        state.withLock { state in
            if isClosed {
                state.failures += 1
                guard state.failures >= Self.failuresMax else { return }
                state.opensAt = eventLoop.now + Self.probeTime
            } else {
                if state.failures >= Self.failuresMax { state.opensAt = eventLoop.now }
                state.failures = 0
            }
        }
    }

    private func rest() {
        let pollsAgain = state.withLock { state in
            defer { (state.isPolling, state.pollsAgain) = (state.pollsAgain, false) }
            return state.pollsAgain
        }
        if pollsAgain { eventLoop.execute { [self] in poll() } }
        if shards.contains(where: hasUnsent) { schedulePoll() }
    }

    // MARK: Carrying

    private func begin(_ delivery: OutboxRow, _ shard: Shard) {
        let attempt = delivery.tries + 1
        let begin = ShardRequest.beginDelivery(
            delivery.caseID,
            entry: delivery.entry,
            copy: delivery.copy,
            attempt: attempt,
            lasting: tryTime
        )
        let begunAt = eventLoop.now
        shard.propose(begin.command) { [self] outcome in
            // Send the email only if the shard granted this attempt. Otherwise another node may be
            // sending the email, or may have sent it. If the shard granted the attempt but its
            // response was lost, the attempt expires and the shard's leader tries again.
            guard case .success(let result) = outcome,
                begin.outcome(of: result) == .success(.granted)
            else {
                state.withLock { _ = $0.held.insert(Mail(delivery)) }
                return end(delivery)
            }
            transport.send(delivery, of: shard, attempt: attempt, begunAt: begunAt) {
                [self] result, isClosed in
                guard let result else { return end(delivery) }
                note(isClosed: isClosed)
                report(result, of: delivery, shard, triesLeft: Self.reportsMax)
            }
        }
    }

    /// Records the delivery result through the shard's current leader. The command is idempotent.
    private func report(
        _ result: DeliveryResult,
        of delivery: OutboxRow,
        _ shard: Shard,
        triesLeft: Int
    ) {
        shard.propose(.endDelivery(result)) { [self] outcome in
            if case .success = outcome { return end(delivery) }
            guard triesLeft > 1 else { return end(delivery) }
            eventLoop.scheduleTask(in: .milliseconds(Self.reportMilliseconds)) { [self] in
                report(result, of: delivery, shard, triesLeft: triesLeft - 1)
            }
        }
    }

    private func end(_ delivery: OutboxRow) {
        let whenIdle = state.withLock { state -> (@Sendable () -> Void)? in
            state.inFlight.remove(Mail(delivery))
            guard state.inFlight.isEmpty else { return nil }
            defer { state.whenIdle = nil }
            return state.whenIdle
        }
        whenIdle?()
        wake()
    }
}
