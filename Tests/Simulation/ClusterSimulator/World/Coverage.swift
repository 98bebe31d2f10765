/// A fault or a rare code path that a run can hit. A long run must hit all of them, or its coverage
/// is incomplete.
package enum Encounter: String, CaseIterable, Sendable {
    // Injected faults.
    case crashOfProcess = "process killed"
    case gracefulStop = "process stopped gracefully"
    case powerCut = "power cut"
    case powerCutDuringInstall = "power cut while a snapshot is installed"
    case powerCutDuringWrite = "power cut in the midst of a disk operation"
    case tornWrite = "unsynced write torn"
    case lostWrite = "unsynced write lost"
    case failedSync = "sync failed"
    case diskFull = "disk full"
    case diskStall = "disk stalled"
    case flippedBit = "bit of the log flipped"
    case diskRolledBack = "disk rolled back to a snapshot"
    case droppedMessage = "message dropped"
    case duplicatedMessage = "message repeated"
    case delayedMessage = "message delayed long"
    case oneWayCut = "link cut one way"
    case linkCut = "link cut both ways"
    case partition = "nodes partitioned"
    case cutAlongChange = "members who go cut off from those who come"
    case leaderCut = "leader cut off from its peers, not from clients"
    case lateTimers = "timers late"
    case slowMachine = "machine slower than the others"
    case clockDrift = "clock drifts"
    case clockJumpBack = "clock jumped back"
    case clockJumpForward = "clock jumped forward"
    case allDown = "all nodes down at once"
    case pause = "process paused"
    case crashDuringMerge = "crash between the steps of a merge or undo"
    // Rare code paths.
    case electionLost = "candidate without success"
    case leaderChanged = "leader changed"
    case steppedDown = "leader stepped down"
    case conflictTruncated = "conflicting entries replaced"
    case tornTailCut = "torn tail of the log cut"
    case segmentRetired = "log segment retired"
    case recoveredBehind = "store recovered behind the log"
    case checkpointCompacted = "log compacted behind a checkpoint"
    case snapshotMade = "snapshot made"
    case snapshotSendFailed = "snapshot lost on its way"
    case snapshotInstalled = "snapshot installed"
    case installationResumed = "installation resumed after a crash"
    case jointEntered = "joint configuration entered"
    case memberReplaced = "member replaced"
    case shardGivenAway = "shard given away by a node that stays"
    case lostNodeReplaced = "lost node replaced by a new one"
    case leadershipTransferred = "leadership handed over"
    case leadershipGivenBack = "leadership given back to who is to lead"
    case wrongClockGaveUp = "leader with a wrong clock gave up"
    case openTransactionGrew = "batch joined an open transaction"
    case answeredFromMemory = "command answered from memory"
    case readFromMemory = "case read from memory"
    case crashedBeforeRow = "crash between an answer and its row"
    case fullDiskGaveWay = "leader with a full disk gave way"
    case proposalRefused = "proposal refused for overload"
    case outcomeUnknown = "proposal with unknown outcome"
    case retriedByKey = "command retried under its key"
    case keyReuseRefused = "key with other content refused"
    case mailKnown = "mail that came again"
    case mailSent = "answer taken by the relay"
    case mailPostponed = "answer to be tried again"
    case mailRefused = "answer refused by the relay"
    case chatReplySeen = "chat reply seen in time"
    case chatRepliesEmailed = "unseen chat replies emailed"
    case triggersRan = "triggers ran on a change or on time"
    case scheduledReplySent = "scheduled reply sent"
    case scheduledReplyHeld = "scheduled reply stopped by a message"
    case merged = "case merged into another"
    case mergeOvertaken = "merge begun again, as its case had changed"
    case mergeUndone = "merge undone"
    case commentPassedOn = "comment passed on from a merged case"
    case caseDeleted = "case deleted"
    case assigneeLeft = "shard notified of a removed assignee"
    case readServed = "linearizable read served"
    case readElsewhere = "linearizable read served by a follower"
    case readStale = "read of one store alone"
    case readFailed = "linearizable read failed"
    case closedByTimer = "case closed by timer"
    case resumedByTimer = "case resumed by timer"
    case customerReminded = "customer reminded of a question"
    case silenceEnded = "question that nobody answered"
    case archived = "case archived at night"
    case caseOffered = "case offered to somebody"
    case offerEnded = "offer that nobody accepted"
    case assigneeAbsent = "case taken from an assignee who was not there"
    case capacityReserved = "capacity reserved for a case"
    case coordinatorChanged = "coordinator failed over"
    case epochFenced = "stale coordinator refused"
    case corruptionRefused = "damaged log refused"
    case rollbackRefused = "node with a rolled-back disk stopped"
}

/// Counts how often each fault and rare code path was hit.
package struct Coverage: Codable, Sendable {
    private var counts = [UInt64](repeating: 0, count: Encounter.allCases.count)

    package init() {}

    package subscript(encounter: Encounter) -> UInt64 {
        get { counts[Self.index(encounter)] }
        set { counts[Self.index(encounter)] = newValue }
    }

    /// The faults and code paths that were never hit.
    package var missing: [Encounter] { Encounter.allCases.filter { self[$0] == 0 } }

    /// Adds the counts of another run.
    package mutating func add(_ other: Coverage) {
        for index in counts.indices { counts[index] += other.counts[index] }
    }

    private static let indexes: [Encounter: Int] = Dictionary(
        uniqueKeysWithValues: Encounter.allCases.enumerated().map { ($1, $0) }
    )

    private static func index(_ encounter: Encounter) -> Int { indexes[encounter] ?? 0 }
}
