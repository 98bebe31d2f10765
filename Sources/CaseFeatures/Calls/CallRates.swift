import CaseModel
import CaseProtocol
import ClusterPrimitives
import CoordinatorCore
import RPC
import ShardRuntime
import Synchronization

/// How often each principal may call this node: so many calls a second (the settings `staff-rate` and
/// `requester-rate`), and ten seconds' worth at once.
///
/// Counted by principal, not by token or connection: whoever has several of those shares one rate.
final class CallRates: Sendable {
    /// Seconds of calls that may come at once: a page that loads, a program that starts.
    static let burstSeconds: Int64 = 10
    /// Principals that are remembered, at most. With one more those are forgotten that have used nothing lately.
    static let principalsMax = 16_384
    /// The cost of a call that asks every shard, or signs in: a command of the system group, which has no other limit.
    static let dearCost: Int64 = 10

    /// By principal: until when, by the monotonic clock in nanoseconds, its calls are paid for.
    private let paidUntil = Mutex<[PrincipalID: Int64]>([:])

    /// Counts a call.
    /// - Parameters:
    ///   - principal: who calls.
    ///   - cost: 1, or `dearCost`.
    ///   - perSecond: calls of cost 1 that the principal may make each second.
    ///   - now: the monotonic clock in nanoseconds.
    /// - Returns: nil where the call may go on; otherwise the milliseconds after which it may come again.
    func take(_ principal: PrincipalID, cost: Int64, perSecond: Int64, now: Int64) -> Int64? {
        let second: Int64 = 1_000_000_000
        return paidUntil.withLock { paidUntil in
            let price = cost * second / perSecond
            let end = max(paidUntil[principal] ?? 0, now) + price
            let wait = end - now - Self.burstSeconds * second
            guard wait <= 0 else { return wait / 1_000_000 + 1 }
            if paidUntil.count >= Self.principalsMax, paidUntil[principal] == nil {
                paidUntil = paidUntil.filter { $0.value > now }
                if paidUntil.count >= Self.principalsMax { paidUntil.removeAll() }
            }
            paidUntil[principal] = end
            return nil
        }
    }
}

extension ServiceContext {
    private static let dearMethods: Set<String> = [
        CasesMethods.list.path, CasesMethods.count.path, CasesMethods.watch.path,
        CasesMethods.desk.path, DirectoryMethods.signIn.path,
    ]

    /// The gate of everything that clients call: nothing of a request is read before its caller is known, and has
    /// calls left.
    func admit(_ call: RPCContext) -> RPCRouter.Admission {
        do throws(WireError) {
            let actor = try authenticate(call)
            try admit(actor, call)
            return .granted(actor.role == .requester ? .customer : .staff)
        } catch {
            guard !system.isLeader, error.mayComeOfAnOldDirectory else {
                return .refused(RPCStatus(error))
            }
            return .asked { [self] decide in
                catchUp(call) { [self] result in
                    do throws(WireError) {
                        try admit(try result.get(), call)
                        decide(nil)
                    } catch {
                        decide(RPCStatus(error))
                    }
                }
            }
        }
    }

    private func admit(_ actor: Actor, _ call: RPCContext) throws(WireError) {
        // A channel hands contacts in and learns what became of them: nothing else is open to it.
        guard actor.role != .intake || call.path == IntakeMethods.submit.path else {
            throw .forbidden(actor.role, needs: "a token that does not belong to an intake channel")
        }
        let settings = system.machine.state.settings
        let wait = rates.take(
            actor.id,
            cost: Self.dearMethods.contains(call.path) ? CallRates.dearCost : 1,
            perSecond: actor.role == .requester ? settings.requesterRate : settings.staffRate,
            now: Int64(NodeMeters.now())
        )
        if let wait { throw .tooManyCalls(retryAfterMilliseconds: wait) }
    }
}

extension WireError {
    /// The principal has made all the calls that it may for now.
    static func tooManyCalls(retryAfterMilliseconds wait: Int64) -> WireError {
        WireError(
            code: Code.resourceExhausted,
            kind: .tooManyCalls,
            message:
                "too many calls from this principal: try again in \(TimeSpan(milliseconds: wait))",
            retryAfterMilliseconds: UInt32(clamping: wait)
        )
    }
}
