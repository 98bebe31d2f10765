/// One row of the transition table. The table is the specification: `CaseMachine.decide` allows
/// nothing else.
package struct Transition: Hashable, Sendable {
    /// The statuses in which the row applies. Empty for rows that create a case.
    package let from: [CaseStatus]
    package let on: ActionName
    /// The actor must have at least one of these relationships to the case.
    package let by: Standing
    /// The resulting status.
    package let to: Destination
    /// An optional condition for selecting this row. If it is false, the next row is tried.
    package let when: Condition?
    /// Further preconditions. Each fails with its own refusal.
    package let guards: [Guard]
    /// The transition's side effects.
    package let effects: Effects

    init(
        _ from: [CaseStatus],
        _ on: ActionName,
        by: Standing,
        to: Destination,
        when: Condition? = nil,
        guards: [Guard] = [],
        effects: Effects = []
    ) {
        self.from = from
        self.on = on
        self.by = by
        self.to = to
        self.when = when
        self.guards = guards
        self.effects = effects
    }

    /// The status that a transition leads to.
    package enum Destination: Hashable, Sendable {
        /// The status does not change.
        case same
        case status(CaseStatus)
        /// The case becomes `open`, or returns to its queue as `new` if its owner is gone.
        case work
        /// The status that the case had before it was assigned.
        case origin
        /// The status before the case was moved to the bin, or `new` if its owner is gone.
        case asBefore
        /// The status before the case was moved to another queue, or `new` if its former owner is
        /// gone.
        case asBeforeMove
    }

    /// A condition that selects between rows for the same action.
    package enum Condition: Hashable, Sendable {
        /// The queue is configured so that an owner's public comment makes the case pending.
        case queueSaysCommentPends
        /// The failed delivery leaves the customer without a reply.
        case answerIsMissing
        /// The customer was told that the case is resolved if they do not reply.
        case silenceSolves
        /// The case's owner is an AI agent.
        case machineOwns
        /// The customer wrote after a solution, and staff have not replied since.
        case solutionStands
        /// The case is a follow-up of an ended case, and staff have not replied yet.
        case isUnansweredFollowUp
    }

    /// A precondition of a transition.
    package enum Guard: Hashable, Sendable {
        /// The given text field is not blank.
        case carries(TextField)
        /// The comment has non-blank text or an attached mail, chat or call.
        case carriesMessage
        /// The action includes a message to the customer. The message is optional if staff have
        /// already replied and the customer has not just rejected a solution.
        case carriesMessageOrAnswered
        /// The agent is available, and is a supervisor or in the case's team. For an escalated
        /// case, the agent must match the escalation's target.
        case agentForOffer
        /// The agent is a supervisor or in the case's team.
        case agentForTransfer
        /// The new owner is a human agent or a supervisor, from any team.
        case anyAgent
        /// The new owner has fewer cases than their maximum.
        case room
        /// The current owner is absent or an AI agent.
        case ownerIsAbsent
        /// If the case is escalated, the actor is a supervisor or belongs to the escalation's
        /// target.
        case handedUpToActor
        /// If the case was escalated to a supervisor, the actor must be a supervisor.
        case notForSupervisors
        /// The due time has been reached, according to the shard's clock.
        case due
        /// The period for reopening the case ended at or before the sweep's timestamp. The shard's
        /// clock must also have reached that timestamp.
        case dueAtSweep
        /// The case closed before the nightly sweep's cutoff time.
        case closedBeforeBoundary
        /// A requester may change only the title and contact details, and may set only a verified
        /// address.
        case ownDetailsOnly
        /// An AI agent may not change the customer's name, address or phone number, because a
        /// message could trick it into doing so.
        case contactStays
        /// The link points to a later case: a follow-up, or a case created from a third party's
        /// reply.
        case linkFromFollowUp
        /// The link is of a kind that staff may add.
        case linkByStaff
        /// The action has not been performed on this case before.
        case once
        /// The customer's final message is still unread.
        case unread
        /// Supervisors have not yet been alerted about this case for this reason.
        case notCalledYet
        /// The case has an open alert that asks supervisors for help.
        case needsHelp
        /// The action includes no closing notes. Only staff may write such notes.
        case noNotes
        /// The case has not been erased.
        case notErased
        /// The case has been in the bin for at least `CaseLimits.binTime`.
        case binTimeOver
    }

    /// The side effects of a transition.
    package struct Effects: OptionSet, Hashable, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// The actor becomes the owner.
        package static let takes = Effects(rawValue: 1 << 0)
        /// The case is counted as reopened.
        package static let reopens = Effects(rawValue: 1 << 1)
        /// The message is stored as an internal note.
        package static let staysInside = Effects(rawValue: 1 << 2)
        /// The message is attributed to a third party.
        package static let thirdParty = Effects(rawValue: 1 << 3)
    }
}

/// The text fields of actions. Refusals identify a field by its raw value.
package enum TextField: String, Hashable, Sendable {
    /// The text of a comment.
    case text
    /// A case's first message, or the message sent with a solution.
    case message
    /// The text of an internal note.
    case note
    /// The reason for the action.
    case reason
    /// The notes that staff write when closing a case.
    case notes
    /// A question to the requester.
    case question
    /// The external party that the case is waiting for.
    case party
    /// A summary of the work done before an escalation.
    case summary
}
