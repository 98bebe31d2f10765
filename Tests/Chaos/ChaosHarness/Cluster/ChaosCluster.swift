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
    /// The nodes' wall clocks. Empty for a named plan, whose nodes use the machine's.
    let clocks: [FakeClock]
    let disks: [NodeDisk]
    let libraries: Libraries
    let options: ChaosOptions
    /// The TLS certificates, which non-loopback hosts require. Nil on loopback.
    let certificates: Certificates?
    let members: String
    private let token = Locked("")
    private let nextNodeID: Locked<UInt64>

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
        certificates = try site.needsTLS ? Certificates(directory: directory.path + "/tls") : nil
        fabric = Fabric(nodes: options.nodes, seed: options.seed)
        group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        proxy = Proxy(fabric: fabric, group: group)
        slots = (0..<options.nodes).map { Slot(index: $0) }
        let start = Timestamp(rawValue: Int64(Date().timeIntervalSince1970 * 1_000))
        clocks =
            options.namedPlan == nil ? try slots.map { _ in try FakeClock(startingAt: start) } : []
        disks = try slots.map { [directory] in
            try NodeDisk(path: "\(directory.path)/disk-\($0.index + 1)")
        }
        libraries = try Libraries(
            source: Interposer.build("source"),
            disk: Interposer.build("disk"),
            unsynced: Interposer.build("unsynced")
        )
        members = (1...options.nodes).map { [site] id in
            let address = site.peerAddress(UInt64(id))
            return "\(id)=\(address.host):\(address.port)"
        }.joined(separator: ",")
        nextNodeID = Locked(UInt64(options.nodes + 1))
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
        for slot in slots { try await connect(slot, clientsToo: true) }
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
        let found = try NodeProcess.adminToken(in: slots.map { dataDirectory($0.nodeID) })
        token.withLock { $0 = found }
    }

    /// Records a violation for a node that failed to run or to exit as expected.
    func blame(_ slot: Slot, _ message: String) {
        let subject = "node \(slot.nodeID)"
        journal.violated(Violation(check: "nodes run", subject: subject, message: message))
    }

    /// Sets up the proxy for a node. Each node ID gets its own peer address. A replacement node
    /// keeps the client address of the node that it replaces.
    private func connect(_ slot: Slot, clientsToo isFirst: Bool) async throws {
        let id = slot.nodeID
        try site.prepare(id)
        proxy.know(.node(slot.index), at: site.host(id))
        let own = { [site] port in Proxy.Address(host: site.host(id), port: port) }
        guard site.peerAddress(id) != own(SitePorts.peers) else { return }
        proxy.direct(site.peerAddress(id), to: own(SitePorts.peers))
        proxy.direct(site.clientAddress(slot: slot.index), to: own(SitePorts.clients))
        try await proxy.listen(for: slot.index, at: site.peerAddress(id))
        if isFirst {
            try await proxy.listen(for: slot.index, at: site.clientAddress(slot: slot.index))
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

    func dataDirectory(_ node: UInt64) -> String { "\(directory.path)/node-\(node)" }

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
        let all = slots.map { slot in
            let address = site.clientAddress(slot: slot.index)
            return CaseEndpoint(host: address.host, port: address.port)
        }
        let turned = Array(all[first...] + all[..<first])
        var configuration = CaseClientConfiguration(
            endpoints: alone ? [all[first]] : turned,
            security: certificates.map { .tls(roots: $0.roots) } ?? .plaintext,
            token: token,
            deadline: Stage.deadline,
            attemptDeadline: .milliseconds(1_500),
            followsLeaders: !alone
        )
        adjust(&configuration)
        return try CaseClient(configuration)
    }

    // MARK: Replacing a node

    func takeNodeID() -> UInt64 {
        nextNodeID.withLock { next in
            defer { next += 1 }
            return next
        }
    }

    /// Replaces the node in `slot` with node `id`, which must already have been added to the
    /// cluster.
    func replace(_ slot: Slot, by id: UInt64, _ added: AddNodeResponse) async throws {
        let lost = slot.nodeID
        let others = added.nodes.filter { $0.nodeID != lost }
            .map { "\($0.nodeID)=\($0.peerAddress)" }.joined(separator: ",")
        slot.state.withLock { state in
            state.nodeID = id
            state.joining = ["--cluster-id", added.clusterID, "--join", others]
        }
        try await connect(slot, clientsToo: false)
    }

    func forgetDisk(of node: UInt64) throws {
        try FileManager.default.removeItem(atPath: dataDirectory(node))
    }
}
