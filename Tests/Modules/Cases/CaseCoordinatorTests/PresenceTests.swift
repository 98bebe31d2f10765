import CaseModel
import DirectorySupport
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseCoordinator
@testable import CaseDirectory

/// Goal: active agents keep their cases, and absent agents do not keep customers waiting.
/// Method: nodes report agent activity to the coordinator while the test controls the clock.
@Suite(.short) struct PresenceTests {
    private struct Centre {
        static let eva = UserID("eva")
        static let id = CaseID(tick: 1, shard: ShardID(0), sequence: 0)
        let times = PresenceTimes()
        var cluster = TestCluster.founded()
        var book = PresenceTracker()
        var logs: [PresenceLog]
        var isDown: Set<Int> = []
        var beganAt: [Timestamp]
        var now = TestCluster.start

        init(nodes: Int = 1) {
            logs = [PresenceLog](repeating: PresenceLog(), count: nodes)
            beganAt = [Timestamp](repeating: now, count: nodes)
            cluster.must(.putUser(.agent("eva")), .putUser(.agent("bo")))
            book.begin(at: now)
        }

        /// Advances time while the running nodes send presence reports.
        mutating func wait(_ seconds: Int64) {
            let end = now + .seconds(seconds)
            while now < end {
                now = min(end, now + times.report)
                for node in logs.indices where !isDown.contains(node) { send(node) }
            }
        }

        mutating func send(_ node: Int) { hear(logs[node].report(at: now), node, isWhole: true) }

        private mutating func hear(_ people: [PresenceSign], _ node: Int, isWhole: Bool) {
            let report = PresenceReport(
                node: NodeID(UInt64(node + 1)),
                isWhole: isWhole,
                age: now - beganAt[node],
                people: people
            )
            book.receive(report, cluster.state, at: now)
        }

        /// Restarts a node, which loses its presence log.
        mutating func restart(_ node: Int) {
            logs[node] = PresenceLog()
            beganAt[node] = now
            isDown.remove(node)
        }

        mutating func act(_ id: UserID = eva, at node: Int = 0, on typed: CaseID? = nil) {
            guard logs[node].acted(id, on: typed, at: now),
                let sign = logs[node].sign(of: id, at: now)
            else { return }
            hear([sign], node, isWhole: false)
        }

        mutating func say(_ presence: Presence) {
            cluster.now = now
            cluster.must(.setPresence(Self.eva, presence))
        }

        func isThere(_ id: UserID = eva) -> Bool {
            book.absence(of: id, cluster.state, at: now) == nil
        }

        var isTyping: Bool { book.isTyping(Self.eva, on: Self.id, cluster.state, at: now) }
    }

    @Test func anOfflineAgentStaysOfflineWhenTheirNodeReturns() {
        var centre = Centre()
        centre.act()
        centre.wait(10)
        centre.say(.offline)
        centre.isDown = [0]
        centre.wait(30)
        centre.restart(0)
        centre.wait(5)
        #expect(!centre.isThere())
    }

    @Test func agentIsAbsentAfterTenIdleMinutes() {
        var centre = Centre()
        centre.wait(700)
        #expect(!centre.isThere())
        centre.act()
        #expect(centre.isThere())
        centre.wait(595)
        #expect(centre.isThere())
        centre.wait(10)
        #expect(!centre.isThere())
        let absences = centre.book.absences(centre.cluster.state, at: centre.now).people
        #expect(absences.map(\.id.rawValue) == ["bo", "eva"])
        #expect(absences.last.map { centre.now - $0.since } == .seconds(5))
    }

    /// An agent counts as absent a minute after closing their last window of the web UI. The delay
    /// allows for page reloads, which disconnect briefly.
    @Test func agentIsAbsentAMinuteAfterClosingTheLastWindow() {
        var centre = Centre(nodes: 2)
        centre.logs[0].opened(Centre.eva)
        centre.logs[1].opened(Centre.eva)
        centre.act()
        centre.wait(60)
        centre.logs[0].closed(Centre.eva, at: centre.now)
        centre.wait(120)
        #expect(centre.isThere(), "one is open")
        centre.logs[1].closed(Centre.eva, at: centre.now)
        centre.wait(50)
        centre.logs[1].opened(Centre.eva)
        centre.wait(100)
        #expect(centre.isThere(), "it was open again within a minute")
        centre.act(on: Centre.id)
        centre.wait(1)
        centre.logs[1].closed(Centre.eva, at: centre.now)
        centre.wait(70)
        #expect(!centre.isThere())
        // After typing on a case, the agent keeps it for ten minutes, even while absent.
        #expect(centre.isTyping)
        centre.wait(540)
        #expect(!centre.isTyping)
    }

    /// An agent who goes offline counts as absent immediately, until they are active again.
    @Test func offlineAgentIsAbsentImmediately() {
        var centre = Centre()
        centre.act(on: Centre.id)
        centre.wait(10)
        centre.logs[0].left(Centre.eva)
        centre.say(.offline)
        #expect(!centre.isThere() && !centre.isTyping)
        centre.wait(10)
        #expect(!centre.isThere())
        centre.act()
        #expect(centre.isThere())
    }

    /// A new coordinator has no presence history, so it initially treats agents as present unless
    /// they have closed the web UI.
    @Test func newCoordinatorAssumesAgentsArePresent() {
        var centre = Centre()
        centre.wait(1_200)
        #expect(!centre.isThere())
        centre.book = PresenceTracker()
        #expect(centre.isThere())
        centre.book.begin(at: centre.now)
        centre.wait(590)
        #expect(centre.isThere())
        centre.wait(20)
        #expect(!centre.isThere())
    }

    /// Downtime of the agent's node does not count as absence, for up to an hour.
    @Test func nodeOutageDoesNotCountAsAbsence() {
        var centre = Centre(nodes: 2)
        centre.wait(700)
        centre.act()
        centre.wait(300)
        centre.isDown = [0]
        centre.wait(1_800)
        #expect(centre.isThere())
        centre.restart(0)
        centre.wait(590)
        #expect(centre.isThere())
        centre.wait(20)
        #expect(!centre.isThere())
        // An agent who was active just before a short node outage still counts as present
        // afterwards.
        centre.act()
        centre.wait(200)
        centre.act()
        centre.restart(0)
        centre.wait(590)
        #expect(centre.isThere())
        centre.wait(20)
        centre.act()
        centre.isDown = [0]
        centre.wait(3_600 + 700)
        #expect(!centre.isThere(), "by then they have found another node, or gone home")
    }

    /// An agent in a phone call counts as present, even without typing.
    @Test func agentInACallIsPresent() {
        var centre = Centre()
        centre.logs[0].talked(Centre.eva, in: "pbx-1", hasEnded: false, at: centre.now)
        centre.wait(2_400)
        #expect(centre.isThere())
        centre.logs[0].talked(Centre.eva, in: "pbx-1", hasEnded: true, at: centre.now)
        centre.wait(590)
        #expect(centre.isThere())
        centre.wait(20)
        #expect(!centre.isThere())
    }

    /// Goal: an agent who was active within the last ten minutes never counts as absent, despite
    /// failures.
    /// Method: generate random activity and node failures, and compare with a naive model that only
    /// records activity times.
    @Test(arguments: Seeds.scaled(1...40))
    func recentlyActiveAgentIsNeverAbsent(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var centre = Centre(nodes: 3)
        var lastAct: [UserID: Timestamp] = [:]
        let people = [Centre.eva, UserID("bo")]
        var absences = 0
        for step in 0..<2_000 {
            let node = Int.random(in: 0..<3, using: &random)
            switch Int.random(in: 0..<100, using: &random) {
            case 0..<4 where !centre.isDown.contains(node):
                let person = people[Int.random(in: 0..<2, using: &random)]
                centre.act(person, at: node)
                centre.send(node)
                lastAct[person] = centre.now
            case 4: centre.isDown.insert(node)
            case 5..<8 where centre.isDown.contains(node):
                if Bool.random(using: &random) { centre.restart(node) }
                centre.isDown.remove(node)
            case 8 where Int.random(in: 0..<10, using: &random) == 0:
                centre.book = PresenceTracker()
                centre.book.begin(at: centre.now)
            default: break
            }
            centre.wait(Int64.random(in: 1...30, using: &random))
            for person in people where !centre.isThere(person) {
                absences += 1
                let idle = lastAct[person].map { centre.now - $0 } ?? .days(1)
                #expect(idle >= centre.times.quiet, "SIM_SEED=\(seed) step \(step): \(person)")
            }
        }
        #expect(absences > 0, "SIM_SEED=\(seed): somebody was gone now and then")
    }
}
