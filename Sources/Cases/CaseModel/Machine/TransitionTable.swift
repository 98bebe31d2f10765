extension CaseMachine {
    private static let live = CaseStatus.allCases.filter(\.isLive)
    private static let unowned: [CaseStatus] = [.new, .escalated]
    private static let inHand: [CaseStatus] = [.assigned, .open, .parked, .pending]
    private static let beforeClosed: [CaseStatus] = live + [.resolved]
    private static let ended: [CaseStatus] = [.closed, .archived]

    /// All legal transitions. Anything else is refused.
    ///
    /// An action's rows are tried in order. The first row is used that matches the case's status,
    /// the actor's relationship to the case, and its own condition. Tests check every status,
    /// action and role against a separate, hand-written statement of the domain rules.
    package static let table: [Transition] =
        creation + distribution + handling + ending + talk + delivery + upkeep

    private static let creation: [Transition] = [
        Transition(
            [],
            .create,
            by: [.requester, .teamAgent, .supervisor, .aiAgent, .intake],
            to: .status(.new)
        ),
        Transition(
            [],
            .createAsOwner,
            by: [.teamAgent, .supervisor, .aiSender],
            to: .status(.open),
            effects: .takes
        ),
    ]

    /// Transitions that assign or release a case.
    private static let distribution: [Transition] = [
        Transition(
            unowned,
            .assign,
            by: [.supervisor, .system],
            to: .status(.assigned),
            guards: [.agentForOffer, .room]
        ),
        Transition([.assigned], .accept, by: .owner, to: .work),
        Transition([.assigned], .decline, by: [.owner, .system], to: .origin),
        Transition(
            [.new],
            .assignToMe,
            by: [.teamAgent, .supervisor, .aiSender],
            to: .status(.open),
            guards: [.room],
            effects: .takes
        ),
        Transition(
            [.escalated],
            .assignToMe,
            by: [.teamAgent, .supervisor],
            to: .status(.open),
            guards: [.handedUpToActor, .room],
            effects: .takes
        ),
        Transition(
            [.assigned, .open, .pending],
            .assignToMe,
            by: [.teamAgent, .supervisor],
            to: .status(.open),
            guards: [.ownerIsAbsent, .room],
            effects: .takes
        ),
        Transition(
            [.resolved],
            .assignToMe,
            by: [.teamAgent, .supervisor],
            to: .status(.open),
            guards: [.ownerIsAbsent, .room],
            effects: [.takes, .reopens]
        ),
        Transition(
            [.new],
            .escalate,
            by: [.teamAgent, .aiAgent, .supervisor],
            to: .status(.escalated),
            guards: [.carries(.reason)]
        ),
        Transition(
            inHand,
            .escalate,
            by: [.owner, .supervisor, .aiOwner],
            to: .status(.escalated),
            guards: [.carries(.reason)]
        ),
        Transition(
            live,
            .callForHelp,
            by: .system,
            to: .same,
            guards: [.notCalledYet]
        ),
        Transition(live, .helped, by: .supervisor, to: .same, guards: [.needsHelp]),
        Transition(
            unowned,
            .transferToQueue,
            by: [.teamAgent, .supervisor],
            to: .status(.new),
            guards: [.notForSupervisors]
        ),
        Transition(
            inHand,
            .transferToQueue,
            by: [.owner, .supervisor],
            to: .status(.new)
        ),
        Transition([.new], .takeBack, by: .mover, to: .asBeforeMove),
        Transition(
            beforeClosed + [.deleted],
            .followQueue,
            by: .system,
            to: .same,
            guards: [.notErased]
        ),
        Transition(
            inHand,
            .transferToAgent,
            by: [.owner, .supervisor],
            to: .status(.assigned),
            guards: [.agentForTransfer, .room]
        ),
        Transition(
            live,
            .reassign,
            by: .supervisor,
            to: .status(.assigned),
            guards: [.anyAgent]
        ),
        Transition(
            inHand,
            .release,
            by: .system,
            to: .status(.new),
            guards: [.carries(.note)]
        ),
    ]

    /// Transitions for working on an owned case.
    private static let handling: [Transition] = [
        Transition(
            [.open, .pending],
            .park,
            by: [.owner, .supervisor],
            to: .status(.parked),
            guards: [.carries(.reason)]
        ),
        Transition(
            [.open, .parked],
            .requestInfo,
            by: [.owner, .supervisor, .aiSender],
            to: .status(.pending),
            guards: [.carries(.question)]
        ),
        Transition(
            [.open, .parked],
            .waitForExternal,
            by: [.owner, .supervisor],
            to: .status(.pending),
            guards: [.carries(.party), .carries(.reason)]
        ),
        Transition([.parked, .pending], .resume, by: [.owner, .supervisor], to: .work),
        Transition([.pending], .resume, by: .aiOwner, to: .work),
        Transition([.parked], .resume, by: .system, to: .work, guards: [.due]),
        Transition([.pending], .remind, by: .system, to: .same, guards: [.due]),
        Transition(
            [.pending],
            .noAnswer,
            by: .system,
            to: .status(.resolved),
            when: .silenceSolves,
            guards: [.due],
            withdrawn: 5
        ),
        // A person has the final say, so they read an AI agent's case if the customer stays silent.
        Transition(
            [.open, .pending],
            .noAnswer,
            by: .system,
            to: .status(.escalated),
            when: .machineOwns,
            guards: [.due],
            since: 5
        ),
        Transition([.parked, .pending], .noAnswer, by: .system, to: .work, guards: [.due]),
        Transition(live, .serviceLevel, by: .system, to: .same, guards: [.due]),
    ]

    /// Transitions that end or reopen a case.
    private static let ending: [Transition] = [
        Transition(
            [.open, .parked, .pending],
            .proposeSolution,
            by: [.teamAgent, .supervisor],
            to: .status(.resolved),
            when: .machineOwns,
            guards: [.resolutionNote, .carriesMessageOrAnswered],
            effects: .takes
        ),
        Transition(
            [.open, .parked, .pending],
            .proposeSolution,
            by: [.owner, .supervisor],
            to: .status(.resolved),
            guards: [.resolutionNote, .carriesMessageOrAnswered]
        ),
        Transition(
            [.open],
            .thanks,
            by: [.owner, .supervisor],
            to: .status(.resolved),
            when: .solutionStands
        ),
        Transition(
            [.new],
            .thanks,
            by: [.teamAgent, .supervisor],
            to: .status(.resolved),
            when: .solutionStands,
            effects: .takes
        ),
        Transition(
            [.new],
            .thanks,
            by: [.teamAgent, .supervisor],
            to: .status(.closed),
            when: .isUnansweredFollowUp,
            withdrawn: 5
        ),
        Transition(
            [.new],
            .thanks,
            by: [.teamAgent, .supervisor],
            to: .status(.resolved),
            when: .isUnansweredFollowUp,
            effects: .takes,
            since: 5
        ),
        Transition(
            [.open],
            .thanks,
            by: [.owner, .supervisor],
            to: .status(.resolved),
            when: .isUnansweredFollowUp,
            since: 5
        ),
        Transition([.resolved], .acceptSolution, by: [.requester, .link], to: .status(.closed)),
        // An AI agent can never declare a case solved, but the customer can.
        Transition(
            [.open, .pending],
            .acceptSolution,
            by: [.requester, .link],
            to: .status(.closed),
            when: .machineOwns
        ),
        Transition(
            [.open, .pending],
            .rejectSolution,
            by: [.requester, .link],
            to: .status(.new),
            when: .machineOwns
        ),
        Transition(
            [.resolved],
            .rejectSolution,
            by: [.requester, .link],
            to: .work,
            effects: .reopens
        ),
        Transition(
            [.resolved],
            .reopen,
            by: [.owner, .supervisor],
            to: .work,
            guards: [.carries(.reason)],
            effects: .reopens
        ),
        Transition(
            [.resolved],
            .reopen,
            by: .teamAgent,
            to: .status(.open),
            guards: [.carries(.reason), .room],
            effects: [.takes, .reopens]
        ),
        Transition(live, .close, by: .requester, to: .status(.closed), guards: [.noNotes]),
        Transition(live, .close, by: .link, to: .status(.closed), guards: [.noNotes], since: 5),
        Transition(
            unowned,
            .close,
            by: [.teamAgent, .supervisor],
            to: .status(.closed),
            guards: [.notForSupervisors, .carries(.notes)]
        ),
        Transition(
            inHand,
            .close,
            by: [.owner, .supervisor],
            to: .status(.closed),
            guards: [.carries(.notes)]
        ),
        Transition(
            [.resolved],
            .closeByTimer,
            by: .system,
            to: .status(.closed),
            guards: [.dueAtSweep]
        ),
        Transition(
            [.closed],
            .archive,
            by: .system,
            to: .status(.archived),
            guards: [.closedBeforeBoundary]
        ),
        Transition([.resolved], .withdraw, by: .requester, to: .status(.closed)),
        Transition(
            [.new],
            .delete,
            by: .teamAgent,
            to: .status(.deleted),
            guards: [.carries(.reason)]
        ),
        Transition(
            [.assigned, .open, .pending],
            .delete,
            by: .owner,
            to: .status(.deleted),
            guards: [.carries(.reason)]
        ),
        Transition(
            beforeClosed + ended,
            .delete,
            by: .supervisor,
            to: .status(.deleted),
            guards: [.carries(.reason)]
        ),
        Transition([.deleted], .restore, by: .supervisor, to: .asBefore, guards: [.notErased]),
        Transition(
            beforeClosed + ended,
            .erase,
            by: .supervisor,
            to: .status(.deleted),
            guards: [.carries(.reason)]
        ),
        Transition(
            [.deleted],
            .erase,
            by: .supervisor,
            to: .same,
            guards: [.notErased, .carries(.reason)]
        ),
        Transition([.deleted], .erase, by: .system, to: .same, guards: [.notErased, .binTimeOver]),
        Transition([.archived], .erase, by: .system, to: .status(.deleted)),
        Transition(
            ended,
            .submitSurvey,
            by: [.requester, .link],
            to: .same,
            guards: [.once]
        ),
        Transition(
            ended,
            .markRead,
            by: [.teamAgent, .owner, .supervisor],
            to: .same,
            guards: [.unread]
        ),
    ]

    /// Transitions for comments, drafts and automatic replies.
    private static let talk: [Transition] = [
        Transition(
            [.new, .escalated, .assigned, .open],
            .comment,
            by: [.requester, .link],
            to: .same,
            guards: [.carriesMessage]
        ),
        Transition(
            [.parked, .pending],
            .comment,
            by: [.requester, .link],
            to: .work,
            guards: [.carriesMessage]
        ),
        Transition(
            [.resolved],
            .comment,
            by: [.requester, .link],
            to: .work,
            guards: [.carriesMessage]
        ),
        Transition(
            [.pending],
            .comment,
            by: .awaitedParty,
            to: .work,
            guards: [.carriesMessage],
            effects: .thirdParty
        ),
        Transition(
            [.parked, .pending],
            .comment,
            by: .correspondent,
            to: .work,
            guards: [.carriesMessage],
            effects: .thirdParty
        ),
        Transition(
            [.resolved],
            .comment,
            by: .correspondent,
            to: .work,
            guards: [.carriesMessage],
            effects: .thirdParty
        ),
        Transition(
            live,
            .comment,
            by: .intake,
            to: .same,
            guards: [.carriesMessage],
            effects: .thirdParty
        ),
        Transition([.assigned], .comment, by: .owner, to: .work, guards: [.carriesMessage]),
        Transition(
            [.open],
            .comment,
            by: .owner,
            to: .status(.pending),
            when: .queueSaysCommentPends,
            guards: [.carriesMessage]
        ),
        Transition(
            inHand + [.resolved],
            .comment,
            by: [.owner, .supervisor, .aiSender],
            to: .same,
            guards: [.carriesMessage]
        ),
        // An agent who replies to an unowned case becomes its owner, even if that exceeds their
        // case limit. Otherwise the case would be offered to another agent, who would reply a
        // second time.
        Transition(
            unowned,
            .comment,
            by: [.teamAgent, .supervisor],
            to: .status(.open),
            guards: [.handedUpToActor, .carriesMessage],
            effects: .takes
        ),
        Transition(
            unowned,
            .answerWithoutTaking,
            by: .supervisor,
            to: .same,
            guards: [.carries(.text)],
            withdrawn: 5
        ),
        Transition(
            [.new],
            .comment,
            by: .aiSender,
            to: .status(.open),
            guards: [.carriesMessage],
            effects: .takes
        ),
        // An AI agent's draft is only a suggestion. A person decides whether to send it.
        Transition(live, .draft, by: .aiAgent, to: .same, guards: [.carries(.text)]),
        Transition(
            beforeClosed,
            .automaticReply,
            by: [.intake, .requester],
            to: .same,
            effects: .staysInside
        ),
        // An out-of-office reply to an ended case is stored there as an internal note. It does not
        // create a follow-up case.
        Transition(ended, .automaticReply, by: .intake, to: .same, effects: .staysInside),
    ]

    /// Transitions that record whether a mail reached the customer. If a reply was not delivered,
    /// the case reopens for its owner. These transitions trust a reported bounce, so mail intake
    /// must first verify that it is about a mail that we sent.
    private static let delivery: [Transition] = [
        Transition(beforeClosed + ended, .delivered, by: .system, to: .same),
        Transition(
            [.assigned, .parked, .pending, .resolved],
            .deliveryFailed,
            by: [.system, .correspondent],
            to: .work,
            when: .answerIsMissing,
            guards: [.carries(.reason)]
        ),
        Transition(
            beforeClosed + ended,
            .deliveryFailed,
            by: [.system, .intake],
            to: .same,
            guards: [.carries(.reason)]
        ),
        // A mail may still be in flight when its case is deleted. Record the delivery result
        // anyway, because the case may be restored later.
        Transition([.deleted], .delivered, by: .system, to: .same, guards: [.notErased]),
        Transition(
            [.deleted],
            .deliveryFailed,
            by: [.system, .intake],
            to: .same,
            guards: [.notErased, .carries(.reason)]
        ),
    ]

    /// Housekeeping transitions, such as notes, tags, links and field updates.
    private static let upkeep: [Transition] =
        [.note, .addTag, .removeTag, .attachInteraction, .update].map {
            Transition(
                beforeClosed,
                $0,
                by: [.teamAgent, .supervisor, .aiAgent],
                to: .same,
                guards: $0 == .note ? [.carries(.note)] : $0 == .update ? [.contactStays] : []
            )
        } + [
            Transition(beforeClosed, .forward, by: [.teamAgent, .supervisor], to: .same),
            Transition(beforeClosed, .markSender, by: [.teamAgent, .supervisor], to: .same),
            Transition(beforeClosed + ended, .split, by: [.teamAgent, .supervisor], to: .same),
            Transition(beforeClosed + ended, .review, by: .reviewer, to: .same),
            Transition(
                beforeClosed,
                .link,
                by: [.teamAgent, .supervisor, .aiAgent],
                to: .same,
                guards: [.linkByStaff]
            ),
            Transition(
                ended,
                .link,
                by: [.system, .intake],
                to: .same,
                guards: [.linkFromFollowUp]
            ),
            Transition(
                [.new, .escalated, .assigned, .open, .resolved],
                .update,
                by: .requester,
                to: .same,
                guards: [.ownDetailsOnly]
            ),
            Transition(
                [.parked, .pending],
                .update,
                by: .requester,
                to: .work,
                guards: [.ownDetailsOnly]
            ),
        ]
}
