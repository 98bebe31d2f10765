import CaseAPI
import CaseModel
import Primitives

extension SavedReply: RenamableItem {
    package static let directoryKind = DirectoryKind(
        subject: .savedReply,
        plural: "saved replies",
        countMax: SystemLimits.repliesMax,
        editors: [.admin, .supervisor]
    )

    package func referrer(in state: SystemState) -> String? {
        state.trigger { $0.savedReply.hasSameBytes(as: name) }
    }

    package func references(renamedTo newName: String, in state: SystemState) -> [SystemRecord] {
        state.triggerRows(with: \.savedReply, name, renamedTo: newName)
    }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard !name.isEmpty else { throw .invalid(field: "saved_reply.name", reason: "is empty") }
        try IDText.checkTitle(name, field: "saved_reply.name")
        guard !text.isEmpty || !steps.isEmpty else {
            throw .invalid(
                field: "saved_reply.text",
                reason: "is required, unless the reply is a macro"
            )
        }
        if text.isEmpty, let trigger = referrer(in: state) {
            throw .invalid(
                field: "saved_reply.text",
                reason: "is required, because \(trigger) sends it"
            )
        }
        if !steps.isEmpty { try validateSteps(in: state) }
    }

    /// Refuses the steps that could not run on any case.
    private mutating func validateSteps(in state: SystemState) throws(SystemRefusal) {
        addTags = try Self.tags(addTags, field: "saved_reply.add_tags")
        removeTags = try Self.tags(removeTags, field: "saved_reply.remove_tags")
        guard Set(addTags.map(TextKey.init)).isDisjoint(with: removeTags.map(TextKey.init)) else {
            throw .invalid(field: "saved_reply.remove_tags", reason: "has a tag that is also added")
        }
        guard queue.isEmpty || state.queue(QueueID(queue)) != nil else {
            throw .unknown("queue", field: "saved_reply.queue")
        }
        guard text.isEmpty || !text.isBlank else {
            throw .invalid(field: "saved_reply.text", reason: "has only spaces")
        }
        guard let status else { return }
        guard MacroSteps.statuses.contains(status) else {
            throw .invalid(field: "saved_reply.status", reason: "must be pending or resolved")
        }
        guard queue.isEmpty else {
            throw .invalid(
                field: "saved_reply.status",
                reason: "can't go with a queue, because a transfer makes the case new"
            )
        }
        guard status != .pending || !text.isEmpty else {
            throw .invalid(
                field: "saved_reply.text",
                reason: "is required to set a case to pending"
            )
        }
    }

    private static func tags(_ tags: [String], field: String) throws(SystemRefusal) -> [String] {
        for tag in tags {
            guard !tag.isBlank else { throw .invalid(field: field, reason: "has an empty tag") }
            try IDText.checkTitle(tag, field: field)
        }
        return tags.sortedOnce
    }
}
