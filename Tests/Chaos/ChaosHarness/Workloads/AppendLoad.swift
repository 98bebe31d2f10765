import CaseClient
import ProcessSupport

/// Appends replies to shared cases and reads their full histories. Each append is retried with the
/// same idempotency key until its outcome is known or the run ends.
final class AppendLoad: Workload {
    static let writers = 3
    /// The number of appends after which the workload moves to a new case. This limits the history
    /// that a reader must fetch.
    static let appendsPerCase = 200
    static let pageSize: UInt32 = 500

    private struct Book: Sendable {
        var current = ""
        var count = 0
        var order: [String] = []
        var histories: [String: AppendHistory] = [:]
    }

    private let book = Locked(Book())
    private let changing = Turn()

    func prepare(_ stage: BenchDirectory) async throws { try await renew(stage, from: "") }

    private func renew(_ stage: BenchDirectory, from old: String) async throws {
        try await changing.alone {
            guard book.withLock({ $0.current }) == old else { return }
            let client = try stage.client("sven")
            let outcome = await stage.write { try await client.cases.create(.entered("a list")) }
            guard case .done(let receipt) = outcome else { return }
            book.withLock { book in
                (book.current, book.count) = (receipt.idText, 0)
                book.order.append(receipt.idText)
            }
        }
    }

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<Self.writers { group.addTask { try await self.write(stage, number) } }
            group.addTask { try await self.poll(stage) }
        }
    }

    private func write(_ stage: BenchDirectory, _ worker: Int) async throws {
        let client = try stage.client("sven", first: worker)
        var number = 0
        while !stage.isOver {
            let (id, count) = book.withLock { ($0.current, $0.count) }
            guard !id.isEmpty, count < Self.appendsPerCase else {
                try await renew(stage, from: id)
                await stage.rest()
                continue
            }
            number += 1
            await append(stage, client, id, "a\(worker)-\(number)")
            await stage.rest()
        }
    }

    private func append(
        _ stage: BenchDirectory,
        _ client: CaseClient,
        _ id: String,
        _ text: String
    ) async {
        let from = stage.journal.now
        var append = AppendHistory.Append(text: text, from: from)
        var mayStand = false
        loop: while true {
            let outcome = await stage.write {
                try await client.cases.execute(
                    .reply(text),
                    on: CaseID(checking: id),
                    options: CaseCallOptions(idempotencyKey: text)
                )
            }
            switch outcome {
            case .done(let receipt):
                (append.to, append.version) = (stage.journal.now, receipt.version)
                mayStand = true
                break loop
            case .refused(let error):
                stage.journal.violated(
                    Violation(
                        check: "exactly once",
                        subject: "case \(id)",
                        message: "an append was refused: \(error.kindName)"
                    )
                )
                break loop
            case .unknown: mayStand = true
            case .failed: break
            }
            // Stop retrying the append once the run is over, even if its outcome is still unknown.
            if stage.isOver { break }
        }
        guard mayStand else { return }
        book.withLock { [append] book in
            book.histories[id, default: AppendHistory()].appends.append(append)
            if book.current == id { book.count += 1 }
        }
    }

    private func poll(_ stage: BenchDirectory) async throws {
        var turn = 0
        while !stage.isOver {
            let client = try stage.client("sven", first: turn, alone: true)
            turn += 1
            let id = book.withLock { $0.current }
            let from = stage.journal.now
            let page = await stage.read {
                try await client.cases.listEntries(CaseID(checking: id), pageSize: Self.pageSize)
            }
            if let page {
                let read = AppendHistory.Read(
                    texts: Self.comments(page.entries).map(\.text),
                    from: from,
                    to: stage.journal.now
                )
                book.withLock { $0.histories[id, default: AppendHistory()].reads.append(read) }
            }
            await stage.rest()
        }
    }

    private static func comments(_ entries: [Entry]) -> [(text: String, version: UInt64)] {
        entries.filter { $0.kind == .reply }.map { ($0.text, $0.version) }
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let client = try stage.client("sven")
        let book = book.withLock { $0 }
        var violations: [Violation] = []
        for id in book.order {
            let page = try await stage.insist("case \(id)") {
                try await client.cases.listEntries(CaseID(checking: id), pageSize: Self.pageSize)
            }
            violations += (book.histories[id] ?? AppendHistory())
                .violations(of: id, final: Self.comments(page.entries))
        }
        return violations
    }

    var summary: String {
        book.withLock { book in
            let appends = book.histories.values.reduce(0) { $0 + $1.appends.count }
            let reads = book.histories.values.reduce(0) { $0 + $1.reads.count }
            return "\(book.order.count) lists, \(appends) appends, \(reads) reads of all of one"
        }
    }
}
