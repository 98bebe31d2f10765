import NIOCore
import NIOPosix
import ShardRuntime
import Synchronization

/// Pings the node's essential threads and reports which of them have not responded.
///
/// Each thread has at most one ping outstanding, so a thread that hangs for hours causes no memory
/// growth.
final class LivenessCheck: Sendable {
    /// A monitored thread: its name and a function that pings it.
    struct Beat: Sendable {
        let name: String
        let ask: @Sendable (_ answer: @escaping @Sendable () -> Void) -> Void
    }

    private let beats: [Beat]
    /// For each thread, the monotonic time in milliseconds at which its outstanding ping was sent.
    private let askedAt: Mutex<[Int64?]>

    init(_ beats: [Beat]) {
        self.beats = beats
        askedAt = Mutex(Array(repeating: nil, count: beats.count))
    }

    /// Monitors the event loops and the thread that writes and syncs the log.
    convenience init(loops: any EventLoopGroup, log: LogWriter, metrics: MetricRegistry) {
        let delay = Histogram(
            "casecluster_event_loop_delay_seconds",
            "Seconds that an event loop took to get to what it was given; each is asked every five seconds."
        )
        metrics.register(delay)
        var beats = loops.makeIterator().enumerated().map { index, loop in
            Beat(name: "event loop \(index)") { answer in
                let asked = SystemClock.monotonicNanoseconds()
                loop.execute {
                    delay.observe(nanoseconds: SystemClock.monotonicNanoseconds() - asked)
                    answer()
                }
            }
        }
        beats.append(Beat(name: "log writer") { answer in log.segmentBytes { _ in answer() } })
        self.init(beats)
    }

    /// Monitors the threads that read the stores. A ping waits in their queue, as a read does.
    convenience init(readers: NIOThreadPool) {
        self.init([Beat(name: "reader threads") { answer in readers.submit { _ in answer() } }])
    }

    /// Pings every thread that has no ping outstanding.
    func ask() {
        let now = SystemClock.monotonicMilliseconds()
        let due = askedAt.withLock { asked in
            let due = asked.indices.filter { asked[$0] == nil }
            for index in due { asked[index] = now }
            return due
        }
        for index in due {
            beats[index].ask { [self] in askedAt.withLock { $0[index] = nil } }
        }
    }

    /// The threads that have not responded, each with the age of its ping in milliseconds.
    var owing: [(name: String, milliseconds: Int64)] {
        let now = SystemClock.monotonicMilliseconds()
        let asked = askedAt.withLock { $0 }
        return zip(beats, asked).compactMap { beat, asked in
            asked.map { (beat.name, max(0, now - $0)) }
        }
    }
}
