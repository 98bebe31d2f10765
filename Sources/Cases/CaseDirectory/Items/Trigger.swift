import CaseAPI
import CaseModel
import Primitives

extension Trigger: RenamableItem {
    package static let directoryKind = DirectoryKind(
        subject: .trigger,
        plural: "triggers",
        countMax: countMax,
        editors: [.admin, .supervisor]
    )

    package static let countMax = 200
    /// The one trigger that a new cluster has. SpamAssassin sets this header, and
    /// other filters imitate it.
    static let spamFilter = Trigger(
        name: "Spam filter",
        position: 1,
        header: "X-Spam-Flag",
        headerValue: "YES",
        trash: true
    )
    /// The encoded size of one trigger. It lets the whole list fit into one response.
    static let bytesMax = 8_192

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try Self.checkText(name, field: "trigger.name")
        try validateConditions()
        try validateActions(in: state)
        try Validation.size(encodedBytes, max: Self.bytesMax, field: "trigger")
    }

    /// Checks the conditions, and puts them into canonical form.
    package mutating func validateConditions() throws(SystemRefusal) {
        from = try Self.parties(from, field: "trigger.from")
        to = try Self.parties(to, field: "trigger.to")
        channels = CaseChannel.allCases.filter(channels.contains)
        for (field, texts) in [("trigger.words", words), ("trigger.companies", companies)] {
            for text in texts { try Self.checkText(text, field: field) }
        }
        guard header.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != 0x3A }) else {
            throw .invalid(field: "trigger.header", reason: "takes a name such as X-Spam-Flag")
        }
        if !headerValue.isEmpty {
            let field = "trigger.header_value"
            try Self.checkText(headerValue, field: field)
            guard !header.isEmpty else {
                throw .invalid(field: "trigger.header", reason: "is required with a value")
            }
        }
        guard hasCondition else {
            throw .invalid(field: "trigger.conditions", reason: "needs at least one")
        }
    }

    private mutating func validateActions(in state: SystemState) throws(SystemRefusal) {
        guard hasAction else {
            throw .invalid(field: "trigger.actions", reason: "needs at least one")
        }
        guard queue.isEmpty || state.queue(QueueID(queue)) != nil else {
            throw .unknown("queue", field: "trigger.queue")
        }
        for tag in addTags { try Self.checkText(tag, field: "trigger.add_tags") }
        addTags = addTags.sortedOnce
        let names = try state.references(
            fields.map(\.name),
            to: CustomField.self,
            field: "trigger.fields"
        )
        guard names.count == fields.count else {
            throw .invalid(field: "trigger.fields", reason: "names one twice")
        }
        for field in fields { try Self.checkText(field.value, field: "trigger.fields") }
        guard !acknowledgement.isEmpty else { return }
        let field = "trigger.acknowledgement"
        guard !noAcknowledgement else {
            throw .invalid(field: field, reason: "can't be both sent and withheld")
        }
        guard let reply = state.item(SavedReply.self, named: acknowledgement) else {
            throw .unknown("saved reply", field: field)
        }
        guard !reply.text.isEmpty else {
            throw .invalid(field: field, reason: "takes a saved reply that has a text")
        }
    }

    private static func checkText(_ text: String, field: String) throws(SystemRefusal) {
        guard text.utf8.contains(where: { $0 != 0x20 }) else {
            throw .invalid(field: field, reason: "is empty")
        }
        try IDText.checkTitle(text, field: field)
    }

    /// Returns addresses, domains, numbers and widgets in the spelling of `TriggerInput`.
    private static func parties(_ texts: [String], field: String) throws(SystemRefusal) -> [String]
    {
        try texts.map { text throws(SystemRefusal) in
            // A wildcard is a valid part of an address, but would never match what its author means.
            if !text.utf8.contains(0x2A), let uri = ContactURI.normalized(text) {
                return TriggerInput.party(uri)
            }
            let domain = String(decoding: text.utf8.drop { $0 == 0x40 }, as: UTF8.self)
            guard domain.utf8.contains(0x2E),
                !domain.utf8.contains(where: "@*,:/ ".utf8.contains),
                let uri = ContactURI.mail("a@" + domain)
            else {
                throw .invalid(
                    field: field,
                    reason:
                        "takes email addresses, domains, numbers as +4681234567, and widget:name"
                )
            }
            return String(decoding: TriggerInput.party(uri).utf8.dropFirst(2), as: UTF8.self)
        }.sortedOnce
    }
}

extension SystemState {
    /// All triggers, in the order in which they run. Their positions are 1, 2, 3 and so on.
    package var triggers: [Trigger] { triggerTable.sorted.sorted { $0.position < $1.position } }

    /// Names a trigger that meets the condition, as the referrer of an item.
    func trigger(where condition: (Trigger) -> Bool) -> String? {
        triggerTable.first(where: condition).map { "trigger \($0.name)" }
    }

    /// Puts a trigger at its position, and moves the others aside.
    mutating func place(_ trigger: Trigger) throws(SystemRefusal) -> String {
        var trigger = trigger
        var list = triggers.filter { !$0.name.hasSameBytes(as: trigger.name) }
        let last = UInt32(list.count + 1)
        let present = item(Trigger.self, named: trigger.name)?.position ?? last
        trigger.position = trigger.position == 0 ? present : min(trigger.position, last)
        let name = try put(trigger)
        list.insert(trigger, at: Int(trigger.position) - 1)
        renumber(list)
        return name
    }

    mutating func removeTrigger(named name: String) throws(SystemRefusal) -> String {
        let name = try remove(Trigger.self, named: name)
        renumber(triggers)
        return name
    }

    private mutating func renumber(_ list: [Trigger]) {
        for (position, var trigger) in zip(UInt32(1)..., list) where trigger.position != position {
            trigger.position = position
            store(trigger.record)
        }
    }
}
