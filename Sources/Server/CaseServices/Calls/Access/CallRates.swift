import CaseAPI
import CaseDirectory
import CaseModel
import HTTP2Transport
import Primitives
import RPC
import RPCServer
import ShardRuntime

// The settings `staff-rate` and `requester-rate` limit each principal's calls per second. All
// tokens and connections of a principal share one limit.
extension ServiceContext {
    /// An expensive call counts as this many ordinary calls toward the rate limit. Queries to all
    /// shards are expensive. So are sign-ins, because each one causes a replicated write that
    /// nothing else throttles.
    private static let dearCost: Int64 = 10
    /// All visitors of one network address together have the rate of this many requesters.
    private static let visitorsOfNetwork: Int64 = 10
    private static let dearMethods: Set<String> = [
        CasesMethods.list.path, CasesMethods.count.path, CasesMethods.watch.path,
        CasesMethods.desk.path, DirectoryMethods.signIn.path, CustomersMethods.get.path,
        CustomersMethods.find.path, AssistantMethods.suggest.path, AssistantMethods.evaluate.path,
    ]

    /// Admission control for all client calls. Authenticates the caller and checks the rate limit
    /// before the request is read.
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
        // A caller with the intake role may only call `Submit`, which delivers an incoming mail,
        // chat or call.
        guard actor.role != .intake || call.path == IntakeMethods.submit.path else {
            throw .forbidden(actor.role, needs: "a token that does not belong to an intake channel")
        }
        guard !actor.isVisitor || VisitorAccess.permits(call.path, to: actor) else {
            throw .forbidden(actor.role, needs: "a token that is not a visitor's")
        }
        let settings = system.machine.version.state.settings
        let cost = Self.dearMethods.contains(call.path) ? Self.dearCost : 1
        func charge(_ name: String, perSecond: Int64) throws(WireError) {
            let now = Int64(SystemClock.monotonicNanoseconds())
            if let wait = rates.take(name, cost: cost, perSecond: perSecond, now: now) {
                throw .tooManyCalls(retryAfterMilliseconds: wait)
            }
        }
        let rate = actor.role == .requester ? settings.requesterRate : settings.staffRate
        try charge(actor.id.rawValue, perSecond: rate)
        if actor.isVisitor {
            try charge("visitors of \(actor.quotaName)", perSecond: rate * Self.visitorsOfNetwork)
        }
        if actor.role == .requester {
            call.countRequest(in: customerRequests, for: actor.quotaName)
        }
    }
}

extension Actor {
    /// The name under which a customer's bytes are counted. A visitor can have a new id for the
    /// asking, so theirs is their network address.
    var quotaName: String { isVisitor ? "network \(origin)" : ContactURI.quotaName(id.rawValue) }
}

extension WireError {
    /// The principal has exceeded its rate limit.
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
