import CaseAPI
import CaseClient
import CaseModel
import HistoryChecker
import Primitives
import ProcessSupport

/// Performs all actions with all roles on a few cases, and checks each case's history against the
/// lifecycle rules. Also checks that requesters never see staff-only text.
final class LifecycleLoad: Workload {
    static let workers = 3
    /// The number of operations after which the workload moves to a new case.
    static let operationsPerCase = 60
    /// The number of unknown outcomes after which it moves on too. The checker may have to try each
    /// subset of them, and on a starved machine most outcomes are unknown.
    static let unknownPerCase = 6
    /// The percentage of commands that specify an expected version.
    static let versionPercent = 15

    private struct Book: Sendable {
        var current: CaseID?
        var order: [CaseID] = []
        var histories: [CaseID: [LifecycleModel.Step]] = [:]
    }

    private let book = Locked(Book())
    private let shown = Locked(0)
    private let changing = Turn()

    func prepare(_ stage: BenchDirectory) async throws { try await renew(stage, from: nil) }

    private func renew(_ stage: BenchDirectory, from old: CaseID?) async throws {
        try await changing.alone {
            guard book.withLock({ $0.current }) == old else { return }
            let name = People.requesters[0]
            let client = try stage.client(name)
            let from = stage.journal.now
            let outcome = await stage.write {
                try await client.cases.create(
                    .saying("it began", title: "a life")
                )
            }
            guard case .done(let receipt) = outcome else { return }
            let id = receipt.id
            let new = NewCase(
                title: "a life",
                requester: Requester(identity: UserID(name)),
                channel: .api,
                firstMessage: CaseMessage(text: "it began"),
                queue: LifecycleDraw.queue
            )
            let command = Self.command(name, nil, .create(new))
            let step = LifecycleModel.Step(
                .command(command),
                try Self.output(receipt),
                from: from,
                to: stage.journal.now
            )
            book.withLock { book in
                book.current = id
                book.order.append(id)
                book.histories[id] = [step]
            }
        }
    }

    static func command(
        _ who: String,
        _ id: CaseID?,
        _ action: CaseAction,
        expecting version: UInt64? = nil
    ) -> CaseCommand {
        CaseCommand(
            actor: LifecycleDraw.actor(who),
            target: id,
            action: action,
            expectedVersion: version,
            salt: [UInt8](repeating: 0, count: CaseLimits.saltBytes),
            setsPending: true
        )
    }

    private static func output(_ receipt: ClientReceipt) throws -> LifecycleModel.Output {
        .accepted(
            version: receipt.version,
            status: try status(receipt.statusIfKnown),
            assignee: receipt.assignee.isEmpty ? nil : UserID(receipt.assignee)
        )
    }

    private static func status(_ wire: CaseStatus?) throws -> CaseStatus {
        guard let wire else { throw ChaosError.noService("a response without a status") }
        return wire
    }

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<Self.workers { group.addTask { try await self.work(stage, number) } }
            group.addTask { try await self.poll(stage) }
            group.addTask { try await self.spy(stage) }
        }
    }

    static func isFull(_ history: [LifecycleModel.Step]) -> Bool {
        history.count >= operationsPerCase
            || history.count { $0.returnedAt == nil } >= unknownPerCase
    }

    private func work(_ stage: BenchDirectory, _ worker: Int) async throws {
        var random = stage.random("lifecycle \(worker)")
        var number = 0
        while !stage.isOver {
            let (id, history) = book.withLock { book in
                (book.current, book.current.flatMap { book.histories[$0] } ?? [])
            }
            guard let id, !Self.isFull(history) else {
                try await renew(stage, from: id)
                await stage.rest()
                continue
            }
            number += 1
            let deed = LifecycleDraw.deed(words: "l\(worker)-\(number)", &random)
            let names = Int.random(in: 0..<100, using: &random) < Self.versionPercent
            let version = names ? UInt64.random(in: 1...12, using: &random) : nil
            try await act(stage, worker, deed, on: id, expecting: version)
            await stage.rest()
        }
    }

    private func act(
        _ stage: BenchDirectory,
        _ worker: Int,
        _ deed: Deed,
        on id: CaseID,
        expecting version: UInt64?
    ) async throws {
        let client = try stage.client(deed.who, first: worker)
        let from = stage.journal.now
        let outcome = await stage.write {
            try await client.cases.execute(
                deed.asClient,
                on: id,
                expecting: version
            )
        }
        let input = CaseInput.command(
            Self.command(deed.who, id, deed.asModel, expecting: version)
        )
        let to = stage.journal.now
        let step: LifecycleModel.Step
        switch outcome {
        case .done(let receipt):
            step = LifecycleModel.Step(input, try Self.output(receipt), from: from, to: to)
        case .refused(let error):
            step = LifecycleModel.Step(input, .refused(error.kindName), from: from, to: to)
        case .unknown: step = LifecycleModel.Step(unknown: input, from: from)
        case .failed: return
        }
        note(id, step)
    }

    private func note(_ id: CaseID, _ step: LifecycleModel.Step) {
        book.withLock { $0.histories[id, default: []].append(step) }
    }

    /// Reads the current case as a supervisor, through each node in turn.
    private func poll(_ stage: BenchDirectory) async throws {
        var turn = 0
        while !stage.isOver {
            let client = try stage.client(People.supervisor, first: turn, alone: true)
            turn += 1
            if let id = book.withLock({ $0.current }) {
                let from = stage.journal.now
                let found = await stage.read { try await client.cases.get(id) }
                if let found {
                    let view = try Self.view(found)
                    let to = stage.journal.now
                    note(id, LifecycleModel.Step(.read, .seen(view), from: from, to: to))
                }
            }
            await stage.rest()
        }
    }

    private static func view(_ found: ClientRecord) throws -> CaseView {
        CaseView(
            version: found.version,
            status: try status(found.statusIfKnown),
            assignee: found.assignee.isEmpty ? nil : UserID(found.assignee),
            title: found.title,
            entryCount: found.entryCount
        )
    }

    // MARK: The requester's view

    /// Reads the case and its history as the requester, and checks that no staff-only text leaks.
    private func spy(_ stage: BenchDirectory) async throws {
        var turn = 0
        while !stage.isOver {
            let client = try stage.client(People.requesters[0], first: turn)
            turn += 1
            if let id = book.withLock({ $0.current })?.description {
                let found = await stage.read { try await client.cases.get(CaseID(checking: id)) }
                let page = await stage.read {
                    try await client.cases.listEntries(CaseID(checking: id), pageSize: 500)
                }
                var texts = (page?.entries ?? []).map { String(describing: $0) }
                if let found { texts.append(String(describing: found)) }
                judge(stage, id, texts)
            }
            await stage.rest()
        }
    }

    private func judge(_ stage: BenchDirectory, _ id: String, _ texts: [String]) {
        let leaks = Secrecy.violations(of: id, texts, mark: BenchDirectory.staffMark)
        shown.withLock { $0 += texts.count }
        // Report only the first leak, because a long run would repeat it many times.
        guard let first = leaks.first,
            !stage.journal.violations.contains(where: { $0.check == first.check })
        else { return }
        stage.journal.violated(first)
    }

    // MARK: The end

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let book = book.withLock { $0 }
        var violations: [Violation] = []
        for id in book.order {
            var history = book.histories[id] ?? []
            let entries = try await stage.history(of: id.description)
            history += TimerSteps.steps(entries, from: history.first?.invokedAt ?? 0)
            if let violation = LifecycleModel.violation(of: id, history) {
                violations.append(violation)
            }
        }
        return violations
    }

    var summary: String {
        book.withLock { book in
            let steps = book.histories.values.reduce(0) { $0 + $1.count }
            return "\(book.order.count) lives, \(steps) operations, "
                + "\(shown.withLock { $0 }) things shown to requesters"
        }
    }
}
