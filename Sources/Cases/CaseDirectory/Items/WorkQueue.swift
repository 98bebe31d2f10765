import CaseModel
import Primitives

extension WorkQueue: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .queue,
        plural: "queues",
        countMax: SystemLimits.queuesMax
    )
    package var name: String { id.rawValue }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try IDText.check(name, field: "queue.name")
        try IDText.checkTitle(title, field: "queue.display_name")
        guard state.team(team) != nil else {
            throw .unknown("team", field: "queue.team")
        }
        recipients = try Validation.contacts(
            recipients,
            max: SystemLimits.recipientsMax,
            field: "queue.addresses"
        )
        for recipient in recipients {
            if let assignee = state.queueID(ofRecipient: recipient), assignee != id {
                throw .exists(field: "queue.addresses", id: assignee.rawValue)
            }
            try state.checkIsNotStaffEmail(recipient, field: "queue.addresses")
        }
        requiredSkills = try Validation.skills(requiredSkills, field: "queue.skills")
        guard SystemLimits.acceptTimeoutBounds.contains(acceptTimeout) else {
            throw .invalid(field: "queue.accept_timeout", reason: "takes 5s to 7d")
        }
        try check(unassignAfter, field: "queue.unassign_after")
        for id in supervisors where state.user(id)?.role != .supervisor {
            guard state.user(id) != nil else {
                throw .unknown("user", field: "queue.supervisors")
            }
            throw .invalid(field: "queue.supervisors", reason: "takes supervisors")
        }
        supervisors = supervisors.map(\.rawValue).sortedOnce.map { UserID($0) }
    }

    private func check(_ time: TimeSpan, field: String) throws(SystemRefusal) {
        guard SystemLimits.slaTargetBounds.contains(time) else {
            throw .invalid(field: field, reason: "takes 1s to 90d")
        }
    }

    package func referrer(in state: SystemState) -> String? {
        if state.settings.defaultQueue == id { return "setting default-queue" }
        return state.userTable.first { $0.queues.contains(id) }.map { "user \($0.id)" }
            ?? state.widgetTable.first { $0.queue == id }.map { "widget \($0.name)" }
            ?? state.trigger { $0.names(queue: name) }
            ?? state.savedReplyTable.first { $0.queue.hasSameBytes(as: name) }.map {
                "macro \($0.name)"
            }
    }
}
