import CaseModel
import CaseProtocol
import ClusterPrimitives
import Testing

@Suite struct CommandTests {

    /// Parses a request in protobuf text format and returns its action.
    private func action(_ text: String) throws -> CaseAction {
        try PBExecuteRequest(textFormatString: text).caseAction(directory: TestDirectory())
    }

    @Test func everyWireActionConvertsToTheModel() throws {
        let pairs: [(String, CaseAction)] = [
            ("comment { text: 't' }", .comment(CaseMessage(text: "t"))),
            ("note { text: 't' }", .note("t")),
            ("assign { agent: 'anna' }", .assign(TestDirectory.anna)),
            ("assign { agent: 'anna' reason: 'r' }", .assign(TestDirectory.anna, reason: "r")),
            ("accept {}", .accept),
            ("decline { reason: 'r' }", .decline(reason: "r")),
            ("assign_to_me {}", .assignToMe),
            (
                "escalate { reason: 'r' summary: 's' target { supervisor: true } }",
                .escalate(reason: "r", target: .supervisor, summary: "s")
            ),
            ("park { reason: 'r' until: 5 }", .park(reason: "r", until: Timestamp(rawValue: 5))),
            ("park { reason: 'r' }", .park(reason: "r", until: nil)),
            (
                "request_info { text: 'q' keep_open: true }",
                .requestInfo(question: "q", keepsOpen: true)
            ),
            ("helped {}", .helped), ("take_back {}", .takeBack),
            ("answer_without_taking { text: 'a' }", .answerWithoutTaking("a")),
            (
                "wait_for_external { party: 'p' reason: 'r' }",
                .waitForExternal(party: "p", reason: "r")
            ),
            ("draft { text: 'd' }", .draft("d")), ("resume {}", .resume),
            (
                "propose_solution { note: 'n' message: 'm' }",
                .proposeSolution(note: "n", message: "m")
            ),
            ("accept_solution { text: 'Thanks' }", .acceptSolution(words: "Thanks")),
            ("reject_solution { reason: 'r' }", .rejectSolution(reason: "r")),
            ("reopen { reason: 'r' }", .reopen(reason: "r")),
            ("close { text: 'n' }", .close(notes: "n")),
            (
                "transfer_to_queue { queue: 'billing' reason: 'r' }",
                .transferToQueue(TestDirectory.billing, reason: "r")
            ),
            (
                "transfer_to_agent { agent: 'anna' }",
                .transferToAgent(TestDirectory.anna, reason: "")
            ),
            ("reassign { agent: 'anna' }", .reassign(TestDirectory.anna, reason: "")),
            ("delete { reason: 'r' }", .delete(reason: "r")),
            ("restore {}", .restore),
            ("erase { reason: 'r' }", .erase(reason: "r")),
            ("withdraw {}", .withdraw),
            ("thanks {}", .thanks), ("mark_read {}", .markRead),
            ("update { title: 't' }", .update(FieldUpdate(title: "t"))),
            ("add_tag { text: 't' }", .addTag("t")),
            ("remove_tag { text: 't' }", .removeTag("t")),
            (
                "link { kind: LINK_KIND_RELATED_TO case_id: '\(Fixture.caseID)' }",
                .link(CaseLink(kind: .relatedTo, other: Fixture.caseID))
            ),
            ("submit_survey { rating: 5 text: 't' }", .submitSurvey(Survey(rating: 5, text: "t"))),
        ]
        for (wire, expected) in pairs { #expect(try action(wire) == expected) }
        // `pairs` has one entry per action, except that park and assign have two each.
        #expect(pairs.count == 36)
    }

    @Test func anUpdateCarriesWhatIsSetAndNothingElse() throws {
        let wire = PBUpdateAction.with {
            $0.requesterName = ""
            $0.requesterAddress = "a"
            $0.requesterPhone = "+46"
            $0.priority = .urgent
            $0.fields = [.with { $0.name = "n" }]
        }
        let expected = FieldUpdate(
            requesterName: "",
            requesterAddress: "a",
            requesterPhone: "+46",
            priority: .urgent,
            fields: [NamedValue("n", "")]
        )
        #expect(try action("update { \(wire.textFormatString()) }") == .update(expected))
    }

    @Test func everyValidationErrorNamesItsField() {
        let long = Fixture.tooLong
        let name = Fixture.longName
        let faults: [(String, String)] = [
            ("", "action"), ("comment {}", "comment.text"),
            ("comment { text: '\(long)' }", "comment.text"), ("note {}", "note.text"),
            ("assign {}", "assign.agent"),
            ("assign { agent: 'nobody' }", "assign.agent"),
            ("assign { agent: '\(name)' }", "assign.agent"),
            ("assign { agent: 'anna' reason: '\(long)' }", "assign.reason"),
            ("escalate { reason: 'r' target { team: 'none' } }", "escalate.target.team"),
            ("escalate { reason: 'r' target { queue: 'none' } }", "escalate.target.queue"),
            ("decline { reason: '\(long)' }", "decline.reason"),
            ("escalate {}", "escalate.reason"),
            ("escalate { reason: 'r' }", "escalate.target"),
            ("park {}", "park.reason"),
            ("park { reason: 'r' until: -1 }", "park.until"),
            ("request_info {}", "request_info.text"),
            ("wait_for_external {}", "wait_for_external.party"),
            ("wait_for_external { party: 'p' }", "wait_for_external.reason"),
            ("propose_solution {}", "propose_solution.note"),
            ("propose_solution { note: 'n' message: '\(long)' }", "propose_solution.message"),
            ("reject_solution { reason: '\(long)' }", "reject_solution.reason"),
            ("reopen { reason: '\(long)' }", "reopen.reason"),
            ("close { text: '\(long)' }", "close.text"),
            ("transfer_to_queue {}", "transfer_to_queue.queue"),
            ("transfer_to_queue { queue: 'none' }", "transfer_to_queue.queue"),
            (
                "transfer_to_queue { queue: 'billing' reason: '\(long)' }",
                "transfer_to_queue.reason"
            ),
            ("transfer_to_agent {}", "transfer_to_agent.agent"),
            ("transfer_to_agent { agent: 'anna' reason: '\(long)' }", "transfer_to_agent.reason"),
            ("reassign {}", "reassign.agent"),
            ("delete { reason: '\(long)' }", "delete.reason"),
            ("erase { reason: '\(long)' }", "erase.reason"),
            ("update { title: '\(long)' }", "update.title"),
            ("update { requester_name: '\(name)' }", "update.requester_name"),
            ("update { requester_address: '\(name)' }", "update.requester_address"),
            ("update { requester_phone: '\(name)' }", "update.requester_phone"),
            ("update { priority: 9 }", "update.priority"),
            ("update { fields {} }", "update.fields[0].name"),
            ("update { \(String(repeating: "fields {} ", count: 65)) }", "update.fields"),
            ("add_tag {}", "add_tag.text"),
            ("remove_tag { text: '\(name)' }", "remove_tag.text"),
            ("link {}", "link.kind"), ("link { kind: LINK_KIND_RELATED_TO }", "link.case_id"),
            ("link { kind: LINK_KIND_RELATED_TO case_id: '0000000000001' }", "link.case_id"),
            ("submit_survey {}", "submit_survey.rating"),
            ("submit_survey { rating: 261 }", "submit_survey.rating"),
            ("submit_survey { rating: 1 text: '\(long)' }", "submit_survey.text"),
        ]
        for (wire, expected) in faults {
            let fault = #expect(throws: RequestFault.self) { try action(wire) }
            #expect(fault?.field == expected)
        }
    }

    @Test func textAtTheLimitIsAccepted() throws {
        let text = String(Fixture.tooLong.dropLast())
        #expect(try action("note { text: '\(text)' }") == .note(text))
    }
}

@Suite struct CreateTests {
    private func new(
        by actor: Actor = Fixture.staff,
        _ change: (inout PBCreateRequest) -> Void = { _ in }
    ) throws(RequestFault) -> NewCase {
        var request = PBCreateRequest.with {
            $0.message = "hello"
            $0.requester.name = "Kim"
        }
        change(&request)
        return try request.newCase(by: actor, directory: TestDirectory())
    }

    private func field(_ change: (inout PBCreateRequest) -> Void) -> String? {
        do {
            _ = try new(change)
            return nil
        } catch { return error.field }
    }

    @Test func minimalRequestGetsTheDefaults() throws {
        let found = try new()
        #expect(found.title.isEmpty && found.channel == .api && found.priority == .normal)
        #expect(found.queue == TestDirectory.fallback && !found.asOwner)
        #expect(found.firstMessage == CaseMessage(text: "hello"))
    }

    @Test func everythingIsCarriedOver() throws {
        let found = try new { request in
            request.title = "t"
            request.channel = .call
            request.channelInfo = [.with { $0.name = "to" }]
            request.queue = "billing"
            request.priority = .high
            request.tags = ["a"]
            request.fields = [
                .with {
                    $0.name = "n"
                    $0.value = "v"
                }
            ]
            request.links = [
                .with {
                    $0.kind = .followUpOf
                    $0.caseID = Fixture.caseID.description
                }
            ]
            request.asOwner = true
        }
        #expect(found.title == "t" && found.channel == .call && found.asOwner)
        #expect(found.channelInfo == [NamedValue("to", "")])
        #expect(found.queue == TestDirectory.billing && found.priority == .high)
        #expect(found.tags == ["a"] && found.fields == [NamedValue("n", "v")])
        #expect(found.links == [CaseLink(kind: .followUpOf, other: Fixture.caseID)])
    }

    @Test func requesterCannotImpersonateAnother() throws {
        let found = try new(by: Fixture.requester) {
            $0.requester.principal = "somebody"
            $0.requester.address = "known@example.com"
        }
        #expect(found.requester.principal == Fixture.requester.id)
    }

    @Test func staffNameTheRequester() throws {
        func principal(_ change: (inout PBRequester) -> Void) throws -> String {
            var requester = PBRequester()
            change(&requester)
            let found = requester
            return try new { $0.requester = found }.requester.principal.rawValue
        }
        #expect(try principal { $0.principal = "p" } == "p")
        #expect(try principal { $0.address = "known@example.com" } == "rolf")
        #expect(try principal { $0.address = "x@example.com" } == "mailto:x@example.com")
        #expect(try principal { $0.phone = "+46" } == "tel:+46")
        #expect(try principal { $0.name = "Kim" } == "unverified:Kim")
        #expect(field { $0.requester = PBRequester() } == "requester")
    }

    @Test func requesterCannotSetStaffOnlyFields() throws {
        let link = PBCaseLink.with {
            $0.kind = .relatedTo
            $0.caseID = Fixture.caseID.description
        }
        let value = PBNamedValue.with { $0.name = "n" }
        let given: [(String, (inout PBCreateRequest) -> Void)] = [
            ("links", { $0.links = [link] }), ("queue", { $0.queue = "billing" }),
            ("priority", { $0.priority = .urgent }), ("tags", { $0.tags = ["vip"] }),
            ("fields", { $0.fields = [value] }), ("channel", { $0.channel = .call }),
            ("channel_info", { $0.channelInfo = [value] }),
        ]
        for (name, change) in given {
            let fault = #expect(throws: RequestFault.self) {
                try new(by: Fixture.requester, change)
            }
            #expect(fault?.field == name)
            #expect(field(change) == nil, "staff may")
        }
    }

    @Test func aLongNameStillMakesAPrincipal() {
        for name in [Fixture.longName, String(repeating: "x", count: 320), "👩‍👩‍👧‍👦"] {
            let found = PrincipalID.unverified(name).rawValue
            #expect(found.utf8.count <= CaseLimits.nameBytesMax)
            #expect(found.hasPrefix("unverified:") && found.count > "unverified:".count)
        }
    }

    @Test func everyValidationErrorNamesItsField() {
        let name = Fixture.longName
        #expect(field { $0.message = "" } == "message")
        #expect(field { $0.message = Fixture.tooLong } == "message")
        #expect(field { $0.title = String(repeating: "x", count: 1_025) } == "title")
        #expect(field { $0.queue = "none" } == "queue")
        #expect(field { $0.channel = .UNRECOGNIZED(9) } == "channel")
        #expect(field { $0.priority = .UNRECOGNIZED(9) } == "priority")
        #expect(field { $0.requester.name = name } == "requester.name")
        #expect(field { $0.requester.address = name } == "requester.address")
        #expect(field { $0.requester.phone = name } == "requester.phone")
        #expect(field { $0.requester.principal = name } == "requester.principal")
        #expect(field { $0.tags = Array(repeating: "t", count: 65) } == "tags")
        #expect(field { $0.tags = ["a", ""] } == "tags[1]")
        #expect(field { $0.fields = Array(repeating: .init(), count: 65) } == "fields")
        #expect(field { $0.fields = [.with { $0.value = "v" }] } == "fields[0].name")
        let long = PBNamedValue.with {
            $0.name = "n"
            $0.value = String(repeating: "x", count: 4_097)
        }
        #expect(field { $0.channelInfo = [long] } == "channel_info[0].value")
        #expect(field { $0.links = Array(repeating: .init(), count: 257) } == "links")
        #expect(field { $0.links = [.init()] } == "links[0].kind")
        #expect(
            field { $0.links = [.with { $0.kind = .relatedTo }] } == "links[0].case_id"
        )
    }
}
