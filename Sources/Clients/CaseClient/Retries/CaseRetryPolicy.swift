/// Controls retries. A call is retried only while no node can serve it, never after a definite
/// result.
///
/// The backoff doubles from `pauseMin` up to `pauseMax`. Each pause is a random 50% to 100% of the
/// backoff, so that clients of a failed node do not all retry at the same time.
public struct CaseRetryPolicy: Sendable, Hashable {
    /// The maximum number of attempts, including the first. Default: 16, which outlasts an election
    /// of a few seconds. The call's deadline may end the retries sooner.
    public var attemptsMax: Int
    /// The upper bound of the first pause. Default: 20 ms.
    public var pauseMin: Duration
    /// The upper bound of any pause. Default: 1 s.
    public var pauseMax: Duration

    /// Caps the delay that a server can suggest, so that a wrong value cannot hang the client.
    public static let advisedPauseMax: Duration = .seconds(5)

    /// A policy that never retries.
    public static let none = CaseRetryPolicy(attemptsMax: 1)

    /// Creates a retry policy.
    /// - Precondition: `attemptsMax >= 1` and `0 <= pauseMin <= pauseMax`.
    public init(
        attemptsMax: Int = 16,
        pauseMin: Duration = .milliseconds(20),
        pauseMax: Duration = .seconds(1)
    ) {
        precondition(attemptsMax >= 1, "a call has at least one attempt")
        precondition(pauseMin >= .zero && pauseMin <= pauseMax, "pauses don't fall")
        self.attemptsMax = attemptsMax
        self.pauseMin = pauseMin
        self.pauseMax = pauseMax
    }

    /// Returns the pause after a failed attempt.
    ///
    /// - Parameters:
    ///   - attempt: the number of the failed attempt, starting at 1.
    ///   - advised: the minimum delay that the server suggested. It is capped at `advisedPauseMax`.
    ///   - random: the source of the jitter.
    /// - Returns: a pause of at most `pauseMax`, or the suggested delay if that is longer.
    public func pause(
        afterAttempt attempt: Int,
        advised: Duration? = nil,
        random: inout any RandomNumberGenerator & Sendable
    ) -> Duration {
        precondition(attempt >= 1)
        var ceiling = pauseMin
        var doublings = attempt - 1
        while doublings > 0, ceiling < pauseMax {
            ceiling = min(ceiling * 2, pauseMax)
            doublings -= 1
        }
        let half = ceiling / 2
        let jitter = half * Double.random(in: 0...1, using: &random)
        let drawn = min(half + jitter, pauseMax)
        assert(Duration.zero <= drawn && drawn <= pauseMax)
        guard let advised else { return drawn }
        return max(drawn, min(advised, Self.advisedPauseMax))
    }
}
