import Primitives
import TestTraits
import Testing

@testable import RaftCore

@Suite("Replication", .short)
struct ReplicationTests {
    /// Raft paper, section 5.4.2, figure 8: an entry from an older term is not committed just
    /// because a majority stores it.
    @Test func olderTermIsNotCommittedByCounting() throws {
        var storage = MemoryLog(configuration: Configuration(voters: [1, 2, 3].map { NodeID($0) }))
        storage.append([LogEntry(1, 1), LogEntry(2, 2)])
        var replica = try DrivenReplica(storage: storage, hardState: HardState(term: Term(3)))
        replica.lead()
        replica.acknowledge(2, from: 2)
        replica.acknowledge(2, from: 3)
        #expect(replica.core.status.commit == .zero, "held by all, and yet not committed")
        replica.acknowledge(3, from: 2)
        #expect(replica.core.status.commit == LogIndex(3))
    }

    /// An append that starts before the compacted index is acknowledged without comparing its
    /// entries.
    @Test func appendBelowTheCompactedPrefixIsAnswered() throws {
        var storage = MemoryLog(configuration: Configuration(voters: [1, 2, 3].map { NodeID($0) }))
        storage.append((1...5).map { LogEntry(1, $0) })
        storage.compact(through: LogIndex(4))
        var replica = try DrivenReplica(
            storage: storage,
            hardState: HardState(term: Term(1), commit: LogIndex(5)),
            applied: LogIndex(5)
        )
        replica.receive(.append, from: 2) {
            $0.index = LogIndex(1)
            $0.logTerm = Term(1)
            $0.entries = [LogEntry(1, 2), LogEntry(1, 3)]
        }
        replica.settle()
        #expect(replica.takeSent(.appendResponse).map(\.index) == [LogIndex(5)])
        #expect(replica.core.status.lastIndex == LogIndex(5))
    }

    /// A delayed append does not truncate later entries unless it conflicts with them.
    @Test func delayedAppendDoesNotTruncateTheLog() throws {
        var replica = try DrivenReplica()
        let entries = [LogEntry(1, 1), LogEntry(1, 2), LogEntry(1, 3)]
        replica.receive(.append, from: 2, term: 1) { $0.entries = entries }
        replica.receive(.append, from: 2, term: 1) { $0.entries = [entries[0]] }
        replica.settle()
        #expect(replica.core.status.lastIndex == LogIndex(3))
    }

    @Test func appendConflictingWithCommittedEntriesIsRefused() throws {
        var replica = try DrivenReplica()
        replica.receive(.append, from: 2, term: 1) {
            $0.entries = [LogEntry(1, 1), LogEntry(1, 2)]
            $0.commit = LogIndex(2)
        }
        replica.settle()
        replica.receive(.append, from: 3, term: 2) {
            $0.index = LogIndex(1)
            $0.logTerm = Term(1)
            $0.entries = [LogEntry(2, 2)]
        }
        replica.settle()
        #expect(replica.core.storage.term(at: LogIndex(2)) == Term(1))
    }

    private func heartbeat(term: UInt64, commit: UInt64, logTerm: UInt64 = 0) -> Event {
        .received(
            Message(
                .heartbeat,
                from: NodeID(2),
                to: NodeID(1),
                term: Term(term),
                logTerm: Term(logTerm),
                commit: LogIndex(commit)
            )
        )
    }

    /// The acknowledged entry is beyond the log's end, or a deposed leader's is in its place.
    @Test(arguments: [UInt64(9), 1])
    func heartbeatRevealsALostEntry(index: UInt64) throws {
        var replica = try DrivenReplica()
        replica.receive(.append, from: 3, term: 1) { $0.entries = [LogEntry(1, 1)] }
        replica.settle()
        let refusal = replica.core.step(heartbeat(term: 2, commit: index, logTerm: 2))
        #expect(refusal == .lostEntry(LogIndex(index)))
        replica.settle()
        let responses = replica.takeSent(.heartbeatResponse)
        #expect(replica.core.status.commit == .zero && responses.isEmpty)
    }

    @Test func heartbeatOfADeposedLeaderRevealsNoLoss() throws {
        var replica = try DrivenReplica(hardState: HardState(term: Term(3)))
        let refusal = replica.core.step(heartbeat(term: 2, commit: 9))
        #expect(refusal == nil)
    }

    /// A node that gets a shard again starts empty, and may get a heartbeat for its old replica.
    @Test func heartbeatForAnEarlierReplicaRevealsNoLoss() throws {
        var replica = try DrivenReplica(voters: [])
        let refusal = replica.core.step(heartbeat(term: 2, commit: 9))
        #expect(refusal == nil && replica.core.status.commit == .zero)
    }

    @Test func messagesAndWindowsAreBounded() throws {
        var replica = try DrivenReplica {
            $0.messageBytesMax = 3 * (10 + LogEntry.overheadBytes)
            $0.inflightMessagesMax = 100
            $0.inflightBytesMax = 200
        }
        replica.lead()
        replica.acknowledge(1, from: 2)
        replica.sent = []
        for _ in 0..<100 { replica.run(.propose([[UInt8](repeating: 1, count: 10)])) }
        let appends = replica.takeSent(.append).filter { $0.to == NodeID(2) }
        #expect(appends.allSatisfy { $0.entries.count <= 3 })
        #expect(appends.flatMap(\.entries).payloadBytes == 200, "the window's bytes, no more")
        let member = try #require(replica.core.progress[NodeID(2)])
        #expect(member.isInflightFull && member.isPaused)
        // The acknowledgement brings the follower below the limit on in-flight appends. The leader
        // then sends the waiting entries, at most three per message.
        replica.acknowledge(12, from: 2)
        let more = replica.takeSent(.append).filter { $0.to == NodeID(2) }
        #expect(more.contains { $0.entries.count == 3 })
        #expect(more.allSatisfy { $0.entries.count <= 3 })
    }

    /// A follower that resumes answers many heartbeats before it answers the probe.
    @Test func unansweredProbeIsRepeatedWithoutEntries() throws {
        var replica = try DrivenReplica()
        replica.lead()
        for _ in 0..<10 {
            replica.receive(.heartbeatResponse, from: 2)
            replica.run(.propose([[1]]))
        }
        let probes = replica.takeSent(.append).filter { $0.to == NodeID(2) }
        #expect(probes.count == 10 && probes.allSatisfy { $0.entries.isEmpty })
        // The first probe was lost. The answer to an empty one is enough to go on.
        replica.acknowledge(0, from: 2)
        let appends = replica.takeSent(.append).filter { $0.to == NodeID(2) }
        #expect(appends.flatMap(\.entries).map(\.index.rawValue) == Array(1...11))
    }

    @Test func uncommittedTailIsBounded() throws {
        var replica = try DrivenReplica { $0.uncommittedBytesMax = 100 }
        replica.lead()
        let payload = [UInt8](repeating: 1, count: 60)
        #expect(replica.run(.propose([payload])) == nil)
        #expect(replica.run(.propose([payload])) == .uncommittedTailFull(bytes: 60, limit: 100))
        replica.acknowledge(2, from: 2)
        #expect(replica.run(.propose([payload])) == nil, "what is applied makes room")
        replica.acknowledge(3, from: 2)
        let large = [UInt8](repeating: 1, count: 500)
        #expect(replica.run(.propose([large])) == nil, "an empty tail takes any size")
    }

    /// The size of the entries being applied is bounded, however many are committed.
    @Test func applyBatchesAreBounded() throws {
        var replica = try DrivenReplica(voters: [1]) { $0.committedBytesMax = 200 }
        replica.run(.campaign)
        replica.core.step(.propose((0..<50).map { _ in [UInt8](repeating: 1, count: 50) }))
        replica.take()
        replica.sync()
        #expect(replica.toApply.costBytes <= 200)
        let first = try #require(replica.toApply.last?.index)
        replica.core.step(.applied(first))
        replica.take()
        #expect(replica.toApply.count == 4, "as many again")
    }

    @Test func proposalsAreForwardedAtMostOnce() throws {
        var replica = try DrivenReplica { $0.forwardsProposals = true }
        replica.receive(.heartbeat, from: 2, term: 1)
        replica.settle()
        #expect(replica.run(.propose([[1]])) == nil)
        #expect(replica.takeSent(.proposal).map(\.to) == [NodeID(2)])
        let answer = replica.receive(.proposal, from: 3, term: 0) { $0.entries = [LogEntry(0, 0)] }
        #expect(answer == .notLeader(term: Term(1), hint: NodeID(2)))
        replica.settle()
        #expect(replica.sent.isEmpty)
    }

    /// A follower that needs compacted entries gets a snapshot, but only one whose configuration
    /// includes that follower.
    @Test func snapshotConfigurationMustIncludeItsReceiver() throws {
        let voters = [1, 2, 3].map { NodeID($0) }
        var storage = MemoryLog(configuration: Configuration(voters: voters))
        storage.append([LogEntry(1, 1), LogEntry(1, 2)])
        storage.compact(through: LogIndex(2))
        storage.snapshot = Snapshot(
            id: SnapshotID(index: LogIndex(2), term: Term(1)),
            configuration: Configuration(voters: voters.dropLast())
        )
        var replica = try DrivenReplica(
            storage: storage,
            hardState: HardState(term: Term(1), commit: LogIndex(2)),
            applied: LogIndex(2)
        )
        replica.lead()
        for peer: UInt64 in [2, 3] {
            replica.receive(.appendResponse, from: peer) {
                $0.index = LogIndex(2)
                $0.reject = true
            }
        }
        let taken = replica.core.takeEffects()
        let effects = try #require(taken)
        #expect(effects.messages.filter { $0.kind == .snapshot }.map(\.to) == [NodeID(2)])
        #expect(effects.wantsSnapshot, "for node 3, which this one does not know")
    }
}
