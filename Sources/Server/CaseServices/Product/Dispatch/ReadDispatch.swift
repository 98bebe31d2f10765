import CaseCoordinator
import CaseDirectory
import CaseStore
import Primitives

extension ReadDispatch: ShardQuery {
    func read(_ shard: ShardReader) throws -> DispatchPage { try shard.dispatch(from: cursor) }
}

extension ServiceContext {
    /// Reads a page of a shard's cases for the coordinator. Replies with nil if the read fails.
    package func readDispatch(
        _ shard: ShardID,
        from place: DispatchCursor,
        _ reply: @escaping @Sendable (DispatchPage?) -> Void
    ) {
        query(ReadDispatch(cursor: place), of: shards[Int(shard.rawValue)]) { result in
            if case .success(let page) = result { reply(page) } else { reply(nil) }
        }
    }
}
