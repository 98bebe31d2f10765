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

    package func validate(in state: SystemState) throws(SystemRefusal) {
        guard !name.isEmpty else { throw .invalid(field: "reply.name", reason: "is empty") }
        try IDText.checkTitle(name, field: "reply.name")
        try Validation.size(text.utf8, max: SystemLimits.replyBytesMax, field: "reply.text")
    }
}
