import CaseKnowledge
import Testing

struct RankingTests {
    @Test func theLeadIsOverTheSecondEvenIfOnlyOneIsKept() {
        let ranking = Ranking(scores: [0.25, 0.75, 0, 0.5], limit: 1)
        #expect(ranking.matches.map(\.article) == [1])
        #expect(ranking.lead == 250)
    }
}
