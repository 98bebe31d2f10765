import CaseModel
import DirectorySupport
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct RandomCommandTests {
    static let people = ["anna", "bo", "eva", "root", "kund"]
    static let teams = ["default", "a", "b"]
    static let queues = ["default", "q", "r"]
    static let contacts = ["x@example.com", "+4612345678", "y@example.com"]

    /// Goal: the system state machine follows the directory's rules, and can be fully rebuilt from
    /// its stored rows.
    /// Method: apply random commands. Compare the results with a simple reference model
    /// (`NaiveDirectory`) and with a second replica. Occasionally reload the state from its rows
    /// before continuing.
    @Test(arguments: Seeds.scaled(1...24))
    func agreesWithANaiveDirectory(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var cluster = TestCluster.founded(shards: 3)
        var twin = TestCluster.founded(shards: 3)
        var naive = NaiveDirectory(shardCount: 3)
        for step in 0..<600 {
            let command = Self.draw(&random, cluster.state)
            let version = cluster.state.directoryVersion
            let before = cluster.state
            let result = cluster.apply(command)
            #expect(twin.apply(command) == result, "SIM_SEED=\(seed) step=\(step)")
            let expected = Self.judge(command, &naive)
            #expect(
                (result.refusal == nil) == expected,
                "SIM_SEED=\(seed) step=\(step) \(command): \(result)"
            )
            if result.refusal != nil {
                #expect(cluster.state == before, "SIM_SEED=\(seed) step=\(step)")
            }
            #expect(cluster.state.directoryVersion >= version, "SIM_SEED=\(seed) step=\(step)")
            check(cluster.state, naive, "SIM_SEED=\(seed) step=\(step)")
            if step % 50 == 49 {
                let loaded = try cluster.reloaded()
                #expect(loaded == cluster.state, "SIM_SEED=\(seed) step=\(step)")
                cluster.state = loaded
                #expect(twin.state == cluster.state && twin.rows == cluster.rows)
            }
        }
    }

    static func draw(_ random: inout SeededGenerator, _ state: SystemState) -> SystemCommand {
        func pick<Value>(_ values: [Value]) -> Value {
            values[Int.random(in: 0..<values.count, using: &random)]
        }
        func some(_ values: [String]) -> [String] {
            values.filter { _ in Int.random(in: 0..<3, using: &random) == 0 }
        }
        // A removed user's name cannot be reused, so pick an unused name. Occasionally try the old
        // name anyway.
        let name = pick(people)
        let names = [name] + (2..<100).map { "\(name)\($0)" }
        let free = names.first { state.formerNames[TextKey($0)] == nil } ?? name
        let person = UserID(Int.random(in: 0..<8, using: &random) == 0 ? name : free)
        switch Int.random(in: 0..<14, using: &random) {
        case 0, 1, 2:
            let role = pick([Role.agent, .agent, .supervisor, .aiAgent, .admin, .requester])
            return .putUser(
                UserRecord(
                    id: person,
                    role: role,
                    teams: role.hasTeams ? some(teams).map { TeamID($0) } : [],
                    queues: role == .aiAgent ? some(queues).map { QueueID($0) } : [],
                    contacts: role == .requester ? some(contacts) : [],
                    email: pick(["", "", "", "", "x@example.com", "z@example.com"])
                )
            )
        case 3: return .removeUser(person)
        case 4: return .put(TeamRecord(id: TeamID(pick(teams))))
        case 5: return .remove(TeamID(pick(teams)))
        case 6, 7:
            return .put(
                WorkQueue(
                    id: QueueID(pick(queues)),
                    team: TeamID(pick(teams)),
                    recipients: some(contacts)
                )
            )
        case 8: return .remove(QueueID(pick(queues)))
        case 9: return .setPresence(person, pick(Presence.allCases))
        case 10:
            let id = "t\(Int.random(in: 0..<8, using: &random))"
            let hash = TestCluster.hash(pick(["1", "2", "3", "4"]))
            return .issueToken(NewToken(id: id, secretHash: hash, user: person))
        case 11: return .revokeToken("t\(Int.random(in: 0..<8, using: &random))")
        case 12: return .setSettings([NamedValue("default-queue", pick(queues))])
        default:
            let generation = state.notices.first { $0.user == person }?.generation ?? 0
            return .noticeShardDone(
                user: person,
                generation: generation,
                shard: ShardID(UInt16.random(in: 0..<3, using: &random)),
                epoch: Epoch(incarnation: 1, term: Term(1))
            )
        }
    }

    static func judge(_ command: SystemCommand, _ naive: inout NaiveDirectory) -> Bool {
        switch command {
        case .putUser(let entry): return naive.put(entry)
        case .removeUser(let id): return naive.remove(id.rawValue)
        case .putItem(.team(let team), _):
            naive.teams.insert(team.id.rawValue)
            return true
        case .removeItem(.team, let name): return naive.removeTeam(name)
        case .putItem(.queue(let queue), _): return naive.put(queue)
        case .removeItem(.queue, let name): return naive.removeQueue(name)
        case .setPresence(let id, let presence): return naive.set(presence, of: id.rawValue)
        case .issueToken(let token):
            return naive.issue(
                token.id,
                hash: "\(token.secretHash)",
                user: token.user.rawValue
            )
        case .revokeToken(let id): return naive.revoke(id)
        case .setSettings(let pairs): return naive.setDefaultQueue(pairs[0].value)
        case .noticeShardDone(let id, _, let shard, _):
            naive.told(id.rawValue, Int(shard.rawValue))
            return true
        default: return false
        }
    }

    private func check(_ state: SystemState, _ naive: NaiveDirectory, _ place: String) {
        #expect(state.teams.map(\.id.rawValue) == naive.teams.sorted(), "\(place)")
        #expect(state.queues.map(\.id.rawValue) == naive.queues.keys.sorted(), "\(place)")
        #expect(state.users.map(\.id.rawValue) == naive.people.keys.sorted(), "\(place)")
        #expect(state.tokens.map(\.id) == naive.tokens.keys.sorted(), "\(place)")
        #expect(state.notices.map(\.user.rawValue) == naive.notices.keys.sorted(), "\(place)")
        for notice in state.notices {
            let expected = naive.notices[notice.user.rawValue]
            #expect((notice.kind == .gone) == expected?.isGone, "\(place)")
            #expect(notice.shardsDone.count == expected?.told.count, "\(place)")
        }
        for contact in Self.contacts {
            let uri = ContactURI.normalized(contact) ?? ""
            let found = state.queueRef(forRecipients: [contact], channel: .api)?.id.rawValue
            #expect(found == naive.queue(for: uri), "\(place)")
            let requester =
                state.requester(forAddress: contact) ?? state.requester(forPhone: contact)
            #expect(requester?.rawValue == naive.requester(for: uri), "\(place)")
        }
        for secret in ["1", "2", "3", "4"] {
            let hash = TestCluster.hash(secret)
            let actor = state.authenticate(tokenHash: hash, at: state.now)
            #expect(actor?.id.rawValue == naive.who(hash: "\(hash)"), "\(place)")
        }
        for person in Self.people {
            let id = UserID(person)
            #expect(state.presence(of: id) == naive.presence[person] ?? .offline, "\(place)")
            let teams = state.actor(id)?.teams.map(\.rawValue)
            let expected = naive.people[person].map { value in
                value.role == .aiAgent
                    ? Set(value.queues.compactMap { naive.queues[$0]?.team }).sorted()
                    : value.teams.sorted()
            }
            #expect(teams == expected, "\(place)")
        }
    }

    /// Goal: a command resent with the same idempotency key is executed once, regardless of the
    /// commands in between.
    /// Method: send every command one to four times, and compare with a cluster that receives each
    /// command once.
    @Test(arguments: UInt64(1)...8)
    func repeatsAreCarriedOutOnce(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var cluster = TestCluster.founded(shards: 3)
        var once = TestCluster.founded(shards: 3)
        var sent: [(key: String, command: SystemCommand, result: SystemResult)] = []
        for step in 0..<300 {
            let command = Self.draw(&random, once.state)
            cluster.index = LogIndex(UInt64(step + 1) * 10)
            once.index = cluster.index
            let key = "k\(step)"
            let result = once.ask(command, key: key, content: key)
            #expect(cluster.ask(command, key: key, content: key) == result)
            sent.append((key, command, result))
            for _ in 0..<Int.random(in: 0...3, using: &random) {
                let again = sent[Int.random(in: 0..<sent.count, using: &random)]
                let answer = cluster.ask(again.command, key: again.key, content: again.key)
                #expect(answer == again.result.withoutInput, "SIM_SEED=\(seed) step=\(step)")
            }
            #expect(cluster.state == once.state, "SIM_SEED=\(seed) step=\(step)")
        }
    }

    /// Goal: no command traps, and a refused command changes nothing, before or after bootstrap.
    /// Method: apply the commands of the coding tests in random order, with random users and
    /// times.
    @Test(arguments: UInt64(1)...8)
    func noCommandTrapsAndRefusalsChangeNothing(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var cluster = TestCluster()
        for step in 0..<800 {
            cluster.now =
                TestCluster.start + .seconds(Int64.random(in: -100...100_000, using: &random))
            cluster.term = Term(UInt64.random(in: 1...400, using: &random))
            let command = CodingTests.commands.randomElement(using: &random) ?? .removeMember(.none)
            let by =
                [nil, UserID("root"), UserID("p")].randomElement(using: &random) ?? nil
            let before = cluster.state
            let result = cluster.apply(command, by: by)
            if result.refusal != nil {
                var same = before
                same.meta.now = cluster.state.now
                #expect(cluster.state == same, "SIM_SEED=\(seed) step=\(step)")
            }
            #expect(cluster.state.now >= before.now && cluster.state.epoch >= before.epoch)
        }
        #expect(try cluster.reloaded() == cluster.state, "SIM_SEED=\(seed)")
    }
}
