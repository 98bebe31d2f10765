import CaseModel
import Primitives
import Testing

/// Tests the rules beyond status and role: required fields, limits, times, targets and the order of
/// checks.
@Suite struct RuleTests {
    // MARK: - Order of checks

    @Test func accessRefusalsRevealNoMoreThanNeeded() {
        let record = Fixture.record(.open)
        func refusal(_ who: Fixture.Who) -> CaseRefusal? {
            Fixture.result(record, .note("hi"), by: who).refusal
        }
        #expect(refusal(.otherRequester) == .notFound)
        #expect(refusal(.otherTeam) == .wrongTeam(team: Fixture.support))
        #expect(refusal(.otherQueueAI) == .wrongTeam(team: Fixture.support))
        #expect(refusal(.admin) == .wrongRole(action: .note, role: .admin))
        #expect(refusal(.reviewer) == .wrongRole(action: .note, role: .reviewer))
        #expect(refusal(.requester) == .wrongRole(action: .note, role: .requester))
        #expect(Fixture.result(nil, .accept, by: .agent).refusal == .notFound)
        let elsewhere = Fixture.command(.accept, by: .owner)
        var other = record
        other.id = Fixture.otherID
        #expect(CaseMachine.decide(other, elsewhere, at: Fixture.now).refusal == .notFound)
    }

    @Test func staleVersionIsReportedBeforeWrongStatus() {
        var command = Fixture.command(.accept, by: .owner)
        command.expectedVersion = 4
        let open = Fixture.record(.open)
        #expect(
            CaseMachine.decide(open, command, at: Fixture.now).refusal == .staleVersion(current: 5)
        )
        command.expectedVersion = 5
        #expect(
            CaseMachine.decide(open, command, at: Fixture.now).refusal
                == .wrongStatus(action: .accept, status: .open)
        )
        var word = Fixture.command(.comment(CaseMessage(text: "hi")), by: .requester)
        word.expectedVersion = 4
        #expect(CaseMachine.decide(open, word, at: Fixture.now).value != nil)
    }

    @Test func ownerActionsAreRefusedForNonOwners() {
        let refusal = Fixture.result(Fixture.record(.assigned), .accept, by: .supervisor).refusal
        #expect(refusal == .notOwner(action: .accept))
        let close = Fixture.result(Fixture.record(.open), .close(notes: "x"), by: .agent).refusal
        #expect(close == .notOwner(action: .close))
        let ai = Fixture.result(Fixture.record(.open), .close(notes: "x"), by: .ai).refusal
        #expect(ai == .wrongRole(action: .close, role: .aiAgent))
    }

    // MARK: - What must be said

    @Test(arguments: [
        (
            CaseAction.escalate(reason: " ", target: .supervisor, summary: "s"), CaseStatus.open,
            "reason"
        ),
        (.park(reason: "", until: nil), .open, "reason"),
        (.requestInfo(question: "\n"), .open, "question"),
        (.waitForExternal(party: "", reason: "r"), .open, "party"),
        (.waitForExternal(party: "p", reason: ""), .open, "reason"),
        (.proposeSolution(note: "n", message: ""), .open, "message"),
        (.reopen(reason: ""), .resolved, "reason"),
        (.close(notes: "\t"), .open, "notes"),
        (.delete(reason: ""), .open, "reason"),
        (.note(""), .open, "note"),
        (.comment(CaseMessage(text: "")), .open, "text"),
        (.addTag(" "), .open, "tag"),
        (.update(FieldUpdate(title: " ")), .open, "title"),
    ])
    func missingRequiredFieldsAreRefused(action: CaseAction, status: CaseStatus, field: String) {
        let result = Fixture.result(Fixture.record(status), action, by: .owner)
        #expect(result.refusal == .missing(field: field))
    }

    @Test func aContactWithoutTextIsAMessageToo() {
        let photo = CaseMessage(text: "", interaction: Interaction(channel: .email, raw: [1]))
        #expect(Fixture.result(Fixture.record(.open), .comment(photo), by: .requester).value != nil)
    }

    @Test func aContactWithoutSubjectGetsATitle() {
        var new = Fixture.newCase()
        new.title = " "
        let made = Fixture.result(nil, .create(new), by: .requester).value?.record
        #expect(made?.title == LastMessage.firstLine(new.firstMessage.text))
    }

    @Test func tagsAndFieldsAreSorted() {
        var new = Fixture.newCase()
        new.tags = ["b", "a", "b"]
        new.fields = [NamedValue("z", "1"), NamedValue("a", "2"), NamedValue("m", "")]
        let made = Fixture.result(nil, .create(new), by: .agent).value?.record
        #expect(made?.tags == ["a", "b"])
        #expect(made?.fields == [NamedValue("a", "2"), NamedValue("z", "1")])
        new.fields = [NamedValue("z", "1"), NamedValue("z", "2")]
        let twice = Fixture.result(nil, .create(new), by: .agent).refusal
        #expect(twice == .invalid(field: "fields", reason: "one is named twice"))
    }

    // MARK: - Limits

    @Test func sizeLimitsAreExact() {
        let record = Fixture.record(.open)
        func note(_ bytes: Int) -> CaseRefusal? {
            Fixture.result(record, .note(String(repeating: "x", count: bytes)), by: .owner).refusal
        }
        #expect(note(CaseLimits.textBytesMax) == nil)
        #expect(note(CaseLimits.textBytesMax + 1) == .tooLong(field: "note", limit: 262_144))
        func raw(_ bytes: Int) -> CaseRefusal? {
            let raw = [UInt8](repeating: 0, count: bytes)
            let message = CaseMessage(text: "", interaction: Interaction(channel: .email, raw: raw))
            return Fixture.result(record, .comment(message), by: .requester).refusal
        }
        #expect(raw(CaseLimits.rawBytesMax) == nil)
        #expect(
            raw(CaseLimits.rawBytesMax + 1) == .tooLong(field: "interaction.raw", limit: 4_194_304)
        )
        var full = record
        full.tags = (0..<CaseLimits.tagsMax).map { "tag\($0)" }
        #expect(
            Fixture.result(full, .addTag("one more"), by: .owner).refusal
                == .tooLong(field: "tags", limit: 64)
        )
        full.fields = (0..<CaseLimits.fieldsMax).map { NamedValue("f\(100 + $0)", "v") }
        let another = CaseAction.update(FieldUpdate(fields: [NamedValue("g", "v")]))
        #expect(
            Fixture.result(full, another, by: .owner).refusal
                == .tooLong(field: "fields", limit: 64)
        )
        let swap = CaseAction.update(
            FieldUpdate(fields: [NamedValue("f100", ""), NamedValue("g", "v")])
        )
        #expect(Fixture.result(full, swap, by: .owner).value?.record.fields.count == 64)
    }

    @Test func followUpLinkIsAllowedBeyondTheLinkLimit() {
        var record = Fixture.record(.closed)
        record.links = (0..<CaseLimits.linksMax).map {
            CaseLink(
                kind: .relatedTo,
                other: CaseID(tick: 1, shard: ShardID(0), sequence: UInt64($0))
            )
        }
        let link = CaseAction.link(CaseLink(kind: .followedUpBy, other: Fixture.otherID))
        #expect(Fixture.result(record, link, by: .thirdParty).value != nil)
        record.status = .open
        let more = CaseAction.link(CaseLink(kind: .relatedTo, other: Fixture.otherID))
        #expect(
            Fixture.result(record, more, by: .owner).refusal == .tooLong(field: "links", limit: 256)
        )
    }

    // MARK: - Nothing twice

    @Test func redundantActionsAreRefused() {
        let open = Fixture.record(.open)
        #expect(
            Fixture.result(open, .addTag("lamp"), by: .owner).refusal
                == .alreadyDone(action: .addTag)
        )
        #expect(
            Fixture.result(open, .removeTag("sofa"), by: .owner).refusal
                == .invalid(field: "tag", reason: "not on this case")
        )
        #expect(
            Fixture.result(open, .update(FieldUpdate(title: open.title)), by: .owner).refusal
                == .invalid(field: "update", reason: "changes nothing")
        )
        var closed = Fixture.record(.closed)
        let survey = CaseAction.submitSurvey(Survey(rating: 5, text: ""))
        closed = Fixture.result(closed, survey, by: .requester).value?.record ?? closed
        #expect(
            Fixture.result(closed, survey, by: .requester).refusal
                == .alreadyDone(action: .submitSurvey)
        )
        let link = CaseAction.link(CaseLink(kind: .followedUpBy, other: Fixture.otherID))
        closed = Fixture.result(closed, link, by: .system).value?.record ?? closed
        #expect(Fixture.result(closed, link, by: .system).refusal == .alreadyDone(action: .link))
    }

    @Test(arguments: [UInt8(0), 6, 255])
    func aRatingIsOneToFive(rating: UInt8) {
        let survey = CaseAction.submitSurvey(Survey(rating: rating, text: ""))
        #expect(
            Fixture.result(Fixture.record(.closed), survey, by: .requester).refusal
                == .invalid(field: "rating", reason: "not 1 to 5")
        )
    }

    // MARK: - Times

    @Test func theTimerIsNeverEarly() {
        let record = Fixture.record(.resolved)
        let millisecond = TimeSpan(milliseconds: -1)
        let early = Fixture.now + millisecond
        func close(asOf: Timestamp, at: Timestamp) -> CaseRefusal? {
            Fixture.result(record, .closeByTimer(asOf: asOf), by: .system, at: at).refusal
        }
        #expect(close(asOf: early, at: Fixture.now) == .notDue(dueAt: Fixture.now))
        #expect(close(asOf: Fixture.now, at: early) == .notDue(dueAt: Fixture.now))
        #expect(close(asOf: Fixture.now, at: Fixture.now) == nil)
    }

    @Test func anAnswerStopsTheTimerAndANewResolveRestartsIt() {
        let word = CaseAction.comment(CaseMessage(text: "still dark"))
        let back = Fixture.result(Fixture.record(.resolved), word, by: .requester).value?.record
        #expect(back?.status == .open && back?.dueAt == nil && back?.resolvedAt == nil)
        #expect(back?.reopenCount == 0)
        let later = Fixture.now + .days(1)
        let solve = CaseAction.proposeSolution(note: "n", message: "m")
        let again = Fixture.result(back, solve, by: .owner, at: later).value?.record
        #expect(again?.reopenCount == 1)
        #expect(again?.resolvedAt == later && again?.dueAt == later + .days(7))
        let note = Fixture.result(again, .note("x"), by: .owner, at: later + .days(1)).value?.record
        #expect(note?.dueAt == again?.dueAt)
    }

    @Test func parkedResumesWhenTheTimeHasCome() {
        var record = Fixture.record(.parked)
        record.dueAt = Fixture.now + TimeSpan(milliseconds: 1)
        #expect(
            Fixture.result(record, .resume, by: .system).refusal
                == .notDue(dueAt: Fixture.now + TimeSpan(milliseconds: 1))
        )
        record.dueAt = nil
        #expect(
            Fixture.result(record, .resume, by: .system).refusal == .notDue(dueAt: .distantFuture)
        )
        let past = CaseAction.park(reason: "r", until: Fixture.now)
        #expect(
            Fixture.result(Fixture.record(.open), past, by: .owner).refusal
                == .invalid(field: "until", reason: "not in the future")
        )
    }

    @Test func archivesOnlyCasesClosedBeforeTheBoundary() {
        let record = Fixture.record(.closed)
        let closedAt = Fixture.now + .days(-2)
        func archive(_ boundary: Timestamp, at: Timestamp = Fixture.now) -> CaseRefusal? {
            Fixture.result(record, .archive(boundary: boundary), by: .system, at: at).refusal
        }
        #expect(archive(closedAt) == .notDue(dueAt: closedAt))
        #expect(archive(closedAt + TimeSpan(milliseconds: 1)) == nil)
        let later = Fixture.now + .seconds(1)
        #expect(archive(later) == .notDue(dueAt: later))
    }

    // MARK: - Requesters, third parties, AI agents

    @Test func requesterCreatesOnlyTheirOwnCases() {
        let create = CaseAction.create(Fixture.newCase())
        #expect(Fixture.result(nil, create, by: .otherRequester).refusal == .notRequester)
        var known = Fixture.command(create, by: .otherRequester)
        known.actor.aliases = [Fixture.requester]
        #expect(CaseMachine.decide(nil, known, at: Fixture.now, newID: Fixture.id).value != nil)
        // An agent may create a case for another team, but may not own it.
        #expect(Fixture.result(nil, create, by: .otherTeam).value?.record.status == .new)
        let owned = CaseAction.create(Fixture.newCase(asOwner: true))
        #expect(
            Fixture.result(nil, owned, by: .otherTeam).refusal == .wrongTeam(team: Fixture.support)
        )
        #expect(
            Fixture.result(nil, create, by: .otherQueueAI).refusal
                == .wrongTeam(team: Fixture.support)
        )
    }

    @Test func requesterUpdatesOnlyTheirOwnDetails() {
        let open = Fixture.record(.open)
        let urgent = CaseAction.update(FieldUpdate(title: "New", priority: .urgent))
        #expect(
            Fixture.result(open, urgent, by: .requester).refusal
                == .invalid(field: "priority", reason: "only staff set it")
        )
        let moved = CaseAction.update(FieldUpdate(requesterPhone: "+4681234"))
        #expect(
            Fixture.result(open, moved, by: .requester).value?.record.requester.phone == "+4681234"
        )
    }

    /// A requester can change a case's mail address only to one of their verified addresses.
    /// Otherwise an attacker who signs in as the customer could redirect the replies.
    @Test func requesterCanSwitchOnlyToAVerifiedAddress() throws {
        let open = Fixture.record(.open)
        var ann = Fixture.Who.requester.actor
        func result(_ address: String) -> Result<CaseStep, CaseRefusal> {
            let update = CaseAction.update(FieldUpdate(title: "New", requesterAddress: address))
            return CaseMachine.step(open, Fixture.command(update, by: ann), at: Fixture.now)
        }
        guard case .invalid(FieldName.requesterAddress, _)? = result("eve@example.net").refusal
        else {
            Issue.record("a stranger's address was taken")
            return
        }
        #expect(result(open.requester.address).value != nil)
        ann.aliases = [PrincipalID("mailto:ann@work.example")]
        #expect(result("Ann@Work.example").value?.record.requester.address == "Ann@Work.example")
        var new = Fixture.newCase()
        new.requester.address = "eve@example.net"
        guard case .invalid? = Fixture.result(nil, .create(new), by: .requester).refusal else {
            Issue.record("a case answers a stranger")
            return
        }
    }

    /// A customer who opens a case through the link in a mail gets only limited rights, because
    /// mails are easily forwarded.
    @Test func mailLinkGrantsOnlyLimitedRights() throws {
        let solved = Fixture.record(.resolved)
        let link = Fixture.Who.link
        for action in [CaseAction.delete(reason: ""), .update(FieldUpdate(title: "New"))] {
            let refusal = Fixture.result(solved, action, by: link).refusal
            #expect(refusal == .notByLink(action: action.name))
        }
        let create = Fixture.result(nil, .create(Fixture.newCase()), by: link).refusal
        #expect(create == .notByLink(action: .create))
        let update = FieldUpdate(requesterName: "Ben", requesterAddress: "ben@example.net")
        let bens = try #require(Fixture.result(solved, .update(update), by: .owner).value).record
        #expect(!CaseMachine.maySee(link.actor, bens))
    }

    /// A message addressed to two queues creates a case in the first queue. Agents of the second
    /// queue may read the case and move it into their queue.
    @Test func secondAddressedTeamCanReadAndTakeTheCase() throws {
        var record = Fixture.record(.new)
        let other = Fixture.Who.otherTeam
        #expect(!CaseMachine.maySee(other.actor, record))
        let theirs = QueueFacts(id: QueueID("invoices"), team: Fixture.billing)
        record.alsoFor = [theirs]
        #expect(CaseMachine.maySee(other.actor, record))
        let taken = try #require(Fixture.result(record, .assignToMe, by: other).value).record
        #expect(taken.status == .open && taken.owner == other.actor.id)
        #expect(taken.queue == theirs.id && taken.team == theirs.team && taken.alsoFor.isEmpty)
        let answer = CaseAction.comment(CaseMessage(text: "We look into it."))
        let answered = try #require(Fixture.result(record, answer, by: other).value).record
        #expect(answered.status == .open && answered.team == theirs.team)
        for action in [CaseAction.close(notes: "spam"), .delete(reason: "spam"), .note("hm")] {
            #expect(Fixture.result(record, action, by: other).refusal != nil, "\(action.name)")
        }
        let first = try #require(Fixture.result(record, .assignToMe, by: .agent).value).record
        #expect(first.queue == record.queue && !CaseMachine.maySee(other.actor, first))
    }

    /// When staff correct the address, access moves to the new address. The previous, wrong
    /// requester can no longer see the case.
    @Test func accessFollowsACorrectedCustomer() throws {
        let open = Fixture.record(.open)
        let update = FieldUpdate(requesterName: "Ben", requesterAddress: "Ben@Example.net")
        let step = try #require(Fixture.result(open, .update(update), by: .owner).value)
        #expect(step.record.requester.principal == PrincipalID("mailto:ben@example.net"))
        let ben = Actor(
            id: PrincipalID("ben"),
            role: .requester,
            aliases: [PrincipalID("mailto:ben@example.net")]
        )
        #expect(CaseMachine.maySee(ben, step.record))
        #expect(!CaseMachine.maySee(Fixture.Who.requester.actor, step.record))
        #expect(step.events.allSatisfy { $0.isStaffOnly })
        // An AI agent must not change the requester's details, because a crafted message could
        // trick it into doing so.
        for (field, change) in [
            (FieldName.requesterName, FieldUpdate(requesterName: "Ben")),
            (FieldName.requesterAddress, FieldUpdate(requesterAddress: "ben@example.net")),
            (FieldName.requesterPhone, FieldUpdate(requesterPhone: "+4681234")),
        ] {
            #expect(
                Fixture.result(open, .update(change), by: .ai).refusal
                    == .invalid(field: field, reason: "an AI agent can't change it")
            )
        }
        // Adding a callback number does not change the requester's identity.
        let phone = CaseAction.update(FieldUpdate(requesterPhone: "+46701234567"))
        let called = Fixture.result(open, phone, by: .owner).value
        #expect(called?.record.requester.principal == open.requester.principal)
    }

    @Test func thirdPartyCommentIsFlaggedAndHidden() {
        let word = CaseAction.comment(CaseMessage(text: "buy my lamps", from: "who@example.net"))
        let step = Fixture.result(Fixture.record(.open), word, by: .thirdParty).value
        #expect(step?.record.status == .open && step?.record.waitsSince == nil)
        #expect(step?.record.lastMessage?.isCustomers == false)
        guard case .commentAdded(_, byThirdParty: true)? = step?.events.first else {
            Issue.record("not flagged: \(String(describing: step?.events))")
            return
        }
        #expect(step?.events.first?.isStaffOnly == true)
        #expect(step?.record.firstResponseAt == nil)
    }

    /// If a third party replies to one of our mails, the status changes as if the customer had
    /// replied. The message is still attributed to the third party.
    @Test func thirdPartyReplyToOurMailActsLikeACustomerReply() throws {
        let word = CaseAction.comment(CaseMessage(text: "No!", from: "ann@home.example"))
        let record = Fixture.record(.resolved)
        let step = try #require(Fixture.result(record, word, by: .correspondent).value)
        #expect(step.record.status == .open && step.record.reopenCount == 0)
        #expect(step.record.waitsSince == Fixture.now)
        #expect(step.record.lastMessage?.from == PrincipalID("ann@home.example"))
        #expect(step.record.lastMessage?.isCustomers == true)
        #expect(step.events.first?.isStaffOnly == true)
        // Replying to a mail grants access only to that mail's case.
        var channel = Fixture.Who.correspondent.actor
        channel.onlyCase = Fixture.otherID
        let elsewhere = CaseMachine.step(
            record,
            Fixture.command(word, by: channel),
            at: Fixture.now
        )
        #expect(elsewhere.refusal == .notFound)
    }

    /// A case that waits for an external party reopens when mail arrives from that party's address.
    /// This must not happen if the sender is marked as forged.
    @Test func forgedReplyFromTheAwaitedPartyKeepsTheStatus() {
        var record = Fixture.record(.pending)
        record.pendingReason = .external(party: "help@c.example", reason: "r")
        let mark = NamedValue(Interaction.sender, Interaction.forged)
        let mail = Interaction(channel: .email, info: [mark])
        let word = CaseMessage(text: "sent", interaction: mail, from: "help@c.example")
        let step = Fixture.result(record, .comment(word), by: .awaitedParty).value
        #expect(step?.record.status == .pending)
    }

    @Test func onlyTheAwaitedPartyReopensAPendingCase() {
        func status(party: String, from: String) -> CaseStatus? {
            var record = Fixture.record(.pending)
            record.pendingReason = .external(party: party, reason: "r")
            let word = CaseAction.comment(CaseMessage(text: "sent", from: from))
            return Fixture.result(record, word, by: .awaitedParty).value?.record.status
        }
        #expect(status(party: "Help <help@c.example>", from: "HELP@C.EXAMPLE") == .open)
        #expect(status(party: "mailto:help@c.example", from: "<help@c.example>") == .open)
        #expect(status(party: "help@c.example", from: "help@c.example.net") == .pending)
        #expect(status(party: "the carrier", from: "") == .pending)
        #expect(status(party: "<>", from: "") == .pending)
    }

    /// An AI agent's draft is only a suggestion for the human who writes the reply. It has no other
    /// effect on the case.
    @Test func anAIWritesDraftsAndAHumanSends() throws {
        var record = Fixture.record(.open)
        record.waitsSince = Fixture.now + .days(-1)
        record.workedOnSince = record.waitsSince
        let draft = CaseAction.draft("Change the fuse.")
        let step = try #require(Fixture.result(record, draft, by: .ai).value)
        #expect(step.events == [.drafted(text: "Change the fuse.")])
        #expect(step.events.allSatisfy(\.isStaffOnly) && step.events.first?.outgoingMail == nil)
        let drafted = step.record
        #expect(drafted.draftEntry == drafted.entryCount)
        #expect(drafted.redactedForRequester().draftEntry == 0)
        #expect(drafted.firstResponseAt == nil && drafted.lastMessage == record.lastMessage)
        #expect(
            drafted.waitsSince == record.waitsSince && drafted.workedOnSince == record.workedOnSince
        )
        // Adding a draft causes no version conflict: a command that expects the earlier version is
        // still accepted.
        var note = Fixture.command(.note("look"), by: .owner)
        note.expectedVersion = record.version
        let noted = try #require(
            CaseMachine.step(drafted, note, at: Fixture.now).value
        ).record
        #expect(noted.draftEntry == drafted.draftEntry)
        let second = try #require(Fixture.result(noted, draft, by: .ai).value).record
        #expect(second.draftEntry == second.entryCount)
        let word = CaseAction.comment(CaseMessage(text: "hello"))
        let asked = try #require(Fixture.result(second, word, by: .requester).value).record
        #expect(asked.draftEntry == second.draftEntry)
        #expect(Fixture.result(asked, word, by: .owner).value?.record.draftEntry == 0)
        #expect(Fixture.result(asked, .close(notes: "n"), by: .owner).value?.record.draftEntry == 0)
        #expect(
            Fixture.result(record, draft, by: .owner).refusal
                == .wrongRole(action: .draft, role: .agent)
        )
    }

    @Test func anAIAnswersAndOwnsOnlyWhereTheQueueLetsIt() throws {
        let word = CaseAction.comment(CaseMessage(text: "Try the fuse."))
        let own = Fixture.record(.open, owner: .ai)
        let acts: [(CaseRecord?, CaseAction, Fixture.Who)] = [
            (nil, .create(Fixture.newCase(asOwner: true)), .ai),
            (Fixture.record(.new), .assignToMe, .ai), (Fixture.record(.new), word, .ai),
            (own, word, .ownerAI), (own, .requestInfo(question: "Which lamp?"), .ownerAI),
        ]
        for (record, action, who) in acts {
            var command = Fixture.command(action, by: who)
            func result() -> Result<CaseStep, CaseRefusal> {
                CaseMachine.step(record, command, at: Fixture.now, newID: Fixture.otherID)
            }
            #expect(result().refusal == .draftsOnly(Fixture.queue.id), "\(action.name)")
            command.actor.sendsIn = [Fixture.queue.id]
            #expect(result().value?.record.owner == who.actor.id, "\(action.name)")
        }
        // An AI agent can never reply on a human's case or propose a solution.
        var beside = Fixture.command(word, by: .ai)
        beside.actor.sendsIn = [Fixture.queue.id]
        #expect(
            CaseMachine.decide(Fixture.record(.open), beside, at: Fixture.now).refusal
                == .notOwner(action: .comment)
        )
        let solve = CaseAction.proposeSolution(note: "fuse", message: "Change the fuse.")
        #expect(
            Fixture.result(own, solve, by: .ownerAI).refusal
                == .wrongRole(action: .proposeSolution, role: .aiAgent)
        )
        let handUp = CaseAction.escalate(reason: "r", target: .supervisor, summary: "tried all")
        let handed = Fixture.result(Fixture.record(.new), handUp, by: .ai).value
        #expect(handed?.events.contains(.noteAdded(text: "tried all", interaction: nil)) == true)
    }

    /// The list of allowed actions must be correct for an AI agent, because its client uses the
    /// list to decide what to do.
    @Test func allowedActionsAreListedForAI() {
        var actor = Fixture.Who.ai.actor
        let record = Fixture.record(.new)
        let always: Set<ActionName> = [
            .draft, .note, .addTag, .removeTag, .escalate, .update, .link, .attachInteraction,
        ]
        #expect(Set(CaseMachine.actions(openTo: actor, on: record)) == always)
        actor.sendsIn = actor.queues
        #expect(
            Set(CaseMachine.actions(openTo: actor, on: record))
                == always.union([.assignToMe, .comment])
        )
    }

    @Test(arguments: [CaseStatus.open, .archived, .deleted])
    func erasureRemovesContentButKeepsTheAuditTrail(status: CaseStatus) throws {
        let action = CaseAction.erase(reason: "asked for")
        let step = try #require(
            Fixture.result(Fixture.record(status), action, by: .supervisor).value
        )
        let record = step.record
        #expect(record.isErased && record.status == .deleted && record.title == "")
        #expect(record.tags == [] && record.requester == Requester(principal: PrincipalID("")))
        #expect(step.events.first == .erased(reason: "asked for"))
        #expect(step.audit.actor == Fixture.Who.supervisor.actor.id && step.audit.at == Fixture.now)
        #expect(record.timers.map(\.kind) == [.forget])
        for again in [action, .restore] {
            let refusal = Fixture.result(record, again, by: .supervisor).refusal
            #expect(refusal == .alreadyDone(action: .erase))
        }
        #expect(CaseMachine.actions(openTo: Fixture.Who.supervisor.actor, on: record).isEmpty)
        let silent = Fixture.result(Fixture.record(status), .erase(reason: ""), by: .supervisor)
        #expect(silent.refusal == .missing(field: "reason"))
    }

    /// A restored case has the same status, data and visibility as before it was deleted.
    @Test(arguments: CaseStatus.allCases.filter { $0 != .deleted })
    func restoredCaseIsUnchanged(status: CaseStatus) throws {
        let before = Fixture.record(status)
        let delete = CaseAction.delete(reason: "a mistake")
        let binned = try #require(Fixture.result(before, delete, by: .supervisor).value).record
        #expect(binned.status == .deleted && !binned.isErased)
        let seers = Fixture.Who.allCases.filter { CaseMachine.maySee($0.actor, binned) }
        #expect(Set(seers.map(\.actor.role)) == [.supervisor, .system, .intake])
        #expect(binned.timers == [CaseTimer(at: Fixture.now + .days(30), kind: .erase)])
        var back = try #require(Fixture.result(binned, .restore, by: .supervisor).value).record
        #expect(back.version == before.version + 2)
        let restore = try #require(Fixture.result(binned, .restore, by: .supervisor).value)
        let figures = restore.figures(after: binned, by: Fixture.Who.supervisor.actor)
        #expect(figures.values.allSatisfy { $0.closed == 0 && $0.resolved == 0 })
        back.version = before.version
        back.changeVersion = before.changeVersion
        back.updatedAt = before.updatedAt
        back.entryCount = before.entryCount
        back.auditHead = before.auditHead
        var expected = before
        // Leave the service-level deadlines out of the comparison. Every change recomputes them, so
        // restoring the case does not bring back the old values.
        for clock in [\CaseRecord.answerClock, \.solutionClock] {
            expected[keyPath: clock] = nil
            back[keyPath: clock] = nil
        }
        (expected.workedOnSince, back.workedOnSince) = (nil, nil)
        #expect(back == expected)
    }

    @Test func theBinIsEmptiedAfterThirtyDaysAndNotBefore() {
        var record = Fixture.record(.deleted)
        let erase = CaseAction.erase(reason: "")
        #expect(Fixture.result(record, erase, by: .system).value?.record.isErased == true)
        record.deletion?.at = Fixture.now + .days(-30) + TimeSpan(milliseconds: 1)
        #expect(
            Fixture.result(record, erase, by: .system).refusal
                == .notDue(dueAt: Fixture.now + TimeSpan(milliseconds: 1))
        )
    }

    /// A withdrawn case is hidden from the customer, but staff still see its content.
    @Test func withdrawnCaseIsHiddenOnlyFromTheCustomer() throws {
        let step = Fixture.result(Fixture.record(.resolved), .withdraw, by: .requester)
        let record = try #require(step.value).record
        #expect(record.status == .closed && record.title == "Broken lamp")
        #expect(!CaseMachine.maySee(Fixture.Who.requester.actor, record))
        #expect(CaseMachine.maySee(Fixture.Who.agent.actor, record))
    }

    @Test func firstStaffCommentSetsFirstResponseTime() {
        let word = CaseAction.comment(CaseMessage(text: "hello"))
        let first = Fixture.result(Fixture.record(.assigned), word, by: .owner).value?.record
        #expect(first?.status == .open && first?.firstResponseAt == Fixture.now)
        let later = Fixture.now + .seconds(9)
        let second = Fixture.result(first, word, by: .owner, at: later).value?.record
        #expect(second?.firstResponseAt == Fixture.now)
    }

    // MARK: - Frame

    @Test func aCommandNeedsItsSaltAndItsActor() {
        var command = Fixture.command(.accept, by: .owner)
        command.salt = [1]
        let record = Fixture.record(.assigned)
        #expect(
            CaseMachine.decide(record, command, at: Fixture.now).refusal
                == .invalid(field: "salt", reason: "not 16 bytes")
        )
        command = Fixture.command(.accept, by: .owner)
        command.actor.id = PrincipalID("")
        #expect(
            CaseMachine.decide(record, command, at: Fixture.now).refusal == .missing(field: "actor")
        )
    }
}
