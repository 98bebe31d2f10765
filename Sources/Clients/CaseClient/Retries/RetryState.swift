import CaseAPI
import NIOCore

/// The retry state of a call. It is a value type, so its rules can be tested in isolation.
struct RetryState {
    let retry: CaseRetryPolicy
    let ends: NIODeadline
    /// The number of attempts started.
    var attempts = 0
    /// True after a failed attempt. The client then stops contacting the leader directly and lets
    /// another node forward the call. That node learns of a new leader sooner, and may reach a
    /// leader that the client cannot.
    var hasLostLeader = false
    var isSlow = false
    /// True if the call changes nothing, so that its outcome is never unknown.
    var isRead = false
    /// When to stop trying nodes that refuse connections. Nil once a connection has succeeded or
    /// was only slow, as to a busy or distant node.
    var givesUp: NIODeadline?
    /// True if an earlier attempt may have taken effect, or still may.
    private(set) var isOpen = false
    /// The last response of a server, if it told the caller to wait.
    private var limit: CaseClientError?
    private var bucketFailures = 0

    init(retry: CaseRetryPolicy, ends: NIODeadline) {
        self.retry = retry
        self.ends = ends
    }

    /// Limits how often the attempt timeout doubles, to avoid overflow. At this limit, the timeout
    /// far exceeds any deadline.
    private static let doublingsMax = 16
    /// Another node may reach the object storage. But a node has retried it before it reports a
    /// failure, so more attempts would only keep the caller waiting.
    private static let bucketFailuresMax = 2

    /// Returns the timeout of the current attempt.
    func timeout(_ first: Duration) -> TimeAmount {
        precondition(attempts >= 1, "no attempt was begun")
        return TimeAmount(first * (1 << min(attempts - 1, Self.doublingsMax)))
    }

    /// Records a failed attempt and determines whether it may have taken effect. An error from the
    /// server says so itself. If a request was sent but got no response, its outcome is unknown.
    mutating func note(
        _ failure: CaseClientError,
        isNeverSent: Bool = false
    ) -> CaseClientError {
        var failure = failure
        if !isNeverSent || failure.code == .deadlineExceeded { givesUp = nil }
        if failure.kindName.isEmpty, Self.isSilence(failure.code) {
            failure.outcomeUnknown = !isNeverSent
        }
        if failure.outcomeUnknown { isOpen = true }
        let isOfBucket = failure.kind == .bucketUnavailable
        if isOfBucket { bucketFailures += 1 }
        if failure.code != .deadlineExceeded {
            limit = failure.code == .resourceExhausted || isOfBucket ? failure : nil
        }
        return failure
    }

    /// Returns the leader's address if the failure is a redirect to another node.
    func hop(after failure: CaseClientError) -> String? {
        guard !failure.refused, !failure.outcomeUnknown, attempts < retry.attemptsMax else {
            return nil
        }
        return failure.leader
    }

    /// Returns true only for transient failures. Refusals, invalid requests and permission errors
    /// are not retried.
    func mayRetry(after failure: CaseClientError) -> Bool {
        guard !failure.refused, attempts < retry.attemptsMax, givesUp.map({ $0 > .now() }) ?? true
        else { return false }
        guard bucketFailures < Self.bucketFailuresMax else { return false }
        switch failure.code {
        case .unavailable, .deadlineExceeded: return true
        case .resourceExhausted: return failure.retryAfter != nil  // The server suggested a retry.
        default: return false
        }
    }

    /// Returns the call's final error. The outcome is reported as unknown if any attempt may have
    /// taken effect.
    ///
    /// However, if the server refused the last attempt, the call has definitely failed. If an
    /// earlier attempt had succeeded, the server would have recognized the idempotency key and
    /// returned that success again.
    ///
    /// A read that spent its time waiting for a rate limit or the object storage reports that,
    /// also if the deadline cut its last attempt short.
    func verdict(_ failure: CaseClientError) -> CaseClientError {
        var failure = isRead && failure.code == .deadlineExceeded ? limit ?? failure : failure
        failure.attempts = attempts
        failure.outcomeUnknown = isOpen && !isRead && !failure.refused
        return failure
    }

    /// Returns true for status codes that do not reveal whether the call took effect.
    private static func isSilence(_ code: CaseClientError.Code) -> Bool {
        switch code {
        case .unavailable, .deadlineExceeded, .cancelled, .internal, .unknown, .dataLoss: true
        default: false
        }
    }
}
