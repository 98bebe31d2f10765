import CaseClient
import Primitives
import ProcessSupport
import Testing

@testable import casebench

/// Generates write load. Each worker adds numbered comments to its own case, one at a time. It
/// retries a comment with the same idempotency key until it is acknowledged, even if the node fails
/// in between.
///
/// The comment texts, the journal and the final verification reuse code from casebench.
final class CommentLoad: Sendable {
    struct Worker: Sendable {
        let number: Int
        let caseID: String
        let shard: Int
        /// The case's version after each acknowledged comment.
        var versions: [UInt64] = []

        fileprivate func marker(_ sequence: Int) -> Marker {
            Marker(run: CommentLoad.run, worker: number, sequence: sequence)
        }
    }

    struct Counts: Sendable {
        var acknowledged = 0
        var retried = 0
        /// The number of requests awaiting a response.
        var inFlight = 0
        /// The first few errors that the client threw.
        var firstErrors: [CaseClientError] = []
    }

    private struct State {
        var workers: [Worker] = []
        var tasks: [Task<Void, Never>] = []
        var counts = Counts()
        var isPaused = false
        var isStopping = false
        var lastAt: [Int: ContinuousClock.Instant] = [:]
        var silences: [Int: Duration] = [:]
        /// The workers that have received no acknowledgement since `silences(during:)` last reset
        /// this set.
        var missing: Set<Int> = []
    }

    /// The maximum number of errors kept for failure messages.
    private static let errorsKept = 16
    private static let run = "load"

    let client: CaseClient
    private let textBytes: Int
    private let state = Locked(State())

    /// Creates a case for each worker and starts the workers. `client` must have an agent's token.
    /// Pass the cluster's shard count as `shards` to spread the cases evenly over the shards.
    init(
        _ client: CaseClient,
        workers count: Int,
        shards: Int = 1,
        textBytes: Int = 220
    ) async throws {
        self.client = client
        self.textBytes = textBytes
        while workers.count < count {
            let caseID = try await client.create(.entered("a worker's case", asOwner: true)).caseID
            let shard = Int(try CaseID(parsing: caseID).shard.rawValue)
            // The cluster chooses each new case's shard. To spread the load evenly, skip this case
            // if its shard already has enough workers.
            guard workers.count(where: { $0.shard == shard }) * shards < count else { continue }
            let worker = Worker(number: workers.count, caseID: caseID, shard: shard)
            state.withLock { $0.workers.append(worker) }
        }
        let tasks = workers.map { worker in Task { await self.work(worker) } }
        state.withLock { $0.tasks = tasks }
    }

    var workers: [Worker] { state.value.workers }
    var total: Counts { state.value.counts }

    /// Pauses or resumes the workers. A paused worker waits before its next attempt.
    func pause(_ isPaused: Bool) { state.withLock { $0.isPaused = isPaused } }

    /// Makes the workers stop after their current comment.
    func stop(cancelling: Bool = false) async {
        state.withLock { $0.isStopping = true }
        for task in state.value.tasks where cancelling { task.cancel() }
        for task in state.value.tasks { await task.value }
    }

    /// Waits until `count` more comments have been acknowledged.
    func advance(by count: Int) async {
        let target = total.acknowledged + count
        await state.wait { $0.counts.acknowledged >= target }
    }

    /// Runs `fault` and returns each shard's longest gap between two acknowledgements. The
    /// measurement ends when `fault` has returned and every worker has received a new
    /// acknowledgement.
    ///
    /// Measuring only until the first acknowledgement would understate the outage, because a node's
    /// last responses can arrive after it was killed.
    func silences(during fault: () async throws -> Void) async rethrows -> [Duration] {
        state.withLock { state in
            state.silences = [:]
            state.missing = Set(state.workers.indices)
        }
        try await fault()
        await state.wait { $0.missing.isEmpty }
        return state.value.silences.sorted { $0.key < $1.key }.map(\.value)
    }

    private func work(_ worker: Worker) async {
        var number = 0
        while await state.first({ $0.isStopping ? false : $0.isPaused ? nil : true }) {
            state.withLock { $0.counts.inFlight += 1 }
            defer { state.withLock { $0.counts.inFlight -= 1 } }
            do throws(CaseClientError) {
                let receipt = try await client.execute(
                    .comment(worker.marker(number).text(bytes: textBytes)),
                    on: worker.caseID,
                    options: CaseCallOptions(idempotencyKey: "w\(worker.number)-\(number)")
                )
                acknowledged(worker, version: receipt.version)
                number += 1
            } catch {
                // The node is down or stopping. Retry the comment with the same idempotency key.
                state.withLock { state in
                    state.counts.retried += 1
                    if state.counts.retried <= Self.errorsKept {
                        state.counts.firstErrors.append(error)
                    }
                }
            }
        }
    }

    private func acknowledged(_ worker: Worker, version: UInt64) {
        state.withLock { state in
            let now = ContinuousClock.now
            let last = state.lastAt.updateValue(now, forKey: worker.shard) ?? now
            state.silences[worker.shard] = max(state.silences[worker.shard] ?? .zero, now - last)
            state.missing.remove(worker.number)
            state.workers[worker.number].versions.append(version)
            state.counts.acknowledged += 1
        }
    }

    /// Stops the workers and checks that the stored comments match the acknowledged ones.
    func expectIntact(_ place: String = "") async throws {
        let audit = try await audit()
        #expect(audit.isClean, "\(place) \(audit)")
    }

    /// Stops the workers, and counts the acknowledged comments that are gone.
    func lost() async throws -> Int { try await audit().lost }

    /// Reads every case and compares contents and order with what was acknowledged.
    private func audit() async throws -> Audit {
        await stop()
        var audit = Audit()
        for worker in workers {
            let id = worker.caseID
            var journal = Journal()
            for (number, version) in worker.versions.enumerated() {
                journal.add(id, worker.marker(number), .acknowledged(version: version))
            }
            journal.add(id, worker.marker(worker.versions.count), .unknown)
            var stored: [Audit.Stored] = []
            do throws(CaseClientError) {
                for try await entry in client.entries(of: id) where entry.kind == .comment {
                    if Marker(entry.text)?.run != Self.run {
                        audit.fail("\(id): a foreign comment")
                    }
                    stored.append(
                        .init(number: entry.number, version: entry.version, text: entry.text)
                    )
                }
                if try await !client.verify(id).valid { audit.fail("\(id): a broken chain") }
            } catch {
                // A missing case or access token also counts as data loss, because the cluster had
                // acknowledged creating both.
                guard [.notFound, .unauthenticated].contains(error.code) else { throw error }
                audit.fail("\(id): \(error.code)")
            }
            audit.check(
                id,
                stored: stored,
                lines: journal.lines,
                run: Self.run,
                payloadBytes: textBytes
            )
        }
        return audit
    }
}

extension LocalCluster {
    /// Starts workers that continuously add comments, using a client that knows all nodes.
    func load(workers: Int, shards: Int) async throws -> CommentLoad {
        try await CommentLoad(enrol("load", .agent), workers: workers, shards: shards)
    }

    /// Stops the load. Checks that every comment was stored exactly once, that the replicas are
    /// equal, and that all nodes stop cleanly.
    func finish(_ load: CommentLoad) async throws {
        try await load.expectIntact()
        try await expectEqualReplicas()
        try await stopAll()
    }
}

extension Duration {
    /// The duration formatted as whole milliseconds.
    var inMilliseconds: String { "\(Int(self / .milliseconds(1))) ms" }
}
