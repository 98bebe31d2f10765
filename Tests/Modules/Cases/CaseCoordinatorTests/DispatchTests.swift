import CaseModel
import DirectorySupport
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseCoordinator
@testable import CaseDirectory
@testable import NaiveShard

/// Goal: no agent exceeds their case limit, and free agents get waiting cases in order.
/// Method: simulate a coordinator, shards and agents on one clock. Messages get lost, deposed
/// coordinators keep running for a while, and agents claim cases concurrently.
@Suite(.short) struct DispatchTests {
    private static let agents = ["anna", "bo", "cid"].map { UserID($0) }
    private static let maximum = 3

    private struct Centre {
        var world: CoordinatorSimulation

        init(seed: UInt64) {
            world = CoordinatorSimulation(seed: seed, shardCount: 4)
            for agent in DispatchTests.agents {
                var entry = UserRecord.agent(agent.rawValue)
                entry.caseLimit = UInt32(DispatchTests.maximum)
                world.cluster.must(.putUser(entry), .setPresence(agent, .available))
            }
        }

        /// The cases that are waiting, offered or open.
        var cases: [DispatchCase] { world.shards.flatMap(\.dispatch.cases.values) }

        subscript(id: CaseID) -> CaseRecord? { world.shards[Int(id.shard.rawValue)][id] }

        @discardableResult
        mutating func make(
            _ action: CaseAction = .new(),
            by actor: Actor = .agent(TestCluster.admin)
        ) -> CaseID {
            let shard = ShardID(UInt16.random(in: 0..<4, using: &world.random))
            defer { world.announce(shard) }
            return world.must(CaseCommand(actor: actor, action: action), in: shard)
        }

        /// Performs an action on a case, by default as its assignee.
        mutating func act(_ action: CaseAction, on id: CaseID, by actor: Actor? = nil) {
            let actor = actor ?? self[id]?.assignee.map(Actor.agent) ?? NaiveShard.system
            world.must(CaseCommand(actor: actor, target: id, action: action), in: id.shard)
            world.announce(id.shard)
        }

        /// Advances time, while the agents accept every case offered to them. An agent gets no
        /// second offer before accepting the first.
        mutating func run(milliseconds: Int64) {
            for _ in 0..<(milliseconds / CoordinatorSimulation.tickMilliseconds) { tick() }
        }

        mutating func tick() {
            world.tick()
            for id in ids(where: { $0.status == .assigned }) { act(.accept, on: id) }
        }

        /// Closes a random case that an agent is working on.
        mutating func finishOne() {
            guard let id = ids(where: \.isActive).randomElement(using: &world.random) else {
                return
            }
            act(.close(notes: "Done"), on: id)
        }

        func ids(where matches: (DispatchCase) -> Bool) -> [CaseID] {
            cases.filter(matches).map(\.id).sorted()
        }

        func unaccepted(_ agent: UserID) -> [CaseID] {
            ids { $0.status == .assigned && $0.assignee == agent }
        }

        func inHand(_ agent: UserID) -> Int {
            cases.count { $0.isActive && $0.assignee == agent }
        }

        var waiting: Int { cases.count(where: \.waits) }
    }

    @Test(arguments: Seeds.scaled(1...60))
    func noAgentExceedsTheirCaseLimit(seed: UInt64) {
        var centre = Centre(seed: seed)
        // With odd seeds, the agents are marked as away. No cases are offered to them, so they get
        // only the cases that they take themselves.
        let presence = seed.isMultiple(of: 2) ? Presence.available : .away
        for agent in Self.agents { centre.world.cluster.must(.setPresence(agent, presence)) }
        centre.world.elect()
        centre.world.isFaulty = true
        for tick in 0..<600 {
            if Int.random(in: 0..<3, using: &centre.world.random) == 0 { centre.make() }
            if Int.random(in: 0..<4, using: &centre.world.random) == 0 { centre.finishOne() }
            if Int.random(in: 0..<2, using: &centre.world.random) == 0 {
                if let id = centre.ids(where: \.waits).randomElement(using: &centre.world.random) {
                    let agent = Self.agents[tick % Self.agents.count]
                    centre.world.take(id, by: agent)
                }
            }
            if Int.random(in: 0..<100, using: &centre.world.random) == 0 { centre.world.elect() }
            if Int.random(in: 0..<100, using: &centre.world.random) == 0 {
                centre.world.shards[tick % 4].dispatch.trim()
            }
            centre.tick()
            for agent in Self.agents {
                let count = centre.inHand(agent)
                #expect(count <= Self.maximum, "SIM_SEED=\(seed) \(agent) has \(count)")
            }
        }
        #expect(presence == .available || centre.world.taken > 20, "SIM_SEED=\(seed)")
        centre.world.isFaulty = false
        centre.world.elect()
        for agent in Self.agents { centre.world.cluster.must(.setPresence(agent, .available)) }
        centre.run(milliseconds: 70_000)
        let free = Self.agents.filter { centre.inHand($0) < Self.maximum }
        #expect(centre.waiting == 0 || free.isEmpty, "SIM_SEED=\(seed) \(centre.waiting) wait")
    }

    /// Lost messages and new coordinators must not give an agent a fourth unaccepted case.
    @Test(arguments: Seeds.scaled(1...12))
    func noAgentIsGivenMoreThanThreeUnacceptedCases(seed: UInt64) {
        var centre = Centre(seed: seed)
        for agent in Self.agents {
            centre.world.cluster.must(.putUser(.agent(agent.rawValue)))
        }
        for _ in 0..<20 { centre.make() }
        centre.world.elect()
        centre.world.isFaulty = true
        for tick in 1...200 {
            centre.world.tick()
            if tick % 70 == 0 { centre.world.elect() }
            let counts = Self.agents.map { centre.unaccepted($0).count }
            #expect(counts.allSatisfy { $0 <= 3 }, "SIM_SEED=\(seed) \(counts)")
        }
    }

    @Test func threeUnacceptedCasesHoldUpEmailButNoChat() throws {
        var centre = Centre(seed: 12)
        let anna = Self.agents[0]
        var entry = UserRecord.agent(anna.rawValue)
        entry.caseLimit = 10
        centre.world.cluster.must(.putUser(entry))
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        for _ in 0..<6 { centre.make() }
        centre.world.elect()
        centre.world.run(milliseconds: 5_000)
        #expect(centre.waiting == 3 && centre.world.board?.lanes.first?.obstacle == .unaccepted)
        for chat in [Self.widgetChat(), .new(channel: .chat)] {
            let id = centre.make(chat)
            centre.world.run(milliseconds: 2_000)
            #expect(centre[id]?.isRinging == true)
            centre.act(.accept, on: id)
        }
        centre.act(.accept, on: try #require(centre.unaccepted(anna).first))
        centre.world.run(milliseconds: 2_000)
        #expect(centre.waiting == 2 && centre.unaccepted(anna).count == 3)
    }

    @Test func aQueueCanAssignChatsOnly() {
        var centre = Centre(seed: 13)
        var queue = WorkQueue(id: QueueID("default"), team: TeamID("default"))
        queue.assignsChatsOnly = true
        centre.world.cluster.must(.put(queue))
        centre.world.elect()
        let email = centre.make()
        let chats = [centre.make(Self.widgetChat()), centre.make(.new(channel: .chat))]
        centre.run(milliseconds: 2_000)
        #expect(chats.allSatisfy { centre[$0]?.status == .open } && centre[email]?.status == .new)
        #expect(centre.world.board?.lanes.map(\.obstacle) == [.chatsOnly])
    }

    /// Cases are offered by priority, then by waiting time. Each goes to the agent with the fewest
    /// cases.
    @Test func casesAreOfferedByPriorityThenWaitingTime() {
        var centre = Centre(seed: 3)
        let early = [
            centre.make(.new(.low)), centre.make(), centre.make(), centre.make(.new(.urgent)),
        ]
        centre.run(milliseconds: 1_000)
        let late = [centre.make(.new(.high)), centre.make()]
        centre.world.elect()
        centre.run(milliseconds: 3_000)
        #expect(Self.agents.map { centre.inHand($0) } == [2, 2, 2])
        let orders = centre.world.offers.map(\.id)
        #expect(orders == [early[3], late[0], early[1], early[2], late[1], early[0]])
    }

    @Test func agentGetsTheNextCaseAfterFinishingOne() {
        var centre = Centre(seed: 4)
        centre.world.elect()
        for _ in 0..<20 { centre.make() }
        centre.run(milliseconds: 3_000)
        #expect(centre.waiting == 20 - Self.agents.count * Self.maximum)
        centre.finishOne()
        centre.run(milliseconds: 1_000)
        #expect(Self.agents.map { centre.inHand($0) } == [3, 3, 3])
        #expect(centre.waiting == 20 - Self.agents.count * Self.maximum - 1)
    }

    /// A case is not offered again for a minute to an agent who declined it. The supervisors'
    /// dashboard shows why the case is waiting.
    @Test func caseDeclinedByAllAgentsShowsWhyItWaits() {
        var centre = Centre(seed: 6)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let id = centre.make()
        centre.world.run(milliseconds: 2_000)
        centre.act(.decline(reason: "Busy"), on: id)
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .declined)
        #expect(!centre.world.isIdle, "time alone ends the decline")
        centre.run(milliseconds: 60_000)
        #expect(centre.waiting == 0)
    }

    /// A case that no agent can take keeps waiting without blocking other cases. The supervisors'
    /// dashboard shows the reason.
    @Test func unassignableCaseShowsWhyItWaits() throws {
        var centre = Centre(seed: 5)
        let team = TeamID("default")
        centre.world.cluster.must(
            .put(WorkQueue(id: QueueID("finnish"), team: team, requiredSkills: ["suomi"]))
        )
        centre.world.elect()
        centre.make(.new(.urgent, queue: "finnish"))
        centre.make()
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1)
        var line = try #require(centre.world.board?.lanes.first)
        #expect(line.queue == QueueID("finnish") && line.obstacle == .skills)
        var anna = UserRecord.agent("anna")
        anna.skills = ["suomi"]
        centre.world.cluster.must(.putUser(anna), .setPresence(anna.id, .away))
        centre.run(milliseconds: 1_000)
        line = try #require(centre.world.board?.lanes.first)
        #expect(line.obstacle == .unavailable)
        centre.world.cluster.must(.setPresence(anna.id, .available))
        centre.run(milliseconds: 1_000)
        #expect(centre.waiting == 0 && centre.world.board?.lanes.isEmpty == true)
    }

    /// An agent whose status is "available" but who is inactive gets no cases until they are active
    /// again. An agent whose status is "away" gets no cases even when active.
    @Test func onlyActiveAvailableAgentsGetCases() throws {
        var centre = Centre(seed: 8)
        centre.world.presence.quiet = .seconds(10)
        centre.world.cluster.must(.setPresence(Self.agents[1], .away))
        centre.world.elect()
        centre.run(milliseconds: 12_000)
        centre.make()
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .unavailable)
        #expect(centre.world.board?.agents.map(\.presence) == [.offline, .offline, .offline])
        centre.world.act(Self.agents[1])
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.agents[1].presence == .away)
        centre.world.act(Self.agents[0])
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 0 && centre.inHand(Self.agents[0]) == 1)
    }

    /// While a handed-in chat rings at an agent, no other case is offered to them. Other
    /// kinds of cases can be offered several at a time, up to the agent's case limit.
    @Test func oneChatRingsAtATime() {
        var centre = Centre(seed: 9)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let chat = centre.make(.new(channel: .chat))
        centre.world.run(milliseconds: 2_000)
        #expect(centre[chat]?.isRinging == true)
        centre.make()
        centre.world.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .offers)
        centre.act(.accept, on: chat)
        centre.make()
        centre.world.run(milliseconds: 2_000)
        // The agent holds three offers without having accepted any.
        #expect(centre.waiting == 0 && centre.inHand(Self.agents[0]) == 3)
    }

    /// Returns a centre with a widget, in which only the first agent takes cases, and urgent cases wait.
    private func centreWithWidget() -> Centre {
        var centre = Centre(seed: 11)
        centre.world.cluster.must(.put(WidgetRecord(Widget(name: "shop"))))
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        for _ in 0..<5 { centre.make(.new(.urgent)) }
        return centre
    }

    private func beginChat(_ centre: inout Centre) -> CaseID {
        guard case .create(var new) = CaseAction.new(.low, channel: .chat) else {
            preconditionFailure("new creates")
        }
        new.chatWidget = "shop"
        return centre.make(.create(new))
    }

    @Test func emailLeavesCapacityForTwoChats() throws {
        var centre = centreWithWidget()
        let queue = try #require(centre.world.cluster.state.queue(QueueID("default")))
        func repliesNow() -> Bool? {
            centre.world.board?.hasCapacity(forChatIn: queue, centre.world.cluster.state)
        }
        centre.world.elect()
        centre.run(milliseconds: 2_000)
        #expect(centre.inHand(Self.agents[0]) == 1 && repliesNow() == true)
        #expect(centre.world.board?.lanes.map(\.obstacle) == [.keptForChat])
        let chats = [beginChat(&centre), beginChat(&centre)]
        centre.world.run(milliseconds: 1_000)
        // One chat rings, and the other will take the remaining capacity.
        #expect(chats.count { centre[$0]?.isRinging == true } == 1 && repliesNow() == false)
        centre.run(milliseconds: 2_000)
        #expect(chats.allSatisfy { centre[$0]?.status == .open } && repliesNow() == false)
    }

    @Test(arguments: [(1_000, true), (121_000, false)])
    func chatComesFirstForTwoMinutes(waits milliseconds: Int64, isFirst: Bool) {
        var centre = centreWithWidget()
        centre.world.cluster.must(.setPresence(Self.agents[0], .away))
        centre.world.elect()
        let chat = beginChat(&centre)
        centre.world.run(milliseconds: milliseconds)
        centre.world.cluster.must(.setPresence(Self.agents[0], .available))
        centre.run(milliseconds: 2_000)
        #expect(centre.world.offers.map { $0.id == chat } == [isFirst])
    }

    /// A case that returns to its queue because its assignee is absent is offered before other cases
    /// of the same priority. A case returned by an AI agent goes to a human.
    @Test func releasedCaseIsOfferedFirst() {
        var centre = Centre(seed: 10)
        let early = centre.make()
        let queues = [QueueID("default")]
        let robot = Actor(id: UserID("robot"), role: .aiAgent, queues: queues, sendsIn: queues)
        let back = centre.make(.new(assignToMe: true), by: robot)
        centre.act(.release(note: "Absent"), on: back, by: NaiveShard.system)
        centre.world.elect()
        centre.run(milliseconds: 2_000)
        #expect(centre.world.offers.map(\.id) == [back, early])
    }

    /// Returns the command of a widget's chat.
    private static func widgetChat() -> CaseAction {
        guard case .create(var new) = CaseAction.new(channel: .chat) else { return .new() }
        new.chatWidget = "shop"
        return .create(new)
    }

    @Test func anUnansweredChatRingsAtTheNextAgentAndThenStops() throws {
        var centre = Centre(seed: 6)
        centre.world.elect()
        let id = centre.make(Self.widgetChat())
        var rangAt: [UserID] = []
        for _ in 1...2 {
            centre.world.run(milliseconds: 2_000)
            rangAt.append(try #require(centre[id]?.assignee))
            #expect(centre[id]?.isRinging == true)
            centre.world.run(milliseconds: SystemLimits.acceptTimeoutDefault.milliseconds)
        }
        #expect(rangAt[0] != rangAt[1])
        centre.world.run(milliseconds: 5_000)
        #expect(centre[id]?.status == .assigned && centre[id]?.isRinging == false)
        let state = centre.world.cluster.state
        #expect(Self.agents.allSatisfy { state.presence(of: $0) == .available })
    }

    @Test func aWidgetsRingingChatHoldsUpOnlyOtherChats() {
        var centre = Centre(seed: 7)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let first = centre.make(Self.widgetChat())
        centre.world.run(milliseconds: 2_000)
        let second = centre.make(Self.widgetChat())
        let email = centre.make()
        centre.world.run(milliseconds: 2_000)
        #expect(centre[first]?.isRinging == true && centre[second]?.status == .new)
        #expect(centre[email]?.assignee == Self.agents[0])
    }
}
