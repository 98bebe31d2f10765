import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseServices

/// Goal: a shard query gives the same result or refusal remotely as it does locally.
/// Method: run each query on a store with one case, once directly and once with the query and its
/// result serialized.
@Suite(.short) struct ShardQueryTests {
    private static let now = Timestamp(rawValue: 1_772_366_400_000)
    private static let kim = Actor(id: UserID("kim"), role: .requester)
    private static let key = IdempotencyScope(
        user: UserID("channel:chat"),
        method: "/m",
        key: "chat:1",
        requestHash: SHA256Digest(hashing: [1])
    )

    /// Returns a shard with one case, created from a chat, whose requester is Kim.
    private func machine(_ directory: String, title: String = "Lamp") throws -> ShardMachine {
        let place = StoreLocation(directory: directory, name: "shard-0")
        let store = try ShardStore(at: place, shard: ShardID(0))
        let chat = Interaction(channel: .chat, externalKey: "chat:1", raw: [1, 2, 3])
        let new = NewCase(
            title: title,
            requester: Requester(identity: Self.kim.id),
            channel: .chat,
            firstMessage: CaseMessage(text: "It is dark.\nStill.", interaction: chat),
            queue: QueueRef(id: QueueID("default"), team: TeamID("default"))
        )
        let command = CaseCommand(
            actor: Actor(id: Self.key.user, role: .intake),
            target: nil,
            action: .create(new),
            salt: [UInt8](repeating: 7, count: CaseLimits.saltBytes)
        )
        let stamped = StampedShardCommand(at: Self.now, command: .onCase(command, Self.key))
        _ = try store.apply([
            LogEntry(term: Term(1), index: LogIndex(1), payload: stamped.encodedBytes)
        ])
        return ShardMachine(store: store) { Issue.record($0) }
    }

    private func travels<Query: ShardQuery>(_ query: Query, _ shard: ShardReader) throws
    where Query.Answer: Equatable {
        let far = try ForwardedQuery(query.question).read(shard)
        let answer = try Query.answer(in: far)
        #expect(try answer == query.read(shard), "\(Query.self)")
    }

    private func id(in machine: ShardMachine) throws -> CaseID {
        try #require(machine.store.lastCaseID)
    }

    @Test func everyQueryRoundTripsOverTheWire() throws {
        let temporary = try TemporaryDirectory()
        let machine = try machine(temporary.path)
        let id = try id(in: machine)
        var list = CaseQuery(scope: Self.kim)
        list.statuses = [.new, .closed]
        list.queue = QueueID("default")
        list.team = TeamID("default")
        list.requesters = [Self.kim.id]
        list.channel = .chat
        list.updatedSince = Timestamp(rawValue: 5)
        list.sort = .updated
        list.limit = 7
        _ = try machine.read { shard throws(StoreError) in
            Result {
                try travels(GetCase(caller: Self.kim, id: id, request: GetRequest()), shard)
                try travels(GetHistory(caller: Self.kim, id: id, request: .init()), shard)
                let staff = Actor(id: UserID("sam"), role: .supervisor)
                try travels(VerifyCase(caller: staff, id: id, request: .init()), shard)
                let raw = GetOriginalEmailRequest.with { $0.entry = 1 }
                try travels(GetOriginalEmail(caller: Self.kim, id: id, request: raw), shard)
                try travels(ListCases(list), shard)
                #expect(try ListCases(list).read(shard).records.count == 1)
                try travels(ReadRecord(id), shard)
                try travels(ReadKey(Self.key), shard)
                try travels(ReadClaim(key: "chat:1", channel: Self.key.user), shard)
                try travels(ReadContactLines(id: id, key: "chat:1"), shard)
                try travels(ReadFeed(after: 0), shard)
                try travels(ReadFeedBounds(), shard)
            }
        }.get()
    }

    /// An index may name a case that has lost its words, or that has moved to another team.
    @Test func theStoreDecidesWhatASearchShows() throws {
        let temporary = try TemporaryDirectory()
        let machine = try machine(temporary.path)
        let id = try id(in: machine)
        let sam = Actor(id: UserID("sam"), role: .supervisor)
        func hits(_ text: String, for caller: Actor) -> ReadHits {
            ReadHits(
                caller: caller,
                ids: [id],
                terms: SearchTerm.terms(in: text),
                words: SubstringFilter(text)
            )
        }
        _ = try machine.read { shard throws(StoreError) in
            Result {
                #expect(
                    try hits("lamp dark", for: sam).read(shard).hits.map(\.passages.count) == [1]
                )
                var twice = hits("lamp dark", for: sam)
                twice.ids = [id, id]
                let cut = try twice.read(shard, costMax: 1)
                #expect(cut.hits.count == 1 && cut.unread == id)
                #expect(try hits("lamp gone", for: sam).read(shard).hits.isEmpty)
                let outsider = Actor(id: UserID("eva"), role: .agent)
                #expect(try hits("lamp dark", for: outsider).read(shard).hits.isEmpty)
                try travels(hits("lamp dark", for: sam), shard)
                let query = TextQuery(filter: CaseQuery(scope: sam))
                try travels(SearchTexts(query), shard)
                for textsMax in [0, 1] {
                    let parts = SearchParts(
                        query: query,
                        words: SubstringFilter("amp"),
                        textsMax: textsMax
                    )
                    #expect(try parts.read(shard).isLimited == (textsMax == 0))
                    try travels(parts, shard)
                }
            }
        }.get()
    }

    @Test func refusalRoundTripsOverTheWire() throws {
        let temporary = try TemporaryDirectory()
        let machine = try machine(temporary.path)
        let stranger = Actor(id: UserID("eve"), role: .requester)
        let query = GetCase(caller: stranger, id: try id(in: machine), request: GetRequest())
        let bytes = try machine.read { shard throws(StoreError) in
            Result { try ForwardedQuery(query.question).read(shard) }
        }.get()
        let error = #expect(throws: WireError.self) { try GetCase.answer(in: bytes) }
        #expect(error?.code == WireError.Code.notFound && error?.detail.kind == "not-found")
        #expect(error?.message == WireError.notFound.message)
    }

    @Test func malformedQueryIsRefused() {
        #expect(throws: ProtoDecodingError.self) { _ = try ForwardedQuery([]) }
        #expect(throws: ProtoDecodingError.self) {
            _ = try ForwardedQuery([4] + Array("Nope".utf8))
        }
        let long = ReadFeed(after: 1).question + [0]
        #expect(throws: ProtoDecodingError.self) { _ = try ForwardedQuery(long) }
    }
}
