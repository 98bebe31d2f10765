import CaseModel
import CaseRuntime
import CaseStore
import DiskSimulator
import Foundation
import NIOCore
import NIOPosix
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import Synchronization
import TestSupport
import Testing

@testable import ShardRuntime

/// Carries messages between the hosts of one process, unless a node is cut off.
final class DirectTransport: PeerTransport {
    private struct State {
        var hosts: [NodeID: ReplicaHost<ShardMachine>] = [:]
        var cut: Set<NodeID> = []
        var snapshots = 0
    }

    private let state = Mutex(State())
    private let lane = SerialThread(name: "transfer")

    /// The number of snapshots delivered.
    var snapshots: Int { state.withLock { $0.snapshots } }

    func connect(_ host: ReplicaHost<ShardMachine>) {
        state.withLock { $0.hosts[host.node] = host }
    }

    func disconnect(_ node: NodeID) { state.withLock { $0.hosts[node] = nil } }

    func cut(_ node: NodeID) { _ = state.withLock { $0.cut.insert(node) } }

    func mend(_ node: NodeID) { _ = state.withLock { $0.cut.remove(node) } }

    func close() { lane.close() }

    private func target(_ message: Message) -> ReplicaHost<ShardMachine>? {
        state.withLock { state in
            guard !state.cut.contains(message.from), !state.cut.contains(message.to) else {
                return nil
            }
            return state.hosts[message.to]
        }
    }

    func send(_ messages: [Message], group: GroupID) {
        for message in messages { target(message)?.receive(message) }
    }

    func sendSnapshot(
        _ message: Message,
        group: GroupID,
        path: String,
        reply: @escaping @Sendable (Bool) -> Void
    ) {
        lane.submit { [self] in
            guard let target = target(message), let place = target.beginSnapshot() else {
                return reply(false)
            }
            do {
                try FileManager.default.copyItem(atPath: path, toPath: place)
            } catch {
                target.abandonSnapshot()
                return reply(false)
            }
            target.receivedSnapshot(message) { [self] isTaken in
                if isTaken { state.withLock { $0.snapshots += 1 } }
                reply(isTaken)
            }
        }
    }
}

/// Records leadership changes and lets a test wait for a leader.
final class LeadershipBoard: Sendable {
    private let leaderships = Locked<[NodeID: Leadership]>([:])

    func note(_ node: NodeID, _ leadership: Leadership?) {
        leaderships.withLock { $0[node] = leadership }
    }

    /// Waits for a ready leader other than `excluded`. If there are several, returns the one with
    /// the highest term.
    func leader(besides excluded: NodeID? = nil) async -> NodeID {
        await leaderships.first { leaderships in
            leaderships.filter { $0.key != excluded && $0.value.isReady }
                .max { $0.value.term < $1.value.term }?.key
        }
    }
}

/// One replica of a shard, with a real log and a real store, on real threads.
final class GroupNode: Sendable {
    static let shard = ShardID(0)
    static let group = GroupID(shard: shard)

    let id: NodeID
    let host: ReplicaHost<ShardMachine>
    let log: LogWriter
    private let lanes: [SerialThread]
    private let failures = Locked<[String]>([])

    /// The fatal errors that the host reported.
    var failed: [String] { failures.withLock { $0 } }

    /// Settings that let a test make rare events, such as checkpoints, frequent.
    struct Options {
        var checkpointEntries = 1_000_000
        var retainedBytes = 1 << 20
        var segmentBytes = 4 << 20
        var clock: any MachineClock = OwnMachineClock()
        /// The faults to inject into each node's log.
        var faults: [NodeID: FileFaults] = [:]
    }

    /// Opens the node's log, creating it on the first start.
    static func openLog(
        _ path: String,
        _ id: NodeID,
        _ options: Options = Options()
    ) throws -> (log: ReplicationLog, recovered: RecoveredLog) {
        var configuration = LogConfiguration.small(segmentBytes: options.segmentBytes)
        configuration.retainedBytesMax = options.retainedBytes
        return try ReplicationLog.open(
            directory: path + "/log",
            fileSystem: options.faults[id].map { FaultyFileSystem($0) as any LogFileSystem }
                ?? POSIXFileSystem(),
            configuration: configuration,
            identity: LogIdentity(cluster: Array(1...16), node: id)
        )
    }

    static func location(_ path: String) -> StoreLocation {
        StoreLocation(directory: path, name: "shard-0")
    }

    init(
        _ id: NodeID,
        _ path: String,
        founding: Configuration,
        transport: DirectTransport,
        board: LeadershipBoard,
        options: Options = Options()
    ) throws {
        self.id = id
        try FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true
        )
        let (log, _) = try Self.openLog(path, id, options)
        let failures = failures
        let onFailure: @Sendable (any Error) -> Void = { error in
            failures.withLock { $0.append("\(error)") }
        }
        self.log = LogWriter(log: log, onFailure: onFailure, onFull: { _ in })
        let recovery = ReplicaRecovery(node: id, log: self.log)
        let location = Self.location(path)
        try recovery.finishInstallation(of: Self.group, at: location, .shard(Self.shard))
        let store = try ShardStore(at: location, shard: Self.shard)
        let machine = ShardMachine(store: store, onDamage: onFailure)
        var settings = RaftConfiguration(id: id, group: Self.group, seed: id.rawValue)
        settings.asyncStorageWrites = false
        settings.electionTicks = ReplicaTicker.electionTicks
        settings.heartbeatTicks = ReplicaTicker.heartbeatTicks
        var limits = DriverLimits()
        limits.cachedBytesMax = options.retainedBytes
        lanes = ["store", "checkpoint", "snapshot"].map { SerialThread(name: $0) }
        host = try ReplicaHost(
            settings: settings,
            limits: limits,
            recovered: try recovery.start(
                of: Self.group,
                applied: machine.applied,
                membership: machine.membership,
                founding: founding
            ),
            machine: machine,
            environment: ReplicaHost<ShardMachine>.Environment(
                eventLoop: NIOSingletons.posixEventLoopGroup.next(),
                clock: SystemClock(floor: .zero, machine: options.clock),
                log: self.log,
                storeLane: lanes[0],
                checkpointLane: lanes[1],
                snapshotLane: lanes[2],
                peers: transport,
                checkpointEntries: options.checkpointEntries,
                checkpointMilliseconds: 86_400_000,
                onFailure: onFailure
            ),
            onLeadership: { board.note(id, $0) }
        )
        transport.connect(host)
    }

    func close() throws {
        host.stop()
        for lane in lanes { lane.close() }
        log.close()
        try host.machine.close()
    }
}

/// Replicas of one shard on several nodes in one process.
final class ReplicaGroup {
    let transport = DirectTransport()
    let board = LeadershipBoard()
    private let temporary: TemporaryDirectory
    private let ticker: ReplicaTicker
    private let options: GroupNode.Options
    private let founders: Configuration
    private(set) var nodes: [NodeID: GroupNode] = [:]
    private var claims = 0

    init(founders: [UInt64], options: GroupNode.Options = GroupNode.Options()) throws {
        temporary = try TemporaryDirectory()
        ticker = ReplicaTicker(eventLoop: NIOSingletons.posixEventLoopGroup.next(), node: NodeID(1))
        self.options = options
        self.founders = Configuration(voters: founders.map { NodeID($0) })
        for founder in founders { try start(NodeID(founder)) }
    }

    func path(_ node: NodeID) -> String { "\(temporary.path)/node-\(node)" }

    /// Starts or restarts a node. A node that is not an initial member starts with an empty
    /// configuration.
    func start(_ id: NodeID) throws {
        let node = try GroupNode(
            id,
            path(id),
            founding: founders.contains(id) ? founders : Configuration(),
            transport: transport,
            board: board,
            options: options
        )
        nodes[id] = node
        ticker.add(node.host)
        node.host.start()
    }

    func stop(_ id: NodeID) throws {
        transport.disconnect(id)
        try nodes.removeValue(forKey: id)?.close()
        board.note(id, nil)
    }

    func node(_ id: NodeID) throws -> GroupNode { try #require(nodes[id]) }

    /// Proposes a `claim` command as a test write, and retries if the leader changes. Gives up
    /// after 20 s.
    func claim(size: Int = 20) async throws -> LogIndex {
        claims += 1
        let key = "\(claims)-" + String(repeating: "x", count: size)
        let command = ShardCommand.claim(key)
        let deadline = ContinuousClock.now + .seconds(20)
        while ContinuousClock.now < deadline {
            let leader = try node(await board.leader())
            let outcome = await awaitCallback { leader.host.propose(command, reply: $0) }
            switch outcome {
            case .success:
                // The write may still be in the leader's open SQLite transaction. A read forces
                // that transaction to commit.
                let failure = await awaitCallback(leader.host.read)
                if failure == nil { return leader.host.machine.applied.index }
            case .failure(.notLeader), .failure(.outcomeUnknown), .failure(.diskFull): continue
            case .failure(let failure): throw failure
            }
        }
        throw ReplicaFailure.notLeader(leader: nil)
    }

    /// Waits until the node has applied `index`.
    func waitUntil(_ id: NodeID, hasApplied index: LogIndex) async throws {
        let host = try node(id).host
        let failure = await awaitCallback { host.whenApplied(index, $0) }
        #expect(failure == nil)
    }

    /// Waits until the given nodes have applied the same index, then compares their checksums.
    func expectEqual(_ ids: [UInt64]) async throws {
        let ids = ids.map { NodeID($0) }
        // Retry if an election happens during the comparison, because the replicas may then be at
        // different log indexes.
        for _ in 0..<10 {
            let index = try await claim()
            for id in ids { try await waitUntil(id, hasApplied: index) }
            let machines = try ids.map { try node($0).host.machine }
            let before = machines.map(\.applied)
            let sums = try machines.map { try $0.store.replicaChecksum() }
            guard Set(before).count == 1, machines.map(\.applied) == before else { continue }
            #expect(Set(sums).count == 1, "rows differ at \(index)")
            #expect(try ids.flatMap { try node($0).failed } == [])
            return
        }
        let stands = try ids.map { try node($0).host.machine.applied }
        Issue.record("the replicas never stood at one index: \(stands)")
    }

    func change(_ change: ConfigurationChange) async throws -> Configuration {
        let host = try node(await board.leader()).host
        return try await awaitCallback { host.changeMembership(change, reply: $0) }.get()
    }

    func status(_ id: NodeID) async throws -> RaftStatus {
        let host = try node(id).host
        return await awaitCallback(host.status)
    }

    func close() throws {
        ticker.stop()
        for id in nodes.keys.sorted() { try stop(id) }
        transport.close()
    }
}

extension ShardCommand {
    /// Returns a command that reserves an email's key. It is a convenient test write, because it is
    /// small and needs no existing case.
    static func claim(_ key: String) -> ShardCommand {
        let hash = SHA256Digest(hashing: Array(key.utf8))
        return .claim(key: key, channel: UserID("channel:mail"), contentHash: hash)
    }
}
