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

    /// How many payload bytes of already checkpointed entries the log keeps. They let a briefly
    /// absent follower catch up without a snapshot. A single-member group keeps none.
    package var retainedBytes = 16 << 20
    /// The maximum number of already checkpointed entries that the log keeps. `retainedBytes` alone
    /// would not bound memory, because it counts only payloads and small entries are mostly
    /// overhead.
    package var retainedEntries = 65_536
    /// The size above which a log entry counts as large. Such entries hold an uploaded file or a
    /// mail with attachments.
    static let largeEntryBytes = 512 << 10
    /// A large entry counts this many times its size against `retainedBytes`, so that fewer large
    /// entries stay in memory. This leaves memory for parsing the large mails that produce such
    /// entries.
    static let largeEntryWeight = 4
    /// The maximum log bytes retained for an active but lagging member. A member that lags further
    /// needs a snapshot. This bounds memory, and is four times `retainedBytes`.
    package var heldBytesMax = 64 << 20
    /// The maximum bytes of log that the leader keeps for a member while it receives a snapshot,
    /// and for `progressTicksMax` ticks afterwards.
    ///
    /// The limit must cover all writes made during a long transfer. Otherwise the member would
    /// immediately need another snapshot. Few groups use this much at once, because a node sends
    /// and receives only two snapshots at a time.
    package var heldForSnapshotBytesMax = 512 << 20
    /// The leader stops keeping old log entries for a lagging member that makes no progress for
    /// this many ticks (one minute in production).
    package var progressTicksMax: UInt64 = 2_400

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
