import CaseModel
import HTTP2Server
import Primitives
import TestTraits
import Testing

@testable import CaseServices

@Suite(.short) struct BudgetTests {
    private let budget = Budgets().storage

    /// Charges 1 of 80 until the budget refuses, and returns the number of charges.
    private func drain(_ name: String, at network: String? = nil, second: Int64 = 1) -> Int {
        let payer = Budget.Payer(name: name, network: network)
        var count = 0
        while budget.charge(1, to: payer, of: 80, now: second * 1_000_000_000) == nil { count += 1 }
        return count
    }

    @Test func aCallerUsesUpOnlyTheirOwnAmountWhichRefills() {
        #expect(drain("eve", at: "x") == 80)
        #expect(drain("ann", at: "x") == 80)
        #expect(drain("eve", at: "y") == 0)
        #expect(drain("eve", at: "x", second: 1_801) == 40)
    }

    @Test func manyNamesAtOneNetworkAddressShareItsAmount() {
        let counts = (0..<5).map { drain("eve \($0)", at: "x") }
        #expect(counts == [80, 80, 80, 0, 0])
        #expect(drain("eve 4", at: "y") == 80)
        #expect(drain("registered") == 80)
    }

    @Test func manyNetworkAddressesLeaveEverybodyAShare() {
        let counts = (0..<10).map { drain("eve \($0)", at: "\($0)") }
        #expect(counts == [80, 80, 80, 80, 80, 80, 80, 80, 10, 10])
    }

    @Test func aFloodOfNamesNeitherGrowsTheTableNorClearsADebt() {
        let rates = CallRates()
        #expect(rates.take("eve", cost: 10, perSecond: 1, now: 1) == nil)
        for number in 0...CallRates.callersMax {
            _ = rates.take("\(number)", cost: 1, perSecond: 1, now: 1)
        }
        #expect(rates.count <= CallRates.callersMax)
        #expect(rates.take("eve", cost: 1, perSecond: 1, now: 1) != nil)
    }

    @Test func plusAddressesPayAsOneAndSoDoTheChatsOfANetworkAddress() {
        func payer(_ id: String, isVisitor: Bool = false) -> [String?] {
            var actor = Actor(id: UserID(id), role: .requester, origin: "x")
            actor.isVisitor = isVisitor
            return [actor.payer.name, actor.payer.network]
        }
        #expect(payer("mailto:eve+1@example.com") == ["mailto:eve@example.com", "x"])
        #expect(payer("visitor:1", isVisitor: true) == ["network x", "x"])
        #expect(payer("ann") == ["ann", nil])
    }
}
