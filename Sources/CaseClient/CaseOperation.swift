import CaseProtocol

/// One thing to do to a case. What is possible when, and for whom, the server decides.
///
/// Texts have at most 262,144 bytes; see `ExecuteRequest` in Protocol/casecluster/v1/cases.proto.
public struct CaseOperation: Sendable, Hashable {
    /// The action, and whom its text goes to in copy.
    let wire: PBExecuteRequest

    init(_ wire: PBExecuteRequest.OneOf_Action) { self.wire = .with { $0.action = wire } }

    private init(_ wire: PBExecuteRequest) { self.wire = wire }

}

extension CaseOperation {
    /// The same comment, question or solution for others too. Those whom the customer had in copy get it by themselves.
    /// - Parameters:
    ///   - added: mail addresses that get it in copy as well.
    ///   - removed: those that get it no more.
    /// - Returns: the same action, for them too.
    public func inCopy(to added: [String], without removed: [String] = []) -> CaseOperation {
        var wire = wire
        wire.copyTo = added
        wire.without = removed
        return CaseOperation(wire)
    }
}

// The other actions are generated from the table in cases.proto.
extension CaseOperation {
    /// Takes a case from its queue and starts work on it.
    public static let assignToMe = takeOver(from: "")

    /// Accepts the solution without a comment.
    public static let acceptSolution = acceptSolution(saying: "")

    /// Changes the fields that are set in `update`.
    public static func update(_ update: CaseUpdate) -> CaseOperation {
        CaseOperation(.update(update))
    }

    /// Hands it up. `summary` becomes an internal note.
    public static func escalate(
        to target: EscalationTarget,
        reason: String,
        summary: String = ""
    ) -> CaseOperation {
        CaseOperation(
            .escalate(
                .with {
                    $0.reason = reason
                    $0.target = target.wire
                    $0.summary = summary
                }
            )
        )
    }

    /// To whom a case is handed up.
    public enum EscalationTarget: Sendable, Hashable {
        /// Any human of this queue's team.
        case queue(String)
        /// Any human of this team.
        case team(String)
        /// A supervisor.
        case supervisor

        var wire: PBEscalationTarget {
            switch self {
            case .queue(let name): .with { $0.queue = name }
            case .team(let name): .with { $0.team = name }
            case .supervisor: .with { $0.supervisor = true }
            }
        }
    }

}
