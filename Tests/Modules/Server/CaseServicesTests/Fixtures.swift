import CaseModel
import CaseServices
import Primitives

/// A minimal directory with two queues, two teams and one agent.
struct TestDirectory: DirectoryLookup {
    func details(of requester: UserID) -> (name: String, address: String) { ("", "") }

    static let billing = QueueRef(id: QueueID("billing"), team: TeamID("first"))
    static let fallback = QueueRef(id: QueueID("default"), team: TeamID("all"))
    static let anna = AgentInfo(id: UserID("anna"), role: .agent, teams: [TeamID("first")])

    func queueRef(named name: String) -> QueueRef? {
        ["": Self.fallback, "billing": Self.billing][name]
    }

    func customField(named name: String) -> CustomField? {
        let kinds: [String: FieldKind] = [
            "n": .text, "amount": .number, "due": .date, "plan": .choice,
        ]
        return kinds[name].map { kind in
            .with { ($0.name, $0.kind, $0.choices) = (name, kind, ["Basic", "Pro"]) }
        }
    }

    func agentInfo(named name: String) -> AgentInfo? { name == "anna" ? Self.anna : nil }

    func hasRequester(named name: String) -> Bool { name == "rolf" }

    func hasTeam(named name: String) -> Bool { ["first", "all"].contains(name) }

    var countryCode: String { "46" }

    func requesterUser(address: String, phone: String) -> UserID? {
        if address == "known@example.com" { return UserID("rolf") }
        if !address.isEmpty { return UserID("mailto:\(address)") }
        return phone.isEmpty ? nil : UserID("tel:\(phone)")
    }
}

enum Fixture {
    static let staff = Actor(id: UserID("anna"), role: .agent)
    static let requester = Actor(id: UserID("rolf"), role: .requester)

    static let caseID = CaseID(tick: 5, shard: ShardID(3), sequence: 1)

    static let longName = String(repeating: "å", count: CaseLimits.nameBytesMax / 2 + 1)
}
