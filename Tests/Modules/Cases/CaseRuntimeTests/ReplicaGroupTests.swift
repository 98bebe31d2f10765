import CaseModel
import CaseRuntime
import CaseStore
import DiskSimulator
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

/// Groups of replicas with real logs and stores, in one process.
@Suite(.short, .timeLimit(.minutes(2))) struct ReplicaGroupTests {
    /// Options that make replicas checkpoint and compact their logs as early as possible.
    private static let eager = GroupNode.Options(checkpointEntries: 20, retainedBytes: 500)

    private func stamp() -> ContinuousClock.Instant { ContinuousClock.now }

    @Test func aGroupElectsReplicatesAndFailsOver() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        for _ in 0..<40 { _ = try await group.claim() }
        try await group.expectEqual([1, 2, 3])
        let leader = await group.board.leader()
        try group.stop(leader)
        let begin = stamp()
        _ = try await group.claim()
        let pause = stamp() - begin
        #expect(pause < .seconds(2), "\(pause) without a leader")
        try group.start(leader)
        try await group.expectEqual([1, 2, 3])
        try group.close()
    }

    /// A stopped replica is deallocated. Neither `ReplicaTicker` nor `HostPorts` keeps a reference
    /// to it.
    @Test func stoppedReplicaIsDeallocated() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let follower = try await self.follower(of: group)
        weak let gone = try group.node(follower).host
        #expect(gone != nil)
        try group.stop(follower)
        let deadline = ContinuousClock.now + .seconds(20)
        while gone != nil, ContinuousClock.now < deadline { await Task.yield() }
        #expect(gone == nil)
        _ = try await group.claim()
        try group.close()
    }

    /// A node that starts with an empty store, as after a power cut, must not choose a clock that is
    /// behind its log.
    @Test func aFollowerTellsAnUncheckedClockTheTimeOfItsLog() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        try await group.expectEqual([1, 2, 3])
        let host = try group.node(try await follower(of: group)).host
        let applied = host.machine.time
        try #require(applied > .zero)
        host.clock.awaitComparison()
        let deadline = ContinuousClock.now + .seconds(20)
        while host.clock.floor < applied, ContinuousClock.now < deadline { await Task.yield() }
        #expect(host.clock.floor >= applied)
        try group.close()
    }

    @Test func aFollowerThatWasAwayCatchesUpByTheLog() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let follower = try await self.follower(of: group)
        group.transport.cut(follower)
        for _ in 0..<100 { _ = try await group.claim() }
        group.transport.mend(follower)
        try await group.expectEqual([1, 2, 3])
        #expect(group.transport.snapshots == 0)
        try group.close()
    }

    @Test func followerBehindTheCompactedLogGetsASnapshot() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3], options: Self.eager)
        _ = try await group.claim()
        let follower = try await self.follower(of: group)
        group.transport.cut(follower)
        try await outrun(group)
        group.transport.mend(follower)
        try await group.expectEqual([1, 2, 3])
        #expect(group.transport.snapshots > 0)
        // The installed snapshot survives a restart.
        try group.stop(follower)
        _ = try await group.claim()
        try group.start(follower)
        try await group.expectEqual([1, 2, 3])
        try group.close()
    }

    @Test func oneNodeWithDataBecomesThreeWithoutStopping() async throws {
        let group = try ReplicaGroup(founders: [1])
        for _ in 0..<30 { _ = try await group.claim() }
        try group.start(NodeID(2))
        try group.start(NodeID(3))
        for id in [NodeID(2), NodeID(3)] {
            let joined = try await group.change(
                ConfigurationChange(transition: .single, steps: [.init(.addLearner, id)])
            )
            #expect(joined.learners.contains(id))
            try await group.waitUntil(id, hasApplied: try await group.claim())
            let leader = await group.board.leader()
            while try await group.status(leader).isCaughtUp(id) != true {}
        }
        let steps = [NodeID(2), NodeID(3)].map { ConfigurationChange.Step(.addVoter, $0) }
        let joint = try await group.change(
            ConfigurationChange(transition: .jointAutoLeave, steps: steps)
        )
        #expect(joint.isJoint && joint.autoLeave)
        try await group.expectEqual([1, 2, 3])
        let three = Configuration(voters: (1...3).map { NodeID(UInt64($0)) })
        #expect(try await group.status(NodeID(2)).configuration == three)
        // An invalid membership change is refused and has no effect.
        let leave = await #expect(throws: ReplicaFailure.self) {
            _ = try await group.change(.leaveJoint)
        }
        guard case .unfitChange = leave else { throw ReplicaFailure.stopping }

        // After a full restart, the nodes use the membership in their stores and not their
        // bootstrap configuration.
        for id in three.members { try group.stop(id) }
        for id in three.members { try group.start(id) }
        try await group.expectEqual([1, 2, 3])
        try group.stop(NodeID(1))
        try await group.expectEqual([2, 3])
        #expect(try await group.status(NodeID(3)).configuration == three)
        try group.close()
    }

    @Test func isolatedLeadersEntriesAreOverwritten() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let old = await group.board.leader()
        let host = try group.node(old).host
        group.transport.cut(old)
        let outcome = Locked<ReplicaHost<ShardMachine>.Outcome?>(nil)
        host.propose(.claim("lost")) { result in outcome.withLock { $0 = result } }
        // The old leader may have appended the command to its own log, but it can't replicate it.
        let new = await group.board.leader(besides: old)
        #expect(new != old)
        // The old leader hears from no quorum and steps down. Its pending proposal fails with an
        // unknown outcome.
        while outcome.withLock({ $0 }) == nil { _ = try await group.status(old) }
        #expect(outcome.withLock { $0 } == .failure(.outcomeUnknown))
        for _ in 0..<5 {
            let newHost = try group.node(new).host
            let outcome = await awaitCallback { newHost.propose(.claim("kept"), reply: $0) }
            guard case .success = outcome else { throw ReplicaFailure.outcomeUnknown }
        }
        group.transport.mend(old)
        try await group.expectEqual([1, 2, 3])
        let claims = try group.node(old).host.machine.read { reader throws(StoreError) in
            (
                try reader.claim(key: "lost", channel: UserID("channel:mail")),
                try reader.claim(key: "kept", channel: UserID("channel:mail"))
            )
        }
        #expect(claims.0 == nil && claims.1 != nil)
        try group.stop(old)
        try group.start(old)
        try await group.expectEqual([1, 2, 3])
        try group.close()
    }

    @Test func leaderWithAFullDiskStepsDown() async throws {
        let faults = [1, 2, 3].map { (NodeID($0), FileFaults()) }
        let options = GroupNode.Options(
            segmentBytes: 256 << 10,
            faults: Dictionary(uniqueKeysWithValues: faults)
        )
        let group = try ReplicaGroup(founders: [1, 2, 3], options: options)
        _ = try await group.claim()
        let old = await group.board.leader()
        options.faults[old]?.set { $0.isFull = true }
        let log = try group.node(old).log
        // Write until the leader's log needs a new segment, which fails on the full disk. Another
        // node then becomes leader, and writes continue.
        for _ in 0..<2_000 where !log.isFull { _ = try await group.claim(size: 900) }
        #expect(log.isFull)
        #expect(await group.board.leader(besides: old) != old)
        for _ in 0..<20 { _ = try await group.claim(size: 900) }
        options.faults[old]?.set { $0.isFull = false }
        // Retry the failed write, as a node's idle timer would.
        log.tick()
        try await group.expectEqual([1, 2, 3])
        try group.close()
    }

    @Test func aFollowersStoreIsReadAtTheLeadersIndex() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        for round in 0..<20 {
            let written = try await group.claim()
            let leader = try group.node(await group.board.leader())
            let index = try await awaitCallback(leader.host.readIndex).get()
            #expect(index >= written, "round \(round)")
            let follower = try await self.follower(of: group)
            try await group.waitUntil(follower, hasApplied: index)
            #expect(try group.node(follower).host.machine.applied.index >= written)
            // A follower immediately refuses a read index request and names the leader.
            let followerHost = try group.node(follower).host
            let refused = await awaitCallback(followerHost.readIndex)
            #expect(refused == .failure(.notLeader(leader: leader.id)))
        }
        try group.close()
    }

    /// When all nodes start together, node 1 starts an election early and wins. Without that head
    /// start, two nodes would often split the vote.
    @Test func firstNodeLeadsAfterASimultaneousStart() async throws {
        for _ in 0..<8 {
            let group = try ReplicaGroup(founders: [1, 2, 3])
            #expect(await group.board.leader() == NodeID(1))
            try group.close()
        }
    }

    /// A follower with a stalled disk must report that its data is stale, even though it still
    /// receives the leader's commit index in heartbeats.
    @Test func followerWithAStalledDiskReportsStaleness() async throws {
        let faults = [1, 2, 3].map { (NodeID($0), FileFaults()) }
        let options = GroupNode.Options(faults: Dictionary(uniqueKeysWithValues: faults))
        let group = try ReplicaGroup(founders: [1, 2, 3], options: options)
        _ = try await group.claim()
        let follower = try await self.follower(of: group)
        let host = try group.node(follower).host
        // A store's staleness is unknown until it has caught up with the leader once.
        let hasAge = try await self.write(to: group) { host.ageMilliseconds != nil }
        #expect(hasAge)
        let stall = StalledSyncs()
        options.faults[follower]?.set { $0.stall = stall }
        // A staleness, in milliseconds, that a follower with a healthy disk never reaches.
        let old: Int64 = 2_500
        let isOld = try await self.write(to: group) { host.ageMilliseconds ?? 0 >= old }
        #expect(isOld, "says \(host.ageMilliseconds ?? -1) ms")
        #expect(try #require(host.silentMilliseconds) < old)
        options.faults[follower]?.set { $0.stall = nil }
        stall.end()
        let isYoung = try await self.write(to: group) { host.ageMilliseconds ?? .max < old }
        #expect(isYoung, "still says \(host.ageMilliseconds ?? -1) ms")
        try group.close()
    }

    /// Writes until `holds` returns true, for at most 20 seconds.
    private func write(to group: ReplicaGroup, until holds: () -> Bool) async throws -> Bool {
        let end = ContinuousClock.now + .seconds(20)
        while !holds(), ContinuousClock.now < end { _ = try await group.claim() }
        return holds()
    }

    @Test func leadershipIsTransferred() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let old = await group.board.leader()
        let next = try await self.follower(of: group)
        let begin = stamp()
        let oldHost = try group.node(old).host
        let failure = await awaitCallback { oldHost.transferLeadership(to: next, reply: $0) }
        #expect(failure == nil)
        #expect(await group.board.leader(besides: old) == next)
        #expect(stamp() - begin < .milliseconds(1_500), "longer than an election")
        let nextHost = try group.node(next).host
        let stranger = await awaitCallback { nextHost.transferLeadership(to: NodeID(9), reply: $0) }
        guard case .unfitChange = stranger else { throw ReplicaFailure.stopping }
        try group.node(next).host.handOver()
        #expect(await group.board.leader(besides: next) != next)
        try await group.expectEqual([1, 2, 3])
        try group.close()
    }

    @Test func withoutAQuorumProposalsEventuallyFailAsNotLeader() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let leader = await group.board.leader()
        for id in [1, 2, 3].map({ NodeID($0) }) where id != leader { try group.stop(id) }
        let host = try group.node(leader).host
        var failures: [ReplicaFailure] = []
        // The first proposals may still reach the log. After stepping down, the node refuses with
        // `notLeader`.
        while failures.last != .notLeader(leader: nil) {
            let outcome = await awaitCallback {
                host.propose(.claim("k\(failures.count)"), reply: $0)
            }
            guard case .failure(let failure) = outcome else { throw ReplicaFailure.stopping }
            failures.append(failure)
        }
        #expect(failures.dropLast().allSatisfy { $0 == .outcomeUnknown })
        try group.close()
    }

    // MARK: Helpers

    private func follower(of group: ReplicaGroup) async throws -> NodeID {
        let leader = await group.board.leader()
        return try #require(group.nodes.keys.sorted().first { $0 != leader })
    }

    /// Writes until the leader has compacted its log past the position of a disconnected follower.
    private func outrun(_ group: ReplicaGroup) async throws {
        let leader = try group.node(await group.board.leader())
        let start = leader.host.machine.applied.index
        while true {
            for _ in 0..<30 { _ = try await group.claim() }
            let log = try leader.log.withLog { $0.firstIndex(GroupNode.group) }
            if log > LogIndex(start.rawValue + 5) { return }
        }
    }
}
