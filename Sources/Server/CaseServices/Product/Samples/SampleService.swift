import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RPCServer

/// Implements `AddSamples`, `ListSamples` and `RemoveSamples` of `casecluster.v1.Intake`.
///
/// Samples are ordinary cases of the default queue, marked by `CaseRecord.isSample`. They add
/// only articles to the directory, so removing cases, profiles and articles removes everything.
struct SampleService: Sendable {
    let intake: IntakeService
    let chat: SampleChat

    private var context: ServiceContext { intake.context }
    private var history: SampleHistory { SampleHistory(intake: intake) }

    /// The identities of all sample customers.
    private var identities: [UserID] {
        (Sample.all + SampleVisitor.ofAssistant.map(\.sample)).flatMap {
            context.system.machine.state.requesters(named: $0.address)
        }
            + [SampleHistory.caller]
    }

    func register(in router: inout RPCRouter) {
        context.serve(&router, IntakeMethods.addSamples, add)
        context.serve(&router, IntakeMethods.removeSamples, remove)
        context.serve(&router, IntakeMethods.listSamples) { _, actor in
            SamplesResponse(try await samples(for: actor))
        }
    }

    @Sendable
    private func add(_ request: SamplesRequest, _ actor: Actor) async throws -> SamplesResponse {
        let known = try await samples(for: actor)
        let addresses = known.filter { !SampleHistory.contains($0) }.map(\.requester.email)
        let scope = try context.scope(actor, IntakeMethods.addSamples.path, request)
        let batch = Hex.encode(scope.digest.bytes.prefix(12))
        let hasArticles = try await SampleArticles(context: context).add()
        for sample in Sample.all where !addresses.contains(sample.address) {
            let id =
                try await sample.age == nil
                ? chat.begin(.tom, batch: batch)
                : CaseID(field: "case_id", sample.write(batch: batch, to: intake).idText)
            // The caller gets the samples, so that they reach no colleague who has real work. A
            // refusal, as of a repeated call, only leaves the case where it is.
            guard let assignee = context.system.machine.state.agentInfo(actor.id) else { continue }
            _ = try await run(.reassign(assignee, reason: ""), on: id, by: actor)
            if sample.name == Sample.all[0].name { _ = try await run(.accept, on: id, by: actor) }
        }
        for id in try await history.write(batch: batch, besides: known) {
            _ = try await run(.close(notes: "Answered at once."), on: id, by: actor)
        }
        try await history.writeProfile(batch: batch, by: actor)
        for visitor in SampleVisitor.ofAssistant where hasArticles {
            var id = known.first { $0.requester.email == visitor.sample.address }?.id
            if id == nil { id = try await chat.begin(visitor, batch: batch) }
            guard let id, let reaction = visitor.toAssistant else { continue }
            try await chat.talkToAssistant(reaction, in: id)
            // The escalated chat waits in the queue, unless it would ring at a colleague who has
            // real work.
            let state = context.system.machine.state
            guard visitor.toAgent != nil, let assignee = state.agentInfo(actor.id),
                state.users.contains(where: { state.agentInfo($0.id)?.isAvailable == true })
            else { continue }
            _ = try await run(.reassign(assignee, reason: ""), on: id, by: actor)
            _ = try await run(.accept, on: id, by: actor)
        }
        return SamplesResponse(try await samples(for: actor))
    }

    @Sendable
    private func remove(_ request: SamplesRequest, _ actor: Actor) async throws -> SamplesResponse {
        for record in try await samples(for: actor) {
            let result = try await run(.erase(reason: "sample"), on: record.id, by: actor)
            // A refusal is no failure if a simultaneous call has erased the case.
            if case .failure(let refusal) = result,
                try await samples(for: actor).contains(where: { $0.id == record.id })
            {
                throw WireError(refusal)
            }
        }
        try await history.eraseProfiles(of: identities)
        try await SampleArticles(context: context).remove()
        return SamplesResponse()
    }

    /// Runs an action on a case, once for each actor.
    private func run(
        _ action: CaseAction,
        on id: CaseID,
        by actor: Actor
    ) async throws -> Result<CaseReceipt, CaseRefusal> {
        guard let shard = context.shard(of: id) else { throw WireError.notFound }
        let scope = IdempotencyScope(
            user: actor.id,
            method: "samples",
            key: "\(action.name.label) \(id)",
            requestHash: .zero
        )
        let command = context.command(actor, target: id, action: action)
        return try await context.propose(.onCase(command, scope), to: shard)
    }

    /// Reads the samples through the index of their customers. Anybody can write in such a
    /// customer's name, so only the mark makes a case a sample.
    private func samples(for actor: Actor) async throws -> [CaseRecord] {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        var query = CaseQuery(scope: actor)
        query.statuses = CaseStatus.allCases
        query.requesters = identities
        var found: [CaseRecord] = []
        for shard in context.shards {
            query.after = nil
            repeat {
                let page = try await context.query(ListCases(query), of: shard)
                found += page.records.filter(\.isSample)
                query.after = page.next
            } while query.after != nil
        }
        return found.sorted { ($0.createdAt, $0.id.rawValue) < ($1.createdAt, $1.id.rawValue) }
    }
}

extension SamplesResponse {
    fileprivate init(_ records: [CaseRecord]) {
        self.init()
        cases = records.map { Case($0, forStaff: true) }
    }
}
