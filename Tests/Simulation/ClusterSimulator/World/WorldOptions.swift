import CaseModel
import Primitives
import RaftCore
import ReplicaDriver
import ReplicationLog

/// The sizes, rates and faults of one simulation, derived from its seed. Times are in microseconds.
///
/// Each simulation gets a subset of the faults, and some limits small enough to be reached. Always
/// enabling everything would hide the effects of individual faults.
package struct WorldOptions: Sendable {
    /// The seed that determines the whole simulation.
    package internal(set) var seed: UInt64
    var nodes = 3
    var shards = 2
    var clients = 4
    /// How long clients act and faults happen.
    var busyTime: Int64 = 30_000_000
    /// How long the cluster may take to recover after the faults stop.
    var healTime: Int64 = 120_000_000

    // Sizes.
    var segmentBytes = 64 << 10
    var checkpointEntries: UInt64 = 200
    var checkpointTicks: Int64 = 50
    var inflightMessagesMax = 256
    var messageBytesMax: UInt64 = 1 << 20
    var inflightBytesMax: UInt64 = 16 << 20
    var committedBytesMax: UInt64 = 4 << 20
    var uncommittedBytesMax: UInt64 = 64 << 20
    var proposalsMax = 4_096
    /// How often the replicas' stores are compared by checksum, in log entries.
    var checksumEntries: UInt64 = 64
    /// How much of the already checkpointed log is kept for lagging followers, on a node's disk and
    /// in a replica's memory.
    var retainedBytes = 1 << 20
    var cachedBytesMax = 64 << 20
    var electionTicks = 16
    var heartbeatTicks = 4

    // Times.
    var tick: Int64 = 25_000
    var thinkTime: Int64 = 40_000
    /// How long a client waits for a response before it retries, possibly on another node.
    var attemptTime: ClosedRange<Int64> = 300_000...1_500_000
    /// The possible percentages of reads among a client's operations. Each client picks one value.
    var readPercents = [32]
    /// The percentage of reads sent to a random node instead of the leader.
    var readAnywherePercent = 40
    /// The percentage of completed commands that are followed immediately by a read, possibly on
    /// another node.
    var readBackPercent = 0
    /// Whether each initial node has a client that only reads, continuously.
    var hasWatchers = false
    /// How many of the newest cases clients deal with.
    var hotCases = 6
    var syncTime: ClosedRange<Int64> = 100...3_000
    var applyTime: ClosedRange<Int64> = 100...2_000
    /// The delay before a replica learns that a checkpoint has finished. Entries are applied in the
    /// meantime.
    var checkpointTime: ClosedRange<Int64> = 100...5_000
    var reopenWindow = TimeSpan(milliseconds: 4_000)
    var nightSeconds: Int64 = 5

    // Faults. Network rates are per thousand messages. Intervals are the mean time between faults
    // in microseconds, where 0 means never.
    var network = NetworkOptions()
    var crashEvery: Int64 = 0
    /// Whether mid-write power cuts always hit a `.log` file, instead of a random disk operation.
    var cutsLogWrites = false
    var allDownEvery: Int64 = 0
    var pauseEvery: Int64 = 0
    /// Whether a long pause loses the node's messages, so that a deposed leader resumes without the
    /// news. Otherwise they wait for it.
    var pausesBreakLinks = false
    var partitionEvery: Int64 = 0
    var stallEvery: Int64 = 0
    var fullEvery: Int64 = 0
    var fullTime: ClosedRange<Int64> = 500_000...4_000_000
    /// The free space left when a disk-full fault starts.
    var fullBytesLeft: ClosedRange<Int64> = 0...60_000
    /// The percentage of disk-full faults that target a leader.
    var fullLeaderPercent = 0
    var failedSyncEvery: Int64 = 0
    var clockEvery: Int64 = 0
    /// If true, the only faults are one node's wrong clock and restarts of that node. This lets the
    /// simulator check that the wrong time is never used and that the node detects the error
    /// promptly.
    var hasWrongClockAlone = false
    var driftMax: Double = 0
    /// The possible multipliers for a node's tick interval. A slow node takes longer to notice that
    /// it is isolated.
    var tickFactors: [Double] = [1]
    /// The multiplier for the duration of disk and store operations on one initial node.
    var slowMachineFactor = 1.0
    /// The percentage of partitions that cut a leader off from its peers but not from its clients.
    var leaderCutPercent = 0
    var flipsBit = false
    /// Whether one node's disk is rolled back to a snapshot. Such a world has no other faults,
    /// because a rollback and a second failure together can lose a write.
    var rollsDiskBack = false
    /// Whether an agent who owns cases is removed from the directory.
    var assigneeLeaves = false
    /// Whether staff replies are sent by email.
    var sendsMail = false
    /// Whether clients also chat and schedule replies. No world that gives cases out does, because
    /// their offers would take capacity that `TimerCheck` does not count.
    var hasChats = false
    /// The percentage of operations on cases that are merged. It is 0 in a world that gives cases out,
    /// for the same reason.
    var mergePercent = 0
    var hasMerges: Bool { mergePercent > 0 }
    /// Changes each step of a merge, given its case. Tests plant faults with it.
    var plantedFault: (@Sendable (CaseCommand, CaseRecord) -> CaseCommand)?
    /// Whether agents are offered cases, claim some themselves, and finish them.
    var givesCasesOut = false
    /// The mean interval between membership changes or leadership transfers.
    var changeEvery: Int64 = 0
    /// If true, each `changeEvery` event just moves the coordinator, by transferring leadership of
    /// the system group.
    var movesCoordinator = false
    /// The number of spare nodes available as replacements.
    var spares = 0
    /// Whether an admin adds and replaces nodes while the cluster moves its replicas automatically.
    var placesReplicas = false
    /// With `placesReplicas`: disks are lost, empty nodes ask for admission, and members are decommissioned.
    var admitsNodes = false
    /// Whether members are replaced two at a time, with a network partition between the old and new
    /// members. This exposes joint consensus bugs in which a majority of only the old or only the
    /// new voters is treated as a quorum.
    var cutsAlongChanges = false

    /// Generates random options from the seed.
    package init(seed: UInt64) {
        self.seed = seed
        var random = SeededGenerator(seed: seed)
        func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &random) < percent }
        func pick<Value>(_ values: [Value]) -> Value {
            values[Int.random(in: 0..<values.count, using: &random)]
        }
        nodes = pick([3, 3, 3, 5])
        shards = pick([1, 1, 2, 3])
        clients = pick([2, 4, 8])
        busyTime = pick([6_000_000, 15_000_000, 30_000_000, 45_000_000])
        segmentBytes = pick([64 << 10, 64 << 10, 256 << 10])
        checkpointEntries = pick([10, 40, 200, 1_000])
        checkpointTicks = pick([5, 50])
        inflightMessagesMax = pick([1, 2, 8, 256])
        messageBytesMax = pick([1, 700, 4_000, 1 << 20])
        inflightBytesMax = max(messageBytesMax, pick([1, 2_000, 16 << 20]))
        committedBytesMax = pick([1, 2_000, 4 << 20])
        uncommittedBytesMax = pick([2_000, 64 << 20, 64 << 20])
        proposalsMax = pick([2, 16, 4_096])
        checksumEntries = pick([16, 64])
        retainedBytes = pick([2_000, 8_000, 32_000, 1 << 20])
        cachedBytesMax = pick([0, 2_000, retainedBytes / 4])
        (electionTicks, heartbeatTicks) = pick([(16, 4), (16, 4), (10, 1)])
        tick = pick([25_000, 25_000, 60_000])
        thinkTime = pick([5_000, 40_000, 200_000])
        syncTime = pick([100...500, 100...3_000, 5_000...60_000])
        applyTime = pick([50...300, 100...2_000, 2_000...30_000])
        checkpointTime = pick([100...5_000, 5_000...200_000])
        attemptTime = pick([
            100_000...400_000, 300_000...1_500_000, 2_000_000...9_000_000, 2_000_000...9_000_000,
        ])
        readPercents = pick([[32], [15], [5, 90], [60]])
        readAnywherePercent = pick([10, 40, 90])
        readBackPercent = pick([0, 30, 80])
        hotCases = pick([1, 2, 6])
        hasWatchers = chance(25)
        reopenWindow = TimeSpan(milliseconds: pick([500, 2_000, 6_000]))
        nightSeconds = pick([2, 5, 11])
        network = NetworkOptions(using: &random)
        if chance(75) { crashEvery = pick([2_000_000, 5_000_000, 10_000_000]) }
        if chance(20) { allDownEvery = 12_000_000 }
        if chance(40) { pauseEvery = pick([1_500_000, 5_000_000]) }
        if chance(70) { partitionEvery = pick([2_000_000, 6_000_000]) }
        if chance(30) { stallEvery = pick([3_000_000, 8_000_000]) }
        if chance(20) { fullEvery = 6_000_000 }
        if chance(20) { failedSyncEvery = 7_000_000 }
        if chance(40) { clockEvery = pick([2_000_000, 6_000_000]) }
        if chance(40) { driftMax = pick([0.001, 0.02]) }
        if chance(50) { tickFactors = pick([[0.8, 1, 1.3, 4], [1, 1, 3]]) }
        if chance(60) { slowMachineFactor = pick([5, 30]) }
        leaderCutPercent = pick([20, 50, 90])
        if chance(50) {
            changeEvery = pick([700_000, 3_000_000])
            spares = pick([0, 1, 2, 2])
        }
        flipsBit = chance(25)
        assigneeLeaves = chance(25)
        // Some simulations inject only one kind of fault. The cluster then gets more work done, so
        // bugs caused by that fault are more likely to show.
        switch pick(Array(0..<100)) {
        case 0..<10:
            keepNothing()
            (hasWrongClockAlone, clockEvery) = (true, pick([2_000_000, 6_000_000]))
            crashEvery = pick([0, 3_000_000, 8_000_000])
            (slowMachineFactor, busyTime) = (1, max(busyTime, 15_000_000))
            network.calm()
        case 10..<22:
            let changes = changeEvery
            keepNothing()
            (partitionEvery, changeEvery) = (pick([1_500_000, 3_000_000]), changes)
            hasWatchers = true
            network.calm()
        case 22..<36:
            addManyReaders()
        case 82..<88:
            // Inject only process pauses, to test how a node handles the outdated messages that it
            // receives when it resumes.
            keepNothing()
            (pauseEvery, hasWatchers, slowMachineFactor) = (1_500_000, true, 1)
            // The regression seeds are among those whose messages wait.
            pausesBreakLinks = ![6, 9, 10, 15].contains(seed % 16)
            // `Staleness` knows when a deposed leader steps down only at the server's tick.
            if pausesBreakLinks { tick = 25_000 }
            network.calm()
        case 88..<100:
            keepNothing()
            (cutsAlongChanges, nodes, spares, changeEvery) = (true, 3, 2, 400_000)
            slowMachineFactor = 1
            network.calm()
        default: seekWhatIsRare()
        }
        if seed % 32 == 11 { rollDiskBack() }
        // Enable case assignment for every fourth seed. Do not use the random generator for this,
        // because an extra draw would change what existing seeds simulate.
        // Also enable it if the coordinator moves often, to test that a new coordinator counts the
        // cases already assigned.
        givesCasesOut = seed % 4 == 3 || movesCoordinator
        hasChats = [6, 20, 22, 50].contains(seed % 64) && !givesCasesOut
        sendsMail = sendsMail || hasChats
        // No regression seed is among these.
        if [9, 12, 16, 21, 32, 41, 42, 48].contains(seed % 64), !givesCasesOut {
            mergePercent = 60
        }
    }

    /// Makes some seeds focus on the rarest faults, so that a one-minute run hits them all. The
    /// choice uses `seed % n` instead of the random generator, so that all other seeds, including
    /// those in regression tests, still produce the same simulations.
    private mutating func seekWhatIsRare() {
        sendsMail = [3, 7, 10, 15].contains(seed % 16)
        switch seed % 32 {
        case 3, 10, 19, 26:
            (fullEvery, fullTime) = (4_000_000, 3_000_000...8_000_000)
            (fullBytesLeft, fullLeaderPercent) = (0...4_000, 80)
            busyTime = max(busyTime, 15_000_000)
        case 7, 12, 23, 28:
            // This fault flips a bit in an old log segment, so make the log long enough to have old
            // segments.
            (flipsBit, busyTime) = (true, max(busyTime, 30_000_000))
            (segmentBytes, retainedBytes, cachedBytesMax) = (64 << 10, 1 << 20, 64 << 20)
            (clients, thinkTime) = (8, 5_000)
        case 0, 9, 16, 27:
            // Cut the power during log writes, to produce partially written batches.
            (crashEvery, cutsLogWrites, busyTime) = (1_000_000, true, max(busyTime, 15_000_000))
        case 2, 15, 29:
            // Replace the coordinator often, to test failovers with many requests in flight. Each
            // coordinator starts by sending requests to all shards.
            keepNothing()
            (changeEvery, movesCoordinator, shards) = (500_000, true, 3)
            (network.dropPerMille, network.duplicatePerMille) = (0, 200)
            (network.delayPerMille, network.longDelay) = (200, 1_000_000)
            slowMachineFactor = 1
        case 4, 14, 17, 31: addManyReaders()
        case 1, 5, 13, 21, 25:
            (placesReplicas, changeEvery, shards, nodes) = (true, 1_500_000, 3, 3)
            (spares, hasWatchers, busyTime) = (1, false, max(busyTime, 30_000_000))
            if seed % 64 == 57 { (admitsNodes, spares, flipsBit) = (true, 0, false) }
        default: break
        }
    }

    /// Sets options that expose stale reads: a lagging replica, lost messages, and many clients
    /// that read one case through random nodes. The values were tuned to find such bugs as quickly
    /// as possible.
    private mutating func addManyReaders() {
        keepNothing()
        (slowMachineFactor, network.dropPerMille, network.dropsCalls) = (10, 300, false)
        (syncTime, thinkTime, hotCases) = (100...1_000, 10_000, 1)
        (readBackPercent, readAnywherePercent, hasWatchers) = (60, 100, true)
        clients = 7
    }

    /// Makes the rollback of a disk the only fault, and leaves time for all its steps.
    mutating func rollDiskBack() {
        keepNothing()
        (rollsDiskBack, busyTime, slowMachineFactor) = (true, 20_000_000, 1)
        (placesReplicas, hasWrongClockAlone, cutsAlongChanges) = (false, false, false)
        network.calm()
    }

    /// Disables all faults except those set by `network` and `slowMachineFactor`.
    mutating func keepNothing() {
        (crashEvery, allDownEvery, pauseEvery, partitionEvery) = (0, 0, 0, 0)
        (stallEvery, fullEvery, failedSyncEvery, changeEvery) = (0, 0, 0, 0)
        (clockEvery, driftMax, tickFactors, flipsBit) = (0, 0, [1], false)
    }

    var logConfiguration: LogConfiguration {
        var configuration = LogConfiguration.small(segmentBytes: segmentBytes)
        configuration.retainedBytesMax = retainedBytes
        return configuration
    }

    func raftConfiguration(_ node: NodeID, _ group: GroupID, seed: UInt64) -> RaftConfiguration {
        var settings = RaftConfiguration(id: node, group: group, seed: seed)
        settings.asyncStorageWrites = false
        settings.electionTicks = electionTicks
        settings.heartbeatTicks = heartbeatTicks
        settings.inflightMessagesMax = inflightMessagesMax
        settings.messageBytesMax = messageBytesMax
        settings.inflightBytesMax = inflightBytesMax
        settings.committedBytesMax = committedBytesMax
        settings.uncommittedBytesMax = uncommittedBytesMax
        return settings
    }

    var driverLimits: DriverLimits {
        var limits = DriverLimits()
        limits.proposalsMax = proposalsMax
        limits.payloadBytesMax = logConfiguration.recordBytesMax
        limits.cachedBytesMax = cachedBytesMax
        return limits
    }
}

/// The delays and fault rates of the simulated network.
struct NetworkOptions: Sendable {
    /// The normal delay of a message, in microseconds.
    var delay: ClosedRange<Int64> = 200...2_000
    var dropPerMille = 0
    /// Whether RPCs are dropped as well as Raft messages.
    var dropsCalls = true
    var duplicatePerMille = 0
    /// The number of messages per thousand that are delayed by up to `longDelay`.
    var delayPerMille = 0
    var longDelay: Int64 = 1_500_000

    init() {}

    /// The maximum delay of a message, in microseconds.
    var wayMax: Int64 {
        delayPerMille + duplicatePerMille > 0 ? max(longDelay, delay.upperBound) : delay.upperBound
    }

    /// Disables drops, duplicates and long delays.
    mutating func calm() {
        (dropPerMille, duplicatePerMille, delayPerMille) = (0, 0, 0)
    }

    init(using random: inout SeededGenerator) {
        func pick<Value>(_ values: [Value]) -> Value {
            values[Int.random(in: 0..<values.count, using: &random)]
        }
        delay = pick([50...500, 200...2_000, 500...40_000])
        dropPerMille = pick([0, 0, 5, 50, 150, 300, 300])
        duplicatePerMille = pick([0, 0, 10, 100])
        delayPerMille = pick([0, 0, 10, 50])
        longDelay = pick([300_000, 1_500_000, 6_000_000])
    }
}
