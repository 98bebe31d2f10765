import CaseAPI
import CaseModel
import CaseStore
import Primitives

extension ReadCustomer: ShardQuery {
    func read(_ shard: ShardReader) throws -> Answer {
        var profiles = try shard.profiles(of: identities)
        for index in profiles.indices.dropFirst() {
            (profiles[index].notes, profiles[index].history) = ([], [])
        }
        let page = try cases.map { try ListCases($0).read(shard) }
        return Answer(profiles: profiles, cases: page ?? CasePage())
    }
}

extension ReadProfile: ShardQuery {
    func read(_ shard: ShardReader) throws -> ProfileRecord? { try id.flatMap(shard.profile) }
}

extension FindProfiles: ShardQuery {
    func read(_ shard: ShardReader) throws -> [ProfileRecord] {
        let found =
            inNotes
            ? try shard.profiles(noting: words, limit: limit)
            : try shard.profiles(matching: words, limit: limit)
        return found.map(\.withoutNotes)
    }
}

extension ListProfiles: ShardQuery {
    func read(_ shard: ShardReader) throws -> [ProfileRecord] {
        try shard.profiles(below: below, limit: limit).map(\.withoutNotes)
    }
}

extension ListUpdatedProfiles: ShardQuery {
    func read(_ shard: ShardReader) throws -> [ProfileRecord] {
        try shard.profiles(updatedAfter: afterTime, id: afterID, limit: limit).map(\.withoutNotes)
    }
}

extension ReadNewestCases: ShardQuery {
    func read(_ shard: ShardReader) throws -> [Cases] {
        try queries.map { query in
            // Most customers have no case in most shards.
            guard try query.requesters.contains(where: { try shard.hasCase(of: $0) }) else {
                return Cases(count: 0, newest: [])
            }
            let newest = try shard.list(query).records.map { Contact($0) }
            guard newest.count == query.limit else {
                return Cases(count: UInt64(newest.count), newest: newest)
            }
            return Cases(count: try shard.counts([query])[0], newest: newest)
        }
    }
}

extension ReadNewestCases.Contact {
    /// A number or an address that stands in for a name does not count.
    init(_ record: CaseRecord) {
        let name = record.requester.name
        let isName = name.contains(where: \.isLetter) && name != record.requester.email
        self.init(
            id: record.id,
            name: isName ? name : "",
            isUnverified: record.isUnverified,
            at: record.lastMessage?.createdAt ?? record.createdAt
        )
    }
}

extension ProfileRecord {
    /// The profile as a list of search results needs it.
    var withoutNotes: ProfileRecord {
        var short = self
        (short.notes, short.merges, short.history) = ([], [], [])
        return short
    }
}
