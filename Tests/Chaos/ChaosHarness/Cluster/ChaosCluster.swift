import CaseClient
import Foundation
import Glibc
import NIOCore
import NIOPosix
import Primitives
import ProcessSupport

/// A cluster of real nodes on separate hosts. All traffic passes through a proxy, and faults can be
/// injected into clocks and disks.
final class ChaosCluster: Sendable {
    /// The nodes' limits under random faults. They are small, so that log rotation, checkpoints and
    /// snapshot transfers happen constantly.
    static let smallLimits = [
        "--log-segment-bytes", "262144", "--checkpoint-entries", "64",
        "--retained-log-bytes", "65536",
    ]
    /// A node that is not listening after this time counts as lost. The limit is far longer than a
    /// start takes under load.
    static let startLimit = Duration.seconds(90)
    /// The interval for polling conditions that send no notification.
    static let pollInterval = Duration.milliseconds(100)
    /// The exit code of a node after a disk failure.
    static let diskFailedExit: Int32 = 74
    /// The maximum time from a failed sync to the node's exit. It allows for the node being paused
    /// in between.
    static let failedSyncLimit = Duration.seconds(30)
    /// The maximum number of times that a node is restarted after unexpected exits. A node and its
    /// replacements share this limit.
    static let restartsMax = 20
    /// Exit code of a node that finds its log or a store damaged.
    static let damagedExit: Int32 = 65

    let directory: TemporaryDirectory
    let site: any Site
    let fabric: Fabric
    let proxy: Proxy
    let slots: [Slot]
    let plan: FaultPlan
    let journal: Journal
    private let group: MultiThreadedEventLoopGroup
    /// The nodes' wall clocks. Empty in a run without clock faults, whose nodes use the machine's.
    let clocks: [FakeClock]
    let disks: [NodeDisk]
    let libraries: Libraries
    let options: ChaosOptions
    /// Every node's client port.
    let port = freePort()
    let secretPath: String
    private let token = Locked("")

    struct Libraries: Sendable {
        let source: Interposer.Library
        let disk: Interposer.Library
        let unsynced: Interposer.Library
    }

    init(_ options: ChaosOptions, plan: FaultPlan, journal: Journal) throws {
        self.options = options
        self.plan = plan
        self.journal = journal
        directory = try TemporaryDirectory()
        site =
            try options.namedPlan == nil ? Self.site(options.hosts) : LoopbackSite(isDirect: true)
        secretPath = try directory.writeClusterSecret()
        fabric = Fabric(nodes: options.nodes, seed: options.seed)
        group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        proxy = Proxy(fabric: fabric, group: group)
        slots = (0..<options.nodes).map { Slot(index: $0) }
        let start = Timestamp(rawValue: Int64(Date().timeIntervalSince1970 * 1_000))
        let movesClocks = options.faults.contains { $0.means == .clock }
        clocks = movesClocks ? try slots.map { _ in try FakeClock(startingAt: start) } : []
        disks = try slots.map { [directory] in
            try NodeDisk(path: "\(directory.path)/disk-\($0.index + 1)")
        }
        libraries = try Libraries(
            source: Interposer.build("source"),
            disk: Interposer.build("disk"),
            unsynced: Interposer.build("unsynced")
        )
    }

    private static func site(_ hosts: ChaosHosts) throws -> any Site {
        switch hosts {
        case .loopback: return LoopbackSite()
        case .namespaces:
            guard let site = NamespaceSite() else { throw ChaosError.noNamespaces }
            return site
        case .best: return NamespaceSite() ?? LoopbackSite()
        }
    }

    // MARK: From the start to the end

    /// Starts all nodes concurrently and waits until they have bootstrapped the cluster.
    func found() async throws {
        for slot in slots { try await connect(slot) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for slot in slots {
                group.addTask {
                    try self.begin(slot, after: 0)
                    guard let process = slot.process else { return }
                    try await process.untilItListens()
                }
            }
            try await group.waitForAll()
        }
        let first = dataDirectory(slots[0])
        let found = try NodeProcess.adminToken(in: first)
        token.withLock { $0 = found }
        try FileManager.default.copyItem(atPath: first + "/tls/ca.pem", toPath: authorityPath)
        guard slots.count > 1 else { return }
        for slot in slots { try readNodeID(slot) }
        let end = ContinuousClock.now + Self.startLimit
        for slot in slots {
            while try await !isSettled(at: slot) {
                guard ContinuousClock.now < end else { throw ChaosError.noService("the founding") }
                try await Task.sleep(for: Self.pollInterval)
            }
        }
    }

    /// Records a violation for a node that failed to run or to exit as expected.
    func blame(_ slot: Slot, _ message: String) {
        let subject = "node \(slot.nodeID)"
        journal.violated(Violation(check: "nodes run", subject: subject, message: message))
    }

    /// Sets up a host, and the proxy for its client, peer and admission ports.
    private func connect(_ slot: Slot) async throws {
        try site.prepare(slot.host)
        let (own, advertised) = (site.host(slot.host), site.advertisedHost(slot.host))
        proxy.know(.node(slot.index), at: own)
        guard advertised != own else { return }
        for port in [port, port + 10, port + 20] {
            try await proxy.listen(
                for: slot.index,
                at: Proxy.Address(host: advertised, port: port),
                to: Proxy.Address(host: own, port: port)
            )
        }
    }

    /// Kills all nodes and removes the proxy and the hosts.
    func tearDown() async throws {
        for slot in slots {
            let process = slot.state.withLock { state in
                state.mayEnd = true
                state.isOver = true
                defer { state.process = nil }
                return state.process
            }
            await process?.kill()
        }
        try await proxy.close()
        try await group.shutdownGracefully()
        site.tearDown()
    }

    func dataDirectory(_ slot: Slot) -> String { "\(directory.path)/node-\(slot.host)" }

    /// The clients' copy of the cluster's authority, which outlives every disk.
    private var authorityPath: String { directory.path + "/ca.pem" }

    /// The file in which a node that is alone reports its storage operations.
    var phaseFilePath: String { directory.path + "/phases" }

    /// Sleeps for `time`, or until the run is cancelled.
    func pause(_ time: Duration) async {
        do { try await Task.sleep(for: time) } catch {
            // Ignore the cancellation, so that the caller can still undo the fault that it
            // injected.
        }
    }

    // MARK: Clocks and disks

    func shiftClock(_ slot: Int, milliseconds: Int) throws {
        try clocks[slot].shift(milliseconds: Int64(milliseconds))
    }

    func setDisk(_ slot: Int, _ condition: NodeDisk.Condition) throws {
        let spoils = condition.isFull || condition.failsSyncs
        slots[slot].state.withLock { state in
            state.hasDiskFault = spoils
            if spoils { state.hadDiskFault = true }
        }
        try disks[slot].set(condition)
    }

    // MARK: Clients

    var adminToken: String { token.withLock { $0 } }

    /// Returns a client that knows all nodes and first contacts the node at index `first`. If
    /// `alone` is true, the client uses only that node.
    func client(
        token: String,
        first: Int = 0,
        alone: Bool = false,
        _ adjust: (inout CaseClientConfiguration) -> Void = { _ in }
    ) throws -> CaseClient {
        let all = slots.map { CaseEndpoint(host: site.advertisedHost($0.host), port: port) }
        let turned = Array(all[first...] + all[..<first])
        var configuration = CaseClientConfiguration(
            endpoints: alone ? [all[first]] : turned,
            security: site.needsTLS ? .tls(roots: authorityPath) : .plaintext,
            token: token,
            deadline: BenchDirectory.deadline,
            attemptDeadline: .milliseconds(1_500),
            followsLeaders: !alone
        )
        adjust(&configuration)
        return try CaseClient(configuration)
    }

    // MARK: Members

    /// Notes the id that the cluster has given to a node, unless that node is still empty.
    func readNodeID(_ slot: Slot) throws {
        let path = dataDirectory(slot) + "/identity"
        guard FileManager.default.fileExists(atPath: path),
            let line = try String(contentsOfFile: path, encoding: .utf8).firstMatch(
                of: /node (\d+)/
            ),
            let id = UInt64(line.1)
        else { return }
        slot.state.withLock { $0.nodeID = id }
    }

    /// Whether a node answers that the present nodes are the members, and have all their replicas.
    func isSettled(at slot: Slot) async throws -> Bool {
        let admin = try client(token: adminToken, first: slot.index, alone: true)
        // Faults may keep the node from answering. The caller asks again.
        let status = try? await admin.cluster.status()
        await admin.shutdown()
        return status?.isSettled(on: slots.map(\.nodeID)) == true
    }
}
