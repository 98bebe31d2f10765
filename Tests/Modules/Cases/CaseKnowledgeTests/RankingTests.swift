import CaseKnowledge
import Testing

struct RankingTests {
    @Test func theLeadIsOverTheSecondEvenIfOnlyOneIsKept() {
        let ranking = Ranking(scores: [0.25, 0.75, 0, 0.5], limit: 1)
        #expect(ranking.matches.map(\.article) == [1])
        #expect(ranking.lead == 250)
    }

    @Test func aWeakMatchDoesNotLeadForLackOfRivals() {
        #expect(Ranking(scores: [0.25], limit: 3).lead < 200)
        #expect(Ranking(scores: [0.25, 0], limit: 3).lead < 200)
        #expect(Ranking(scores: [0.25] + repeatElement(0, count: 8), limit: 3).lead == 250)
    }
}
