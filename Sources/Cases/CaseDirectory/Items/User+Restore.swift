import CaseModel

extension UserRecord {
    /// Returns this restored account without the access that its `later` version has lost. It gains
    /// nothing that was given later, because that may be the harm which the restore undoes.
    package func limited(by later: UserRecord) -> UserRecord {
        var entry = self
        if later.role.rank <= role.rank { entry.role = later.role }
        entry.hasAdminPermission = isAdmin && later.isAdmin && entry.role.hasTeams
        // Either address may be the one that must get no sign-in link, so an admin decides.
        if TextKey(email) != TextKey(later.email) { entry.email = "" }
        if !linkedAccount.isEmpty, !linkedAccount.hasSameBytes(as: later.linkedAccount) {
            entry.linkedAccount = Self.unlinking
        }
        entry.contacts = contacts.filter { later.contacts.contains($0) }
        // An integration without teams reaches the cases of all.
        if later.role == .integration, !later.teams.isEmpty {
            let reachedAll = entry.role == .integration && teams.isEmpty
            entry.teams = reachedAll ? later.teams : teams.filter { later.teams.contains($0) }
        } else if later.role.hasTeams, entry.role.hasTeams {
            entry.teams = teams.filter { later.teams.contains($0) }
        }
        if !entry.role.hasTeams, entry.role != .integration { entry.teams = [] }
        if entry.role != .aiAgent { entry.queues = [] }
        if !entry.role.mayOwn { (entry.skills, entry.caseLimit, entry.phones) = ([], 0, []) }
        if !entry.role.isPerson { entry.hasEmailNotifications = false }
        return entry
    }
}

extension Role {
    /// Orders the roles by their rights. An admin can give themselves all others.
    fileprivate var rank: Int {
        switch self {
        case .admin: 4
        case .supervisor: 3
        case .integration: 2
        case .requester: 0
        default: 1
        }
    }
}
