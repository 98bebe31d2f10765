import TestTraits
import Testing

@Suite(.short) struct SpamTests {
    @Test func markingSpamBlocksTheSenderUntilStaffUndoIt() async throws {
        try await withOffice { office, node in
            let (eva, sam) = try await (node.signIn("eva"), node.signIn("sam"))
            let id = try await office.mail("Cheap pills")
            func mark() async throws {
                try await eva.visit("/desk/mine/\(id)")
                try await eva.press(eva.find("main button[data-key='!']"))
                eva.see("Marked as spam. The sender is blocked.", in: "#strip")
            }
            try await mark()
            try await eva.press("Undo", in: "#strip")
            eva.see("The sender is no longer blocked.", in: "#strip")
            try await mark()
            try await office.mail("More pills")
            try await sam.visit("/desk/trash/\(id)")
            sam.see("Marked as spam by Eva Lind", in: "#log")
            sam.see("Spam: kim@kund.example is blocked", in: "a:has-text('More pills')")

            try await sam.visit("/settings/blocked-senders")
            try await sam.submit(["sender": "not a sender"])
            sam.see("Enter an email address", in: "#field-sender-error")
            try await sam.submit(["sender": "@Junk.example"])
            sam.see("everybody at junk.example now go to the Trash", in: "main")
            sam.see(2, of: "main tbody tr")
            sam.see("junk.example", in: "main tbody tr:first-child")
            sam.see("kim@kund.example", in: "main tbody tr + tr")
            try await sam.press("Unblock kim@kund.example")
            sam.see("no longer blocked", in: "main")
            check(try await office.shown(office.mail("A real question"))["status"], is: "new")
        }
    }

    @Test func spamThroughAServiceDoesNotBlockItsOtherCustomers() async throws {
        try await withCentre { centre, _ in
            func write(for customer: String) async throws -> String {
                try await centre.email(
                    "A question from \(customer)",
                    from: "messages@market.example",
                    headers: ["Reply-To: \(customer)@kund.example"]
                )
            }
            let spam = try await write(for: "pills")
            try await centre.ctl("case mark-spam \(spam)")
            check(try await centre.show(spam)["status"], is: "deleted")
            check(try await centre.show(write(for: "ann"))["status"], is: "new")
        }
    }

    @Test func anOutOfOfficeReplyToNoCaseBeginsInTheTrash() async throws {
        try await withCentre { centre, node in
            try await node.ctl("queue set default --sla-target 'first_response 1h'")
            let thread = "In-Reply-To: <newsletter@example.com>"
            var ids: [String] = []
            for (subject, headers) in [
                ("Away", ["Auto-Submitted: auto-replied (vacation)"]),
                ("Away", ["X-Autoreply: yes", thread]),
                ("Away", ["Precedence: auto_reply", thread]),
                ("Automatic reply: News", ["Auto-Submitted: auto-generated", thread]),
            ] {
                let id = try await centre.email("Back soon.", subject: subject, headers: headers)
                let expected: JSON = ["deleted", .null]
                check(try await centre.show(id).pick("status", "response_due_at"), is: expected)
                ids.append(id)
            }
            let trash = try await centre.ctl("case list --status deleted")
            check(trash.texts("id").sorted(), is: ids.sorted())
            // As suspended cases they would let a stranger use up the budget of chats and forms.
            check(try await centre.show(ids[1])["spam"]["reason"], is: "automatic_reply")
            let person = try await centre.email("Is it in stock?", headers: [thread])
            check(try await centre.show(person)["status"], is: "new")

            try await centre.ctl("case restore \(ids[0])")
            check(try await centre.show(ids[0])["status"], is: "new")
            check(try await centre.show(ids[0])["response_due_at"] != .null, "its SLA starts")
            check(try await centre.history(ids[0]).text, has: "Back soon.")
        }
    }

    @Test func anOutOfOfficeReplyInTheTrashHidesNoRealEmail() async throws {
        try await withCentre { centre, _ in
            let away = ["Auto-Submitted: auto-replied"]
            let copy = try await centre.email("Cancel my order.", headers: away, key: "order")
            let original = try await centre.email("Cancel my order.", key: "order")
            check(try await centre.show(copy)["status"], is: "deleted")
            check(try await centre.show(original)["status"], is: "new")
            check(try await centre.email("Cancel my order.", headers: away, key: "order"), is: copy)

            let first = try await centre.email("No signal.", key: "first")
            _ = try await centre.email("Back soon.", headers: away, key: "away")
            let thread = ["References: <first@kund.example> <away@kund.example>"]
            check(try await centre.email("Still none.", headers: thread), is: first)
        }
    }

    @Test func aFormsEmailIsACaseOfItsCustomerWhateverItsMailerCallsItself() async throws {
        try await withOffice { office, node in
            try await node.openOutbox()
            try await node.ctl("queue set support --address support@example.com")
            try await node.set("email-forms", to: "noreply@forms.example")
            let email = """
                From: noreply@forms.example
                Reply-To: ulf@kund.example
                To: support@example.com
                Auto-Submitted: auto-replied

                My lamp flickers.
                """
            let id = try await node.receive(email: email).idText
            check(try await office.shown(id)["status"], is: "new")
            let nameless = email.replacing("Reply-To: ulf@kund.example\n", with: "")
            check(try await node.receive(email: nameless).status, is: .new)
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(id)")
            sam.see("To: ulf@kund.example", in: "#people")
            sam.see(no: "Cc:", in: "#people")
            sam.see(no: "(ulf@kund.example)", in: "#log")
        }
    }

    @Test func aSupervisorSearchesTheTrashFromTheStatusMenu() async throws {
        try await withCentre { centre, node in
            let away = ["Auto-Submitted: auto-replied"]
            _ = try await centre.email("Held at customs.", subject: "Shipment", headers: away)
            let sam = try await node.signIn("sam")
            try await sam.visit("/search?q=customs")
            let trash = try require(sam.find("main a:has-text('Trash')")["href"])
            try await until("the index has the case") {
                try await sam.visit(trash)
                return sam.html.contains("Shipment")
            }
            sam.see(no: "Save as view", in: "main")
            check(try await centre.ctl("search customs status:trash").texts("id").count, is: 1)
        }
    }

    @Test func aProgramsEmailThatIsNoReplyBecomesACase() async throws {
        try await withCentre { centre, _ in
            let generated = "Auto-Submitted: auto-generated"
            for (subject, headers) in [
                ("Disk full", [generated]), ("Disk full", ["Return-Path: <>"]),
                ("Disk still full", [generated, "In-Reply-To: <alarm@kund.example>"]),
                ("Out of office hours, who do I call?", [generated]),
                ("Out of office", []), ("A question", ["X-Autoreply: 0"]),
            ] {
                let id = try await centre.email("Please look.", subject: subject, headers: headers)
                check(try await centre.show(id)["status"], is: "new")
            }
        }
    }

    @Test func aTriggerIsTestedSavedMovedAndApplied() async throws {
        try await withOffice { office, node in
            let sam = try await node.signIn("sam")
            // "Test" needs no name, and keeps what is typed. The cluster's refusal stands at its field.
            try await sam.visit("/settings/triggers/new")
            try await sam.press(
                "Test",
                ["The message contains": "charged twice, stolen\nlost"]
            )
            sam.see(["Invoice charged twice"], in: "#matches a")
            try await sam.submit([
                "name": "Fraud", "priority": "urgent", "add-tags": "fraud, money", "header": "X:",
            ])
            sam.see(1, of: "#field-header-error")
            try await sam.submit(["header": ""])
            let (first, second) = (".triggers > li:first-child", ".triggers > li + li")
            sam.see("the subject or message contains charged twice or stolen or lost", in: second)
            try await sam.press("Move up", in: second)
            sam.see("set the priority to Urgent, tag it fraud, money", in: first)
            try await sam.press(sam.find("\(second) [role=switch]"))
            sam.see(1, of: "\(second) [role=switch][aria-checked=false]")
            try await sam.click("Fraud")
            try await sam.submit(["name": "Theft"])
            let triggers = try await node.ctl("trigger list", as: office.sam).items
            check(
                triggers.map { $0.pick("name", "disabled") },
                is: [["Theft", false], ["Spam filter", true]]
            )
            let id = try await office.mail("Card stolen")
            check(try await office.shown(id)["priority"], is: "urgent")
            try await sam.visit("/desk/mine/\(id)")
            sam.see("Trigger “Theft” applied", in: "#log")
        }
    }
}
