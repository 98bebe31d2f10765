import Primitives
import TestTraits
import Testing

@testable import RaftCore

@Suite("Membership", .short)
struct MembershipTests {
    private func change(
        _ steps: ConfigurationChange.Step...,
        by transition: ConfigurationChange.Transition = .automatic
    ) -> Event {
        .proposeConfigurationChange(ConfigurationChange(transition: transition, steps: steps))
    }

    private func isUnfit(_ refusal: Refusal?) -> Bool {
        if case .unfitChange = refusal { true } else { false }
    }

    /// A leader must commit an entry in its term before it proposes a membership change. This
    /// avoids a known bug in Raft's single-server membership changes.
    @Test func noChangeBeforeTheFirstCommitOfATerm() throws {
        var replica = try DrivenReplica()
        replica.lead()
        #expect(isUnfit(replica.run(change(.init(.addVoter, NodeID(4))))))
        // Acknowledge up to index 2, because the leader appended an empty entry in place of the
        // refused change.
        replica.acknowledge(2, from: 2)
        #expect(replica.run(change(.init(.addVoter, NodeID(4)))) == nil)
    }

    @Test func oneChangeAtATime() throws {
        var replica = try DrivenReplica()
        replica.lead()
        replica.acknowledge(1, from: 2)
        #expect(replica.run(change(.init(.addVoter, NodeID(4)))) == nil)
        #expect(isUnfit(replica.run(change(.init(.addVoter, NodeID(5))))))
    }

    /// During joint consensus, a commit needs a majority of both the old and the new voters. The
    /// leader ends the joint configuration automatically.
    @Test func jointChangeNeedsBothMajorities() throws {
        var replica = try DrivenReplica()
        replica.lead()
        replica.acknowledge(1, from: 2)
        let steps: [ConfigurationChange.Step] = [
            .init(.addVoter, NodeID(4)), .init(.addVoter, NodeID(5)), .init(.remove, NodeID(3)),
        ]
        replica.run(.proposeConfigurationChange(ConfigurationChange(steps: steps)))
        replica.acknowledge(2, from: 2)
        #expect(replica.core.configuration.isJoint)
        #expect(replica.core.status.lastIndex == LogIndex(3), "the way out is proposed")
        replica.acknowledge(3, from: 2)
        #expect(replica.core.status.commit == LogIndex(2), "a majority of 1 2 3, not of 1 2 4 5")
        replica.acknowledge(3, from: 4)
        #expect(replica.core.status.commit == LogIndex(3))
        #expect(
            replica.core.configuration == Configuration(voters: [1, 2, 4, 5].map { NodeID($0) })
        )
    }

    /// Removed members must keep their data until a quorum of the remaining members has durably
    /// stored that the membership change is complete. The leader ensures this by committing one
    /// more entry after the entry that ends the joint configuration.
    @Test func membershipSettlesOnceTheNewQuorumHasStoredIt() throws {
        var replica = try DrivenReplica()
        replica.lead()
        #expect(!replica.core.status.isMembershipSettled)
        replica.acknowledge(1, from: 2)
        #expect(replica.core.status.isMembershipSettled)
        let steps: [ConfigurationChange.Step] = [
            .init(.addVoter, NodeID(4)), .init(.remove, NodeID(3)),
        ]
        replica.run(
            .proposeConfigurationChange(
                ConfigurationChange(transition: .jointAutoLeave, steps: steps)
            )
        )
        for index: UInt64 in 2...3 {
            replica.acknowledge(index, from: 2)
            replica.acknowledge(index, from: 4)
            #expect(!replica.core.status.isMembershipSettled)
        }
        #expect(!replica.core.configuration.isJoint)
        let appends = replica.takeSent(.append).filter { $0.entries.last?.index == LogIndex(4) }
        #expect(Set(appends.map(\.to)) == [NodeID(2), NodeID(4)])
        #expect(
            appends.allSatisfy { $0.commit >= LogIndex(3) },
            "it says that the way out is committed"
        )
        replica.acknowledge(4, from: 4)
        #expect(replica.core.status.isMembershipSettled)
    }

    /// A new leader treats the membership as settled only after it commits its first entry. Until
    /// then, other members might still be in a joint configuration.
    @Test func membershipSettlesOnANewLeadersFirstCommit() throws {
        let now = Configuration(voters: [1, 2, 4].map { NodeID($0) })
        var replica = try DrivenReplica(storage: MemoryLog(configuration: now))
        replica.lead()
        #expect(!replica.core.status.isMembershipSettled)
        replica.acknowledge(1, from: 4)
        #expect(replica.core.status.isMembershipSettled)
    }

    /// A leader that is being demoted to a learner transfers leadership before the group leaves the
    /// joint configuration.
    @Test func demotedLeaderTransfersLeadershipFirst() throws {
        var replica = try DrivenReplica()
        replica.lead()
        replica.acknowledge(1, from: 2)
        replica.run(change(.init(.addLearner, NodeID(1)), by: .jointAutoLeave))
        replica.sent = []
        replica.acknowledge(2, from: 2)
        #expect(replica.core.configuration.isJoint)
        #expect(replica.core.status.lastIndex == LogIndex(2), "nothing is proposed")
        #expect(replica.takeSent(.timeoutNow).map(\.to) == [NodeID(2)])
        // The transfer times out, and the leader retries it.
        for _ in 0..<10 { replica.run(.tick) }
        #expect(replica.takeSent(.timeoutNow).map(\.to) == [NodeID(2)])
    }

    @Test func leaderRefusesToRemoveItselfDirectly() throws {
        var replica = try DrivenReplica()
        replica.lead()
        replica.acknowledge(1, from: 2)
        #expect(isUnfit(replica.run(change(.init(.remove, NodeID(1))))))
    }

    /// Goal: a leader being removed tries another successor if the first does not respond, and
    /// accepts proposals between attempts.
    /// Method: both remaining voters are up to date, but neither responds to `timeoutNow`.
    @Test func leaderBeingRemovedTriesSuccessorsInTurn() throws {
        var replica = try DrivenReplica()
        replica.lead()
        for node: UInt64 in 2...3 { replica.acknowledge(1, from: node) }
        let leave = ConfigurationChange(
            transition: .jointAutoLeave,
            steps: [.init(.remove, NodeID(1)), .init(.addLearner, NodeID(4))]
        )
        replica.run(.proposeConfigurationChange(leave))
        for node: UInt64 in 2...3 { replica.acknowledge(2, from: node) }
        var asked: [NodeID] = replica.takeSent(.timeoutNow).map(\.to)
        var index = replica.core.status.lastIndex.rawValue
        for _ in 0..<40 {
            replica.run(.tick)
            // Both followers stay active and acknowledge every entry.
            for node: UInt64 in 2...3 { replica.acknowledge(index, from: node) }
            asked += replica.takeSent(.timeoutNow).map(\.to)
            index = replica.core.status.lastIndex.rawValue
        }
        #expect(Set(asked) == [NodeID(2), NodeID(3)], "\(asked)")
        #expect(zip(asked, asked.dropFirst()).allSatisfy { $0 != $1 }, "\(asked)")
    }

    /// The change that leaves joint consensus is encoded as zero bytes. Otherwise a size limit
    /// could reject it, and the group would be stuck in joint consensus.
    @Test func leaveJointEntryIsEmpty() throws {
        #expect(ConfigurationChange.leaveJoint.encodedBytes.isEmpty)
        let change = ConfigurationChange(
            transition: .jointExplicitLeave,
            steps: [.init(.addVoter, NodeID(4)), .init(.update, NodeID(1))],
            context: [1, 2]
        )
        #expect(try ConfigurationChange(decoding: change.encodedBytes) == change)
        #expect(try ConfigurationChange(decoding: []) == .leaveJoint)
    }

    /// All replicas skip configuration changes that are undecodable or invalid.
    @Test func invalidConfigurationChangeIsSkipped() throws {
        var replica = try DrivenReplica()
        let before = replica.core.configuration
        let unreadable: [[UInt8]] = [[0xFF], ConfigurationChange.leaveJoint.encodedBytes]
        replica.receive(.append, from: 2, term: 1) {
            $0.entries = zip(UInt64(1)..., unreadable).map { index, payload in
                LogEntry(
                    term: Term(1),
                    index: LogIndex(index),
                    kind: .configurationChange,
                    payload: payload
                )
            }
            $0.commit = LogIndex(2)
        }
        replica.settle()
        #expect(replica.core.status.applied == LogIndex(2))
        #expect(replica.core.configuration == before)
    }

    @Test func inconsistentConfigurationFailsToDecode() {
        let wrong = Configuration(voters: [NodeID(1)], learners: [NodeID(1)])
        #expect(!wrong.isValid)
        #expect(throws: ProtoDecodingError.self) { try Configuration(decoding: wrong.encodedBytes) }
    }
}
