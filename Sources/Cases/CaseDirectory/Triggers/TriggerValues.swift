import CaseAPI
import CaseModel
import Primitives

/// The values of a case that the conditions with "is" and "is not" ask about.
package struct TriggerValues: Equatable, Sendable {
    package var status: CaseStatus
    package var queue: QueueID
    package var assignee: UserID?
    package var priority: Priority
    package var tags: [String]
    package var fields: [NamedValue]
    package var rating: UInt8?

    package init(_ record: CaseRecord) {
        (status, queue, assignee) = (record.status, record.queue, record.assignee)
        (priority, tags, fields) = (record.priority, record.tags, record.fields)
        rating = record.satisfactionRating?.rating
    }

    /// The values that a case is about to be created with. `creator` counts if they take the case.
    package init(_ new: NewCase, by creator: UserID?) {
        assignee = new.assignToMe ? creator : new.formerAssignee?.id
        status = new.assignToMe ? .open : assignee == nil ? .new : .assigned
        (queue, priority, tags, fields) = (new.queue.id, new.priority, new.tags, new.fields)
    }

    /// Rewinds the events of one command. An event does not keep the rating that it replaced, so the
    /// case has none before it.
    package mutating func undo(_ events: [CaseEvent]) {
        for event in events.reversed() {
            switch event {
            case .statusChanged(let from, _, _, _): status = from
            case .queueChanged(let from, _): queue = from
            case .assigneeChanged(let from, _, _): assignee = from
            case .rated: rating = nil
            case .tagChanged(let tag, let added):
                tags.removeAll { $0.hasSameBytes(as: tag) }
                if !added { tags.append(tag) }
            case .fieldChanged(FieldName.priority, let from, _):
                priority = Priority(label: from) ?? priority
            case .fieldChanged(let name, let from, _):
                guard let custom = FieldName.customName(in: name) else { continue }
                fields.removeAll { $0.name.hasSameBytes(as: custom) }
                if !from.isEmpty { fields.append(NamedValue(custom, from)) }
            default: break
            }
        }
    }
}

/// One change of a case, as triggers see it.
package struct TriggerEvent: Sendable {
    /// The moments that the change is, except `updated`, which `events` decide for each trigger.
    package var kinds: Set<TriggerWhen>
    package var events: [CaseEvent]
    /// The new reply or the rating's comment, without quoted history.
    package var text: String
    /// The case as this change left it, whatever has happened since.
    package var values: TriggerValues
    package var at: Timestamp

    package init(
        kinds: Set<TriggerWhen>,
        events: [CaseEvent],
        text: String,
        values: TriggerValues,
        at: Timestamp
    ) {
        (self.kinds, self.events, self.text, self.at) = (kinds, events, text, at)
        self.values = values
        for case .rated(let given) in events { self.values.rating = given.rating }
    }
}

extension Trigger {
    /// True if a value meets a condition "is" and a condition "is not", of which each may be empty.
    static func holds<Value: Equatable>(
        _ wanted: [Value],
        _ unwanted: [Value],
        for value: Value
    ) -> Bool {
        (wanted.isEmpty || wanted.contains(value)) && !unwanted.contains(value)
    }

    /// True if the conditions on a case's values hold.
    package func accepts(_ values: TriggerValues) -> Bool {
        func has(tag: String) -> Bool { values.tags.contains { Self.isSame($0, tag) } }
        func has(field: NamedValue) -> Bool {
            Self.isSame(values.fields.first { $0.name == field.name }?.value ?? "", field.value)
        }
        let assignee = values.assignee?.rawValue ?? Self.unassigned
        guard Self.holds(statuses, notStatuses, for: values.status),
            Self.holds(priorities, notPriorities, for: values.priority),
            Self.holds(queues, notQueues, for: values.queue.rawValue),
            Self.holds(assignees, notAssignees, for: assignee),
            Self.holds(ratings, notRatings, for: UInt32(values.rating ?? 0)),
            tags.isEmpty || tags.contains(where: has(tag:)), !notTags.contains(where: has(tag:))
        else { return false }
        return fieldValues.allSatisfy(has(field:)) && !notFieldValues.contains(where: has(field:))
    }

    /// True if the change is the trigger's moment.
    func isRun(by change: TriggerEvent) -> Bool {
        guard change.at >= activeSince else { return false }
        guard runsOn == .updated else { return change.kinds.contains(runsOn) }
        return change.events.contains { kind(of: $0).map { changes.contains($0) } == true }
    }

    /// A tag or field that the conditions pass over is no change. Otherwise "tagged vip" would act
    /// again with each other tag that such a case gets.
    private func kind(of event: CaseEvent) -> ChangedValue? {
        switch event {
        case .statusChanged(let from, let to, _, _): return from == to ? nil : .status
        case .queueChanged(let from, let to): return from == to.id ? nil : .queue
        case .assigneeChanged(let from, let to, _): return from == to ? nil : .assignee
        case .fieldChanged(FieldName.priority, _, _): return .priority
        case .tagChanged(let tag, let added):
            // With "is vip, is not done", the trigger waits for vip to come or for done to go.
            let named = added ? tags : notTags
            let counts =
                named.contains { Self.isSame($0, tag) } || tags.isEmpty && notTags.isEmpty
            return counts ? .tags : nil
        case .fieldChanged(let name, _, _):
            guard let custom = FieldName.customName(in: name) else { return nil }
            let named = fieldValues + notFieldValues
            return named.isEmpty || named.contains { $0.name == custom } ? .fields : nil
        default: return nil
        }
    }

    static func isSame(_ one: String, _ other: String) -> Bool {
        one == other || one.lowercased() == other.lowercased()
    }
}

extension FieldName {
    /// The custom field that an event's name stands for. Nil for any other name.
    fileprivate static func customName(in name: String) -> String? {
        name.hasPrefix(customPrefix) ? String(name.dropFirst(customPrefix.count)) : nil
    }
}
