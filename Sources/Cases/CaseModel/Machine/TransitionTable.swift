// A row is a line, however long, so that the table reads as a table.
// swift-format-ignore-file

extension CaseMachine {
    private typealias Row = Transition

    private static let live = CaseStatus.allCases.filter(\.isLive)
    private static let unowned: [CaseStatus] = [.new, .escalated]
    private static let inProgress: [CaseStatus] = [.assigned, .open, .parked, .pending]
    private static let beforeClosed: [CaseStatus] = live + [.resolved]
    private static let ended: [CaseStatus] = [.closed, .archived]

    /// All legal transitions. Anything else is refused.
    ///
    /// An action's rows are tried in order. The first row is used that matches the case's status,
    /// the actor's relationship to the case, and its own condition. Tests check every status,
    /// action and role against a separate, hand-written statement of the domain rules.
    /// `Deploy/Guide/lifecycle.md` is generated from this table.
    package static let table: [Transition] =
        creation + distribution + handling + ending + merging + messages + calls + scheduling + delivery + housekeeping

    private static let creation: [Transition] = [
        Row([], .create, by: [.requester, .teamAgent, .supervisor, .aiAgent, .intake], to: .status(.new)),
        Row([], .createAsOwner, by: [.teamAgent, .supervisor, .aiSender], to: .status(.open), effects: .takes),
    ]

    /// Transitions that assign or release a case.
    private static let distribution: [Transition] = [
        Row(unowned, .assign, by: [.supervisor, .system], to: .status(.assigned), guards: [.agentForOffer, .hasCapacity]),
        Row([.assigned], .accept, by: .owner, to: .work),
        Row([.assigned], .decline, by: [.owner, .system], to: .origin),
        Row([.new], .assignToMe, by: [.teamAgent, .supervisor, .aiSender], to: .status(.open), guards: [.hasCapacity], effects: .takes),
        Row([.escalated], .assignToMe, by: [.teamAgent, .supervisor], to: .status(.open), guards: [.escalatedToActor, .hasCapacity], effects: .takes),
        Row([.assigned, .open, .pending], .assignToMe, by: [.teamAgent, .supervisor], to: .status(.open), guards: [.ownerIsAbsent, .hasCapacity], effects: .takes),
        Row([.resolved], .assignToMe, by: [.teamAgent, .supervisor], to: .status(.open), guards: [.ownerIsAbsent, .hasCapacity], effects: [.takes, .reopens]),
        Row([.new], .escalate, by: [.teamAgent, .aiAgent, .supervisor], to: .status(.escalated)),
        Row(inProgress, .escalate, by: [.owner, .supervisor, .aiOwner], to: .status(.escalated)),
        Row(live, .callForHelp, by: .system, to: .same, guards: [.notAlertedYet]),
        Row(live, .helped, by: .supervisor, to: .same, guards: [.hasOpenAlert]),
        Row(unowned, .transferToQueue, by: [.teamAgent, .supervisor], to: .status(.new), guards: [.notForSupervisors]),
        Row(inProgress, .transferToQueue, by: [.owner, .supervisor], to: .status(.new)),
        Row([.new], .takeBack, by: .mover, to: .asBeforeMove),
        Row(beforeClosed + [.deleted], .followQueue, by: .system, to: .same, guards: [.notErased]),
        Row(inProgress, .transferToAgent, by: [.owner, .supervisor], to: .status(.assigned), guards: [.agentForTransfer, .hasCapacity]),
        Row(live, .reassign, by: .supervisor, to: .status(.assigned), guards: [.anyAgent]),
        Row(inProgress, .release, by: .system, to: .status(.new), guards: [.carries(.note)]),
    ]

    /// Transitions for working on an owned case.
    private static let handling: [Transition] = [
        Row([.open, .pending], .park, by: [.owner, .supervisor], to: .status(.parked)),
        Row([.open, .parked], .requestInfo, by: [.owner, .supervisor, .aiSender], to: .status(.pending), guards: [.carries(.question)]),
        Row([.open, .parked], .waitForExternal, by: [.owner, .supervisor], to: .status(.pending), guards: [.carries(.party)]),
        Row([.parked, .pending], .resume, by: [.owner, .supervisor], to: .work),
        Row([.pending], .resume, by: .aiOwner, to: .work),
        Row([.parked], .resume, by: .system, to: .work, guards: [.due]),
        Row([.pending], .remind, by: .system, to: .same, guards: [.due]),
        // A person has the final say, so they read an AI agent's case if the customer stays silent.
        Row([.open, .pending], .noAnswer, by: .system, to: .status(.escalated), when: .aiAgentOwns, guards: [.due]),
        Row([.parked, .pending], .noAnswer, by: .system, to: .work, guards: [.due]),
        Row(live, .serviceLevel, by: .system, to: .same, guards: [.due]),
    ]

    /// Transitions that end or reopen a case.
    private static let ending: [Transition] = [
        Row([.open, .parked, .pending], .proposeSolution, by: [.teamAgent, .supervisor], to: .status(.resolved), when: .aiAgentOwns, guards: [.carriesMessageOrAnswered], effects: .takes),
        Row([.open, .parked, .pending], .proposeSolution, by: [.owner, .supervisor], to: .status(.resolved), guards: [.carriesMessageOrAnswered]),
        // Resolving takes or accepts the case as a reply does, also above the case limit.
        Row(unowned, .proposeSolution, by: [.teamAgent, .supervisor], to: .status(.resolved), guards: [.escalatedToActor, .carriesMessageOrAnswered], effects: .takes),
        Row([.assigned], .proposeSolution, by: [.owner, .supervisor], to: .status(.resolved), guards: [.carriesMessageOrAnswered]),
        Row([.open], .thanks, by: [.owner, .supervisor], to: .status(.resolved), when: .solutionStands),
        Row([.new], .thanks, by: [.teamAgent, .supervisor], to: .status(.resolved), when: .solutionStands, effects: .takes),
        Row([.new], .thanks, by: [.teamAgent, .supervisor], to: .status(.resolved), when: .isUnansweredFollowUp, effects: .takes),
        Row([.open], .thanks, by: [.owner, .supervisor], to: .status(.resolved), when: .isUnansweredFollowUp),
        Row([.resolved], .acceptSolution, by: [.requester, .link], to: .status(.closed)),
        // An AI agent can never declare a case solved, but the customer can.
        Row([.open, .pending], .acceptSolution, by: [.requester, .link], to: .status(.closed), when: .aiAgentOwns),
        Row([.open, .pending], .rejectSolution, by: [.requester, .link], to: .status(.escalated), when: .aiAgentOwns),
        Row([.resolved], .rejectSolution, by: [.requester, .link], to: .work, effects: .reopens),
        Row([.resolved], .reopen, by: [.owner, .supervisor], to: .work, effects: .reopens),
        Row([.resolved], .reopen, by: .teamAgent, to: .status(.open), guards: [.hasCapacity], effects: [.takes, .reopens]),
        Row(live, .close, by: .requester, to: .status(.closed), guards: [.noNotes]),
        Row(live, .close, by: .link, to: .status(.closed), guards: [.noNotes]),
        Row(unowned, .close, by: [.teamAgent, .supervisor], to: .status(.closed), guards: [.notForSupervisors, .carries(.notes)]),
        Row(inProgress, .close, by: [.owner, .supervisor], to: .status(.closed), guards: [.carries(.notes)]),
        Row([.resolved], .closeByTimer, by: .system, to: .status(.closed), guards: [.dueAtSweep]),
        Row([.closed], .archive, by: .system, to: .status(.archived), guards: [.closedBeforeBoundary]),
        Row([.resolved], .withdraw, by: .requester, to: .status(.closed)),
        Row([.new], .delete, by: .teamAgent, to: .status(.deleted)),
        Row([.assigned, .open, .pending], .delete, by: .owner, to: .status(.deleted)),
        Row(beforeClosed + ended, .delete, by: .supervisor, to: .status(.deleted)),
        Row(unowned, .markSpam, by: [.teamAgent, .supervisor], to: .status(.deleted), guards: [.notForSupervisors]),
        Row([.assigned, .open], .markSpam, by: [.owner, .supervisor], to: .status(.deleted)),
        Row([.deleted], .markSpam, by: .supervisor, to: .status(.deleted), guards: [.suspended]),
        Row([.deleted], .restore, by: .supervisor, to: .asBefore, guards: [.notErased]),
        Row([.deleted], .restore, by: .mover, to: .asBefore, guards: [.undoesSpam]),
        Row(beforeClosed + ended, .redact, by: .supervisor, to: .same),
        Row([.deleted], .redact, by: .supervisor, to: .same, guards: [.notErased]),
        Row(beforeClosed + ended, .erase, by: .supervisor, to: .status(.deleted)),
        Row([.deleted], .erase, by: .supervisor, to: .same, guards: [.notErased]),
        Row([.deleted], .erase, by: .system, to: .same, guards: [.notErased, .trashTimeOver]),
        Row([.archived], .erase, by: .system, to: .status(.deleted)),
        Row(ended, .submitSurvey, by: [.requester, .link], to: .same, guards: [.notMerged, .once]),
        Row(ended, .markRead, by: [.teamAgent, .owner, .supervisor], to: .same, guards: [.unread]),
    ]

    /// Transitions that merge two cases, or undo that. `CaseMerger` runs them in order.
    private static let merging: [Transition] = [
        Row([.parked, .pending, .resolved], .receiveMerge, by: [.teamAgent, .supervisor], to: .work, when: .sourceAwaitsReply),
        Row(beforeClosed, .receiveMerge, by: [.teamAgent, .supervisor], to: .same, guards: [.notForSupervisors]),
        Row(beforeClosed, .merge, by: [.teamAgent, .supervisor], to: .status(.closed), guards: [.notForSupervisors, .targetIsLinked]),
        Row([.closed], .undoMerge, by: [.teamAgent, .supervisor], to: .work, guards: [.merged]),
        Row([.archived], .undoMerge, by: [.teamAgent, .supervisor], to: .same, guards: [.merged], effects: .followUp),
        Row(beforeClosed + ended, .unlinkMerge, by: [.teamAgent, .supervisor, .system], to: .same),
    ]

    /// Transitions for comments, drafts and automatic replies.
    private static let messages: [Transition] = [
        Row([.new, .escalated, .assigned, .open], .comment, by: [.requester, .link], to: .same, guards: [.carriesMessage]),
        Row([.parked, .pending], .comment, by: [.requester, .link], to: .work, guards: [.carriesMessage]),
        Row([.resolved], .comment, by: [.requester, .link], to: .work, guards: [.carriesMessage]),
        Row([.pending], .comment, by: .awaitedParty, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row([.parked, .pending], .comment, by: .correspondent, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row([.resolved], .comment, by: .correspondent, to: .work, guards: [.carriesMessage], effects: .thirdParty),
        Row(live, .comment, by: .intake, to: .same, guards: [.carriesMessage], effects: .thirdParty),
        Row([.assigned], .comment, by: .owner, to: .status(.pending), when: .replySetsPending, guards: [.carriesMessage]),
        Row([.assigned], .comment, by: .owner, to: .work, guards: [.carriesMessage]),
        Row([.open], .comment, by: .owner, to: .status(.pending), when: .replySetsPending, guards: [.carriesMessage]),
        Row(inProgress + [.resolved], .comment, by: [.owner, .supervisor, .aiSender], to: .same, guards: [.carriesMessage]),
        // An agent who replies to an unowned case becomes its owner, even if that exceeds their
        // case limit. Otherwise the case would be offered to another agent, who would reply a
        // second time.
        Row(unowned, .comment, by: [.teamAgent, .supervisor], to: .status(.pending), when: .replySetsPending, guards: [.escalatedToActor, .carriesMessage], effects: .takes),
        Row(unowned, .comment, by: [.teamAgent, .supervisor], to: .status(.open), guards: [.escalatedToActor, .carriesMessage], effects: .takes),
        Row([.new], .comment, by: .aiSender, to: .status(.open), guards: [.carriesMessage], effects: .takes),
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
        Row(unowned, .scheduleReply, by: [.teamAgent, .supervisor], to: .status(.open), guards: [.escalatedToActor, .carries(.text)], effects: .takes),
        Row([.assigned], .scheduleReply, by: .owner, to: .status(.open), guards: [.carries(.text)]),
        Row(inProgress + [.resolved], .scheduleReply, by: [.owner, .supervisor], to: .same, guards: [.carries(.text)]),
        Row(inProgress + [.resolved], .sendScheduledReply, by: [.owner, .supervisor], to: .same, guards: [.replyWaits]),
        Row(inProgress + [.resolved], .sendScheduledReply, by: .system, to: .same, guards: [.due]),
        Row(beforeClosed, .cancelScheduledReply, by: [.teamAgent, .supervisor], to: .same, guards: [.hasScheduledReply]),
        Row([.assigned, .open], .holdReply, by: .system, to: .same, guards: [.due]),
        Row([.parked, .pending, .resolved], .holdReply, by: .system, to: .work, guards: [.due]),
    ]

    /// Transitions for the events of a phone call. The agent who answers owns the case, even above
    /// their case limit. An event that comes after the end of the case is only recorded.
    private static let calls: [Transition] = [
        Row(live, .reportCall, by: .intake, to: .status(.open), when: .agentAnswered),
        Row([.assigned], .reportCall, by: .intake, to: .status(.new), when: .callChangesQueue),
        Row([.parked, .pending, .resolved], .reportCall, by: [.intake, .system], to: .work, when: .callerWaits),
        Row(beforeClosed + ended, .reportCall, by: [.intake, .system], to: .same),
    ]

    /// Transitions that record whether a mail reached the customer. If a reply was not delivered,
    /// the case reopens for its owner. These transitions trust a reported bounce, so mail intake
    /// must first verify that it is about a mail that we sent.
    private static let delivery: [Transition] = [
        Row([.open], .emailReplies, by: .system, to: .status(.pending), when: .replyAwaitsPending, guards: [.due]),
        Row(beforeClosed + ended, .emailReplies, by: .system, to: .same, guards: [.due]),
        Row(beforeClosed + ended, .delivered, by: .system, to: .same),
        Row([.assigned, .parked, .pending, .resolved], .deliveryFailed, by: [.system, .correspondent], to: .work, when: .answerIsMissing, guards: [.carries(.reason)]),
        Row(beforeClosed + ended, .deliveryFailed, by: [.system, .intake], to: .same, guards: [.carries(.reason)]),
        // A mail may still be in flight when its case is deleted. Record the delivery result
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
        Row(beforeClosed, .update, by: [.teamAgent, .supervisor, .aiAgent], to: .same, guards: [.contactStays]),
        Row(beforeClosed, .forward, by: [.teamAgent, .supervisor], to: .same),
        Row(beforeClosed, .markSender, by: [.teamAgent, .supervisor], to: .same),
        Row(beforeClosed + ended, .split, by: [.teamAgent, .supervisor], to: .same),
        Row(beforeClosed + ended, .review, by: .reviewer, to: .same),
        Row(beforeClosed, .link, by: [.teamAgent, .supervisor, .aiAgent], to: .same, guards: [.linkByStaff]),
        Row(ended, .link, by: [.system, .intake], to: .same, guards: [.linkFromFollowUp]),
        Row([.new, .escalated, .assigned, .open, .resolved], .update, by: .requester, to: .same, guards: [.ownDetailsOnly]),
        Row([.parked, .pending], .update, by: .requester, to: .work, guards: [.ownDetailsOnly]),
        Row(beforeClosed, .update, by: .visitor, to: .same, guards: [.addressAndNameOnly]),
        Row([.deleted], .update, by: .visitor, to: .same, guards: [.suspended, .addressAndNameOnly]),
    ]
}
