import Primitives
import RaftCore
import ReplicaDriver
import TestTraits
import Testing

/// Tests the steps by which a leader moves a group from its current members to its target members.
@Suite(.short) struct MembershipMoveTests {
    /// A leader in term 1, with helpers to apply configuration changes and bring members up to
    /// date.
    private struct Leader {
        var replica: DrivenDriver
        private var ticket = 0

        init() throws {
            replica = try DrivenDriver()
            replica.driver.campaign()
            replica.settle()
        }

        func next(_ voters: [UInt64], _ learners: [UInt64] = []) -> ConfigurationChange? {
            MembershipMove.next(
                replica.driver.status,
                voters: voters.map { NodeID($0) },
                learners: learners.map { NodeID($0) }
            )
        }

        mutating func carryOut(_ change: ConfigurationChange) {
            ticket += 1
            replica.driver.propose(change, ticket: Ticket(ticket))
            replica.settle()
        }

        /// Makes a node acknowledge the leader's whole log.
        mutating func acknowledge(_ node: UInt64) {
            let last = replica.driver.status.lastIndex.rawValue
            replica.receive(.appendResponse, from: node, term: 1, index: last)
            replica.settle()
        }
    }

    private func single(
        _ action: ConfigurationChange.Action,
        _ node: UInt64
    ) -> ConfigurationChange {
        ConfigurationChange(transition: .single, steps: [.init(action, NodeID(node))])
    }

    @Test func newNodesJoinAsLearnersAndArePromotedTogether() throws {
        var leader = try Leader()
        #expect(leader.next([1]) == nil)
        for node in UInt64(2)...3 {
            #expect(leader.next([1, 2, 3]) == single(.addLearner, node))
            leader.carryOut(single(.addLearner, node))
        }
        // Neither learner has responded yet, so promoting them could block the group.
        #expect(leader.next([1, 2, 3]) == nil)
        leader.acknowledge(2)
        #expect(leader.next([1, 2, 3]) == nil)
        leader.acknowledge(3)
        let joint = try #require(leader.next([1, 2, 3]))
        #expect(joint.transition == .jointAutoLeave)
        #expect(joint.steps == [.init(.addVoter, NodeID(2)), .init(.addVoter, NodeID(3))])
        leader.carryOut(joint)
        // No further change is proposed while the configuration is joint.
        #expect(!leader.replica.driver.membership.isJoint || leader.next([1]) == nil)
    }

    @Test func intendedLearnerIsNotPromoted() throws {
        var leader = try Leader()
        leader.carryOut(single(.addLearner, 2))
        leader.acknowledge(2)
        #expect(leader.next([1], [2]) == nil)
        #expect(leader.next([1]) == single(.remove, 2))
    }

    @Test func replacementSwapsVotersInOneChange() throws {
        var leader = try Leader()
        for node in UInt64(2)...3 { leader.carryOut(single(.addLearner, node)) }
        for node in UInt64(2)...3 { leader.acknowledge(node) }
        leader.carryOut(try #require(leader.next([1, 2, 3])))
        for _ in 0..<3 { for node in UInt64(2)...3 { leader.acknowledge(node) } }
        #expect(!leader.replica.driver.membership.isJoint)
        leader.carryOut(try #require(leader.next([1, 3, 4])))
        leader.acknowledge(3)
        #expect(leader.replica.driver.membership.learners == [NodeID(4)])
        // Node 4 is meant to replace node 2. The leader proposes that change only once node 4 has
        // caught up. It does not wait for node 2.
        #expect(leader.next([1, 3, 4]) == nil)
        leader.acknowledge(4)
        let joint = try #require(leader.next([1, 3, 4]))
        #expect(joint.steps == [.init(.addVoter, NodeID(4)), .init(.remove, NodeID(2))])
    }

    @Test func noMoveWithoutTargetVotersOrLeadership() throws {
        let leader = try Leader()
        #expect(leader.next([], [2]) == nil)
        let follower = try DrivenDriver()
        let status = follower.driver.status
        #expect(MembershipMove.next(status, voters: [NodeID(2)], learners: []) == nil)
    }
}
