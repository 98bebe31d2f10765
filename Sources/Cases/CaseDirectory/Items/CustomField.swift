import CaseAPI
import CaseModel
import Primitives

extension CustomField: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .field,
        plural: "fields",
        countMax: SystemLimits.customFieldsMax
    )

    /// The search's own filters. A field of such a name could not be searched.
    private static let reservedNames = [
        "after", "assignee", "before", "channel", "from", "on", "priority", "queue",
        "status", "tag",
    ]

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try validateName()
        try IDText.checkTitle(displayName, field: "field.display_name")
        let known = state.item(Self.self, named: name)
        kind = kind ?? known?.kind ?? .text
        // The values that cases have would not fit another kind.
        if let known, known.kind != kind {
            throw .invalid(field: "field.kind", reason: "can't be changed: add another field")
        }
        try validateChoices()
        let positionMax = SystemLimits.fieldPositionMax
        guard position <= positionMax else {
            throw .invalid(field: "field.position", reason: "must be at most \(positionMax)")
        }
        if position == 0 {
            let last = state.all(Self.self).map(\.position).max() ?? 0
            position = known?.position ?? min(last + 1, positionMax)
        }
    }

    package func referrer(in state: SystemState) -> String? {
        state.trigger { $0.names(field: name) }
    }

    private func validateName() throws(SystemRefusal) {
        let lowered = name.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
        guard !name.isEmpty,
            lowered.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-_".utf8.contains)
        else { throw .invalid(field: "field.name", reason: "takes a to z, digits, - and _") }
        guard !Self.reservedNames.contains(where: { $0.utf8.elementsEqual(lowered) }) else {
            throw .invalid(field: "field.name", reason: "is a filter of the search")
        }
    }

    private func validateChoices() throws(SystemRefusal) {
        let field = "field.choices"
        guard choices.isEmpty == (kind != .choice) else {
            let reason = choices.isEmpty ? "needs at least one" : "are only for the kind choice"
            throw .invalid(field: field, reason: reason)
        }
        let bytes = choices.flatMap(\.utf8)
        try Validation.size(bytes, max: SystemLimits.choicesBytesMax, field: field)
        for choice in choices {
            try IDText.checkTitle(choice, field: field)
            guard !choice.isEmpty, choice.utf8.first != 0x20, choice.utf8.last != 0x20 else {
                throw .invalid(
                    field: field,
                    reason: "has one that is empty, or has a space around it"
                )
            }
        }
        guard Set(choices.map { Array($0.utf8) }).count == choices.count else {
            throw .invalid(field: field, reason: "has one twice")
        }
    }
}
