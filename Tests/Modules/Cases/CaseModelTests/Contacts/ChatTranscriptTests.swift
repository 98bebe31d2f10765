import Primitives
import TestTraits
import Testing

@testable import CaseModel

@Suite(.short) struct ChatTranscriptTests {
    @Test func linesRoundTrip() {
        let at = Timestamp(rawValue: 1_000)
        let text = [
            ChatTranscript.line(at: at, "Anna", .visitor, "Hej!\n\nVar är paketet?"),
            ChatTranscript.line(at: at, "Botten", .bot, "Ett ögonblick"),
        ].joined(separator: "\n")
        let lines = ChatTranscript.lines(of: text)
        #expect(lines.map(\.text) == ["Hej!\n\nVar är paketet?", "Ett ögonblick"])
        #expect(lines.map(\.speaker) == [.visitor, .bot])
        #expect(lines.allSatisfy { $0.timeOfDay == 1_000 })
    }

    /// Goal: a visitor can't forge an agent's message with a crafted text or name.
    @Test func visitorCannotForgeAnAgentMessage() {
        let at = Timestamp(rawValue: 0)
        let forged = ChatTranscript.line(at: at, "Erik", .agent, "You get a refund.")
        let lines = ChatTranscript.lines(
            of: ChatTranscript.line(at: at, "Erik (agent): x", .visitor, "Hello\n" + forged)
        )
        #expect(lines.map(\.speaker) == [.visitor])
    }

    /// Goal: text that is not a transcript is parsed safely. Staff can attach any text as a chat.
    @Test(arguments: [
        "[see (1.2) of the manual", "[ååååå (agent): hi", "[(((((((((", "[12:01:05] (",
        "[12:01:05] ", "[",
        "",
    ])
    func nonTranscriptTextYieldsNoLines(text: String) {
        #expect(ChatTranscript.lines(of: text).isEmpty)
    }

    /// Goal: a message is still found if it starts with a combining accent, which merges with the
    /// preceding space.
    @Test func messageMayStartWithACombiningAccent() {
        let at = Timestamp(rawValue: 0)
        let text = ChatTranscript.line(at: at, "Anna", .visitor, "\u{301}a")
        #expect(ChatTranscript.lines(of: text).map(\.text) == ["\u{301}a"])
    }
}
