import CaseAPI
import Foundation
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

@Suite(.short, .timeLimit(.minutes(2))) struct IntakeTests {
    private func mail(_ id: String, answering: String? = nil, _ text: String) -> Data {
        let reference = answering.map { "In-Reply-To: <\($0)>\r\nReferences: <\($0)>\r\n" } ?? ""
        let mail =
            "From: Rolf <rolf@example.com>\r\nTo: help@example.com\r\nSubject: The line\r\n"
            + "Message-ID: <\(id)>\r\n\(reference)\r\n\(text)\r\n"
        return Data(mail.utf8)
    }

    private func submit(
        _ node: RunningNode,
        _ mail: Data,
        _ token: String
    ) async throws -> SubmitResponse {
        try await node.call(
            "Intake/Submit",
            SubmitRequest.with { $0.contact = .email(Array(mail)) },
            token: token
        )
    }

    private func addQueue(_ node: RunningNode) async throws {
        let put = PutQueueRequest.with {
            $0.queue = .with {
                $0.name = "help"
                $0.team = "default"
                $0.addresses = ["help@example.com"]
            }
        }
        let _: DirectoryReceipt = try await node.call(
            "Directory/PutQueue",
            put,
            token: try node.adminToken()
        )
    }

    private func found(_ node: RunningNode, _ id: String, _ token: String) async throws -> Case {
        try await node.call("Cases/Get", GetRequest.with { $0.caseIDText = id }, token: token)
    }

    /// Counts the log commands needed to create a case. This also tests `Replay`, which lists the
    /// commands in a log.
    @Test func aNewCaseIsOneCommand() async throws {
        let temporary = try TemporaryDirectory()
        defer { withExtendedLifetime(temporary) {} }
        var configuration = NodeConfiguration()
        configuration.dataDirectory = temporary.path + "/data"
        let node = try await RunningNode.start(in: temporary) { $0.shardCount = 1 }
        _ = try await submit(node, mail("1@x", "it is dead"), node.add("mailbox", .intake))
        try await node.stop()
        var steps: [Replay.Step] = []
        _ = try Replay.run(configuration, shard: 0, olderStore: nil, showing: 1...100) {
            if $0.command.contains("channel:email") { steps.append($0) }
        }
        #expect(steps.count == 1)
        let create = try #require(steps.first { $0.decision.contains("accepted") })
        #expect(create.events.first?.contains("it is dead") == true)
        #expect(create.rows.contains { $0.hasPrefix("insert cases:") })
        #expect(steps.last?.rows.contains { $0.hasPrefix("update claims:") } == true)
    }

    /// An incoming message is processed in several steps, and each step stores its result under an
    /// idempotency key. The keys of different steps must not collide, even if everything is in one
    /// shard.
    @Test(arguments: [1, 8])
    func eachContactTakesEffectExactlyOnce(shards: Int) async throws {
        let node = try await RunningNode.start { $0.shardCount = shards }
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)

        let first = try await submit(node, mail("1@x", "it is dead"), channel)
        #expect(first.outcome == .created && !first.duplicate)
        let answer = mail("2@x", answering: "1@x", "still dead")
        let second = try await submit(node, answer, channel)
        #expect(second.outcome == .replied && second.idText == first.idText)
        let version = try await found(node, first.idText, supervisor).version

        let again = try await submit(node, mail("1@x", "it is dead"), channel)
        #expect(
            again.outcome == .created && again.duplicate && again.idText == first.idText
        )
        let answered = try await submit(node, answer, channel)
        #expect(answered.outcome == .replied && answered.duplicate)
        #expect(try await found(node, first.idText, supervisor).version == version)

        _ = try await node.execute(first.idText, .assignToMe(.init()), token: supervisor)
        _ = try await node.execute(
            first.idText,
            .close(.with { $0.notes = "done" }),
            token: supervisor
        )
        let late = mail("3@x", answering: "2@x", "dead again")
        let third = try await submit(node, late, channel)
        #expect(third.outcome == .followUp && third.idText != first.idText)
        let old = try await found(node, first.idText, supervisor)
        #expect(
            old.links.map(\.idText) == [third.idText],
            "the ended case learns of its follow-up"
        )
        let followUp = try await found(node, third.idText, supervisor)
        #expect(followUp.links.map(\.idText) == [first.idText])
        let repeated = try await submit(node, late, channel)
        #expect(repeated.outcome == .followUp && repeated.duplicate)
        #expect(repeated.idText == third.idText)
        #expect(try await found(node, first.idText, supervisor).version == old.version)
        // Resubmit a reply that first arrived before the case was closed. It is still recognized as
        // a duplicate and returns its original outcome.
        let old2 = try await submit(node, answer, channel)
        #expect(old2.outcome == .replied && old2.duplicate && old2.idText == first.idText)
        try await node.stop()
    }

    private func history(
        _ node: RunningNode,
        _ id: String,
        _ token: String,
        includeQuoted: Bool = false
    ) async throws -> [Entry] {
        let request = ListEntriesRequest.with {
            $0.caseIDText = id
            $0.includeQuoted = includeQuoted
        }
        let page: ListEntriesResponse = try await node.call(
            "Cases/ListEntries",
            request,
            token: token
        )
        return page.entries
    }

    private func close(_ node: RunningNode, _ id: String, _ token: String) async throws {
        _ = try await node.execute(id, .assignToMe(.init()), token: token)
        _ = try await node.execute(id, .close(.with { $0.notes = "done" }), token: token)
    }

    /// The first reply to a closed case creates a follow-up case, and a second reply is added to
    /// that follow-up. An automatic reply creates no follow-up.
    @Test func aClosedCaseHasOneFollowUp() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        let first = try await submit(node, mail("1@x", "it is dead"), channel)
        try await close(node, first.idText, supervisor)

        let away =
            Data("Auto-Submitted: auto-replied\r\n".utf8) + mail("2@x", answering: "1@x", "off")
        let notice = try await submit(node, away, channel)
        #expect(notice.outcome == .attached && notice.idText == first.idText)
        #expect(notice.status == .closed)
        let noted = try await history(node, first.idText, supervisor).last
        #expect(noted?.kind == .note && noted?.text == "off")

        let stranger = "From: s@y\r\nMessage-ID: <s@y>\r\nReferences: <1@x>\r\n\r\nMine too"
        let strangers = try await submit(node, Data(stranger.utf8), channel)
        #expect(strangers.outcome == .created)

        let second = try await submit(node, mail("3@x", answering: "1@x", "dead again"), channel)
        #expect(second.outcome == .followUp && second.idText != strangers.idText)
        let third = mail("4@x", answering: "1@x", "at night only")
        let joined = try await submit(node, third, channel)
        #expect(joined.outcome == .replied && joined.idText == second.idText)
        // A resubmitted email is recognized as a duplicate, even if the follow-up case that received
        // it has since been closed.
        try await close(node, second.idText, supervisor)
        let again = try await submit(node, third, channel)
        #expect(again.duplicate && again.idText == second.idText)
        let fourth = try await submit(node, mail("5@x", answering: "1@x", "and again"), channel)
        #expect(fourth.outcome == .followUp)
        #expect(
            try await found(node, fourth.idText, supervisor).links.map(\.idText) == [
                second.idText
            ]
        )
        try await node.stop()
    }

    /// An email's effect on a case depends on its author, not on how it was delivered. A person's
    /// reply affects the case, but an email from the help desk's own address does not.
    @Test func senderDeterminesHowAReplyAffectsTheCase() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        try await addQueue(node)
        let first = try await submit(node, mail("1@x", "it is dead"), channel)
        _ = try await node.execute(first.idText, .assignToMe(.init()), token: supervisor)
        let ask = QuestionAction.with { $0.text = "Which lamp?" }
        _ = try await node.execute(first.idText, .requestInfo(ask), token: supervisor)

        let own = "From: help@example.com\r\nMessage-ID: <2@x>\r\nIn-Reply-To: <1@x>\r\n\r\nCopy"
        let copy = try await submit(node, Data(own.utf8), channel)
        #expect(copy.outcome == .attached && copy.status == .pending)
        let list = Data("List-Id: <help.example.com>\r\nPrecedence: list\r\n".utf8)
        let answer = try await submit(
            node,
            list + mail("3@x", answering: "1@x", "The red one"),
            channel
        )
        #expect(answer.outcome == .replied && answer.status == .open)
        try await node.stop()
    }

    /// If a call or chat is resubmitted with more content, only the new content is added to its
    /// case.
    @Test func resubmittedCallOrChatAddsOnlyNewContent() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let channel = try await node.add("exchange", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        func submit(_ contact: SubmitRequest.Contact) async throws -> SubmitResponse {
            let request = SubmitRequest.with { $0.contact = contact }
            return try await node.call("Intake/Submit", request, token: channel)
        }
        func call(_ more: String) -> SubmitRequest.Contact {
            let call = """
                {"callID":"9","direction":"inbound","callerNumber":"+46701234567",
                 "dialledNumber":"+4681234567","startedAt":"2026-03-02T08:00:00Z"\(more)}
                """
            return .call(Array(call.utf8))
        }
        let ring = try await submit(call(""))
        let spoken = call(",\"transcript\":\"The technician never came.\"")
        let full = try await submit(spoken)
        #expect(full.idText == ring.idText && !full.duplicate)
        #expect(
            try await history(node, ring.idText, supervisor).last?.text
                == "The technician never came."
        )
        #expect(try await submit(spoken).duplicate)

        func chat(_ words: [(String, String)]) -> SubmitRequest.Contact {
            let messages = words.map {
                "{\"at\":\"2026-03-02T08:00:00Z\",\"from\":\"\($0.0)\",\"text\":\"\($0.1)\"}"
            }
            let chat = """
                {"chatID":"7","widget":"shop","startedAt":"2026-03-02T08:00:00Z",
                 "visitor":{"name":"Anna"},"messages":[\(messages.joined(separator: ","))]}
                """
            return .chat(Array(chat.utf8))
        }
        var words = [("visitor", "Hello")]
        let begun = try await submit(chat(words))
        words.append(("agent", "One moment"))
        let ours = try await submit(chat(words))
        #expect(ours.idText == begun.idText && ours.outcome == .attached)
        words += [("visitor", "Thanks"), ("visitor", "Hello")]
        let theirs = try await submit(chat(words))
        #expect(theirs.idText == begun.idText && theirs.outcome == .replied)
        let last = try await history(node, begun.idText, supervisor).last {
            $0.kind == .reply
        }
        // If the chat visitor really typed the same text again, the second message is kept and not
        // dropped as a duplicate.
        #expect(
            last?.text == "[08:00:00] Anna (visitor): Thanks\n[08:00:00] Anna (visitor): Hello"
        )
        try await node.stop()
    }

    @Test func aMailToTwoQueuesIsForBothTeams() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let admin = try node.adminToken()
        for name in ["help", "billing"] {
            let team = PutTeamRequest.with { $0.team.name = name }
            let _: DirectoryReceipt = try await node.call("Directory/PutTeam", team, token: admin)
            let queue = PutQueueRequest.with {
                $0.queue.name = name
                $0.queue.team = name
                $0.queue.addresses = ["\(name)@example.com"]
            }
            let _: DirectoryReceipt = try await node.call(
                "Directory/PutQueue",
                queue,
                token: admin
            )
        }
        let first = try await node.add("eva", .agent, teams: ["help"])
        let other = try await node.add("mia", .agent, teams: ["billing"])
        let both = "From: a@x\r\nTo: help@example.com\r\nCc: billing@example.com\r\n\r\nHello"
        let made = try await submit(node, Data(both.utf8), channel)
        #expect(try await found(node, made.idText, first).queue == "help")
        #expect(try await found(node, made.idText, other).queue == "help")
        let all = ListRequest()
        let page: ListResponse = try await node.call("Cases/List", all, token: other)
        #expect(page.cases.map(\.idText) == [made.idText])
        _ = try await node.execute(made.idText, .assignToMe(.init()), token: other)
        #expect(try await found(node, made.idText, other).queue == "billing")
        await #expect(throws: Refused.self) { _ = try await found(node, made.idText, first) }
        try await node.stop()
    }

    /// An email with large photos still creates a case. Their contents are omitted, and the entry
    /// names the omitted files.
    @Test func oversizedMailStillCreatesACase() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        let part = "--b\r\nContent-Type: "
        var mail = Data("From: a@x\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n".utf8)
        mail += Data("\(part)text/plain\r\n\r\nWater comes in!\r\n".utf8)
        mail += Data("\(part)image/jpeg; name=ceiling.jpg\r\n\r\n".utf8)
        mail += Data(repeating: UInt8(ascii: "x"), count: 5 << 20)
        mail += Data("\r\n\(part)image/png; name=small.png\r\n\r\nxy\r\n--b--\r\n".utf8)
        let made = try await submit(node, mail, channel)
        #expect(made.outcome == .created)
        #expect(try await submit(node, mail, channel).duplicate)
        let first = try #require(try await history(node, made.idText, supervisor).first)
        #expect(first.text == "Water comes in!")
        #expect(first.attachments.map(\.fileName) == ["ceiling.jpg", "small.png"])
        #expect(first.attachments.first?.size == 5 << 20)
        #expect(!first.interaction.contains { $0.name == "left_out" })
        try await node.stop()
    }

    /// The quoted text in a reply is hidden by default and returned on request.
    @Test func quotedTextIsReturnedOnRequest() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        let first = try await submit(node, mail("1@x", "it is dead"), channel)
        let text = "Still dead\r\n\r\nOn 2 Mar 2026 S <s@x> wrote:\r\n> Try again"
        _ = try await submit(node, mail("2@x", answering: "1@x", text), channel)
        let short = try #require(try await history(node, first.idText, supervisor).last)
        #expect(short.text == "Still dead")
        #expect(short.interaction.first { $0.name == "quoted_lines" }?.value == "3")
        let whole = try #require(
            try await history(node, first.idText, supervisor, includeQuoted: true).last
        )
        #expect(whole.text.hasSuffix("> Try again"))
        #expect(!whole.interaction.contains { $0.name == "quoted_lines" })
        try await node.stop()
    }

    /// Outlook quotes without marks, so answers between the quoted lines look like the quote.
    @Test func answersBelowOutlooksHeaderBlockAreKept() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let supervisor = try await node.add("sanna", .supervisor)
        let first = try await submit(node, mail("1@x", "We need lines."), channel)
        let lines = [
            "Hi Eva, see my answers below.", "", "From: Eva <help@example.com>",
            "Sent: Thursday, 17 December 2026 10:12", "To: Rolf <rolf@example.com>",
            "Subject: RE: The line", "", "1. Which address?", "Storgatan 5, Lund.",
        ]
        let answer = mail("2@x", answering: "1@x", lines.joined(separator: "\r\n"))
        _ = try await submit(node, answer, channel)
        let entry = try #require(try await history(node, first.idText, supervisor).last)
        #expect(entry.text.contains("Storgatan 5"))
        try await node.stop()
    }

    @Test func repliesToAnEmailThatNeverArrivedMakeOneCase() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let channel = try await node.add("mailbox", .intake)
        var ids: [String] = []
        for name in ["ann", "ben"] {
            let lines = [
                "From: \(name)@example.net", "To: boss@example.net", "Cc: help@example.com",
                "Subject: Re: The office moves", "Message-ID: <\(name)@x>",
                "References: <root@x>", "", "Please move the line of \(name).",
            ]
            let reply = Data(lines.joined(separator: "\r\n").utf8)
            ids.append(try await submit(node, reply, channel).idText)
        }
        #expect(!ids[0].isEmpty && ids[0] == ids[1])
        try await node.stop()
    }

    /// With `isClaimed`, a stranger has first sent an email with the newsletter's Message-ID.
    @Test(arguments: [false, true])
    func eachAnswerToANewsletterIsACaseOfItsOwn(isClaimed: Bool) async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let channel = try await node.add("mailbox", .intake)
        try await addQueue(node)
        func write(_ from: String, id: String, _ more: String...) async throws -> SubmitResponse {
            let lines = ["From: \(from)", "To: help@example.com", "Message-ID: <\(id)>"] + more
            let mail = (lines + ["", "This is \(id)."]).joined(separator: "\r\n")
            return try await submit(node, Data(mail.utf8), channel)
        }
        if isClaimed { _ = try await write("eve@example.org", id: "news@x") }
        let thread = "References: <news@x>"
        let ann = try await write("ann@example.net", id: "a@x", thread)
        let ben = try await write("ben@example.net", id: "b@x", thread)
        let dag = try await write("dag@example.net", id: "d@x", thread, "Cc: news@example.com")
        #expect([ann, ben, dag].map(\.outcome) == [.created, .created, .created])

        let again = try await write("ben@example.net", id: "b2@x", thread + " <b@x>")
        #expect(again.outcome == .replied && again.idText == ben.idText)
        let colleague = try await write("lea@example.com", id: "l@x", thread + " <b@x>")
        #expect(colleague.outcome == .attached && colleague.idText == ben.idText)
        _ = try await write("ann@example.net", id: "a2@x", thread + " <a@x>", "Cc: cy@example.net")
        let copied = try await write("cy@example.net", id: "c@x", thread + " <a2@x>")
        #expect(copied.outcome == .attached && copied.idText == ann.idText)
        try await node.stop()
    }

    @Test func twoMailsWithOneKeyAreTwoContacts() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let one = try await submit(node, mail("same@x", "one"), channel)
        let two = try await submit(node, mail("same@x", "two"), channel)
        #expect(one.idText != two.idText && !two.duplicate)
        #expect(two.externalKey.hasPrefix("same@x#"))
        let again = try await submit(node, mail("same@x", "two"), channel)
        #expect(again.duplicate && again.idText == two.idText)
        try await node.stop()
    }

    @Test func requesterCannotSubmitContacts() async throws {
        let node = try await RunningNode.start()
        let requester = try await node.add("rolf", .requester)
        let error = await #expect(throws: Refused.self) {
            _ = try await submit(node, mail("1@x", "hello"), requester)
        }
        #expect(error?.code == .permissionDenied && error?.detail.kind == "wrong-role")
        try await node.stop()
    }
}
