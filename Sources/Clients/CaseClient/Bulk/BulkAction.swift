import CaseAPI

/// The change that a bulk action makes to each of its cases.
public enum BulkAction: Sendable, Hashable {
    /// Replies to each customer, and then runs the steps. `{customer}`, `{first_name}`, `{agent}` and
    /// `{number}` are filled in for each case. With an empty text only the steps run, which is the way
    /// to resolve, tag, prioritise or transfer. With `keepOpen`, a reply does not set the case to
    /// pending.
    case macro(text: String, steps: MacroSteps = MacroSteps(), keepOpen: Bool = false)
    /// Writes an internal note.
    case note(String)
    /// Takes the cases that no person has accepted.
    case assignToMe
    /// Gives the cases to an agent. A supervisor can give any live case, and an agent their own
    /// and those that no person has accepted.
    case assign(to: String)
    /// Closes the cases with these close notes.
    case close(notes: String)
    /// Moves the cases to the trash, and blocks their senders.
    case markSpam
    /// Moves the cases to the trash.
    case delete
    /// Restores the cases from the trash.
    case restore

    /// True if the action answers or ends a case, which must not happen over an unread message.
    var needsReading: Bool {
        switch self {
        case .macro(let text, let steps, _): !text.isEmpty || steps.status != nil
        case .close, .markSpam, .delete: true
        case .note, .assignToMe, .assign, .restore: false
        }
    }
}

/// One case of a bulk action.
public struct BulkTarget: Sendable, Hashable {
    /// The case.
    public var id: CaseID
    /// The version that the caller saw; nil skips the check. If a message was written after it, an
    /// action that answers or ends the case fails with `staleVersion`. Other changes do not count.
    public var version: UInt64?
    /// The number of times that this case was refused under the bulk action's key. A refusal is
    /// stored, so each further attempt needs a key of its own. ``BulkOutcome/retry`` sets it.
    public var refusals: UInt16

    /// Creates a target.
    public init(_ id: CaseID, version: UInt64? = nil, refusals: UInt16 = 0) {
        (self.id, self.version, self.refusals) = (id, version, refusals)
    }

    func key(under key: String) -> String {
        refusals == 0 ? "\(key)/\(id)" : "\(key)/\(id)#\(refusals)"
    }
}

/// The result of a bulk action for one case.
public struct BulkOutcome: Sendable {
    /// The case, as it was given.
    public let target: BulkTarget
    /// The reason why the action was not done, or may not have been (`outcomeUnknown`).
    public var error: CaseClientError?
    /// The steps that were refused while the rest of the action was done.
    public var refusedSteps: [MacroResult.Refusal] = []

    /// True if the whole action was done, now or earlier under the same key.
    public var isDone: Bool { error == nil && refusedSteps.isEmpty }

    /// The target with which to try this case again, under the same key and with the same action.
    /// Nil if that can't help: the action was done at least in part, the key was used for something
    /// else, or a new message must be read first.
    public var retry: BulkTarget? {
        guard let error, error.kind != .staleVersion, error.kind != .keyReused else { return nil }
        guard error.refused else { return target }
        guard target.refusals < .max else { return nil }
        return BulkTarget(target.id, version: target.version, refusals: target.refusals + 1)
    }
}
