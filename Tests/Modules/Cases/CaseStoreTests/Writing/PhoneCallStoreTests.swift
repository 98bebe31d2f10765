import CaseCoordinator
import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore
@testable import NaiveShard

/// Tests what a shard does for phone calls besides their rules: the list, dispatch and the claim.
@Suite(.short) struct PhoneCallStoreTests {
    private let fixture: ShardFixture

    init() throws {
        fixture = try ShardFixture()
    }

    private func ringing(key: String, claim: ContactClaim? = nil) -> ShardCommand {
        let caller = Caller(
            requester: Requester(identity: People.kim.id),
            titles: CallTitles(plain: "Call", callBack: "Call back"),
            queue: People.queue
        )
        var new = NewCase(
            requester: caller.requester,
            channel: .phone,
            firstMessage: CaseMessage(text: "", interaction: Interaction(channel: .phone)),
            queue: caller.queue
        )
        new.call = CallReport(id: "1", event: .newCall, at: fixture.log.now, caller: caller)
        var creation = command(People.mail, .create(new))
        creation.claim = claim
        return .onCase(creation, fixture.log.scope(creation, key: key))
    }

    @Test func ringingCallIsListedAndNotDispatchedUntilItsTimerMakesItMissed() throws {
        var naive = NaiveShard(shard: shardUnderTest)
        func check(after command: ShardCommand, isInCall: Bool) throws {
            let index = UInt64(fixture.log.entries.count + 1)
            let expected = naive.apply(command, at: fixture.log.now, index: index)
            #expect(try fixture.apply(command) == expected)
            var query = CaseQuery(scope: People.anna)
            query.isInCall = true
            #expect(
                try fixture.read { try $0.list(query).records } == (isInCall ? naive.cases : [])
            )
            #expect(try fixture.read { try $0.counts([query]) } == [isInCall ? 1 : 0])
            for cursor in [DispatchCursor.start, .feed(through: 0)] {
                let last = try fixture.read { try $0.dispatch(from: cursor).cases.last }
                #expect(last?.status == (isInCall ? .parked : .new))
            }
        }
        try check(after: ringing(key: "a"), isInCall: true)
        fixture.log.now = fixture.log.now + PhoneCallRecord.ringingTimeMax
        try check(
            after: .sweep(epoch: firstEpoch, asOf: fixture.log.now, limit: 9),
            isInCall: false
        )
        let record = try #require(naive.cases.first)
        #expect(try fixture.record(record.id) == record && record.title == "Call back")
    }

    @Test func onlyOneEventCreatesACaseAlsoAfterAnInterruptedClaim() throws {
        let claim = ContactClaim(key: "call:1", contentHash: .zero)
        try fixture.apply(.claim(key: claim.key, channel: People.mail.id, contentHash: .zero))
        guard case .accepted(let first) = try fixture.apply(ringing(key: "a", claim: claim)) else {
            throw FixtureError.refused
        }
        #expect(try fixture.apply(ringing(key: "b", claim: claim)) == .claimed(caseID: first.id))
    }
}
