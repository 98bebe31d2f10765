import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cases/Bulk` and `ReassignAll`. Each case goes through the handler of
/// `Execute`, so it has the same checks, rights and idempotency as when it is changed alone.
struct BulkService: Sendable {
    /// The number of cases in flight for one call.
    private static let concurrency = 8
    /// How long one call waits for the rate limit and for elections. The remaining cases then fail.
    private static let waitMax = Duration.seconds(20)
    /// The pause before a case is tried again whose shard was unavailable.
    private static let pause = Duration.milliseconds(250)
    /// The number of cases that one call of `ReassignAll` moves.
    private static let reassignedMax: UInt32 = 50

    let cases: CasesService

    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        context.serveInParts(&router, CasesMethods.bulk) { try await bulk($0, by: $1, $2) }
        context.serveInParts(&router, CasesMethods.reassignAll) {
            try await reassignAll($0, by: $1, $2)
        }
    }

    private func bulk(
        _ request: BulkRequest,
        by actor: Actor,
        _ reply: MessageReply<BulkResponse>
    ) async throws -> BulkResponse {
        guard actor.role != .requester else {
            throw WireError.forbidden(actor.role, needs: "staff")
        }
        try CasesService.requireReader(actor)
        guard !request.cases.isEmpty else { throw WireError.invalid("cases", "is required") }
        for (position, target) in request.cases.enumerated()
        where target.caseID == nil && CaseNumber(target.caseIDText) == nil {
            throw WireError.invalid("cases[\(position)].case_id", "is no case ID or number")
        }
        var single = ExecuteRequest()
        (single.action, single.keepOpen) = (request.action?.single, request.keepOpen)
        // Even a call without a key must change a case that it names twice only once.
        single.idempotencyKey =
            request.idempotencyKey.isEmpty ? Self.newKey() : request.idempotencyKey
        try await context.catchUpDirectory()
        _ = try context.parse(single, by: actor)
        let requests = request.cases.map { target -> ExecuteRequest in
            var own = single
            own.caseIDText = target.caseIDText
            (own.expectedVersion, own.seenVersion) = (target.expectedVersion, target.seenVersion)
            return own
        }
        var response = BulkResponse()
        response.results = await execute(requests, by: actor, reply)
        for position in response.results.indices {
            guard let field = response.results[position].error?.field,
                ["case_id", "expected_version", "seen_version"].contains(field)
            else { continue }
            response.results[position].error?.field = "cases[\(position)].\(field)"
        }
        return response
    }

    private func reassignAll(
        _ request: ReassignAllRequest,
        by actor: Actor,
        _ reply: MessageReply<ReassignAllResponse>
    ) async throws -> ReassignAllResponse {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        try await context.catchUpDirectory()
        guard let agent = context.directory.agentInfo(named: request.assignee) else {
            throw WireError.invalid("assignee", "there is no agent of this name")
        }
        let colleague = context.directory.agentInfo(named: request.to)
        guard request.to.isEmpty || colleague?.role.isPerson == true else {
            throw WireError.invalid("to", "there is no agent of this name")
        }
        guard colleague?.id != agent.id else { throw WireError.invalid("to", "has the cases now") }
        var query = ListRequest()
        query.assignee = agent.id.rawValue
        query.statuses = [.assigned, .open, .parked, .pending]
        (query.order, query.pageSize) = (.oldest, Self.reassignedMax)
        query.pageToken = request.pageToken
        let list = ListService(cases: cases).list
        // A bad token must be refused before the agent is set to away.
        if !query.pageToken.isEmpty { _ = try await reply.part(list, query) }
        if context.system.machine.state.presenceRecord(of: agent.id)?.presence == .available {
            try await context.proposeSystem(.setPresence(agent.id, .away), by: actor)
        }
        let page = try await reply.part(list, query)
        let requests = page.cases.map { record -> ExecuteRequest in
            var move = ExecuteRequest()
            move.idempotencyKey = Self.newKey()
            (move.caseIDText, move.expectedVersion) = (record.idText, record.version)
            if request.to.isEmpty {
                move.action = .transferToQueue(
                    .with { ($0.queue, $0.reason) = (record.queue, request.reason) }
                )
            } else {
                move.action = .reassign(
                    .with { ($0.agent, $0.reason) = (request.to, request.reason) }
                )
            }
            return move
        }
        var response = ReassignAllResponse()
        response.results = await execute(requests, by: actor, reply)
        response.nextPageToken = page.nextPageToken
        return response
    }

    private static func newKey() -> String { Hex.encode(ServiceContext.randomBytes(16)) }

    /// Executes the requests a few at a time, and returns their results in their order.
    private func execute<Response: CallMessage>(
        _ requests: [ExecuteRequest],
        by actor: Actor,
        _ reply: MessageReply<Response>
    ) async -> [BulkCaseResult] {
        await withTaskGroup(of: (Int, BulkCaseResult).self) { group in
            var results = requests.map { _ in BulkCaseResult() }
            var running = 0
            let end = ContinuousClock.now + Self.waitMax
            for (index, request) in requests.enumerated() {
                if running >= Self.concurrency, let (done, result) = await group.next() {
                    (results[done], running) = (result, running - 1)
                }
                // The call itself has paid for its first case.
                if index > 0, let error = await charge(actor, by: end) {
                    results[index] = BulkCaseResult(request.caseIDText, RPCStatus(error))
                    continue
                }
                group.addTask { (index, await outcome(of: request, by: actor, until: end, reply)) }
                running += 1
            }
            for await (done, result) in group { results[done] = result }
            return results
        }
    }

    /// Charges one case to the caller's rate, and waits for that if the call still may.
    /// - Returns: the reason why the case is not tried.
    private func charge(_ actor: Actor, by end: ContinuousClock.Instant) async -> WireError? {
        guard ContinuousClock.now < end else { return .bulkTimeOver }
        while !Task.isCancelled {
            do throws(WireError) {
                try context.chargeCall(isDear: false, to: actor)
                return nil
            } catch {
                let pause = Duration.milliseconds(Int(error.detail.retryAfterMs) + 1)
                guard ContinuousClock.now + pause <= end else { return error }
                do { try await Task.sleep(for: pause) } catch { break }
            }
        }
        return .cancelled
    }

    /// Executes one request, and repeats it while its shard is unavailable.
    private func outcome<Response: CallMessage>(
        of request: ExecuteRequest,
        by actor: Actor,
        until end: ContinuousClock.Instant,
        _ reply: MessageReply<Response>
    ) async -> BulkCaseResult {
        var isOpen = false
        while true {
            var result = await attempt(of: request, by: actor, reply)
            // Only a stored result settles a command that an earlier attempt left open.
            if isOpen, result.outcome == .failed { result.outcome = .unknown }
            isOpen = result.outcome == .unknown
            guard result.error?.code == .unavailable, ContinuousClock.now < end else {
                return result
            }
            do { try await Task.sleep(for: Self.pause) } catch { return result }
        }
    }

    private func attempt<Response: CallMessage>(
        of given: ExecuteRequest,
        by actor: Actor,
        _ reply: MessageReply<Response>
    ) async -> BulkCaseResult {
        do {
            var request = given
            // The router would fail the whole call for one unknown number.
            if let number = CaseNumber(given.caseIDText) {
                guard let record = try await context.record(numbered: number, for: actor) else {
                    throw WireError.notFound
                }
                request.caseIDText = record.id.description
            } else if let id = CaseID(given.caseIDText) {
                request.caseIDText = id.description
            }
            request.idempotencyKey += "/\(request.caseIDText)"
            var result = BulkCaseResult()
            (result.caseID, result.outcome) = (given.caseIDText, .done)
            result.receipt = try await reply.part(cases.execute, request)
            return result
        } catch {
            return BulkCaseResult(given.caseIDText, RPCStatus(outcomeOf: error))
        }
    }
}

extension WireError {
    fileprivate static let bulkTimeOver = WireError(
        code: Code.unavailable,
        kind: .overloaded,
        message: "not tried, because the call took too long: repeat it"
    )
}

extension BulkCaseResult {
    /// The result of a case for which `Execute` has failed with `status`.
    fileprivate init(_ id: String, _ status: RPCStatus) {
        self.init()
        var detail = ErrorDetail()
        do {
            if let bytes = status.metadata.bytes(ErrorDetail.trailer) {
                detail = try ErrorDetail(decoding: bytes, from: .response)
            }
        } catch {
            assertionFailure("this node wrote the trailer: \(error)")
        }
        // A failure without details did not come from a rule, and may have come after the command.
        if detail.kind.isEmpty {
            (detail.kind, detail.outcomeUnknown) = (ErrorKind.outcomeUnknown.rawValue, true)
        }
        var failure = BulkError()
        failure.code = ErrorCode(rawValue: UInt8(clamping: status.code.rawValue)) ?? .unavailable
        (failure.message, failure.kind, failure.field) = (status.message, detail.kind, detail.field)
        (caseID, self.error) = (id, failure)
        outcome = detail.outcomeUnknown ? .unknown : detail.refused ? .refused : .failed
    }
}

extension BulkRequest.Action {
    /// The same action on one case.
    fileprivate var single: ExecuteRequest.Action {
        switch self {
        case .reply(let body): .reply(.with { $0.text = body.text })
        case .macro(let body): .macro(body)
        case .note(let body): .note(body)
        case .update(let body): .update(body)
        case .assign(let body): .assign(body)
        case .assignToMe: .assignToMe(AssignToMeAction())
        case .resolve(let body): .resolve(body)
        case .close(let body): .close(body)
        case .markSpam(let body): .markSpam(body)
        case .delete(let body): .delete(body)
        case .restore(let body): .restore(body)
        }
    }
}
