import Primitives

// A chat often begins with "Hi", so triggers also read its lines up to the first that names a
// topic. The node matches the words, and the shard applies the result in the line's own command.
// Neither the AI agent nor the dispatcher can then see the line without it.

extension CommandContext {
    /// Returns the events with which triggers act on the visitor's line. `line` are its own events.
    func triggerEvents(after line: [CaseEvent]) -> [CaseEvent] {
        guard let wanted = command.lineTriggers, actor.isVisitor, record.status.isLive,
            record.visitor?.awaitsTitle == true
        else { return [] }
        let isMoved = line.contains { if case .statusChanged = $0 { true } else { false } }
        // A trigger undoes nothing that a person has decided, and takes no chat away from one.
        let isFree =
            !isMoved && !record.isAccepted && record.firstWorker == nil && !record.wasHandedOn
            && record.escalation.map { $0.target == .queue(record.queue) } != false
        var run = wanted.run
        if !isFree { run.spam = nil }
        var events = values(wanted, overwrites: isFree)
        if isFree { events += move(to: wanted.queue, isSpam: run.spam != nil) }
        // Small talk may repeat a trigger's word.
        let isNews = !events.isEmpty || !command.titleFromLine.isBlank || run.noAssistant
        return isNews ? [.triggered(run)] + events : []
    }

    private func values(_ wanted: LineTriggers, overwrites: Bool) -> [CaseEvent] {
        var events: [CaseEvent] = []
        let (old, new) = (record.priority, wanted.priority)
        if overwrites ? new != old : new.rawValue > max(old.rawValue, Priority.normal.rawValue) {
            events.append(.fieldChanged(name: FieldName.priority, from: old.label, to: new.label))
        }
        let tags = wanted.tags.filter { tag in !record.tags.contains { $0.hasSameBytes(as: tag) } }
        for tag in tags.prefix(max(0, CaseLimits.tagsMax - record.tags.count)) {
            events.append(.tagChanged(tag: tag, added: true))
        }
        var fieldCount = record.fields.count
        for field in wanted.fields {
            let value = record.fields.first { $0.name.hasSameBytes(as: field.name) }?.value
            if value == nil { fieldCount += 1 }
            let changes = value.map { overwrites && !$0.hasSameBytes(as: field.value) }
            guard changes ?? (fieldCount <= CaseLimits.fieldsMax) else { continue }
            let name = FieldName.custom(field.name)
            events.append(.fieldChanged(name: name, from: value ?? "", to: field.value))
        }
        return events
    }

    /// An agent who was only offered the chat loses it. The built-in AI agent keeps it, and
    /// escalates it if the new queue is not for it.
    private func move(to queue: QueueRef, isSpam: Bool) -> [CaseEvent] {
        let changesQueue = queue.id != record.queue
        guard changesQueue || isSpam else { return [] }
        var (events, status): ([CaseEvent], CaseStatus) = ([], record.status)
        if let assignee = record.assignee, isSpam || assignee != .assistant || status != .open {
            events.append(.assigneeChanged(from: assignee, to: nil, role: nil))
            status = record.assignedFrom ?? .new
        }
        if changesQueue { events.append(.queueChanged(from: record.queue, to: queue)) }
        if status != record.status {
            events.append(
                .statusChanged(from: record.status, to: status, action: .reply, reason: "")
            )
        }
        if isSpam {
            events.append(.statusChanged(from: status, to: .deleted, action: .markSpam, reason: ""))
        }
        return events
    }
}
