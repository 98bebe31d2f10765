import CaseClient
import Foundation
import TestTraits
import Testing

/// A stranger uses a limit of chat and form up. Customers, agents and admins then do their work.
@Suite(.short) struct FloodTests {
    private static let ann = "198.51.100.1"

    private func form(
        _ message: String,
        from sender: String,
        to node: TestNode
    ) async throws -> TestResponse {
        let fields = ["email": "ann@kund.example", "message": message]
        return try await node.post("/form/shop", fields, from: sender)
    }

    private func chat(
        _ text: String,
        from sender: String,
        to node: TestNode
    ) async throws -> TestResponse {
        try await node.post("/chat/shop/begin", ["key": "\(UUID())", "text": text], from: sender)
    }

    /// Sends a message from each of thirty addresses, by form and chat in turn. Returns the number
    /// that were taken.
    @discardableResult
    private func flood(_ node: TestNode, round: Int = 0) async throws -> Int {
        var taken = 0
        for number in 1...30 {
            let (text, sender) = ("Cheap pills \(round) \(number)", "192.0.2.\(number)")
            let response: TestResponse
            if number.isMultiple(of: 2) {
                response = try await form(text, from: sender, to: node)
            } else {
                response = try await chat(text, from: sender, to: node)
            }
            check([200, 303, 429].contains(response.status), response.text)
            if response.status != 429 { taken += 1 }
        }
        return taken
    }

    private func problems(_ node: TestNode) async throws -> [ProblemKind?] {
        try await node.admin.directory.me().problems.map(\.kind)
    }

    private func suspended(_ centre: Centre) async throws -> [String] {
        try await centre.ctl("case list --status deleted --tag suspended --all").texts("id")
    }

    @Test func anUnansweredChatLeavesTheTeamAvailableForTheNextEmail() async throws {
        try await withCentre { centre, node in
            try await node.ctl("queue set default --accept-timeout 5s")
            let eva = try await node.add("eva")
            try await eva.directory.setPresence(.available)
            let chat = try await node.beginChat("hello").id
            try await until("it rings") { try await centre.show(chat)["assignee"] == "eva" }
            node.advance(by: .seconds(6))
            try await until("it is missed") { try await centre.show(chat)["status"] == "new" }
            let next = try await node.beginChat("hello again").id
            try await until("the next rings") { try await centre.show(next)["assignee"] == "eva" }
            let email = try await centre.email("No signal since noon.")
            try await until("Eva gets it") { try await centre.show(email)["assignee"] == "eva" }
            check(try await eva.directory.me().available)
        }
    }

    @Test func chatsThatEndWhileTheyRingLeaveRoomForTheNext() async throws {
        try await withCentre { centre, node in
            let eva = try await node.add("eva") { $0.caseLimit = 2 }
            try await eva.directory.setPresence(.available)
            for _ in 0..<3 {
                let (id, visitor) = try await node.beginChat("hello")
                try await until("it rings") { try await centre.show(id)["assignee"] == "eva" }
                try await node.call("Visitors/End", [:], as: visitor)
            }
            let next = try await node.beginChat("Where is my parcel?").id
            try await until("the next rings") { try await centre.show(next)["assignee"] == "eva" }
        }
    }

    @Test func aboveTheSharedLimitMessagesWaitUntilASupervisorHasReviewedThem() async throws {
        try await withCentre { centre, node in
            try await node.set("widget-cases", to: "2")
            let eva = try await node.add("eva") { $0.caseLimit = 50 }
            check(try await flood(node), is: 30)
            try await eva.directory.setPresence(.available)

            let ann = Session(node)
            let thanks = try await form("My lamp flickers", from: Self.ann, to: node)
            try await ann.visit(require(thanks["Location"]))
            ann.see("waits for review", in: "main")
            let letter = try ann.find("main b").text
            let begun = try await chat("Where is my parcel?", from: Self.ann, to: node).json
            check(begun["suspended"], is: true)
            let bearer = ["Authorization": "Bearer \(begun["token"].text)"]
            let line = ["key": "\(UUID())", "text": "It is order 1042"]
            let held = try await node.post("/chat/shop/lines", line, headers: bearer)
            check(held.status, is: 429)
            check(held.text, has: "waits for review")
            check(
                try await node.request(.get, "/chat/shop/events", headers: bearer).status,
                is: 429
            )
            try await ann.visit("/chat/shop/frame")
            ann.see(0, of: "#now")

            // Email goes on, and staff are told.
            let email = try await centre.email("No signal since noon.")
            try await until("Eva gets it") { try await centre.show(email)["assignee"] == "eva" }
            try await until("a problem") { try await problems(node).contains(.suspendedCases) }
            let admin = try await node.signIn("admin")
            admin.see("wait for review", in: "#problems")
            try await node.signIn("eva").see(no: "wait for review", in: "#problems")
            try await admin.click("Fix this", in: "#problems")
            check(admin.path, is: "/settings/visitor-limits")

            // Ordinary trash is erased meanwhile. The two that got through go there, or with the
            // email they could fill Eva's three places for cases that she has not accepted.
            let junk = try await centre.ctl("case list").texts("id").filter { $0 != email }
            check(junk.count, is: 2)
            for id in junk { try await centre.ctl("case mark-spam \(id)") }
            node.advance(by: .days(31))
            try await until("the spam is erased") {
                try await centre.ctl("case list --status deleted --all").items.count == 30
            }
            check(try await suspended(centre).count, is: 30)

            // A blocked address that is typed into the form stays blocked.
            try await centre.ctl("sender block ann@kund.example")
            let sam = try await node.signIn("sam")
            try await sam.click("Review them", in: "#problems")
            sam.see("Suspended", in: "a:has-text('My lamp flickers')")
            sam.see(1, of: "#bulk button[formaction='/bulk/spam']")
            for id in [letter, begun["case"].text] { try await centre.ctl("case restore \(id)") }
            check(try await centre.ctl("sender list").items.count, is: 1)
            check(try await node.post("/chat/shop/lines", line, headers: bearer).status, is: 200)
            try await eva.directory.setPresence(.available)
            try await until("Eva gets it") { try await centre.show(letter)["assignee"] == "eva" }

            for id in try await suspended(centre) { try await centre.ctl("case mark-spam \(id)") }
            check(try await suspended(centre), is: [])
            try await until("no problem") { try await !problems(node).contains(.suspendedCases) }
        }
    }

    @Test func beyondTheBudgetTheSenderIsToldAndKeepsTheText() async throws {
        try await withCentre { centre, node in
            try await node.ctl("queue set default --address help@example.com")
            try await node.set("widget-cases", to: "1")
            try await node.set("suspended-cases", to: "184")
            var taken: [Int] = []
            for round in 1...4 { taken.append(try await flood(node, round: round)) }
            check(taken, is: [30, 30, 30, 3])
            // The flood has got no further than half, so a customer still gets in.
            check(try await form("My lamp flickers", from: Self.ann, to: node).status, is: 303)

            try await node.set("suspended-cases", to: "93")
            let refused = try await form("It smokes too", from: Self.ann, to: node)
            check(refused.status, is: 429)
            for words in ["not been sent", ">It smokes too</textarea>", "help@example.com"] {
                check(refused.text, has: words)
            }
            let line = try await chat("It smokes too", from: Self.ann, to: node)
            check(line.status, is: 429)
            check(line.text, has: "was not sent")
            let waiting = try await suspended(centre)
            check(waiting.count, is: 93)

            // A review makes room, and so does an admin.
            try await centre.ctl("case mark-spam \(require(waiting.first))")
            try await until("there is room") {
                try await form("It smokes too", from: Self.ann, to: node).status == 303
            }
            try await node.set("widget-cases", to: "2")
            let begun = try await chat("Where is my parcel?", from: Self.ann, to: node).json
            check(try await centre.show(begun["case"].text)["status"], is: "new")
        }
    }

    @Test func aFollowUpAboveTheSharedLimitIsSuspendedToo() async throws {
        try await withCentre { centre, node in
            try await node.set("widget-cases", to: "1")
            let (id, visitor) = try await node.beginChat("My lamp flickers")
            try await centre.ctl("case close \(id) Done")
            let receipt = try await visitor.visitors.send("And now it smokes")
            check(receipt.suspended && !receipt.token.isEmpty)
            check(try await suspended(centre), is: [receipt.idText])
        }
    }
}
