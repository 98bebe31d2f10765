import CaseModel
import ClusterPrimitives
import Testing

@testable import CoordinatorCore

/// Goal: no agent exceeds their case limit, and free agents get waiting cases in order.
/// Method: simulate a coordinator, shards and agents on one clock. Messages get lost, deposed
/// coordinators keep running for a while, and agents claim cases concurrently.
@Suite struct DispatchTests {
    private static let agents = ["anna", "bo", "cid"].map { PrincipalID($0) }
    private static let maximum = 3

    private struct Centre {
        var world: CoordinatorSimulation
        var made = 0
        var lastID: CaseID?

        init(seed: UInt64) {
            world = CoordinatorSimulation(seed: seed, shardCount: 4)
            for agent in DispatchTests.agents {
                var entry = DirectoryEntry.agent(agent.rawValue)
                entry.caseMaximum = UInt32(DispatchTests.maximum)
                world.cluster.must(.putPrincipal(entry), .setPresence(agent, .available))
            }
        }

        @discardableResult
        mutating func make(_ priority: Priority = .normal, queue: String = "default") -> CaseID {
            let position = Int.random(in: 0..<4, using: &world.random)
            let id = CaseID.next(
                after: lastID,
                at: world.now,
                in: ShardID(UInt16(position))
            )
            lastID = id
            made += 1
            world.shards[position].desk.put(
                DispatchCase(
                    id: id,
                    status: .new,
                    owner: nil,
                    queue: QueueID(queue),
                    team: TeamID("default"),
                    priority: priority,
                    queuedAt: world.now
                )
            )
            world.announce(position)
            return id
        }

        /// Advances time, while the agents accept every case offered to them. An agent gets no
        /// second offer before accepting the first.
        mutating func run(milliseconds: Int64) {
            for _ in 0..<(milliseconds / CoordinatorSimulation.tickMilliseconds) { tick() }
        }

        mutating func tick() {
            world.tick()
            for position in world.shards.indices {
                let offers = world.shards[position].desk.cases.values
                    .filter { $0.status == .assigned }.sorted { $0.id < $1.id }
                for var item in offers {
                    item.status = .open
                    world.shards[position].desk.put(item)
                    world.announce(position)
                }
            }
        }

        /// Resolves a random case that an agent is working on.
        mutating func finishOne() {
            let held = world.shards.flatMap(\.desk.cases.values).filter(\.isInHand)
                .sorted { $0.id < $1.id }
            guard var item = held.randomElement(using: &world.random) else { return }
            let position = Int(item.id.shard.rawValue)
            item.status = .resolved
            world.shards[position].desk.put(item)
            world.announce(position)
        }

        func inHand(_ agent: PrincipalID) -> Int {
            world.shards.reduce(0) { $0 + $1.desk.inHand(of: agent) }
        }

        var waiting: Int {
            world.shards.reduce(0) { $0 + $1.desk.cases.values.count(where: \.waits) }
        }
    }

    @Test(arguments: UInt64(1)...60)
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
                let cases = centre.world.shards.flatMap(\.desk.cases.values).filter(\.waits)
                    .sorted { $0.id < $1.id }
                if let item = cases.randomElement(using: &centre.world.random) {
                    let agent = Self.agents[tick % Self.agents.count]
                    centre.world.take(item.id, by: agent)
                }
            }
            if Int.random(in: 0..<100, using: &centre.world.random) == 0 { centre.world.elect() }
            if Int.random(in: 0..<100, using: &centre.world.random) == 0 {
                centre.world.shards[tick % 4].desk.trim()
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

    /// Cases are offered by priority, then by waiting time. Each goes to the agent with the fewest
    /// cases.
    @Test func casesAreOfferedByPriorityThenWaitingTime() {
        var centre = Centre(seed: 3)
        let early = [centre.make(.low), centre.make(), centre.make(), centre.make(.urgent)]
        centre.run(milliseconds: 1_000)
        let late = [centre.make(.high), centre.make()]
        centre.world.elect()
        centre.run(milliseconds: 3_000)
        let order = centre.world.shards.flatMap(\.desk.offered)
        #expect(order.count == 6)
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
    @Test func caseDeclinedByAllAgentsShowsWhyItWaits() throws {
        var centre = Centre(seed: 6)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let id = centre.make()
        let position = Int(id.shard.rawValue)
        var item = try #require(centre.world.shards[position].desk.cases[id])
        item.declinedBy = Self.agents[0]
        centre.world.shards[position].desk.put(item)
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .declined)
        centre.run(milliseconds: 60_000)
        #expect(centre.waiting == 0)
    }

    /// A case that no agent can take keeps waiting without blocking other cases. The supervisors'
    /// dashboard shows the reason.
    @Test func unassignableCaseShowsWhyItWaits() throws {
        var centre = Centre(seed: 5)
        let team = TeamID("default")
        centre.world.cluster.must(
            .putQueue(WorkQueue(id: QueueID("finnish"), team: team, requiredSkills: ["suomi"]))
        )
        centre.world.elect()
        centre.make(.urgent, queue: "finnish")
        centre.make()
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1)
        var line = try #require(centre.world.board?.lanes.first)
        #expect(line.queue == QueueID("finnish") && line.obstacle == .skills)
        var anna = DirectoryEntry.agent("anna")
        anna.skills = ["suomi"]
        centre.world.cluster.must(.putPrincipal(anna), .setPresence(anna.id, .away))
        centre.run(milliseconds: 1_000)
        line = try #require(centre.world.board?.lanes.first)
        #expect(line.obstacle == .absent)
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
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .absent)
        #expect(centre.world.board?.agents.map(\.presence) == [.offline, .offline, .offline])
        centre.world.act(Self.agents[1])
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.agents[1].presence == .away)
        centre.world.act(Self.agents[0])
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 0 && centre.inHand(Self.agents[0]) == 1)
    }

    /// While a phone call is being offered to an agent, no other case is offered to them. Other
    /// kinds of cases can be offered several at a time, up to the agent's case limit.
    @Test func oneCallRingsAtATime() throws {
        var centre = Centre(seed: 9)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let call = centre.make()
        centre.world.run(milliseconds: 2_000)
        let position = Int(call.shard.rawValue)
        var item = try #require(centre.world.shards[position].desk.cases[call])
        #expect(item.status == .assigned)
        item.isRinging = true
        centre.world.shards[position].desk.put(item)
        centre.world.announce(position)
        centre.world.run(milliseconds: 1_000)
        centre.make()
        centre.world.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.board?.lanes.first?.obstacle == .offers)
        (item.status, item.isRinging) = (.open, false)
        centre.world.shards[position].desk.put(item)
        centre.world.announce(position)
        centre.make()
        centre.world.run(milliseconds: 2_000)
        // The agent holds three offers without having accepted any.
        #expect(centre.waiting == 0 && centre.inHand(Self.agents[0]) == 3)
    }

    /// A case that returns to its queue because its owner is absent is offered before other cases
    /// of the same priority. A case returned by an AI agent goes to a human.
    @Test func releasedCaseIsOfferedFirst() throws {
        var centre = Centre(seed: 10)
        let early = centre.make()
        let back = centre.make()
        let position = Int(back.shard.rawValue)
        var item = try #require(centre.world.shards[position].desk.cases[back])
        item.returnedFrom = .aiAgent
        centre.world.shards[position].desk.put(item)
        centre.world.elect()
        centre.run(milliseconds: 2_000)
        #expect(centre.world.offers.map(\.id) == [back, early])
    }

    /// An agent who does not accept an offered case in time gets no further offers, even before
    /// their status has changed to away.
    @Test func missedOfferBlocksFurtherOffers() {
        var centre = Centre(seed: 7)
        for agent in Self.agents.dropFirst() {
            centre.world.cluster.must(.setPresence(agent, .away))
        }
        centre.world.elect()
        let id = centre.make()
        centre.run(milliseconds: 2_000)
        let position = Int(id.shard.rawValue)
        guard var item = centre.world.shards[position].desk.cases[id] else { return }
        (item.status, item.missedBy, item.owner) = (.new, item.owner, nil)
        centre.world.shards[position].desk.put(item)
        centre.world.announce(position)
        centre.run(milliseconds: 2_000)
        #expect(centre.waiting == 1 && centre.world.offers.map(\.id) == [id])
    }

    /// When an offer expires, another agent gets the case and the first agent is marked as away.
    @Test func missedOfferMarksTheAgentAway() {
        var centre = Centre(seed: 6)
        centre.world.elect()
        let id = centre.make()
        centre.run(milliseconds: 2_000)
        let position = Int(id.shard.rawValue)
        guard var item = centre.world.shards[position].desk.cases[id], let first = item.owner else {
            Issue.record("nobody was offered the case")
            return
        }
        item.status = .new
        item.owner = nil
        item.declinedBy = first
        item.missedBy = first
        centre.world.shards[position].desk.put(item)
        centre.world.announce(position)
        centre.run(milliseconds: 2_000)
        #expect(centre.world.cluster.state.presence(of: first) == .away)
        let second = centre.world.shards[position].desk.cases[id]?.owner
        #expect(second != nil && second != first)
    }
}
