import CaseModel
import Primitives

// Commands that change principals and presence. Unlike other items, a principal has tokens and cases.
extension SystemState {
    func checkPrincipalID(_ id: PrincipalID, field: String) throws(SystemRefusal) {
        try IDText.check(id.rawValue, field: field)
        for prefix in IDText.reservedPrefixes where id.rawValue.utf8.starts(with: prefix.utf8) {
            throw .invalid(field: field, reason: "must not begin with \(prefix)")
        }
    }

    mutating func put(
        _ entry: DirectoryEntry,
        by actor: PrincipalID? = nil,
        index: LogIndex,
        returns: Bool = false
    ) throws(SystemRefusal) -> String {
        var entry = entry
        try entry.validate(in: self)
        let known = principal(entry.id)
        try checkAdmission(for: entry, known: known, returns: returns)
        guard known != entry else { return entry.id.rawValue }
        if known?.role == .admin, entry.role != .admin { try checkLoss(ofAdmin: entry.id) }
        store(.principal(entry))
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
        if known?.role == .supervisor, entry.role != .supervisor { dropHelper(entry.id) }
        noteOwner(entry.id, was: known?.role.mayOwn ?? false, is: entry.role.mayOwn, index)
        meta.directoryVersion += 1
        return entry.id.rawValue
    }

    mutating func remove(_ id: PrincipalID, index: LogIndex) throws(SystemRefusal) -> String {
        guard let entry = principal(id) else {
            throw .notFound(field: "name", id: id.rawValue)
        }
        if entry.role == .admin { try checkLoss(ofAdmin: id) }
        for token in tokens(of: id) { erase(.token(token)) }
        for view in views(of: id) { erase(view.record) }
        erase(.principal(entry))
        if let mark = markTable[TextKey(id.rawValue)] { erase(.notificationMark(mark)) }
        store(.formerName(id))
        if entry.role == .supervisor { dropHelper(id) }
        noteOwner(id, was: entry.role.mayOwn, is: false, index)
        meta.directoryVersion += 1
        assert(tokens(of: id).isEmpty)
        return id.rawValue
    }

    /// Refuses a command by which the only person with the admin permission would lock themselves
    /// out. A change of role counts, because it ends their sessions. The role admin may still make
    /// such a change: its token is a way back in.
    func checkOwnAccess(_ command: SystemCommand, by id: PrincipalID?) throws(SystemRefusal) {
        guard let (type, name) = command.target, type == DirectoryEntry.self,
            let me = id.flatMap(principal), me.hasAdminPermission,
            TextKey(name) == TextKey(me.name)
        else { return }
        if case .putPrincipal(let new) = command, new.hasAdminPermission, new.role == me.role,
            !new.email.isEmpty || me.email.isEmpty
        {
            return
        }
        guard principalTable.count(where: \.hasAdminPermission) > 1 else { throw .lastAdmin }
    }

    private func checkLoss(ofAdmin id: PrincipalID) throws(SystemRefusal) {
        guard principalCount(.admin) > 1 else { throw .lastAdmin }
        try checkAdmins { TextKey($0.principal.rawValue) == TextKey(id.rawValue) }
    }

    private func checkAdmission(
        for entry: DirectoryEntry,
        known: DirectoryEntry?,
        returns: Bool
    ) throws(SystemRefusal) {
        try checkCapacity(for: entry)
        // Names are never reused. Cases refer to principals by name, so a new holder would gain
        // access to the old holder's cases.
        guard returns || formerNames[TextKey(entry.id.rawValue)] == nil else {
            throw .invalid(
                field: "principal.name",
                reason: "was somebody's who was removed, and is never given again"
            )
        }
        guard known != nil || formerNames.count < SystemLimits.formerNamesMax else {
            throw .tooMany(field: "principals ever", limit: UInt32(SystemLimits.formerNamesMax))
        }
        let isCounted = noticeTable[TextKey(entry.id.rawValue)] != nil
        guard entry.role.mayOwn, !(known?.role.mayOwn ?? false), !isCounted else { return }
        let owners =
            principalCount(.agent) + principalCount(.supervisor) + principalCount(.aiAgent)
        guard owners + noticeTable.count < SystemLimits.ownersEverMax else {
            throw .tooMany(field: "staff ever", limit: UInt32(SystemLimits.ownersEverMax))
        }
    }

    /// Removes a former supervisor from every queue's list of supervisors to alert.
    private mutating func dropHelper(_ id: PrincipalID) {
        for var queue in queueTable.sorted(where: { $0.helpers.contains(id) }) {
            queue.helpers.removeAll { $0 == id }
            store(.queue(queue))
        }
    }

    // MARK: Owners who left or came back

    /// Creates a notice for all shards when a principal loses or regains the right to own cases.
    private mutating func noteOwner(
        _ id: PrincipalID,
        was: Bool,
        is isOwner: Bool,
        _ index: LogIndex
    ) {
        let key = TextKey(id.rawValue)
        if was, !isOwner {
            if let record = presenceTable[key] { erase(.presence(record)) }
            store(.notice(OwnerNotice(id, .gone, index)))
        } else if !was, isOwner, noticeTable[key] != nil {
            store(.notice(OwnerNotice(id, .back, index)))
        }
    }

    /// Records that a shard now knows that `principal` lost or regained the right to own cases.
    /// Does nothing if `generation` is outdated.
    mutating func markNotified(
        _ principal: PrincipalID,
        generation: UInt64,
        shard: ShardID
    ) throws(SystemRefusal) -> String {
        guard placement(of: shard) != nil else {
            throw .notFound(field: "shard", id: "\(shard)")
        }
        guard var notice = noticeTable[TextKey(principal.rawValue)],
            notice.generation == generation, !notice.shardsDone.contains(shard)
        else { return principal.rawValue }
        notice.shardsDone.insert(shard)
        if notice.kind == .back, notice.shardsDone.count == shardCount {
            erase(.notice(notice))
        } else {
            store(.notice(notice))
        }
        return principal.rawValue
    }

    // MARK: Presence

    mutating func set(
        _ presence: Presence,
        of id: PrincipalID,
        by actor: PrincipalID?
    ) throws(SystemRefusal) -> String {
        guard let entry = principal(id), entry.role.mayOwn else {
            throw .notFound(field: "name", id: id.rawValue)
        }
        let old = presenceRecord(of: id)
        let isNew = old?.presence ?? .offline != presence
        // Store a repeated "offline" too, to update `since`. The command is repeated when the
        // person has been active again in the meantime.
        guard isNew || presence == .offline else { return id.rawValue }
        let turnsSwitch = isNew && (old?.presence == .available || presence == .available)
        let new = PresenceRecord(
            principal: id,
            presence: presence,
            since: meta.now,
            by: turnsSwitch ? actor : old.map(\.by) ?? id
        )
        store(.presence(new))
        if isNew { meta.directoryVersion += 1 }
        return id.rawValue
    }
}

extension OwnerNotice {
    fileprivate init(_ principal: PrincipalID, _ kind: Kind, _ index: LogIndex) {
        self.init(
            principal: principal,
            kind: kind,
            generation: index.rawValue,
            shardsDone: ShardSet()
        )
    }
}
