import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Tests the search for parts of a case's title and customer.
@Suite(.short) struct SearchTests {
    @Test(arguments: [
        ("lamp", true), ("LAMP kitchen", true), ("kitchen tchen", true), ("lamp cellar", false),
        ("åkerström", true), ("akerstrom", true), ("Åkerstro\u{308}m", true), ("Jørgen", true),
        ("jorgen akerstrom", true), ("j.akerstrom@example.org", true), ("example.org", true),
        ("+46701234567", true), ("+46 (0)70-123 45 67", true), ("0046 70 123 45 67", true),
        ("070-123 45 67", true), ("0701234567", true), ("123 45 67", true), ("45 67", true),
        ("070-123 45 68", false), ("+47 70 123 45 67", false),
    ])
    func aCaseIsFoundHoweverItsWordsAreWritten(words: String, isFound: Bool) {
        let id = CaseID(tick: 5, shard: shardUnderTest, sequence: 0)
        let requester = Requester(
            identity: UserID("tel:+46701234567"),
            name: "Jörgen Åkerström",
            email: "j.akerstrom@example.org",
            phone: "+46701234567"
        )
        var record = CaseRecord(
            id: id,
            requester: requester,
            queue: People.queue.id,
            team: People.team,
            at: noon
        )
        record.title = "Lamp in the kitchen"
        #expect(SubstringFilter(words).fit(record) == isFound)
        #expect(SubstringFilter(id.description.lowercased()).fit(record))
    }
}
