import CaseRuntime
import CaseStore
import Primitives
import ReplicaStore
import Synchronization

/// Tells the streams that a shard has changed.
///
/// A stream of one case, such as a visitor's idle chat, is woken only if that case has changed. One
/// job per shard moves all others past the new items, so their number adds no reader jobs.
final class WatchWaker: Sendable {
    private struct State {
        /// The streams of many cases, by stream ID.
        var broad: [UInt64: WatchStream] = [:]
        /// The streams of one case, by shard and stream ID.
        var narrow: [ShardID: [UInt64: WatchStream]] = [:]
        /// The shards whose job has been submitted and has not begun.
        var due: Set<ShardID> = []
    }

    private let context: ServiceContext
    private let feeds: FeedWindows
    private let state = Mutex(State())

    init(context: ServiceContext, feeds: FeedWindows) {
        (self.context, self.feeds) = (context, feeds)
    }

    /// Sets the stream of an ID. Nil removes it. `only` is its one case, if it has one.
    func set(_ id: UInt64, only: CaseID?, to stream: WatchStream?) {
        state.withLock { state in
            guard let only else { return state.broad[id] = stream }
            state.narrow[only.shard, default: [:]][id] = stream
        }
    }

    func shardChanged(_ shard: ShardID) {
        let (broad, sifts) = state.withLock { state in
            let hasNarrow = state.narrow[shard]?.isEmpty == false
            return (Array(state.broad.values), hasNarrow && state.due.insert(shard).inserted)
        }
        for stream in broad { stream.shardChanged(shard) }
        guard sifts else { return }
        context.readers.submit { [self] jobState in
            // A stopping node ends its streams.
            if jobState == .active { sift(shard) }
        }
    }

    private func sift(_ shard: ShardID) {
        let streams = state.withLock { state in
            state.due.remove(shard)
            return state.narrow[shard].map { Array($0.values) } ?? []
        }
        // Nearly all streams are at the same position.
        var news: [UInt64: FeedChanges?] = [:]
        for stream in streams {
            let hasSkipped = stream.skip(Int(shard.rawValue)) { position in
                if let known = news[position] { return known }
                let found = read(shard, after: position)
                news[position] = .some(found)
                return found
            }
            if !hasSkipped { stream.shardChanged(shard) }
        }
    }

    /// Returns nil if one local page does not hold all items after `position`.
    private func read(_ shard: ShardID, after position: UInt64) -> FeedChanges? {
        let (index, route) = (Int(shard.rawValue), context.shards[Int(shard.rawValue)])
        guard route.readsHere, let machine = route.local?.machine else { return nil }
        do {
            let page = try feeds.page(of: index, after: position, from: machine)
            guard case .items(let items) = page, items.count < WatchService.batchMax else {
                return nil
            }
            return FeedChanges(
                cases: Set(items.map(\.caseID)),
                end: items.last?.position ?? position
            )
        } catch {
            return nil  // Each stream then reads for itself, and reports the failure.
        }
    }
}

/// The cases that have changed in a shard's feed since a position, and the feed's last position.
struct FeedChanges {
    let cases: Set<CaseID>
    let end: UInt64
}

extension FeedWindows {
    /// Returns the items after `position`, from the local replica if they are not cached.
    func page(of shard: Int, after position: UInt64, from machine: ShardMachine) throws -> FeedPage
    {
        try page(of: shard, after: position) { position in
            try machine.read { reader throws(StoreError) in
                try reader.feed(after: position, limit: WatchService.batchMax)
            }
        }
    }
}
