import Primitives
import RaftCore
import ReplicaDriver
import TestTraits
import Testing

/// Tests membership changes, snapshots and log retention on a single driver.
@Suite(.short) struct MembershipTests {
    private func addLearner(_ id: UInt64) -> ConfigurationChange {
        ConfigurationChange(transition: .single, steps: [.init(.addLearner, NodeID(id))])
    }

    /// Makes a node acknowledge the whole log of a leader in term 1.
    private func acknowledge(_ replica: inout DrivenDriver, from node: UInt64 = 2) {
        let last = replica.driver.status.lastIndex.rawValue
        replica.receive(.appendResponse, from: node, term: 1, index: last)
        replica.settle()
    }

    @Test func changeIsStoredWithItsResultingConfiguration() throws {
        var replica = try DrivenDriver.leadingAlone()
        replica.driver.propose(addLearner(2), ticket: Ticket(1))
        replica.settle()
        #expect(replica.outcome(1) == [.applied(LogIndex(2))])
        let kept = replica.ports.configurations
        #expect(
            kept == [LogIndex(2): Configuration(voters: [NodeID(1)], learners: [NodeID(2)])]
        )
        #expect(replica.driver.status.configuration == kept[LogIndex(2)])
    }

    @Test func invalidChangeIsRefused() throws {
        var replica = try DrivenDriver()
        replica.driver.propose(addLearner(2), ticket: Ticket(1))
        #expect(replica.outcome(1) == [.failed(.notLeader(leader: nil))])
        replica.driver.campaign()
        replica.settle()
        replica.driver.propose(.leaveJoint, ticket: Ticket(2))
        guard case .failed(.unfitChange) = replica.outcome(2).first else {
            throw ReplicaFailure.stopping
        }
        replica.driver.propose(addLearner(2), ticket: Ticket(3))
        replica.driver.propose(addLearner(3), ticket: Ticket(4))
        replica.settle()
        #expect(replica.outcome(3).count == 1 && replica.outcome(4).count == 1)
        guard case .failed(.unfitChange) = replica.outcome(4).first else {
            throw ReplicaFailure.stopping
        }
    }

    @Test func newLearnerGetsASnapshotInsteadOfTheWholeLog() throws {
        var replica = try DrivenDriver.leadingAlone()
        for ticket in 1...4 { replica.propose(ticket) }
        replica.settle()
        replica.driver.propose(addLearner(2), ticket: Ticket(5))
        replica.settle()
        // The new learner has an empty log, so it rejects the first append and needs a snapshot.
        let probed = replica.driver.status.progress[1].progress.next.previous
        replica.receive(.appendResponse, from: 2, term: 1, index: probed.rawValue, reject: true)
        #expect(replica.ports.copiesWanted == 1)
        #expect(replica.ports.sent.allSatisfy { $0.kind != .append || $0.index > .zero })

        var newcomer = try DrivenDriver(voters: [])
        newcomer.driver.receive(
            Message(
                .append,
                from: NodeID(2),
                to: NodeID(1),
                term: Term(1),
                entries: [LogEntry(term: Term(1), index: LogIndex(1))]
            )
        )
        newcomer.settle()
        #expect(newcomer.driver.status.lastIndex == .zero)
    }

    /// Returns the leader of a group of three voters. The leader has compacted its log and knows
    /// that node 3 has no entries.
    private func leaderWithSomebodyBehind(
        _ change: (inout DriverLimits) -> Void = { _ in }
    ) throws -> DrivenDriver {
        var replica = try DrivenDriver(voters: [1, 2, 3]) { limits in
            limits.cachedBytesMax = 0
            limits.snapshotUnusedTicks = 5
            limits.snapshotRetryTicks = 2
            change(&limits)
        }
        replica.leadThree()
        for ticket in 1...20 { replica.propose(ticket) }
        replica.settle()
        acknowledge(&replica)
        _ = replica.driver.compact(through: LogIndex(21), releasing: true)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        replica.reject(from: 3, term: 1)
        return replica
    }

    @Test func snapshotIsCreatedSentAndDroppedOnce() throws {
        var replica = try leaderWithSomebodyBehind()
        #expect(replica.ports.copiesWanted == 1)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.copiesWanted == 1, "one at a time")
        let id = SnapshotID(index: LogIndex(21), term: Term(1))
        let configuration = replica.driver.status.configuration
        replica.driver.snapshotMade(id, configuration: configuration)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        let sent = try #require(replica.ports.snapshotsSent.first)
        #expect(sent.to == NodeID(3) && sent.snapshot?.id == id)
        for _ in 0..<10 { replica.driver.tick() }
        replica.driver.flush()
        #expect(replica.ports.dropped.isEmpty, "not while it is sent")
        replica.driver.snapshotSent(id, to: NodeID(3), arrived: true)
        replica.receive(.appendResponse, from: 3, term: 1, index: 21)
        for _ in 0..<10 { replica.driver.tick() }
        replica.driver.flush()
        #expect(replica.ports.dropped == [id])
        #expect(replica.ports.snapshotsSent.count == 1)
    }

    @Test func undeliveredSnapshotIsResentAfterADelay() throws {
        var replica = try leaderWithSomebodyBehind()
        let id = SnapshotID(index: LogIndex(21), term: Term(1))
        let configuration = replica.driver.status.configuration
        replica.driver.snapshotMade(id, configuration: configuration)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.snapshotsSent.count == 1)
        replica.driver.snapshotSent(id, to: NodeID(3), arrived: false)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.snapshotsSent.count == 1, "not at once")
        for _ in 0..<2 { replica.driver.tick() }
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.snapshotsSent.count == 2)
    }

    @Test func failedSnapshotCreationIsRetriedAfterADelay() throws {
        var replica = try leaderWithSomebodyBehind()
        let configuration = replica.driver.status.configuration
        replica.driver.snapshotMade(nil, configuration: configuration)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.copiesWanted == 1)
        replica.driver.tick()
        replica.driver.tick()
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.copiesWanted == 2)
    }

    @Test func evictedEntriesAreKeptAndLoadedUntilTheFollowerHasThem() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3]) { $0.cachedBytesMax = 0 }
        replica.leadThree()
        for ticket in 1...20 { replica.propose(ticket) }
        replica.settle()
        acknowledge(&replica)
        #expect(replica.driver.compact(through: LogIndex(21)) == .zero, "node 3 is silent")
        #expect(replica.driver.log.entries.isEmpty)
        replica.receive(.appendResponse, from: 3, term: 1, index: 14)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(replica.ports.loads.map(\.indexes) == [LogIndex(15)...LogIndex(21)])
        #expect(replica.driver.compact(through: LogIndex(21)) == LogIndex(14))
        let page = Array(replica.ports.store[14..<17])
        replica.driver.loaded(page, for: NodeID(3))
        replica.driver.flush()
        #expect(replica.ports.sent.last?.entries == page && replica.ports.loads.count == 1)
        replica.receive(.appendResponse, from: 3, term: 1, index: 17)
        #expect(replica.ports.loads.last?.indexes.lowerBound == LogIndex(18))
        #expect(replica.ports.copiesWanted == 0)
    }

    /// A member that the log has passed needs no entries, except those after its snapshot.
    @Test func logIsKeptForAPassedMemberOnlyAfterItsSnapshot() throws {
        var replica = try leaderWithSomebodyBehind()
        func write() -> LogIndex {
            for ticket in 21...30 { replica.propose(ticket) }
            replica.settle()
            acknowledge(&replica)
            return replica.driver.compact(through: replica.driver.appliedIndex)
        }
        let id = SnapshotID(index: LogIndex(21), term: Term(1))
        #expect(write() == id.index, "while it is created")
        replica.driver.snapshotMade(id, configuration: replica.driver.status.configuration)
        replica.receive(.heartbeatResponse, from: 3, term: 1)
        #expect(write() == id.index, "while it is sent")
        var arrived = replica
        arrived.driver.snapshotSent(id, to: NodeID(3), arrived: true)
        #expect(arrived.driver.compact(through: LogIndex(41)) == id.index, "while it is installed")
        replica.driver.snapshotSent(id, to: NodeID(3), arrived: false)
        for _ in 0..<5 { replica.driver.tick() }
        #expect(write() == LogIndex(51))
    }

    @Test func followerFarAheadOfItsStoreStopsAcknowledging() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3])
        for index in UInt64(1)...3 {
            let payload = [UInt8](repeating: 0, count: 3 << 20)
            var append = Message(.append, from: NodeID(2), to: NodeID(1), term: Term(1))
            (append.index, append.commit) = (LogIndex(index - 1), LogIndex(9))
            append.logTerm = Term(min(1, index - 1))
            append.entries = [LogEntry(term: Term(1), index: LogIndex(index), payload: payload)]
            replica.driver.receive(append)
            replica.driver.flush()
            while replica.persist() {}
        }
        #expect(replica.ports.sent.map(\.index) == [LogIndex(1)])
        replica.settle()
        replica.receive(.append, from: 2, term: 1)
        #expect(replica.ports.sent.last?.index == LogIndex(3))
    }

    /// Goal: a second attempt to transfer leadership picks a different voter.
    @Test func leadershipTransferRotatesItsTarget() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3])
        replica.leadThree()
        replica.receive(.appendResponse, from: 3, term: 1, index: 1)
        var asked: [NodeID] = []
        for _ in 0..<4 {
            replica.driver.handOver()
            asked.append(replica.driver.status.transferee)
            // The transfer fails, and the leader accepts proposals again after an election timeout.
            for _ in 0..<20 { replica.driver.tick() }
            #expect(replica.driver.status.transferee == .none)
        }
        #expect(Set(asked) == [NodeID(2), NodeID(3)], "\(asked)")
    }

    /// `handOver` returns false if no follower is known to be active, so that the caller can retry
    /// soon. This happens right after each quorum check, which resets the followers' activity
    /// flags.
    ///
    /// Regression test: a leader with a full disk once tried to transfer leadership only at those
    /// moments, and so never succeeded.
    @Test func handOverReturnsFalseWithoutAnActiveFollower() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3], checksQuorum: true)
        replica.leadThree()
        replica.receive(.heartbeatResponse, from: 2, term: 1)
        let first = replica.driver.handOver()
        while replica.driver.status.transferee != .none { replica.driver.tick() }
        let tooEarly = replica.driver.handOver()
        replica.receive(.heartbeatResponse, from: 2, term: 1)
        let second = replica.driver.handOver()
        #expect([first, tooEarly, second] == [true, false, true])
        #expect(replica.driver.leads && replica.driver.status.transferee == NodeID(2))
    }

    @Test func stalledDiskTriggersLeadershipTransfer() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3]) { $0.stalledWriteTicks = 5 }
        replica.leadThree()
        replica.receive(.heartbeatResponse, from: 2, term: 1)
        replica.propose(1)
        replica.driver.flush()
        for _ in 0..<4 { replica.driver.tick() }
        replica.driver.flush()
        let last = replica.driver.status.lastIndex.rawValue
        replica.receive(.appendResponse, from: 2, term: 1, index: last)
        #expect(!replica.ports.sent.contains { $0.kind == .timeoutNow })
        replica.driver.tick()
        replica.driver.flush()
        #expect(replica.ports.sent.contains { $0.kind == .timeoutNow && $0.to == NodeID(2) })
        replica.propose(2)
        replica.driver.flush()
        #expect(replica.outcome(2) == [.failed(.notLeader(leader: NodeID(2)))])
    }

    @Test func readIndexAndWaitUntilAppliedAreIndependent() throws {
        var replica = try DrivenDriver.leadingAlone()
        replica.propose(1)
        replica.driver.flush()
        replica.persist()  // The entry is now committed but not yet applied.
        replica.driver.readIndex(ticket: Ticket(2))
        replica.driver.waitUntilApplied(LogIndex(2), ticket: Ticket(3))
        replica.driver.waitUntilApplied(LogIndex(1), ticket: Ticket(4))
        replica.driver.waitUntilApplied(LogIndex(9), ticket: Ticket(5))
        replica.driver.flush()
        #expect(replica.outcome(2) == [.index(LogIndex(2))])
        #expect(replica.outcome(3).isEmpty && replica.outcome(4) == [.readable])
        replica.apply()
        #expect(replica.outcome(3) == [.readable] && replica.outcome(5).isEmpty)
        replica.driver.stop()
        #expect(replica.outcome(5) == [.failed(.stopping)])
    }

    @Test func snapshotIsInstalledBeforeItIsAcknowledged() throws {
        var replica = try DrivenDriver(voters: [1, 2, 3])
        let id = SnapshotID(index: LogIndex(30), term: Term(4))
        let three = replica.driver.status.configuration
        let message = Message(
            .snapshot,
            from: NodeID(2),
            to: NodeID(1),
            term: Term(5),
            snapshot: Snapshot(id: id, configuration: three)
        )
        replica.driver.waitUntilApplied(LogIndex(30), ticket: Ticket(1))
        let isTaken = replica.driver.receiveSnapshot(message)
        let isTakenAgain = replica.driver.receiveSnapshot(message)
        #expect(isTaken && !isTakenAgain, "one at a time")
        replica.driver.flush()
        #expect(replica.ports.writes.first?.snapshot?.id == id)
        #expect(!replica.ports.sent.contains { $0.kind == .appendResponse })
        #expect(replica.outcome(1).isEmpty)
        replica.settle()
        let answer = replica.ports.sent.last { $0.kind == .appendResponse }
        #expect(answer?.index == LogIndex(30))
        #expect(replica.outcome(1) == [.readable])
        #expect(replica.driver.appliedIndex == LogIndex(30))
        // A duplicate of the snapshot is rejected.
        let isOfUse = replica.driver.receiveSnapshot(message)
        #expect(!isOfUse)
    }
}

extension DrivenDriver {
    /// Makes a follower with an empty log reject the last append sent to it.
    mutating func reject(from node: UInt64, term: UInt64) {
        let last = ports.sent.last { $0.to == NodeID(node) && $0.kind == .append }
        let index = last?.index.rawValue ?? 0
        receive(.appendResponse, from: node, term: term, index: index, reject: true)
    }
}
