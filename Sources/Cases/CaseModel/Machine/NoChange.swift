import Primitives

// A program that keeps a copy sends its values again and again. An action that asks for what the
// case has already therefore succeeds, in any status and at any version, and writes nothing.

extension CommandContext {
    /// True if the case is as the action asks for. The actor may see the case, and their role may
    /// perform the action.
    var changesNothing: Bool {
        // The system's actions follow from the case's state, so it must hear of a refusal.
        guard record.status != .deleted, actor.role != .system else { return false }
        switch command.action {
        case .update(let update):
            // A customer could otherwise guess the values that only staff may read.
            guard actor.role != .requester else { return false }
            // An internal title is compared as if it were empty, but no title may be.
            guard update.title?.isBlank != true else { return false }
            do { return try changes(update).isEmpty } catch { return false }
        case .addTag(let tag): return record.has(tag: tag)
        case .removeTag(let tag): return !record.has(tag: tag)
        case .link(let link):
            return record.links.contains { $0.kind == link.kind && $0.other == link.other }
        case .markSender(let sender):
            return ContactURI.mail(sender.email) != nil
                && record.kind(ofSender: sender.email) == sender.kind
        case .assign(let agent, _), .reassign(let agent, _), .transferToAgent(let agent, _):
            return agent.id == record.assignee
        case .assignToMe:
            return actor.role.isPerson && record.assignee == actor.id && record.status != .assigned
        // In any other status, a transfer to the case's own queue makes it new there.
        case .transferToQueue(let queue, _):
            return queue.id == record.queue && (record.status == .new || !record.status.isLive)
        case .resolve(let note, let message):
            return record.status == .resolved && note.isBlank && message.isBlank
        case .rate(let survey):
            return !record.status.isLive && !record.isRatingOutdated
                && record.satisfactionRating == survey
        case .markRead: return !record.isUnread
        case .dismissAlert: return record.alertedSince == nil
        default: return false
        }
    }
}

extension CaseRecord {
    fileprivate func has(tag: String) -> Bool { tags.contains { $0.hasSameBytes(as: tag) } }

    /// The receipt for a command that `CaseRefusal.unchanged` has ended.
    package func unchangedReceipt(at: Timestamp) -> CaseReceipt {
        CaseReceipt(
            id: id,
            version: version,
            status: status,
            assignee: assignee,
            createdAt: at,
            number: number,
            unchanged: true
        )
    }
}
