/// The kinds of faults that a plan can inject into a cluster.
package enum FaultKind: String, CaseIterable, Codable, Sendable {
    // Process faults.
    /// Kills one node with SIGKILL. Its unsynced writes survive in the page cache.
    case kill
    /// Kills one node with SIGKILL and discards its unsynced writes.
    case powerCut = "power-cut"
    /// Pauses one node with SIGSTOP and resumes it later with SIGCONT.
    case pause
    /// Simulates a suspended machine with SIGSTOP and SIGCONT. When the node resumes, clients reach
    /// it immediately, but peers only after a while.
    case suspend
    /// Stops one node gracefully with SIGTERM and restarts it.
    case restart
    /// Kills all nodes simultaneously with SIGKILL.
    case killAll = "kill-all"
    /// Kills all nodes simultaneously with SIGKILL and discards their unsynced writes.
    case powerCutAll = "power-cut-all"

    // Network partitions between nodes.
    /// Isolates one node from all other nodes. Clients can still reach it.
    case cutNode = "cut-node"
    /// Splits the cluster into two parts that can't reach each other.
    case cutHalves = "cut-halves"
    /// Blocks the traffic between two nodes in one direction only.
    case cutOneWay = "cut-one-way"
    /// Cuts the link between two nodes. All other nodes still reach both.
    case bridge
    /// Repeatedly cuts and restores one node's links.
    case flap

    // Faults that make network links slow or unreliable, both between nodes and to clients.
    /// Delays all data by a fixed time.
    case delay
    /// Delays each chunk by a random time.
    case jitter
    /// Delays some chunks as if they were lost and retransmitted, and resets some connections.
    case loss

    // Clock faults.
    /// One node's wall clock jumps and is corrected later.
    case clockJump = "clock-jump"
    /// One node's wall clock runs too fast or too slowly, and is set right later.
    case clockDrift = "clock-drift"

    // Disk faults.
    /// One node's disk is full.
    case diskFull = "disk-full"
    /// One node's disk syncs are slow.
    case diskSlow = "disk-slow"
    /// One node's disk syncs fail. The node must stop with the exit code for a disk failure.
    case syncFails = "sync-fails"
    /// One node's disk is emptied. The node must rejoin by itself, under a new ID.
    case wipe
    /// One node's disk is rolled back to a snapshot. The node must stop with the exit code for
    /// damage, and rejoin once its disk is emptied.
    case rollback

    /// Maps each group name on the command line to its fault kinds.
    package static let groups: [String: [FaultKind]] = [
        "processes": [
            .kill, .powerCut, .pause, .suspend, .restart, .killAll, .powerCutAll,
        ],
        "links": [.cutNode, .cutHalves, .cutOneWay, .bridge, .flap, .delay, .jitter, .loss],
        "clocks": [.clockJump, .clockDrift],
        "disks": [.diskFull, .diskSlow, .syncFails, .wipe, .rollback],
        "all": allCases,
    ]

    /// Whether the fault terminates a node's process.
    var stopsProcess: Bool {
        switch self {
        case .kill, .powerCut, .restart, .killAll, .powerCutAll, .wipe, .rollback: true
        default: false
        }
    }

    /// Whether the fault discards the process's unsynced writes.
    var losesUnsynced: Bool { self == .powerCut || self == .powerCutAll }

    /// Whether the fault may make a node exit with the code for a disk failure.
    var mayFailDisk: Bool { self == .diskFull || self == .syncFails }

    /// Whether the fault may make a node unavailable.
    var mayEndNode: Bool { means == .process || mayFailDisk || self == .diskSlow }

    /// The resource that the fault affects. A node never has two faults on the same resource at the
    /// same time.
    var means: Means {
        switch self {
        case .kill, .powerCut, .restart, .killAll, .powerCutAll, .wipe, .rollback, .pause, .suspend:
            .process
        case .cutNode, .cutHalves, .cutOneWay, .bridge, .flap: .cuts
        case .delay, .jitter, .loss: .quality
        case .clockJump, .clockDrift: .clock
        case .diskFull, .diskSlow, .syncFails: .disk
        }
    }

    enum Means: Hashable { case process, cuts, quality, clock, disk }

    /// The range of the fault's duration, in milliseconds. A fault can last longer if it waits for
    /// an operation, such as a restart.
    var lastsMilliseconds: ClosedRange<Int> {
        switch self {
        case .kill, .powerCut: 500...4_000
        case .restart: 0...0
        case .killAll, .powerCutAll: 200...1_500
        case .pause: 1_000...10_000
        case .suspend: 2_000...8_000
        case .cutNode, .cutHalves, .cutOneWay, .bridge: 2_000...12_000
        case .flap: 4_000...10_000
        case .delay, .jitter, .loss: 4_000...12_000
        case .clockJump, .clockDrift: 4_000...12_000
        case .diskFull, .syncFails: 2_000...6_000
        case .diskSlow: 3_000...8_000
        case .wipe: 1_000...3_000
        case .rollback: 6_000...8_000
        }
    }
}
