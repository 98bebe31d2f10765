import CaseModel

extension UserRecord {
    /// Returns this restored account without the access that its `later` version has lost. It gains
    /// nothing that was given later, because that may be the harm which the restore undoes.
    package func limited(by later: UserRecord) -> UserRecord {
        var entry = self
        let isLess = later.role == .admin ? isAdmin : role == .supervisor
        if isLess || later.role == .requester { entry.role = later.role }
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
        if !entry.role.mayNameTeams { entry.teams = [] }
        entry.queues = entry.role == .aiAgent ? queues.filter { later.queues.contains($0) } : []
        if !entry.role.mayOwn { (entry.skills, entry.caseLimit, entry.phones) = ([], 0, []) }
        if !entry.role.isPerson { entry.hasEmailNotifications = false }
        return entry
    }

    /// True if this account, which `limited(by: later)` has returned, can't be given any rights.
    ///
    /// Only a supervisor has the rights of other roles. So after any other change the former role
    /// would give back what was taken away, and the later one would keep what was given. And an
    /// integration that has lost its last team would reach all cases.
    package func mustBeRemoved(becauseOf later: UserRecord) -> Bool {
        guard role == later.role else {
            return role == .admin ? !later.isAdmin : later.role != .supervisor
        }
        return role == .integration && teams.isEmpty && !later.teams.isEmpty
    }
}
