import CaseClient
import Primitives
import ProcessSupport

/// Creates cases with unique titles. Requests with an unknown outcome are either retried or
/// abandoned. Old requests are sometimes resent with the same idempotency key and must get their
/// original response.
final class CreateLoad: Workload {
    static let workers = 2
    /// The number of workers when a run asks for many cases. Under faults most of them wait, for a
    /// slow link or for a shard without a leader.
    static let busyWorkers = 256
    /// The chance, in percent, that a request with an unknown outcome is abandoned instead of
    /// retried.
    static let leftPercent = 50
    /// On average, one in this many calls resends an old request.
    static let againEvery = 4
    /// The tag by which the final check finds this workload's cases.
    static let tag = "of-the-set"

    private let book = Locked(SetHistory())
    /// The number of creations that must be acknowledged. With 0, the workers go on to the end.
    private let goal: Int
    private let acknowledged = Locked(0)

    init(goal: Int = 0) { self.goal = goal }

    private var isDone: Bool { goal > 0 && acknowledged.withLock { $0 } >= goal }

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<(goal > 0 ? Self.busyWorkers : Self.workers) {
                group.addTask { try await self.work(stage, number) }
            }
        }
    }

    private func work(_ stage: BenchDirectory, _ worker: Int) async throws {
        var random = stage.random("creator \(worker)")
        var own: [SetHistory.Creation] = []
        let client = try stage.client(People.supervisor, first: worker)
        while !stage.isOver, !isDone {
            if !own.isEmpty, Int.random(in: 0..<Self.againEvery, using: &random) == 0 {
                let position = Int.random(in: own.indices, using: &random)
                if !own[position].answers.isEmpty {
                    let before = own[position].answers.count
                    await send(stage, client, &own[position])
                    if own[position].answers.count > before { stage.journal.count(.resent) }
                }
            } else {
                var creation = SetHistory.Creation(
                    name: "c\(worker)-\(own.count)",
                    from: stage.journal.now
                )
                var isLeft = await send(stage, client, &creation)
                while creation.answers.isEmpty, !isLeft, !stage.isOver {
                    isLeft = Int.random(in: 0..<100, using: &random) < Self.leftPercent
                    if !isLeft { isLeft = await send(stage, client, &creation) }
                }
                own.append(creation)
            }
            await stage.rest()
        }
        book.withLock { [own] in $0.creations += own }
    }

    /// Sends the create request and records any response in `creation`. Returns true if the worker
    /// should give up: this attempt definitely failed, and no earlier one got a response.
    @discardableResult
    private func send(
        _ stage: BenchDirectory,
        _ client: CaseClient,
        _ creation: inout SetHistory.Creation
    ) async -> Bool {
        let name = creation.name
        var draft = CreateRequest.entered(name)
        draft.tags = [Self.tag]
        let key = CaseCallOptions(idempotencyKey: name)
        let outcome = await stage.write { try await client.cases.create(draft, options: key) }
        switch outcome {
        case .done(let receipt):
            if creation.answers.isEmpty { acknowledged.withLock { $0 += 1 } }
            creation.answers.append("\(receipt.id) \(receipt.number)")
            reportChange(stage, creation)
        case .refused(let error): creation.answers.append("refused: \(error.kindName)")
        case .unknown: break
        case .failed: return creation.answers.isEmpty
        }
        return false
    }

    /// Reports a violation if a repeated request got a different response than the first time. It
    /// is reported immediately, so that a run with `stopsAtViolation` can end early.
    private func reportChange(_ stage: BenchDirectory, _ creation: SetHistory.Creation) {
        guard let first = creation.answers.first, creation.answers.last != first else { return }
        stage.journal.violated(
            Violation(
                check: "exactly once",
                subject: "creation \(creation.name)",
                message: "it got another response when it was resent with its key",
                operations: creation.answers
            )
        )
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        var final: [String: [String]] = [:]
        for found in try await stage.allCases(tag: Self.tag) {
            final[found.title, default: []].append("\(found.id) \(found.number)")
        }
        let violations = book.withLock { $0 }.violations(final: final)
        guard goal > 0, !isDone else { return violations }
        let message = "fewer than \(goal) were acknowledged: give the run more minutes"
        return violations + [
            Violation(check: "enough cases", subject: "creations", message: message)
        ]
    }

    var summary: String {
        book.withLock { book in
            let unknown = book.creations.count { $0.answers.isEmpty }
            return "\(book.creations.count) creations, \(unknown) of them never answered"
        }
    }
}
