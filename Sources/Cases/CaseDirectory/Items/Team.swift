import CaseModel
import Primitives

extension TeamRecord: DirectoryItem {
    package static let kind = DirectoryKind(
        subject: .team,
        nameField: "team.id",
        plural: "teams",
        countMax: SystemLimits.teamsMax
    )
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> { \.teamTable }
    package var name: String { id.rawValue }
    package var record: SystemRecord { .team(self) }

    package func validate(in state: SystemState) throws(SystemRefusal) {
        try IDText.check(name, field: "team.id")
        try IDText.checkTitle(title, field: "team.title")
    }

    package func referrer(in state: SystemState) -> String? {
        state.queueTable.first { $0.team == id }.map { "queue \($0.id)" }
            ?? state.principalTable.first { $0.teams.contains(id) }.map { "principal \($0.id)" }
    }
}
