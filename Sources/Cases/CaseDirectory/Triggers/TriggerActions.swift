import CaseAPI
import CaseModel
import Primitives

/// The actions of all triggers that act together on an existing case. The first to set a value wins.
/// Tags are added and removed in the triggers' order, and notes add up. There is at most one email.
package struct TriggerActions: Sendable {
    package var names: [String]
    package var queue: QueueRef?
    package var priority: Priority?
    package var addTags: [String] = []
    package var removeTags: [String] = []
    package var fields: [NamedValue] = []
    package var assignee: UserID?
    package var notes: [String]
    package var alerts: Bool
    package var email: SavedReply?
    package var webhooks: [(webhook: String, trigger: String)]

    /// The actions after a change.
    package init(_ triggers: [Trigger], _ state: SystemState) {
        names = triggers.map(\.name)
        queue = triggers.compactMap { state.queueRef(QueueID($0.queue)) }.first
        priority = triggers.compactMap(\.priority).first
        assignee = triggers.first { !$0.assignee.isEmpty }.map { UserID($0.assignee) }
        notes = triggers.map(\.note).filter { !$0.isEmpty }
        alerts = triggers.contains(where: \.alertSupervisors)
        email = triggers.compactMap { state.item(SavedReply.self, named: $0.savedReply) }.first
        webhooks = triggers.filter { !$0.webhook.isEmpty }.map { ($0.webhook, $0.name) }
        for trigger in triggers {
            let (added, removed) = (trigger.addTags, trigger.removeTags)
            addTags = addTags.filter { !added.contains($0) && !removed.contains($0) } + added
            removeTags =
                removeTags.filter { !added.contains($0) && !removed.contains($0) } + removed
            for field in trigger.fields where !fields.contains(where: { $0.name == field.name }) {
                fields.append(field)
            }
        }
    }

    /// The actions at the end of waits. `ran` are the triggers that have run earlier in this stay.
    ///
    /// Several waits end at once after an outage, or if a trigger includes the cases that are due
    /// already. The customer then gets only the longest wait's email, and never a shorter one's after
    /// it. A case that waits for a third party does not wait for its customer, who gets none.
    package init(due: [Trigger], of record: CaseRecord, ran: [Trigger], _ state: SystemState) {
        self.init(due, state)
        let hours = state.rules(of: record.queue).service.hours
        func end(_ trigger: Trigger) -> Timestamp {
            TriggerWait(trigger).end(from: record.statusSince, hours)
        }
        email = nil
        if case .external? = record.pendingReason { return }
        let senders = (ran + due).filter { !$0.savedReply.isEmpty }
        guard let last = senders.max(by: { end($0) < end($1) }),
            due.contains(where: { $0.id == last.id })
        else { return }
        email = state.item(SavedReply.self, named: last.savedReply)
    }

    /// The actions that are left once `new` has been created with the triggers' values.
    package init(following triggers: [Trigger], _ new: NewCase, _ state: SystemState) {
        self.init(triggers, state)
        (queue, priority, addTags, removeTags, fields) = (nil, nil, [], [], [])
        // The creator's choice wins.
        if new.assignToMe { assignee = nil }
        // An email's saved reply is its acknowledgement, and follows the stricter rules for those.
        let isAnswered = new.channel == .email || new.sendsMessage || !new.acknowledgement.isEmpty
        if isAnswered { email = nil }
    }
}
