import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct BlockedSenderTests {
    private static let caseID = CaseID(tick: 5_000_000, shard: ShardID(0), sequence: 1)
    private var cluster = TestCluster.founded()

    init() {
        cluster.must(.setSettings([NamedValue("email-domains", "help.acme.example")]))
    }

    @Test func aNewClusterHasTheSpamFilter() throws {
        #expect(try cluster.reloaded().triggers.map(\.header) == ["X-Spam-Flag"])
    }

    @Test func aTypedSenderHasOneSpelling() {
        let names: KeyValuePairs<String, String?> = [
            "Ann@Example.NET": "ann@example.net", "Example.NET": "example.net",
            "@example.net": "example.net", "*@example.net": "example.net",
            "+46 70 123 45 67": "+46701234567", "net": nil, "example..net": nil, "a b.net": nil,
            "@": nil, "widget:shop": nil, "070.123.45": nil,
        ]
        for (text, name) in names {
            #expect(BlockedSender.name(for: text) == name, "\(text)")
        }
    }

    @Test mutating func aBlockCoversPlusAddressesAndSubdomainsAndNothingElse() throws {
        for name in ["ann@example.org", "example.net", "+46701234567"] {
            cluster.must(.put(BlockedSender(name: name)))
        }
        let state = try cluster.reloaded()
        func block(_ address: String, phone: String = "") -> String? {
            state.block(of: Requester(identity: UserID("x"), email: address, phone: phone))?
                .name
        }
        #expect(block("Ann+news@example.org") == "ann@example.org")
        #expect(block(#""a\nn"@example.org"#) == "ann@example.org")
        #expect(block("bo@mail.EXAMPLE.net") == "example.net")
        #expect(block("", phone: "+46701234567") == "+46701234567")
        for other in [
            "joann@example.org", "bo@myexample.net", "bo@example.net.org", "example.net@x.org", "",
        ] {
            #expect(block(other) == nil, "\(other)")
        }
    }

    @Test(arguments: ["help.acme.example", "acme.example", "Ann@example.org", "nonsense"])
    mutating func theOwnDomainAndMalformedNamesAreRefused(name: String) {
        guard
            case .invalid("sender.name", _)? = cluster.apply(
                .put(BlockedSender(name: name))
            ).refusal
        else {
            Issue.record("\(name) was blocked")
            return
        }
    }

    @Test func spamBlocksNobodyWhoseAddressASpammerMayHaveBorrowed() {
        var cluster = cluster
        func sender(
            _ user: String,
            _ change: (inout NewCase) -> Void = { _ in }
        ) -> String? {
            let requester = Requester(identity: UserID(user), email: "ann@example.org")
            let record = CaseRecord(
                id: Self.caseID,
                requester: requester,
                queue: QueueID("q"),
                team: TeamID("t"),
                at: .zero
            )
            var new = NewCase(
                requester: requester,
                channel: .email,
                firstMessage: CaseMessage(text: "", interaction: Interaction(channel: .email)),
                queue: QueueRef(id: record.queue, team: record.team)
            )
            change(&new)
            return cluster.state.senderToBlock(of: record, createdAs: new)
        }
        let ann = "mailto:ann@example.org"
        // Staff typed the address, staff changed it, and a form passed it on.
        #expect(sender(ann) { $0.firstMessage.interaction?.channel = .api } == nil)
        #expect(sender(ann) { $0.requester.identity = UserID("mailto:bo@x.example") } == nil)
        let form = NamedValue("through", "form@acme.example")
        #expect(sender(ann) { $0.firstMessage.interaction?.info = [form] } == nil)
        let unproved = NamedValue(Interaction.sender, Interaction.notProved)
        #expect(sender(ann) { $0.firstMessage.interaction?.info = [unproved] } != nil)
        cluster.must(.setSettings([NamedValue("trusted-email-server", "mx.acme.example")]))
        #expect(sender(ann) { $0.firstMessage.interaction?.info = [unproved] } == nil)
        #expect(sender("mailto:ann@example.org") == "ann@example.org")
        #expect(sender("tel:+46701234567") == "+46701234567")
        // An unverified case stands under the address too.
        #expect(sender(ann) { $0.requester = $0.requester.asClaimed } == nil)
        for other in [
            "unverified:ann@example.org", "visitor:1", "ann", "mailto:boss@help.acme.example",
        ] {
            #expect(sender(other) == nil, "\(other)")
        }
    }

    @Test mutating func atTheLimitTheOldestEntryFromACaseMakesRoom() {
        var state = cluster.state
        let count = SystemLimits.blockedSendersMax
        for number in 0..<count {
            // Only the last two came from cases, and the very last is the older one.
            let entry = BlockedSender(
                name: "s\(number)@example.net",
                blockedAtMs: number == count - 1 ? 1 : 2,
                caseIDText: number >= count - 2 ? Self.caseID.description : ""
            )
            state.setRow(of: entry, isPresent: true)
        }
        func block(_ name: String) -> SystemRefusal? {
            do {
                _ = try state.block(BlockedSender(name: name), by: nil)
                return nil
            } catch { return error }
        }
        func has(_ number: Int) -> Bool {
            state.item(BlockedSender.self, named: "s\(number)@example.net") != nil
        }
        #expect(block("a.example") == nil && !has(count - 1) && has(count - 2))
        #expect(block("b.example") == nil && !has(count - 2))
        #expect(block("c.example") == .tooMany(field: "blocked senders", limit: UInt32(count)))
    }
}
