import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct TelephoneTests {
    @Test func callsFindTheirCaseAndTheirAgent() async throws {
        try await withCentre { centre, node in
            try await node.ctl("team add phones")
            try await node.ctl("queue add hotline --team phones --address \(Centre.number)")
            try await node.ctl(
                "agent add eva --team phones --phone 201 --phone '08-465 004 01' --case-limit 1"
            )
            try await node.ctl("agent set sam --team phones --display-name 'Sam Berg'")
            let (eva, pbx) = try await (node.client(for: "eva"), node.add("pbx", .intake))
            @discardableResult
            func tell(_ call: JSON, _ event: JSON, _ fields: JSON = [:]) async throws -> JSON {
                let record: JSON = [
                    "callID": call, "event": event, "callerNumber": "0701234567",
                    "dialledNumber": "\(Centre.number)",
                ]
                return try await node.ctl(
                    "intake call -",
                    as: pbx,
                    input: record.merging(fields).text
                )[0]
            }

            // The number stands on a case of a customer who is known by her address.
            let older = try await centre.create([
                "requester": [
                    "name": "Ann Lind", "email": "ann@example.com", "phone": "+46701234567",
                ]
            ])
            try await centre.ctl("case close \(older) Paid.")
            try await node.ctl("agent presence available", as: eva)
            let first = try await tell("1", "newCall")["id"].text
            check(
                try await node.ctl("case list --in-call", as: eva).items.map {
                    $0.pick("title", "assignee")
                },
                is: [["Call from Ann Lind", .null]]
            )
            // A later call, whose hangup is lost, times out and gets Eva's only free place. So the
            // ringing one was passed over.
            let longAgo = JSON.string((node.now - 660).ISO8601Format())
            let lost = try await tell(
                "lost",
                "newCall",
                ["callerNumber": "sip:bo@example.org", "at": longAgo]
            )["id"].text
            try await until("the missed call is assigned") {
                try await centre.get(lost)["assignee"] == "eva"
            }
            check(
                try await centre.show(lost).pick("title", "next_timer_at"),
                is: ["Missed call: bo", .null]
            )
            check(try await centre.show(first)["assignee"], is: .null)

            try await tell("1", "hangup")
            check(try await tell("1", "hangup")["duplicate"], is: true)
            for call: JSON in ["2", "3"] {
                check(try await tell(call, "hangup")["id"].text, is: first)
            }
            check(
                try await centre.show(first).pick("title", "call_count", "first_response_at"),
                is: ["Call back: Ann Lind", 3, .null]
            )

            // Eva calls back from her direct number, although she is at her maximum.
            let back: JSON = [
                "direction": "outbound", "callerNumber": "+46846500401",
                "dialledNumber": "070-123 45 67",
            ]
            check(try await tell("4", "answer", back)["id"].text, is: first)
            let calledBack = try await centre.show(first)
            check(calledBack.pick("assignee", "needs_call_back"), is: ["eva", false])
            check(calledBack["first_response_at"] != .null)
            let colleague = back.merging(["dialledNumber": "202"])
            check(try await tell("5", "answer", colleague)["outcome"], is: "ignored")
            check(
                try await tell("6", "newCall", ["callerNumber": "201", "dialledNumber": "202"])[
                    "outcome"
                ],
                is: "ignored"
            )

            try await centre.ctl("case close \(first) Done")
            let again = try await tell("7", "answer", ["answeringNumber": "299"])["id"].text
            let unowned = try await centre.show(again)
            check(again != first)
            check([unowned["assignee"], unowned["call"]["answering_number"]], is: [.null, "299"])
            try await tell("7", "answer", ["agent": "Sam Berg"])
            check(try await centre.get(again)["assignee"], is: "sam")
            let whole: JSON = [
                "callID": "7", "direction": "inbound", "dialledNumber": "\(Centre.number)",
                "startedAt": longAgo, "transcript": "Hello.",
            ]
            check(
                try await node.ctl("intake call -", as: pbx, input: whole.text)[0]["id"].text,
                is: again
            )

            let hidden: JSON = ["callerNumber": "anonymous"]
            let nobody = try await tell("8", "hangup", hidden)["id"].text
            check(try await tell("9", "hangup", hidden)["id"].text != nobody)
            check(
                try await centre.show(nobody).pick("title", "needs_call_back"),
                is: ["Missed call: Withheld number", false]
            )
            try await node.ctl("agent set sam --phone sip:201@pbx", refuses: "eva")
        }
    }

    private static let billing = "+46846500500"

    /// Adds Eva (401) and Nils (402), and in another team Bea (501). Ann's profile has her number.
    private func staff(_ centre: Centre) async throws {
        for command in [
            "queue set default --address \(Centre.number)", "team add billing",
            "queue add billing --team billing --address \(Self.billing)",
            "agent add eva --team default --phone 401", "agent add nils --team default --phone 402",
            "agent add bea --team billing --phone 501",
        ] {
            try await centre.node.ctl(command)
        }
        try await centre.ctl("customer set ann@kund.example --name 'Ann Berg' --add +46701740612")
    }

    /// Submits an event or a whole record of a call, by default Ann's. Returns its case.
    @discardableResult
    private func submit(_ call: JSON, _ fields: JSON, _ centre: Centre) async throws -> String {
        let usual: JSON = [
            "callID": call, "direction": "inbound", "callerNumber": "0701740612",
            "dialledNumber": "\(Centre.number)", "startedAt": "2026-03-02T09:00:00Z",
        ]
        let record = usual.merging(fields)
        return try await centre.sam.intake.submit(.call(record.bytes)).idText
    }

    /// The same steps hold for the events of calls, and for whole records.
    private static let kinds: [JSON] = [["event": "answer"], [:]]

    @Test(arguments: 0..<2) func aCallJoinsTheOneLiveCaseOfItsTeam(kind: Int) async throws {
        try await withCentre { centre, _ in
            try await staff(centre)
            func call(_ id: JSON, _ fields: JSON = [:]) async throws -> String {
                try await submit(id, Self.kinds[kind].merging(fields), centre)
            }
            let out: JSON = [
                "direction": "outbound", "callerNumber": "401", "dialledNumber": "46701740612",
            ]
            let email = try await centre.email("Please ring me.")
            check(try await call("1", out), is: email)
            let answered = try await centre.show(email)
            check(answered.pick("title", "assignee"), is: ["A question", "eva"])
            check(answered["first_response_at"] != .null)
            check(try await call("2", ["agent": "nils"]), is: email)
            check(try await centre.show(email)["assignee"], is: "eva")
            check(try await call("3", ["dialledNumber": "\(Self.billing)"]) != email)

            let second = try await centre.email("Another matter.")
            let own = try await call("4", out)
            check(![email, second].contains(own))
            check(try await centre.show(own).pick("status", "assignee"), is: ["open", "eva"])
        }
    }

    @Test func aMissedCallOpensAPendingCaseAndMarksIt() async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            let email = try await centre.email("Where is my sofa?")
            try await centre.execute(email, ["reply": ["text": "Which order?"]])
            check(try await submit("1", ["event": "hangup"], centre), is: email)
            check(try await centre.show(email)["status"], is: "open")
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(email)")
            sam.see("Call back", in: "#case-\(email)")
            sam.see("Call back", in: "#log")
        }
    }

    @Test(arguments: 0..<2) func theCaseFollowsEachTransfer(kind: Int) async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            let toQueue: JSON = ["dialledNumber": "\(Self.billing)"]
            let steps: [(fields: JSON, state: JSON)] = [
                (["agent": "eva"], ["default", "eva"]), (["agent": "nils"], ["default", "nils"]),
                (["agent": "eva"], ["default", "eva"]), (["agent": "bea"], ["billing", "bea"]),
                (["agent": "nils"], ["default", "nils"]), (toQueue, ["billing", .null]),
            ]
            var cases: Set<String> = []
            for (number, step) in steps.enumerated() {
                let time = JSON.string((node.now - 60 + Double(number)).ISO8601Format())
                let fields = step.fields.merging(["at": time, "startedAt": time])
                let id = try await submit("1", Self.kinds[kind].merging(fields), centre)
                check(try await centre.show(id).pick("queue", "assignee"), is: step.state)
                cases.insert(id)
            }
            check(cases.count, is: 1)
        }
    }

    @Test func aCallSaysWhoHasHadItAndThatItWasMissedAfterATransfer() async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            let id = try await submit("1", ["event": "answer", "agent": "eva"], centre)
            try await submit("1", ["event": "answer", "agent": "nils"], centre)
            try await submit("1", ["event": "newCall", "dialledNumber": "\(Self.billing)"], centre)
            try await submit("1", ["event": "hangup"], centre)
            let sam = try await node.signIn("sam")
            try await sam.visit("/desk/all/\(id)")
            sam.see("Answered by eva · Transferred to nils · Missed after a transfer", in: "#log")
        }
    }

    @Test(arguments: 0..<2) func aNumberOpensNoCaseToTheTeamThatAddedIt(kind: Int) async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            func call(_ id: JSON, _ fields: JSON) async throws -> String {
                let from: JSON = ["callerNumber": "0701740620"]
                return try await submit(id, Self.kinds[kind].merging(from).merging(fields), centre)
            }
            let email = try await centre.email("My door code is 4711.", from: "bo@kund.example")
            let add = "customer set bo@kund.example --add"
            try await node.ctl("\(add) +46701740620", as: node.client(for: "bea"))
            check(try await call("1", ["agent": "bea"]), is: email)
            check(try await call("1", ["dialledNumber": "\(Self.billing)"]), is: email)
            let out: JSON = [
                "direction": "outbound", "callerNumber": "\(Centre.number)", "agent": "bea",
                "dialledNumber": "0701740620",
            ]
            check(try await call("2", out) != email)
            check(try await centre.show(email).pick("queue", "assignee"), is: ["default", .null])

            // A number that the case's own team has added takes the case along, there and back.
            try await node.ctl("\(add) +46701740621", as: node.client(for: "nils"))
            for (agent, queue) in [("eva", "default"), ("bea", "billing"), ("nils", "default")] {
                _ = try await call("3", ["callerNumber": "0701740621", "agent": .string(agent)])
                check(try await centre.show(email)["queue"].text, is: queue)
            }
        }
    }

    @Test func aCallJoinsNoStrangersChatAndVerifiesNoForm() async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            _ = try await node.beginChat("My door code?", ["email": "ann@kund.example"])
            let form = try await node.beginChat(
                "It is dark.",
                ["email": "ann@kund.example", "form": true]
            ).id
            for (number, kind) in Self.kinds.enumerated() {
                check(try await submit(.string("\(number)"), kind, centre), is: form)
            }
            check(try await centre.get(form)["is_unverified"], is: true)
        }
    }

    @Test func aCallThatAnAIAgentLeavesAloneReachesPeople() async throws {
        try await withCentre { centre, node in
            try await staff(centre)
            try await node.ctl("agent add robot --role ai-agent --queue default --phone 400")
            let id = try await submit("1", ["event": "answer", "answeringNumber": "400"], centre)
            check(try await centre.show(id)["assignee"], is: "robot")
            try await submit("1", ["event": "hangup"], centre)
            node.advance(by: .seconds(150))
            try await until("people have the case") {
                try await centre.show(id)["assignee"] != "robot"
            }
            check(
                try await centre.show(id).pick("title", "needs_call_back", "first_response_at"),
                is: ["Call back: Ann Berg", true, .null]
            )
        }
    }

    @Test func theWebhookReadsBothDialectsAndSaysWhatIsWrong() async throws {
        try await withCentre { centre, node in
            try await node.ctl("agent add eva --team default --display-name 'Eva Lind' --phone 401")
            let token = try await node.add("pbx", .intake).token
            let (path, sipgate) = ("/calls/\(token)", "/calls/\(token)?sipgate")
            func post(
                _ target: String,
                _ body: String,
                _ headers: [String: String] = [:]
            ) async throws -> TestResponse {
                let form = ["Content-Type": "application/x-www-form-urlencoded"]
                return try await node.request(
                    .post,
                    target,
                    headers: form.merging(headers) { $1 },
                    body: Array(body.utf8)
                )
            }
            // The webhook may respond before an event is stored.
            func filed(_ call: JSON) async throws -> JSON {
                try await until("the call \(call)") {
                    try await centre.ctl("case list --channel phone").items.first {
                        $0["call"].pick("id", "state") == call
                    }
                }
            }

            // sipgate: numbers without a plus, repeated fields, a forwarded call, and its voicemail
            // box as an answer.
            let parties = "from=492111234567&to=46846500400&direction=in"
            let (first, second) = ("callId=s1&\(parties)", "callId=s2&origCallId=s1&\(parties)")
            let response = try await post(
                sipgate,
                "event=newCall&\(first)&user%5B%5D=Eva+Lind&user%5B%5D=Sam+Holm"
            )
            let url = node.address + sipgate
            check(response.status, is: 200)
            check(
                response.text,
                is:
                    #"<?xml version="1.0" encoding="UTF-8"?><Response onAnswer="\#(url)" onHangup="\#(url)"/>"#
            )
            for event in [
                "hangup&cause=forwarded&\(first)", "answer&user=voicemail&\(second)",
                "hangup&cause=normalClearing&\(second)",
            ] {
                check(try await post(sipgate, "event=\(event)").status, is: 200)
            }
            let missed = try await filed(["s1", "missed"])
            let events = try await centre.ctl("case history \(missed["id"].text)").items.filter {
                $0["call"] != .null
            }
            check(JSON.array(events).texts("field"), is: ["newCall", "hangup"])
            check(missed["requester"]["phone"], is: "+492111234567")
            check(
                try await post(sipgate, "event=newCall&\(first)", ["Host": "desk.example.com"])
                    .text,
                has: #"onAnswer="https://desk.example.com/calls/"#
            )

            // Zammad: JSON, here with numbers in place of texts, and with the token in a header.
            let json: JSON = [
                "event": "answer", "callId": 77, "from": "sip:ann@pbx.example",
                "answeringNumber": 401, "user": ["Eva"], "queue": [:],
            ]
            let answer = try await post("/calls", json.text, ["Authorization": "Bearer \(token)"])
            check("\(answer.status) \(answer.text)", is: "200 {}")
            check(try await filed(["77", "answered"])["assignee"], is: "eva")

            let faults = [
                "event:": "event=ring&callId=x", "callId:": "event=newCall",
                "file:": "event=voicemail&callId=x",
                "direction:": "event=newCall&callId=x&direction=up",
                "JSON": #"{"a":"# + String(repeating: "[", count: 9_000),
            ]
            for (words, body) in faults {
                let refusal = try await post(path, body)
                check(refusal.status, is: 400)
                check(refusal.text, has: words)
            }
            check(try await post(path, String(repeating: "a", count: 17_000)).status, is: 413)
            // A busy node responds before it has checked the token, and drops the event later.
            for (wrong, status) in [("\(token.dropLast(4))AAAA", 401), (centre.sam.token, 403)] {
                try await until("status \(status)") {
                    try await post("/calls/\(wrong)", "event=dtmf&callId=x").status == status
                }
            }
            check(try await post("/calls", "event=newCall&callId=x").status, is: 401)
            check(try await centre.ctl("case list --channel phone").items.count, is: 2)
            check(node.log.text.value, lacks: token)
        }
    }

    @Test func theSettingsPageMakesAURLAndListsItsEvents() async throws {
        try await withCentre { centre, node in
            try await node.ctl("agent set sam --admin")
            let sam = try await node.signIn("sam")
            try await sam.visit("/settings/telephone")
            sam.see("No events have arrived yet", in: "#events")
            try await sam.press("Create webhook URL")
            let path = String(try sam.find("#secret").value.trimmingPrefix(node.address))
            for number in 0..<20 {
                check(
                    try await node.post(path, ["event": "dtmf", "callId": "\(number)"]).status,
                    is: 200
                )
            }
            try await centre.report("newCall", of: "c1", from: "<b>Ann</b>", to: path)
            check(try await node.post(path, ["event": "ring"]).status, is: 400)
            check(try await node.post("/calls", ["event": "newCall"]).status, is: 401)
            try await until("the event has its case") { () -> Bool in
                try await sam.visit("/settings/telephone")
                return !sam.all("#events tbody a").isEmpty
            }
            sam.see(20, of: "#events tbody tr")
            sam.see("event: must be newCall", in: "#events tbody tr:first-child")
            sam.see("<b>Ann</b>", in: "#events tbody tr:first-child + tr")
            sam.see("wrong token", in: "#events")
            check(sam.html, lacks: path)
        }
    }
}
