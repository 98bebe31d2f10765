import CaseClient
import Foundation
import TestTraits
import Testing

/// The page of triggers on changes and on time, and the templates.
@Suite(.short) struct TriggerTemplateTests {
    /// Returns a new case of Kim's that Eva has answered, so that it is pending.
    private func pending(_ subject: String, _ office: Office) async throws -> String {
        let id = try await office.mail(subject)
        try await office.node.ctl("case reply \(id) 'Which model is it?'", as: office.eva)
        return id
    }

    /// The emails about one subject so far, in order, each by its kind.
    private func story(of subject: String, _ outbox: Outbox) throws -> [String] {
        let kinds = [
            ("Vi har skrivit till dig", "24 timmar"), ("for a few days", "5 days"),
            ("We wrote to you", "24 hours"),
            ("We are waiting for your reply", "built-in"), ("That is all", "solution"),
            ("Which model", "question"), ("We have received", "acknowledgement"),
        ]
        return try outbox.emails().filter { $0.subject.contains(subject) }.map { email in
            let own = email.text.split(separator: "\n").filter { !$0.hasPrefix(">") }.joined(
                separator: " "
            )
            return kinds.first { own.contains($0.0) }?.1 ?? email.text
        }
    }

    private func wait(
        for expected: [String],
        about subject: String,
        _ outbox: Outbox,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await until("\(expected) about \(subject)", sourceLocation: at) { () -> Bool in
            try story(of: subject, outbox).count >= expected.count
        }
        check(try story(of: subject, outbox), is: expected, at: at)
    }

    @Test func withAllTemplatesNoCustomerGetsAnEmailTwiceOrOutOfPlace() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            let room = try await WebhookReceiver(node, "room", "--event case.triggered")
            try await node.set("remind-after", to: "3d")
            try await node.set("automatic-emails", to: "20")
            for name in ["pending-reminders", "bad-rating", "cancellation", "unassigned"] {
                try await node.ctl("trigger template add \(name)")
            }
            try await node.ctl("trigger template add urgent-to-chat --webhook room", as: office.sam)
            try await node.ctl("trigger add Fraud --word stolen --priority urgent")
            try await node.ctl("trigger move Fraud 1")

            let silent = try await pending("Silent", office)
            let answering = try await pending("Answering", office)
            let supplier = try await office.open("Supplier")
            try await node.ctl(
                "case wait-on-third-party \(supplier) --party Carrier",
                as: office.eva
            )
            let stolen = try await office.mail("Stolen")
            try await wait(for: ["question"], about: "Silent", outbox)
            try await wait(for: ["question"], about: "Answering", outbox)
            try await room.through("case.triggered", stolen)
            for id in [silent, answering] {
                try await until("the question is delivered") { () -> Bool in
                    try await office.shown(id)["next_timer_at"] != .null
                }
            }

            node.advance(by: .hours(23))
            try await office.mail("Re: Answering", answers: answering, text: "Please cancel it.")
            try await until("the priority rises") { () -> Bool in
                try await office.shown(answering)["priority"] == "high"
            }
            try await until("the unassigned case moves") { () -> Bool in
                try await office.shown(stolen)["queue"] == "overflow"
            }
            node.advance(by: .hours(2))
            try await wait(for: ["question", "24 hours"], about: "Silent", outbox)

            // A second stay in Pending gets its own reminder, and a solution ends them.
            try await node.ctl("case update \(answering) --priority urgent", as: office.eva)
            try await room.through("case.triggered", answering)
            try await node.ctl("case reply \(answering) 'Which model, please?'", as: office.eva)
            try await until("the question is delivered") { () -> Bool in
                try await office.shown(answering)["next_timer_at"] != .null
            }
            node.advance(by: .hours(25))
            var told = ["question", "question", "24 hours"]
            try await wait(for: told, about: "Answering", outbox)
            try await node.ctl("case resolve \(answering) 'That is all.'", as: office.eva)
            told.append("solution")
            try await wait(for: told, about: "Answering", outbox)

            node.advance(by: .hours(72))
            try await wait(for: ["question", "24 hours", "5 days"], about: "Silent", outbox)
            try await until("the third party's wait is over") { () -> Bool in
                let entries = try await node.ctl("case history \(supplier)", as: office.sam)
                return entries.having("field", "triggers").text.contains("5 days")
            }
            check(try story(of: "Answering", outbox), is: told)
            check(try story(of: "Supplier", outbox) + story(of: "Stolen", outbox), is: [])
            check(try await office.shown(silent)["status"], is: "pending")
            check(room.events.map { $0["data"]["case_id"].text }, is: [stolen, answering])
        }
    }

    @Test func aSwedishCustomerIsRemindedInSwedishAndAWaitNeedsAStatus() async throws {
        try await withOffice { office, node in
            let outbox = try await office.openOutbox()
            try await node.ctl("trigger template add pending-reminders")
            try await node.ctl(
                "trigger add Any --when time-in-status --hours 1 --add-tag old",
                refuses: "trigger.statuses"
            )
            let text =
                "Hej! Jag har inte fått min faktura och undrar om ni kan skicka den till mig igen."
            let id = try await office.mail("Faktura", text: text)
            try await node.ctl("case reply \(id) 'Which model is it?'", as: office.eva)
            try await until("the question is delivered") { () -> Bool in
                try await office.shown(id)["next_timer_at"] != .null
            }
            node.advance(by: .hours(25))
            try await wait(for: ["question", "24 timmar"], about: "Faktura", outbox)
        }
    }

    @Test func aBadRatingAlertsSupervisorsAndTestFindsPastMoments() async throws {
        try await withOffice { office, node in
            try await node.ctl("trigger template add bad-rating", as: office.sam)
            let ann = try await node.add("ann", .requester)
            var ids: [String] = []
            for rating: UInt8 in [5, 1] {
                let id = try await node.ctl("case create 'A lamp' --requester ann", as: office.sam)[
                    0
                ]["id"].text
                try await node.ctl("case update \(id) --priority high", as: office.sam)
                try await node.ctl("case update \(id) --priority low", as: office.sam)
                try await ann.cases.execute(.reply("Cancel it."), on: CaseID(checking: id))
                try await node.ctl("case resolve \(id) Done.", as: office.eva)
                try await ann.cases.execute(
                    .rate(rating: rating, text: "Slow."),
                    on: CaseID(checking: id)
                )
                ids.append(id)
            }
            try await until("supervisors are alerted") { () -> Bool in
                try await !office.shown(ids[1])["alerts"].items.isEmpty
            }
            check(try await office.shown(ids[0])["alerts"], is: [])

            let expected: KeyValuePairs<String, [String]> = [
                "--when rated --if-rating 1 --word slow": [ids[1]],
                "--when customer-replied --word cancel --if-priority low": ids,
                "--when customer-replied --word lamp": [],
                "--when agent-replied --word done": ids,
                "--when updated --changed priority --if-priority high": ids,
                "--when overdue": [],
                "--if-priority high": [],
                "--when time-in-status --hours 1 --if-status resolved": ids,
                "--when time-in-status --hours 3": [],
            ]
            node.advance(by: .hours(2))
            for (options, cases) in expected {
                let found = try await node.ctl("trigger test \(options)", as: office.sam)[0][
                    "matches"
                ]
                check(Set(found.texts("id")) == Set(cases), "\(options) found \(found)")
            }
        }
    }

    @Test func theDeskSaysHowManyCasesAreDueAndLeavesThemOutUntilAsked() async throws {
        try await withOffice { office, node in
            node.advance(by: .hours(3))
            let sam = try await node.signIn("sam")
            try await sam.visit("/settings/triggers/new")
            // The words were typed for another moment, and are hidden by now.
            try await sam.submit([
                "name": "Slow", "when": "time-in-status", "words": "lamp", "statuses": "is",
                "priorities": "not", "priorities.value.urgent": "urgent", "add-tags": "slow",
            ])
            sam.see(1, of: "#field-hours-error")
            sam.see(1, of: "#field-statuses-error")
            check(try sam.find("[data-property=words]")["data-when"] ?? "", lacks: "time-in-status")
            try await sam.submit(["hours": "2", "statuses.value.new": "new"])
            sam.see("a case has been New for 2 hours", in: ".triggers")
            sam.see("the priority is not Urgent", in: ".triggers")
            sam.see("3 cases are already due for “Slow”, and are left out.", in: "#due")

            // An admin sees no cases, and gets only the saved trigger's number.
            let probe = Trigger(
                name: "Slow",
                when: .timeInStatus,
                hours: 1,
                from: ["kofi@example.com"]
            )
            check(try await office.sam.triggers.countDue(probe), is: 1)
            check(try await node.admin.triggers.countDue(probe), is: 3)

            let later = try await office.mail("Later")
            let said = try await node.runCtl("trigger set Slow --add-tag slow --add-tag old")
            check(said.output + said.errors, has: "3 cases are due already")
            try await sam.press("Run on these cases too")
            try await until("the due cases are tagged") { () -> Bool in
                node.advance(by: .seconds(5))
                return try await office.shown(office.cases[1])["tags"] == ["old", "slow"]
            }
            for id in [office.cases[0], later] { check(try await office.shown(id)["tags"], is: []) }
        }
    }

    @Test func eachTemplateIsAddedWithOneButtonOnANewDesk() async throws {
        try await withNode { node in
            let admin = try await node.signIn("admin", language: "sv")
            try await admin.visit("/settings/triggers")
            admin.see(5, of: ".templates > li")
            for _ in 1...4 { try await admin.press(admin.find(".templates button")) }
            try await admin.press(admin.find(".templates button"), ["url": "chat"])
            admin.see(1, of: "#field-url-error")
            try await admin.press(admin.find(".templates button"), ["url": "http://10.0.0.1/room"])
            admin.see("Inställningar → Säkerhet", in: "#field-url-error")
            try await admin.press(
                admin.find(".templates button"),
                ["url": "https://192.0.2.1/room"]
            )
            admin.see(0, of: ".templates")
            admin.see(8, of: ".triggers > li")
            admin.see("mejla Påminnelse efter 5 dagar till kunden", in: ".triggers")
            admin.see("Reservkö", in: ".triggers")
            check(try await node.admin.webhooks.list().map(\.events), is: [["case.triggered"]])
            let colleague = try await node.signIn("admin")
            try await colleague.visit("/settings/triggers")
            colleague.see(0, of: ".templates")
            try await admin.visit("/settings/webhooks?name=Chattrum")
            try await admin.press(admin.find("main form[action*='/remove'] button"))
            admin.see("Ändra utlösaren först", in: "main [role=alert]")

            // Each trigger's form keeps all that the template has set.
            let before = try await node.admin.triggers.list()
            for trigger in before {
                try await admin.visit("/settings/triggers")
                try await admin.click(trigger.name, in: ".triggers")
                try await admin.submit()
            }
            check(try await node.admin.triggers.list(), is: before)
        }
    }
}
