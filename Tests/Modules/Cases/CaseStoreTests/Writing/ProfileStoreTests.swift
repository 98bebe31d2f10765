import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

@Suite(.short) struct ProfileStoreTests {
    private func write(
        _ change: ProfileChange,
        of name: String = "kim",
        key: String,
        version: UInt64? = nil
    ) -> ShardCommand {
        let command = ProfileCommand(
            identity: UserID("mailto:\(name)@example.org"),
            by: People.anna.id,
            expectedVersion: version,
            action: .change(change)
        )
        let hash = SHA256Digest(hashing: command.encodedBytes)
        return .onProfile(
            command,
            IdempotencyScope(user: command.by, method: "m", key: key, requestHash: hash)
        )
    }

    @Test func twoFirstChangesWriteOneProfileOnce() throws {
        let fixture = try ShardFixture()
        let first = write(ProfileChange(addNote: "one"), key: "a", version: 0)
        let result = try fixture.apply(first)
        #expect(try fixture.apply(first) == result)
        #expect(
            try fixture.apply(write(ProfileChange(name: "Kim"), key: "a")) == .refused(.keyReused)
        )
        #expect(
            try fixture.apply(write(ProfileChange(name: "Kim"), key: "b", version: 0))
                == .refused(.staleVersion(current: 1))
        )
        try fixture.apply(write(ProfileChange(addNote: "two"), key: "c"))
        try fixture.reopen()
        let profiles = try fixture.read { try $0.profiles(of: [People.kim.id]) }
        #expect(profiles.map { $0.notes.map(\.text) } == [["one", "two"]])
    }

    @Test func aProfileIsFoundByItsPresentWordsOnly() throws {
        let fixture = try ShardFixture()
        func found(_ text: String) throws -> [String] {
            try fixture.read { try $0.profiles(matching: text, limit: 9) }.map(\.details.name)
        }
        try fixture.apply(write(ProfileChange(name: "Old Name"), key: "a"))
        try fixture.apply(write(ProfileChange(name: "Søren Groß", company: "ΑΘΗΝΑ"), key: "b"))
        try fixture.apply(write(ProfileChange(name: "山田太郎"), of: "lee", key: "c"))
        for text in ["soren", "GROSS sø", "αθη", "kim@exa"] {
            #expect(try found(text) == ["Søren Groß"], "\(text)")
        }
        for text in ["old", "oren", "soren lee", "", "@"] {
            #expect(try found(text).isEmpty, "\(text)")
        }
        #expect(try found("太郎") == ["山田太郎"])
        #expect(try found("example").count == 2)
    }

    @Test func aProfilesRowsInTheFeedHaveNoContentsAndNoWatcherSeesThem() throws {
        let fixture = try ShardFixture()
        try fixture.apply(write(ProfileChange(name: "Kimberley"), key: "a"))
        let id = try #require(try fixture.read { try $0.profiles(of: [People.kim.id]) }.first?.id)
        try fixture.apply(.eraseProfile(id))
        try fixture.reopen()
        let items = try fixture.feedItems()
        var erasure = ProfileFeedRow(id: id, version: 2, by: UserID(""))
        erasure.isErasure = true
        let rows: [ProfileFeedRow?] = [
            ProfileFeedRow(id: id, version: 1, by: People.anna.id), erasure,
        ]
        #expect(items.map(\.profile) == rows && items.map(\.position) == [1, 2])
        let supervisor = Actor(id: UserID("sam"), role: .supervisor)
        #expect(items.allSatisfy { $0.view(for: supervisor) == .hidden })
    }

    @Test func theDigestOfAnErasedIdentityGoesWhenItsRowExpires() throws {
        let fixture = try ShardFixture()
        let digest = SHA256Digest(hashing: [1])
        let command = ProfileCommand(
            identity: UserID(""),
            by: People.anna.id,
            action: .reportErasure(digest)
        )
        let scope = IdempotencyScope(user: command.by, method: "m", key: "a", requestHash: .zero)
        func stored() throws -> [UInt8]? {
            try fixture.read { try $0.changes(after: 0, limit: 1) }.first?.profile?.identityDigest
        }
        try fixture.apply(.onProfile(command, scope))
        #expect(try stored() == digest.bytes)
        fixture.log.now = fixture.log.now + TimeSpan.days(8)
        try fixture.apply(write(ProfileChange(name: "Kim"), key: "b"))
        #expect(try stored() == [])
    }

    @Test func anErasedProfileLeavesOnlyItsID() throws {
        let fixture = try ShardFixture()
        try fixture.apply(write(ProfileChange(name: "Kim"), key: "a"))
        let id = try #require(try fixture.read { try $0.profiles(of: [People.kim.id]) }.first?.id)
        try fixture.apply(.eraseProfile(id))
        #expect(fixture.store.state.erasedIndex == fixture.store.appliedIndex)
        #expect(try fixture.read { try $0.erasedProfiles(in: noon...noon) } == [id])
        let keys =
            "SELECT (SELECT count(*) FROM profile_words) + (SELECT count(*) FROM profile_identities)"
        #expect(try fixture.read { try $0.sql.first(keys) { $0.integer(0) } } == 0)
        try fixture.apply(write(ProfileChange(name: "Kim"), key: "b"))
        #expect(try fixture.read { try $0.profile(id) } == nil, "the next profile has a new ID")
    }

    /// A table that the checksum leaves out could differ between replicas unnoticed.
    @Test func theChecksumCoversEveryTable() throws {
        let fixture = try ShardFixture()
        let select = "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name"
        let tables = try fixture.read { try $0.sql.all(select) { $0.text(0) } }
        #expect(tables == ShardSchema.tables.map(\.name).sorted())
    }
}
