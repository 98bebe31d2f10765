import CaseClient
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

/// Triggers on each channel, their test, and their acknowledgements.
@Suite(.short) struct ChannelTriggerTests {
    /// Adds the queue "night", which is closed today.
    private func withNight(_ body: (Centre, TestNode) async throws -> Void) async throws {
        try await withCentre { centre, node in
            node.beginHour()
            // The first day of 1970 was a Thursday, so this is three days from now.
            let day = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"][
                Int(node.now.timeIntervalSince1970) / 86_400 % 7
            ]
            try await node.ctl(
                "queue add night --team default --address night@example.com --business-hours '\(day) 08:00-09:00'"
            )
            try await body(centre, node)
        }
    }

    @Test func triggersReadAChatsFirstRealLineAndNoLaterOne() async throws {
        try await withNight { centre, node in
            try await node.ctl("field add plan --choice Pro")
            try await centre.ctl(
                "trigger add Fraud --word stolen --queue night --priority urgent --add-tag fraud --field plan=pro"
            )
            try await centre.ctl("trigger add Bets --word casino --trash")
            try await centre.ctl("trigger add Chats --channel chat --priority low --add-tag chat")
            func values(_ id: String) async throws -> JSON {
                try await centre.show(id).pick("status", "queue", "priority", "tags", "fields")
            }
            func chat(_ lines: [String], isTaken: Bool = false) async throws -> String {
                let chat = try await node.beginChat(lines[0])
                if isTaken { try await centre.ctl("case assign-to-me \(chat.id)") }
                for line in lines.dropFirst() {
                    try await node.ctl("chat send '\(line)'", as: chat.visitor)
                }
                return chat.id
            }
            let line = "My card was stolen"
            let plain = try await values(chat([line]))
            check(plain, is: ["new", "night", "urgent", ["chat", "fraud"], ["plan": "Pro"]])
            for greetings in [["Hi"], ["Hejsan!", "God morgon Eva", "Är det någon där?"]] {
                check(try await values(chat(greetings + [line])), is: plain)
            }
            let spam = try await chat(["Hi", "Best casinos in town"])
            check(try await centre.show(spam)["status"], is: "deleted")
            let late = try await chat(["Hi", "My lamp is dark", "And my card was stolen"])
            check(try await centre.show(late).pick("priority", "tags"), is: ["low", ["chat"]])
            let taken = try await chat(["Hi", "Stolen at the casino"], isTaken: true)
            check(
                try await centre.show(taken).pick("status", "queue", "priority"),
                is: ["open", "default", "urgent"]
            )
            let tried = try await centre.sam.triggers.test(Trigger(name: "", words: ["stolen"]))
            check(tried.matches.count == 4, "a test sees the same lines")
        }
    }

    @Test func triggersActOnceOnEveryChannelAndOnlyStaffSeeWhich() async throws {
        try await withNight { centre, node in
            try await node.ctl("field add plan --choice Pro")
            try await node.ctl("queue set night --ai-agent")
            try await centre.ctl(
                "article add lamp --title 'The lamp' --text 'Tighten the bulb.' --public --ai-approved"
            )
            try await centre.ctl(
                "trigger add Calls --channel phone --queue night --priority low --add-tag call"
            )
            try await centre.ctl(
                "trigger add Fraud --word stolen --queue night --priority high --field plan=pro --no-ai-agent"
            )
            try await centre.ctl("trigger add Cards --word card --priority low --add-tag card")
            try await node.ctl(
                "trigger add Idle --word idle",
                as: centre.sam,
                refuses: "trigger.actions"
            )
            try await node.ctl(
                "trigger set Cards --word !!",
                as: centre.sam,
                refuses: "trigger.words"
            )
            try await node.ctl(
                "trigger set Cards --field plan=Basic",
                as: centre.sam,
                refuses: "fields.plan: takes"
            )
            try await node.ctl("queue remove night", refuses: "trigger Calls")
            try await node.ctl("widget add late --queue night")
            try await node.ctl("trigger list", as: node.add("eva"), refuses: "supervisor")
            func values(_ id: String) async throws -> JSON {
                try await centre.show(id).pick("queue", "priority", "tags", "fields")
            }

            let (text, address) = ("My card is STOLEN", JSON.string("ann@kund.example"))
            let email = try await centre.email(text, key: "first")
            let chat = try await node.beginChat(text, ["email": address]).id
            let form = try await node.beginChat(text, ["email": address, "form": true]).id
            for id in [email, chat, form, try await centre.create(["message": .string(text)])] {
                check(try await values(id), is: ["night", "high", ["card"], ["plan": "Pro"]])
                let entries = try await centre.history(id)
                check(
                    entries.having("field", "triggers").items.map { $0.pick("text", "internal") },
                    is: [["Fraud\nCards", true]]
                )
                check(entries.having("new_value", "AI agent"), is: [])
            }
            let plain = try await node.beginChat(
                "The lamp",
                ["widget": "late", "email": address]
            ).id
            check(
                try await centre.history(plain).texts("new_value").contains("AI agent"),
                "without the trigger, it gets the case"
            )
            check(try await values(centre.ring()), is: ["night", "low", ["call"], [:]])
            let chosen = try await centre.create([
                "message": .string(text), "queue": "default", "priority": "normal",
            ])
            check(
                try await centre.show(chosen).pick("queue", "priority", "tags"),
                is: ["default", "normal", ["card"]]
            )
            let quoting = "Thanks!\n\nOn Monday, Bo <bo@kund.example> wrote:\n> My card is stolen"
            check(
                try await values(centre.email(quoting, subject: "Re: Hello")),
                is: ["default", "normal", [], [:]]
            )
            check(
                try await node.runCtl("case history \(email) --output table", as: centre.sam)
                    .output,
                has: "triggers  Fraud, Cards"
            )

            let ann = try await node.add("ann", .requester) { $0.emails = [address.text] }
            let own = try await node.ctl("case create", text, as: ann)[0]["id"].text
            check(try await values(own)[0], is: "night")
            check(try await centre.history(own, as: ann).text, lacks: "Fraud")

            try await centre.ctl("trigger move Cards 1")
            check(try await values(centre.email(text))[1], is: "low")
            // A retried email keeps its first result.
            check(try await centre.email(text, key: "first"), is: email)
            check(try await values(email)[1], is: "high")
            try await centre.ctl("trigger set Cards --disabled")
            check(
                try await centre.show(centre.email(text)).pick("priority", "tags"),
                is: ["high", []]
            )
            try await centre.ctl("trigger remove Cards")
            try await centre.ctl("trigger restore Cards")
            check(
                try await centre.ctl("trigger show Cards")[0].pick("position", "disabled"),
                is: [1, true]
            )
        }
    }

    private static let conditions: KeyValuePairs = [
        "from": "--from shop.example --from +46701234561",
        "to": "--to night@example.com --to widget:shop",
        "channel": "--channel web-form", "words": "--word återköp --word 'charged twice'",
        "header": "--header 'X-Priority: high'",
        "company": "--company Zythum", "hours": "--outside-hours",
        "all": "--word lamp --from kund.example --channel email",
    ]

    /// Makes the same cases each time.
    private func traffic(_ count: Int, _ centre: Centre) async throws -> [String] {
        var random = SeededGenerator(seed: 1)
        func one<Value>(_ values: Value...) -> Value {
            values[Int.random(in: values.indices, using: &random)]
        }
        func words() -> String {
            (0..<one(1, 2, 3, 4)).map { _ -> String in
                one("my", "LAMP", "lamps", "Återköp", "charged", "twice,", "please", "help", "now")
            }.joined(separator: " ")
        }
        var cases: [String] = []
        for number in 0..<count {
            let sender = one("ann@kund.example", "bo@kund.example", "cia@mail.shop.example")
            let (address, flag) = (JSON.string(sender), JSON.bool(one(true, false)))
            switch number % 10 {
            case 0:
                cases.append(
                    try await centre.node.beginChat(words(), ["email": address, "form": flag]).id
                )
            case 1:
                cases.append(
                    try await centre.create([
                        "message": .string(words()), "requester": ["email": address],
                        "send": flag,
                    ])
                )
            case 2:
                let call = try await centre.ring(from: "+4670123456\(one(0, 1, 2))")
                // The number's next call would join a live case.
                try await centre.ctl("case close \(call) Done")
                cases.append(call)
            default:
                let text = "\(words())\n\nOn Monday, Bo <bo@kund.example> wrote:\n> \(words())"
                let (subject, header) = (
                    "\(one("Re:", "About")) \(words())",
                    "X-Priority: \(one("1 (High)", "highest", "low"))"
                )
                cases.append(
                    try await centre.email(
                        text,
                        from: sender,
                        to: one("help", "night"),
                        subject: subject,
                        headers: [header]
                    )
                )
            }
        }
        return cases
    }

    @Test(.long) func aTriggersTestListsTheCasesOnWhichItThenActs() async throws {
        try await predict(40)
    }

    @Test(.release) func aTriggersTestIsRightForAThousandCases() async throws {
        try await predict(1_000)
    }

    private func predict(_ count: Int) async throws {
        try await withNight { centre, node in
            for limit in [
                "staff-rate", "requester-rate", "requester-budget", "visitor-cases", "widget-cases",
            ] {
                try await node.set(limit, to: "100000")
            }
            try await centre.ctl("customer set bo@kund.example --company Zythum")
            func listed(_ cases: [String], _ words: String, tested: Int) async throws -> [Int] {
                let result = try await centre.ctl("trigger test \(words)")[0]
                check(result["tested"].text, is: "\(tested)")
                let matches = Set(result["matches"].texts("id"))
                check(Set(result["matches"].texts("number")).count, is: matches.count)
                return cases.indices.filter { matches.contains(cases[$0]) }
            }
            let before = try await traffic(count, centre)
            var predicted: [String: [Int]] = [:]
            for (name, options) in Self.conditions {
                predicted[name] = try await listed(before, options, tested: count)
            }
            check(predicted.values.allSatisfy { (1..<count).contains($0.count) }, "\(predicted)")
            for (name, options) in Self.conditions {
                try await centre.ctl(
                    "trigger add \(name) \(options) --add-tag \(name) --queue \(name == "from" ? "night" : "default")"
                )
            }
            let after = try await traffic(count, centre)
            var tagged: [String: [Int]] = [:]
            for (number, id) in after.enumerated() {
                for tag in try await centre.get(id)["tags"].items {
                    tagged[tag.text, default: []].append(number)
                }
            }
            for (name, numbers) in predicted {
                check(tagged[name], is: numbers)
                // The test sees a case as it was before the triggers moved it.
                check(try await listed(after, name, tested: min(2 * count, 1_000)), is: numbers)
            }
        }
    }

    @Test func againstAnAutoresponderOneEmailLeaves() async throws {
        try await withNight { centre, node in
            let outbox = try await node.openOutbox()
            try await node.ctl(
                "queue set default --address help@example.com --send-acknowledgement"
            )
            try await centre.ctl(
                "saved-reply set Outage 'Hello {customer}! We know about the outage.'"
            )
            try await centre.ctl("trigger add Quiet --word newsletter --no-acknowledgement")
            try await centre.ctl("trigger add Outage --word outage --saved-reply Outage")
            // Each repeats the word, so that the trigger would acknowledge it if it made a case.
            let away = "Away during the outage."
            let responders: [(SentEmail) -> (text: String, subject: String, headers: [String])] = [
                { _ in (away, "A question", ["Auto-Submitted: auto-replied"]) },
                { (away, "A question", ["In-Reply-To: \($0["Message-ID"])"]) },
                { (away, "Re: \($0.subject)", []) },
                { ("\(away)\n\n\($0.text)", "Re: your email", []) },
            ]
            var cases: Set = [
                try await centre.email("A newsletter about the outage", from: "quiet@kund.example")
            ]
            for (number, respond) in responders.enumerated() {
                for (text, to, said) in [
                    ("Hello", "help", "We have received it"),
                    ("An outage?", "night", "Hello! We know about the outage."),
                ] {
                    let address = "ann-\(to)\(number)@kund.example"
                    let sender = "Ann Berg <\(address)>"
                    cases.insert(try await centre.email(text, from: sender, to: to))
                    let email = try await outbox.email { $0.recipient == address }
                    check(email.text, has: said)
                    check(email["Auto-Submitted"], is: "auto-replied")
                    let reply = respond(email)
                    cases.insert(
                        try await centre.email(
                            reply.text,
                            from: sender,
                            to: to,
                            subject: reply.subject,
                            headers: reply.headers
                        )
                    )
                }
            }
            /// An acknowledgement is written with its case, so none can come later.
            func acknowledgements(_ cases: Set<String>) async throws -> Int {
                var count = 0
                for id in cases {
                    let second = try await centre.history(id)[1]
                    if second["author"]["type"] == "system", second["field"] == .null {
                        count += 1
                    }
                }
                return count
            }
            check(try await acknowledgements(cases), is: 8)
            check(try outbox.emails().count, is: 8)
            // An email that repeats nothing of ours can't be told from a customer's. The hourly
            // limit ends that loop.
            cases = []
            for _ in 1...6 {
                cases.insert(try await centre.email(away, from: "bare@kund.example", to: "night"))
            }
            check(try await acknowledgements(cases), is: 4)
        }
    }
}
