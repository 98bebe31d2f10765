import CaseModel
import HistoryChecker

/// Converts the coordinator's actions on a case into operations for the linearizability check. The
/// results come from the case's history. The harness did not observe when the actions ran, so each
/// may have happened at any time after `from`.
enum TimerSteps {
    static func steps(_ entries: [ClientEntry], from: Int64) -> [LifecycleModel.Step] {
        var assignee: UserID?
        var steps: [LifecycleModel.Step] = []
        for entry in entries {
            if entry.kind == .assignment, entry.field == "assignee" {
                assignee = entry.newValue.isEmpty ? nil : UserID(entry.newValue)
            }
            guard entry.role == .system, let (input, status) = moves[entry.action] else { continue }
            var step = LifecycleModel.Step(unknown: input, from: from)
            step.output = .accepted(version: entry.version, status: status, assignee: assignee)
            steps.append(step)
        }
        return steps
    }

    private static let moves: [String: (CaseInput, CaseStatus)] = [
        "close_by_timer": (.closeByTimer, .closed), "archive": (.archive, .archived),
    ]
}
