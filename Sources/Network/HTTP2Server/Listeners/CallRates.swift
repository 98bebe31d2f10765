import Synchronization

/// Limits the rate of each caller's calls or bytes on this node, with a token bucket for each.
package final class CallRates: Sendable {
    /// The maximum number of tracked callers, whose table then takes about 1 MB.
    package static let callersMax = 32_768

    private let burstSeconds: Int64
    /// For each caller, the monotonic time in nanoseconds at which its allowance is fully refilled.
    /// The key is the name's hash, which has a secret seed, so a long name takes no memory.
    private let paidUntil = Mutex<[Int: Int64]>([:])

    /// A caller may spend `burstSeconds` of its rate at once. The default allows for a page load or
    /// a program's start-up.
    package init(burstSeconds: Int64 = 10) { self.burstSeconds = burstSeconds }

    /// The number of tracked callers.
    package var count: Int { paidUntil.withLock { $0.count } }

    /// Charges `cost` against a caller's rate of `perSecond`. `now` is the monotonic time in
    /// nanoseconds.
    /// - Returns: nil if the call is allowed, otherwise the milliseconds to wait before retrying.
    package func take(_ caller: String, cost: Int64, perSecond: Int64, now: Int64) -> Int64? {
        take(cost, from: [(caller, perSecond)], now: now)
    }

    /// Charges `cost` to all of these callers, or to none if one of them must wait.
    package func take(
        _ cost: Int64,
        from callers: [(name: String, perSecond: Int64)],
        now: Int64
    ) -> Int64? {
        let second: Int64 = 1_000_000_000
        return paidUntil.withLock { paidUntil -> Int64? in
            let ends = callers.map { caller -> (key: Int, end: Int64) in
                let key = caller.name.hashValue
                let price = cost * second / caller.perSecond
                return (key, max(paidUntil[key] ?? 0, now) + price)
            }
            let latest = ends.reduce(now) { max($0, $1.end) }
            let wait = latest - now - burstSeconds * second
            guard wait <= 0 else { return wait / 1_000_000 + 1 }
            if paidUntil.count + ends.count > Self.callersMax {
                // Forget the half that owes least, so that a flood of names clears no large debt.
                let debtors = paidUntil.sorted { $0.value > $1.value }.prefix(Self.callersMax / 2)
                paidUntil = Dictionary(uniqueKeysWithValues: debtors.map { ($0.key, $0.value) })
            }
            for (key, end) in ends { paidUntil[key] = end }
            return nil
        }
    }
}
