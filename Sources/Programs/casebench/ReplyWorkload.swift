import CaseClient
import Primitives

/// Adds replies to existing cases. A reply is the smallest durable command.
struct ReplyWorkload: Workload {
    static let name = "reply"

    let stage: BenchDirectory
    let cases: [AssignedCase]
    let payloadBytes: Int
    let seed: UInt64

    init(stage: BenchDirectory, caseCount: Int, payloadBytes: Int, seed: UInt64) async throws {
        self.stage = stage
        self.payloadBytes = payloadBytes
        self.seed = seed
        cases = try await AssignedCase.make(caseCount, on: stage)
    }

    func worker(_ index: Int) -> Worker {
        Worker(load: self, index: index, random: SeededGenerator(seed: seed &+ UInt64(index)))
    }

    func audit(_ workers: [Worker]) async throws -> Audit {
        let assignees = Dictionary(uniqueKeysWithValues: cases.map { ($0.id, $0.assignee) })
        let fallback = stage.agents[0]
        return try await Auditor(stage: stage, payloadBytes: payloadBytes).run(
            workers.map(\.journal),
            reader: { assignees[$0] ?? fallback }
        )
    }

    /// A worker that picks a random case and adds a reply as the case's assignee.
    struct Worker: LoadWorker {
        let load: ReplyWorkload
        let index: Int
        var random: SeededGenerator
        var sequence = 0
        var journal = Journal()

        mutating func step(_ meter: inout Meter) async {
            let target = load.cases[Int.random(in: load.cases.indices, using: &random)]
            sequence += 1
            let marker = Marker(run: load.stage.run, worker: index, sequence: sequence)
            let text = marker.text(bytes: load.payloadBytes)
            let client = load.stage.client(index)
            do throws(CaseClientError) {
                let receipt = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(
                        .reply(text, keepOpen: true),
                        on: target.id,
                        options: target.assignee.call
                    )
                }
                journal.add(target.id, marker, .acknowledged(version: receipt.version))
                meter.rounds += 1
            } catch {
                journal.add(target.id, marker, Journal.Outcome(error))
            }
        }
    }
}

/// A case, and the agent who owns it.
struct AssignedCase: Sendable {
    let id: CaseID
    let title: String
    let assignee: BenchDirectory.Actor

    /// The number of cases created or checked concurrently.
    static let inFlight = 64

    /// Creates cases that are open and owned from the start, as an agent does during a phone call.
    static func make(_ count: Int, on stage: BenchDirectory) async throws -> [AssignedCase] {
        try await inParallel(count, inFlight: inFlight) { index in
            let assignee = stage.agents[index % stage.agents.count]
            let title = "bench \(stage.run) case \(index)"
            let receipt = try await stage.client(index).cases.create(
                CreateRequest.with {
                    $0.title = title
                    $0.message = "A case to load."
                    $0.requester = .init(
                        name: "Bench \(index)",
                        email: "bench-\(index)@example.com"
                    )
                    $0.queue = stage.queue
                    $0.assignToMe = true
                },
                options: assignee.call
            )
            return AssignedCase(id: receipt.id, title: title, assignee: assignee)
        }
    }
}
