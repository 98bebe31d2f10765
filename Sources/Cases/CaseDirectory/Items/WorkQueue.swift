import CaseModel
import Primitives

extension WorkQueue: DirectoryItem {
    package static let kind = DirectoryKind(
        subject: .queue,
        nameField: "queue.id",
        plural: "queues",
        countMax: SystemLimits.queuesMax
    )
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> { \.queueTable }
    package var name: String { id.rawValue }
    package var record: SystemRecord { .queue(self) }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try IDText.check(name, field: "queue.id")
        try IDText.checkTitle(title, field: "queue.title")
        guard state.team(team) != nil else {
            throw .notFound(field: "queue.team", id: team.rawValue)
        }
        recipients = try Validation.contacts(
            recipients,
            max: SystemLimits.recipientsMax,
            field: "queue.recipients"
        )
        for recipient in recipients {
            if let owner = state.queueID(ofRecipient: recipient), owner != id {
                throw .exists(field: "queue.recipients", id: owner.rawValue)
            }
            try state.checkIsNotStaffEmail(recipient, field: "queue.recipients")
        }
        requiredSkills = try Validation.skills(requiredSkills, field: "queue.required_skills")
        guard SystemLimits.offerTimeBounds.contains(offerTime) else {
            throw .invalid(field: "queue.offer_time", reason: "takes 5s to 7d")
        }
        try check(absentTime, field: "queue.absent_time")
        for id in helpers where state.principal(id)?.role != .supervisor {
            guard state.principal(id) != nil else {
                throw .notFound(field: "queue.helpers", id: id.rawValue)
            }
            throw .invalid(field: "queue.helpers", reason: "takes supervisors")
        }
        helpers = helpers.map(\.rawValue).sortedOnce.map { PrincipalID($0) }
    }

    private func check(_ time: TimeSpan, field: String) throws(SystemRefusal) {
        guard SystemLimits.slaTargetBounds.contains(time) else {
            throw .invalid(field: field, reason: "takes 1s to 90d")
        }
    }

    package func referrer(in state: SystemState) -> String? {
        if state.settings.defaultQueue == id { return "setting default-queue" }
        return state.principalTable.first { $0.queues.contains(id) }.map { "principal \($0.id)" }
            ?? state.widgetTable.first { $0.queue == id }.map { "widget \($0.name)" }
            ?? state.trigger { $0.queue.hasSameBytes(as: name) }
            ?? state.replyTable.first { $0.steps?.queue == name }.map { "macro \($0.name)" }
    }
}
