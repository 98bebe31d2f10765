import NIOCore
import Primitives
import ShardRuntime
import Synchronization

/// Wakes one background job. A ring is kept until the job waits again, so a change during a round
/// causes another round. A new alarm has rung already.
package final class JobAlarm: Sendable {
    fileprivate let rings = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    fileprivate let dueAt = Mutex(Timestamp.distantFuture)

    package init() { ring() }

    package func ring() { rings.continuation.yield() }

    /// Rings when the cluster's clock reaches `time`, also by a jump. Replaces the previous time.
    /// Only the coordinator watches that clock.
    func ring(at time: Timestamp) { dueAt.withLock { $0 = time } }
}

/// The alarms of a node's background jobs.
final class JobAlarms: Sendable {
    /// All jobs run this often without a ring, which limits the harm of a change that rings no alarm.
    static let safetyInterval = Duration.seconds(60)

    fileprivate let all = Mutex<[ObjectIdentifier: JobAlarm]>([:])

    func ringAll() { for alarm in all.withLock({ $0 }).values { alarm.ring() } }

    func ring(dueBy now: Timestamp) {
        for alarm in all.withLock({ $0 }).values where alarm.dueAt.withLock({ $0 }) <= now {
            alarm.ring(at: .distantFuture)
            alarm.ring()
        }
    }
}

extension ServiceContext {
    /// Gives every job another round, after a change that no Raft group knows of.
    package func wakeJobs() { alarms.ringAll() }

    /// Sleeps until a job has a reason for another round: its alarm rings, the system group applies
    /// a command, or the leader of a local replica changes. A job with work left rings its own alarm.
    ///
    /// - Parameters:
    ///   - alarm: belongs to one job, for as long as the node runs.
    ///   - pause: the shortest sleep. It limits the rounds on a busy node, and the retries.
    ///   - limit: the longest sleep after that pause.
    /// - Returns: false if the task is cancelled.
    package func wait(
        for alarm: JobAlarm,
        after pause: Duration,
        atMost limit: Duration? = nil
    ) async -> Bool {
        alarms.all.withLock { $0[ObjectIdentifier(alarm)] = alarm }
        let loop = system.eventLoop
        let earliest = loop.now + TimeAmount(pause)
        let timer = limit.map {
            loop.scheduleTask(deadline: earliest + TimeAmount(max($0, .zero)), alarm.ring)
        }
        defer { timer?.cancel() }
        var rings = alarm.rings.stream.makeAsyncIterator()
        // The ring is awaited before the pause, so that an idle job wakes once for a round.
        guard await rings.next() != nil else { return false }
        let left = earliest - loop.now
        if left > .zero {
            guard await sleep(for: Duration(left)) else { return false }
            // The coming round also serves the rings during the pause.
            alarm.ring()
            await rings.next()
        }
        return !Task.isCancelled
    }
}
