// A row is a line, however long, so that the table reads as a table.
// swift-format-ignore-file

extension CaseMachine {
    private typealias Row = Transition

    private static let live = CaseStatus.allCases.filter(\.isLive)
    private static let unowned: [CaseStatus] = [.new, .escalated]
    private static let unaccepted: [CaseStatus] = unowned + [.assigned]
    private static let inProgress: [CaseStatus] = [.assigned, .open, .parked, .pending]
    private static let beforeClosed: [CaseStatus] = live + [.resolved]
    private static let ended: [CaseStatus] = [.closed, .archived]
    private static let staff: Relationship = [.teamAgent, .supervisor]

    /// All legal transitions. Anything else is refused.
    ///
    /// An action's rows are tried in order. The first row is used that matches the case's status,
    /// the actor's relationship to the case, and its own condition. Tests check every status,
    /// action and role against a separate, hand-written statement of the domain rules.
    /// `Deploy/Guide/lifecycle.md` is generated from this table.
    package static let table: [Transition] =
        creation + distribution + handling + ending + merging + messages + calls + scheduling + delivery + housekeeping + integrations

    private static let creation: [Transition] = [
        Row([], .create, by: [.requester, .teamAgent, .supervisor, .aiAgent, .intake, .integration], to: .status(.new)),
        Row([], .createAssigned, by: [.teamAgent, .supervisor, .aiSender], to: .status(.open), effects: .takes),
    ]

    /// Transitions that assign or release a case.
    private static let distribution: [Transition] = [
        Row(unowned, .assign, by: [.supervisor, .system], to: .status(.assigned), guards: [.agentForOffer, .hasCapacity]),
        Row([.assigned], .accept, by: .assignee, to: .work),
        Row([.assigned], .decline, by: [.assignee, .system], to: .origin),
        Row([.new], .assignToMe, by: .aiSender, to: .status(.open), guards: [.hasCapacity], effects: .takes),
        Row(live, .assignToMe, by: staff, to: .status(.open), guards: [.notForSupervisors, .assigneeIsAbsent, .hasCapacity], effects: .takes),
        Row([.resolved], .assignToMe, by: staff, to: .status(.open), guards: [.notForSupervisors, .assigneeIsAbsent, .hasCapacity], effects: [.takes, .reopens]),
        Row([.new], .escalate, by: .aiAgent, to: .status(.escalated)),
        Row([.new] + inProgress, .escalate, by: [.teamAgent, .supervisor, .aiAssignee], to: .status(.escalated), guards: [.notForSupervisors, .ownIfAccepted]),
        Row(live, .supervisorAlert, by: .system, to: .same, guards: [.notAlertedYet]),
        Row(beforeClosed + ended, .dismissAlert, by: .supervisor, to: .same, guards: [.hasOpenAlert]),
        Row(live, .transferToQueue, by: staff, to: .status(.new), guards: [.notForSupervisors, .ownIfAccepted]),
        Row([.new], .undoTransfer, by: .mover, to: .asBeforeMove),
        Row(beforeClosed + [.deleted], .followQueue, by: .system, to: .same, guards: [.notErased]),
        Row(live, .transferToAgent, by: staff, to: .status(.assigned), guards: [.notForSupervisors, .ownIfAccepted, .agentForTransfer, .hasCapacity]),
        Row(live, .reassign, by: .supervisor, to: .status(.assigned), guards: [.anyAgent]),
        Row([.resolved], .reassign, by: .supervisor, to: .same, guards: [.anyAgent]),
        Row(inProgress, .release, by: .system, to: .status(.new), guards: [.carries(.note)]),
    ]

    /// Transitions for working on a case. Every agent of its team may do so.
    private static let handling: [Transition] = [
        Row(unaccepted + [.open, .pending], .park, by: staff, to: .status(.parked), guards: [.notForSupervisors], effects: .claims),
        Row(unaccepted + [.open, .parked], .requestInfo, by: staff, to: .status(.pending), guards: [.notForSupervisors, .carries(.question)], effects: .claims),
        Row([.open, .parked], .requestInfo, by: .aiSender, to: .status(.pending), guards: [.carries(.question)]),
        Row(unaccepted + [.open, .parked], .waitOnThirdParty, by: staff, to: .status(.pending), guards: [.notForSupervisors, .carries(.party)], effects: .claims),
        Row([.parked, .pending], .resume, by: staff, to: .work, guards: [.notForSupervisors]),
        Row([.pending], .resume, by: .aiAssignee, to: .work),
        Row([.parked], .resume, by: .system, to: .work, guards: [.due]),
        Row([.pending], .remind, by: .system, to: .same, guards: [.due]),
        // An AI agent keeps no case: people get it when either side stays silent.
        Row([.open, .pending], .noReply, by: .system, to: .status(.new), when: .aiAgentSaidNothing, guards: [.due]),
        Row([.open, .pending], .noReply, by: .system, to: .status(.escalated), when: .aiAgentOwns, guards: [.due]),
        Row([.parked, .pending], .noReply, by: .system, to: .work, guards: [.due]),
        Row(live, .sla, by: .system, to: .same, guards: [.due]),
    ]

    /// Transitions that end or reopen a case.
    private static let ending: [Transition] = [
        Row(live, .resolve, by: staff, to: .status(.resolved), guards: [.notForSupervisors], effects: .claims),
        Row([.resolved], .acceptSolution, by: [.requester, .link], to: .status(.closed)),
        // An AI agent can never declare a case solved, but the customer can. Not after a merge,
        // because the AI agent has not answered the other case's question.
        Row([.open, .pending], .acceptSolution, by: [.requester, .link], to: .status(.closed), when: .aiAgentOwnsUnmerged),
        Row(live, .acceptSolution, by: [.requester, .link], to: .status(.closed), when: .aiAgentAnswered),
        Row([.open, .pending], .rejectSolution, by: [.requester, .link], to: .status(.escalated), when: .aiAgentOwns),
        Row([.resolved], .rejectSolution, by: [.requester, .link], to: .work, effects: .reopens),
        Row([.resolved], .reopen, by: staff, to: .work, guards: [.notForSupervisors], effects: .reopens),
        Row(live, .close, by: .requester, to: .status(.closed), guards: [.noNotes]),
        Row(live, .close, by: .link, to: .status(.closed), guards: [.noNotes]),
        Row(live, .close, by: staff, to: .status(.closed), guards: [.notForSupervisors, .ownIfAccepted, .carries(.notes)]),
        Row([.resolved], .closeByTimer, by: .system, to: .status(.closed), guards: [.dueAtSweep]),
        Row([.closed], .archive, by: .system, to: .status(.archived), guards: [.closedBeforeBoundary]),
        Row([.resolved], .withdraw, by: .requester, to: .status(.closed)),
        Row([.new, .assigned, .open, .pending], .delete, by: .teamAgent, to: .status(.deleted), guards: [.notForSupervisors, .ownIfAccepted]),
        Row(beforeClosed + ended, .delete, by: .supervisor, to: .status(.deleted)),
        Row(unaccepted + [.open], .markSpam, by: staff, to: .status(.deleted), guards: [.notForSupervisors, .ownIfAccepted]),
        Row([.deleted], .markSpam, by: .supervisor, to: .status(.deleted), guards: [.suspended]),
        Row([.deleted], .restore, by: .supervisor, to: .asBefore, guards: [.notErased]),
        Row([.deleted], .restore, by: .mover, to: .asBefore, guards: [.undoesSpam]),
        Row(beforeClosed + ended, .redact, by: .supervisor, to: .same),
        Row([.deleted], .redact, by: .supervisor, to: .same, guards: [.notErased]),
        Row(beforeClosed + ended, .erase, by: .supervisor, to: .status(.deleted)),
        Row([.deleted], .erase, by: .supervisor, to: .same, guards: [.notErased]),
        Row([.deleted], .erase, by: .system, to: .same, guards: [.notErased, .trashTimeOver]),
        Row([.archived], .erase, by: .system, to: .status(.deleted)),
        Row([.resolved], .rate, by: [.requester, .link], to: .same),
        Row(ended, .rate, by: [.requester, .link], to: .same, guards: [.notMerged, .once]),
        Row(ended, .markRead, by: [.teamAgent, .assignee, .supervisor], to: .same, guards: [.unread]),
    ]

    /// Transitions that merge two cases, or undo that. `CaseMerger` runs them in order.
    private static let merging: [Transition] = [
        Row([.parked, .pending, .resolved], .receiveMerge, by: [.teamAgent, .supervisor], to: .work, when: .sourceAwaitsReply),
        Row(beforeClosed, .receiveMerge, by: [.teamAgent, .supervisor], to: .same, guards: [.notForSupervisors]),
        Row(beforeClosed, .merge, by: [.teamAgent, .supervisor], to: .status(.closed), guards: [.notForSupervisors, .targetIsLinked]),
        Row([.closed], .undoMerge, by: [.teamAgent, .supervisor], to: .work, guards: [.merged, .notForSupervisors]),
        Row([.archived], .undoMerge, by: [.teamAgent, .supervisor], to: .same, guards: [.merged, .notForSupervisors], effects: .followUp),
        Row(beforeClosed + ended, .unlinkMerge, by: [.teamAgent, .supervisor, .system], to: .same),
    ]

    /// Transitions for replies, drafts and automatic replies.
    private static let messages: [Transition] = [
        Row([.new, .escalated, .assigned, .open], .reply, by: [.requester, .link], to: .same, guards: [.carriesMessage]),
        Row([.parked, .pending], .reply, by: [.requester, .link], to: .work, guards: [.carriesMessage]),
        Row([.resolved], .reply, by: [.requester, .link], to: .work, guards: [.carriesMessage]),
        Row([.pending], .reply, by: .awaitedParty, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row([.parked, .pending], .reply, by: .correspondent, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row([.resolved], .reply, by: .correspondent, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row(live, .reply, by: .intake, to: .same, guards: [.carriesMessage], effects: .thirdParty),
        Row(unaccepted + [.open], .reply, by: staff, to: .status(.pending), when: .replySetsPending, guards: [.notForSupervisors, .carriesMessage], effects: .claims),
        Row(unaccepted, .reply, by: staff, to: .status(.open), guards: [.notForSupervisors, .carriesMessage], effects: .claims),
        Row(inProgress + [.resolved], .reply, by: [.teamAgent, .supervisor, .aiSender], to: .same, guards: [.notForSupervisors, .carriesMessage], effects: .claims),
        Row([.new], .reply, by: .aiSender, to: .status(.open), guards: [.carriesMessage], effects: .takes),
        // An AI agent's draft is only a suggestion. A person decides whether to send it.
        Row(live, .draft, by: .aiAgent, to: .same, guards: [.carries(.text)]),
        Row(beforeClosed, .automaticReply, by: [.intake, .requester], to: .same, effects: .internalNote),
        // An out-of-office reply to an ended case is stored there as an internal note. It does not
        // create a follow-up case.
        Row(ended, .automaticReply, by: .intake, to: .same, effects: .internalNote),
    ]

    /// Transitions for a reply that is sent later. Its author takes or accepts the case at once, or
    /// the dispatcher would give it to somebody else.
    private static let scheduling: [Transition] = [
        Row(unaccepted, .sendLater, by: staff, to: .status(.open), guards: [.notForSupervisors, .carries(.text)], effects: .claims),
        Row(inProgress + [.resolved], .sendLater, by: staff, to: .same, guards: [.notForSupervisors, .carries(.text)], effects: .claims),
        Row(inProgress + [.resolved], .sendNow, by: staff, to: .same, guards: [.notForSupervisors, .replyWaits]),
        Row(inProgress + [.resolved], .sendNow, by: .system, to: .same, guards: [.due]),
        Row(beforeClosed, .cancelSend, by: staff, to: .same, guards: [.notForSupervisors, .hasScheduledReply]),
        Row([.assigned, .open], .holdReply, by: .system, to: .same, guards: [.due]),
        Row([.parked, .pending, .resolved], .holdReply, by: .system, to: .work, guards: [.due]),
    ]

    /// Transitions for the events of a phone call. The case follows the call, even above an agent's
    /// case limit. An event that comes after the end of the case is only recorded.
    private static let calls: [Transition] = [
        Row(live, .reportCall, by: .intake, to: .status(.open), when: .agentAnswered),
        Row(inProgress, .reportCall, by: .intake, to: .status(.new), when: .callChangesQueue),
        Row([.parked, .pending, .resolved], .reportCall, by: [.intake, .system], to: .work, when: .callerWaits),
        Row(beforeClosed + ended, .reportCall, by: [.intake, .system], to: .same),
        // People have the case already, so they only get the summary.
        Row([.escalated] + inProgress + [.resolved], .escalate, by: .aiAgent, to: .same, when: .answeredItsCall, guards: [.carries(.summary)]),
    ]

    /// Transitions that record whether an email reached the customer. If a reply was not delivered,
    /// the case reopens for its assignee. These transitions trust a reported bounce, so email
    /// intake must first verify that it is about an email that we sent.
    private static let delivery: [Transition] = [
        Row([.open], .emailReplies, by: .system, to: .status(.pending), when: .replyAwaitsPending, guards: [.due]),
        Row(beforeClosed + ended, .emailReplies, by: .system, to: .same, guards: [.due]),
        Row(beforeClosed + ended, .delivered, by: .system, to: .same),
        Row([.assigned, .parked, .pending, .resolved], .deliveryFailed, by: [.system, .correspondent], to: .work, when: .answerIsMissing, guards: [.carries(.reason)]),
        Row(beforeClosed + ended, .deliveryFailed, by: [.system, .intake], to: .same, guards: [.carries(.reason)]),
        // An email may still be in flight when its case is deleted. Record the delivery result
        // anyway, because the case may be restored later.
        Row([.deleted], .delivered, by: .system, to: .same, guards: [.notErased]),
        Row([.deleted], .deliveryFailed, by: [.system, .intake], to: .same, guards: [.notErased, .carries(.reason)]),
    ]

    /// Housekeeping transitions, such as notes, tags, links and field updates.
    private static let housekeeping: [Transition] = [
        Row(beforeClosed, .note, by: [.teamAgent, .supervisor, .aiAgent], to: .same, guards: [.carries(.note)]),
        Row(beforeClosed, .addTag, by: [.teamAgent, .supervisor, .aiAgent], to: .same),
        Row(beforeClosed, .removeTag, by: [.teamAgent, .supervisor, .aiAgent], to: .same),
        Row(beforeClosed, .attachInteraction, by: [.teamAgent, .supervisor, .aiAgent], to: .same),
        Row(beforeClosed, .update, by: [.teamAgent, .supervisor, .aiAgent], to: .same, guards: [.notForSupervisors, .contactStays]),
        Row(ended, .update, by: [.teamAgent, .supervisor, .integration], to: .same, guards: [.externalIDOnly]),
        // The run's queue and assignee then take the rows of integrations.
        Row(beforeClosed + ended, .runTriggers, by: .system, to: .same, guards: [.notRunYet]),
        Row(beforeClosed, .forward, by: staff, to: .same, guards: [.notForSupervisors]),
        Row(beforeClosed, .markSender, by: staff, to: .same, guards: [.notForSupervisors]),
        Row(beforeClosed + ended, .split, by: [.teamAgent, .supervisor], to: .same),
        Row(beforeClosed + ended, .review, by: [.supervisor, .reviewer], to: .same, guards: [.notOwn]),
        Row(beforeClosed, .link, by: [.teamAgent, .supervisor, .aiAgent], to: .same, guards: [.linkByStaff]),
        Row(ended, .link, by: [.system, .intake], to: .same, guards: [.linkFromFollowUp]),
        Row([.new, .escalated, .assigned, .open, .resolved], .update, by: .requester, to: .same, guards: [.ownDetailsOnly]),
        Row([.parked, .pending], .update, by: .requester, to: .work, guards: [.ownDetailsOnly]),
        Row(beforeClosed, .update, by: .visitor, to: .same, guards: [.addressAndNameOnly]),
        Row([.deleted], .update, by: .visitor, to: .same, guards: [.suspended, .addressAndNameOnly]),
        Row(beforeClosed + ended, .signIn, by: .visitor, to: .same, guards: [.sameGuest]),
        Row(beforeClosed + ended, .endChat, by: .visitor, to: .same),
        Row([.deleted], .endChat, by: .visitor, to: .same, guards: [.suspended]),
    ]

    /// Transitions for integrations, which route and describe cases, but never work on them. The
    /// customer's words that they hand in take the customer's rows.
    private static let integrations: [Transition] = [
        Row(unowned, .assign, by: .integration, to: .status(.assigned), guards: [.agentForOffer, .hasCapacity]),
        Row(live, .transferToQueue, by: .integration, to: .status(.new), guards: [.notForSupervisors]),
        Row(live, .reassign, by: .integration, to: .status(.assigned), guards: [.notForSupervisors, .agentForTransfer]),
        Row([.resolved], .reassign, by: .integration, to: .same, guards: [.notForSupervisors, .agentForTransfer]),
        Row(beforeClosed, .reply, by: .integration, to: .same, guards: [.carriesMessage]),
        Row(beforeClosed, .note, by: .integration, to: .same, guards: [.carries(.note)]),
        Row(beforeClosed, .addTag, by: .integration, to: .same),
        Row(beforeClosed, .removeTag, by: .integration, to: .same),
        Row(beforeClosed, .update, by: .integration, to: .same),
        Row(beforeClosed, .link, by: .integration, to: .same, guards: [.linkByStaff]),
    ]
}
