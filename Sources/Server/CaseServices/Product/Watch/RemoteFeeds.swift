import CaseAPI
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import ShardRuntime
import Synchronization

/// Polls the feeds of shards that have no replica on this node, while the node has watchers.
///
/// A push subscription would have to be renewed after every change of leader, membership or
/// connection. Polling costs one small query per shard, regardless of the number of watchers.
final class RemoteFeeds: Sendable {
    /// The polling interval, short enough that users notice no delay.
    static let milliseconds: Int64 = 200
    /// The interval while every shard has a replica here, at which a move of one is noticed.
    private static let restMilliseconds: Int64 = 1_000

    typealias PageReply = @Sendable (Result<FeedPage, WireError>) -> Void

    private struct Cursor: Hashable {
        let shard: ShardID
        let position: UInt64
    }

    private struct State {
        var isPolling = false
        /// The end position of each feed at the last poll.
        var ends: [ShardID: UInt64] = [:]
        /// The callbacks waiting for each page. Concurrent requests for the same page share one
        /// query.
        var waiting: [Cursor: [PageReply]] = [:]
    }

    private let context: ServiceContext
    private let state = Mutex(State())

    init(context: ServiceContext) { self.context = context }

    /// Reads the page after `position` from a node that has the shard.
    func page(
        of shard: GroupRoute<ShardMachine>,
        after position: UInt64,
        _ reply: @escaping PageReply
    ) {
        let cursor = Cursor(shard: shard.shard, position: position)
        let isFirst = state.withLock { state in
            defer { state.waiting[cursor, default: []].append(reply) }
            return state.waiting[cursor] == nil
        }
        guard isFirst else { return }
        context.ask(ReadFeed(after: position), shard) { [self] result in
            let waiting = state.withLock { $0.waiting.removeValue(forKey: cursor) } ?? []
            for reply in waiting { reply(result) }
        }
    }

    /// Polls for as long as `isWatched` returns true, and calls `changed` for each feed that grew.
    func poll(
        while isWatched: @escaping @Sendable () -> Bool,
        changed: @escaping @Sendable (ShardID) -> Void
    ) {
        let isFirst = state.withLock { state in
            defer { state.isPolling = true }
            return !state.isPolling
        }
        if isFirst { next(isWatched, changed) }
    }

    private func next(
        _ isWatched: @escaping @Sendable () -> Bool,
        _ changed: @escaping @Sendable (ShardID) -> Void
    ) {
        let goesOn = state.withLock { state in
            state.isPolling = isWatched()
            return state.isPolling
        }
        guard goesOn else { return }
        let remote = context.shards.filter { !$0.readsHere }
        for shard in remote { poll(at: shard, changed) }
        let pause = remote.isEmpty ? Self.restMilliseconds : Self.milliseconds
        let eventLoop = context.system.replica.eventLoop
        eventLoop.scheduleTask(in: .milliseconds(pause)) { [weak self] in
            self?.next(isWatched, changed)
        }
    }

    private func poll(
        at shard: GroupRoute<ShardMachine>,
        _ changed: @escaping @Sendable (ShardID) -> Void
    ) {
        context.ask(ReadFeedBounds(), shard, within: Self.milliseconds) { [self] result in
            // Ignore failures, because the next poll retries.
            guard case .success(let bounds) = result else { return }
            let hasGrown = state.withLock { state in
                defer { state.ends[shard.shard] = bounds.last }
                return state.ends[shard.shard] != bounds.last
            }
            if hasGrown { changed(shard.shard) }
        }
    }
}
