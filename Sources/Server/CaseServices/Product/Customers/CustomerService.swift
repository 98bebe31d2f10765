import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Customers`. This file has the read of one customer.
///
/// Agents, supervisors and integrations read and change every profile. A profile widens no access to cases: each
/// case is checked by `CaseMachine.maySee`, and an `Actor` never gets a profile's identities.
struct CustomerService: Sendable {
    static let name = "casecluster.v1.Customers"

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        context.serve(&router, CustomersMethods.get) { try await get($0, by: $1) }
        context.serve(&router, CustomersMethods.search) { try await find($0, by: $1) }
        context.serve(&router, CustomersMethods.list) { try await list($0, by: $1) }
        context.serve(&router, CustomersMethods.update) { try await change($0, by: $1) }
        context.serve(&router, CustomersMethods.merge) { try await merge($0, by: $1) }
        context.serve(&router, CustomersMethods.undoMerge) { try await undoMerge($0, by: $1) }
        context.serve(&router, CustomersMethods.erase) { try await erase($0, by: $1) }
    }

    func requireKeeper(_ actor: Actor) throws(WireError) {
        guard actor.role.keepsProfiles else {
            throw .forbidden(actor.role, needs: "an agent, a supervisor or an integration")
        }
    }

    func get(
        _ request: GetCustomerRequest,
        by actor: Actor
    ) async throws -> CustomerResponse {
        if actor.role != .reviewer { try requireKeeper(actor) }
        guard !request.withDeleted || actor.role == .supervisor else {
            throw WireError.forbidden(actor.role, needs: "a supervisor")
        }
        let identity = try await namedIdentity(in: request, by: actor)
        let response = try await page(of: identity, request, by: actor)
        guard try await isKnown(identity, response, to: actor) else {
            throw WireError.noCustomer(request.externalID.isEmpty ? "customer" : "external_id")
        }
        return response
    }

    private func namedIdentity(
        in request: GetCustomerRequest,
        by actor: Actor
    ) async throws -> UserID {
        guard !request.externalID.isEmpty else {
            return try await context.identity(named: request.customer, "customer", by: actor)
        }
        guard request.customer.isEmpty else {
            throw WireError.invalid("external_id", "does not go with customer")
        }
        return try await context.identity(withExternalID: request.externalID)
    }

    /// Whether the caller can tell this customer from somebody who has never been in touch.
    private func isKnown(
        _ identity: UserID,
        _ response: CustomerResponse,
        to actor: Actor
    ) async throws -> Bool {
        guard response.caseCount == 0 else { return true }
        guard actor.role.keepsProfiles else { return false }
        if response.customer.version > 0 || response.otherTeamsCaseCount > 0 { return true }
        let requesters = context.requesters(of: [identity])
        let directory = context.directory
        if requesters.contains(where: { directory.hasRequester(named: $0.rawValue) }) {
            return true
        }
        // Supervisors export and erase a customer whose cases are all in the trash.
        var trash = CaseQuery(scope: actor)
        (trash.statuses, trash.requesters) = ([.deleted], requesters)
        return try await count(trash) > 0
    }

    /// Reads a customer and one page of their cases. The request's `customer` is not read.
    func page(
        of identity: UserID,
        _ request: GetCustomerRequest,
        by actor: Actor
    ) async throws -> CustomerResponse {
        var query = try context.query(
            ListRequest.with {
                $0.statuses = CaseStatus.allCases.filter { $0 != .deleted || request.withDeleted }
                ($0.order, $0.pageSize, $0.pageToken) = (
                    .activeFirst, request.pageSize, request.pageToken
                )
            },
            actor
        )
        let known = try await context.customer(of: identity, cases: query)
        query.requesters = known.requesters
        let page = ListService.merge(known.pages, query.sort, limit: query.limit)
        let isWhole = page.next == nil && query.after == nil
        var response = CustomerResponse()
        let state = context.system.machine.version.state
        response.customer = Customer(known, latestName: page.records.latestName, state)
        response.cases = page.records.map { Case(row: $0, for: actor, context) }
        response.nextPageToken = page.next.map { ListService.token($0, query.sort) } ?? ""
        response.caseCount = isWhole ? UInt64(page.records.count) : try await count(query)
        // Any agent can give a case or a profile any address, so serving a customer must reveal
        // nothing more of other teams' cases.
        if actor.role == .agent, !identity.isNameOnly {
            query.scope = nil
            let all = try await count(query)
            response.otherTeamsCaseCount = all - min(all, response.caseCount)
        }
        return response
    }

    /// Counts the cases that `query` lists on all its pages.
    func count(_ query: CaseQuery) async throws -> UInt64 {
        try await context.queryAll(CountCases([query])).joined().reduce(0, +)
    }
}

extension [CaseRecord] {
    var latestName: String { map { ReadNewestCases.Contact($0) }.latestName }
}

extension [ReadNewestCases.Contact] {
    /// The customer's name on the latest case that has one, or an empty string. A stranger who has
    /// typed the address renames no verified customer.
    var latestName: String {
        let verified = filter { !$0.isUnverified }
        let named = (verified.isEmpty ? self : verified).filter { !$0.name.isEmpty }
        return named.max { $0.id < $1.id }?.name ?? ""
    }
}

extension Customer {
    init(_ known: KnownCustomer, latestName: String, _ state: SystemState) {
        self.init()
        (id, name, identities) = (known.id, latestName, known.identities.map(\.rawValue))
        let contacts = known.requesters.map(\.rawValue)
        emails = contacts.compactMap { ContactURI.address(in: $0) }
        phones = contacts.filter { $0.hasPrefix("tel:") }.map { String($0.dropFirst(4)) }
        defer { crmLink = CRMLink(state.settings.crmLink)?.url(of: self) ?? "" }
        guard let profile = known.profile else { return }
        profileName = profile.details.name
        if !profileName.isEmpty { name = profileName }
        (version, company, language) = (
            profile.version, profile.details.company, profile.details.language
        )
        externalID = profile.details.externalID
        (createdAtMs, updatedAtMs) = (profile.id.madeAt.rawValue, profile.updatedAt.rawValue)
        func author(_ id: UserID) -> Author {
            let user = state.user(id)
            var author = Author()
            author.type = user?.role == .integration ? .integration : .agent
            (author.id, author.name) = (id.rawValue, user?.title ?? id.rawValue)
            return author
        }
        notes = profile.notes.map { note in
            .with {
                ($0.number, $0.text, $0.createdAtMs) = (note.number, note.text, note.at.rawValue)
                $0.author = author(note.by)
            }
        }
        history = profile.history.map { line in
            CustomerEvent.with {
                ($0.field, $0.oldValue, $0.newValue) = (line.field, line.from, line.to)
                ($0.author, $0.createdAtMs) = (author(line.by), line.at.rawValue)
            }
        }
        merges = profile.merges.map { merge in
            .with {
                ($0.number, $0.name, $0.createdAtMs) = (merge.number, merge.name, merge.at.rawValue)
                $0.author = author(merge.by)
                $0.identities = merge.identities.map(\.rawValue)
            }
        }
    }
}
