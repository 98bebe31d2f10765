import NIOCore

/// A token bucket with capacity `burst` and refill rate `perSecond`. The caller supplies the
/// current time.
struct RateBudget: Sendable {
    private let burst: Int
    private let perSecond: Int
    private var tokens: Int
    private var refilled: NIODeadline

    init(burst: Int, perSecond: Int, now: NIODeadline) {
        precondition(burst > 0 && perSecond >= 0)
        self.burst = burst
        self.perSecond = perSecond
        tokens = burst
        refilled = now
    }

    /// Returns tokens to the bucket, up to its capacity.
    mutating func refund(_ count: Int) { tokens = min(burst, tokens + count) }

    /// Consumes one token. Returns false if the bucket is empty.
    mutating func take(now: NIODeadline) -> Bool {
        let seconds = (now - refilled).nanoseconds / 1_000_000_000
        if seconds > 0 {
            // Advance `refilled` by whole seconds instead of setting it to `now`, so that the
            // leftover fraction counts toward the next refill.
            let (refill, overflow) = perSecond.multipliedReportingOverflow(by: Int(seconds))
            tokens = overflow ? burst : min(burst, tokens + min(burst, refill))
            refilled = refilled + .seconds(seconds)
        }
        guard tokens > 0 else { return false }
        tokens -= 1
        assert(tokens < burst)
        return true
    }
}
