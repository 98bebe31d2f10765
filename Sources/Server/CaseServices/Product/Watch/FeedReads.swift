import CaseStore

extension ReadFeed: ShardQuery {
    func read(_ shard: ShardReader) throws -> FeedPage {
        try shard.feed(after: after, limit: WatchService.batchMax)
    }
}

extension ReadFeedBounds: ShardQuery {
    func read(_ shard: ShardReader) throws -> Answer {
        let state = try shard.state()
        return Answer(floor: state.feedFloor, last: state.feedPosition)
    }
}
