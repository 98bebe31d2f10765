import CaseClient

/// Runs whole case lifecycles of five durable commands. The requester creates a case. An agent
/// takes it, replies and proposes a solution. The requester accepts the solution.
struct LifecycleWorkload: Workload {
    static let name = "lifecycle"

    let stage: BenchDirectory
    let payloadBytes: Int

    func worker(_ index: Int) -> Worker {
        Worker(stage: stage, payloadBytes: payloadBytes, index: index)
    }

    func audit(_ workers: [Worker]) async throws -> Audit {
        // A requester can see only their own cases, so each case is read back as its requester.
        var readers: [CaseID: BenchDirectory.Actor] = [:]
        var finished: Set<CaseID> = []
        for worker in workers {
            for line in worker.journal.lines { readers[line.caseID] = worker.requester }
            finished.formUnion(worker.finished)
        }
        let known = readers
        let closed = finished
        let fallback = stage.requesters[0]
        return try await Auditor(stage: stage, payloadBytes: payloadBytes).run(
            workers.map(\.journal),
            reader: { known[$0] ?? fallback },
            also: { record, audit in
                let isEnded = record.status == .closed || record.status == .archived
                if closed.contains(record.id), !isEnded {
                    audit.fail("\(record.id): was accepted, and is \(record.status.label)")
                }
            }
        )
    }

    /// Acts as both an agent and a requester, on one case at a time.
    struct Worker: LoadWorker {
        let stage: BenchDirectory
        let payloadBytes: Int
        let index: Int
        var sequence = 0
        var journal = Journal()
        var finished: [CaseID] = []

        var agent: BenchDirectory.Actor { stage.agents[index % stage.agents.count] }
        var requester: BenchDirectory.Actor { stage.requesters[index % stage.requesters.count] }

        mutating func step(_ meter: inout Meter) async {
            let client = stage.client(index)
            let requester = requester
            let agent = agent
            do throws(CaseClientError) {
                let opening = nextMarker()
                let new = CreateRequest.with {
                    $0.title = "bench \(stage.run) life \(index)/\(sequence)"
                    $0.message = opening.text(bytes: payloadBytes)
                    $0.queue = stage.queue
                    $0.requester = .init(identity: .init(requester.name))
                }
                let created = try await meter.time { () async throws(CaseClientError) in
                    // Only staff may choose a queue, so the agent creates the case for the customer.
                    try await client.cases.create(new, options: agent.call)
                }
                let id = created.id
                journal.add(id, opening, .acknowledged(version: created.version))
                _ = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(.assignToMe, on: id, options: agent.call)
                }
                try await comment(id, &meter)
                _ = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(
                        .resolve(note: "Done.", message: "This should do."),
                        on: id,
                        options: agent.call
                    )
                }
                _ = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(.acceptSolution, on: id, options: requester.call)
                }
                finished.append(id)
                meter.rounds += 1
            } catch {
                // Ignore the error: `meter` has counted it, and `journal` has recorded any failed
                // reply.
                return
            }
        }

        private mutating func comment(
            _ id: CaseID,
            _ meter: inout Meter
        ) async throws(CaseClientError) {
            let client = stage.client(index)
            let agent = agent
            let marker = nextMarker()
            let text = marker.text(bytes: payloadBytes)
            do {
                let receipt = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(.reply(text), on: id, options: agent.call)
                }
                journal.add(id, marker, .acknowledged(version: receipt.version))
            } catch {
                journal.add(id, marker, Journal.Outcome(error))
                throw error
            }
        }

        private mutating func nextMarker() -> Marker {
            sequence += 1
            return Marker(run: stage.run, worker: index, sequence: sequence)
        }
    }
}
