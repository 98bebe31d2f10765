import CaseAPI
import CaseCoordinator
import CaseDirectory
import Primitives

extension User {
    /// Converts a directory entry to its protobuf message, adding the user's presence and
    /// whether they accept cases.
    init(_ entry: UserRecord, _ state: SystemState, _ presence: NodePresence) {
        self.init(entry)
        if !entry.linkedAccount.isEmpty { singleSignOnLinked = true }
        guard state.agentInfo(entry.id) != nil else { return }
        self.presence = presence.presence(of: entry.id, state)
        guard let said = state.presenceRecord(of: entry.id) else { return }
        available = said.presence == .available
        availabilitySetBy = said.by?.rawValue ?? ""
        availabilitySetAtMs = said.since.rawValue
    }

    init(_ entry: UserRecord) {
        self.init()
        name = entry.id.rawValue
        role = entry.role
        displayName = entry.title
        teams = entry.teams.map(\.rawValue)
        queues = entry.queues.map(\.rawValue)
        emails = entry.contacts.compactMap { Self.stripped($0, "mailto:") }
        phones = entry.contacts.compactMap { Self.stripped($0, "tel:") } + entry.phones
        caseLimit = entry.caseLimit
        skills = entry.skills
        admin = entry.hasAdminPermission
        email = entry.email
        (emailNotifications, language) = (entry.hasEmailNotifications, entry.language)
        signature = entry.signature
    }

    private static func stripped(_ uri: String, _ scheme: String) -> String? {
        uri.hasPrefix(scheme) ? String(uri.dropFirst(scheme.count)) : nil
    }
}

extension CustomField {
    var sortKey: String { sortKey(at: position) }
}

extension TeamRecord: PublishedItem {
    var message: Team {
        .with { ($0.name, $0.displayName) = (name, title) }
    }
}

extension WorkQueue: PublishedItem {
    var message: Queue { Queue(self) }
}

extension UserRecord: PublishedItem {
    var message: User { User(self) }
}

extension MailboxRecord: PublishedItem {
    var message: Mailbox { Mailbox(self) }
}

extension EmailProviderRecord: PublishedItem {
    var message: EmailProvider { definition }
}

extension Queue {
    init(_ queue: WorkQueue) {
        self.init()
        name = queue.id.rawValue
        team = queue.team.rawValue
        displayName = queue.title
        addresses = queue.recipients
        keepOpen = queue.keepsOpen
        signature = queue.signature
        skills = queue.requiredSkills
        chatsOnly = queue.assignsChatsOnly
        acceptTimeout = "\(queue.acceptTimeout)"
        aiAgent = queue.hasAssistant
        aiFirst = queue.isAIFirst
        aiAutoReply = queue.aiAutoReply
        unassignAfter = "\(queue.unassignAfter)"
        for rule in queue.overrides.rules { self[rule] = queue.overrides[rule] }
        supervisors = queue.supervisors.map(\.rawValue)
    }
}

extension Dashboard {
    init(_ board: DispatchStatus) {
        self.init()
        agents = board.agents.map { agent in
            .with {
                $0.name = agent.id.rawValue
                $0.presence = agent.presence
                $0.activeCases = agent.activeCases
                $0.caseLimit = agent.caseLimit
            }
        }
        queues = board.lanes.map { lane in
            .with {
                $0.queue = lane.queue.rawValue
                $0.team = lane.team?.rawValue ?? ""
                $0.unassigned = lane.waiting
                $0.oldestAtMs = lane.oldest.rawValue
                $0.reason = lane.obstacle
            }
        }
    }
}

extension Token {
    init(_ token: AccessToken) {
        self.init()
        id = token.id
        user = token.user.rawValue
        createdAtMs = token.createdAt.rawValue
        expiresAtMs = token.expiresAt?.rawValue ?? 0
        revoked = token.revokedAt != nil
        kind = token.kind
        name = token.name
    }
}
