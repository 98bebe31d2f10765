import DiskSimulator
import Primitives

/// One machine: its disk and its clocks outlive the processes that run on it.
final class SimulatedNode {
    enum State: Equatable {
        case up
        case down
        /// The node's data was damaged or lost, so it must not return with this ID.
        case lost
    }

    let id: NodeID
    /// The first component of all file paths on this machine.
    let machine: String
    private(set) var disk = SimulatedDisk()
    var clock: SimulatedClock
    /// The multiplier for the node's tick interval.
    var tickFactor = 1.0
    /// The multiplier for the duration of disk and store operations.
    var workFactor = 1.0
    var state = State.down
    var process: NodeProcess?
    /// The newest cluster version that the node's binary supports. Nil before the first start.
    var versionKnown: ClusterVersion?
    /// Whether a bit in the log was flipped. The node must then refuse to start.
    var isDamaged = false
    /// Whether the disk was replaced by an older snapshot. The node must then stop.
    private(set) var isRolledBack = false
    /// The number of the disk's failed syncs that are already accounted for, because the node
    /// stopped after them.
    var failedSyncsSeen: UInt64 = 0

    /// Whether the node is an initial member of the cluster. Other nodes join with no data.
    let isFounder: Bool

    init(_ id: NodeID, machine: String, clock: SimulatedClock, isFounder: Bool) {
        self.id = id
        self.isFounder = isFounder
        self.machine = machine
        self.clock = clock
        SimulatedVFS.mount(disk, as: machine)
    }

    deinit { SimulatedVFS.unmount(machine) }

    /// Replaces the disk of a node that is down.
    func rollBack(to snapshot: SimulatedDisk) {
        disk = snapshot
        isRolledBack = true
        SimulatedVFS.mount(snapshot, as: machine)
    }

    var logPath: String { "/\(machine)/log" }
    var storePath: String { "/\(machine)/store" }
}
