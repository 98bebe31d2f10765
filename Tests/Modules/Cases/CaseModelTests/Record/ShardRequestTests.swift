import CaseModel
import Primitives
import TestTraits
import Testing

@Suite(.short) struct ShardRequestTests {
    private let attempt = ShardRequest.beginDelivery(
        Fixture.otherID,
        entry: 2,
        copy: 0,
        attempt: 1,
        lasting: .seconds(1)
    )

    @Test func attemptIsGrantedOnlyIfTheShardCountedIt() {
        #expect(
            attempt.outcome(of: .swept(count: 1, more: false, nextDueAt: nil)) == .success(.granted)
        )
        #expect(
            attempt.outcome(of: .swept(count: 0, more: false, nextDueAt: nil)) == .success(.denied)
        )
        #expect(attempt.outcome(of: .refused(.notFound)) == .failure(.notFound))
    }

    @Test func resultOfAnotherKindOfCommandIsNoOutcome() {
        #expect(attempt.outcome(of: .claimed(caseID: nil)) == nil)
    }
}
