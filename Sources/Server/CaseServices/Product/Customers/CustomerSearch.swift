import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import WordMatch

/// Finds customers by what somebody has begun to type.
extension CustomerService {
    private static let foundDefault = 10
    static let foundMax = 50
    /// The most customers on all pages of a search, each of which reads them anew.
    private static let allPagesMax = 200

    func find(
        _ request: SearchCustomersRequest,
        by actor: Actor
    ) async throws -> SearchCustomersResponse {
        try requireKeeper(actor)
        let paging = try Paging(
            "customer search",
            size: request.pageSize,
            token: request.pageToken,
            default: Self.foundDefault,
            max: Self.foundMax
        )
        // A narrow search is cheap, but a wider one need not begin with its results. So a later page
        // repeats the first page's search, whose size the position holds, and appends the others.
        let position = try paging.numbers(2) ?? [0, UInt64(paging.size)]
        guard position[0] <= Self.allPagesMax, (1...UInt64(Self.foundMax)).contains(position[1])
        else { throw Paging.badToken }
        let (start, firstSize) = (Int(position[0]), Int(position[1]))
        var found = try await find(request, by: actor, limit: firstSize + 1)
        if start > 0 {
            let listed = Set(found.map(\.id))
            found += try await find(request, by: actor, limit: Self.allPagesMax)
                .filter { !listed.contains($0.id) }
        }
        let end = min(start + paging.size, Self.allPagesMax)
        var response = SearchCustomersResponse()
        response.customers = Array(found.prefix(end).dropFirst(start))
        if min(found.count, Self.allPagesMax) > end {
            response.nextPageToken = paging.token(afterNumbers: UInt64(end), position[1])
        }
        return response
    }

    private func find(
        _ request: SearchCustomersRequest,
        by actor: Actor,
        limit: Int
    ) async throws -> [Customer] {
        var found = try await context.findProfiles(request.query, for: actor, limit: limit)
        if !request.profilesOnly, found.count < limit, !request.query.allSatisfy(\.isWhitespace) {
            for customer in try await customersOfCases(request.query, by: actor)
            where found.count < limit && !found.contains(where: { $0.id == customer.id }) {
                found.append(customer)
            }
        }
        return found
    }

    /// Returns the matching customers of the latest cases that the caller may see.
    private func customersOfCases(_ text: String, by actor: Actor) async throws -> [Customer] {
        let words = SubstringFilter(text)
        // A visitor's address is only typed, so completing it could send an email to a stranger.
        let records = try await candidates(words, by: actor)
            .filter { words.fitCustomer(of: $0) }.sorted { $0.id > $1.id }
            .filter { !$0.isUnverified && !$0.requester.identity.isAnonymous }
        var seen: Set<UserID> = []
        let identities = Array(
            records.map(\.requester.identity).filter { seen.insert($0).inserted }.prefix(
                Self.foundMax
            )
        )
        let profiles = try await context.profiles(of: identities)
        return identities.map { identity in
            let names = context.requesters(of: [identity])
            let profile = profiles.first { $0.identities.contains(where: names.contains) }
            let name = records.filter { $0.requester.identity == identity }.latestName
            let own = profile?.ownIdentities(among: profiles) ?? [identity]
            return context.listed(profile, own, latestName: name)
        }
    }

    /// Returns cases whose customer may match. Like a search, it scans only the latest cases for
    /// parts of words, and asks the index for the older ones.
    func candidates(_ words: SubstringFilter, by actor: Actor) async throws -> [CaseRecord] {
        var query = TextQuery(filter: CaseQuery(scope: actor), limit: Self.foundMax / 2)
        let share = SearchService.partsMax / context.shards.count
        let scans = try await context.queryAll(
            SearchParts(query: query, words: words, textsMax: share)
        )
        let latest = scans.flatMap(\.page.records)
        query.customer = SearchTerm.terms(in: words.text, isStemmed: false, endsInPrefix: true)
        guard scans.contains(where: \.isLimited), !query.customer.isEmpty,
            latest.count(where: words.fitCustomer) < Self.foundMax
        else { return latest }
        return try await latest + context.queryAll(SearchTexts(query)).flatMap(\.records)
    }
}

extension ServiceContext {
    /// Returns up to `limit` customers whose profile matches the text, without their notes. The
    /// holder of an address or number comes first, and with `inNotes` those whose notes have the
    /// words come last. A reviewer finds none.
    func findProfiles(
        _ text: String,
        for actor: Actor,
        limit: Int,
        inNotes: Bool = false
    ) async throws -> [Customer] {
        try await matches(text, for: actor, limit: limit, inNotes: inNotes).map {
            listed($0.profile, $0.identities, latestName: "")
        }
    }

    /// Returns the requesters of up to `limit` profiles whose name, company, address or number has
    /// the term that was typed as `text`.
    func requesters(
        withProfile text: String,
        _ term: SearchTerm,
        for actor: Actor,
        limit: Int
    ) async throws -> [UserID] {
        let typed = identity(typed: text)
        let found = try await matches(text, for: actor, limit: limit, inNotes: false)
        // The beginnings of words are too wide here: ann@example.com is not anna@example.com.
        let named = found.filter { profile, identities in
            let contacts = identities.filter { !$0.isVisitor }
                .map { String($0.rawValue.drop { $0 != ":" }) }
            return identities.contains { $0 == typed }
                || ([profile.details.name, profile.details.company] + contacts)
                    .contains { term.occurs(in: SearchWords($0)) }
        }
        return requesters(of: named.flatMap(\.identities))
    }

    private func matches(
        _ text: String,
        for actor: Actor,
        limit: Int,
        inNotes: Bool
    ) async throws -> [(profile: ProfileRecord, identities: [UserID])] {
        guard actor.role.keepsProfiles, limit > 0,
            text.utf8.count <= RequestLimits.wordsBytesMax
        else { return [] }
        async let holders = profiles(of: identity(typed: text).map { [$0] } ?? [])
        async let inTheirNotes =
            inNotes ? queryAll(FindProfiles(words: text, limit: limit, inNotes: true)) : []
        let named = try await queryAll(FindProfiles(words: text, limit: limit)).joined()
            .sorted { ($0.details.name, $0.id) < ($1.details.name, $1.id) }
        let direct = Array(try await holders.prefix(1)) + named
        let noted = try await inTheirNotes.joined().sorted { $0.id > $1.id }
        let candidates = Array((direct + noted).prefix(2 * limit))
        let others = try await profiles(of: candidates.flatMap(\.identities))
        var found: [(profile: ProfileRecord, identities: [UserID])] = []
        for (index, candidate) in candidates.enumerated() where found.count < limit {
            // A profile that was merged away is found as the one that took it in, but not by its
            // notes: that one has copies, unless staff have deleted them.
            let isMerged = candidate.ownIdentities(among: others).isEmpty
            if isMerged, index >= direct.count { continue }
            let profile =
                isMerged
                ? others.first { $0.identities.contains(candidate.identities[0]) } ?? candidate
                : candidate
            guard !found.contains(where: { $0.profile.id == profile.id }) else { continue }
            found.append((profile, profile.ownIdentities(among: others)))
        }
        return found
    }

    func listed(
        _ profile: ProfileRecord?,
        _ identities: [UserID],
        latestName: String
    ) -> Customer {
        let known = KnownCustomer(
            profile: profile?.withoutNotes,
            identities: identities,
            requesters: requesters(of: identities)
        )
        return Customer(known, latestName: latestName, system.machine.version.state)
    }
}
