import CaseModel
import Primitives
import TestSupport
import TestTraits
import Testing

/// Tests whom a note mentions, and when a mention ends.
@Suite(.short) struct MentionTests {
    private func note(
        naming people: [Actor],
        on record: CaseRecord = Fixture.record(.open)
    ) -> Result<CaseStep, CaseRefusal> {
        var command = Fixture.command(.note("look"), by: .assignee)
        command.named = people
        return CaseMachine.step(record, command, at: Fixture.now)
    }

    private func colleagues(_ numbers: Range<Int>) -> [Actor] {
        numbers.map { Actor(id: UserID("p\($0)"), role: .supervisor) }
    }

    @Test(arguments: [
        ("@eva", ["eva"]), ("Ask @eva.", ["eva"]),
        ("(@eva, @åsa-li)\n@bo's", ["eva", "åsa-li", "bo"]),
        ("@eva.lind,@bo: ok", ["eva.lind", "bo"]), ("@eva@example.com", ["eva@example.com"]),
        ("kim@eva kim@eva.example kim.@eva", []), ("https://social.example/@eva", []),
        ("@ eva @@eva @", []),
    ])
    func addressesAndLinksAreNoMentions(text: String, names: [String]) {
        let matches = MentionText.matches(in: text)
        #expect(matches.map(\.name) == names)
        #expect(matches.map { String(text[$0.range]) } == names.map { "@" + $0 })
    }

    @Test(arguments: ["@", " @", " @a", "@a.", "@a@", "a"])
    func findingMentionsCostsLinearTime(unit: String) {
        #expect(isLinear({ "@" + repeated(unit, $0) }, { _ = MentionText.matches(in: $0) }))
    }

    @Test func onlyThoseWhoMayReadAreMentionedAndTheCustomerSeesNothing() throws {
        let named = [Fixture.Who.agent, .otherTeam, .reviewer].map(\.actor)
        let step = try #require(note(naming: named).value)
        #expect(step.record.mentions.map(\.name.rawValue) == ["anders", "rita"])
        #expect(step.record.mentions.allSatisfy { $0.entry == step.record.entryCount })
        #expect(step.receipt.notMentioned == ["xerxes"])
        #expect(!CaseMachine.maySee(Fixture.Who.otherTeam.actor, step.record))
        #expect(step.events.compactMap { $0.redactedForRequester() }.isEmpty)
        #expect(step.record.redactedForRequester().mentions.isEmpty)
    }

    @Test func readingEndsOnlyTheMentionThatWasShownAndKeepsTheVersion() throws {
        let anders = Fixture.Who.agent.actor
        let first = try #require(note(naming: [anders]).value).record
        let second = try #require(note(naming: [anders], on: first).value).record
        #expect(second.mentions.count == 1)
        #expect(second.readingMention(by: anders.id, through: first.entryCount) == nil)
        var read = try #require(second.readingMention(by: anders.id, through: second.entryCount))
        #expect(read.mentions.isEmpty)
        read.mentions = second.mentions
        #expect(read == second)
    }

    @Test func writingEndsOnesOwnMentionOnly() throws {
        let named = [Fixture.Who.agent, .supervisor].map(\.actor)
        let record = try #require(note(naming: named).value).record
        #expect(Fixture.result(record, .addTag("x"), by: .agent).value?.record.mentions.count == 2)
        let answered = try #require(Fixture.result(record, .note("Done"), by: .agent).value).record
        #expect(answered.mentions.map(\.name.rawValue) == ["sara"])
    }

    @Test func mentionsAreLimitedForANoteAndForACase() throws {
        let (perNote, perCase) = (CaseLimits.mentionsPerNoteMax, CaseLimits.mentionsMax)
        #expect(
            note(naming: colleagues(0..<perNote + 1)).refusal
                == .invalid(field: "text", reason: "mentions more than 20 people")
        )
        var record = Fixture.record(.open)
        for start in stride(from: 0, through: perCase, by: perNote) {
            record = try #require(
                note(naming: colleagues(start..<start + perNote), on: record).value
            ).record
        }
        #expect(record.mentions.map(\.name) == colleagues(perNote..<perCase + perNote).map(\.id))
    }
}
