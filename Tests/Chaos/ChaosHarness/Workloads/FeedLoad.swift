import CaseClient
import Primitives
import ProcessSupport

/// Runs two subscribers of the change feed. One stays subscribed. The other repeatedly disconnects
/// and resumes from its last token.
final class FeedLoad: Workload {
    /// The subscriber that tests resuming disconnects after a random number of events in this
    /// range.
    static let leavesAfter = 5...150
    /// How long a subscriber waits while no node responds. This is longer than any fault.
    static let reconnectTimeout = Duration.seconds(120)
    /// How long the subscribers may take to catch up after the cluster is healed.
    static let finishLimit = Duration.seconds(60)

    private struct Book: Sendable {
        var seen: [String: FeedHistory] = [:]
        var latest: [String: [String: UInt64]] = [:]
        var resumes = 0
        /// The subscribers whose stream failed. That failure is already reported, so the check does
        /// not also report their missing events.
        var ended: Set<String> = []
    }

    private let book = Locked(Book())
    private let following = Locked<[Task<Void, Never>]>([])
    static let followers = ["the stayer", "the leaver"]

    /// Subscribes before the load starts, so that no event is missed.
    func prepare(_ stage: BenchDirectory) async throws {
        for (position, name) in Self.followers.enumerated() {
            let client = try stage.client(People.supervisor, first: position + 1)
            let task = Task { await self.follow(stage, client, name, leaves: position == 1) }
            following.withLock { $0.append(task) }
        }
    }

    func run(_ stage: BenchDirectory) async throws {
        while !stage.isOver { await stage.cluster.pause(ChaosCluster.pollInterval) }
    }

    private func follow(
        _ stage: BenchDirectory,
        _ client: CaseClient,
        _ name: String,
        leaves: Bool
    ) async {
        var random = stage.random(name)
        var token = ""
        while !Task.isCancelled {
            var request = WatchRequest()
            request.resumeToken = token
            request.fromStart = token.isEmpty
            let limit = leaves ? Int.random(in: Self.leavesAfter, using: &random) : Int.max
            var count = 0
            do {
                for try await event in try client.cases.watch(
                    request,
                    timeout: Self.reconnectTimeout
                ) {
                    token = event.resumeToken
                    note(event, name)
                    count += 1
                    if count >= limit { break }
                }
            } catch {
                guard !Task.isCancelled else { return }
                book.withLock { _ = $0.ended.insert(name) }
                stage.journal.violated(
                    Violation(
                        check: "feed",
                        subject: name,
                        message: "the feed ended: \(error)"
                    )
                )
                return
            }
            guard !Task.isCancelled else { return }
            book.withLock { $0.resumes += 1 }
            stage.journal.count(.resumed)
        }
    }

    private func note(_ event: WatchEvent, _ name: String) {
        guard !event.removed, !event.heartbeat else { return }
        book.withLock { book in
            book.seen[name, default: FeedHistory()].events.append(
                FeedHistory.Event(caseID: event.idText, version: event.version)
            )
            let known = book.latest[name]?[event.idText] ?? 0
            book.latest[name, default: [:]][event.idText] = max(known, event.version)
        }
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let clock = ContinuousClock()
        let end = clock.now + Self.finishLimit
        var final: [String: UInt64] = [:]
        // Fetch the cases' latest versions again on each poll. The coordinator is still archiving
        // cases, which changes their versions.
        repeat {
            final = try await versions(stage)
            let isThere = book.withLock { book in
                Self.followers.filter { !book.ended.contains($0) }.allSatisfy { name in
                    final.allSatisfy { book.latest[name]?[$0.key] ?? 0 >= $0.value }
                }
            }
            if isThere { break }
            await stage.cluster.pause(ChaosCluster.pollInterval)
        } while clock.now < end
        let tasks = following.withLock { $0 }
        for task in tasks { task.cancel() }
        for task in tasks { await task.value }
        return book.withLock { book in
            Self.followers.flatMap { name in
                (book.seen[name] ?? FeedHistory())
                    .violations(of: name, final: book.ended.contains(name) ? [:] : final)
            }
        }
    }

    private func versions(_ stage: BenchDirectory) async throws -> [String: UInt64] {
        var versions: [String: UInt64] = [:]
        for found in try await stage.allCases() { versions[found.idText] = found.version }
        return versions
    }

    var summary: String {
        book.withLock { book in
            let counts = Self.followers.map { book.seen[$0]?.events.count ?? 0 }
            return
                "\(counts[0]) events followed to the end, \(counts[1]) over \(book.resumes) resumes"
        }
    }
}
