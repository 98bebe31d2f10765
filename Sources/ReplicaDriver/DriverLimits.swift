/// The limits of one replica's driver. Times are in ticks, and the driver's owner defines the
/// length of a tick.
package struct DriverLimits: Sendable {
    /// The maximum number of local proposals that await a result. Further proposals are refused as
    /// overload.
    package var proposalsMax = 4_096
    /// The maximum payload bytes batched for one `flush`. Further proposals are refused as
    /// overload, but the first is always accepted. It equals the core's limit on uncommitted bytes,
    /// above which the core would refuse the whole batch.
    package var proposalBytesMax = 64 << 20
    /// The maximum size of one payload. The log cannot store a larger record.
    package var payloadBytesMax = 2 << 20
    /// The maximum number of reads waiting for a quorum round and, separately, of reads waiting for
    /// the store to catch up. Further reads are refused as overload.
    package var readsMax = 8_192

    /// The payload bytes that the log retains before the store's checkpoint, so that a briefly
    /// absent follower can catch up without a snapshot. A single-member group retains nothing.
    package var retainedBytes = 16 << 20
    /// The maximum number of entries retained before the checkpoint. For small entries, the count
    /// costs more than the bytes.
    package var retainedEntries = 65_536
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
    /// its heartbeats would prevent an election while it cannot acknowledge anything. The default,
    /// three seconds on the server, tolerates a merely slow disk, because the other replicas' disks
    /// are then usually slow too.
    package var stalledWriteTicks = 120
    /// How long the preferred leader must be healthy before leadership returns to it (five seconds
    /// on the server).
    package var returnTicks = 200
    /// The initial delay, in ticks, before returning leadership again to a preferred leader that
    /// did not keep it. It doubles each time, up to `returnPauseMax`.
    package var returnPauseMin = 400
    /// The maximum delay between leadership returns, in ticks (ten minutes on the server).
    package var returnPauseMax = 24_000
    /// Staggers the leadership returns of a node's groups by this many ticks.
    package var returnTicksApart = 10
    /// A snapshot that is not sent for this many ticks is deleted, because it uses as much disk
    /// space as the store.
    package var snapshotUnusedTicks = 400
    /// The delay before retrying after a snapshot could not be created or delivered. It avoids
    /// continuously resending a file to a receiver whose disk is full.
    package var snapshotRetryTicks = 40

    package init() {}
}
