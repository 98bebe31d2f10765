import Primitives

// Spam is a case in the trash with `CaseRecord.spam`. It gets there in its create command, so that no
// queue, dispatcher or outbox ever sees it, or later by the action `markSpam`.
//
// A suspended case is such a case that may well be honest: it only came above a widget's limit. No
// timer erases it, and it uses a budget until a supervisor restores it or marks it as spam.

extension CaseLimits {
    /// The tag by which supervisors list the suspended cases. A review removes it.
    package static let suspendedTag = "suspended"
    /// A suspended case counts once more for each of these many bytes, so that one number limits
    /// both the cases to review and their space.
    package static let suspendedUnitBytes: UInt64 = 64 << 10

    /// Returns the part of the setting `suspended-cases` that a first message uses.
    package static func suspendedSize(of text: String, files: [Attachment]) -> UInt64 {
        files.reduce(UInt64(text.utf8.count)) { $0 &+ $1.size } / suspendedUnitBytes + 1
    }
}

extension NewCase {
    /// Returns the case as it is created. Spam gets no automatic reply, and a case that somebody
    /// works on from its start is no spam.
    func settlingSpam() -> NewCase {
        guard spam != nil else { return self }
        var new = self
        if assignToMe || sendsMessage || call?.event == .answer {
            new.spam = nil
        } else {
            (new.acknowledgement, new.assistantLimit, new.offer) = ("", nil, nil)
            new.triggerOrder = nil
        }
        if new.spam?.reason == .suspended {
            new.tags = Array(tags.prefix(CaseLimits.tagsMax - 1)) + [CaseLimits.suspendedTag]
        }
        return new
    }

    /// The event that moves the new case to the trash, if it is spam.
    var spamEvents: [CaseEvent] {
        spam == nil ? [] : [.statusChanged(from: .new, to: .deleted, action: .markSpam, reason: "")]
    }
}

extension CaseRecord {
    /// The person who marked the case as spam. Nil for any other case.
    var spamMarker: UserID? {
        spam.flatMap { $0.reason == .marked && deletion != nil ? UserID($0.source) : nil }
    }

    /// True while the case waits in the trash for a supervisor's review.
    package var isSuspended: Bool { suspendedSize > 0 }

    /// Takes over a new case's spam mark.
    mutating func beginSpam(of new: NewCase) {
        spam = new.spam
        guard spam?.reason == .suspended else { return }
        let files = new.firstMessage.interaction?.attachments ?? []
        suspendedSize = CaseLimits.suspendedSize(of: new.firstMessage.text, files: files)
    }

    /// Sets or removes the spam mark after a change of status. Any such change ends a suspension.
    mutating func trackSpam(after action: ActionName, by actor: Actor, at: Timestamp) {
        if isSuspended, action != .create {
            suspendedSize = 0
            tags.removeAll { $0.hasSameBytes(as: CaseLimits.suspendedTag) }
        }
        switch action {
        case .markSpam: spam = Spam(reason: .marked, source: actor.id.rawValue)
        case .restore:
            // Staff could not see a case that began in the trash, so its SLA starts now. Marking a
            // case and undoing that must gain no time.
            if let reason = spam?.reason, reason != .marked {
                (waitsSince, workedOnSince, queuedAt) = (at, at, at)
            }
            spam = nil
        default: break
        }
    }
}

extension CommandContext {
    /// True if the command undoes its actor's recent `markSpam`. That is all that an agent may do in
    /// the trash.
    var undoesSpam: Bool {
        guard command.action.name == .restore, record.spamMarker == actor.id,
            let since = record.deletion?.at
        else { return false }
        return at < since + CaseLimits.undoTransferWindow
    }

    /// True if a visitor adds an address to their suspended chat, or ends it. They won't wait for the
    /// review.
    var updatesSuspendedChat: Bool {
        let action = command.action.name
        return (action == .update || action == .endChat) && record.isSuspended && record.isLiveChat
            && actor.isVisitor && actor.onlyCase == record.id
    }
}
