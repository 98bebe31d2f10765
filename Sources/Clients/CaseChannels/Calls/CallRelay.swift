import CaseClient
import Foundation
import Hummingbird
import Logging
import Synchronization

/// Takes call events to the cluster, and keeps them in memory for as long as it has no quorum.
///
/// A phone system waits for our response before it lets the phone ring, and never sends an event
/// again. So a request waits only briefly for the outcome, and the relay does the retrying.
final class CallRelay: Sendable {
    static let waitingMax = 1_000
    /// The memory for waiting voicemail. It holds an hour of telephone audio.
    private static let waitingBytesMax = 64 << 20
    /// The events of one customer share a lane and keep their order, so that a call back finds the
    /// missed call. Other customers' events go beside them.
    private static let lanes = 16
    private static let pause = Duration.milliseconds(200)
    /// The time that waiting events get in a graceful shutdown.
    private static let shutdownTimeout = Duration.seconds(2)
    private static let trustedTokensMax = 64

    private typealias Outcome = Result<SubmitResponse, CaseClientError>

    /// The waiting events of one kind of sender.
    private struct Backlog {
        var count = 0
        var bytes = 0
        /// The task of each lane's last event.
        var tails = [Task<Void, Never>?](repeating: nil, count: CallRelay.lanes)
    }

    private struct State {
        /// Events whose token the cluster could not check have a backlog of their own, so that
        /// strangers can't fill the phone system's.
        var backlogs = [true: Backlog(), false: Backlog()]
        var trustedTokens: Set<String> = []
        var isStopped = false

        var count: Int { backlogs.values.reduce(0) { $0 + $1.count } }
    }

    let log = CallLog()
    let client: CaseClient
    private let logger: Logger
    private let state = Mutex(State())

    /// `client` is the relay's own, so that no flood of visitors delays a call.
    init(client: CaseClient, logger: Logger) {
        self.client = client
        self.logger = logger
    }

    /// True if the cluster accepted the token when it was last asked.
    func trusts(_ token: String) -> Bool { state.withLock { $0.trustedTokens.contains(token) } }

    func setTrust(in token: String, _ isTrusted: Bool) {
        state.withLock { state in
            state.trustedTokens.remove(token)
            guard isTrusted else { return }
            if state.trustedTokens.count >= Self.trustedTokensMax { state.trustedTokens = [] }
            state.trustedTokens.insert(token)
        }
    }

    /// Queues an event, and waits until the cluster has stored it or `deadline` has passed.
    /// - Returns: nil if the event still waits.
    /// - Throws: the cluster's refusal, if it comes in time, or 503 if too many events wait.
    func send(
        _ event: CallEvent,
        token: String,
        at now: Date,
        waitingUntil deadline: ContinuousClock.Instant
    ) async throws -> SubmitResponse? {
        let record = try event.record(receivedAt: now)
        let voicemail = event.voicemail.map { Array($0.content.readableBytesView) } ?? []
        let (isTrusted, line) = (trusts(token), log.add(event, at: now, .waiting))
        let lane = Int(event.customerKey.hashValue.magnitude % UInt(Self.lanes))
        let (outcomes, done) = AsyncStream.makeStream(of: Outcome.self)
        let isQueued = state.withLock { state in
            guard var backlog = state.backlogs[isTrusted], backlog.count < Self.waitingMax,
                backlog.bytes + voicemail.count <= Self.waitingBytesMax
            else { return false }
            backlog.count += 1
            backlog.bytes += voicemail.count
            backlog.tails[lane] = Task { [previous = backlog.tails[lane]] in
                await previous?.value
                if let outcome = await deliver(record, voicemail, token, line) {
                    done.yield(outcome)
                }
                done.finish()
                self.state.withLock {
                    $0.backlogs[isTrusted]?.count -= 1
                    $0.backlogs[isTrusted]?.bytes -= voicemail.count
                }
            }
            state.backlogs[isTrusted] = backlog
            return true
        }
        guard isQueued else {
            let reason = "too many call events wait for the cluster: try another node"
            log.settle(line, as: .refused(reason))
            throw HTTPError(.serviceUnavailable, message: reason)
        }
        let timer = Task {
            try await Task.sleep(until: deadline)
            done.finish()
        }
        defer { timer.cancel() }
        for await outcome in outcomes { return try outcome.get() }
        return nil
    }

    /// Submits a record until the cluster has stored or refused it. Returns nil at shutdown.
    /// Repeating is safe, because a repeated event changes nothing.
    private func deliver(
        _ record: [UInt8],
        _ voicemail: [UInt8],
        _ token: String,
        _ line: Int
    ) async -> Outcome? {
        while !state.withLock({ $0.isStopped }) {
            do throws(CaseClientError) {
                let response = try await client.intake.submit(
                    .call(record),
                    voicemail: voicemail,
                    options: CaseCallOptions(token: token)
                )
                log.settle(
                    line,
                    as: response.id.map { .filed($0, response.number) } ?? .ignored
                )
                return .success(response)
            } catch {
                guard error.mayPass else {
                    log.settle(line, as: .refused(error.message))
                    if error.code != .unauthenticated {
                        logger.warning(
                            "a call event was refused",
                            metadata: ["reason": "\(error.kindName)"]
                        )
                    }
                    return .failure(error)
                }
            }
            // Nothing cancels this task, so the sleep does not throw.
            try? await Task.sleep(for: Self.pause)
        }
        return nil
    }

    func shutdown() async {
        let deadline = ContinuousClock.now + Self.shutdownTimeout
        while state.withLock({ $0.count }) > 0, ContinuousClock.now < deadline, !Task.isCancelled {
            // The sleep throws only on cancellation, which ends this loop.
            try? await Task.sleep(for: Self.pause)
        }
        let lost = state.withLock { state in
            state.isStopped = true
            return state.count
        }
        if lost > 0 {
            logger.error(
                "call events are lost: the cluster did not take them",
                metadata: ["count": "\(lost)"]
            )
        }
        await client.shutdown()
    }
}

extension CaseClientError {
    /// True if the same call may succeed later.
    var mayPass: Bool {
        outcomeUnknown
            || [.unavailable, .deadlineExceeded, .resourceExhausted, .cancelled].contains(code)
    }
}
