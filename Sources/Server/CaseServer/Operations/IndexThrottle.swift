import Glibc

/// Limits the search indexer's processor time while commands keep the machine busy. A low priority
/// alone is not enough: a container's quota, the caches and the disk are shared regardless.
struct IndexThrottle {
    /// A reading of clocks, in microseconds, and of the feeds.
    struct Sample {
        var time: Int64
        /// The processor time of the whole process, and of the indexer's thread.
        var process: Int64
        var own: Int64
        /// The sum of the feeds' positions.
        var changes: UInt64

        /// Call this on the indexer's thread.
        static func now(changes: UInt64) -> Sample {
            func read(_ clock: clockid_t) -> Int64 {
                var time = timespec()
                clock_gettime(clock, &time)
                return Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000
            }
            return Sample(
                time: read(CLOCK_MONOTONIC),
                process: read(CLOCK_PROCESS_CPUTIME_ID),
                own: read(CLOCK_THREAD_CPUTIME_ID),
                changes: changes
            )
        }
    }

    /// The node is busy if its other threads use this share of the machine, in percent, and cases
    /// change at least this often in a second.
    private static let busyPercent: Int64 = 20
    private static let busyChangesPerSecond: Int64 = 200
    /// The indexer's share of a busy machine, in percent.
    private static let sharePercent: Int64 = 2
    /// The load is judged over at least this many microseconds.
    private static let windowMin: Int64 = 300_000
    /// A node stays busy for this many microseconds. Its stores publish their changes only once a
    /// second, so a window without any proves nothing.
    private static let busyTimeMin: Int64 = 2_000_000

    private let cores: Int64
    private var window: Sample?
    private var previous: Sample?
    private var busyUntil = Int64.min
    /// The microseconds of processor time that the indexer may still use; negative after a long step.
    private var credit: Int64 = 0

    init(cores: Int) { self.cores = Int64(cores) }

    /// Returns whether the indexer may take a step now.
    mutating func allows(_ now: Sample) -> Bool {
        let (start, last) = (window ?? now, previous ?? now)
        (window, previous) = (start, now)
        let elapsed = now.time - start.time
        if elapsed >= Self.windowMin {
            let others = now.process - start.process - (now.own - start.own)
            let changes = Int64(clamping: max(now.changes, start.changes) - start.changes)
            let isBusy =
                others * 100 >= elapsed * cores * Self.busyPercent
                && changes >= Self.busyChangesPerSecond * elapsed / 1_000_000
            if isBusy { busyUntil = now.time + Self.busyTimeMin }
            window = now
        }
        let earned = min(now.time - last.time, 1_000_000) * cores * Self.sharePercent / 100
        credit =
            now.time < busyUntil ? min(credit + earned, cores * 10_000) - (now.own - last.own) : 0
        return credit >= 0
    }
}
