import CaseStore
import Synchronization

/// Caches the newest items of each shard's feed, so that all watchers share one read.
///
/// A watcher that is behind the cached window reads from the store directly.
final class FeedWindows: Sendable {
    /// The maximum number of cached items per shard, enough for a burst of commands while a slow
    /// watcher is served.
    static let itemsMax = 1_024

    private struct Window {
        /// The cached items, in order and without gaps.
        var items: [FeedItem] = []
        /// The last position that was read; nil before the first read.
        var end: UInt64?
        /// The value of the counter `Shard.changes` when `items` was last up to date. If the
        /// counter differs, the store may have new items.
        var seen: UInt64 = 0
    }

    private final class Shard: Sendable {
        let changes = Atomic<UInt64>(1)
        let window = Mutex(Window())
    }

    private let shards: [Shard]

    init(shardCount: Int) { shards = (0..<shardCount).map { _ in Shard() } }

    /// Records that the shard's change feed has new items or was replaced.
    func changed(_ shard: Int) { shards[shard].changes.add(1, ordering: .relaxed) }

    /// Clears the shard's cached items, because they may name an erased customer.
    func forget(_ shard: Int) { shards[shard].window.withLock { $0 = Window() } }

    /// Returns the items after `position`. `read` fetches a page from the store when needed.
    func page(
        of shard: Int,
        after position: UInt64,
        read: (_ after: UInt64) throws -> FeedPage
    ) throws -> FeedPage {
        let changes = shards[shard].changes.load(ordering: .relaxed)
        let known: FeedPage? = try shards[shard].window.withLock { window in
            // The cached items end before this watcher's position, so restart the cache at that
            // position.
            if position > window.end ?? 0 { window = Window(end: position) }
            let end = window.end ?? position
            func reaches(_ window: Window) -> Bool {
                position >= (window.items.first.map { $0.position - 1 } ?? end)
            }
            guard reaches(window) else { return nil }
            if window.seen != changes {
                guard case .items(let items) = try read(end) else {
                    // The store cannot read the feed from `end`: that position has expired, or this
                    // replica has not reached it yet. Clear the cache, so that the next reader
                    // starts a new one.
                    window = Window()
                    return nil
                }
                window.items += items
                window.end = items.last?.position ?? end
                // Mark the cache as up to date, unless the page was full and the store may have
                // more items.
                if items.count < WatchService.batchMax { window.seen = changes }
                let excess = window.items.count - Self.itemsMax
                if excess > 0 { window.items.removeFirst(excess) }
                // Fall back to the store if trimming the cache has just removed items that the
                // caller needs.
                guard reaches(window) else { return nil }
            }
            // Search from the end, where nearly all watchers are.
            let last = window.items.lastIndex { $0.position <= position }
            let rest = window.items.dropFirst(last.map { $0 + 1 } ?? 0)
            return .items(Array(rest.prefix(WatchService.batchMax)))
        }
        return try known ?? read(position)
    }
}
