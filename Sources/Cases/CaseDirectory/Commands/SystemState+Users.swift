import CaseModel
import Primitives

// Commands that change users and presence. Unlike other items, a user has tokens and cases.
extension SystemState {
    func checkUserID(_ id: UserID, field: String) throws(SystemRefusal) {
        try IDText.check(id.rawValue, field: field)
        for prefix in IDText.reservedPrefixes where id.rawValue.utf8.starts(with: prefix.utf8) {
            throw .invalid(field: field, reason: "must not begin with \(prefix)")
        }
    }

    mutating func put(
        _ entry: UserRecord,
        by actor: UserID? = nil,
        index: LogIndex,
        returns: Bool = false
    ) throws(SystemRefusal) -> String {
        var entry = entry
        try entry.validate(in: self)
        let known = user(entry.id)
        // A new address may be another person's, so it ends the link to the identity provider.
        let unlinks = entry.linkedAccount == UserRecord.unlinking
        let keepsLink = !unlinks && known?.email.hasSameBytes(as: entry.email) == true
        entry.linkedAccount = keepsLink ? known?.linkedAccount ?? "" : ""
        try checkAdmission(for: entry, known: known, returns: returns)
        guard known != entry else { return entry.id.rawValue }
        if known?.role == .admin, entry.role != .admin { try checkLoss(ofAdmin: entry.id) }
        store(.user(entry))
        if entry.hasEmailNotifications, known?.hasEmailNotifications != true {
            startNotifications(of: entry.id)
        }
        if returns { erase(.formerName(entry.id)) }
        if let known, known.role != entry.role { endTokens(of: entry.id) }
        // An invitation may have gone to the old address, which may be a stranger's. People who
        // change their own address stay signed in.
        if let known, !known.email.isEmpty, TextKey(known.email) != TextKey(entry.email) {
            endTokens(of: entry.id) {
                $0.kind == .signIn || $0.kind == .session && actor != entry.id
            }
        }
        if unlinks {
            endTokens(of: entry.id) {
                $0.isSingleSignOn && ($0.kind != .session || actor != entry.id)
            }
        }
        if known?.role == .supervisor, entry.role != .supervisor { dropSupervisor(entry.id) }
        noteAssignee(entry.id, was: known?.role.mayOwn ?? false, is: entry.role.mayOwn, index)
        meta.directoryVersion += 1
        return entry.id.rawValue
    }

    mutating func remove(_ id: UserID, index: LogIndex) throws(SystemRefusal) -> String {
        guard let entry = user(id) else {
            throw .notFound(field: "name", id: id.rawValue)
        }
        if entry.role == .admin { try checkLoss(ofAdmin: id) }
        // A restore repeats later removals, after it has paused the webhooks that they concern.
        for webhook in webhooks
        where webhook.user.hasSameBytes(as: id.rawValue) && !(webhook.isPaused && isOnHold) {
            throw .inUse(field: "name", id: id.rawValue, by: "webhook \(webhook.name)")
        }
        for token in tokens(of: id) { erase(.token(token)) }
        for view in views(of: id) { erase(view.record) }
        erase(.user(entry))
        if let mark = markTable[TextKey(id.rawValue)] { erase(.notificationMark(mark)) }
        store(.formerName(id))
        if entry.role == .supervisor { dropSupervisor(id) }
        noteAssignee(id, was: entry.role.mayOwn, is: false, index)
        meta.directoryVersion += 1
        assert(tokens(of: id).isEmpty)
        return id.rawValue
    }

    /// Refuses a command by which the only person with the admin permission would lock themselves
    /// out. A change of role counts, because it ends their sessions. The role admin may still make
    /// such a change: its token is a way back in.
    func checkOwnAccess(_ command: SystemCommand, by id: UserID?) throws(SystemRefusal) {
        guard let (type, name) = command.target, type == UserRecord.self,
            let me = id.flatMap(user), me.hasAdminPermission,
            TextKey(name) == TextKey(me.name)
        else { return }
        if case .putUser(let new) = command, new.hasAdminPermission, new.role == me.role,
            !new.email.isEmpty || me.email.isEmpty
        {
            return
        }
        guard userTable.count(where: \.hasAdminPermission) > 1 else { throw .lastAdmin }
    }

    private func checkLoss(ofAdmin id: UserID) throws(SystemRefusal) {
        guard userCount(.admin) > 1 else { throw .lastAdmin }
        try checkAdmins { TextKey($0.user.rawValue) == TextKey(id.rawValue) }
    }

    private func checkAdmission(
        for entry: UserRecord,
        known: UserRecord?,
        returns: Bool
    ) throws(SystemRefusal) {
        try checkCapacity(for: entry)
        // Names are never reused. Cases refer to users by name, so a new holder would gain
        // access to the old holder's cases.
        guard returns || formerNames[TextKey(entry.id.rawValue)] == nil else {
            throw .invalid(
                field: "user.name",
                reason: "was somebody's who was removed, and is never given again"
            )
        }
        guard known != nil || formerNames.count < SystemLimits.formerNamesMax else {
            throw .tooMany(field: "users ever", limit: UInt32(SystemLimits.formerNamesMax))
        }
        let isCounted = noticeTable[TextKey(entry.id.rawValue)] != nil
        guard entry.role.mayOwn, !(known?.role.mayOwn ?? false), !isCounted else { return }
        let assignees =
            userCount(.agent) + userCount(.supervisor) + userCount(.aiAgent)
        guard assignees + noticeTable.count < SystemLimits.assigneesEverMax else {
            throw .tooMany(field: "staff ever", limit: UInt32(SystemLimits.assigneesEverMax))
        }
    }

    /// Removes a former supervisor from every queue's list of supervisors to alert.
    private mutating func dropSupervisor(_ id: UserID) {
        for var queue in queueTable.sorted(where: { $0.supervisors.contains(id) }) {
            queue.supervisors.removeAll { $0 == id }
            store(.queue(queue))
        }
    }

    // MARK: Assignees who left or came back

    /// Creates a notice for all shards when a user loses or regains the right to own cases.
    private mutating func noteAssignee(
        _ id: UserID,
        was: Bool,
        is isAssignee: Bool,
        _ index: LogIndex
    ) {
        let key = TextKey(id.rawValue)
        if was, !isAssignee {
            if let record = presenceTable[key] { erase(.presence(record)) }
            store(.notice(AssigneeNotice(id, .gone, index)))
        } else if !was, isAssignee, noticeTable[key] != nil {
            store(.notice(AssigneeNotice(id, .back, index)))
        }
    }

    /// Records that a shard now knows that `user` lost or regained the right to own cases.
    /// Does nothing if `generation` is outdated.
    mutating func markNotified(
        _ user: UserID,
        generation: UInt64,
        shard: ShardID
    ) throws(SystemRefusal) -> String {
        guard placement(of: shard) != nil else {
            throw .notFound(field: "shard", id: "\(shard)")
        }
        guard var notice = noticeTable[TextKey(user.rawValue)],
            notice.generation == generation, !notice.shardsDone.contains(shard)
        else { return user.rawValue }
        notice.shardsDone.insert(shard)
        if notice.kind == .back, notice.shardsDone.count == shardCount {
            erase(.notice(notice))
        } else {
            store(.notice(notice))
        }
        return user.rawValue
    }

    // MARK: Presence

    mutating func set(
        _ presence: Presence,
        of id: UserID,
        by actor: UserID?
    ) throws(SystemRefusal) -> String {
        guard let entry = user(id), entry.role.mayOwn else {
            throw .notFound(field: "name", id: id.rawValue)
        }
        let old = presenceRecord(of: id)
        let isNew = old?.presence ?? .offline != presence
        // Store a repeated "offline" too, to update `since`. The command is repeated when the
        // person has been active again in the meantime.
        guard isNew || presence == .offline else { return id.rawValue }
        let turnsSwitch = isNew && (old?.presence == .available || presence == .available)
        let new = PresenceRecord(
            user: id,
            presence: presence,
            since: meta.now,
            by: turnsSwitch ? actor : old.map(\.by) ?? id
        )
        store(.presence(new))
        if isNew { meta.directoryVersion += 1 }
        return id.rawValue
    }
}

extension AssigneeNotice {
    fileprivate init(_ user: UserID, _ kind: Kind, _ index: LogIndex) {
        self.init(
            user: user,
            kind: kind,
            generation: index.rawValue,
            shardsDone: ShardSet()
        )
    }
}
