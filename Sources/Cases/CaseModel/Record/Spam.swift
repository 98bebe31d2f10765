import Primitives

// Spam is a case in the trash with `CaseRecord.spam`. It gets there in its create command, so that no
// queue, dispatcher or outbox ever sees it, or later by the action `markSpam`.

extension NewCase {
    /// Returns the case as it is created. Spam gets no automatic reply, and a case that somebody
    /// works on from its start is no spam.
    func settlingSpam() -> NewCase {
        guard spam != nil else { return self }
        var new = self
        if asOwner || sendsMessage || call?.event == .answer {
            new.spam = nil
        } else {
            (new.acknowledgement, new.assistantLimit) = ("", nil)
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
    var spamMarker: PrincipalID? {
        spam.flatMap { $0.reason == .marked && deletion != nil ? PrincipalID($0.source) : nil }
    }

    /// Sets or removes the spam mark after a change of status.
    mutating func trackSpam(after action: ActionName, by actor: Actor, at: Timestamp) {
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
        return at < since + CaseLimits.takeBackTime
    }
}
