import HistoryChecker

/// Models a case as a compare-and-set register: a write to its title succeeds only if the expected
/// version matches.
struct RegisterModel: SequentialModel {
    typealias Step = Operation<Input, Output>

    struct State: Hashable, Sendable {
        var version: UInt64
        var value: String
    }

    enum Input: Hashable, Sendable {
        case write(expected: UInt64, value: String)
        case read
    }

    enum Output: Hashable, Sendable {
        /// The write succeeded and produced this version.
        case written(UInt64)
        case stale(current: UInt64)
        case seen(version: UInt64, value: String)
        /// A refusal that the model does not expect.
        case other(String)
    }

    /// The state of the case when it was created.
    let initial: State

    func next(_ state: State, _ input: Input, _ output: Output?) -> State? {
        switch (input, output) {
        case (.write(let expected, let value), .written(let version)):
            guard expected == state.version, version == state.version + 1 else { return nil }
            return State(version: version, value: value)
        case (.write(let expected, _), .stale(let current)):
            return expected != state.version && current == state.version ? state : nil
        case (.write(let expected, let value), nil):
            return expected == state.version
                ? State(version: state.version + 1, value: value) : state
        case (.read, .seen(let version, let value)):
            return State(version: version, value: value) == state ? state : nil
        case (.read, nil): return state
        default: return nil
        }
    }

    func isIdle(_ input: Input, _ output: Output) -> Bool {
        if case .written = output { false } else { true }
    }

    /// The maximum number of steps in the linearizability search. A history that is still undecided
    /// after that counts as a violation.
    static let stepsMax = 2_000_000

    /// Returns a violation, or nil if the history is linearizable.
    static func violation(
        of id: String,
        _ history: [Step],
        start: State,
        stepsMax: Int = stepsMax
    ) -> Violation? {
        let checker = LinearizabilityChecker(RegisterModel(initial: start), stepsMax: stepsMax)
        return Violation(
            checker.check(history),
            check: "linearizable",
            subject: "case \(id)",
            history
        )
    }
}
