import Primitives

/// One row of the transition table. The table is the specification: `CaseMachine.decide` allows
/// nothing else.
package struct Transition: Hashable, Sendable {
    /// The statuses in which this transition is allowed. Empty if it creates a case.
    package let from: [CaseStatus]
    package let on: ActionName
    /// The actor must have at least one of these relationships to the case, such as assignee or
    /// supervisor.
    package let by: Relationship
    /// The resulting status.
    package let to: Destination
    /// An optional condition for selecting this row. If it is false, the next row is tried.
    package let when: Condition?
    /// The preconditions that are checked once this row is selected. If one fails, the command is
    /// refused with an error specific to that precondition.
    package let guards: [Guard]
    /// The transition's side effects.
    package let effects: Effects

    init(
        _ from: [CaseStatus],
        _ on: ActionName,
        by: Relationship,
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
        /// The case becomes `open`. If its assignee was removed from the directory, it returns to its
        /// queue as `new` instead.
        case work
        /// The status that the case had before it was assigned.
        case origin
        /// The case returns to the status that it had before it was deleted. It becomes `new`
        /// instead if its assignee was removed from the directory.
        case asBefore
        /// The case returns to the status that it had before it moved to another queue. It becomes
        /// `new` instead if its former assignee was removed from the directory.
        case asBeforeMove
    }

    /// A condition that decides which transition applies when an action has several.
    package enum Condition: Hashable, Sendable {
        /// Neither the reply nor the queue asks to keep the case open. In a live chat, the visitor
        /// must also have left.
        case replySetsPending
        /// The last chat reply would have made the case pending if the visitor had not seemed to be
        /// there, and neither a message nor a change of status has followed.
        case replyAwaitsPending
        /// An email could not be delivered, and as a result the customer has received no reply.
        case answerIsMissing
        /// The case's assignee is an AI agent.
        case aiAgentOwns
        /// An AI agent owns the case, and has neither written nor spoken to the customer.
        case aiAgentSaidNothing
        /// An AI agent owns the case, and no other case is merged into it.
        case aiAgentOwnsUnmerged
        /// An AI agent has offered the customer articles or an answer, and no other case is merged
        /// into this one.
        case aiAgentAnswered
        /// An agent answers a phone call or its transfer, or makes the call that begins the case. A
        /// first answer takes no accepted case from a teammate, and an AI agent's only a new one.
        case agentAnswered
        /// The customer's phone call is answered or missed, or leaves a voicemail.
        case callerWaits
        /// A phone call is transferred to a queue. Or the event names the dialled number of an
        /// offered case at last, and that number is another queue's.
        case callChangesQueue
        /// The actor is an AI agent that has answered a phone call of the case.
        case answeredItsCall
        /// The customer of the case that is merged into this one waits for a reply.
        case sourceAwaitsReply
    }

    /// A precondition of a transition.
    package enum Guard: Hashable, Sendable {
        /// The given text field is not blank.
        case carries(TextField)
        /// The reply has non-blank text or an attached email, chat or call.
        case carriesMessage
        /// The agent is available, and is either a supervisor or a member of the case's team. If
        /// the case is escalated, the agent must be among the people that it was escalated to.
        case agentForOffer
        /// The agent is a supervisor or in the case's team.
        case agentForTransfer
        /// The new assignee is a human agent or a supervisor, from any team.
        case anyAgent
        /// The new assignee has fewer cases than their case limit.
        case hasCapacity
        /// If a person has accepted the case, they are absent.
        case assigneeIsAbsent
        /// If a person has accepted the case, the actor is that person or a supervisor.
        case ownIfAccepted
        /// If the case was escalated to a supervisor, the actor must be a supervisor. See
        /// `CaseRecord.isForSupervisors`.
        case notForSupervisors
        /// The due time has been reached, according to the shard's clock.
        case due
        /// The case's reopen period has ended, as of the time in the coordinator's sweep command
        /// (which fires timers). The shard's own clock must also have reached that time.
        case dueAtSweep
        /// The case was closed before the cutoff time of the archive run.
        case closedBeforeBoundary
        /// A requester may change only the title and contact details, and may set only a verified
        /// address.
        case ownDetailsOnly
        /// A visitor who is not signed in may give a name, and once any address for replies.
        case addressAndNameOnly
        /// The chat is a guest's, and may be that of the person who signs in. See `CaseRecord.maySignIn`.
        case sameGuest
        /// An AI agent may not change the customer's name, address or phone number, because a
        /// message could trick it into doing so.
        case contactStays
        /// The update changes nothing but the external ID.
        case externalIDOnly
        /// The case being linked must be a follow-up, or a case created from a third party's reply.
        case linkFromFollowUp
        /// Staff may add this kind of link between two cases.
        case linkByStaff
        /// The customer has not rated the case's latest resolution.
        case once
        /// Staff have not yet read the comment that the customer added when accepting the solution.
        case unread
        /// Supervisors have not yet been alerted about this case for this reason.
        case notAlertedYet
        /// The case has an open alert that asks supervisors for help.
        case hasOpenAlert
        /// The action includes no closing notes. Only staff may write such notes.
        case noNotes
        /// The actor marked the case as spam less than `CaseLimits.undoTransferWindow` ago.
        case undoesSpam
        /// The case waits in the trash for review.
        case suspended
        /// The case has not been erased.
        case notErased
        /// The case has been in the trash for at least `CaseLimits.trashTime`.
        case trashTimeOver
        /// The merge's target was linked to the case as it is now, and no phone call of it rings.
        case targetIsLinked
        /// The case is merged into another one.
        case merged
        /// The case was not closed by a merge.
        case notMerged
        /// The actor does not own the case, and was not its last assignee.
        case notOwn
        /// A scheduled reply waits for its time.
        case replyWaits
        /// The case has a scheduled reply, or the draft that it has become.
        case hasScheduledReply
        /// Triggers have not answered this change yet, none of these time triggers has run in this
        /// stay, and the case has not stopped its triggers for the day.
        case notRunYet
    }

    /// The side effects of a transition.
    package struct Effects: OptionSet, Hashable, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// The actor becomes the assignee.
        package static let takes = Effects(rawValue: 1 << 0)
        /// The case is counted as reopened.
        package static let reopens = Effects(rawValue: 1 << 1)
        /// The message is stored as an internal note.
        package static let internalNote = Effects(rawValue: 1 << 2)
        /// The message is attributed to a third party.
        package static let thirdParty = Effects(rawValue: 1 << 3)
        /// The shard creates a follow-up case with the same command.
        package static let followUp = Effects(rawValue: 1 << 4)
        /// The actor becomes the assignee, unless a person has accepted the case. Their case limit does
        /// not apply, or the case would go on to a colleague, who would answer a second time.
        package static let claims = Effects(rawValue: 1 << 7)
    }
}

/// The text fields of actions. Refusals identify a field by its raw value.
package enum TextField: String, Hashable, Sendable {
    /// The text of a reply.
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
