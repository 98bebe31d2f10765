import CaseClient
import Primitives
import ProcessSupport

/// The state shared by all workloads: users, clients, the journal and the stop flag.
final class BenchDirectory: Sendable {
    let cluster: ChaosCluster
    let journal: Journal
    let seed: UInt64
    /// The token secrets, keyed by user name.
    let tokens: [String: String]
    private let clients = Locked<[String: CaseClient]>([:])
    private let isOver_ = Locked(false)

    /// The team and the queue that every cluster has.
    static let team = "default"
    static let queue = "default"
    /// A marker included in all text that requesters must never see.
    static let staffMark = "staff-only-7c4e"
    /// The pause between a worker's calls. It keeps the total load low enough for a two-core
    /// machine.
    static let pace = Duration.milliseconds(15)
    /// The deadline for one command, including retries.
    static let deadline = Duration.seconds(4)

    init(_ cluster: ChaosCluster, _ journal: Journal, seed: UInt64, tokens: [String: String]) {
        self.cluster = cluster
        self.journal = journal
        self.seed = seed
        self.tokens = tokens
    }

    /// Makes the workers stop after their current operation.
    func end() { isOver_.withLock { $0 = true } }

    var isOver: Bool { isOver_.withLock { $0 } || Task.isCancelled }

    /// Returns a random generator seeded from the run's seed and the worker's name.
    func random(_ worker: String) -> SeededGenerator {
        let digest = SHA256Digest(hashing: Array("\(seed) \(worker)".utf8))
        return SeededGenerator(seed: digest.bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
    }

    /// Returns a user's client, cached for the whole run. `first` is the index of the node that the
    /// client initially contacts. If `alone` is true, the client never uses another node.
    func client(
        _ name: String,
        first: Int = 0,
        alone: Bool = false,
        deadline: Duration = deadline
    ) throws -> CaseClient {
        let key = "\(name) \(first) \(alone) \(deadline)"
        if let known = clients.withLock({ $0[key] }) { return known }
        let made = try cluster.client(
            token: tokens[name] ?? "",
            first: first % cluster.slots.count,
            alone: alone
        ) { $0.deadline = deadline }
        return clients.withLock { clients in
            if let known = clients[key] { return known }
            clients[key] = made
            return made
        }
    }

    func shutdown() async {
        for client in clients.withLock({ Array($0.values) }) { await client.shutdown() }
    }

    func rest(_ times: Int = 1) async { await cluster.pause(Self.pace * times) }

    // MARK: Calls, with their samples

    /// How a command ended.
    enum Outcome<Value: Sendable>: Sendable {
        case done(Value)
        case refused(CaseClientError)
        /// The command may have been executed, or may still be executed later.
        case unknown
        /// The command was not executed and never will be.
        case failed(CaseClientError)
    }

    /// Performs a write and records it in the journal.
    func write<Value: Sendable>(_ call: () async throws -> Value) async -> Outcome<Value> {
        await sample(isWrite: true, call)
    }

    /// Performs a client call, and records its latency and outcome.
    private func sample<Value: Sendable>(
        isWrite: Bool,
        _ call: () async throws -> Value
    ) async -> Outcome<Value> {
        let from = journal.now
        do {
            let value = try await call()
            journal.called(from: from, .done, isWrite: isWrite)
            return .done(value)
        } catch let error as CaseClientError {
            if error.refused {
                journal.called(from: from, .refused, isWrite: isWrite)
                return .refused(error)
            }
            // A call that was cancelled in flight also has an unknown outcome.
            let isUnknown = isWrite && (error.outcomeUnknown || error.code == .cancelled)
            journal.called(from: from, isUnknown ? .unknown : .failed, isWrite: isWrite)
            return isUnknown ? .unknown : .failed(error)
        } catch {
            journal.violated(.harness("a call", error))
            return .unknown
        }
    }

    /// Performs a read. Returns nil if it fails or is refused.
    func read<Value: Sendable>(_ call: () async throws -> Value) async -> Value? {
        if case .done(let value) = await ask(call) { value } else { nil }
    }

    /// Performs a read and returns the full outcome, for callers that need the error.
    func ask<Value: Sendable>(_ call: () async throws -> Value) async -> Outcome<Value> {
        await sample(isWrite: false, call)
    }

    /// Retries a read until it succeeds. Use this after all faults are removed, when every read
    /// must eventually succeed.
    func insist<Value: Sendable>(
        _ what: String,
        attemptsMax: Int = insistencesMax,
        _ call: () async throws -> Value
    ) async throws -> Value {
        var last: (any Error)?
        for _ in 0..<attemptsMax {
            try Task.checkCancellation()
            do { return try await call() } catch { last = error }
            await cluster.pause(ChaosCluster.pollInterval)
        }
        throw ChaosError.noService("\(what): \(last.map { "\($0)" } ?? "")")
    }

    /// Lists all cases, regardless of status. Use this after all faults are removed.
    func allCases(tag: String = "") async throws -> [Case] {
        let client = try client(People.supervisor)
        var query = ListRequest.everything
        query.tag = tag
        return try await insist("a list") {
            try await client.cases.all(query).reduce(into: []) { $0.append($1) }
        }
    }

    /// Reads a case's history. Use this after all faults are removed.
    func history(of id: String) async throws -> [Entry] {
        let client = try client(People.supervisor)
        return try await insist("case \(id)") {
            try await client.cases.listEntries(CaseID(checking: id), pageSize: 500)
        }
        .entries
    }

    /// The maximum number of attempts in `insist`. A node that has just started may let several
    /// attempts time out before it responds.
    static let insistencesMax = 15
}

/// A pattern of client calls, together with a check of their results.
protocol Workload: Sendable {
    /// Sets up the workload before fault injection begins.
    func prepare(_ stage: BenchDirectory) async throws
    /// Generates load until `stage.isOver` is true.
    func run(_ stage: BenchDirectory) async throws
    /// Queries the healed cluster and compares the results with the recorded history.
    func check(_ stage: BenchDirectory) async throws -> [Violation]
    /// A summary of the workload's activity, for the report.
    var summary: String { get }
}

extension Workload {
    func prepare(_ stage: BenchDirectory) async throws {}
}
