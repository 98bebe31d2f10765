import Primitives
import TestTraits
import Testing

@testable import CaseModel
@testable import CaseServices
@testable import CaseStore

/// A fake change feed for one shard, which counts how often it is read.
private final class Feed {
    private(set) var items: [FeedItem] = []
    private(set) var reads = 0

    func grow(by count: Int) {
        let record = CaseRecord(
            id: CaseID(tick: 1, shard: ShardID(0), sequence: 0),
            requester: Requester(identity: UserID("ann")),
            queue: QueueID("support"),
            team: TeamID("support"),
            at: .zero
        )
        let outline = CaseOutline(record)
        for _ in 0..<count {
            items.append(
                FeedItem(
                    position: UInt64(items.count + 1),
                    at: .zero,
                    caseID: record.id,
                    version: 1,
                    action: .reply,
                    by: UserID("eva"),
                    role: .agent,
                    firstEntry: 1,
                    entryCount: 1,
                    publicEntryCount: 1,
                    after: outline
                )
            )
        }
    }

    func read(after position: UInt64) -> FeedPage {
        reads += 1
        return .items(Array(items.dropFirst(Int(position)).prefix(WatchService.batchMax)))
    }
}

/// Tests the feed cache that all watchers of a shard share.
@Suite(.short) struct FeedWindowsTests {
    /// Follows the feed to its end as a watcher does.
    private func follow(
        _ windows: FeedWindows,
        _ feed: Feed,
        from start: UInt64
    ) throws -> [UInt64] {
        var position = start
        var seen: [UInt64] = []
        while case .items(let items) = try windows.page(of: 0, after: position, read: feed.read),
            let last = items.last
        {
            seen += items.map(\.position)
            position = last.position
        }
        return seen
    }

    /// Goal: each commit causes one store read, regardless of the number of watchers.
    @Test func oneReadServesAllWatchers() throws {
        let (windows, feed) = (FeedWindows(shardCount: 1), Feed())
        feed.grow(by: 10)
        windows.changed(0)
        for _ in 0..<100 { #expect(try follow(windows, feed, from: 10) == []) }
        #expect(feed.reads == 1)
        for commit in 0..<5 {
            let end = UInt64(feed.items.count)
            feed.grow(by: 3)
            windows.changed(0)
            for _ in 0..<100 {
                #expect(try follow(windows, feed, from: end) == [end + 1, end + 2, end + 3])
            }
            #expect(feed.reads == 2 + commit)
        }
    }

    /// Goal: a watcher at the start of the cached window misses nothing when the window advances.
    @Test func advancingAFullWindowSkipsNoItems() throws {
        let (windows, feed) = (FeedWindows(shardCount: 1), Feed())
        var position: UInt64 = 0
        for _ in 0..<FeedWindows.itemsMax {
            feed.grow(by: 1)
            windows.changed(0)
            position = try follow(windows, feed, from: position).last ?? position
        }
        feed.grow(by: 1)
        windows.changed(0)
        #expect(try follow(windows, feed, from: 0) == Array(1...UInt64(FeedWindows.itemsMax + 1)))
    }

    /// Goal: every watcher gets each item exactly once, regardless of its start position and the
    /// number of new items.
    @Test func everyoneSeesEachItemOnce() throws {
        let (windows, feed) = (FeedWindows(shardCount: 1), Feed())
        for count in [1, 300, 0, 2_000, 5, 256, 256] {
            feed.grow(by: count)
            windows.changed(0)
            let end = UInt64(feed.items.count)
            for start in [end, end - 1, end / 2, 0, end] {
                let expected = start < end ? Array(start + 1...end) : []
                #expect(try follow(windows, feed, from: start) == expected)
            }
        }
    }
}
