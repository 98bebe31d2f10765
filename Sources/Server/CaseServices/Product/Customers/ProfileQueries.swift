import CaseModel
import CaseStore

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

extension ProfileRecord {
    /// The profile as a list of search results needs it.
    var withoutNotes: ProfileRecord {
        ProfileRecord(id: id, version: version, details: details, identities: identities)
    }
}
