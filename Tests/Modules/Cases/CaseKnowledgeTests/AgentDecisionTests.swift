import CaseKnowledge
import TestTraits
import Testing

@Suite(.short) struct AgentDecisionTests {
    private typealias Line = AgentConversation.Line

    private let dark = Line.asked("My lamp is dark")
    private let hello = Line.asked("Hello", isSmallTalk: true)

    private func offer(_ ids: String...) -> Line { .replied(ids.map { .init(id: $0, title: $0) }) }

    private func decide(_ lines: Line..., matches: [String] = []) -> AgentDecision {
        AgentConversation(lines).decide(matches: matches)
    }

    @Test func atMostThreeArticlesAreOffered() {
        #expect(decide(dark, matches: ["a", "b", "c", "d"]) == .offer(["a", "b", "c"]))
        #expect(decide(dark) == .handOver(.noMatch))
    }

    @Test func aRequestBeatsAnyArticleAndUrgencyAnyRequest() {
        let angry = Line.asked("I want a refund, I want to talk to a person")
        #expect(decide(angry, dark, matches: ["fuse"]) == .handOver(.requested(.person)))
        let hurried = Line.asked("This is urgent. I want to talk to a person")
        #expect(decide(hurried, matches: ["fuse"]) == .handOver(.requested(.urgent)))
    }

    @Test func aGreetingGetsNoArticleAndIsNoTry() {
        #expect(decide(hello, matches: ["fuse"]) == .askForQuestion)
        #expect(decide(hello, offer(), hello) == .handOver(.noQuestion))
        #expect(decide(hello, offer(), dark, offer("a"), dark, matches: ["b"]) == .offer(["b"]))
    }

    @Test func theThirdQuestionGoesToPeople() {
        let third = decide(dark, offer("a"), dark, offer("b"), dark, matches: ["c"])
        #expect(third == .handOver(.triedTwice))
    }

    @Test func nothingIsOfferedTwice() {
        #expect(decide(dark, offer("a"), dark, matches: ["a", "b"]) == .handOver(.triedTwice))
        #expect(decide(dark, offer("a"), dark, matches: ["b", "a"]) == .offer(["b"]))
    }

    @Test func plainThanksGetTheButtonsAgain() {
        func decision(_ text: String) -> AgentDecision {
            decide(dark, offer("fuse"), .asked(text, isSmallTalk: true))
        }
        for text in [
            "Thanks!", "ok, thank you very much", "Tack så mycket", "thanks, that helped",
            "tack, det hjälpte",
        ] {
            #expect(decision(text) == .askWhetherItHelped, "\(text)")
        }
        for text in [
            "No thanks", "ok", "thanks?", "nej tack", "thanks, that didn't help",
            "tack, det hjälpte inte",
        ] {
            #expect(decision(text) == .handOver(.noQuestion), "\(text)")
        }
    }
}
