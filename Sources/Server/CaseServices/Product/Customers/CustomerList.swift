import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives

/// Lists customers. No table holds them, so the list walks the cases and the profiles from the newest
/// on, and takes each customer where they first appear. A page costs the same however many there are.
extension CustomerService {
    /// The number of cases, and of profiles, that one step of the walk reads.
    private static let stepSize = 100
    /// The most steps for one page. More are needed only if a few customers have most of the cases.
    private static let stepsMax = 10
    /// The number of a customer's newest cases, in each shard, that give their name and last contact.
    private static let newestMax = 5

    /// A position above that of every case and profile.
    private static let top: Int64 = 1 << 61

    /// A customer with their position, by which the list descends.
    private struct Row {
        let position: Int64
        let listed: Customer
    }

    /// A case and a profile may have the same ID, so the last bit tells them apart.
    private static func position(_ id: CaseID, isCase: Bool) -> Int64 {
        Int64(id.rawValue) * 2 + (isCase ? 1 : 0)
    }

    func list(
        _ request: ListCustomersRequest,
        by actor: Actor
    ) async throws -> ListCustomersResponse {
        if actor.role != .reviewer { try requireKeeper(actor) }
        let paging = try Paging(
            request.updatedSinceMs == 0 ? "customers" : "profiles",
            size: request.pageSize,
            token: request.pageToken,
            default: Self.foundMax,
            max: Self.stepSize
        )
        let limit = paging.size
        guard request.updatedSinceMs == 0 else { return try await updated(request, paging, actor) }
        guard request.query.allSatisfy(\.isWhitespace) else {
            let found = try await search(request.query, limit: limit, by: actor)
            return .with { $0.customers = found.map(\.listed) }
        }
        let start = try paging.numbers(1).map { Int64($0[0]) } ?? Self.top
        guard (1...Self.top).contains(start) else { throw Paging.badToken }
        var (found, seen) = ([Row](), Set<UserID>())
        var end = start
        for _ in 0..<Self.stepsMax {
            let step = try await identities(below: end, by: actor)
            let new = step.identities.filter { seen.insert($0).inserted }
            for row in try await rows(of: new, by: actor)
            where row.position < start && !found.contains(where: { $0.position == row.position }) {
                found.append(row)
            }
            end = step.end
            if end == 0 || found.count(where: { $0.position >= step.end }) > limit { break }
        }
        // A profile may bring a customer whose newest case the walk has not reached yet.
        let reached = found.filter { $0.position >= end }.sorted { $0.position > $1.position }
        if reached.count > limit { end = reached[limit - 1].position }
        var response = ListCustomersResponse()
        response.customers = reached.prefix(limit).map(\.listed)
        response.nextPageToken = end > 0 ? paging.token(afterNumbers: UInt64(end)) : ""
        return response
    }

    /// The two parts of a list with `updated_since`. A page token holds the part, a time and an ID.
    private enum Part: UInt64 { case profiles, cases }

    /// Lists the profiles in the order of their last changes, and then the customers without a profile
    /// in the order of their cases' changes. A profile that was merged away is left out.
    private func updated(
        _ request: ListCustomersRequest,
        _ paging: Paging,
        _ actor: Actor
    ) async throws -> ListCustomersResponse {
        try requireKeeper(actor)
        guard request.query.isEmpty else {
            throw WireError.invalid("updated_since", "does not go with a search")
        }
        let token = try paging.numbers(3)
        guard let part = Part(rawValue: token?[0] ?? 0) else { throw Paging.badToken }
        let after: [Int64]? = token.map { [Int64($0[1]), Int64($0[2])] }
        var response = ListCustomersResponse()
        func continueAfter(_ part: Part, _ time: Int64, _ id: UInt64) {
            response.nextPageToken = paging.token(
                afterNumbers: part.rawValue,
                UInt64(clamping: time),
                id
            )
        }
        if part == .profiles {
            let query = ListUpdatedProfiles(
                afterTime: after?[0] ?? request.updatedSinceMs,
                afterID: after?[1] ?? -1,
                limit: paging.size
            )
            let all: [ProfileRecord] = try await context.queryAll(query).joined()
                .sorted { ($0.updatedAt, $0.id) < ($1.updatedAt, $1.id) }
            let page = Array(all.prefix(paging.size))
            let others = try await context.profiles(of: page.flatMap(\.identities))
            let identities = page.compactMap { $0.ownIdentities(among: others).first }
            response.customers = try await rows(of: identities, by: actor).map(\.listed)
            if page.count == paging.size, let last = page.last {
                continueAfter(.profiles, last.updatedAt.rawValue, last.id.rawValue)
                return response
            }
        }
        let room = paging.size - response.customers.count
        var query = CaseQuery(scope: actor, sort: .updated, limit: room)
        query.updatedSince = Timestamp(rawValue: request.updatedSinceMs)
        if part == .cases, let after { query.after = CaseSortKey(after) }
        let pages = try await context.queryAll(ListCases(query))
        let cases = ListService.merge(pages, query.sort, limit: room)
        let found = try await rows(of: cases.records.map(\.requester.identity), by: actor)
        response.customers += found.map(\.listed).filter {
            KnownCustomer.profileID(in: $0.id) == nil
        }
        if let next = cases.next {
            continueAfter(.cases, next.parts[0], UInt64(clamping: next.parts[1]))
        }
        return response
    }

    /// Returns the identities of all cases and profiles from below `start` down to `end`, which is 0
    /// if there are no more.
    private func identities(
        below start: Int64,
        by actor: Actor
    ) async throws -> (identities: [UserID], end: Int64) {
        var query = CaseQuery(scope: actor, sort: .createdDescending, limit: Self.stepSize)
        query.after = CaseSortKey([-(start / 2)])
        let pages = try await context.queryAll(ListCases(query))
        let cases = ListService.merge(pages, query.sort, limit: query.limit)
        var profiles: [ProfileRecord] = []
        if actor.role.keepsProfiles {
            let query = ListProfiles(below: (start + 1) / 2, limit: Self.stepSize)
            profiles = try await context.queryAll(query).joined().sorted { $0.id > $1.id }
        }
        var end: Int64 = 0
        if let next = cases.next { end = 1 - 2 * next.parts[0] }
        if profiles.count >= Self.stepSize {
            end = max(end, Self.position(profiles[Self.stepSize - 1].id, isCase: false))
        }
        let records = cases.records.filter { Self.position($0.id, isCase: true) >= end }
        profiles.removeAll { Self.position($0.id, isCase: false) < end }
        return (records.map(\.requester.identity) + profiles.flatMap(\.identities), end)
    }

    private func search(_ text: String, limit: Int, by actor: Actor) async throws -> [Row] {
        let words = SubstringFilter(text)
        let profiles = try await context.findProfiles(text, for: actor, limit: limit)
        let records = try await candidates(words, by: actor)
            .filter { words.fitCustomer(of: $0) }.sorted { $0.id > $1.id }
        let all =
            profiles.compactMap(\.identities.first).map { UserID($0) }
            + records.map(\.requester.identity)
        var seen: Set<UserID> = []
        let distinct = all.filter { seen.insert($0).inserted }
        let found = try await rows(of: Array(distinct.prefix(Self.stepSize)), by: actor)
        return found.prefix(limit).sorted { $0.position > $1.position }
    }

    /// Returns one row for each customer who has one of the identities, in their order. Visitors and
    /// callers who left neither a name nor an address are left out.
    private func rows(of identities: [UserID], by actor: Actor) async throws -> [Row] {
        guard !identities.isEmpty else { return [] }
        let profiles = try await context.profiles(of: identities)
        let others = try await context.profiles(of: profiles.flatMap(\.identities))
        var customers: [(profile: ProfileRecord?, identities: [UserID])] = []
        var seen: Set<UserID> = []
        for identity in identities where !seen.contains(identity) {
            let names = context.requesters(of: [identity])
            let profile = profiles.first { $0.identities.contains(where: names.contains) }
            let own = profile?.ownIdentities(among: others) ?? [identity]
            seen.formUnion(context.requesters(of: own))
            // An older profile may have taken every identity between the two reads.
            if !own.isEmpty { customers.append((profile, own)) }
        }
        let queries = customers.map { customer in
            CaseQuery(
                scope: actor,
                requesters: context.requesters(of: customer.identities),
                sort: .createdDescending,
                limit: Self.newestMax
            )
        }
        let shards = try await context.queryAll(ReadNewestCases(queries))
        return customers.enumerated().compactMap { index, known -> Row? in
            let newest = shards.flatMap { $0[index].newest }
            let name = newest.latestName
            guard known.profile != nil || !name.isEmpty || !known.identities[0].isAnonymous else {
                return nil
            }
            var listed = context.listed(known.profile, known.identities, latestName: name)
            listed.caseCount = shards.map { $0[index].count }.reduce(0, +)
            listed.lastContactAtMs = newest.map(\.at.rawValue).max() ?? 0
            listed.isUnverified = known.profile == nil && newest.allSatisfy(\.isUnverified)
            if let id = newest.map(\.id).max() {
                return Row(position: Self.position(id, isCase: true), listed: listed)
            }
            guard let profile = known.profile, actor.role.keepsProfiles else { return nil }
            return Row(position: Self.position(profile.id, isCase: false), listed: listed)
        }
    }
}
