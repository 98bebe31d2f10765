/// A number from 0 to 1 with three decimals. It is an integer inside, so that replicas agree.
struct Threshold: Hashable, Sendable, CustomStringConvertible {
    static let form = "a number from 0 to 1 with up to three decimals, as 0.20"

    let thousandths: UInt32

    init(thousandths: UInt32) { self.thousandths = thousandths }

    /// Reads `1`, `0.2`, `.25` or `0,125`; nil for anything else.
    init?(_ text: String) {
        let parts = text.utf8.split(omittingEmptySubsequences: false) { $0 == 0x2E || $0 == 0x2C }
        let decimals = parts.dropFirst().joined()
        let digits = Array(parts[0]) + decimals
        guard parts.count <= 2, parts[0].count <= 1, decimals.count <= 3, !digits.isEmpty,
            digits.allSatisfy({ (0x30...0x39).contains($0) })
        else { return nil }
        thousandths = (digits + repeatElement(0x30, count: 3 - decimals.count))
            .reduce(0) { 10 * $0 + UInt32($1 - 0x30) }
        guard thousandths <= 1_000 else { return nil }
    }

    /// The number with two decimals, or three if it needs them.
    var description: String {
        let decimals = String(1_000 + thousandths % 1_000).dropFirst()
        return "\(thousandths / 1_000).\(decimals.dropLast(decimals.last == "0" ? 1 : 0))"
    }
}
