/// Limits the work that one email may cause.
///
/// Each expensive step pays before it runs, and is skipped if the budget is spent. Prices depend
/// only on the bytes, never on a clock, so every node reads the same email the same way. A unit is
/// about a nanosecond of an optimised build in the step's worst case; `Deploy/Scripts/fuzz costs` checks it.
///
/// `@unchecked Sendable`: only the thread that called `limiting` can reach its budget.
final class WorkBudget: @unchecked Sendable {
    /// The price of one item of work, in units.
    enum Price: Int {
        /// One byte that is copied, hashed or decoded by GMime.
        case copiedByte = 4
        /// One byte of a header field, each time that GMime may rescan it.
        case rescannedByte = 5
        /// One byte that is scanned by a loop of this module.
        case scannedByte = 40
        /// One byte of text that is split into characters, words or lines.
        case splitByte = 300
        /// One HTML tag, or another small item.
        case tag = 1_000
        /// One header line of a part.
        case headerLine = 4_000
        /// One MIME part.
        case part = 20_000
        /// One charset converter, which the C library may have to load from disk.
        case converter = 150_000
    }

    /// The budget is ambient, so that the charset decoder can pay without each caller passing it on.
    @TaskLocal private static var current: WorkBudget?

    private var unitsLeft: Int

    private init(units: Int) { unitsLeft = units }

    /// Runs `work` with a budget of its own.
    static func limiting<Value>(to units: Int, _ work: () -> Value) -> Value {
        $current.withValue(WorkBudget(units: units), operation: work)
    }

    /// Pays for `count` items. Returns false if the caller must skip them. Always true outside
    /// `limiting`.
    static func pay(_ price: Price, times count: Int = 1) -> Bool {
        guard let budget = current else { return true }
        if budget.unitsLeft >= 0 { budget.unitsLeft -= price.rawValue * count }
        return budget.unitsLeft >= 0
    }

    /// Whether a step has been skipped.
    static var isSpent: Bool { current.map { $0.unitsLeft < 0 } ?? false }
}
