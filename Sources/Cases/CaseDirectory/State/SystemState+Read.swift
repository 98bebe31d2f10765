import CaseModel
import Primitives

// Queries on the system state. Results are as of the last applied log entry.
extension SystemState {
    /// The latest timestamp of any applied command. Never decreases.
    package var now: Timestamp { meta.now }
    /// The highest coordinator epoch seen.
    package var epoch: Epoch { meta.epoch }
    /// Grows with every change of principals, teams, queues, tokens, presence or `QueueRules`.
    package var directoryVersion: UInt64 { meta.directoryVersion }
    /// Grows with every change of members or the shard map.
    package var mapVersion: UInt64 { meta.mapVersion }
    /// The number and hash of the latest change in the directory's audit chain.
    package var lastChange: (number: UInt64, hash: SHA256Digest) { (meta.changes, meta.lastChange) }
    /// The number of shards, or 0 before the cluster is bootstrapped.
    package var shardCount: Int { Int(cluster?.shardCount ?? 0) }

    // MARK: Members and shards

    /// All members, including removed ones, sorted by id.
    package var members: [MemberRecord] { memberTable.sorted }
    /// The current members, sorted by id.
    package var activeMembers: [Member] { members.filter(\.isActive).map(\.member) }
    /// Returns a member's record, even if the member was removed.
    package func member(_ id: NodeID) -> MemberRecord? { memberTable[id] }
    /// The id for a new node: one more than the highest id ever used.
    package var nextNodeID: NodeID { NodeID((memberTable.sortedKeys.last?.rawValue ?? 0) + 1) }

    /// Returns a shard's placement, or nil if the shard does not exist.
    package func placement(of shard: ShardID) -> ShardPlacement? {
        Int(shard.rawValue) < shardMap.count ? shardMap[Int(shard.rawValue)] : nil
    }

    // MARK: Directory

    /// All teams, sorted by id.
    package var teams: [TeamRecord] { teamTable.sorted }
    /// All queues, sorted by id.
    package var queues: [WorkQueue] { queueTable.sorted }
    /// All principals, sorted by id.
    package var principals: [DirectoryEntry] { principalTable.sorted }
    /// The principals who may own cases, sorted by id.
    package var owners: [DirectoryEntry] { principalTable.sorted { $0.role.mayOwn } }
    /// All tokens, including expired and revoked ones, sorted by id.
    package var tokens: [AccessToken] { tokenTable.sorted }
    package func team(_ id: TeamID) -> TeamRecord? { teamTable[TextKey(id.rawValue)] }
    package func queue(_ id: QueueID) -> WorkQueue? { queueTable[TextKey(id.rawValue)] }
    package func token(_ id: String) -> AccessToken? { tokenTable[TextKey(id)] }

    package func principal(_ id: PrincipalID) -> DirectoryEntry? {
        principalTable[TextKey(id.rawValue)]
    }

    /// Returns all requester ids under which a customer may appear in cases. Returns an empty array
    /// unless `text` is a name in the directory, a mail address or a phone number.
    package func requesters(named text: String) -> [PrincipalID] {
        let given = PrincipalID(text)
        if let entry = principal(given) { return [given] + entry.contacts.map { PrincipalID($0) } }
        if hasKnown(given) || text.hasPrefix("unverified:") { return [given] }
        let uri = ContactURI.normalized(text, countryCode: settings.countryCode)
        guard let uri else { return [] }
        return principalID(ofContact: uri).map { requesters(named: $0.rawValue) }
            ?? [PrincipalID(uri)]
    }

    /// Returns true if the id belongs to a current or removed principal.
    package func hasKnown(_ id: PrincipalID) -> Bool {
        principal(id) != nil || formerNames[TextKey(id.rawValue)] != nil
    }

    /// Returns the presence set for a principal, or `.offline` if none was set.
    package func presence(of id: PrincipalID) -> Presence {
        presenceRecord(of: id)?.presence ?? .offline
    }

    /// Returns a principal's presence, with the time and author of the change. Nil if none was set.
    package func presenceRecord(of id: PrincipalID) -> PresenceRecord? {
        presenceTable[TextKey(id.rawValue)]
    }

    /// All presence records, sorted by principal.
    package var presences: [PresenceRecord] { presenceTable.sorted }

    /// Returns the token's principal with their current permissions. Nil if the token is unknown,
    /// expired or revoked, or if the principal was removed or changed role.
    ///
    /// A one-time sign-in token is accepted only if `toSignIn` is true. This method does not check
    /// whether it was already used, because a retry of the same sign-in call must still
    /// authenticate.
    package func authenticate(
        tokenHash: SHA256Digest,
        at now: Timestamp,
        toSignIn: Bool = false
    ) -> Actor? {
        guard var token = token(ofHash: tokenHash), let entry = principal(token.principal),
            entry.role == token.role
        else { return nil }
        if token.kind == .signIn {
            guard toSignIn else { return nil }
            token.revokedAt = nil
        }
        return token.isLive(at: max(now, meta.now)) ? actor(entry) : nil
    }

    /// Returns a principal as an actor with their current permissions. Nil if the principal is not
    /// in the directory.
    package func actor(_ id: PrincipalID) -> Actor? { principal(id).map(actor) }

    private func actor(_ entry: DirectoryEntry) -> Actor {
        Actor(
            id: entry.id,
            role: entry.role,
            teams: teams(of: entry),
            queues: entry.queues,
            sendsIn: entry.queues.filter { queue($0)?.aiSendsUnseen == true },
            aliases: entry.contacts.map { PrincipalID($0) },
            directoryVersion: meta.directoryVersion
        )
    }

    /// Returns a principal's teams, sorted. An AI agent belongs to the teams of its queues.
    private func teams(of entry: DirectoryEntry) -> [TeamID] {
        guard entry.role == .aiAgent else { return entry.teams }
        return entry.queues.compactMap { queue($0)?.team.rawValue }.sortedOnce.map { TeamID($0) }
    }

    /// Returns the agent data that case commands need. Nil unless the principal may own cases.
    package func agentFacts(_ id: PrincipalID) -> AgentFacts? {
        guard let entry = principal(id), entry.role.mayOwn else { return nil }
        return AgentFacts(
            id: entry.id,
            role: entry.role,
            teams: teams(of: entry),
            isAvailable: presence(of: id) == .available
        )
    }

    /// Returns the queues that alert this supervisor when a case needs help.
    ///
    /// A queue alerts the supervisors in its `helpers` list. If that list is empty, it alerts its
    /// team's supervisors. If the team has none, it alerts all supervisors.
    package func queuesCalling(_ id: PrincipalID) -> [QueueID] {
        let supervisors = principalTable.sorted { $0.role == .supervisor }
        return queues.filter { queue in
            let team = supervisors.filter { $0.teams.contains(queue.team) }
            guard queue.helpers.isEmpty else { return queue.helpers.contains(id) }
            return (team.isEmpty ? supervisors : team).contains { $0.id == id }
        }.map(\.id)
    }

    /// Returns the queue data that case commands need.
    package func queueFacts(_ id: QueueID) -> QueueFacts? {
        queue(id).map { QueueFacts(id: $0.id, team: $0.team) }
    }

    /// Returns the queue for a contact: the queue of the first matching recipient, or the default
    /// queue.
    ///
    /// - Parameters:
    ///   - recipients: mail addresses, phone numbers or chat widgets, in the order given by the
    ///     channel.
    ///   - channel: determines how the recipients are parsed.
    /// - Returns: nil only before the cluster is bootstrapped.
    package func queueFacts(forRecipients recipients: [String], channel: CaseChannel) -> QueueFacts?
    {
        allQueueFacts(forRecipients: recipients, channel: channel).first
            ?? queueFacts(settings.defaultQueue)
    }

    /// Returns the queues of all matching recipients, in order and without duplicates.
    package func allQueueFacts(
        forRecipients recipients: [String],
        channel: CaseChannel
    ) -> [QueueFacts] {
        var found: [QueueFacts] = []
        for recipient in recipients {
            if let uri = ContactURI.recipient(recipient, on: channel),
                let facts = queueID(serving: uri).flatMap(queueFacts), !found.contains(facts)
            {
                found.append(facts)
            }
        }
        return found
    }

    /// Returns true if the mail address belongs to one of the help desk's queues.
    package func isOwn(address: String) -> Bool {
        ContactURI.mail(address).flatMap(queueID(serving:)) != nil
    }

    /// Returns the requester for a mail address: the principal with this verified address, or else
    /// a `mailto:…` id. Nil if the address is invalid.
    package func requester(forAddress address: String) -> PrincipalID? {
        ContactURI.mail(address).map { principalID(ofContact: $0) ?? PrincipalID($0) }
    }

    /// Returns the requester for a phone number: the principal with this verified number, or else a
    /// `tel:+…` id. Nil for a withheld or invalid number, or an extension.
    package func requester(forPhone number: String) -> PrincipalID? {
        ContactURI.phone(number, countryCode: settings.countryCode)
            .map { principalID(ofContact: $0) ?? PrincipalID($0) }
    }

    /// Returns the requester for a chat visitor. Visitors are unverified, so this is always a
    /// `visitor:…` id. Nil if `id` is empty.
    package func requester(forVisitor id: String) -> PrincipalID? {
        ContactURI.visitor(id).map { PrincipalID($0) }
    }

    // MARK: Coordination

    /// The notices that inform shards that a principal lost or regained the right to own cases,
    /// sorted by principal. A notice of a lost right is kept even after every shard has applied it.
    package var notices: [OwnerNotice] { noticeTable.sorted }

    /// The entries of `notices` (case owners who were removed or added back) that some shard has
    /// not applied yet, sorted by principal.
    package var pendingNotices: [OwnerNotice] {
        noticeTable.sorted { $0.shardsDone.count < shardCount }
    }

    package var lastNight: NightRecord? { nights.last }
    /// The nightly run in progress, if any.
    package var runningNight: NightRecord? {
        nights.last.flatMap { $0.finishedAt == nil ? $0 : nil }
    }
}
