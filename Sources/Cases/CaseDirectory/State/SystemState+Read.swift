import CaseModel
import Primitives

// Queries on the system state. Results are as of the last applied log entry.
extension SystemState {
    /// The latest timestamp of any applied command. Never decreases.
    package var now: Timestamp { meta.now }
    /// The highest coordinator epoch seen.
    package var epoch: Epoch { meta.epoch }
    /// Grows with every change of users, teams, queues, tokens, presence or `QueueRules`.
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
    /// All users, sorted by id.
    package var users: [UserRecord] { userTable.sorted }
    /// The users who may own cases, sorted by id.
    package var assignees: [UserRecord] { userTable.sorted { $0.role.mayOwn } }
    /// All tokens, including expired and revoked ones, sorted by id.
    package var tokens: [AccessToken] { tokenTable.sorted }
    package func team(_ id: TeamID) -> TeamRecord? { teamTable[TextKey(id.rawValue)] }
    package func queue(_ id: QueueID) -> WorkQueue? { queueTable[TextKey(id.rawValue)] }
    package func token(_ id: String) -> AccessToken? { tokenTable[TextKey(id)] }

    package func user(_ id: UserID) -> UserRecord? {
        userTable[TextKey(id.rawValue)]
    }

    /// Returns all requester ids under which a customer may appear in cases. Returns an empty array
    /// unless `text` is a name in the directory, an email address or a phone number.
    package func requesters(named text: String) -> [UserID] {
        let given = UserID(text)
        if let entry = user(given) { return [given] + entry.contacts.map { UserID($0) } }
        if hasKnown(given) || text.hasPrefix("unverified:") { return [given] }
        let uri = ContactURI.normalized(text, countryCode: settings.countryCode)
        guard let uri else { return [] }
        return userID(ofContact: uri).map { requesters(named: $0.rawValue) }
            ?? [UserID(uri)]
    }

    /// Returns true if the id belongs to a current or removed user.
    package func hasKnown(_ id: UserID) -> Bool {
        user(id) != nil || formerNames[TextKey(id.rawValue)] != nil
    }

    /// Returns the presence set for a user, or `.offline` if none was set.
    package func presence(of id: UserID) -> Presence {
        presenceRecord(of: id)?.presence ?? .offline
    }

    /// Returns a user's presence, with the time and author of the change. Nil if none was set.
    package func presenceRecord(of id: UserID) -> PresenceRecord? {
        presenceTable[TextKey(id.rawValue)]
    }

    /// All presence records, sorted by user.
    package var presences: [PresenceRecord] { presenceTable.sorted }

    /// Returns the token's user with their current permissions. Nil if the token is unknown,
    /// expired or revoked, or if the user was removed or changed role.
    ///
    /// A one-time sign-in token is accepted only if `toSignIn` is true. This method does not check
    /// whether it was already used, because a retry of the same sign-in call must still
    /// authenticate.
    package func authenticate(
        tokenHash: SHA256Digest,
        at now: Timestamp,
        toSignIn: Bool = false
    ) -> Actor? {
        guard var token = token(ofHash: tokenHash), let entry = user(token.user),
            entry.role == token.role
        else { return nil }
        if token.kind == .signIn {
            guard toSignIn else { return nil }
            token.revokedAt = nil
        }
        return token.isLive(at: max(now, meta.now)) ? actor(entry) : nil
    }

    /// Returns a user as an actor with their current permissions. Nil if the user is not
    /// in the directory.
    package func actor(_ id: UserID) -> Actor? { user(id).map(actor) }

    private func actor(_ entry: UserRecord) -> Actor {
        Actor(
            id: entry.id,
            role: entry.role,
            teams: teams(of: entry),
            queues: entry.queues,
            sendsIn: entry.queues.filter { queue($0)?.aiAutoReply == true },
            aliases: entry.contacts.map { UserID($0) },
            directoryVersion: meta.directoryVersion
        )
    }

    /// Returns a user's teams, sorted. An AI agent belongs to the teams of its queues.
    private func teams(of entry: UserRecord) -> [TeamID] {
        guard entry.role == .aiAgent else { return entry.teams }
        return entry.queues.compactMap { queue($0)?.team.rawValue }.sortedOnce.map { TeamID($0) }
    }

    /// Returns the agent data that case commands need. Nil unless the user may own cases.
    package func agentInfo(_ id: UserID) -> AgentInfo? {
        guard let entry = user(id), entry.role.mayOwn else { return nil }
        return AgentInfo(
            id: entry.id,
            role: entry.role,
            teams: teams(of: entry),
            isAvailable: presence(of: id) == .available
        )
    }

    /// Returns the queues that alert this supervisor when a case needs help.
    ///
    /// A queue alerts the supervisors in its `supervisors` list. If that list is empty, it alerts its
    /// team's supervisors. If the team has none, it alerts all supervisors.
    package func queuesCalling(_ id: UserID) -> [QueueID] {
        let supervisors = userTable.sorted { $0.role == .supervisor }
        return queues.filter { queue in
            let team = supervisors.filter { $0.teams.contains(queue.team) }
            guard queue.supervisors.isEmpty else { return queue.supervisors.contains(id) }
            return (team.isEmpty ? supervisors : team).contains { $0.id == id }
        }.map(\.id)
    }

    /// Returns the queue data that case commands need.
    package func queueRef(_ id: QueueID) -> QueueRef? {
        queue(id).map { QueueRef(id: $0.id, team: $0.team) }
    }

    /// Returns the queue for a contact: the queue of the first matching recipient, or the default
    /// queue.
    ///
    /// - Parameters:
    ///   - recipients: email addresses, phone numbers or chat widgets, in the order given by the
    ///     channel.
    ///   - channel: determines how the recipients are parsed.
    /// - Returns: nil only before the cluster is bootstrapped.
    package func queueRef(forRecipients recipients: [String], channel: CaseChannel) -> QueueRef? {
        allQueueRefs(forRecipients: recipients, channel: channel).first
            ?? queueRef(settings.defaultQueue)
    }

    /// Returns the queues of all matching recipients, in order and without duplicates.
    package func allQueueRefs(
        forRecipients recipients: [String],
        channel: CaseChannel
    ) -> [QueueRef] {
        var found: [QueueRef] = []
        for recipient in recipients {
            if let uri = ContactURI.recipient(recipient, on: channel),
                let facts = queueID(serving: uri).flatMap(queueRef), !found.contains(facts)
            {
                found.append(facts)
            }
        }
        return found
    }

    /// Returns true if the email address belongs to one of the help desk's queues.
    package func isOwn(address: String) -> Bool {
        ContactURI.mail(address).flatMap(queueID(serving:)) != nil
    }

    /// Returns the requester for an email address: the user with this verified address, or else
    /// a `mailto:…` id. Nil if the address is invalid.
    package func requester(forAddress address: String) -> UserID? {
        ContactURI.mail(address).map { userID(ofContact: $0) ?? UserID($0) }
    }

    /// Returns the requester for a phone number: the user with this verified number, or else a
    /// `tel:+…` id. Nil for a withheld or invalid number, or an extension.
    package func requester(forPhone number: String) -> UserID? {
        ContactURI.phone(number, countryCode: settings.countryCode)
            .map { userID(ofContact: $0) ?? UserID($0) }
    }

    /// Returns the requester for a chat visitor. Visitors are unverified, so this is always a
    /// `visitor:…` id. Nil if `id` is empty.
    package func requester(forVisitor id: String) -> UserID? {
        ContactURI.visitor(id).map { UserID($0) }
    }

    // MARK: Coordination

    /// The notices that inform shards that a user lost or regained the right to own cases,
    /// sorted by user. A notice of a lost right is kept even after every shard has applied it.
    package var notices: [AssigneeNotice] { noticeTable.sorted }

    /// The entries of `notices` (case assignees who were removed or added back) that some shard has
    /// not applied yet, sorted by user.
    package var pendingNotices: [AssigneeNotice] {
        noticeTable.sorted { $0.shardsDone.count < shardCount }
    }

    package var lastArchiveRun: NightRecord? { archiveRuns.last }
    /// The archive run in progress, if any.
    package var activeArchiveRun: NightRecord? {
        archiveRuns.last.flatMap { $0.finishedAt == nil ? $0 : nil }
    }
}
