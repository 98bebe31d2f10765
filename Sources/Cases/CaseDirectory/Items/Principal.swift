import CaseModel
import Primitives

extension DirectoryEntry: DirectoryItem {
    package static let kind = DirectoryKind(
        subject: .principal,
        nameField: "principal.name",
        plural: "principals",
        countMax: SystemLimits.principalsMax
    )
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> {
        \.principalTable
    }
    package var name: String { id.rawValue }
    package var record: SystemRecord { .principal(self) }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try state.checkPrincipalID(id, field: "principal.name")
        try IDText.checkTitle(title, field: "principal.title")
        guard role != .system else {
            throw .invalid(field: "principal.role", reason: "is the coordinator's own")
        }
        for (field, isAllowed) in [
            ("principal.teams", teams.isEmpty || role.hasTeams),
            ("principal.queues", queues.isEmpty || role == .aiAgent),
            ("principal.contacts", contacts.isEmpty || role == .requester),
            ("principal.skills", skills.isEmpty || role.mayOwn),
            ("principal.case_maximum", caseMaximum == 0 || role.mayOwn),
        ] where !isAllowed {
            throw .invalid(field: field, reason: "does not go with the role \(role)")
        }
        guard caseMaximum <= SystemLimits.caseMaximumMax else {
            throw .invalid(
                field: "principal.case_maximum",
                reason: "takes 0 to \(SystemLimits.caseMaximumMax)"
            )
        }
        teams = try state.references(
            teams.map(\.rawValue),
            to: TeamRecord.self,
            max: SystemLimits.teamsPerPrincipalMax,
            field: "principal.teams"
        ).map { TeamID($0) }
        queues = try state.references(
            queues.map(\.rawValue),
            to: WorkQueue.self,
            max: SystemLimits.queuesPerPrincipalMax,
            field: "principal.queues"
        ).map { QueueID($0) }
        skills = try Validation.skills(skills, field: "principal.skills")
        contacts = try Validation.contacts(
            contacts,
            max: SystemLimits.contactsMax,
            field: "principal.contacts"
        )
        for contact in contacts {
            if let owner = state.principalID(ofContact: contact), owner != id {
                throw .exists(field: "principal.contacts", id: owner.rawValue)
            }
        }
    }
}
