import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import RaftCore
import ReplicaStore
import ShardRuntime

/// Wraps the server's shard state machine to check that replicas agree. Their rows are compared at
/// fixed log indexes, so a batch that spans such an index is split and committed there.
final class CheckedShard: RoutedMachine, MachineFile, @unchecked Sendable {
    let machine: ShardMachine
    private unowned let world: World
    private let node: SimulatedNode
    private let group: GroupID
    /// Whether the current transaction has uncommitted changes.
    private var isOpen = false
    /// Whether a command was answered from memory, and its rows are not written yet.
    private(set) var hasUnwrittenAnswer = false
    /// The rows are written after this many more commands in memory, or earlier.
    private var commandsUntilWrite = 1
    /// A completed checkpoint that has not been reported yet.
    private var checkpointed: MachineCheckpoint?

    init(_ machine: ShardMachine, _ process: NodeProcess) {
        self.machine = machine
        world = process.world
        node = process.node
        group = GroupID(shard: machine.shard)
    }

    var applied: SnapshotID { machine.applied }
    var time: Timestamp { machine.time }
    var erasedIndex: LogIndex { machine.erasedIndex }
    var isCommitWanted: Bool { machine.isCommitWanted || commandsUntilWrite <= 0 }
    var file: (any MachineFile)? { self }

    func encode(_ command: ShardCommand, at: Timestamp) -> [UInt8] {
        world.checkClock(at, of: node)
        return machine.encode(command, at: at)
    }

    func apply(_ entries: [LogEntry]) throws -> [ShardResult?] {
        var answers: [ShardResult?] = []
        var rest = entries[...]
        let every = world.options.checksumEntries
        while let first = rest.first {
            let boundary = (first.index.rawValue + every - 1) / every * every
            let part = Array(rest.prefix { $0.index.rawValue <= boundary })
            rest = rest.dropFirst(part.count)
            if isOpen { world.coverage[.openTransactionGrew] += 1 }
            isOpen = true
            let results = try machine.store.extend(part)
            for (result, item) in zip(results, part) {
                world.checks.timers.applied(machine.shard, result, item)
            }
            answers += machine.answers(results)
            guard part.last?.index.rawValue == boundary else { continue }
            try commit()
            try compareRows()
        }
        return answers
    }

    func applyInMemory(_ proposals: [Proposal<ShardCommand>]) throws -> [ShardResult?] {
        let every = world.options.checksumEntries
        let part = Array(proposals.prefix { !$0.entry.index.rawValue.isMultiple(of: every) })
        let results = try machine.resultsInMemory(part)
        for (result, proposal) in zip(results, part) {
            world.checks.timers.applied(machine.shard, result, proposal.entry)
            world.coverage[.answeredFromMemory] += 1
            commandsUntilWrite -= 1
            (isOpen, hasUnwrittenAnswer) = (true, true)
        }
        return machine.answers(results)
    }

    func commit() throws {
        if hasUnwrittenAnswer { commandsUntilWrite = Int(world.draw(1...16)) }
        (isOpen, hasUnwrittenAnswer) = (false, false)
        try machine.commit()
        world.checks.applied(node.id, group, through: machine.applied.index)
    }

    private func compareRows() throws(StoreError) {
        world.checks.rows(node.id, group, machine.applied.index, try replicaChecksum())
    }

    /// Simulates a slow checkpoint by reporting its result only on the next call. Entries are
    /// applied in the meantime.
    func checkpoint() throws -> MachineCheckpoint {
        guard let outcome = checkpointed else {
            checkpointed = try machine.checkpoint()
            return MachineCheckpoint()
        }
        checkpointed = nil
        if outcome.durable != nil { world.coverage[.checkpointCompacted] += 1 }
        return outcome
    }

    static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> ShardCommand {
        try ShardMachine.decode(bytes)
    }

    static func encode(unstamped command: ShardCommand) -> [UInt8] {
        ShardMachine.encode(unstamped: command)
    }

    // MARK: The file

    var installer: SnapshotInstaller { machine.installer }
    var membership: [UInt8] { machine.membership }

    func copy(to location: StoreLocation) throws -> SnapshotInfo {
        let info = try machine.copy(to: location)
        world.coverage[.snapshotMade] += 1
        return info
    }

    func close() throws { try machine.close() }

    func replace(_ swap: () throws -> Void) throws {
        world.mayCutPowerDuringInstall(node)
        isOpen = false
        try machine.replace(swap)
        world.coverage[.snapshotInstalled] += 1
        checkpointed = nil
        try compareRows()
    }

    func replicaChecksum() throws(StoreError) -> SHA256Digest { try machine.replicaChecksum() }
}
