/// The limits of one replica's driver. Times are in ticks, and the driver's owner defines the
/// length of a tick.
package struct DriverLimits: Sendable {
    /// The maximum number of local proposals that await a result. Further proposals are refused as
    /// overload.
    package var proposalsMax = 4_096
    /// The maximum payload bytes of local proposals that wait for a quorum or for the store. Further
    /// proposals are refused as overload, but a lone one is always accepted. The value equals the Raft
    /// core's limit on uncommitted bytes, because the core would refuse a larger batch entirely.
    package var proposalBytesMax = 64 << 20
    /// The maximum size of one payload. The log cannot store a larger record.
    package var payloadBytesMax = 2 << 20
    /// The maximum number of waiting reads. The limit applies separately to reads that wait for
    /// quorum confirmation and to reads that wait for the store to catch up. Further reads are
    /// refused as overload.
    package var readsMax = 8_192

    /// The maximum bytes of checkpointed entries that stay in memory for a lagging member. If it
    /// needs more, they are evicted, and read from the durable log.
    package var cachedBytesMax = 16 << 20
    /// The same while a snapshot is being created, sent or caught up from. It is higher, so that an erasure, which
    /// empties the durable log, does not make a long transfer useless.
    package var cachedForSnapshotBytesMax = 64 << 20
    /// A follower that is catching up stops acknowledging while its store lacks this many bytes of
    /// entries. They wait in memory, and the log is written far faster than the store.
    package var unappliedBytesMax = 4 << 20

    /// Whether a new commit index is delayed by up to one tick, so that the next append can carry
    /// it instead of a separate message. See `ReplicaDriver.holdNotices`.
    package var noticesAreHeld = true

    /// A leader transfers leadership if its disk completes no write for this many ticks. Otherwise
    /// it would block the group: it cannot acknowledge commands, but its heartbeats prevent an
    /// election.
    ///
    /// The default is three seconds in production, long enough to tolerate a disk that is merely
    /// slow. A transfer would rarely help then, because the other replicas' disks are usually slow
    /// too.
    package var stalledWriteTicks = 120
    /// How long the preferred leader must be healthy before leadership returns to it (five seconds
    /// in production).
    package var returnTicks = 200
    /// The initial backoff, in ticks, between transfers to a preferred leader that keeps losing
    /// leadership. The backoff doubles each time, up to `returnPauseMax`.
    package var returnPauseMin = 400
    /// The maximum backoff between leadership transfers to the preferred leader, in ticks (ten
    /// minutes in production).
    package var returnPauseMax = 24_000
    /// Staggers a node's Raft groups by this many ticks each, so that they do not all transfer
    /// leadership to their preferred leaders at the same time.
    package var returnTicksApart = 10
    /// A snapshot that is not sent for this many ticks is deleted, because it uses as much disk
    /// space as the store.
    package var snapshotUnusedTicks = 400
    /// The delay before retrying after a snapshot could not be created or delivered. It avoids
    /// continuously resending a file to a receiver whose disk is full.
    package var snapshotRetryTicks = 40

    package init() {}
}
