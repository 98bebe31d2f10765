import CaseAPI
import CaseCoordinator
import CaseDirectory
import Primitives

extension Principal {
    /// Converts a directory entry to its protobuf message, adding the principal's presence and
    /// whether they accept cases.
    init(_ entry: DirectoryEntry, _ state: SystemState, _ presence: NodePresence) {
        self.init(entry)
        guard state.agentFacts(entry.id) != nil else { return }
        self.presence = presence.presence(of: entry.id, state)
        guard let said = state.presenceRecord(of: entry.id) else { return }
        takesCases = said.presence == .available
        switchedBy = said.by?.rawValue ?? ""
        switchedAtMs = said.since.rawValue
    }

    init(_ entry: DirectoryEntry) {
        self.init()
        name = entry.id.rawValue
        role = entry.role
        displayName = entry.title
        teams = entry.teams.map(\.rawValue)
        queues = entry.queues.map(\.rawValue)
        addresses = entry.contacts.compactMap { Self.stripped($0, "mailto:") }
        phones = entry.contacts.compactMap { Self.stripped($0, "tel:") } + entry.phones
        maximum = entry.caseMaximum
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

extension DirectoryEntry: PublishedItem {
    var message: Principal { Principal(self) }
}

extension MailboxRecord: PublishedItem {
    var message: Mailbox { Mailbox(self) }
}

extension MailProviderRecord: PublishedItem {
    var message: MailProvider { definition }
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
        offerTime = "\(queue.offerTime)"
        aiAgent = queue.hasAssistant
        aiFirst = queue.isAIFirst
        aiSendsUnseen = queue.aiSendsUnseen
        absentTime = "\(queue.absentTime)"
        for rule in queue.overrides.rules { self[rule] = queue.overrides[rule] }
        helpers = queue.helpers.map(\.rawValue)
    }
}

extension BoardResponse {
    init(_ board: DispatchBoard) {
        self.init()
        agents = board.agents.map { agent in
            .with {
                $0.name = agent.id.rawValue
                $0.presence = agent.presence
                $0.inHand = agent.inHand
                $0.maximum = agent.maximum
            }
        }
        lines = board.lanes.map { lane in
            .with {
                $0.queue = lane.queue.rawValue
                $0.team = lane.team?.rawValue ?? ""
                $0.waiting = lane.waiting
                $0.oldestAtMs = lane.oldest.rawValue
                $0.obstacle = lane.obstacle
            }
        }
    }
}

extension Token {
    init(_ token: AccessToken) {
        self.init()
        tokenID = token.id
        principal = token.principal.rawValue
        createdAtMs = token.createdAt.rawValue
        expiresAtMs = token.expiresAt?.rawValue ?? 0
        revoked = token.revokedAt != nil
        kind = token.kind
        name = token.name
    }
}
