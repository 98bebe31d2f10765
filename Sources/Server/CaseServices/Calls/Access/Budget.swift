import HTTP2Server
import Primitives
import ShardRuntime

/// Limits how much of one resource each caller uses on this node.
///
/// A charge goes to the caller, to their network address if they can have new names for the asking,
/// and to all callers together. The last refuses nobody by itself: while it is used up, each caller
/// has a smaller share.
struct Budget: Sendable {
    /// The one whom a charge goes to.
    struct Payer: Sendable {
        var name: String
        /// Nil for somebody whom an admin has added to the directory.
        var network: String?
    }

    /// While all callers together have used up theirs, each has this part of the usual amount.
    static let shareDivisor: Int64 = 8

    private let periodSeconds: Int64
    private let networkFactor: Int64
    private let nodeFactor: Int64?
    private let rates: CallRates

    /// - Parameters:
    ///   - periodSeconds: the time in which a caller's amount is refilled.
    ///   - burstPeriods: how many amounts a caller may use at once.
    ///   - networkFactor: a network address has the amount of this many callers.
    ///   - nodeFactor: all callers together have the amount of this many. Nil for no such limit.
    init(periodSeconds: Int64, burstPeriods: Int64 = 1, networkFactor: Int64, nodeFactor: Int64?) {
        self.periodSeconds = periodSeconds
        self.networkFactor = networkFactor
        self.nodeFactor = nodeFactor
        rates = CallRates(burstSeconds: periodSeconds * burstPeriods)
    }

    /// Charges `cost` against `amount`, which is each caller's for one period, in the same unit. `now`
    /// is the monotonic time in nanoseconds.
    /// - Returns: nil if the payer can afford it, otherwise the milliseconds to wait. Nothing is
    ///   charged then.
    func charge(
        _ cost: Int64,
        to payer: Payer,
        of amount: Int64,
        now: Int64 = Int64(SystemClock.monotonicNanoseconds())
    ) -> Int64? {
        let price = cost * periodSeconds
        var own: [(name: String, perSecond: Int64)] = [(payer.name, amount)]
        // A user's name has no line break, so nobody can pay under these names.
        if let network = payer.network { own.append(("\n" + network, amount * networkFactor)) }
        guard let nodeFactor else { return rates.take(price, from: own, now: now) }
        let all: (name: String, perSecond: Int64) = ("\n\n", amount * nodeFactor)
        guard let wait = rates.take(price, from: own + [all], now: now) else { return nil }
        return rates.take(price * Self.shareDivisor, from: own, now: now).map { min($0, wait) }
    }
}

/// A node's budgets. Each has its own table, so a flood of one kind evicts no debt of another.
struct Budgets: Sendable {
    /// Calls, against the settings `staff-rate` and `requester-rate`.
    let calls = Budget(periodSeconds: 1, burstPeriods: 10, networkFactor: 10, nodeFactor: nil)
    /// Calls of the help center, against `requester-rate`. They are apart from the others, so that
    /// reading never keeps a visitor from writing.
    let reading = Budget(periodSeconds: 1, burstPeriods: 10, networkFactor: 1, nodeFactor: 10)
    /// Chunks of public articles' images, against `requester-rate`. They are apart from `reading`,
    /// so that a page's images never cost a reader the next page.
    let images = Budget(periodSeconds: 1, burstPeriods: 10, networkFactor: 1, nodeFactor: 10)
    /// Customers' requests that may be stored, in KiB, against the setting `requester-budget`.
    let storage = Budget(periodSeconds: 3_600, networkFactor: 3, nodeFactor: 8)
    /// Customers' uploads and agents' images, in KiB. The shards limit all of them together.
    let uploads = Budget(periodSeconds: 3_600, networkFactor: 3, nodeFactor: nil)
}
