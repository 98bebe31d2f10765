import Primitives

/// The store's limits. Limits that affect `apply` must be equal on every replica, so changing one
/// is a format change.
package enum StoreLimits {
    /// The number of damaged parts at which a check of the stored files stops. Naming each one reads
    /// a case's history.
    package static let damagedPartsMax = 256
    /// The maximum number of cases that one command processes when it fires timers, archives cases
    /// or releases them from their assignee. Applying such a command takes about 20 ms.
    package static let sweepPageMax = 500
    /// The maximum number of rows per read of a list, history or feed. The response usually stays
    /// under about 5 MB.
    package static let readPageMax = 1_000
    /// The size limit of one page of case history, in bytes. It is enough for two texts of the
    /// maximum length.
    package static let readPageBytesMax = 8 * 1_024 * 1_024
    /// How long an idempotency key's result is kept. Clients are guaranteed at least 24 h, measured
    /// by the timestamps in the replicated log.
    package static let keyLifetime = TimeSpan.days(1)
    /// The extra time for which an expired idempotency key may be kept, so that keys are removed in
    /// batches and not on every command.
    package static let keySlack = TimeSpan.seconds(60)
    /// The maximum number of expired idempotency keys deleted while applying one log entry.
    /// Deleting this many takes about 0.5 ms.
    package static let keyPageMax = 256
    /// How long feed items are kept. A consumer can resume after being offline for a weekend.
    package static let feedLifetime = TimeSpan.days(7)
    /// The extra time that expired feed rows may stay, so that they are trimmed in batches and not
    /// on every command.
    package static let feedSlack = TimeSpan.seconds(60)
    /// The maximum number of queues whose removal can be in progress at the same time.
    package static let closedQueuesMax = 64
    /// The maximum number of rows in the change feed. Beyond it, the oldest rows are dropped even
    /// if they have not expired. A client that lags this far reloads its case lists, which is
    /// cheaper than catching up.
    package static let feedRowsMax: UInt64 = 200_000
    /// The maximum number of rows trimmed from the feed per log entry (about 1 ms).
    package static let feedPageMax: UInt64 = 1_000
    /// How far the archive run's cutoff time may be ahead of the shard's clock. Without a limit, a
    /// wrong cutoff could permanently move that clock into the far future.
    package static let nightAheadMax = TimeSpan.days(1)
    /// The maximum size in bytes of the key that identifies an incoming email, chat or call. It
    /// fits the longest legal Message-ID line (998 bytes, RFC 5322).
    package static let claimKeyBytesMax = 1_000
    /// The maximum number of abandoned uploads that a shard removes each night. The shard also
    /// removes one abandoned upload, if there is any, whenever it stores a file chunk.
    static let uploadsExpiredMax: Int64 = 64
    /// How long a case's timer is postponed while the case's queue is being removed. Removing a
    /// queue takes at most this long.
    static let timerPause = TimeSpan.seconds(60)
    /// The delay before a reply is sent to its Cc recipients, so that a slow relay delivers the
    /// email to the customer first.
    package static let copyDelay = TimeSpan.seconds(1)
    /// How long delivery is retried before a failure is recorded on the case. Mail servers use a
    /// similar period.
    package static let deliveryTimeout = TimeSpan.days(2)
    /// The time in which an object's upload must be committed. It is longer than all attempts of a
    /// request to the bucket, so that no upload arrives after the object's deletion.
    package static let reservationLifetime = TimeSpan.seconds(3_600)
    /// After a case is erased, the database file is vacuumed only if it has at most this many
    /// bytes. At this size, VACUUM blocks the shard for half a second.
    static let rewriteBytesMax: Int64 = 32 * 1_024 * 1_024
    /// The minimum time for which cases are kept. A shard refuses the coordinator's request to
    /// erase cases that are younger than this.
    static let caseRetentionMin = TimeSpan.days(365)
    /// The actor name shown for the coordinator's commands in histories and audit entries.
    package static let systemName = "system"
}

/// Retention periods and cleanup batch sizes for idempotency keys and the change feed. The periods
/// apply only until the shard receives the cluster's settings, which are sent along with case
/// commands. Only tests override the defaults.
struct StoreRetention: Sendable {
    var keyLifetime = StoreLimits.keyLifetime
    var keySlack = StoreLimits.keySlack
    var keyPageMax = StoreLimits.keyPageMax
    var feedLifetime = StoreLimits.feedLifetime
    var feedSlack = StoreLimits.feedSlack
    var feedRowsMax = StoreLimits.feedRowsMax
    var feedPageMax = StoreLimits.feedPageMax
}
