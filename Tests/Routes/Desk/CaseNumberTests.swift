import CaseClient
import Foundation
import TestTraits
import Testing

@Suite(.short) struct CaseNumberTests {
    private func number(of id: String, _ office: Office) async throws -> CaseNumber {
        try await office.sam.cases.get(CaseID(checking: id)).number
    }

    @Test func everyCaseIDOfTheAPITakesANumber() async throws {
        try await withOffice { office, node in
            let (first, second) = (office.cases[0], office.cases[3])
            let (one, two) = (
                try await number(of: first, office), try await number(of: second, office)
            )
            for text in [one.digits, one.description] {
                let found = try await node.call(
                    "Cases/Get",
                    ["case_id": .string(text)],
                    as: office.eva
                )
                check([found["id"].text, found["number"].text], is: [first, one.digits])
            }
            let link: JSON = ["kind": "related_to", "id": .string(two.digits)]
            let request: JSON = [
                "case_id": .string(one.digits), "link": link, "idempotency_key": "k",
            ]
            let receipt = try await node.call("Cases/Execute", request, as: office.sam)
            check(receipt["number"].text, is: one.digits)
            check(try await node.call("Cases/Execute", request, as: office.sam), is: receipt)
            let linked = try await office.sam.cases.get(CaseID(checking: first))
            check(linked.links.map { "\($0.id) \($0.number)" }, is: ["\(second) \(two)"])

            let watch = try await node.ctl(
                "watch --case \(two.digits) --from-start --count 1",
                as: office.sam
            )
            check(watch[0]["id"].text, is: second)
            let third = office.cases[2]
            try await node.ctl("case link \(third) --to \(one.digits)", as: office.sam)
            let related = try await office.shown(third)["links"][0]
            check([related["kind"].text, related["id"].text], is: ["related_to", first])
            try await node.ctl("case merge \(two.digits) --into \(one.digits)", as: office.sam)
            for verb in ["show \(one.digits)", "list", "note \(one.digits) Hello"] {
                let shown = try await node.runCtl("case \(verb) --output table", as: office.sam)
                check(shown.output, has: first)
                check(shown.output, has: one.description)
            }
            check(try await office.shown(two.digits)["links"].texts("id"), is: [first])

            try await node.ctl("case delete \(one.digits)", as: office.sam)
            try await node.ctl("case erase \(one.digits) Asked --yes", as: office.sam)
            check(try await number(of: first, office), is: one)
        }
    }

    @Test func aLinkToACaseThatTheCallerMayNotReadIsRefusedAsToAnUnknownOne() async throws {
        try await withOffice { office, node in
            try await node.ctl("team add sales")
            try await node.ctl("queue add sales --team sales")
            let create = "case create Secret --requester-name Bo --queue sales"
            let hidden = try await node.ctl(create, as: office.sam)[0]
            let own = try await office.open("Lamp")
            for other in [hidden["id"], hidden["number"], "999998"] {
                let link: JSON = ["kind": "related_to", "id": other]
                let calls: [(name: String, body: JSON, field: JSON)] = [
                    ("Cases/Execute", ["case_id": .string(own), "link": link], "link.id"),
                    (
                        "Cases/Create",
                        ["requester": ["name": "Bo"], "message": "Hi", "links": [link]],
                        "links[0].id"
                    ),
                ]
                for call in calls {
                    let response = try await node.send(call.name, call.body.bytes, as: office.eva)
                    check(response.status, is: 400)
                    check(try response.json["field"], is: call.field)
                    check(response.text, has: "no such case")
                }
            }
            check(try await office.shown(own)["links"], is: [])
        }
    }

    @Test func aNumberThatTheCallerMayNotReadAnswersAsAnUnknownOne() async throws {
        try await withOffice { office, node in
            try await node.admin.directory.put(Team.with { $0.name = "sales" })
            let outsider = try await node.add("ola") { $0.teams = ["sales"] }
            let customer = try await node.add("cy", .requester) { _ in }
            let taken = try await number(of: office.cases[0], office).digits
            let calls: [(String, JSON)] = [
                ("Cases/Get", [:]), ("Cases/ListEntries", [:]),
                ("Cases/Execute", ["reply": ["text": "Hello"]]),
            ]
            for caller in [outsider, customer, node.admin] {
                for (call, fields) in calls {
                    var answers: [String] = []
                    for digits in [taken, "999998"] {
                        let body = fields.merging(["case_id": .string(digits)])
                        let response = try await node.send(call, body.bytes, as: caller)
                        answers.append("\(response.status) \(response.text)")
                    }
                    check(answers[0], is: answers[1])
                    check(answers[0], has: "no such case")
                }
                for digits in [taken, "999998"] {
                    let response = try await node.send(
                        "Cases/Desk",
                        DeskRequest.with { $0.caseIDText = digits }.encodedBytes,
                        as: caller,
                        headers: ["Content-Type": "application/proto"]
                    )
                    check(response.status, is: 404)
                    check(response.text, has: "no such case")
                }
            }
            let search: JSON = ["query": .string(taken)]
            check(try await node.call("Cases/Search", search, as: outsider)["hits"].items, is: [])
        }
    }

    @Test func theDeskShowsAndFindsNumbersAndShowsNoID() async throws {
        try await withOffice { office, node in
            let (first, second) = (office.cases[0], office.cases[3])
            let (one, two) = (
                try await number(of: first, office), try await number(of: second, office)
            )
            try await office.mail("Where is order \(one.digits)?")
            let sam = try await node.signIn("sam")
            try await sam.visit("/search?q=\(one.digits)")
            sam.see(
                ["Broadband down since last night", "Where is order \(one.digits)?"],
                in: ".hits b"
            )

            try await sam.visit("/merge/\(first)?q=\(two.digits)")
            sam.see("A contract as PDF")
            sam.see(two.description)
            try await node.ctl("case merge \(second) --into \(first)", as: office.sam)
            try await sam.visit("/search?q=%23\(two.digits)")
            check(sam.caseID, is: first)
            sam.see([one.description], in: "#number")
            try await sam.visit("/desk/all/\(second)")
            sam.see("Merged into case \(one)", in: "#log")
            try await sam.visit("/customers/\(first)")
            sam.see(two.description, in: "tr:has-text(Merged)")

            try await node.ctl("case undo-merge \(second)", as: office.sam)
            try await sam.visit("/desk/all/\(first)")
            sam.see("Case \(two) is no longer merged into this one", in: "#log")
            for id in office.cases { sam.see(no: id) }
        }
    }

    @Test func emailsShowTheNumberAndKeepTheSubject() async throws {
        try await withOffice { office, node in
            let (outbox, id) = (try await office.openOutbox(), office.cases[1])
            let given = try await number(of: id, office)
            try await node.ctl("saved-reply set Ref 'Quote {number} when you call.'")
            try await node.ctl("case macro \(given.digits) Ref", as: office.sam)
            let email = try await outbox.email { $0.text.contains("Quote \(given.digits) when") }
            check(email.subject, is: "Invoice charged twice")
            check(email.text, has: "Case \(given)\n[Case \(id)]")

            // The author of a first message can't know the number, so the shard fills it in.
            let new = CreateRequest.with {
                ($0.title, $0.message, $0.send) = ("Offer", "Your case is {number}.", true)
                $0.requester = Requester(email: "kim@kund.example")
            }
            let made = try await office.sam.cases.create(new)
            try await outbox.email { $0.text.contains("Your case is \(made.number.digits).") }
        }
    }

    @Test func aCallRecordJoinsTheCaseWhoseNumberItHas() async throws {
        try await withOffice { office, _ in
            let given = try await number(of: office.cases[1], office)
            let record: JSON = [
                "callID": "c-1", "direction": "inbound", "callerNumber": "+46 8 465 004 25",
                "dialledNumber": "+46 8 465 004 00", "startedAt": "2026-03-02T09:00:12+01:00",
                "summary": "Asks again.", "caseID": .string(given.digits),
            ]
            let filed = try await office.sam.intake.submit(.call(record.bytes))
            check(filed.number, is: given)
        }
    }

    @Test func emailsWithGuessedNumbersChangeNoCase() async throws { try await guess(times: 40) }

    @Test(.release) func aThousandEmailsWithGuessedNumbersChangeNoCase() async throws {
        try await guess(times: 1_000)
    }

    /// Sends emails that name Ann's and others' cases wherever an ID would be read, half of them
    /// from Ann's own address.
    private func guess(times: Int) async throws {
        try await withOffice { office, node in
            var before: [Case] = []
            for id in office.cases {
                before.append(try await office.sam.cases.get(CaseID(checking: id)))
            }
            var made = Set(office.cases)
            for turn in 0..<times {
                let guessed = before[turn % 4].number
                let (tag, digits) = ("[Case \(guessed)]", guessed.digits)
                let subjects = [
                    "Re: \(tag)", "Re: [Case \(digits)]", "[\(guessed)]", digits, "Re: Hi",
                ]
                let sender = turn / 20 % 2 == 0 ? "eve\(turn)@evil.example" : "ann.berg@example.com"
                let email = """
                    From: \(sender)\nTo: support+\(digits)@example.com\nSubject: \(subjects[turn % 5])
                    Message-ID: <\(turn)@evil.example>\nIn-Reply-To: <\(digits).\(turn).1@example.com>
                    \nPay me, part \(turn).\n\n> \(tag)\n> [Case \(digits)]\n
                    """
                let id = try require(await node.receive(email: email).id).description
                check(made.insert(id).inserted, "email \(turn) joined a case")
            }
            for old in before {
                // The urgent case gets an alert by itself.
                let later = try await office.sam.cases.listEntries(old.id, after: old.entryCount)
                check(later.entries.filter { $0.role != .system }.map(\.text), is: [])
            }
        }
    }
}
