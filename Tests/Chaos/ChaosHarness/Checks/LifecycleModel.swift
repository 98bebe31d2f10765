import CaseModel
import CaseServices
import HistoryChecker
import Primitives

/// Models one case as clients see it, using the rules of `CaseHistoryModel`. Refusals are compared
/// only by their error kind in the protocol.
struct LifecycleModel: SequentialModel {
    typealias Step = Operation<CaseInput, Output>

    enum Output: Hashable, Sendable {
        case accepted(version: UInt64, status: CaseStatus, assignee: UserID?)
        /// A refusal with its error kind, such as `wrong-status` or `not-assignee`.
        case refused(String)
        case seen(CaseView)
    }

    private let rules: CaseHistoryModel

    init(_ id: CaseID) { rules = CaseHistoryModel(id) }

    var initial: CaseHistoryModel.State { rules.initial }

    func next(
        _ state: CaseHistoryModel.State,
        _ input: CaseInput,
        _ output: Output?
    ) -> CaseHistoryModel.State? {
        switch output {
        case nil: return rules.next(state, input, nil)
        case .seen(let view): return rules.next(state, input, .seen(view))
        case .accepted(let version, let status, let assignee):
            return rules.next(
                state,
                input,
                .accepted(version: version, status: status, assignee: assignee)
            )
        case .refused(let kind):
            guard let refusal = rules.refusal(state, input), WireError(refusal).detail.kind == kind
            else { return nil }
            return state
        }
    }

    func isIdle(_ input: CaseInput, _ output: Output) -> Bool {
        if case .accepted = output { false } else { true }
    }

    /// The maximum number of steps in the linearizability search. A history that is still undecided
    /// after that counts as a violation.
    static let stepsMax = 1_000_000

    /// Returns a violation, or nil if the history is linearizable.
    static func violation(of id: CaseID, _ history: [Step]) -> Violation? {
        let checker = LinearizabilityChecker(LifecycleModel(id), stepsMax: stepsMax)
        return Violation(
            checker.check(history),
            check: "linearizable",
            subject: "case \(id)",
            history
        ) { describe($0) }
    }

    /// Describes a step briefly. A command is shortened to its action, actor and expected version.
    static func describe(_ step: Step) -> String {
        let input: String
        switch step.input {
        case .command(let command):
            let version = command.expectedVersion.map { " at version \($0)" } ?? ""
            input = "\(command.action.name) by \(command.actor.id)\(version)"
        default: input = "\(step.input)"
        }
        return input + " -> " + (step.output.map { "\($0)" } ?? "unknown")
    }
}
