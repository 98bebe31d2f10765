import Primitives

/// Tracks a store's staleness: the time since it was last known to contain everything that its
/// group had committed.
///
/// Each heartbeat carries the leader's commit index. Once the store has applied that index, it is
/// up to date as of that heartbeat. Receiving heartbeats is not enough: a replica also gets them
/// while it is catching up, or while its disk is full or stalled.
///
/// A leader compares its store with its own commit index. Its store can lag too, because its
/// followers can form a quorum while its disk is stalled.
///
/// After a process pause, the sockets may hold old heartbeats, and a deposed leader may believe
/// that it still leads. Commit indexes are therefore ignored until such a leader would have stepped
/// down. After a shorter pause they count, but as of the tick before it. One case is not covered: a
/// partitioned leader underestimates its staleness until it steps down.
///
/// This is a pure value. Times are monotonic milliseconds.
package struct Staleness {
    /// The maximum number of commit index samples kept while the store lags. They cover three
    /// seconds of lag. Beyond that, staleness is overestimated.
    static let marksMax = 128
    /// The minimum interval between two samples of the leader's commit index, in milliseconds.
    package static let apart = ReplicaTicker.milliseconds
    /// If two ticks are further apart than this, the process is assumed to have been paused. The
    /// value equals the minimum election timeout.
    static let gapMax = Int64(ReplicaTicker.electionTicks) * ReplicaTicker.milliseconds
    /// How long commit indexes are ignored after this process was paused, because they may come
    /// from a leader that has since been replaced. Such a leader steps down within two election
    /// timeouts.
    static let doubt = 2 * gapMax

    private struct Mark {
        var committed: LogIndex
        var at: Int64
    }

    /// The leader's commit indexes that the store has not applied yet, each with the time it was
    /// received. Oldest first.
    private var marks: [Mark] = []
    private var applied: LogIndex
    /// The latest time as of which the store is known to contain all committed entries.
    private var completeAt: Int64?
    private var tickedAt: Int64?
    /// The tick before the latest one, if the latest was late.
    private var pausedAt: Int64?
    private var doubtedUntil = Int64.min

    /// - Parameter applied: The store's applied index at startup.
    package init(applied: LogIndex) { self.applied = applied }

    /// Records a tick and detects process pauses.
    mutating func ticked(at now: Int64) {
        if stoodStill(at: now) { doubtedUntil = now + Self.doubt }
        pausedAt = overdueTick(at: now)
        tickedAt = now
    }

    /// Records the leader's commit index. Set `isSure` if no other node can have become leader in
    /// the meantime.
    package mutating func leaderCommitted(
        _ committed: LogIndex,
        at now: Int64,
        isSure: Bool = false
    ) {
        guard isSure || (now >= doubtedUntil && !stoodStill(at: now)) else { return }
        let now = isSure ? now : overdueTick(at: now) ?? pausedAt ?? now
        if committed <= applied {
            // The store has applied this commit index. It is up to date, unless `marks` holds a
            // higher commit index that was reported earlier.
            if marks.isEmpty { completed(at: now) }
            return
        }
        guard marks.count < Self.marksMax else { return }
        if let last = marks.last, last.committed > committed || now - last.at < Self.apart {
            return
        }
        marks.append(Mark(committed: committed, at: now))
    }

    /// Records that all entries through `index` are visible in the store.
    package mutating func applied(through index: LogIndex) {
        applied = max(applied, index)
        let count = marks.prefix { $0.committed <= applied }.count
        guard count > 0 else { return }
        completed(at: marks[count - 1].at)
        marks.removeFirst(count)
    }

    /// Returns the latest tick if the next one is more than a tick late.
    private func overdueTick(at now: Int64) -> Int64? {
        tickedAt.flatMap { now - $0 > 2 * ReplicaTicker.milliseconds ? $0 : nil }
    }

    private func stoodStill(at now: Int64) -> Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.believesOldWords.isOn { return false }
        #endif
        return tickedAt.map { now - $0 > Self.gapMax } ?? false
    }

    private mutating func completed(at time: Int64) { completeAt = max(completeAt ?? time, time) }

    /// Returns the staleness at `now`, or nil if the store was never known to be up to date.
    package func milliseconds(at now: Int64) -> Int64? { completeAt.map { max(0, now - $0) } }
}
