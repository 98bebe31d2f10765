import CaseModel
import Primitives

extension TeamRecord: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .team,
        plural: "teams",
        countMax: SystemLimits.teamsMax
    )
    package var name: String { id.rawValue }

    package func validate(in state: SystemState) throws(SystemRefusal) {
        try IDText.check(name, field: "team.name")
        try IDText.checkTitle(title, field: "team.display_name")
    }

    package func referrer(in state: SystemState) -> String? {
        state.queueTable.first { $0.team == id }.map { "queue \($0.id)" }
            ?? state.userTable.first { $0.teams.contains(id) }.map { "user \($0.id)" }
    }
}
