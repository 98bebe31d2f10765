import Primitives

extension CaseAction {
    /// The action's name in the transition table, the audit log and the protocol. Its raw value is
    /// the action's field number.
    package var name: ActionName {
        if case .create(let new) = self, new.assignToMe { return .createAssigned }
        guard let name = ActionName(rawValue: fieldNumber) else {
            preconditionFailure("action \(fieldNumber) has no ActionName")
        }
        return name
    }
}

extension CaseAction {
    /// The action's texts, each with the field name to report if that text is refused.
    var texts: [(field: TextField, text: String)] {
        switch self {
        case .reply(let message), .automaticReply(let message): [(.text, message.text)]
        case .note(let text), .release(let text): [(.note, text)]
        case .draft(let text), .forward(_, let text, _), .sendLater(let text, _, _):
            [(.text, text)]
        case .decline(let reason), .rejectSolution(let reason), .reopen(let reason),
            .delete(let reason), .erase(let reason), .park(let reason, _),
            .transferToQueue(_, let reason), .transferToAgent(_, let reason),
            .reassign(_, let reason), .assign(_, let reason):
            [(.reason, reason)]
        case .escalate(let reason, _, let summary): [(.reason, reason), (.summary, summary)]
        case .requestInfo(let question): [(.question, question)]
        case .waitOnThirdParty(let party, let reason): [(.party, party), (.reason, reason)]
        case .resolve(let note, let message): [(.note, note), (.message, message)]
        case .close(let notes): [(.notes, notes)]
        case .attachInteraction(_, let text): [(.text, text)]
        case .rate(let survey): [(.text, survey.text)]
        case .deliveryFailed(let report): [(.reason, report.failure)]
        case .acceptSolution(let words): [(.text, words)]
        default: []
        }
    }

    /// Whether the action has non-blank text in `field`.
    func carries(_ field: TextField) -> Bool {
        texts.contains { $0.field == field && !$0.text.isBlank }
    }

    /// The reason given for the action, or an empty string.
    var reason: String { texts.first { $0.field == .reason }?.text ?? "" }
}

extension Array {
    /// Returns the array without consecutive duplicates.
    func withoutNeighbours(_ areEqual: (Element, Element) -> Bool) -> [Element] {
        var kept: [Element] = []
        for element in self {
            if let last = kept.last, areEqual(last, element) { continue }
            kept.append(element)
        }
        return kept
    }
}
