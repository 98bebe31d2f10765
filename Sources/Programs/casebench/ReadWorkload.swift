import CaseClient
import Primitives

/// Linearizable reads of single cases.
struct ReadWorkload: Workload {
    static let name = "read"

    let stage: BenchDirectory
    let cases: [AssignedCase]
    let seed: UInt64

    init(stage: BenchDirectory, caseCount: Int, seed: UInt64) async throws {
        self.stage = stage
        self.seed = seed
        cases = try await AssignedCase.make(caseCount, on: stage)
    }

    func worker(_ index: Int) -> Worker {
        Worker(load: self, index: index, random: SeededGenerator(seed: seed &+ UInt64(index)))
    }

    /// Collects the workers' findings and checks every case once more. The workers have already
    /// checked each response on arrival.
    func audit(_ workers: [Worker]) async throws -> Audit {
        var audit = Audit()
        for worker in workers {
            for finding in worker.wrong { audit.fail(finding) }
        }
        let audits = try await inParallel(cases.count, inFlight: AssignedCase.inFlight) { index in
            let known = cases[index]
            let record = try await stage.client(index).cases.get(
                known.id,
                options: known.assignee.call
            )
            var audit = Audit()
            audit.check(known.id, stored: [], lines: [], run: stage.run, payloadBytes: 0)
            if record.title != known.title {
                audit.fail("\(known.id): another title than was given")
            }
            return audit
        }
        for other in audits { audit.merge(other) }
        return audit
    }

    /// Reads random cases.
    struct Worker: LoadWorker {
        let load: ReadWorkload
        let index: Int
        var random: SeededGenerator
        var wrong: [String] = []

        mutating func step(_ meter: inout Meter) async {
            let known = load.cases[Int.random(in: load.cases.indices, using: &random)]
            let client = load.stage.client(index)
            do throws(CaseClientError) {
                let record = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.get(known.id, options: known.assignee.call)
                }
                meter.rounds += 1
                let isRight = record.id == known.id && record.title == known.title
                if !isRight, wrong.count < Audit.findingsMax {
                    wrong.append("\(known.id): a read answered something else")
                }
            } catch {
                // Ignore the error: `meter` has counted it, and a failed read changes no data.
                return
            }
        }
    }
}
