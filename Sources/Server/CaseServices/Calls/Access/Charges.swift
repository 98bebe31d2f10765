import CaseAPI
import CaseDirectory
import CaseModel
import HTTP2Transport
import Primitives
import RPC
import RPCServer
import ShardRuntime

// Charges calls to their callers' `Budgets`. All tokens, links, sessions and connections of a
// caller share one budget.
extension ServiceContext {
    /// An expensive call counts as this many ordinary calls toward the rate limit. Queries to all
    /// shards are expensive. So are sign-ins and sign-outs, because each one causes a replicated
    /// write that nothing else throttles.
    private static let dearCost: Int64 = 10
    /// The least charge for a request that may be stored, in KiB: its idempotency key and its entries.
    private static let keyKibibytes: Int64 = 1
    /// A request's bytes count this many times: in the log, in the case's history and in the search
    /// index.
    private static let copies = 3
    /// The further charge for a new case, in KiB. It is more than the case takes on disk, because
    /// each one takes an agent's time.
    private static let caseKibibytes: Int64 = 32
    private static let dearMethods: Set<String> = [
        CasesMethods.list.path, CasesMethods.count.path, CasesMethods.watch.path,
        CasesMethods.desk.path, DirectoryMethods.signIn.path, CustomersMethods.get.path,
        CustomersMethods.search.path, AssistantMethods.suggest.path, AssistantMethods.evaluate.path,
        DirectoryMethods.signOut.path, CustomersMethods.list.path,
        CasesMethods.reassignAll.path, CustomersMethods.export.path,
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
        // A caller with the intake role may only call `Submit`, which delivers an incoming email,
        // chat or call.
        guard actor.role != .intake || call.path == IntakeMethods.submit.path else {
            throw .forbidden(actor.role, needs: "a token that does not belong to an intake channel")
        }
        guard !actor.isVisitor || SealedToken.permits(call.path, toVisitor: actor) else {
            throw .forbidden(actor.role, needs: "a token that is not a visitor's")
        }
        try chargeCall(isDear: Self.dearMethods.contains(call.path), to: actor)
        if actor.role == .requester {
            call.countRequest(in: customerRequests, for: actor.payer.name)
        }
    }

    /// Charges one call against the caller's rate.
    func chargeCall(isDear: Bool, to actor: Actor) throws(WireError) {
        let settings = system.machine.version.state.settings
        let cost = isDear ? Self.dearCost : 1
        let rate = actor.role == .requester ? settings.requesterRate : settings.staffRate
        var payer = actor.payer
        // Each chat has a rate of its own, so that one can't stall the others of its network.
        if actor.isVisitor { payer.name = actor.id.rawValue }
        if let wait = budgets.calls.charge(cost, to: payer, of: rate) {
            throw .rateLimited(retryAfterMilliseconds: wait)
        }
    }

    /// Charges a customer's request of `bytes` bytes before it is proposed. The charge stands
    /// whatever the outcome, because the log and the table of keys hold a refused request too.
    func chargeStorage(
        bytes: Int,
        isNewCase: Bool = false,
        to payer: Budget.Payer
    ) throws(WireError) {
        let size = Int64((bytes * Self.copies) >> 10)
        let cost = size + Self.keyKibibytes + (isNewCase ? Self.caseKibibytes : 0)
        let amount = system.machine.state.settings.requesterBudget << 10
        guard let wait = budgets.storage.charge(cost, to: payer, of: amount) else { return }
        // Clients don't retry this code, so the customer learns of the refusal at once.
        throw WireError(
            code: WireError.Code.failedPrecondition,
            kind: .visitorLimit,
            field: "requester-budget",
            message:
                "too much was sent in a short time (setting requester-budget): "
                + "try again in \(wait / 1_000 + 1) s",
            retryAfterMilliseconds: UInt32(clamping: wait)
        )
    }
}

extension Budget.Payer {
    /// A visitor, or a caller without a token. Only their network address tells them apart.
    static func stranger(at network: String) -> Self {
        Self(name: "network \(network)", network: network)
    }
}

extension Actor {
    /// True for a customer whom no admin has added: a visitor, or the holder of an emailed link. One
    /// person can be many of these, so their `origin` is the network address that pays for all.
    var isUnregistered: Bool {
        isVisitor || role == .requester && id.rawValue.utf8.starts(with: "mailto:".utf8)
    }

    var payer: Budget.Payer {
        guard isUnregistered else { return Budget.Payer(name: id.rawValue, network: nil) }
        guard !isVisitor else { return .stranger(at: origin) }
        // An email may have been forwarded, so its link can't spend what the customer has when
        // signed in.
        let name = ContactURI.quotaName(id.rawValue)
        return Budget.Payer(name: onlyCase == nil ? name : "links of \(name)", network: origin)
    }
}

extension WireError {
    /// The user has exceeded its rate limit.
    static func rateLimited(retryAfterMilliseconds wait: Int64) -> WireError {
        WireError(
            code: Code.resourceExhausted,
            kind: .rateLimited,
            message:
                "too many calls from this user: try again in \(TimeSpan(milliseconds: wait))",
            retryAfterMilliseconds: UInt32(clamping: wait)
        )
    }
}
