import Primitives
import RaftCore
import TestTraits
import Testing

@testable import ReplicaDriver
@testable import ShardRuntime

@Suite(.short) struct ApplyQueueTests {
    private func entries(
        _ range: ClosedRange<UInt64>,
        bytes: Int = 10,
        isAwaited: Bool = false
    ) -> [DeliveredEntry] {
        range.map { index in
            DeliveredEntry(
                entry: LogEntry(
                    term: Term(1),
                    index: LogIndex(index),
                    payload: [UInt8](repeating: 0, count: bytes)
                ),
                ticket: isAwaited ? .change { _ in } : nil
            )
        }
    }

    @Test func followerBatchesEntriesBeforeApplying() {
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...3))
        let send1 = queue.mustSchedule()
        #expect(!send1)
        for _ in 1..<ApplyQueue.deferredTicksMax {
            queue.tick()
            let send2 = queue.mustSchedule()
            #expect(!send2)
        }
        queue.add(entries(4...4))
        queue.tick()
        let send3 = queue.mustSchedule()
        #expect(send3)
        // A task is already scheduled, so no second one is needed.
        let send4 = queue.mustSchedule()
        #expect(!send4)
        #expect(queue.takeAll().map(\.entry.index.rawValue) == [1, 2, 3, 4])
        _ = queue.takeOpen()
        // After the queue is emptied, a new entry's waiting time starts from zero.
        queue.add(entries(5...5))
        queue.tick()
        let send5 = queue.mustSchedule()
        #expect(!send5)
        #expect(queue.ticks == 1)
    }

    /// A read causes deferred entries to be applied if they have waited for at least
    /// `staleTicksMax` ticks, so that later reads see them.
    @Test func readTriggersApplyOfOldDeferredEntries() {
        let old = ApplyQueue.staleTicksMax
        var gathering = ApplyQueue(mayDefer: true)
        gathering.applyPromptly(olderThan: old)
        gathering.add(entries(1...3))
        for tick in 0...old {
            gathering.applyPromptly(olderThan: old)
            let isSent = gathering.mustSchedule()
            #expect(isSent == (tick == old))
            gathering.tick()
        }
        var leading = ApplyQueue(mayDefer: true)
        leading.leads = true
        leading.add(entries(1...3))
        leading.applied(leading.takeAll())
        leading.applyPromptly(olderThan: old)
        #expect(!leading.mustCommit(isCommitWanted: false))
        for _ in 0..<old { leading.tick() }
        leading.applyPromptly(olderThan: old)
        #expect(leading.mustCommit(isCommitWanted: false))
        // `applyPromptly` does not affect entries that are added after the call.
        var later = ApplyQueue(mayDefer: true)
        later.add(entries(1...2))
        later.applyPromptly(olderThan: 0)
        _ = later.takeAll()
        later.add(entries(3...3))
        let isSent = later.mustSchedule()
        #expect(!isSent)
    }

    /// `ticks` measures how long entries have been waiting. It keeps growing until the store has
    /// committed them and readers can see them.
    @Test func entriesAgeUntilReadersSeeThem() {
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...2))
        for _ in 0..<7 { queue.tick() }
        let batch = queue.takeAll()
        #expect(queue.ticks == 7)
        queue.tick()
        queue.add(entries(3...3))
        #expect(queue.ticks == 8)
        queue.applied(batch)
        #expect(queue.ticks == 8)
        // Putting entries back after a disk-full error does not reset their age.
        queue.putBack([])
        queue.tick()
        #expect(queue.ticks == 9)
        queue.applied(queue.takeAll())
        #expect(queue.ticks == 9)
        queue.add(entries(4...4))
        _ = queue.takeOpen()
        #expect(queue.ticks == 0)
        queue.tick()
        #expect(queue.ticks == 1)
    }

    /// A membership change is applied immediately, because the replica can't campaign until then.
    @Test func membershipChangeIsAppliedImmediately() {
        var change = entries(1...1)[0]
        change.entry.configuration = Configuration(voters: [NodeID(1)]).encodedBytes
        var queue = ApplyQueue(mayDefer: true)
        queue.add([change] + entries(2...3))
        let isSent = queue.mustSchedule()
        #expect(isSent)
        _ = queue.takeAll()
        queue.add(entries(4...4))
        let isSentAgain = queue.mustSchedule()
        #expect(!isSentAgain)
    }

    /// A large backlog is applied in chunks, so that other shards can use the thread in between.
    /// All chunks are committed together, even if a reader is waiting.
    @Test(arguments: [false, true])
    func largeBacklogIsAppliedInChunks(isAwaited: Bool) {
        let part = ApplyQueue.takenMax
        let last = UInt64(2 * part + 5)
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...last))
        if isAwaited {
            queue.applyPromptly(olderThan: 0)
        } else {
            for _ in 0..<ApplyQueue.deferredTicksMax { queue.tick() }
        }
        var sizes: [Int] = []
        var commits: [Bool] = []
        var isSent = queue.mustSchedule()
        while isSent, sizes.count < 4 {
            let taken = queue.takeSome()
            // No second task is scheduled while this one runs.
            queue.tick()
            let isSentTwice = queue.mustSchedule()
            #expect(!isSentTwice)
            sizes.append(taken.count)
            queue.applied(taken)
            commits.append(queue.mustCommit(isCommitWanted: false))
            if commits.last == true {
                #expect(queue.takeOpen().entries.map(\.entry.index.rawValue) == Array(1...last))
            }
            isSent = queue.taskEnded(isCommitWanted: false)
        }
        #expect(sizes == [part, part, 5])
        #expect(commits == [false, false, true])
    }

    @Test func aNewLeaderAppliesWhatItHadDeferredInOneTurn() {
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...UInt64(ApplyQueue.deferredEntriesMax + 1)))
        queue.leads = true
        #expect(queue.takeSome().count == ApplyQueue.deferredEntriesMax)
    }

    /// No apply task is scheduled for a replica that is being removed, because its store is about
    /// to be deleted.
    @Test func noTaskIsScheduledForARetiredReplica() {
        let part = ApplyQueue.takenMax
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...UInt64(2 * part)))
        queue.applyPromptly(olderThan: 0)
        let isSent = queue.mustSchedule()
        queue.applied(queue.takeSome())
        queue.isRetired = true
        let isSentAgain = queue.taskEnded(isCommitWanted: true)
        #expect(isSent && !isSentAgain)
    }

    /// While the disk is full, no task is scheduled until the next retry. The retry commits
    /// immediately to find out whether there is space.
    @Test func fullDiskSchedulesNoTaskUntilTheNextRetry() {
        var queue = ApplyQueue(mayDefer: true)
        queue.leads = true
        queue.add(entries(1...3))
        let isSent = queue.mustSchedule()
        let batch = queue.takeSome()
        queue.putBack(batch)
        queue.isFull = true
        queue.add(entries(4...4))
        queue.tick()
        queue.applyPromptly(olderThan: 0)
        let isSentAgain = queue.mustSchedule(isCommitWanted: true)
        #expect(isSent && !isSentAgain)
        queue.applied(queue.takeSome())
        #expect(queue.mustCommit(isCommitWanted: false))
    }

    @Test func entryOrByteLimitTriggersApply() {
        var many = ApplyQueue(mayDefer: true)
        let most = UInt64(ApplyQueue.deferredEntriesMax)
        many.add(entries(1...most - 1))
        let send6 = many.mustSchedule()
        #expect(!send6)
        many.add(entries(most...most))
        let send7 = many.mustSchedule()
        #expect(send7)
        var large = ApplyQueue(mayDefer: true)
        large.add(entries(1...1, bytes: ApplyQueue.deferredBytesMax))
        let send8 = large.mustSchedule()
        #expect(send8)
    }

    @Test func leaderCommitsItsTransactionOnlyWhenNeeded() {
        typealias Queue = ApplyQueue
        func opened(_ count: UInt64 = 3, bytes: Int = 10) -> Queue {
            var queue = Queue(mayDefer: true)
            queue.leads = true
            queue.applied(entries(1...count, bytes: bytes, isAwaited: true))
            return queue
        }
        var queue = opened()
        #expect(!queue.mustCommit(isCommitWanted: false))
        #expect(queue.mustCommit(isCommitWanted: true))
        queue.applyPromptly(through: .zero)
        #expect(!queue.mustCommit(isCommitWanted: false))
        queue.applyPromptly(through: LogIndex(1))
        #expect(queue.mustCommit(isCommitWanted: false), "somebody reads")
        var watched = Queue(mayDefer: true)
        watched.add(entries(1...1))
        let first = watched.mustSchedule()
        let second = watched.mustSchedule(isCommitWanted: true)
        #expect(!first && second, "somebody watches a follower")
        var old = opened()
        for _ in 0..<Queue.deferredTicksMax { old.tick() }
        #expect(old.ticks == Queue.deferredTicksMax && old.mustCommit(isCommitWanted: false))
        let send = old.mustSchedule()
        #expect(send)
        #expect(opened(UInt64(Queue.deferredEntriesMax)).mustCommit(isCommitWanted: false))
        #expect(opened(1, bytes: Queue.deferredBytesMax).mustCommit(isCommitWanted: false))
        #expect(opened(1, bytes: 0).mustCommit(isCommitWanted: false), "a leader's first entry")
        var narrow = Queue(mayDefer: true, inFlightMax: 8)
        narrow.leads = true
        narrow.applied(entries(1...1, isAwaited: true))
        #expect(!narrow.mustCommit(isCommitWanted: false))
        narrow.applied(entries(2...2, isAwaited: true))
        #expect(narrow.mustCommit(isCommitWanted: false), "they count as in flight")
        var follower = opened()
        follower.leads = false
        #expect(follower.mustCommit(isCommitWanted: false))
        let open = follower.takeOpen()
        #expect(open.tickets == 3 && open.entries.allSatisfy { $0.ticket == nil })
        #expect(!follower.mustCommit(isCommitWanted: true), "nothing is open")
    }

    @Test func entriesInMemoryNeitherOvertakeOthersNorOutrunTheStore() {
        var queue = ApplyQueue(mayDefer: true, inFlightMax: 8)
        #expect(queue.mayApplyInMemory)
        queue.add(entries(1...1, isAwaited: true))
        #expect(!queue.mayApplyInMemory, "an earlier entry waits")
        let batch = queue.takeSome()
        #expect(!queue.mayApplyInMemory, "an earlier entry is being applied")
        queue.applied(batch)
        #expect(queue.mayApplyInMemory)
        queue.applied(entries(2...4, isAwaited: true))
        #expect(!queue.mayApplyInMemory, "the store is a transaction behind")
    }

    @Test func entriesAppliedDuringACommitBeginTheNextTransaction() {
        var queue = ApplyQueue(mayDefer: true)
        queue.leads = true
        queue.applied(entries(1...5, isAwaited: true))
        queue.applyPromptly(through: LogIndex(4))
        let first = queue.takeOpen(through: LogIndex(3))
        #expect((first.entries.count, first.tickets, first.bytes) == (3, 3, 30))
        #expect(queue.mustCommit(isCommitWanted: false), "the reader still waits")
        let second = queue.takeOpen(through: LogIndex(5))
        #expect((second.entries.count, second.tickets, second.bytes) == (2, 2, 20))
    }

    @Test func rolledBackEntriesAreReappliedAndCountedOnce() {
        var queue = ApplyQueue(mayDefer: true)
        queue.leads = true
        queue.applied(entries(1...2, isAwaited: true))
        queue.putBack(entries(3...3, isAwaited: true))
        let again = queue.takeAll()
        #expect(again.map(\.entry.index.rawValue) == [1, 2, 3])
        #expect(again.map { $0.ticket != nil } == [false, false, true])
        queue.applied(again)
        #expect(queue.takeOpen().tickets == 3)
    }

    @Test func awaitedEntriesAreAppliedImmediately() {
        // Entries are applied at once if a read waits for them. The read for index 2 starts before
        // that entry is queued, and the read for index 3 afterwards.
        var asked = ApplyQueue(mayDefer: true)
        asked.applyPromptly(through: LogIndex(2))
        asked.add(entries(1...1))
        let send9 = asked.mustSchedule()
        #expect(send9)
        _ = asked.takeAll()
        asked.add(entries(2...2))
        let send10 = asked.mustSchedule()
        #expect(send10)
        _ = asked.takeAll()
        asked.add(entries(3...3))
        let send11 = asked.mustSchedule()
        #expect(!send11)
        asked.applyPromptly(through: LogIndex(3))
        let send12 = asked.mustSchedule()
        #expect(send12)

        var leader = ApplyQueue(mayDefer: true)
        leader.add(entries(1...1))
        let send13 = leader.mustSchedule()
        #expect(!send13)
        leader.leads = true
        let send14 = leader.mustSchedule()
        #expect(send14)

        var ticket = ApplyQueue(mayDefer: true)
        ticket.add(entries(1...1, isAwaited: true))
        let send15 = ticket.mustSchedule()
        #expect(send15)

        var system = ApplyQueue(mayDefer: false)
        system.add(entries(1...1))
        let send16 = system.mustSchedule()
        #expect(send16)
    }

    @Test func requeuedEntriesPrecedeNewOnes() {
        var queue = ApplyQueue(mayDefer: true)
        queue.add(entries(1...2, bytes: ApplyQueue.deferredBytesMax))
        let send17 = queue.mustSchedule()
        #expect(send17)
        let batch = queue.takeAll()
        queue.add(entries(3...3))
        queue.putBack(batch)
        let send18 = queue.mustSchedule()
        #expect(!send18, "whoever put it back comes again")
        #expect(queue.takeAll().map(\.entry.index.rawValue) == [1, 2, 3])
    }
}
