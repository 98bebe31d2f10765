import CaseClient
import FoundationEssentials
import TestTraits
import Testing

/// Goal: the typed fields that users see agree with the texts and numbers on the wire.
@Suite(.short) struct FieldTests {
    @Test(arguments: [1, 1_735_689_600_001, 1_900_000_000_999, Int64.max] as [Int64])
    func aDateKeepsItsMillisecond(milliseconds: Int64) {
        let read = Case.with { $0.nextTimerAtMs = milliseconds }
        #expect(Case.with { $0.nextTimerAt = read.nextTimerAt }.nextTimerAtMs == milliseconds)
    }

    @Test func zeroOnTheWireIsNoDate() {
        #expect(Case().nextTimerAt == nil)
        #expect(Case.with { $0.nextTimerAt = nil }.encodedBytes.isEmpty)
        #expect(
            Case.with { $0.nextTimerAtMs = 1_500 }.nextTimerAt == Date(timeIntervalSince1970: 1.5)
        )
    }

    @Test func anIDTravelsAsItsText() {
        let request = GetRequest.with { $0.caseID = RetryTests.caseID }
        #expect(request.encodedBytes == [10, 13] + RetryTests.caseID.description.utf8)
        #expect(GetRequest().caseID == nil)
    }

    @Test func aNewerStatusReadsAsOpenUntilTheCaseHasEnded() throws {
        var found = try Case(decoding: [3 << 3, 99], from: .response)
        #expect(found.status == .open && found.statusIfKnown == nil)
        found.closedAtMs = 1
        #expect(found.status == .closed)
        #expect(try Case(decoding: [3 << 3, 5], from: .response).status == .parked)
    }
}
