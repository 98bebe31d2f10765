import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives

/// Erases a person: ends their sessions, then erases each case of their identities, then the
/// profile.
///
/// The profile goes last, because it alone connects the identities. An interrupted erasure
/// therefore finds the rest when it is repeated.
extension CustomerService {
    /// The number of cases that one call erases, which takes about a second.
    private static let batchCasesMax = 50
    private static let otherCasesMax = 100

    func erase(_ request: EraseCustomerRequest, by actor: Actor) async throws -> CustomerErasure {
        guard actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        let reason = context.system.machine.state.masked(text: request.reason)
        var report = CustomerErasure()
        if try await isErased(request.customer) {
            (report.customer, report.done) = (request.customer, true)
            return report
        }
        var query = CaseQuery(scope: actor)
        (query.statuses, query.sort, query.limit) = (
            CaseStatus.allCases, .activeFirst, Self.batchCasesMax
        )
        let identity = try await context.identity(named: request.customer, "customer", by: actor)
        let known = try await context.customer(of: identity, cases: query)
        try known.requirePerson("customer")
        try await context.endSessions(ofCustomer: known.requesters)
        query.requesters = known.requesters
        report.customer = identity.rawValue
        for record in ListService.merge(known.pages, query.sort, limit: query.limit).records {
            if try await erase(record, of: known, reason, by: actor) { report.erased += 1 }
        }
        report.remaining = try await count(query)
        guard report.remaining == 0 else { return report }
        // The report needs the identities, which a repeated call no longer has without the profile.
        try await addUnreached(of: known, to: &report, by: actor)
        try await context.catchUpDirectory()
        for entry in context.system.machine.state.blocks(ofIdentities: known.requesters) {
            try await context.unblock(entry)
        }
        for profile in known.hidden { try await forget(known, in: profile, by: actor) }
        try await forgetInHistories(known, by: actor)
        if let profile = known.profile {
            try await eraseProfile(profile.id)
        } else if !context.system.machine.state.webhooks.isEmpty {
            try await reportErasure(of: identity, by: actor)
        }
        report.done = true
        return report
    }

    /// Gives webhooks an event for a customer without a profile. The command has only a digest.
    private func reportErasure(of identity: UserID, by actor: Actor) async throws {
        let digest = SHA256Digest(hashing: Array(identity.rawValue.utf8))
        let command = ProfileCommand(
            identity: UserID(""),
            by: actor.id,
            action: .reportErasure(digest)
        )
        let scope = Self.newScope(actor)
        _ = try await context.propose(.onProfile(command, scope), to: context.shard(of: scope))
            .refusalAsError.get()
    }

    /// True if the text is the ID of a profile that exists no more.
    private func isErased(_ text: String) async throws -> Bool {
        guard let id = KnownCustomer.profileID(in: text), let shard = context.shard(of: id) else {
            return false
        }
        return try await context.query(ReadProfile(id: id), of: shard) == nil
    }

    /// Erases a case unless it has changed since it was read, because it may have another customer
    /// by now. The next call reads it again.
    private func erase(
        _ record: CaseRecord,
        of known: KnownCustomer,
        _ reason: String,
        by actor: Actor
    ) async throws -> Bool {
        guard let shard = context.shard(of: record.id) else { throw WireError.notFound }
        let command = context.command(
            actor,
            target: record.id,
            action: .erase(reason: reason),
            expectedVersion: record.version
        )
        let scope = Self.newScope(actor)
        if !record.mergeSources.isEmpty {
            try await context.undoMerges(before: command, scope, except: known.requesters)
        }
        switch try await context.propose(.onCase(command, scope), to: shard) {
        case .success: return true
        case .failure(.staleVersion): return false
        case .failure(let refusal): throw WireError(refusal)
        }
    }

    /// Takes the customer out of a profile that theirs hides. It goes whole, unless it has an
    /// identity that staff have since said is somebody else's.
    private func forget(
        _ known: KnownCustomer,
        in profile: ProfileRecord,
        by actor: Actor
    ) async throws {
        let shared = profile.identities.filter(known.requesters.contains)
        guard shared != profile.identities else { return try await eraseProfile(profile.id) }
        try await run(.change(ProfileChange(removeIdentities: shared)), on: profile, by: actor)
    }

    /// Takes the customer's identities out of the histories of the profiles that once had them.
    private func forgetInHistories(_ known: KnownCustomer, by actor: Actor) async throws {
        let former = ReadCustomer(identities: known.requesters.map(\.asFormer), cases: nil)
        for profile in try await context.queryAll(former).flatMap(\.profiles) {
            try await run(.forget(known.requesters), on: profile, by: actor)
        }
    }

    private func run(
        _ action: ProfileAction,
        on profile: ProfileRecord,
        by actor: Actor
    ) async throws {
        guard let shard = context.shard(of: profile.id) else { throw WireError.noCustomer() }
        let command = ProfileCommand(
            id: profile.id,
            identity: profile.identities[0],
            by: actor.id,
            action: action
        )
        _ = try await context.propose(.onProfile(command, Self.newScope(actor)), to: shard)
            .refusalAsError.get()
    }

    /// Erases one profile, and no case.
    func eraseProfile(_ id: CaseID) async throws {
        guard let shard = context.shard(of: id) else { throw WireError.noCustomer() }
        try await context.propose(.eraseProfile(id), to: shard).refusalAsError.get()
    }

    /// Returns a scope that no other command has. A repeated erasure reads what is left instead of
    /// repeating commands.
    private static func newScope(_ actor: Actor) -> IdempotencyScope {
        IdempotencyScope(
            user: actor.id,
            method: CustomersMethods.erase.path,
            key: Hex.encode(ServiceContext.randomBytes(16)),
            requestHash: .zero
        )
    }

    /// Lists the places that may still hold the customer's data.
    private func addUnreached(
        of known: KnownCustomer,
        to report: inout CustomerErasure,
        by actor: Actor
    ) async throws {
        let state = context.system.machine.state
        report.hasBackup = state.backup != nil
        report.mailboxes = state.mailboxes.map(\.email)
        report.requesters = known.requesters.filter { state.user($0) != nil }.map(\.rawValue)
        let customer = Customer(known, latestName: "", state)
        var found: Set<CaseID> = []
        for text in customer.emails + customer.phones {
            found.formUnion(try await cases(mentioning: text, by: actor).map(\.id))
        }
        report.otherCases = found.sorted(by: >).prefix(Self.otherCasesMax).map(\.description)
    }

    /// Returns each shard's latest cases that hold the text.
    private func cases(mentioning text: String, by actor: Actor) async throws -> [CaseRecord] {
        var filter = CaseQuery(scope: actor)
        filter.statuses = CaseStatus.allCases
        guard let term = SearchTerm(phrase: text) else { return [] }
        let query = TextQuery(filter: filter, terms: [term], limit: Self.otherCasesMax)
        return try await context.queryAll(SearchTexts(query)).flatMap(\.records)
    }
}
