/// The formula that chooses a language's plural form, such as `n%10==1 && n%100!=11 ? 0 : 1`.
///
/// Source: the GNU gettext manual, "Additional functions for plural forms".
struct PluralRule: Sendable {
    private typealias Formula = @Sendable (_ count: Int) -> Int
    private typealias Operator = (sign: String, apply: @Sendable (Int, Int) -> Int)

    /// The length limit of a formula, which also limits its nesting. Arabic's has about 100 bytes.
    static let bytesMax = 512
    static let english = PluralRule { $0 == 1 ? 0 : 1 }

    /// The operators that languages use, by rising precedence.
    private static let levels: [[Operator]] = [
        [("||", { $0 != 0 || $1 != 0 ? 1 : 0 })],
        [("&&", { $0 != 0 && $1 != 0 ? 1 : 0 })],
        [("==", { $0 == $1 ? 1 : 0 }), ("!=", { $0 != $1 ? 1 : 0 })],
        [
            ("<=", { $0 <= $1 ? 1 : 0 }), (">=", { $0 >= $1 ? 1 : 0 }),
            ("<", { $0 < $1 ? 1 : 0 }), (">", { $0 > $1 ? 1 : 0 }),
        ],
        [("%", { $1 == 0 ? 0 : $0 % $1 })],
    ]

    private let formula: Formula

    private init(formula: @escaping Formula) { self.formula = formula }

    /// Returns nil if `text` is not a formula.
    init?(_ text: some StringProtocol) {
        var rest = String(text).replacing(" ", with: "")[...]
        guard text.utf8.count <= Self.bytesMax, let formula = Self.choice(&rest), rest.isEmpty
        else { return nil }
        self.formula = formula
    }

    /// Returns the index of the form for a count that is not negative.
    func form(for count: Int) -> Int { formula(count) }

    private static func take(_ sign: String, _ rest: inout Substring) -> Bool {
        guard rest.hasPrefix(sign) else { return false }
        rest.removeFirst(sign.count)
        return true
    }

    private static func choice(_ rest: inout Substring) -> Formula? {
        guard let condition = operation(&rest, level: 0) else { return nil }
        guard take("?", &rest) else { return condition }
        guard let yes = choice(&rest), take(":", &rest), let no = choice(&rest) else { return nil }
        return { condition($0) != 0 ? yes($0) : no($0) }
    }

    private static func operation(_ rest: inout Substring, level: Int) -> Formula? {
        guard level < levels.count else { return operand(&rest) }
        guard var formula = operation(&rest, level: level + 1) else { return nil }
        while let (_, apply) = levels[level].first(where: { take($0.sign, &rest) }) {
            guard let right = operation(&rest, level: level + 1) else { return nil }
            formula = { [left = formula] in apply(left($0), right($0)) }
        }
        return formula
    }

    private static func operand(_ rest: inout Substring) -> Formula? {
        if take("n", &rest) { return { $0 } }
        if take("(", &rest) { return choice(&rest).flatMap { take(")", &rest) ? $0 : nil } }
        let digits = rest.prefix(while: \.isNumber)
        guard let number = Int(digits) else { return nil }
        rest.removeFirst(digits.count)
        return { _ in number }
    }
}
