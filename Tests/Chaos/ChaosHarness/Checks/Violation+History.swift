import HistoryChecker

extension Violation {
    /// The number of operations shown around the first one that can't be linearized.
    static let shownMax = 8

    /// Creates a violation from a checker's verdict. Returns nil if the history is linearizable.
    init?<Input, Output>(
        _ verdict: Verdict,
        check: String,
        subject: String,
        _ history: [Operation<Input, Output>],
        describe: (Operation<Input, Output>) -> String = {
            "\($0.input) -> \($0.output.map { "\($0)" } ?? "unknown")"
        }
    ) {
        switch verdict {
        case .linearizable: return nil
        case .undecided(let steps):
            self.init(
                check: check,
                subject: subject,
                message: "\(history.count) operations undecided in \(steps) steps"
            )
        case .violated(let explained):
            let taken = Set(explained)
            let open = history.indices.filter {
                !taken.contains($0) && history[$0].returnedAt != nil
            }
            .sorted { history[$0].invokedAt < history[$1].invokedAt }
            self.init(
                check: check,
                subject: subject,
                message: "no order of the operations explains all answers: "
                    + "\(explained.count) of \(history.count) explained",
                operations: Self.around(open.first, history, describe)
            )
        }
    }

    /// Formats the first operation that can't be linearized, marked with `>`, and the operations
    /// that started just before and after it.
    private static func around<Input, Output>(
        _ position: Int?,
        _ history: [Operation<Input, Output>],
        _ describe: (Operation<Input, Output>) -> String
    ) -> [String] {
        guard let position else { return [] }
        let order = history.indices.sorted { history[$0].invokedAt < history[$1].invokedAt }
        guard let middle = order.firstIndex(of: position) else { return [] }
        let first = max(0, middle - shownMax / 2 - 1)
        let last = min(order.count - 1, first + shownMax)
        return order[first...last].map { index in
            let step = history[index]
            let to = step.returnedAt.map { seconds($0) } ?? "never"
            let mark = index == position ? "> " : "  "
            return "\(mark)\(seconds(step.invokedAt)) to \(to): \(describe(step))"
        }
    }

    /// Formats microseconds as seconds with six decimal places.
    static func seconds(_ microseconds: Int64) -> String {
        let digits = String(microseconds % 1_000_000 + 1_000_000).dropFirst()
        return "\(microseconds / 1_000_000).\(digits)"
    }

    /// Wraps an error of the test harness itself in a `Violation`, so that it is reported like a
    /// failed check.
    static func harness(_ subject: String, _ error: any Error) -> Violation {
        Violation(check: "the harness", subject: subject, message: "\(error)")
    }
}
