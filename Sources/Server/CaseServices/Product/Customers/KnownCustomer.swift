import CaseAPI
import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives

/// A customer as all shards together know them. It carries no rights: see `CustomerService`.
struct KnownCustomer: Sendable {
    /// Begins the `Customer.id` of a profile, which would otherwise look like a case's ID.
    static let idPrefix = "profile-"

    /// The profile that counts, if there is one.
    var profile: ProfileRecord?
    /// The profile's identities, except those that an older profile has. Without a profile, the
    /// identity that was asked for. Never empty.
    var identities: [UserID]
    /// The requesters of the customer's cases: `identities`, and their other names in the directory.
    var requesters: [UserID]
    /// The younger profiles that share an identity, which a merge or a race has left. They have no
    /// reliable notes.
    var hidden: [ProfileRecord] = []
    /// Each shard's page of the customer's cases, if cases were asked for.
    var pages: [CasePage] = []

    var id: String { profile.map { Self.id(of: $0.id) } ?? identities[0].rawValue }

    static func id(of profile: CaseID) -> String { idPrefix + profile.description }

    /// Returns the profile that a `Customer.id` names, or nil for any other text.
    static func profileID(in text: String) -> CaseID? {
        text.hasPrefix(idPrefix) ? CaseID(String(text.dropFirst(idPrefix.count))) : nil
    }

    /// Throws unless the identity tells one person from another. All withheld numbers, and all
    /// namesakes, share an unverified one.
    func requirePerson(_ field: String) throws(WireError) {
        guard !identities[0].isNameOnly else {
            throw .invalid(field, "has no verified address or number, and may be several people")
        }
    }
}

extension ProfileRecord {
    /// Returns the identities that no older profile among `others` has.
    func ownIdentities(among others: [ProfileRecord]) -> [UserID] {
        identities.filter { identity in
            !others.contains { $0.id < id && $0.identities.contains(identity) }
        }
    }
}

extension WireError {
    static func noCustomer(_ field: String = "customer") -> WireError {
        WireError(code: Code.notFound, kind: .notFound, field: field, message: "no such customer")
    }
}

/// Finds the customer behind an identity. A profile can be in any shard, so all are asked.
extension ServiceContext {
    /// Reads the customer who has the identity. Takes one round of queries, and a second one if a
    /// profile adds identities. `cases` selects cases to read in the same rounds; its requesters
    /// are replaced.
    func customer(of identity: UserID, cases: CaseQuery? = nil) async throws -> KnownCustomer {
        let asked = requesters(of: [identity])
        var (profiles, pages) = try await read(asked, cases)
        guard let profile = profiles.first else {
            return KnownCustomer(identities: [identity], requesters: asked, pages: pages)
        }
        let all = requesters(of: profile.identities)
        if Set(all) != Set(asked) { (profiles, pages) = try await read(all, cases) }
        let own = profile.ownIdentities(among: profiles)
        // An older profile has taken every identity since the first round.
        guard !own.isEmpty else { throw WireError(ReplicaFailure.outcomeUnknown) }
        if own != profile.identities {
            (profiles, pages) = try await read(requesters(of: own), cases)
        }
        return KnownCustomer(
            profile: profile,
            identities: own,
            requesters: requesters(of: own),
            hidden: profiles.filter { $0.id > profile.id },
            pages: pages
        )
    }

    /// Returns the profiles that have one of the identities, oldest first.
    func profiles(of identities: [UserID]) async throws -> [ProfileRecord] {
        identities.isEmpty ? [] : try await read(requesters(of: identities), nil).profiles
    }

    /// A profile that has an external ID.
    struct ExternalIDHolder {
        let id: CaseID
        /// Leads to the profile, or to the one that took it in.
        let identity: UserID
        let isMerged: Bool
    }

    /// Returns the profiles with this external ID, oldest first. A merge leaves more than one, and so
    /// may two simultaneous changes.
    func holders(ofExternalID id: String) async throws -> [ExternalIDHolder] {
        let found = try await read([UserID.external(id)], nil).profiles
        let others = try await profiles(of: found.flatMap(\.identities))
        return found.map { profile in
            let own = profile.ownIdentities(among: others).first
            return ExternalIDHolder(
                id: profile.id,
                identity: own ?? profile.identities[0],
                isMerged: own == nil
            )
        }
    }

    /// Returns an identity of the profile with this external ID, or of the one that took it in.
    func identity(withExternalID id: String) async throws -> UserID {
        let found = try await holders(ofExternalID: id)
        guard let holder = found.first(where: { !$0.isMerged }) ?? found.first else {
            throw WireError.noCustomer("external_id")
        }
        return holder.identity
    }

    private func read(
        _ identities: [UserID],
        _ cases: CaseQuery?
    ) async throws -> (profiles: [ProfileRecord], pages: [CasePage]) {
        var cases = cases
        cases?.requesters = identities
        let shards = try await queryAll(ReadCustomer(identities: identities, cases: cases))
        return (shards.flatMap(\.profiles).sorted { $0.id < $1.id }, shards.map(\.cases))
    }

    func requesters(of identities: [UserID]) -> [UserID] {
        let state = system.machine.version.state
        var seen: Set<UserID> = []
        return identities.flatMap { [$0] + state.requesters(named: $0.rawValue) }
            .filter { seen.insert($0).inserted }
    }

    // MARK: Names in requests

    /// Returns the identity for a typed address, number, URI or requester's name, if it is one.
    func identity(typed text: String) -> UserID? {
        guard text.utf8.count <= CaseLimits.nameBytesMax else { return nil }
        if directory.hasRequester(named: text) { return UserID(text) }
        let uri = ContactURI.typed(text, countryCode: directory.countryCode)
        return uri.flatMap { $0.hasPrefix("widget:") ? nil : UserID($0) }
    }

    /// Returns an identity of the customer whom a request's field names, in any of the forms that
    /// `customers.proto` lists.
    func identity(named text: String, _ field: String, by actor: Actor) async throws -> UserID {
        guard !text.isEmpty else { throw WireError.invalid(field, "is required") }
        if let id = KnownCustomer.profileID(in: text) {
            guard let shard = shard(of: id),
                let profile = try await query(ReadProfile(id: id), of: shard)
            else { throw WireError.noCustomer(field) }
            // The ID of a profile that was merged away leads to the one that took it in.
            let others = try await profiles(of: profile.identities)
            return profile.ownIdentities(among: others).first ?? profile.identities[0]
        }
        let given = UserID(text)
        if given.isNameOnly || system.machine.state.hasKnown(given) { return given }
        // Thirteen digits are a phone number, even if they pass for a case's ID.
        if text.contains(where: \.isLetter), let id = CaseID(text) {
            guard let shard = shard(of: id),
                let record = try await query(ReadRecord(id), of: shard),
                CaseMachine.maySee(actor, record), !record.isErased
            else { throw WireError.noCustomer(field) }
            return record.requester.identity
        }
        guard let identity = identity(typed: text) else {
            throw WireError.invalid(
                field,
                "is no email address, phone number, customer ID or case ID"
            )
        }
        return identity
    }
}
