import Primitives
import ReplicaDriver

extension Ticket {
    private final class NoCaller: PendingCommand {
        func fail(_ failure: ReplicaFailure) {}
    }

    /// A ticket that the tests know by its number.
    init(_ number: Int) { self = .command(NoCaller(), stamp: .zero, at: UInt64(number)) }

    var number: Int {
        guard case .command(_, _, let number) = self else { preconditionFailure("no number") }
        return Int(number)
    }
}
