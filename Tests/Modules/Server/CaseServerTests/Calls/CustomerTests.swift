import CaseAPI
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// Tests customer profiles on a real node with several shards.
@Suite(.short, .timeLimit(.minutes(2))) struct CustomerTests {
    private func create(
        _ node: RunningNode,
        for address: String,
        in queue: String = "",
        _ token: String
    ) async throws -> String {
        try await node.create("hello", token: token) {
            ($0.requester, $0.queue) = (Requester(email: address), queue)
        }.idText
    }

    private func get(
        _ node: RunningNode,
        _ customer: String,
        _ token: String,
        size: UInt32 = 0
    ) async throws -> CustomerResponse {
        try await node.call(CustomersMethods.get, token: token) {
            ($0.customer, $0.pageSize) = (customer, size)
        }
    }

    @Test func aProfileGivesNoAccess() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let sam = try await node.add("sam", .supervisor)
        let (rolf, eve) = try await (node.add("rolf", .requester), node.add("eve", .requester))
        let id = try await create(node, for: "rolf@example.com", sam)
        _ = try await node.execute(id, .assignToMe(.init()), token: sam)
        _ = try await node.execute(id, .requestInfo(.with { $0.text = "Which one?" }), token: sam)
        func statusAfterEmail(_ text: String) async throws -> CaseStatus {
            let mail =
                "From: eve@example.com\r\nCc: spy@example.com\r\nSubject: [Case \(id)]\r\n\r\n\(text)\r\n"
            let joined = try await node.call(IntakeMethods.submit, token: sam) {
                $0.contact = .email(Array(mail.utf8))
            }
            #expect(joined.idText == id)
            return try await node.get(id, token: sam).status
        }
        #expect(try await statusAfterEmail("as a stranger") == .pending)
        try await node.call(CustomersMethods.merge, token: sam) {
            ($0.customer, $0.other) = ("rolf", "eve@example.com")
        }
        #expect(try await statusAfterEmail("from the profile's other address") == .pending)

        let record = try await node.get(id, token: sam)
        #expect(record.requester.identity.rawValue == "rolf" && record.cc.isEmpty)
        #expect(await refusal { try await node.get(id, token: eve) }?.code == .notFound)
        #expect(try await node.call(CasesMethods.list, token: eve).cases.isEmpty)
        let robot = try await node.add("robot", .aiAgent) { $0.queues = ["default"] }
        for method in ["Get", "Search", "Update", "Merge", "UndoMerge", "Erase"] {
            for token in [rolf, robot, try node.adminToken()] {
                let refused = await refusal {
                    try await node.reply("Customers/\(method)", GetRequest(), token: token)
                }
                #expect(refused?.code == .permissionDenied, "\(method)")
            }
        }
        try await node.stop()
    }

    @Test func otherTeamsCasesAreOnlyCountedWhateverAnAgentEdits() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        try await node.call(DirectoryMethods.putTeam) { $0.team.name = "sales" }
        try await node.putQueue("orders") { $0.team = "sales" }
        let sam = try await node.add("sam", .supervisor)
        let eva = try await node.add("eva", .agent, teams: ["default"])
        let quality = try await node.add("quality", .reviewer, teams: ["default"])
        let own = try await create(node, for: "ann@home.example", sam)
        var others: [String] = []
        for _ in 0..<3 {
            others.append(try await create(node, for: "ann@work.example", in: "orders", sam))
        }
        for size: UInt32 in [1, 9] {
            let hidden = try await get(node, "ann@work.example", eva, size: size)
            #expect(hidden.cases.isEmpty && hidden.caseCount == 0 && hidden.nextPageToken.isEmpty)
            #expect(hidden.otherTeamsCaseCount == 3)
        }
        #expect(await refusal { try await get(node, others[0], eva) }?.code == .notFound)
        #expect(
            await refusal { try await get(node, "ann@work.example", quality) }?.code == .notFound
        )
        #expect(
            try await node.call(CustomersMethods.search, token: eva) { $0.query = "ann@" }.customers
                .map(\.emails) == [["ann@home.example"]]
        )

        try await node.call(CustomersMethods.update, token: eva) {
            ($0.customer, $0.addIdentities) = (own, ["ann@work.example"])
        }
        let desk = try await node.call(CasesMethods.desk, token: eva) { $0.caseIDText = own }
        #expect(desk.customer?.emails == ["ann@home.example", "ann@work.example"])
        #expect(desk.customersCases.cases.map(\.idText) == [own] && desk.otherTeamsCaseCount == 3)
        // A case of her own under that address opens nothing either.
        let made = try await create(node, for: "ann@work.example", eva)
        let listed = try await node.call(CasesMethods.list, token: eva) {
            $0.requester = "ann@work.example"
        }
        #expect(listed.cases.map(\.idText) == [made])
        let page = try await get(node, own, eva, size: 1)
        #expect(page.caseCount == 2 && page.otherTeamsCaseCount == 3 && !page.nextPageToken.isEmpty)
        #expect(try await get(node, own, sam).otherTeamsCaseCount == 0)
        #expect(try await Set(get(node, own, quality).cases.map(\.idText)) == [own, made])
        #expect(
            await refusal {
                try await node.call(CustomersMethods.erase, token: eva) { $0.customer = own }
            }?.code == .permissionDenied
        )
        try await node.stop()
    }

    @Test func anErasureReachesTheHistoryOfAProfileThatOnceHadTheAddress() async throws {
        let node = try await RunningNode.start { $0.shardCount = 4 }
        let sam = try await node.add("sam", .supervisor)
        try await node.call(CustomersMethods.update, token: sam) {
            ($0.customer, $0.addIdentities) = ("ann@example.com", ["bo@example.com"])
        }
        try await node.call(CustomersMethods.update, token: sam) {
            ($0.customer, $0.removeIdentities) = ("ann@example.com", ["bo@example.com"])
        }
        func history() async throws -> [String] {
            try await get(node, "ann@example.com", sam).customer.history.map {
                $0.oldValue + $0.newValue
            }
        }
        #expect(try await history() == ["", "mailto:bo@example.com", "mailto:bo@example.com"])
        try await node.call(CustomersMethods.erase, token: sam) { $0.customer = "bo@example.com" }
        #expect(try await history() == ["", "(erased)", "(erased)"])
        try await node.call(CustomersMethods.erase, token: sam) { $0.customer = "ann@example.com" }
        #expect(await refusal { try await history() }?.code == .notFound)
        try await node.stop()
    }

    /// An undo changes the profile that its identity leads to, and so perhaps the shard.
    @Test func aRetryGetsTheFirstResultWhereverItsIdentityLeadsNow() async throws {
        let node = try await RunningNode.start { $0.shardCount = 8 }
        let sam = try await node.add("sam", .supervisor)
        for name in ["a", "b", "c", "d"] {
            let address = "\(name)@example.com"
            try await node.call(CustomersMethods.merge, token: sam) {
                ($0.customer, $0.other) = ("ann@example.com", address)
            }
            func undo() async throws -> CustomerReceipt {
                try await node.call(CustomersMethods.undoMerge, token: sam) {
                    ($0.customer, $0.idempotencyKey) = (address, name)
                }
            }
            let first = try await undo()
            #expect(try await undo() == first)
        }
        try await node.stop()
    }

    @Test func anErasureGoesOnInBatchesAndSparesNamesakes() async throws {
        let node = try await RunningNode.start()
        let sam = try await node.add("sam", .supervisor)
        try await node.call(CustomersMethods.merge, token: sam) {
            ($0.customer, $0.other) = ("a@example.com", "b@example.com")
        }
        for number in 0..<52 {
            _ = try await create(
                node,
                for: number % 2 == 0 ? "a@example.com" : "b@example.com",
                sam
            )
        }
        let first = try await node.call(CustomersMethods.erase, token: sam) {
            $0.customer = "b@example.com"
        }
        #expect(first.erased == 50 && first.remaining == 2 && !first.done)
        #expect(try await get(node, "a@example.com", sam).customer.version == 1)
        let second = try await node.call(CustomersMethods.erase, token: sam) {
            $0.customer = first.customer
        }
        #expect(second.erased == 2 && second.done)
        #expect(await refusal { try await get(node, "a@example.com", sam) }?.code == .notFound)

        let named = try await node.create("only a name", token: sam).idText
        let refused = await refusal {
            try await node.call(CustomersMethods.erase, token: sam) { $0.customer = named }
        }
        #expect(refused?.code == .invalidArgument)
        try await node.stop()
    }
}
