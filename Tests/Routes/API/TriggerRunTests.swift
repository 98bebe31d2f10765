import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

/// Triggers on changes and on time. One shard puts all of a test's changes into one order.
@Suite(.short) struct TriggerRunTests {
    private func add(
        _ name: String,
        _ centre: Centre,
        _ define: (inout Trigger) -> Void
    ) async throws {
        var trigger = Trigger(name: name)
        define(&trigger)
        try await centre.sam.triggers.put(trigger)
    }

    /// The names in each of a case's runs.
    private func runs(_ id: String, _ centre: Centre) async throws -> [String] {
        try await centre.history(id).having("field", "triggers").texts("text")
    }

    private func refusals(_ id: String, _ centre: Centre) async throws -> [String] {
        try await centre.history(id).having("field", "triggers").items
            .flatMap { $0["refused_actions"].texts("reason") }
    }

    private func expect(
        _ expected: [String],
        on id: String,
        _ centre: Centre,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await until("\(expected) run", sourceLocation: at) { () -> Bool in
            try await runs(id, centre).count >= expected.count
        }
        check(try await runs(id, centre), is: expected, at: at)
    }

    /// Waits until triggers have answered all changes so far.
    private func catchUp(_ centre: Centre) async throws {
        try await add("Marker", centre) {
            ($0.when, $0.changes, $0.tags, $0.note) = (.updated, [.tags], ["marker"], "Seen")
        }
        let id = try await centre.create()
        try await centre.execute(id, ["add_tag": ["tag": "marker"]])
        try await expect(["Marker"], on: id, centre)
    }

    private func answer(
        _ key: String,
        _ text: String,
        headers: [String] = [],
        _ centre: Centre
    ) async throws {
        try await centre.email(text, headers: ["In-Reply-To: <\(key)@kund.example>"] + headers)
    }

    private func withOutbox(_ body: (Centre, TestNode, Outbox) async throws -> Void) async throws {
        try await withCentre(shards: 1) { centre, node in
            node.beginHour()
            try await node.ctl("queue set default --address help@example.com")
            try await centre.sam.directory.put(
                SavedReply.with {
                    ($0.name, $0.text) = ("nudge", "Nudge for {first_name}, case {number}.")
                }
            )
            try await body(centre, node, node.openOutbox())
        }
    }

    private func nudges(_ outbox: Outbox) throws -> [SentEmail] {
        try outbox.emails().filter { $0.text.hasPrefix("Nudge") }
    }

    @Test func eachChangeRunsATriggerOnceAndNeitherACreationNorATriggerRunsOne() async throws {
        try await withCentre(shards: 1) { centre, _ in
            let old = try await centre.create()
            try await centre.execute(old, ["update": ["priority": "urgent"]])
            // A trigger that is saved in the same millisecond would see the change.
            try await centre.create()
            try await add("Urgent", centre) {
                ($0.when, $0.changes, $0.priorities, $0.note) = (
                    .updated, [.priority], [.urgent], "Hurry"
                )
            }
            try await add("Cancel", centre) {
                ($0.when, $0.words, $0.priority) = (.customerReplied, ["cancel"], .urgent)
            }
            let new = try await centre.create(["priority": "urgent"])
            let busy = try await centre.create()
            for priority in ["high", "urgent", "low", "urgent"] {
                try await centre.execute(busy, ["update": ["priority": .string(priority)]])
            }
            let mail = try await centre.email("I may cancel.", key: "first")
            try await answer(
                "first",
                "Cancel, I am away.",
                headers: ["Auto-Submitted: auto-replied"],
                centre
            )
            try await answer("first", "Please cancel it.", centre)
            try await catchUp(centre)
            try await expect(["Urgent", "Urgent"], on: busy, centre)
            try await expect(["Cancel"], on: mail, centre)
            check(try await centre.get(mail)["priority"], is: "urgent")
            for id in [old, new] { check(try await runs(id, centre), is: []) }

            try await centre.ctl("trigger set Urgent --disabled")
            try await centre.execute(new, ["update": ["priority": "low"]])
            try await centre.execute(new, ["update": ["priority": "urgent"]])
            try await centre.create()
            try await centre.ctl("trigger set Urgent --enabled")
            try await catchUp(centre)
            check(try await runs(new, centre), is: [])
        }
    }

    @Test func aNewCaseHasAllActionsInItsReceiptAndOnlyTheNamedWebhookHearsOfIt() async throws {
        try await withCentre(shards: 1) { centre, node in
            let room = try await WebhookReceiver(node, "room", "--event case.triggered --paused")
            let crm = try await WebhookReceiver(node, "crm")
            let eva = try await node.add("eva")
            try await add("VIP", centre) {
                ($0.words, $0.assignee, $0.note) = (["gold"], "eva", "For **you**, @eva")
                ($0.alertSupervisors, $0.webhook) = (true, "room")
            }
            try await centre.create()
            let id = try await centre.create(["message": "Gold customer", "title": "Lamp"])
            let made = try await centre.get(id)
            check(made.pick("status", "assignee"), is: ["assigned", "eva"])
            check(made["alerts"].texts("reason"), is: ["trigger"])
            check(try await runs(id, centre), is: ["VIP"])
            let mine = try await node.call("Cases/List", ["mentions_me": true], as: eva)
            check(mine["cases"].texts("id"), is: [id])
            let desk = try await node.signIn("sam")
            try await desk.visit("/desk/all/\(id)")
            desk.see("For you, @")

            try await node.ctl("webhook set room --rename chat --no-paused")
            let events = try await room.through("case.triggered", id)
            check(events.map { $0["data"]["triggers"] }, is: [["VIP"]])
            check(events[0]["text"].text, has: "VIP: “Lamp”")
            let others = try await crm.through("case.note_added", id)
            check(!others.contains { $0["type"] == "case.triggered" }, "another webhook has it")
        }
    }

    @Test func aRefusedActionIsShownAndABadRatingsAlertOutlastsTheArchiveRun() async throws {
        try await withCentre(shards: 1) { centre, node in
            let ann = try await node.add("ann", .requester)
            try await add("Bad", centre) {
                ($0.when, $0.ratings, $0.alertSupervisors, $0.priority) = (.rated, [1], true, .high)
            }
            let id = try await node.call("Cases/Create", ["message": "Dark"], as: ann)["id"].text
            try await centre.execute(id, ["resolve": ["message": "Fixed."]])
            try await centre.execute(id, ["accept_solution": [:]], as: ann)
            try await centre.execute(id, ["rate": ["rating": 1]], as: ann)
            try await expect(["Bad"], on: id, centre)
            check(try await refusals(id, centre), is: ["case_ended"])
            let desk = try await node.signIn("sam")
            try await desk.visit("/desk/all/\(id)")
            desk.see("Priority not set: the case is resolved or closed.")

            node.advance(by: .days(2))
            try await until("the archive run") { () -> Bool in
                try await centre.get(id)["status"] == "archived"
            }
            func alerted() async throws -> [String] {
                try await node.call("Cases/List", ["alerted": "me"], as: centre.sam)["cases"].texts(
                    "id"
                )
            }
            check(try await alerted(), is: [id])
            let later = try await node.signIn("sam")
            try await later.visit("/desk/alerts")
            later.see("Dark")
            try await centre.execute(id, ["dismiss_alert": [:]])
            check(try await alerted(), is: [])
        }
    }

    @Test func eachWaitRunsOnceInEachStayAlsoOnACaseThatNobodyTouches() async throws {
        try await withCentre(shards: 1) { centre, node in
            for hours: UInt32 in [1, 2, 3] {
                try await add("After \(hours)", centre) {
                    ($0.when, $0.hours, $0.statuses, $0.note) = (
                        .timeInStatus, hours, [.new], "Waiting"
                    )
                }
            }
            try await add("Tagged", centre) {
                ($0.when, $0.hours, $0.statuses) = (.timeInStatus, 1, [.new])
                ($0.tags, $0.note) = (["vip"], "Waiting")
            }
            let id = try await centre.create()
            var expected: [String] = []
            for hours in 1...3 {
                node.advance(by: .minutes(61))
                expected.append("After \(hours)")
                try await expect(expected, on: id, centre)
            }
            try await centre.ctl("trigger set 'After 1' --rename First")
            try await centre.ctl("trigger set First --disabled")
            try await centre.ctl("trigger set First --enabled --include-due")
            try await centre.execute(id, ["add_tag": ["tag": "vip"]])
            node.advance(by: .minutes(2))
            try await expect(expected + ["Tagged"], on: id, centre)

            try await centre.execute(id, ["assign_to_me": [:]])
            try await centre.execute(id, ["transfer_to_queue": ["queue": "default"]])
            node.advance(by: .minutes(61))
            try await expect(expected + ["Tagged", "First\nTagged"], on: id, centre)
        }
    }

    @Test func aReplyASecondBeforeTheEndOfAWaitPreventsItsEmail() async throws {
        try await withOutbox { centre, node, outbox in
            try await add("Nudge", centre) {
                ($0.when, $0.hours, $0.statuses, $0.savedReply) = (
                    .timeInStatus, 24, [.pending], "nudge"
                )
            }
            let answering = try await centre.email("Dark", key: "ann")
            let silent = try await centre.email(
                "Dark",
                from: "Ben Berg <ben@kund.example>",
                key: "ben"
            )
            for id in [answering, silent] {
                try await centre.execute(id, ["request_info": ["text": "Which lamp?"]])
            }
            for id in [answering, silent] {
                try await until("the question is delivered") { () -> Bool in
                    try await centre.get(id)["next_timer_at"] != .null
                }
            }
            // The clock also runs by itself, so the margin must outlast a slow machine.
            node.advance(by: .hours(24) - .minutes(2))
            try await answer("ann", "The red one.", centre)
            node.advance(by: .minutes(3))
            let email = try await outbox.email { $0.text.hasPrefix("Nudge") }
            let record = try await centre.get(silent)
            check(email.text, has: "Nudge for Ben, case \(record["number"].text).")
            check(email["References"], has: "<ben@kund.example>")
            check(email["Auto-Submitted"], has: "auto-")
            check(record["status"], is: "pending")
            check(try nudges(outbox).map(\.recipient), is: ["ben@kund.example"])
            check(try await runs(answering, centre), is: [])
        }
    }

    @Test func aTextLeavesOnceUntilAnAgentWritesAndTheHourlyLimitHolds() async throws {
        try await withOutbox { centre, node, outbox in
            try await node.set("automatic-emails", to: "2")
            try await add("Thanks", centre) {
                ($0.when, $0.savedReply) = (.customerReplied, "nudge")
            }
            let id = try await centre.email(
                "Dark",
                headers: ["X-Auto-Response-Suppress: All"],
                key: "ann"
            )
            for count in 1...4 {
                if count == 3 { check(try await centre.get(id)["first_response_at"], is: .null) }
                if count > 2 { try await centre.execute(id, ["reply": ["text": "We see."]]) }
                try await answer("ann", "I am away.", centre)
                try await expect(Array(repeating: "Thanks", count: count), on: id, centre)
            }
            check(try await refusals(id, centre), is: ["already_sent", "email_limit"])
            try await until("two emails") { () -> Bool in try nudges(outbox).count == 2 }
        }
    }

    @Test func aStrangerCanMakeNoTriggerRelayTheirWordsOrPassTheCompanysLimit() async throws {
        try await withOutbox { centre, node, outbox in
            try await node.set("acknowledgements", to: "1")
            try await add("Thanks", centre) {
                ($0.when, $0.savedReply) = (.customerReplied, "nudge")
            }
            try await add("Form", centre) { ($0.channels, $0.savedReply) = ([.webForm], "nudge") }
            let form = try await node.beginChat(
                "Hello",
                ["email": "typed@kund.example", "form": true]
            ).id
            check(try await refusals(form, centre), is: ["sender"])
            var found: [[String]] = []
            for name in ["ann", "ben"] {
                let from = "Visit evil <\(name)@kund.example>"
                let quiet = ["X-Auto-Response-Suppress: All"]
                let id = try await centre.email(
                    "Evil",
                    from: from,
                    subject: "Evil",
                    headers: quiet,
                    key: name
                )
                try await centre.email(
                    "Evil",
                    from: from,
                    headers: ["In-Reply-To: <\(name)@kund.example>"]
                )
                try await expect(["Thanks"], on: id, centre)
                found.append(try await refusals(id, centre))
            }
            check(found, is: [[], ["email_limit"]])
            let email = try await outbox.email { $0.text.hasPrefix("Nudge") }
            check((email.subject + email["To"] + email.text).lowercased(), lacks: "evil")
        }
    }

    @Test func aNewCaseThatTheAIAgentFindsUrgentIsUrgentForTriggers() async throws {
        try await withOutbox { centre, node, _ in
            try await node.ctl("queue set default --ai-agent")
            try await centre.ctl(
                "article add lamp --title 'The lamp' --text 'Tighten the bulb.' --public --ai-approved"
            )
            try await add("All", centre) { ($0.channels, $0.note) = ([.email, .chat], "Seen") }
            try await add("Urgent", centre) { ($0.priorities, $0.addTags) = ([.urgent], ["fire"]) }
            let text = "This is urgent, nothing works."
            for id in [try await centre.email(text), try await node.beginChat(text).id] {
                check(try await runs(id, centre), is: ["All\nUrgent"])
            }
        }
    }

    @Test func aLiveChatsLinesRunATriggerOnceAndSendNoEmail() async throws {
        try await withOutbox { centre, node, _ in
            try await add("Thanks", centre) {
                ($0.when, $0.savedReply, $0.note) = (.customerReplied, "nudge", "Wrote")
            }
            let chat = try await node.beginChat("My lamp is dark", ["email": "ann@kund.example"])
            for line in 1...3 { try await node.ctl("chat send 'Line \(line)'", as: chat.visitor) }
            try await catchUp(centre)
            check(try await runs(chat.id, centre), is: ["Thanks"])
            check(try await refusals(chat.id, centre), is: ["sender"])
        }
    }

    @Test func aWaitsEmailOutlastsTheHourlyLimitAndReachesNobodyTwiceOrInAnothersPlace()
        async throws
    {
        try await withOutbox { centre, node, outbox in
            func remind(includingDue: Bool) async throws {
                try await add("Nudge", centre) {
                    ($0.when, $0.hours, $0.statuses) = (.timeInStatus, 1, [.pending])
                    ($0.savedReply, $0.includeDue) = ("nudge", includingDue)
                }
            }
            try await node.set("automatic-emails", to: "1")
            try await remind(includingDue: false)
            let ids = [
                try await centre.create(), try await centre.create(), try await centre.create(),
            ]
            for id in ids {
                try await centre.execute(id, ["request_info": ["text": "Which lamp?"]])
                try await until("the question is delivered") { () -> Bool in
                    try await centre.get(id)["next_timer_at"] != .null
                }
            }
            try await centre.execute(ids[2], ["update": ["requester_email": "ben@kund.example"]])
            for count in 1...2 {
                node.advance(by: .minutes(65))
                try await until("\(count) emails") { () -> Bool in try nudges(outbox).count == count
                }
            }
            try await centre.sam.triggers.remove("Nudge")
            try await remind(includingDue: true)
            for id in ids { try await expect(["Nudge", "Nudge"], on: id, centre) }
            check(try await refusals(ids[0], centre), is: ["already_sent"])
            check(try await refusals(ids[2], centre), is: ["outdated", "outdated"])
        }
    }

    @Test func aWaitInAQueueCountsFromTheMoveThere() async throws {
        try await withCentre(shards: 1) { centre, node in
            try await node.ctl("queue add second --team default")
            try await add("Move", centre) {
                ($0.when, $0.hours, $0.statuses) = (.timeInStatus, 2, [.new])
                ($0.queues, $0.queue) = (["default"], "second")
            }
            try await add("There", centre) {
                ($0.when, $0.hours, $0.statuses) = (.timeInStatus, 2, [.new])
                ($0.queues, $0.note) = (["second"], "Still here")
            }
            try await add("Later", centre) {
                ($0.when, $0.hours, $0.statuses, $0.note) = (
                    .timeInStatus, 3, [.new], "Three hours"
                )
            }
            let id = try await centre.create()
            var expected: [String] = []
            for (minutes, name) in [(121, "Move"), (61, "Later"), (61, "There")] {
                node.advance(by: .minutes(minutes))
                expected.append(name)
                try await expect(expected, on: id, centre)
            }
        }
    }

    @Test func aLoopThroughAnotherSystemEndsAfterTwentyRunsWithAProblem() async throws {
        try await withCentre(shards: 1) { centre, node in
            try await add("Echo", centre) {
                ($0.when, $0.changes, $0.note) = (.updated, [.tags], "Again")
            }
            let id = try await centre.create()
            for number in 1...23 {
                try await centre.execute(id, ["add_tag": ["tag": "t\(number)"]])
            }
            func problems() async throws -> [String] {
                try await node.call("Cluster/Status", [:])["problems"].texts("kind")
            }
            try await until("the problem") { () -> Bool in
                try await problems().contains("trigger_limit")
            }
            check(try await runs(id, centre).count, is: 20)
            check(
                try await centre.history(id).having("field", "triggers_stopped").items.count,
                is: 1
            )
            node.advance(by: .days(1))
            try await until("its end") { () -> Bool in
                try await !problems().contains("trigger_limit")
            }
            try await centre.execute(id, ["add_tag": ["tag": "tomorrow"]])
            try await expect(Array(repeating: "Echo", count: 21), on: id, centre)
        }
    }
}
