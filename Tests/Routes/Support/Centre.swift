import CaseClient
import CaseServer
import Foundation
import Primitives
import ProcessSupport
import Testing

/// Runs `body` with a new node that has the widget "shop" and the supervisor Sam.
func withCentre(
    shards: Int = 2,
    largeLog: Bool = false,
    _ body: (Centre, TestNode) async throws -> Void
) async throws {
    try await withNode(largeLog: largeLog, configure: { $0.shardCount = shards }) { node in
        try await node.admin.directory.put(Widget.with { $0.name = "shop" })
        try await node.set("country-code", to: "46")
        try await body(Centre(node: node, sam: node.add("sam", .supervisor)), node)
    }
}

/// Contacts by every channel, and Sam's view of their cases.
struct Centre {
    static let number = "+46846500400"

    let node: TestNode
    let sam: CaseClient

    /// Runs casectl as Sam.
    @discardableResult
    func ctl(_ command: String, at: SourceLocation = #_sourceLocation) async throws -> JSON {
        try await node.ctl(command, as: sam, at: at)
    }

    /// A case as casectl shows it.
    func show(_ id: String, at: SourceLocation = #_sourceLocation) async throws -> JSON {
        try await ctl("case show \(id)", at: at)[0]
    }

    /// A case as the HTTP API returns it.
    func get(_ id: String) async throws -> JSON {
        try await node.call("Cases/Get", ["case_id": .string(id)], as: sam)
    }

    /// A case's entries as the HTTP API returns them.
    func history(_ id: String, as caller: CaseClient? = nil) async throws -> JSON {
        try await node.call("Cases/ListEntries", ["case_id": .string(id)], as: caller ?? sam)[
            "entries"
        ]
    }

    @discardableResult
    func create(_ fields: JSON = [:]) async throws -> String {
        let usual: JSON = ["requester": ["email": "ann@kund.example"], "message": "It is dark."]
        let id = try await node.call("Cases/Create", usual.merging(fields), as: sam)["id"].text
        try await leaveTick(of: CaseID(id), at: node.node.time)
        return id
    }

    func execute(_ id: String, _ action: JSON, as caller: CaseClient? = nil) async throws {
        try await node.call(
            "Cases/Execute",
            action.merging(["case_id": .string(id)]),
            as: caller ?? sam
        )
    }

    /// Takes in an email, and returns its case.
    @discardableResult
    func email(
        _ text: String,
        from sender: String = "ann@kund.example",
        to: String = "help",
        subject: String = "A question",
        headers: [String] = [],
        key: String = UUID().uuidString
    ) async throws -> String {
        let lines = [
            "From: \(sender)", "To: \(to)@example.com", "Subject: \(subject)",
            "Message-ID: <\(key)@kund.example>", "Content-Type: text/plain; charset=utf-8", "",
            text, "",
        ]
        return try await node.receive(email: (headers + lines).joined(separator: "\n")).id?
            .description ?? ""
    }

    /// Takes in the first event of a new call, and returns its case.
    func ring(from number: String = "+46701234567") async throws -> String {
        let event: JSON = [
            "callID": "\(UUID())", "event": "newCall", "callerNumber": "\(number)",
            "dialledNumber": "+46771223344",
        ]
        return try require(await sam.intake.submit(.call(event.bytes)).id).description
    }

    /// Posts an event of an incoming call to the webhook at `path`.
    func report(
        _ event: String,
        of call: String,
        from caller: String = "0701234567",
        to path: String,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        let response = try await node.post(
            path,
            ["event": event, "callId": call, "direction": "in", "from": caller, "to": Self.number]
        )
        check("\(response.status) \(response.text)", is: "200 {}", at: at)
    }
}

extension TestNode {
    /// Moves the clock to the start of the next hour, so that an hourly limit can't end in a test.
    func beginHour() { advance(by: .seconds(3_601 - Int(now.timeIntervalSince1970) % 3_600)) }
}
