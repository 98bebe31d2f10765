import CaseDirectory
import CaseModel
import DiskSimulator
import Primitives
import RaftCore
import ReplicationLog

/// Why a run failed, and where.
package struct SimulationFailure: Error, Sendable, CustomStringConvertible {
    /// The seed of the failed simulation.
    package let seed: UInt64
    /// The number of the event that failed, starting at 1.
    package let step: UInt64
    /// Simulated microseconds since the start.
    package let time: Int64
    /// A description of the violated invariant.
    package let reason: String

    package var description: String {
        "SIM_SEED=\(seed) step=\(step) time=\(time) us: \(reason)"
    }
}

/// The statistics of a successful run.
package struct WorldReport: Sendable {
    /// The number of events processed.
    package var steps: UInt64
    /// The hash of all events. It is identical for all runs with the same seed.
    package var traceHash: UInt64
    /// The faults and rare code paths that the run hit.
    package var coverage: Coverage
    /// The number of client operations that got a response, including case creations.
    package var answered: Int
    /// The number of cases created.
    package var cases: Int
}

/// A deterministic, single-threaded simulation of a cluster, its clients and faults.
///
/// Every action is an event at a simulated time, and the order of events depends only on the seed.
/// A run starts with load and faults. Then all faults are removed, and the cluster must recover
/// within a bounded time.
package final class World: @unchecked Sendable {
    static let clusterID = [UInt8](repeating: 0x5A, count: LogIdentity.clusterBytes)
    /// The maximum number of events per run. Exceeding it indicates a livelock in the simulation.
    private static let stepsMax: UInt64 = 20_000_000

    let options: WorldOptions
    var coverage = Coverage()
    var trace = Trace()
    var network: SimulatedNetwork
    private(set) var now: Int64 = 0
    private(set) var steps: UInt64 = 0
    private(set) var nodes: [SimulatedNode] = []
    /// True while an empty node asks for admission, or an admin for a decommission.
    var isChangingMachines = false
    private(set) var failure: SimulationFailure?
    private(set) lazy var checks = Checks(self)
    private(set) lazy var book = CaseBook(self)
    private(set) lazy var mails = MailBook(self)
    /// The latest typing activity known to the coordinator, keyed by agent and case.
    var typings: [String: Typing] = [:]
    private(set) lazy var relay = RelayBook(self)
    private(set) lazy var chats = ChatBook(self)
    private(set) lazy var triggers = TriggerBook(self)
    private(set) lazy var schedules = ScheduleBook(self)
    private(set) lazy var merges = MergeBook(self)
    private(set) var clients: [SimulatedClient] = []
    var random: SeededGenerator
    private var queue = EventQueue()
    private var dead: [any ReplicaEndpoint] = []
    private var epoch = Epoch(incarnation: 0, term: .zero)
    /// True once fault injection has stopped and crashed nodes are being restarted.
    var isHealing = false
    /// The problems found by recent health checks.
    var lastTrouble: [String] = []
    /// The time at which the cluster became healthy after the faults stopped. From then on, timers
    /// must fire on time.
    var calmSince = Timestamp.zero
    /// True once the cluster has recovered and the run can end.
    var isDone = false

    /// Creates a simulation without starting it.
    /// - Parameter options: the configuration. Its seed determines the whole run.
    package init(_ options: WorldOptions) {
        self.options = options
        random = SeededGenerator(seed: options.seed ^ 0x9E37_79B9_7F4A_7C15)
        network = SimulatedNetwork(options.network)
    }

    /// The initial voters of every group.
    var founders: [NodeID] { (1...UInt64(options.nodes)).map { NodeID($0) } }

    var founding: ClusterFounding {
        ClusterFounding(
            clusterID: Self.clusterID,
            secret: Self.clusterID + Self.clusterID,
            shardCount: UInt32(options.shards),
            members: founders.map(member),
            adminToken: NewToken(
                id: "admin",
                secretHash: SHA256Digest(hashing: Self.clusterID),
                user: UserID("admin")
            )
        )
    }

    // MARK: Running

    /// Runs the simulation to completion.
    /// - Throws: `SimulationFailure` for the first violated invariant.
    package func run() throws(SimulationFailure) -> WorldReport {
        begin()
        while !isDone, failure == nil {
            guard let event = queue.next() else {
                fail("nothing is left to happen")
                break
            }
            now = event.time
            steps += 1
            event.action()
            if steps > Self.stepsMax { fail("more than \(Self.stepsMax) steps") }
        }
        if failure == nil { checkAtEnd() }
        for node in nodes { end(node) }
        buryAll()
        queue = EventQueue()
        if let failure { throw failure }
        for node in nodes {
            coverage[.tornWrite] += node.disk.tornWrites
            coverage[.lostWrite] += node.disk.lostWrites
            coverage[.failedSync] += node.disk.failedSyncs
        }
        return WorldReport(
            steps: steps,
            traceHash: trace.hash,
            coverage: coverage,
            answered: book.answered,
            cases: book.caseIDs.count
        )
    }

    private func begin() {
        for id in founders {
            let drift = Double(draw(-1_000...1_000)) / 1_000 * options.driftMax
            if drift != 0 { coverage[.clockDrift] += 1 }
            let node = SimulatedNode(
                id,
                machine: machineName(nodes.count + 1),
                clock: SimulatedClock(drift: drift),
                isFounder: true
            )
            node.tickFactor = pick(options.tickFactors)
            add(node)
            start(node)
        }
        if options.slowMachineFactor > 1 {
            coverage[.slowMachine] += 1
            pick(nodes).workFactor = options.slowMachineFactor
        }
        for _ in 0..<options.spares { addNode() }
        let homes = options.hasWatchers ? founders.map { Optional($0) } : []
        for (number, home) in (Array(repeating: nil, count: options.clients) + homes).enumerated() {
            let client = SimulatedClient(
                SimulatedNetwork.clientsFrom + UInt64(number),
                self,
                home: home
            )
            clients.append(client)
            client.start()
        }
        planDirectory()
        planFaults()
        plan(after: options.busyTime) { [unowned self] in heal() }
    }

    func add(_ node: SimulatedNode) { nodes.append(node) }

    /// Returns a machine name that is unique across all simulations in this process.
    func machineName(_ number: Int) -> String {
        "w\(options.seed)-\(UInt(bitPattern: ObjectIdentifier(self)))-n\(number)"
    }

    private func end(_ node: SimulatedNode) {
        node.disk.endProcess()
        node.process?.end()
        node.process = nil
    }

    /// Shuts down the replicas of an exited process in a later event, when none of their code is
    /// running.
    func bury(_ replicas: [any ReplicaEndpoint]) {
        dead += replicas
        plan(after: 0) { [unowned self] in buryAll() }
    }

    private func buryAll() {
        let replicas = dead
        dead = []
        for replica in replicas { replica.end() }
    }

    /// Records a failure. Only the first is kept.
    func fail(_ reason: String) {
        guard failure == nil else { return }
        failure = SimulationFailure(seed: options.seed, step: steps, time: now, reason: reason)
    }

    // MARK: Time and chance

    func plan(after time: Int64, _ action: @escaping () -> Void) {
        queue.add(at: now + max(0, time), action)
    }

    func draw(_ range: ClosedRange<Int64>) -> Int64 { Int64.random(in: range, using: &random) }

    /// The time that a correct clock would show.
    var latestTime: Timestamp { SimulatedClock.start + TimeSpan(milliseconds: now / 1_000) }

    func drawSeed() -> UInt64 { random.next() }

    func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &random) < percent }

    func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: 0..<values.count, using: &random)]
    }

    /// Counts a coordinator change if the epoch is new.
    func epochSeen(_ seen: Epoch) {
        guard seen > epoch else { return }
        epoch = seen
        coverage[.coordinatorChanged] += 1
    }

    // MARK: Messages

    func node(_ id: NodeID) -> SimulatedNode? { nodes.first { $0.id == id } }

    /// Sends a Raft message to a peer.
    func send(_ message: Message, _ group: GroupID, from: NodeID) {
        let fates = network.fate(
            from.rawValue,
            message.to.rawValue,
            .replicas,
            &random,
            &coverage
        )
        for delay in fates {
            plan(after: delay) { [unowned self] in
                node(message.to)?.process?.receive(message, group)
            }
        }
    }

    /// Simulates an RPC to a node. `reply` is called at most once, and only if both the request and
    /// the response get through.
    func call<Answer>(
        from: UInt64,
        to: NodeID,
        by caller: NodeProcess?,
        _ serve: @escaping (NodeProcess, @escaping (Answer) -> Void) -> Void,
        _ reply: @escaping (Answer) -> Void
    ) {
        let isLocal = from == to.rawValue
        guard
            let delay = isLocal
                ? 0 : network.fate(from, to.rawValue, .calls, &random, &coverage).first
        else { return }
        var isAnswered = false
        plan(after: delay) { [unowned self] in
            guard let process = node(to)?.process else { return }
            process.plan(after: 0) {
                serve(process) { [unowned self] answer in
                    guard process.isAlive, !isAnswered else { return }
                    isAnswered = true
                    let way =
                        isLocal
                        ? 0 : network.fate(to.rawValue, from, .calls, &random, &coverage).first
                    guard let way else { return }
                    if let caller {
                        caller.plan(after: way) { reply(answer) }
                    } else {
                        plan(after: way) { reply(answer) }
                    }
                }
            }
        }
    }
}
