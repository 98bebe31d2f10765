import CaseClient
import HistoryChecker
import ProcessSupport

/// Tests compare-and-set on a case's version. Writers set the title if the version is unchanged,
/// while readers read the case. Each case's history is checked for linearizability.
final class RegisterLoad: Workload {
    /// Six independent compare-and-set registers, each stored in a case. They are spread over the
    /// shards, so a fault on any node probably hits the leader of at least one register.
    private let registers = (0..<6).map { Register($0) }

    func prepare(_ stage: BenchDirectory) async throws {
        for register in registers { try await register.renew(stage, from: "") }
    }

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for register in registers { group.addTask { try await register.run(stage) } }
        }
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        var violations: [Violation] = []
        for register in registers { violations += try await register.check(stage) }
        return violations
    }

    var summary: String {
        let books = registers.map(\.totals)
        let cases = books.reduce(0) { $0 + $1.cases }
        return "\(cases) registers, \(books.reduce(0) { $0 + $1.operations }) operations"
    }
}

/// A compare-and-set register, stored in the title of a case. All writers use the same case, which
/// is replaced from time to time.
private final class Register: Sendable {
    /// The number of operations on one case before the workload switches to a new case. Checking a
    /// case's history takes time quadratic in this number.
    static let operationsPerCase = 120
    /// A multiplier for the pause between a worker's calls. This workload has more workers than the
    /// other workloads, so each worker runs more slowly.
    static let rests = 6
    /// The call timeouts. Each read or write picks one at random.
    ///
    /// Short timeouts make clients keep sending new requests to a paused leader. When it resumes,
    /// it must handle requests that were sent after it was replaced. Short timeouts also let
    /// writers find the new leader quickly. The longest timeout lets calls succeed over a slow
    /// link.
    static let timeouts: [Duration] = [
        .milliseconds(150), .milliseconds(300), .milliseconds(900),
    ]
    /// The error kind for a case that does not exist.
    static let notFound = "not-found"
    /// The percentage of writes that use a random expected version.
    static let guessPercent = 12

    private struct Book: Sendable {
        var current = ""
        var histories: [String: [RegisterModel.Step]] = [:]
        var starts: [String: RegisterModel.State] = [:]
        var order: [String] = []
        /// The number of calls in flight, per case.
        var open: [String: Int] = [:]
        /// `looked` holds the cases whose history has been checked. `broken` holds the cases that
        /// failed the check.
        var looked: Set<String> = []
        var broken: Set<String> = []
    }

    private let number: Int
    private let book = Locked(Book())
    private let changing = Turn()

    init(_ number: Int) { self.number = number }

    /// Switches the workload from the case `old` to a newly created case, unless another worker has
    /// already done so.
    func renew(_ stage: BenchDirectory, from old: String) async throws {
        try await changing.alone {
            guard book.withLock({ $0.current }) == old else { return }
            let client = try stage.client("sven")
            let title = "register \(number).\(book.withLock { $0.order.count })"
            let outcome = await stage.write { try await client.cases.create(.entered(title)) }
            guard case .done(let receipt) = outcome else { return }
            // Check the history of the replaced case (`old`) now if it has no calls in flight.
            // Otherwise it is checked when its last call ends.
            defer { leave(stage, old) }
            book.withLock { book in
                book.current = receipt.idText
                book.order.append(receipt.idText)
                book.starts[receipt.idText] = RegisterModel.State(
                    version: receipt.version,
                    value: title
                )
            }
        }
    }

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for slot in stage.cluster.slots.indices {
                group.addTask { try await self.write(stage, slot) }
                group.addTask { try await self.poll(stage, slot) }
            }
        }
    }

    /// Runs a writer that always connects to the same node.
    ///
    /// If all writers connected to the leader, isolating that leader would block them all. The test
    /// needs writes to reach the new leader while the old one still believes that it leads.
    private func write(_ stage: BenchDirectory, _ slot: Int) async throws {
        var random = stage.random("register \(number) writer \(slot)")
        var (known, version, count) = ("", UInt64(1), 0)
        let clients = try Self.clients(stage, slot)
        while !stage.isOver {
            let client = clients[Int.random(in: clients.indices, using: &random)]
            let (id, length) = book.withLock { book in
                (book.current, book.histories[book.current]?.count ?? 0)
            }
            guard !id.isEmpty, length < Self.operationsPerCase else {
                try await renew(stage, from: id)
                await stage.rest(Self.rests)
                continue
            }
            if id != known { (known, version) = (id, 1) }
            let isGuess = Int.random(in: 0..<100, using: &random) < Self.guessPercent
            let expected =
                isGuess ? UInt64.random(in: 1...max(1, version), using: &random) : version
            count += 1
            let value = "w\(slot)-\(count)"
            let next = await set(stage, client, id, expected, value)
            if let next {
                version = next
            } else {
                version = await see(stage, client, id) ?? version
            }
            await stage.rest(Self.rests)
        }
    }

    /// Performs one compare-and-set. Returns the case's version afterwards, or nil if it is
    /// unknown.
    private func set(
        _ stage: BenchDirectory,
        _ client: CaseClient,
        _ id: String,
        _ expected: UInt64,
        _ value: String
    ) async -> UInt64? {
        begin(id)
        defer { end(stage, id) }
        let from = stage.journal.now
        let update = UpdateAction.with { $0.title = value }
        let outcome = await stage.write {
            try await client.cases.execute(
                .update(update),
                on: CaseID(checking: id),
                expecting: expected
            )
        }
        let input = RegisterModel.Input.write(expected: expected, value: value)
        let to = stage.journal.now
        switch outcome {
        case .done(let receipt):
            note(id, RegisterModel.Step(input, .written(receipt.version), from: from, to: to))
            return receipt.version
        case .refused(let error) where error.kind == .staleVersion:
            stage.journal.count(.stale)
            let current = error.currentVersion ?? 0
            note(id, RegisterModel.Step(input, .stale(current: current), from: from, to: to))
            return current
        case .refused(let error):
            note(id, RegisterModel.Step(input, .other(error.kindName), from: from, to: to))
            return nil
        case .unknown:
            note(id, RegisterModel.Step(unknown: input, from: from))
            return nil
        case .failed: return nil
        }
    }

    private func see(_ stage: BenchDirectory, _ client: CaseClient, _ id: String) async -> UInt64? {
        begin(id)
        defer { end(stage, id) }
        let from = stage.journal.now
        let outcome = await stage.ask { try await client.cases.get(CaseID(checking: id)) }
        let to = stage.journal.now
        switch outcome {
        case .done(let found):
            let output = RegisterModel.Output.seen(version: found.version, value: found.title)
            note(id, RegisterModel.Step(.read, output, from: from, to: to))
            return found.version
        // The case is known to exist, so "not found" means that the node served stale data. Add
        // this result to the history, so that the linearizability check reports it.
        case .refused(let error),
            .failed(let error) where error.kindName == Self.notFound:
            note(id, RegisterModel.Step(.read, .other(error.kindName), from: from, to: to))
            return nil
        case .unknown, .failed: return nil
        }
    }

    /// Runs a reader that is pinned to one node, even if that node is isolated or paused. A paused
    /// node therefore has a read waiting when it resumes.
    private func poll(_ stage: BenchDirectory, _ slot: Int) async throws {
        var random = stage.random("register \(number) reader \(slot)")
        let clients = try Self.clients(stage, slot)
        while !stage.isOver {
            let client = clients[Int.random(in: clients.indices, using: &random)]
            let id = book.withLock { $0.current }
            if !id.isEmpty { _ = await see(stage, client, id) }
            await stage.rest(Self.rests)
        }
    }

    /// Returns one client for each call timeout in `patiences`. All of them connect only to the
    /// node at `slot`.
    private static func clients(_ stage: BenchDirectory, _ slot: Int) throws -> [CaseClient] {
        try timeouts.map { timeout in
            try stage.client("sven", first: slot, alone: true, deadline: timeout)
        }
    }

    private func leave(_ stage: BenchDirectory, _ id: String) {
        guard !id.isEmpty else { return }
        begin(id)
        end(stage, id)
    }

    private func begin(_ id: String) {
        book.withLock { $0.open[id, default: 0] += 1 }
    }

    /// Records the end of a call. If it was the last call on a case that is no longer in use,
    /// checks that case's history now, to report violations early.
    private func end(_ stage: BenchDirectory, _ id: String) {
        let left: ([RegisterModel.Step], RegisterModel.State)? = book.withLock { book in
            book.open[id, default: 0] -= 1
            guard id != book.current, book.open[id] == 0, let start = book.starts[id],
                book.looked.insert(id).inserted
            else { return nil }
            return (book.histories[id] ?? [], start)
        }
        guard let (history, start) = left,
            let violation = RegisterModel.violation(of: id, history, start: start)
        else { return }
        book.withLock { _ = $0.broken.insert(id) }
        stage.journal.violated(violation)
    }

    private func note(_ id: String, _ step: RegisterModel.Step) {
        book.withLock { $0.histories[id, default: []].append(step) }
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let client = try stage.client("sven")
        let book = book.withLock { $0 }
        var violations: [Violation] = []
        for id in book.order where !book.broken.contains(id) {
            let from = stage.journal.now
            let found = try await stage.insist("case \(id)") {
                try await client.cases.get(CaseID(checking: id))
            }
            var history = book.histories[id] ?? []
            let seen = RegisterModel.Output.seen(version: found.version, value: found.title)
            history.append(RegisterModel.Step(.read, seen, from: from, to: stage.journal.now))
            guard let start = book.starts[id] else { continue }
            if let violation = RegisterModel.violation(of: id, history, start: start) {
                violations.append(violation)
            }
        }
        return violations
    }

    var totals: (cases: Int, operations: Int) {
        book.withLock { book in
            (book.order.count, book.histories.values.reduce(0) { $0 + $1.count })
        }
    }
}
