import ClusterPrimitives

/// What the store bounds, with units and reasons. Those that steer apply are the same on every replica:
/// a change of one is a change of the format.
package enum StoreLimits {
    /// Cases in one page of a sweep, an archive run or a release: keeps one entry's apply near 20 ms.
    package static let sweepPageMax = 500
    /// Rows that one read of a list, a history or a feed returns: some 5 MB of answers at most usually.
    package static let readPageMax = 1_000
    /// For how long figures are kept: a year, to compare a day with.
    package static let figuresLifetime = TimeSpan.days(400)
    /// Bytes of history that one read returns before it ends the page: two of the longest texts still fit.
    package static let readPageBytesMax = 8 * 1_024 * 1_024
    /// How long an idempotency key answers: the promise is at least 24 h of replicated time.
    package static let keyLifetime = TimeSpan.days(1)
    /// How much longer a key may stay, so that expiry runs in pages and not with every command.
    package static let keySlack = TimeSpan.seconds(60)
    /// Expired keys that one entry removes at most: about 0.5 ms.
    package static let keyPageMax = 256
    /// How long the feed is kept: a consumer that was away for a weekend resumes.
    package static let feedLifetime = TimeSpan.days(7)
    /// How much longer feed rows may stay, so that they go in pages and not with every command.
    package static let feedSlack = TimeSpan.seconds(60)
    /// Queues that are closed at a time: each is being removed by somebody.
    package static let closedQueuesMax = 64
    /// Rows that a watch may be behind, whatever their age: beyond that, reading the lists again is cheaper.
    package static let feedRowsMax: UInt64 = 200_000
    /// Rows by which one entry raises the feed's floor at most: about 1 ms.
    package static let feedPageMax: UInt64 = 1_000
    /// A night's boundary may lie this far ahead of the stamped time: a wrong one must not push the shard's
    /// clock into the far future for ever.
    package static let nightAheadMax = TimeSpan.days(1)
    /// Bytes of a claimed key: the longest legal Message-ID line (RFC 5322: 998).
    package static let claimKeyBytesMax = 1_000
    /// Until a timer is tried again that only a queue under removal held up: as long as that takes at most.
    static let timerPause = TimeSpan.seconds(60)
    /// Copies of an answer leave so much later than the customer's own mail, which is first where a relay is slow.
    package static let copyDelay = TimeSpan.seconds(1)
    /// How long a mail is tried before its case hears that it can't be delivered: what mail servers do.
    package static let deliveryPatience = TimeSpan.days(2)
    /// Bytes of a file that is written anew after an erasure: half a second, in which the shard waits.
    static let rewriteBytesMax: Int64 = 32 * 1_024 * 1_024
    /// The name under which the coordinator's commands stand in histories and audits.
    package static let systemName = "system"
}

/// What apply keeps, and in which pages it removes. The lifetimes hold until a command on a case has named the settings';
/// only tests use other values than the product's.
struct StoreRetention: Sendable {
    var keyLifetime = StoreLimits.keyLifetime
    var keySlack = StoreLimits.keySlack
    var keyPageMax = StoreLimits.keyPageMax
    var feedLifetime = StoreLimits.feedLifetime
    var feedSlack = StoreLimits.feedSlack
    var feedRowsMax = StoreLimits.feedRowsMax
    var feedPageMax = StoreLimits.feedPageMax
}

/// How one replica's file is opened. None of this changes what apply computes.
package struct StoreConfiguration: Sendable {
    /// Connections that read at the same time. Default 2: a node may hold a thousand shards.
    package var readersMax: Int
    /// The writer's page cache in KiB, taken as needed. Default 8,192: all pages of a transaction of some hundred
    /// commands on different cases. Those of a larger one spill, and stand in the write-ahead log twice.
    package var writerCacheKiB: Int
    /// A reader's page cache in KiB. Default 512.
    package var readerCacheKiB: Int
    /// The age at which a read is ended: an open snapshot keeps the WAL from being reused. Default 5 s.
    package var readerAgeMax: Duration
    /// The age at which a copy or a checksum over the whole file is ended. Default 10 min: at 100 MB/s, 60 GB.
    package var snapshotAgeMax: Duration
    /// The WAL's size at which a checkpoint also makes writers start it anew. Default 64 MiB.
    package var walBytesMax: Int
    /// The longest wait for a lock, in seconds. Default 10: a checkpoint holds the write lock far shorter.
    package var busySecondsMax: Double
    /// Pages that the file may have; nil for SQLite's own bound. Tests fill a disk with it.
    var pagesMax: Int?
    /// The newest cluster version that this node follows; a file or a command of a newer one stops it.
    package var versionKnown: ClusterVersion

    /// The defaults; change what differs.
    package init(versionKnown: ClusterVersion = .newest) {
        self.versionKnown = versionKnown
        readersMax = 2
        writerCacheKiB = 8_192
        readerCacheKiB = 512
        readerAgeMax = .seconds(5)
        snapshotAgeMax = .seconds(600)
        walBytesMax = 64 * 1_024 * 1_024
        busySecondsMax = 10
    }
}
