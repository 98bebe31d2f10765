import CaseKnowledge
import TestTraits
import Testing

@Suite(.short) struct AgentDecisionTests {
    private typealias Article = AgentConversation.Article

    private let fuse = Article(id: "fuse", title: "Change a fuse")
    private let bulb = Article(id: "bulb", title: "Talk to a person about bulbs")
    private let cord = Article(id: "cord", title: "Cords")
    private let refund = Article(id: "refund", title: "Refunds", isSendable: false)
    private let dark = AgentConversation.Line.asked("My lamp is dark")

    private func decide(
        _ lines: AgentConversation.Line...,
        isChat: Bool = true,
        matches: [Article] = [],
        isConfident: Bool = false
    ) -> AgentDecision {
        AgentConversation(lines, isChat: isChat)
            .decide(matches: matches, isConfident: isConfident, starters: [cord])
    }

    @Test(arguments: [true, false])
    func onlyASendableArticleWithAClearLeadIsQuoted(isChat: Bool) {
        func decision(_ matches: [Article], _ isConfident: Bool) -> AgentDecision {
            decide(dark, isChat: isChat, matches: matches, isConfident: isConfident)
        }
        #expect(decision([fuse, bulb], true) == .quote("fuse"))
        #expect(decision([refund, fuse], true) == .handOver(.notApproved))
        #expect(decision([refund, fuse], false) == .handOver(.unsure))
        #expect(decision([], true) == .handOver(.noMatch))
        #expect(
            decision([fuse, refund, bulb], false)
                == (isChat ? .offer(["fuse", "bulb"]) : .handOver(.unsure))
        )
    }

    @Test func aRequestForAPersonBeatsAnyArticle() {
        let angry = AgentConversation.Line.asked("I want a refund, I want to talk to a person")
        #expect(
            decide(angry, dark, matches: [fuse], isConfident: true)
                == .handOver(.requested(.person))
        )
    }

    @Test func anEmailIsAnsweredOnce() {
        #expect(
            decide(dark, .quoted(fuse), dark, isChat: false, matches: [bulb], isConfident: true)
                == .handOver(.replied)
        )
        #expect(
            decide(dark, dark, isChat: false, matches: [bulb], isConfident: true)
                == .handOver(.replied)
        )
        #expect(decide(dark, .quoted(fuse), isChat: false) == .handOver(.undelivered))
    }

    @Test func onlyAnOfferedTitleCanBeChosen() {
        #expect(decide(dark, .offered([fuse, bulb]), .asked(bulb.title)) == .quote("bulb"))
        #expect(decide(dark, .offered([fuse]), .asked(refund.title)) == .handOver(.noMatch))
    }

    @Test func theThirdQuestionGoesToPeople() {
        let hello = AgentConversation.Line.asked("Hello", isSmallTalk: true)
        let choice = AgentConversation.Line.asked(fuse.title)
        #expect(decide(hello) == .offer(["cord"]))
        #expect(decide(hello, .offered([cord]), hello) == .handOver(.noQuestion))
        // Neither the greeting nor the choice of a title is a try.
        let lines = [hello, .offered([cord]), dark, .offered([fuse]), choice, .quoted(fuse), dark]
        func decision(_ lines: [AgentConversation.Line], _ best: Article) -> AgentDecision {
            AgentConversation(lines, isChat: true)
                .decide(matches: [best], isConfident: true, starters: [])
        }
        #expect(decision(lines, bulb) == .quote("bulb"))
        #expect(decision(lines + [.quoted(bulb), dark], cord) == .handOver(.triedTwice))
    }

    @Test func nothingIsSaidTwice() {
        #expect(
            decide(dark, .quoted(fuse), dark, matches: [fuse], isConfident: true)
                == .handOver(.triedTwice)
        )
        #expect(decide(dark, .offered([fuse, bulb]), dark, matches: [bulb]) == .handOver(.unsure))
    }

    @Test func plainThanksNeedNoReply() {
        func decision(_ text: String) -> AgentDecision {
            decide(dark, .quoted(fuse), .asked(text, isSmallTalk: true))
        }
        for text in [
            "Thanks!", "ok, thank you very much", "Tack så mycket", "thanks, that helped",
            "tack, det hjälpte",
        ] {
            #expect(decision(text) == .wait, "\(text)")
        }
        for text in [
            "No thanks", "ok", "thanks?", "nej tack", "thanks, that didn't help",
            "tack, det hjälpte inte",
        ] {
            #expect(decision(text) == .handOver(.noQuestion), "\(text)")
        }
    }

    @Test(arguments: ["That did not help", "This doesn't answer my question", "Det hjälpte inte"])
    func aComplaintAboutTheAnswerGetsNoMoreArticles(text: String) {
        #expect(decide(dark, .quoted(fuse), .asked(text)) == .handOver(.noQuestion))
    }
}
