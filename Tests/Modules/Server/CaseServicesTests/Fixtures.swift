import CaseModel
import CaseServices
import Primitives

/// A minimal directory with two queues, two teams and one agent.
struct TestDirectory: DirectoryLookup {
    func details(of requester: PrincipalID) -> (name: String, address: String) { ("", "") }

    static let billing = QueueFacts(id: QueueID("billing"), team: TeamID("first"))
    static let fallback = QueueFacts(id: QueueID("default"), team: TeamID("all"))
    static let anna = AgentFacts(id: PrincipalID("anna"), role: .agent, teams: [TeamID("first")])

    func queueFacts(named name: String) -> QueueFacts? {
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

    func agentFacts(named name: String) -> AgentFacts? { name == "anna" ? Self.anna : nil }

    func hasRequester(named name: String) -> Bool { name == "rolf" }

    func hasTeam(named name: String) -> Bool { ["first", "all"].contains(name) }

    var countryCode: String { "46" }

    func requesterPrincipal(address: String, phone: String) -> PrincipalID? {
        if address == "known@example.com" { return PrincipalID("rolf") }
        if !address.isEmpty { return PrincipalID("mailto:\(address)") }
        return phone.isEmpty ? nil : PrincipalID("tel:\(phone)")
    }
}

enum Fixture {
    static let staff = Actor(id: PrincipalID("anna"), role: .agent)
    static let requester = Actor(id: PrincipalID("rolf"), role: .requester)

    static let caseID = CaseID(tick: 5, shard: ShardID(3), sequence: 1)

    static let longName = String(repeating: "å", count: CaseLimits.nameBytesMax / 2 + 1)
}
