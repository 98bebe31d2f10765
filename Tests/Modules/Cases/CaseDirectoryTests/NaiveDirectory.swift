import CaseModel

@testable import CaseDirectory

/// A naive reference model of the directory: plain dictionaries, linear scans and no derived state.
/// It decides only whether a command is accepted, not the reason for a refusal.
struct NaiveDirectory {
    var teams: Set<String> = ["default"]
    var queues: [String: (team: String, recipients: Set<String>)] = ["default": ("default", [])]
    var people:
        [String: (role: Role, teams: Set<String>, queues: Set<String>, contacts: Set<String>)] = [
            "root": (.admin, [], [], [])
        ]
    var tokens: [String: (hash: String, user: String, role: Role, isLive: Bool)] = [
        "t-root": ("root", "root", .admin, true)
    ]
    /// The email address of each staff member who has one.
    var emails: [String: String] = [:]
    var presence: [String: Presence] = [:]
    /// For each user: whether they were removed or added again, and which shards have been
    /// notified of that.
    var notices: [String: (isGone: Bool, told: Set<Int>)] = [:]
    /// The names of removed users.
    var former: Set<String> = []
    var defaultQueue = "default"
    let shardCount: Int

    private func mayOwn(_ id: String) -> Bool {
        guard let role = people[id]?.role else { return false }
        return [.agent, .supervisor, .aiAgent].contains(role)
    }

    private func isLastAdmin(_ id: String) -> Bool {
        people[id]?.role == .admin
            && (people.values.count { $0.role == .admin } == 1
                || locksOut { tokens[$0]?.user == id })
    }

    /// Returns whether losing these tokens would remove the last valid admin token.
    private func locksOut(_ isLost: (String) -> Bool) -> Bool {
        let ways = tokens.filter { $0.value.isLive && $0.value.role == .admin }.map(\.key)
        return !ways.isEmpty && ways.allSatisfy(isLost)
    }

    mutating func put(_ entry: UserRecord) -> Bool {
        let id = entry.id.rawValue
        let entryTeams = Set(entry.teams.map(\.rawValue))
        let entryQueues = Set(entry.queues.map(\.rawValue))
        let contacts = Set(entry.contacts.compactMap { ContactURI.normalized($0) })
        let takes = [.agent, .supervisor, .reviewer].contains(entry.role)
        if !entryTeams.isEmpty, !takes { return false }
        if !entryQueues.isEmpty, entry.role != .aiAgent { return false }
        if !contacts.isEmpty, entry.role != .requester { return false }
        if !entryTeams.isSubset(of: teams) { return false }
        if !entryQueues.isSubset(of: queues.keys) { return false }
        for (other, person) in people where other != id {
            if !person.contacts.isDisjoint(with: contacts) { return false }
        }
        if isLastAdmin(id), entry.role != .admin { return false }
        if former.contains(id) { return false }
        if !entry.email.isEmpty {
            if !takes, entry.role != .admin { return false }
            if emails.contains(where: { $0.key != id && $0.value == entry.email }) { return false }
            if queues.values.contains(where: { $0.recipients.contains("mailto:\(entry.email)") }) {
                return false
            }
        }
        emails[id] = entry.email.isEmpty ? nil : entry.email
        let owned = mayOwn(id)
        if let old = people[id], old.role != entry.role { endTokens(of: id) }
        people[id] = (entry.role, entryTeams, entryQueues, contacts)
        changeAssignee(id, from: owned, to: mayOwn(id))
        return true
    }

    mutating func remove(_ id: String) -> Bool {
        if people[id] == nil || isLastAdmin(id) { return false }
        let owned = mayOwn(id)
        people[id] = nil
        emails[id] = nil
        former.insert(id)
        for (token, value) in tokens where value.user == id { tokens[token] = nil }
        changeAssignee(id, from: owned, to: false)
        return true
    }

    private mutating func endTokens(of id: String) {
        for (token, value) in tokens where value.user == id { tokens[token]?.isLive = false }
    }

    private mutating func changeAssignee(_ id: String, from: Bool, to: Bool) {
        if from, !to {
            presence[id] = nil
            notices[id] = (true, [])
        } else if !from, to, notices[id] != nil {
            notices[id] = (false, [])
        }
    }

    mutating func told(_ id: String, _ shard: Int) {
        guard var notice = notices[id] else { return }
        notice.told.insert(shard)
        notices[id] = !notice.isGone && notice.told.count == shardCount ? nil : notice
    }

    mutating func put(_ queue: WorkQueue) -> Bool {
        let recipients = Set(queue.recipients.compactMap { ContactURI.normalized($0) })
        if !teams.contains(queue.team.rawValue) { return false }
        if emails.values.contains(where: { recipients.contains("mailto:\($0)") }) { return false }
        for (other, value) in queues where other != queue.id.rawValue {
            if !value.recipients.isDisjoint(with: recipients) { return false }
        }
        queues[queue.id.rawValue] = (queue.team.rawValue, recipients)
        return true
    }

    mutating func removeQueue(_ id: String) -> Bool {
        if queues[id] == nil || id == defaultQueue { return false }
        if people.values.contains(where: { $0.queues.contains(id) }) { return false }
        queues[id] = nil
        return true
    }

    mutating func removeTeam(_ id: String) -> Bool {
        if !teams.contains(id) { return false }
        if queues.values.contains(where: { $0.team == id }) { return false }
        if people.values.contains(where: { $0.teams.contains(id) }) { return false }
        teams.remove(id)
        return true
    }

    mutating func issue(_ id: String, hash: String, user: String) -> Bool {
        guard let role = people[user]?.role else { return false }
        if let known = tokens[id] {
            return known.hash == hash && known.user == user && known.isLive
                && known.role == role
        }
        if tokens.values.contains(where: { $0.hash == hash }) { return false }
        tokens[id] = (hash, user, role, true)
        return true
    }

    mutating func revoke(_ id: String) -> Bool {
        if tokens[id] == nil || tokens[id]?.isLive == true && locksOut({ $0 == id }) {
            return false
        }
        tokens[id]?.isLive = false
        return true
    }

    mutating func set(_ value: Presence, of id: String) -> Bool {
        if !mayOwn(id) { return false }
        presence[id] = value
        return true
    }

    mutating func setDefaultQueue(_ id: String) -> Bool {
        if queues[id] == nil { return false }
        defaultQueue = id
        return true
    }

    // MARK: Queries

    func who(hash: String) -> String? {
        tokens.values.first { $0.hash == hash && $0.isLive }?.user
    }

    func queue(for recipient: String) -> String {
        queues.first { $0.value.recipients.contains(recipient) }?.key ?? defaultQueue
    }

    func requester(for contact: String) -> String {
        people.first { $0.value.contacts.contains(contact) }?.key ?? contact
    }
}
