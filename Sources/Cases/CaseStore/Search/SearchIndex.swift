import CaseModel
import Primitives
import ReplicaStore
import Synchronization

/// The full-text index beside one replica. It is derived from the store, and is no part of apply,
/// checksums, snapshots or backups. Its loss or damage costs a rebuild, and never stops the node.
///
/// One background thread calls `step` whenever `dueAt` says so. Searches go through
/// `ShardReader.search`. All methods are safe on any thread, and may block.
package final class SearchIndex: Sendable {
    /// The limits that tests change.
    package struct Limits: Sendable {
        /// A larger file loses erased words in the next archive run, instead of at once.
        var purgeBytesMax: Int64 = 100_000_000
        /// The maximum size of the rows' texts that a search checks for one page (about 10 ms).
        var checkedBytesMax = 4_000_000
        /// See `StoreConfiguration.pagesMax`.
        var pagesMax: Int?

        package init() {}
    }

    /// The state of the index that searches and metrics see.
    package struct Reach: Sendable {
        /// The last position in the feed that the index has read.
        package var followed: UInt64 = 0
        /// The number of changed cases that it has read of but not written.
        package var waiting = 0
        /// Cases created before this time await the rebuild. Nil if there is none.
        package var rebuiltSince: Timestamp?
        /// True if erased words may still be in the file.
        package var holdsErased = false
        var behindSince: Timestamp?

        /// The reach of an index that has no usable file.
        static let none = Reach(rebuiltSince: Timestamp(rawValue: .max))
    }

    private struct Published {
        var file: IndexFile?
        var reach: Reach
        /// True if the file must be removed and rebuilt.
        var isLost = false
    }

    private struct Work {
        /// Nil until the file is opened.
        var writer: IndexWriter?
        /// The new file of a purge, and the last case that it has.
        var purge: (file: IndexFile, last: CaseID?, began: Int64)?
        var purgeNotBefore: Int64 = 0
        /// The time at which the file gives unused space back, unless another write comes first.
        var tidyAt: Int64?
        var isClosed = false
    }

    /// The longest pause between two purges, in milliseconds. The pause gathers the erasures of
    /// one person's cases.
    private static let purgePauseMax: Int64 = 15_000
    /// The quiet time, in milliseconds, before the file is tidied.
    private static let quietMilliseconds: Int64 = 2_000
    /// The ending of the file's name. It begins with the store's, so it is removed with the store.
    package static let nameSuffix = ".search-index"
    /// With this VFS, the connections share the write-ahead log's index in the heap. The default one
    /// maps a `-shm` file, whose truncation kills the process.
    private static let vfs = "unix-excl"

    let shard: ShardID
    private let location: StoreLocation
    private let purgeLocation: StoreLocation
    let limits: Limits
    private let onLoss: @Sendable () -> Void
    /// A search holds this lock while it reads the file, so the file is never closed under it.
    private let published: Mutex<Published>
    private let work = Mutex(Work())

    /// Touches no file before the first step.
    /// `onLoss` is called when a search finds the file missing or damaged, and must not block.
    package init(
        beside store: ShardStore,
        limits: Limits = Limits(),
        onLoss: @escaping @Sendable () -> Void
    ) {
        let (directory, name) = (store.location.directory, store.location.name + Self.nameSuffix)
        location = StoreLocation(directory: directory, name: name, vfs: Self.vfs)
        purgeLocation = StoreLocation(directory: directory, name: name + "-new", vfs: Self.vfs)
        (shard, self.limits, self.onLoss) = (store.shard, limits, onLoss)
        published = Mutex(Published(reach: store.state.feedPosition == 0 ? Reach() : .none))
    }

    package var reach: Reach { published.withLock { $0.isLost ? .none : $0.reach } }

    /// The size of the index's files.
    package var bytes: Int64 { IndexFile.bytes(at: location) + IndexFile.bytes(at: purgeLocation) }

    /// Makes the next step begin a rebuild.
    package func discard() { published.withLock { $0.isLost = true } }

    /// Calls `discard` if somebody has deleted the file.
    package func checkFile() {
        published.withLock { if $0.file?.isGone == true { $0.isLost = true } }
    }

    /// Reads the file. Returns nil if it is missing or damaged.
    /// - Throws: only errors that say nothing about the store.
    func read<Value: Sendable>(
        _ body: (IndexFile) throws(StoreError) -> Value
    ) throws(StoreError) -> Value? {
        try published.withLock { state throws(StoreError) -> Value? in
            guard !state.isLost, let file = state.file else { return nil }
            do throws(StoreError) {
                if !file.isGone { return try body(file) }
            } catch {
                if error == .readerTooOld || error == .busy { throw error }
            }
            state.isLost = true
            onLoss()
            return nil
        }
    }

    /// Waits for a running step, and closes the file for good.
    package func close() {
        work.withLock { work in
            work.isClosed = true
            release(&work)
        }
    }

    // MARK: Steps

    /// Returns when `step` has work, in its milliseconds; nil if it has none before the store changes.
    package func dueAt(_ state: ShardState) -> Int64? {
        work.withLock { work in
            guard !work.isClosed else { return nil }
            if published.withLock({ $0.isLost }) || work.purge != nil { return 0 }
            guard let writer = work.writer else { return state.feedPosition > 0 ? 0 : nil }
            return [writer.dueAt(state), purgeAt(work, state), work.tidyAt].compactMap { $0 }
                .min()
        }
    }

    /// True while erased words are on their way out of the file, which must not wait for a quiet
    /// moment.
    package func isErasing(_ state: ShardState) -> Bool {
        work.withLock { $0.writer?.backlog.hasErasures == true || purgeAt($0, state) != nil }
    }

    /// Does about 30 ms of work. `now` is a monotonic time in milliseconds, above 0.
    /// - Throws: an error of the store or of the index's file. Try again after a pause.
    package func step(_ store: ShardStore, now: Int64) throws(StoreError) {
        try work.withLock { work throws(StoreError) in
            guard !work.isClosed else { return }
            checkFile()
            if published.withLock({ $0.isLost }) { try remove(&work) }
            if work.writer == nil { try open(store, &work) }
            guard var writer = work.writer, let file = published.withLock({ $0.file }) else {
                return
            }
            if work.purge != nil || purgeAt(work, store.state) ?? .max <= now {
                try onFile(mustErase: true) { () throws(StoreError) in
                    try purge(file, &work, now: now)
                }
            } else if work.tidyAt != nil, writer.dueAt(store.state) ?? .max > now {
                let hasMore = try onFile { () throws(StoreError) in try file.tidy() }
                if !hasMore { work.tidyAt = nil }
            } else {
                let rows = try writer.advance(store, now: now)
                try onFile(mustErase: writer.progress.erasedAt != nil) { () throws(StoreError) in
                    try file.write(rows, writer.progress)
                }
                work.writer = writer
                work.tidyAt = file.isUntidy ? now + Self.quietMilliseconds : nil
            }
            publish(work)
        }
    }

    /// Discards the file after an error that may mean damage. On a full disk that is also the only
    /// way to remove erased words.
    private func onFile<Value>(
        mustErase: Bool = false,
        _ body: () throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        do {
            return try body()
        } catch {
            if error != .busy, error != .diskFull || mustErase { discard() }
            throw error
        }
    }

    private func open(_ store: ShardStore, _ work: inout Work) throws(StoreError) {
        try IndexFile.remove(at: purgeLocation)
        // A shard that was empty at the start needs no rebuild: its feed has everything.
        let wasEmpty = reach.rebuiltSince == nil
        if wasEmpty { try IndexFile.remove(at: location) }
        // A file that can't be opened can't tell whether it holds erased words.
        let (file, found) = try onFile(mustErase: true) { () throws(StoreError) in
            let file = try IndexFile(at: location, pagesMax: limits.pagesMax)
            return (file, try file.progress())
        }
        let writer = try store.read { reader throws(StoreError) -> IndexWriter? in
            guard let found else {
                return wasEmpty ? IndexWriter(.init()) : try IndexWriter(rebuilding: reader)
            }
            return try reader.anchor(at: found.position) == found.anchor ? IndexWriter(found) : nil
        }
        work.writer = writer
        published.withLock { $0.file = file }
        // The file belongs to another history, or is ahead of a store that lost its last commits.
        if writer == nil { discard() } else { publish(work) }
    }

    private func publish(_ work: Work) {
        guard let writer = work.writer else { return }
        let reach = Reach(
            followed: writer.backlog.followed,
            waiting: writer.backlog.count,
            rebuiltSince: writer.progress.rebuiltTo?.madeAt,
            holdsErased: writer.progress.erasedAt != nil,
            behindSince: writer.behindSince
        )
        published.withLock { $0.reach = reach }
    }

    private func release(_ work: inout Work) {
        let file = published.withLock { state in
            defer { (state.file, state.reach) = (nil, .none) }
            return state.file
        }
        // A failed close loses nothing: the next start checks the file, or rebuilds it.
        for open in [file, work.purge?.file] { try? open?.close() }
        (work.writer, work.purge, work.tidyAt) = (nil, nil, nil)
    }

    private func remove(_ work: inout Work) throws(StoreError) {
        release(&work)
        try IndexFile.remove(at: location)
        published.withLock { $0.isLost = false }
    }

    // MARK: Purges

    /// Returns when erased words are to leave the file; nil if it has none, or they wait for the night.
    private func purgeAt(_ work: Work, _ state: ShardState) -> Int64? {
        guard let erasedAt = work.writer?.progress.erasedAt else { return nil }
        let isSmall = IndexFile.bytes(at: location) <= limits.purgeBytesMax
        return isSmall || state.nightBoundary >= erasedAt ? work.purgeNotBefore : nil
    }

    /// Copies the next rows to a new file, which replaces the old one after the last.
    ///
    /// A deleted row leaves its words in FTS5's segments, in free pages and in the write-ahead log.
    /// A file that never had the row has them nowhere.
    private func purge(_ old: IndexFile, _ work: inout Work, now: Int64) throws(StoreError) {
        guard var progress = work.writer?.progress else { return }
        progress.erasedAt = nil
        if work.purge == nil {
            work.purge = (try IndexFile(at: purgeLocation, pagesMax: limits.pagesMax), nil, now)
        }
        guard let (new, last, began) = work.purge else { return }
        let rows = try old.rows(after: last, in: shard, bytesMax: 2 * IndexWriter.bytesMax)
        try new.write(rows, progress)
        work.purge?.last = rows.last?.id
        guard rows.isEmpty else { return }
        try new.checkpoint()
        try new.close()
        work.purge = nil
        try published.withLock { state throws(StoreError) in
            try old.close()
            try IndexFile.remove(at: location)
            try SystemFiles().rename(purgeLocation.path, to: location.path)
            state.file = try IndexFile(at: location, pagesMax: limits.pagesMax)
        }
        try IndexFile.remove(at: purgeLocation)
        work.writer?.progress = progress
        work.tidyAt = now + Self.quietMilliseconds
        work.purgeNotBefore = now + min(10 * (now - began), Self.purgePauseMax)
    }
}
