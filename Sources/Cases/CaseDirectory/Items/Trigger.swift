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
        when: .created,
        header: "X-Spam-Flag",
        headerValue: "YES",
        trash: true
    )
    /// The encoded size of one trigger. It lets the whole list fit into one response.
    static let bytesMax = 8_192

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try Self.checkText(name, field: "trigger.name")
        try validateConditions(in: state)
        try validateActions(in: state)
        let known = state.item(Self.self, named: name)
        id = known?.id ?? 0
        if id == 0, runsOn == .timeInStatus { id = state.meta.directoryVersion + 1 }
        activeSince = state.meta.now
        if let known, known.conditions == conditions, !known.disabled || disabled {
            activeSince = known.activeSince
        }
        if includeDue || runsOn == .created { activeSince = .zero }
        includeDue = false
        try Validation.size(encodedBytes, max: Self.bytesMax, field: "trigger")
    }

    /// The trigger with only what decides whether it acts.
    private var conditions: Trigger {
        var bare = self
        (bare.name, bare.position, bare.disabled) = ("", 0, false)
        (bare.id, bare.activeSince, bare.includeDue) = (0, .zero, false)
        (bare.queue, bare.assignee, bare.savedReply, bare.note, bare.webhook) = ("", "", "", "", "")
        (bare.priority, bare.addTags, bare.removeTags, bare.fields) = (nil, [], [], [])
        (bare.noAcknowledgement, bare.noAIAgent) = (false, false)
        (bare.trash, bare.alertSupervisors) = (false, false)
        return bare
    }

    package func names(queue name: String) -> Bool {
        ([queue] + queues + notQueues).contains(where: name.hasSameBytes)
    }

    package func names(field name: String) -> Bool {
        (fields + fieldValues + notFieldValues).contains { $0.name.hasSameBytes(as: name) }
    }
}

extension SystemState {
    /// All triggers, in the order in which they run. Their positions are 1, 2, 3 and so on.
    package var triggers: [Trigger] { triggerTable.sorted.sorted { $0.position < $1.position } }

    /// Names a trigger that meets the condition, as the referrer of an item.
    func trigger(where condition: (Trigger) -> Bool) -> String? {
        triggerTable.first(where: condition).map { "trigger \($0.name)" }
    }

    /// Returns the rows of the triggers that have `name` at `path`, with `newName` there.
    func triggerRows(
        with path: WritableKeyPath<Trigger, String>,
        _ name: String,
        renamedTo newName: String
    ) -> [SystemRecord] {
        triggerTable.sorted(where: { $0[keyPath: path].hasSameBytes(as: name) }).map {
            var trigger = $0
            trigger[keyPath: path] = newName
            return trigger.record
        }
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
