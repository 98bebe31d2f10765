import Primitives

/// Options for opening a replica's file. Apart from the versions, they do not affect the results of `apply`.
package struct StoreConfiguration: Equatable, Sendable {
    /// The maximum number of concurrent read connections. The default is only 2, because a node may
    /// hold a thousand shards.
    package var readersMax: Int
    /// The limit of the writer's page cache in KiB, allocated on demand. The default of 8,192 fits
    /// a transaction of a few hundred commands on different cases. Larger transactions spill pages,
    /// which are then written to the WAL twice. Each checkpoint empties the cache.
    package var writerCacheKiB: Int
    /// A reader's page cache in KiB. Default 512.
    package var readerCacheKiB: Int
    /// The timeout for a read, 5 s by default. An open read prevents reuse of the WAL.
    package var readerAgeMax: Duration
    /// The timeout for copying or checksumming the whole file. The default of 10 min allows 60 GB
    /// at 100 MB/s.
    package var snapshotAgeMax: Duration
    /// The size above which a checkpoint also truncates the WAL. The default is 64 MiB.
    package var walBytesMax: Int
    /// The lock timeout in seconds. The default of 10 is far longer than a checkpoint holds the
    /// write lock.
    package var busySecondsMax: Double
    /// The maximum number of pages in the file, or nil for SQLite's default. Tests use it to
    /// simulate a full disk.
    package var pagesMax: Int?
    /// The newest cluster version that this node supports. A file or command of a newer version
    /// stops the node.
    package var versionKnown = ClusterVersion.newest
    /// The SQL that a shard runs when it reaches a version after the first.
    package var migrations: [ClusterVersion: String] = [:]

    /// Creates the default configuration.
    package init() {
        readersMax = 2
        writerCacheKiB = 8_192
        readerCacheKiB = 512
        readerAgeMax = .seconds(5)
        snapshotAgeMax = .seconds(600)
        walBytesMax = 64 * 1_024 * 1_024
        busySecondsMax = 10
    }
}
