import CaseModel
import CaseServices
import Primitives
import TestTraits
import Testing

@Suite(.short) struct CommandTests {

    private typealias Action = ExecuteRequest.Action

    private func action(_ wire: Action?) throws -> CaseAction {
        try ExecuteRequest.with { $0.action = wire }.caseAction(directory: TestDirectory())
    }

    @Test func everyWireActionConvertsToTheModel() throws {
        let pairs: [(Action, CaseAction)] = [
            (.reply(.with { $0.text = "t" }), .reply(CaseMessage(text: "t"))),
            (.note(.with { $0.text = "t" }), .note("t")),
            (.assign(.with { $0.agent = "anna" }), .assign(TestDirectory.anna)),
            (
                .assign(.with { ($0.agent, $0.reason) = ("anna", "r") }),
                .assign(TestDirectory.anna, reason: "r")
            ),
            (.accept(.init()), .accept),
            (.decline(.with { $0.reason = "r" }), .decline(reason: "r")),
            (.assignToMe(.init()), .assignToMe),
            (
                .escalate(.with { ($0.reason, $0.summary, $0.target) = ("r", "s", .supervisor) }),
                .escalate(reason: "r", target: .supervisor, summary: "s")
            ),
            (
                .park(.with { ($0.reason, $0.untilMs) = ("r", 5) }),
                .park(reason: "r", until: Timestamp(rawValue: 5))
            ),
            (.park(.with { $0.reason = "r" }), .park(reason: "r", until: nil)),
            (.requestInfo(.with { $0.text = "q" }), .requestInfo(question: "q")),
            (.dismissAlert(.init()), .dismissAlert), (.undoTransfer(.init()), .undoTransfer),
            (
                .waitOnThirdParty(.with { ($0.party, $0.reason) = ("p", "r") }),
                .waitOnThirdParty(party: "p", reason: "r")
            ),
            (.draft(.with { $0.text = "d" }), .draft("d")), (.resume(.init()), .resume),
            (
                .resolve(.with { ($0.note, $0.message) = ("n", "m") }),
                .resolve(note: "n", message: "m")
            ),
            (.acceptSolution(.with { $0.text = "Thanks" }), .acceptSolution(words: "Thanks")),
            (.rejectSolution(.with { $0.reason = "r" }), .rejectSolution(reason: "r")),
            (.reopen(.with { $0.reason = "r" }), .reopen(reason: "r")),
            (.close(.with { $0.notes = "n" }), .close(notes: "n")),
            (
                .transferToQueue(.with { ($0.queue, $0.reason) = ("billing", "r") }),
                .transferToQueue(TestDirectory.billing, reason: "r")
            ),
            (
                .transferToAgent(.with { $0.agent = "anna" }),
                .transferToAgent(TestDirectory.anna, reason: "")
            ),
            (.reassign(.with { $0.agent = "anna" }), .reassign(TestDirectory.anna, reason: "")),
            (.delete(.with { $0.reason = "r" }), .delete(reason: "r")),
            (.restore(.init()), .restore),
            (.markSpam(.init()), .markSpam),
            (.erase(.with { $0.reason = "r" }), .erase(reason: "r")),
            (.withdraw(.init()), .withdraw),
            (.markRead(.init()), .markRead),
            (.update(.with { $0.title = "t" }), .update(FieldUpdate(title: "t"))),
            (.addTag(.with { $0.tag = "t" }), .addTag("t")),
            (.removeTag(.with { $0.tag = "t" }), .removeTag("t")),
            (
                .link(.with { ($0.kind, $0.idText) = (.relatedTo, "\(Fixture.caseID)") }),
                .link(CaseLinkRecord(kind: .relatedTo, other: Fixture.caseID))
            ),
            (
                .rate(SatisfactionRating(rating: 5, text: "t")),
                .rate(SatisfactionRating(rating: 5, text: "t"))
            ),
        ]
        for (wire, expected) in pairs { #expect(try action(wire) == expected) }
        // `pairs` has one entry per action, except that park and assign have two each.
        #expect(pairs.count == 35)
    }

    @Test func anUpdateCarriesWhatIsSetAndNothingElse() throws {
        let wire = UpdateAction.with {
            $0.requesterName = ""
            $0.requesterEmail = "a@example.com"
            $0.requesterPhone = "+46"
            $0.priority = .urgent
            $0.fields = [NamedValue("n", "")]
        }
        let expected = FieldUpdate(
            requesterName: "",
            requesterEmail: "a@example.com",
            requesterPhone: "+46",
            priority: .urgent,
            fields: [NamedValue("n", "")]
        )
        #expect(try action(.update(wire)) == .update(expected))
    }

    @Test func everyValidationErrorNamesItsField() {
        let pair = NamedValue("", "")
        let faults: [(Action?, String)] = [
            (nil, "action"), (.reply(.init()), "reply.text"),
            (.note(.init()), "note.text"),
            (.assign(.init()), "assign.agent"),
            (.assign(.with { $0.agent = "nobody" }), "assign.agent"),
            (
                .escalate(.with { ($0.reason, $0.target) = ("r", .team(.init("none"))) }),
                "escalate.target.team"
            ),
            (
                .escalate(.with { ($0.reason, $0.target) = ("r", .queue(.init("none"))) }),
                "escalate.target.queue"
            ),
            (.escalate(.with { $0.reason = "r" }), "escalate.target"),
            (.requestInfo(.init()), "request_info.text"),
            (.waitOnThirdParty(.init()), "wait_on_third_party.party"),
            (.transferToQueue(.init()), "transfer_to_queue.queue"),
            (.transferToQueue(.with { $0.queue = "none" }), "transfer_to_queue.queue"),
            (.transferToAgent(.init()), "transfer_to_agent.agent"),
            (.reassign(.init()), "reassign.agent"),
            (.update(.with { $0.requesterEmail = "ann at home" }), "update.requester_email"),
            (.update(.with { $0.fields = [pair] }), "update.fields"),
            (.addTag(.init()), "add_tag.tag"),
            (.link(.init()), "link.kind"), (.link(.with { $0.kind = .relatedTo }), "link.id"),
            (
                .link(.with { ($0.kind, $0.idText) = (.relatedTo, "0000000000001") }),
                "link.id"
            ),
            (.rate(SatisfactionRating(rating: 0)), "rate.rating"),
            (.rate(SatisfactionRating(rating: 6)), "rate.rating"),
        ]
        for (wire, expected) in faults {
            let invalid = #expect(throws: RequestError.self) { try action(wire) }
            #expect(invalid?.field == expected)
        }
    }
}

@Suite(.short) struct CreateTests {
    private func new(
        by actor: Actor = Fixture.staff,
        _ change: (inout CreateRequest) -> Void = { _ in }
    ) throws(RequestError) -> NewCase {
        var request = CreateRequest.with {
            $0.message = "hello"
            $0.requester = Requester(name: "Kim")
        }
        change(&request)
        return try request.newCase(by: actor, directory: TestDirectory())
    }

    private func field(_ change: (inout CreateRequest) -> Void) -> String? {
        do {
            _ = try new(change)
            return nil
        } catch { return error.field }
    }

    @Test func aFieldNeedsADefinitionAndAValueThatFitsIt() throws {
        #expect(field { $0.fields = [NamedValue("crm", "7")] } == "fields.crm")
        let free = NamedValue("n", "anything")
        let found = try new { $0.fields = [free, NamedValue("plan", "pro")] }
        #expect(found.fields == [free, NamedValue("plan", "Pro")])
        #expect(field { $0.fields = [free, NamedValue("due", "soon")] } == "fields.due")
        let update = UpdateAction.with { $0.fields = [NamedValue("amount", "much")] }
        let reason = "takes a number such as 1250.50"
        #expect(throws: RequestError("update.fields.amount", reason)) {
            try ExecuteRequest.with { $0.action = .update(update) }.caseAction(
                directory: TestDirectory()
            )
        }
    }

    @Test func minimalRequestGetsTheDefaults() throws {
        let found = try new()
        #expect(found.title.isEmpty && found.channel == .api && found.priority == .normal)
        #expect(found.queue == TestDirectory.fallback && !found.assignToMe)
        #expect(found.firstMessage == CaseMessage(text: "hello"))
    }

    @Test func everythingIsCarriedOver() throws {
        let found = try new { request in
            request.title = "t"
            request.channel = .phone
            request.channelInfo = [NamedValue("to", "")]
            request.queue = "billing"
            request.priority = .high
            request.tags = ["a"]
            request.fields = [NamedValue("n", "v")]
            request.links = [
                .with {
                    $0.kind = .followUpOf
                    $0.idText = Fixture.caseID.description
                }
            ]
            request.assignToMe = true
        }
        #expect(found.title == "t" && found.channel == .phone && found.assignToMe)
        #expect(found.channelInfo == [NamedValue("to", "")])
        #expect(found.queue == TestDirectory.billing && found.priority == .high)
        #expect(found.tags == ["a"] && found.fields == [NamedValue("n", "v")])
        #expect(found.links == [CaseLinkRecord(kind: .followUpOf, other: Fixture.caseID)])
    }

    @Test func requesterCannotImpersonateAnother() throws {
        let found = try new(by: Fixture.requester) {
            $0.requester = Requester(
                identity: UserID("somebody"),
                email: "known@example.com"
            )
        }
        #expect(found.requester.identity == Fixture.requester.id)
    }

    @Test func staffNameTheRequester() throws {
        func user(_ change: (inout Requester) -> Void) throws -> String {
            var requester = Requester()
            change(&requester)
            let found = requester
            return try new { $0.requester = found }.requester.identity.rawValue
        }
        #expect(try user { $0.identity = UserID("rolf") } == "rolf")
        #expect(try user { $0.identity = UserID("mailto:Known@Example.com") } == "rolf")
        #expect(try user { $0.identity = UserID("visitor:7") } == "visitor:7")
        let typo = Requester(identity: UserID("rofl"))
        #expect(field { $0.requester = typo } == "requester.identity")
        #expect(try user { $0.email = "known@example.com" } == "rolf")
        #expect(try user { $0.email = "x@example.com" } == "mailto:x@example.com")
        #expect(try user { $0.phone = "+46" } == "tel:+46")
        #expect(try user { $0.name = "Kim" } == "unverified:Kim")
        #expect(field { $0.requester = Requester() } == "requester")
    }

    @Test func requesterCannotSetStaffOnlyFields() throws {
        let link = CaseLink.with {
            $0.kind = .relatedTo
            $0.idText = Fixture.caseID.description
        }
        let value = NamedValue("n", "")
        let given: [(String, (inout CreateRequest) -> Void)] = [
            ("links", { $0.links = [link] }), ("queue", { $0.queue = "billing" }),
            ("priority", { $0.priority = .urgent }), ("tags", { $0.tags = ["vip"] }),
            ("fields", { $0.fields = [value] }), ("channel", { $0.channel = .phone }),
            ("channel_info", { $0.channelInfo = [value] }),
        ]
        for (name, change) in given {
            let invalid = #expect(throws: RequestError.self) {
                try new(by: Fixture.requester, change)
            }
            #expect(invalid?.field == name)
            #expect(field(change) == nil, "staff may")
        }
    }

    @Test func aLongNameStillMakesAUser() {
        for name in [Fixture.longName, String(repeating: "x", count: 320), "👩‍👩‍👧‍👦"] {
            let found = UserID.unverified(name).rawValue
            #expect(found.utf8.count <= CaseLimits.nameBytesMax)
            #expect(found.hasPrefix("unverified:") && found.count > "unverified:".count)
        }
    }

    @Test func everyValidationErrorNamesItsField() {
        #expect(field { $0.message = "" } == "message")
        #expect(field { $0.queue = "none" } == "queue")
        #expect(field { $0.requester?.email = "ann at home" } == "requester.email")
        #expect(field { $0.tags = ["a", ""] } == "tags[1]")
        #expect(field { $0.fields = [NamedValue("", "v")] } == "fields")
        #expect(field { $0.links = [.init()] } == "links[0].kind")
        #expect(
            field { $0.links = [.with { $0.kind = .relatedTo }] } == "links[0].id"
        )
    }
}
