import Synchronization

/// Limits the rate of each caller's calls or bytes on this node.
package final class CallRates: Sendable {
    /// The maximum number of tracked callers. When the table is full, idle callers are evicted.
    private static let callersMax = 16_384

    private let burstSeconds: Int64
    /// For each caller, the monotonic time in nanoseconds at which its allowance is fully refilled.
    private let paidUntil = Mutex<[String: Int64]>([:])

    /// A caller may spend `burstSeconds` of its rate at once. The default allows for a page load or
    /// a program's start-up.
    package init(burstSeconds: Int64 = 10) { self.burstSeconds = burstSeconds }

    /// Charges `cost` against a caller's rate of `perSecond`. `now` is the monotonic time in
    /// nanoseconds.
    /// - Returns: nil if the call is allowed, otherwise the milliseconds to wait before retrying.
    package func take(_ caller: String, cost: Int64, perSecond: Int64, now: Int64) -> Int64? {
        let second: Int64 = 1_000_000_000
        return paidUntil.withLock { paidUntil in
            let price = cost * second / perSecond
            let end = max(paidUntil[caller] ?? 0, now) + price
            let wait = end - now - burstSeconds * second
            guard wait <= 0 else { return wait / 1_000_000 + 1 }
            if paidUntil.count >= Self.callersMax, paidUntil[caller] == nil {
                paidUntil = paidUntil.filter { $0.value > now }
                if paidUntil.count >= Self.callersMax { paidUntil.removeAll() }
            }
            paidUntil[caller] = end
            return nil
        }
    }
}
