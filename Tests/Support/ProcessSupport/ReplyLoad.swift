import CaseClient
import Primitives

/// Generates write load. Each worker adds numbered replies to its own case, one at a time. It
/// retries a reply with the same idempotency key until it is acknowledged, even if the node fails
/// in between.
package final class ReplyLoad: Sendable {
    package struct Worker: Sendable {
        let number: Int
        package let caseID: CaseID
        let shard: Int
        /// The case's version after each acknowledged reply.
        package var versions: [UInt64] = []
    }

    package struct Counts: Sendable {
        package var acknowledged = 0
        package var retried = 0
        /// The number of requests awaiting a response.
        package var inFlight = 0
        /// The first few errors that the client threw.
        package var firstErrors: [CaseClientError] = []
    }

    /// Receives the duration of each finished call, and its error if it failed.
    package typealias Observer = @Sendable (Duration, CaseClientError?) -> Void

    private struct State {
        var workers: [Worker] = []
        var tasks: [Task<Void, Never>] = []
        var counts = Counts()
        var isStopping = false
        var lastAcknowledged: [Int: ContinuousClock.Instant] = [:]
        var longestSilence = Duration.zero
        /// The workers that `waitForEveryWorker` still waits for.
        var missing: Set<Int> = []
    }

    /// The maximum number of errors kept for failure messages.
    private static let errorsKept = 16

    package let client: CaseClient
    private let padding: String
    private let observer: Observer?
    private let state = Locked(State())

    /// Creates a case for each worker and starts the workers. `client` must have an agent's token.
    /// Pass the cluster's shard count as `shards` to spread the cases evenly over the shards.
    package init(
        _ client: CaseClient,
        workers count: Int,
        shards: Int = 1,
        textBytes: Int = 220,
        observer: Observer? = nil
    ) async throws {
        self.client = client
        self.observer = observer
        padding = String(repeating: "x", count: textBytes)
        while workers.count < count {
            let creations = (workers.count..<count).map { _ in
                Task {
                    try await client.cases.create(.entered("a worker's case", assignToMe: true))
                }
            }
            for creation in creations {
                let caseID = try await creation.value.id
                let shard = Int(caseID.shard.rawValue)
                // The cluster chooses each new case's shard. To spread the load evenly, skip this
                // case if its shard already has enough workers.
                guard workers.count(where: { $0.shard == shard }) * shards < count else { continue }
                let worker = Worker(number: workers.count, caseID: caseID, shard: shard)
                state.withLock { $0.workers.append(worker) }
            }
        }
        let tasks = workers.map { worker in Task { await self.work(worker) } }
        state.withLock { $0.tasks = tasks }
    }

    package var workers: [Worker] { state.value.workers }
    package var total: Counts { state.value.counts }

    /// Makes the workers stop after their current reply.
    package func stop() async {
        state.withLock { $0.isStopping = true }
        for task in state.value.tasks { await task.value }
    }

    /// Cancels the calls in flight, and ends every wait for acknowledgements.
    package func cancel() {
        state.withLock { $0.isStopping = true }
        for task in state.value.tasks { task.cancel() }
    }

    /// Waits until `count` more replies have been acknowledged.
    package func advance(by count: Int) async {
        let target = total.acknowledged + count
        await state.wait { $0.counts.acknowledged >= target || $0.isStopping }
    }

    /// Waits until every worker has received two more acknowledgements. One would prove nothing,
    /// because a node's last responses can arrive after it was killed.
    package func waitForEveryWorker() async {
        for _ in 0..<2 {
            state.withLock { $0.missing = Set($0.workers.indices) }
            await state.wait { $0.missing.isEmpty || $0.isStopping }
        }
    }

    /// Returns the longest gap between two acknowledgements of one shard since the previous call.
    /// A gap counts when it has ended.
    package func takeLongestSilence() -> Duration {
        state.withLock { exchange(&$0.longestSilence, with: .zero) }
    }

    private func text(_ worker: Worker, _ number: Int) -> String {
        "\(worker.number) \(number) \(padding)"
    }

    private func work(_ worker: Worker) async {
        var number = 0
        while !state.withLock({ $0.isStopping }) {
            state.withLock { $0.counts.inFlight += 1 }
            defer { state.withLock { $0.counts.inFlight -= 1 } }
            let began = ContinuousClock.now
            do throws(CaseClientError) {
                let receipt = try await client.cases.execute(
                    .reply(text(worker, number)),
                    on: worker.caseID,
                    options: CaseCallOptions(idempotencyKey: "w\(worker.number)-\(number)")
                )
                acknowledged(worker, version: receipt.version)
                observer?(.now - began, nil)
                number += 1
            } catch {
                // The node is down or stopping. Retry the reply with the same idempotency key.
                observer?(.now - began, error)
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
            let last = state.lastAcknowledged.updateValue(now, forKey: worker.shard) ?? now
            state.longestSilence = max(state.longestSilence, now - last)
            state.missing.remove(worker.number)
            state.workers[worker.number].versions.append(version)
            state.counts.acknowledged += 1
        }
    }

    /// Stops the workers and reads every case back.
    /// - Returns: the problem of each case that does not hold exactly the acknowledged replies, in
    ///   order, at their versions and with an intact audit chain. The reply that was in flight may
    ///   follow them.
    package func audit() async throws -> [(caseID: CaseID, problem: String)] {
        await stop()
        var problems: [(caseID: CaseID, problem: String)] = []
        for worker in workers {
            do throws(CaseClientError) {
                if let found = try await problem(of: worker) {
                    problems.append((worker.caseID, found))
                }
            } catch {
                // A missing case or access token also counts as data loss, because the cluster had
                // acknowledged creating both.
                guard [.notFound, .unauthenticated].contains(error.code) else { throw error }
                problems.append((worker.caseID, "\(error.code)"))
            }
        }
        return problems
    }

    private func problem(of worker: Worker) async throws(CaseClientError) -> String? {
        let versions = worker.versions
        var count = 0
        for try await entry in client.cases.entries(of: worker.caseID) where entry.kind == .reply {
            guard count <= versions.count else { return "reply \(count) was never sent" }
            guard entry.text == text(worker, count) else {
                return "reply \(count) reads '\(entry.text.prefix(16))'"
            }
            if count < versions.count, entry.version != versions[count] {
                return "reply \(count) has version \(entry.version), not \(versions[count])"
            }
            count += 1
        }
        guard count >= versions.count else {
            return "\(versions.count) replies were acknowledged, but \(count) are stored"
        }
        return try await client.cases.verifyAuditLog(worker.caseID).valid
            ? nil : "the audit chain is broken"
    }
}

extension Duration {
    /// The duration formatted as whole milliseconds.
    package var inMilliseconds: String { "\(Int(self / .milliseconds(1))) ms" }
}
