import CaseClient
import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct ErrorPathTests {
    private typealias Fault = (field: String, kind: String, request: JSON)

    private func expect(
        _ faults: [Fault],
        of call: String,
        with usual: JSON,
        as caller: CaseClient,
        _ node: TestNode
    ) async throws {
        for fault in faults {
            let response = try await node.send(call, usual.merging(fault.request).bytes, as: caller)
            let error = try response.json
            check(error.members.keys.sorted(), is: ["code", "field", "kind", "message"])
            check(error.pick("field", "kind"), is: [.string(fault.field), .string(fault.kind)])
            check(error["message"].text.hasPrefix("\(fault.field): "), response.text)
            check(response.status, is: 400)
        }
    }

    /// The faults are found by the parser, the limits, the handlers and the rules of cases.
    @Test func anErrorHasThePathThatTheCallerWrote() async throws {
        try await withCentre { centre, node in
            try await node.ctl("field add seats --kind number")
            let long = JSON.string(String(repeating: "a", count: 5_000))
            let creations: [Fault] = [
                ("requester.email", "invalid", ["requester": ["email": "ann"]]),
                ("tags[2]", "too-long", ["tags": ["a", "b", long]]),
                ("tags[1]", "missing", ["tags": ["a", " "]]),
                ("fields.seats", "too-long", ["fields": ["seats": long]]),
                ("fields.seats", "invalid", ["fields": ["seats": "many"]]),
                ("message", "missing", ["message": .null]),
                ("message", "missing", ["message": " "]),
                ("channelInfo", "invalid", ["channelInfo": [:]]),
            ]
            let new: JSON = ["requester": ["name": "Ann"], "message": "It is dark."]
            try await expect(creations, of: "Cases/Create", with: new, as: centre.sam, node)

            let id = try await centre.create(["fields": ["seats": 5]])
            try await centre.execute(id, ["assign_to_me": [:]])
            let before = try await centre.get(id)
            check(before["fields"], is: ["seats": "5"])
            let past: JSON = ["reason": "Asked", "until": "2001-01-01T00:00:00Z"]
            let actions: [Fault] = [
                ("reply.text", "missing", ["reply": ["text": " "]]),
                ("cc[1]", "invalid", ["reply": ["text": "Hi"], "cc": ["bo@kund.example", "bo"]]),
                ("park.until", "invalid", ["park": past]),
                ("update.title", "missing", ["update": ["title": .null]]),
                ("update.fields.seats", "invalid", ["update": ["fields": ["seats": true]]]),
                ("merge.into", "invalid", ["merge": ["into": .string(id)]]),
            ]
            let target: JSON = ["case_id": .string(id)]
            try await expect(actions, of: "Cases/Execute", with: target, as: centre.sam, node)
            check(try await centre.get(id), is: before)

            let zone: Fault = (
                "settings.time-zone", "invalid", ["settings": ["time-zone": "Europe/Atlantis"]]
            )
            try await expect([zone], of: "Cluster/SetSettings", with: [:], as: node.admin, node)
        }
    }

    @Test func anotherCaseOrTheActionItselfCanBeAtFault() async throws {
        try await withCentre { centre, node in
            func field(_ call: String, _ request: JSON) async throws -> JSON {
                try await node.send("Cases/\(call)", request.bytes, as: centre.sam).json["field"]
            }
            let id = try await centre.create()
            let target: JSON = ["case_id": .string(id)]
            let (known, unknown): (JSON, JSON) = (
                ["kind": "related_to", "id": .string(id)], ["kind": "related_to", "id": 999_999]
            )
            check(try await field("Execute", target.merging(["link": unknown])), is: "link.id")
            let new: JSON = [
                "requester": ["name": "Ann"], "message": "Hi", "links": [known, unknown],
            ]
            check(try await field("Create", new), is: "links[1].id")
            check(try await field("Get", ["case_id": 999_999]), is: "case_id")

            try await centre.ctl("case assign-to-me \(id)")
            try await centre.ctl("case send-later \(id) Soon --at 2h")
            let time = try await centre.get(id)["scheduled_reply"]["send_at"]
            let second = target.merging(["send_later": ["text": "Later", "send_at": time]])
            check(try await field("Execute", second), is: "send_later")
        }
    }

    @Test func anInternalCallIsOnlyForProtocolBuffersWhoseErrorsHaveDetails() async throws {
        try await withCentre { centre, node in
            let hidden = try await node.send("Cases/Desk", Array("{}".utf8), as: centre.sam)
            check(hidden.status, is: 404)
            check(try hidden.json.pick("kind", "field"), is: ["not-found", .null])

            let proto = ["Content-Type": "application/proto"]
            let served = try await node.send("Cases/Desk", [], as: centre.sam, headers: proto)
            check(served.status, is: 200)
            let error = try await node.send("Cases/Get", [], as: centre.sam, headers: proto).json
            check(error.pick("code", "field"), is: ["invalid_argument", "case_id"])
            check(error["details"][0]["type"], is: "casecluster.v1.ErrorDetail")
        }
    }
}
