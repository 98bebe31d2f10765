/// The limits of one replica's driver. Times are in ticks, and the driver's owner defines the
/// length of a tick.
package struct DriverLimits: Sendable {
    /// The maximum number of local proposals that await a result. Further proposals are refused as
    /// overload.
    package var proposalsMax = 4_096
    /// The maximum payload bytes batched for one `flush`. Further proposals are refused as
    /// overload, but a batch's first proposal is always accepted. The value equals the Raft core's
    /// limit on uncommitted bytes, because the core would refuse a larger batch entirely.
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
    /// The maximum number of already checkpointed entries that the log keeps. A byte limit alone is
    /// not enough, because the overhead of a small entry exceeds its payload.
    package var retainedEntries = 65_536
    /// An entry above this size holds a file or a mail with files.
    static let largeEntryBytes = 512 << 10
    /// How many times a large entry counts against `retainedBytes`. Otherwise a few files would fill the retention of every shard,
    /// just when parsing their mails needs the memory.
    static let largeEntryWeight = 4
    /// The maximum log bytes retained for an active but lagging member. A member that lags further
    /// needs a snapshot. This bounds memory, and is four times `retainedBytes`.
    package var heldBytesMax = 64 << 20
    /// The maximum log bytes retained for a member during a snapshot transfer and for
    /// `progressTicksMax` afterwards. It must cover the writes that arrive while a large store is
    /// transferred, or the member would need one snapshot after another. A node sends and receives
    /// two snapshots at a time.
    package var heldForSnapshotBytesMax = 512 << 20
    /// The leader stops retaining extra entries for a member that makes no progress for this many
    /// ticks (one minute on the server).
    package var progressTicksMax: UInt64 = 2_400

    /// Whether a new commit index is delayed by up to one tick, so that the next append can carry
    /// it instead of a separate message. See `ReplicaDriver.holdNotices`.
    package var noticesAreHeld = true

    /// A leader transfers leadership if its disk completes no write for this many ticks. Otherwise
    /// it would block the group: it cannot acknowledge commands, but its heartbeats prevent an
    /// election.
    ///
    /// The default is three seconds on the server, so a disk that is only slow causes no transfer.
    /// A transfer would rarely help then, because the other replicas' disks are usually slow too.
    package var stalledWriteTicks = 120
    /// How long the preferred leader must be healthy before leadership returns to it (five seconds
    /// on the server).
    package var returnTicks = 200
    /// The initial backoff, in ticks, between transfers to a preferred leader that keeps losing
    /// leadership. The backoff doubles each time, up to `returnPauseMax`.
    package var returnPauseMin = 400
    /// The maximum backoff between transfers to the preferred leader, in ticks (ten minutes on the
    /// server).
    package var returnPauseMax = 24_000
    /// The offset in ticks between a node's groups, so that they do not all transfer leadership to
    /// their preferred leaders at the same time.
    package var returnTicksApart = 10
    /// A snapshot that is not sent for this many ticks is deleted, because it uses as much disk
    /// space as the store.
    package var snapshotUnusedTicks = 400
    /// The delay before retrying after a snapshot could not be created or delivered. It avoids
    /// continuously resending a file to a receiver whose disk is full.
    package var snapshotRetryTicks = 40

    package init() {}
}
