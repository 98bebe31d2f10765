import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Primitives

/// Finds customers by what somebody has begun to type.
extension CustomerService {
    private static let foundDefault = 10
    private static let foundMax = 50

    func find(
        _ request: FindCustomersRequest,
        by actor: Actor
    ) async throws -> FindCustomersResponse {
        try requirePerson(actor)
        guard request.words.utf8.count <= ListService.wordsBytesMax else {
            throw WireError.invalid("words", "has more than \(ListService.wordsBytesMax) bytes")
        }
        guard request.limit <= Self.foundMax else {
            throw WireError.invalid("limit", "must be at most \(Self.foundMax)")
        }
        let limit = request.limit == 0 ? Self.foundDefault : Int(request.limit)
        var found = try await context.findProfiles(request.words, for: actor, limit: limit)
        if !request.profilesOnly, found.count < limit, !request.words.allSatisfy(\.isWhitespace) {
            for customer in try await customersOfCases(request.words, by: actor)
            where found.count < limit && !found.contains(where: { $0.id == customer.id }) {
                found.append(customer)
            }
        }
        return .with { $0.customers = found }
    }

    /// Returns the matching customers of the latest cases that the caller may see.
    private func customersOfCases(_ text: String, by actor: Actor) async throws -> [Customer] {
        let words = CaseWords(text)
        var query = CaseQuery(scope: actor)
        (query.words, query.sort, query.limit) = (words, .liveFirst, Self.foundMax / 2)
        // A visitor's address is only typed, so completing it could send an email to a stranger.
        let records = try await context.queryAll(ListCases(query)).flatMap(\.records)
            .filter { words.fitCustomer(of: $0) }.sorted { $0.id > $1.id }
            .filter { !$0.requester.principal.isUnverified && !$0.requester.principal.isVisitor }
        var seen: Set<PrincipalID> = []
        let identities = Array(
            records.map(\.requester.principal).filter { seen.insert($0).inserted }.prefix(
                Self.foundMax
            )
        )
        let profiles = try await context.profiles(of: identities)
        return identities.map { identity in
            let names = context.requesters(of: [identity])
            let profile = profiles.first { $0.identities.contains(where: names.contains) }
            let name = records.filter { $0.requester.principal == identity }.latestName
            let own = profile?.ownIdentities(among: profiles) ?? [identity]
            return context.listed(profile, own, latestName: name)
        }
    }
}

extension ServiceContext {
    /// Returns up to `limit` customers whose profile matches the text, without their notes. The
    /// holder of an address or number comes first. Only agents and supervisors find any.
    func findProfiles(_ text: String, for actor: Actor, limit: Int) async throws -> [Customer] {
        guard actor.role.isPerson, clusterVersion >= 5, limit > 0,
            text.utf8.count <= ListService.wordsBytesMax
        else { return [] }
        async let holders = profiles(of: identity(typed: text).map { [$0] } ?? [])
        let matches = try await queryAll(FindProfiles(words: text, limit: limit)).joined()
            .sorted { ($0.details.name, $0.id) < ($1.details.name, $1.id) }
        let candidates = Array((try await holders.prefix(1) + matches).prefix(2 * limit))
        let others = try await profiles(of: candidates.flatMap(\.identities))
        var found: [Customer] = []
        for candidate in candidates where found.count < limit {
            // A profile that was merged away is found as the one that took it in.
            let profile =
                candidate.ownIdentities(among: others).isEmpty
                ? others.first { $0.identities.contains(candidate.identities[0]) } ?? candidate
                : candidate
            let customer = listed(profile, profile.ownIdentities(among: others), latestName: "")
            if !found.contains(where: { $0.id == customer.id }) { found.append(customer) }
        }
        return found
    }

    fileprivate func listed(
        _ profile: ProfileRecord?,
        _ identities: [PrincipalID],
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
