import CaseAPI
import CaseModel
import Primitives

extension CannedReply: DirectoryItem {
    package static let kind = DirectoryKind(
        subject: .reply,
        nameField: "reply.name",
        plural: "replies",
        countMax: SystemLimits.repliesMax,
        editors: [.admin, .supervisor]
    )
    package static var table: WritableKeyPath<SystemState, Table<TextKey, Self>> { \.replyTable }
    package var record: SystemRecord { .reply(self) }

    package func referrer(in state: SystemState) -> String? {
        state.trigger { $0.acknowledgement.hasSameBytes(as: name) }
    }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard !name.isEmpty else { throw .invalid(field: "reply.name", reason: "is empty") }
        try IDText.checkTitle(name, field: "reply.name")
        if let steps { self.steps = try validated(steps, in: state) }
    }

    /// True if putting the reply removes it.
    var isRemoval: Bool { text.isEmpty && steps?.isEmpty != false }

    /// Refuses the steps that could not run on any case.
    private func validated(
        _ given: MacroSteps,
        in state: SystemState
    ) throws(SystemRefusal) -> MacroSteps? {
        var steps = given
        steps.addTags = try Self.tags(steps.addTags, field: "reply.steps.add_tags")
        steps.removeTags = try Self.tags(steps.removeTags, field: "reply.steps.remove_tags")
        guard
            Set(steps.addTags.map(TextKey.init)).isDisjoint(
                with: steps.removeTags.map(TextKey.init)
            )
        else {
            throw .invalid(field: "reply.steps.remove_tags", reason: "has a tag that is also added")
        }
        guard steps.queue.isEmpty || state.queue(QueueID(steps.queue)) != nil else {
            throw .notFound(field: "reply.steps.queue", id: steps.queue)
        }
        guard text.isEmpty || !text.isBlank else {
            throw .invalid(field: "reply.text", reason: "has only spaces")
        }
        guard let status = steps.status else { return steps.isEmpty ? nil : steps }
        guard MacroSteps.statuses.contains(status) else {
            throw .invalid(field: "reply.steps.status", reason: "must be pending or resolved")
        }
        guard steps.queue.isEmpty else {
            throw .invalid(
                field: "reply.steps.status",
                reason: "can't go with a queue, because a transfer makes the case new"
            )
        }
        guard status != .pending || !text.isEmpty else {
            throw .invalid(field: "reply.text", reason: "is required to set a case to pending")
        }
        return steps
    }

    private static func tags(_ tags: [String], field: String) throws(SystemRefusal) -> [String] {
        for tag in tags {
            guard !tag.isBlank else { throw .invalid(field: field, reason: "has an empty tag") }
            try IDText.checkTitle(tag, field: field)
        }
        return tags.sortedOnce
    }
}
