import HTTP2Server
import HTTP2Transport
import NIOCore
import Synchronization
import TestTraits
import Testing

@Suite(.short) final class ArrivalBudgetTests: Sendable {
    private static let step = ArrivalBudget.stepBytes
    private let budget = ArrivalBudget(bytesMax: 10 * step, shareBytes: 6 * step)
    private let start = NIODeadline.uptimeNanoseconds(0)
    private let cuts = Mutex<[String]>([])
    private var cut: [String] { cuts.withLock { $0 } }

    /// Begins a body of which `steps` have arrived. Returns nil if they are refused.
    private func send(
        _ holder: String,
        _ steps: Int,
        of expected: Int? = nil,
        after time: TimeAmount = .zero
    ) -> ArrivalBudget.Ticket? {
        let ticket = budget.begin(for: holder, now: start + time) { [self] in
            cuts.withLock { $0.append(holder) }
        }
        let expected = (expected ?? steps) * Self.step
        if budget.grow(ticket, to: steps * Self.step, of: expected, now: start + time) {
            return ticket
        }
        budget.end(ticket)
        return nil
    }

    @Test func announcedBytesTakeNoRoom() {
        for holder in ["a", "b", "c"] { #expect(send(holder, 0, of: 6) != nil) }
        #expect(send("ann", 6) != nil)
        #expect(cut == [])
    }

    @Test func aHolderHasOneShareForAllBodies() throws {
        let first = try #require(send("a", 4))
        #expect(send("a", 3) == nil)
        budget.end(first)
        #expect(send("a", 6) != nil)
    }

    @Test func theLargestHolderGivesWayToASmallerOne() throws {
        let largest = try #require(send("a", 6))
        #expect(send("b", 4) != nil && send("ann", 1) != nil)
        #expect(cut == ["a"])
        #expect(!budget.grow(largest, to: 6 * Self.step, of: 6 * Self.step, now: start))
    }

    @Test func equalBodiesGiveWayOnlyOnceTheyStall() {
        #expect(send("a", 5) != nil && send("b", 5) != nil)
        #expect(send("ann", 1, of: 5) == nil)
        #expect(send("ann", 1, of: 5, after: ArrivalBudget.stallTime) != nil)
        #expect(cut.count == 1)
    }

    @Test func aCompleteBodyIsNeverCut() throws {
        let ticket = try #require(send("a", 6))
        budget.complete(ticket)
        #expect(send("ann", 5, after: .hours(1)) == nil)
        #expect(budget.checkSpeed(ticket, now: start + .hours(1)) == nil)
        #expect(cut == [])
    }

    @Test func aTrickleIsCutOffHoweverMuchCameBefore() throws {
        let (ticket, limit) = (try #require(send("a", 4)), ArrivalBudget.stepTimeMax)
        let (later, whole) = (start + .seconds(5), 6 * Self.step)
        #expect(budget.grow(ticket, to: 5 * Self.step, of: whole, now: later))
        #expect(budget.checkSpeed(ticket, now: start + limit) == later + limit)
        #expect(budget.grow(ticket, to: 5 * Self.step + 1, of: whole, now: start + limit))
        #expect(budget.checkSpeed(ticket, now: later + limit) == nil)
        #expect(cut == ["a"])
    }
}
