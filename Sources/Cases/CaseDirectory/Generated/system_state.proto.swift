// Written by Protocol/generate from casecluster/node/system_state.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

/// One decoded row.
package enum SystemRecord: Hashable, Sendable, ProtoMessage {
    case meta(SystemMeta)
    case cluster(ClusterIdentity)
    case member(MemberRecord)
    case shard(ShardPlacement)
    case settings(ClusterSettings)
    case team(TeamRecord)
    case queue(WorkQueue)
    case user(UserRecord)
    case presence(PresenceRecord)
    case token(AccessToken)
    case notice(AssigneeNotice)
    case night(NightRecord)
    case result(RememberedResult)
    /// The name of a removed user. It is never reused.
    case formerName(UserID)
    case savedReply(SavedReply)
    /// A directory change. It is kept only in the store, not in the in-memory state.
    case change(AuditEventRecord)
    case mailbox(MailboxRecord)
    case provider(EmailProviderRecord)
    case backup(BackupRecord)
    case restoration(Restoration)
    case storage(StorageRecord)
    case verification(Verification)
    case widget(WidgetRecord)
    case blockedSender(BlockedSender)
    case field(CustomField)
    case webhook(WebhookRecord)
    case view(ViewRecord)
    case identityProvider(IdentityProviderRecord)
    case tokenKey(TokenKey)
    case endedSessions(EndedSessions)
    case trigger(Trigger)
    case article(ArticleRecord)
    /// An earlier version of an article. It is kept only in the store, not in the in-memory state.
    case articleVersion(ArticleRecord)
    case logo(LogoRecord)
    case notificationMark(NotificationMark)
    /// The point from which a new coordinator goes on with the triggers. It has only positions.
    case triggerProgress(WebhookProgress)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .meta: 1
        case .cluster: 2
        case .member: 3
        case .shard: 4
        case .settings: 5
        case .team: 6
        case .queue: 7
        case .user: 8
        case .presence: 9
        case .token: 10
        case .notice: 11
        case .night: 12
        case .result: 13
        case .formerName: 14
        case .savedReply: 15
        case .change: 16
        case .mailbox: 17
        case .provider: 18
        case .backup: 19
        case .restoration: 20
        case .storage: 24
        case .verification: 75
        case .widget: 21
        case .blockedSender: 30
        case .field: 22
        case .webhook: 23
        case .view: 40
        case .identityProvider: 60
        case .tokenKey: 52
        case .endedSessions: 53
        case .trigger: 110
        case .article: 160
        case .articleVersion: 161
        case .logo: 232
        case .notificationMark: 240
        case .triggerProgress: 155
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .meta(let value1):
            writer.put(1, value1)
        case .cluster(let value2):
            writer.put(2, value2)
        case .member(let value3):
            writer.put(3, value3)
        case .shard(let value4):
            writer.put(4, value4)
        case .settings(let value5):
            writer.put(5, value5)
        case .team(let value6):
            writer.put(6, value6)
        case .queue(let value7):
            writer.put(7, value7)
        case .user(let value8):
            writer.put(8, value8)
        case .presence(let value9):
            writer.put(9, value9)
        case .token(let value10):
            writer.put(10, value10)
        case .notice(let value11):
            writer.put(11, value11)
        case .night(let value12):
            writer.put(12, value12)
        case .result(let value13):
            writer.put(13, value13)
        case .formerName(let value14):
            writer.put(14, value14)
        case .savedReply(let value15):
            writer.put(15, value15)
        case .change(let value16):
            writer.put(16, value16)
        case .mailbox(let value17):
            writer.put(17, value17)
        case .provider(let value18):
            writer.put(18, value18)
        case .backup(let value19):
            writer.put(19, value19)
        case .restoration(let value20):
            writer.put(20, value20)
        case .storage(let value24):
            writer.put(24, value24)
        case .verification(let value75):
            writer.put(75, value75)
        case .widget(let value21):
            writer.put(21, value21)
        case .blockedSender(let value30):
            writer.put(30, value30)
        case .field(let value22):
            writer.put(22, value22)
        case .webhook(let value23):
            writer.put(23, value23)
        case .view(let value40):
            writer.put(40, value40)
        case .identityProvider(let value60):
            writer.put(60, value60)
        case .tokenKey(let value52):
            writer.put(52, value52)
        case .endedSessions(let value53):
            writer.put(53, value53)
        case .trigger(let value110):
            writer.put(110, value110)
        case .article(let value160):
            writer.put(160, value160)
        case .articleVersion(let value161):
            writer.put(161, value161)
        case .logo(let value232):
            writer.put(232, value232)
        case .notificationMark(let value240):
            writer.put(240, value240)
        case .triggerProgress(let value155):
            writer.put(155, value155)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .meta(try reader.take())
        case 2:
            self = .cluster(try reader.take())
        case 3:
            self = .member(try reader.take())
        case 4:
            self = .shard(try reader.take())
        case 5:
            self = .settings(try reader.take())
        case 6:
            self = .team(try reader.take())
        case 7:
            self = .queue(try reader.take())
        case 8:
            self = .user(try reader.take())
        case 9:
            self = .presence(try reader.take())
        case 10:
            self = .token(try reader.take())
        case 11:
            self = .notice(try reader.take())
        case 12:
            self = .night(try reader.take())
        case 13:
            self = .result(try reader.take())
        case 14:
            self = .formerName(try reader.take())
        case 15:
            self = .savedReply(try reader.take())
        case 16:
            self = .change(try reader.take())
        case 17:
            self = .mailbox(try reader.take())
        case 18:
            self = .provider(try reader.take())
        case 19:
            self = .backup(try reader.take())
        case 20:
            self = .restoration(try reader.take())
        case 24:
            self = .storage(try reader.take())
        case 75:
            self = .verification(try reader.take())
        case 21:
            self = .widget(try reader.take())
        case 30:
            self = .blockedSender(try reader.take())
        case 22:
            self = .field(try reader.take())
        case 23:
            self = .webhook(try reader.take())
        case 40:
            self = .view(try reader.take())
        case 60:
            self = .identityProvider(try reader.take())
        case 52:
            self = .tokenKey(try reader.take())
        case 53:
            self = .endedSessions(try reader.take())
        case 110:
            self = .trigger(try reader.take())
        case 160:
            self = .article(try reader.take())
        case 161:
            self = .articleVersion(try reader.take())
        case 232:
            self = .logo(try reader.take())
        case 240:
            self = .notificationMark(try reader.take())
        case 155:
            self = .triggerProgress(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// Counters that advance with the log. Every command writes this single row.
package struct SystemMeta: Hashable, Sendable, ProtoMessage {
    /// The latest timestamp of any command.
    package var now: Timestamp
    /// The highest epoch that any coordinator has had so far.
    package var epoch: Epoch
    /// Grows with every change of the directory.
    package var directoryVersion: UInt64
    /// Grows with every change of members or the shard map.
    package var mapVersion: UInt64
    /// The number of entries in the directory's audit chain.
    package var changes: UInt64
    /// The hash of the last entry in the directory's audit chain.
    package var lastChange: SHA256Digest
    /// Grows with every command that ends customers' sessions. A session holds the value from its
    /// start.
    package var sessionSerial: UInt64
    /// All customers' sessions with a lower serial have ended.
    package var sessionFloor: UInt64
    /// Grows with every change of an article.
    package var articlesVersion: UInt64

    package init(
        now: Timestamp = Timestamp.zero,
        epoch: Epoch = Epoch(incarnation: 0, term: .zero),
        directoryVersion: UInt64 = 0,
        mapVersion: UInt64 = 0,
        changes: UInt64 = 0,
        lastChange: SHA256Digest = AuditEventRecord.root,
        sessionSerial: UInt64 = 0,
        sessionFloor: UInt64 = 0,
        articlesVersion: UInt64 = 0
    ) {
        self.now = now
        self.epoch = epoch
        self.directoryVersion = directoryVersion
        self.mapVersion = mapVersion
        self.changes = changes
        self.lastChange = lastChange
        self.sessionSerial = sessionSerial
        self.sessionFloor = sessionFloor
        self.articlesVersion = articlesVersion
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(160, self.articlesVersion)
        writer.plain(53, self.sessionFloor)
        writer.plain(52, self.sessionSerial)
        writer.plain(6, self.lastChange)
        writer.plain(5, self.changes)
        writer.plain(4, self.mapVersion)
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.epoch)
        writer.plain(1, self.now)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.now = try reader.plain(1)
        self.epoch = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
        self.mapVersion = try reader.plain(4)
        self.changes = try reader.plain(5)
        self.lastChange = try reader.plain(6)
        self.sessionSerial = try reader.plain(52)
        self.sessionFloor = try reader.plain(53)
        self.articlesVersion = try reader.plain(160)
    }
}

/// A cluster's identity, created at bootstrap.
package struct ClusterIdentity: Hashable, Sendable, ProtoMessage {
    /// 16 random bytes that distinguish this cluster from all others.
    package var id: [UInt8]
    /// The time at which the cluster was bootstrapped.
    package var createdAt: Timestamp
    /// The number of shards, in 1...1024. It can never change.
    package var shardCount: UInt32
    /// Grows with every restore from backup.
    package var incarnation: UInt64
    /// The version of the replicated formats in use.
    package var version: ClusterVersion
    /// 32 random bytes known only to the nodes. They encrypt positions and drafts, and are the first
    /// `TokenKey`.
    package var secret: [UInt8]

    package init(
        id: [UInt8] = [],
        createdAt: Timestamp,
        shardCount: UInt32 = 0,
        incarnation: UInt64 = 0,
        version: ClusterVersion,
        secret: [UInt8] = []
    ) {
        self.id = id
        self.createdAt = createdAt
        self.shardCount = shardCount
        self.incarnation = incarnation
        self.version = version
        self.secret = secret
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.secret)
        writer.plain(5, self.version)
        writer.plain(4, self.incarnation)
        writer.plain(3, self.shardCount)
        writer.plain(2, self.createdAt)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.createdAt = try reader.plain(2)
        self.shardCount = try reader.plain(3)
        self.incarnation = try reader.plain(4)
        self.version = try reader.plain(5)
        self.secret = try reader.plain(6)
    }
}

/// The key behind all that proves a right without being stored: sealed tokens, upload tokens and the
/// marks in Message-IDs. There is no row before the first rotation.
package struct TokenKey: Hashable, Sendable, ProtoMessage {
    /// 32 random bytes.
    package var key: [UInt8]
    /// The number of rotations so far.
    package var rotations: UInt64

    package init(
        key: [UInt8] = [],
        rotations: UInt64 = 0
    ) {
        self.key = key
        self.rotations = rotations
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.rotations)
        writer.plain(1, self.key)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.key = try reader.plain(1)
        self.rotations = try reader.plain(2)
    }
}

/// A customer's session, which is sealed into its token and stored only when it has ended.
package struct CustomerSession: Hashable, Sendable, ProtoMessage {
    /// A random number.
    package var id: UInt64
    /// `SystemMeta.session_serial` at the start of the session.
    package var serial: UInt64

    package init(
        id: UInt64 = 0,
        serial: UInt64 = 0
    ) {
        self.id = id
        self.serial = serial
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.serial)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.serial = try reader.plain(2)
    }
}

/// The sessions of one customer that have ended before their time.
package struct EndedSessions: Hashable, Sendable, ProtoMessage {
    /// See `EndedSessions.customer(_:)`.
    package var customer: SHA256Digest
    /// The customer's sessions with a lower serial have ended.
    package var floor: UInt64
    /// So have these, oldest first.
    package var signedOut: [CustomerSession]
    /// `SystemMeta.session_serial` after the row's last change.
    package var serial: UInt64
    package var updatedAt: Timestamp

    package init(
        customer: SHA256Digest,
        floor: UInt64 = 0,
        signedOut: [CustomerSession] = [],
        serial: UInt64 = 0,
        updatedAt: Timestamp = .zero
    ) {
        self.customer = customer
        self.floor = floor
        self.signedOut = signedOut
        self.serial = serial
        self.updatedAt = updatedAt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.updatedAt)
        writer.plain(4, self.serial)
        writer.repeated(3, self.signedOut)
        writer.plain(2, self.floor)
        writer.plain(1, self.customer)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.customer = try reader.plain(1)
        self.floor = try reader.plain(2)
        self.signedOut = try reader.repeated(3)
        self.serial = try reader.plain(4)
        self.updatedAt = try reader.plain(5)
    }
}

/// A node of the cluster.
package struct Member: Hashable, Sendable, ProtoMessage {
    /// The node's ID. It is never reused, even after the node has left.
    package var id: NodeID
    /// The `host:port` that other nodes connect to.
    package var peerAddress: String
    /// The `host:port` that clients connect to.
    package var clientAddress: String
    /// The highest cluster version that the node's software supports.
    package var versionKnown: ClusterVersion
    /// The public key, in DER, that the node's peer certificate must have. Empty if any certificate
    /// with the node's name is accepted.
    package var publicKey: [UInt8]

    package init(
        id: NodeID,
        peerAddress: String = "",
        clientAddress: String = "",
        versionKnown: ClusterVersion = .first,
        publicKey: [UInt8] = []
    ) {
        self.id = id
        self.peerAddress = peerAddress
        self.clientAddress = clientAddress
        self.versionKnown = versionKnown
        self.publicKey = publicKey
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.publicKey)
        writer.plain(4, self.versionKnown)
        writer.plain(3, self.clientAddress)
        writer.plain(2, self.peerAddress)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.peerAddress = try reader.plain(2)
        self.clientAddress = try reader.plain(3)
        self.versionKnown = try reader.plain(4)
        self.publicKey = try reader.plain(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.peerAddress.hasSameBytes(as: right.peerAddress) else { return false }
        guard left.clientAddress.hasSameBytes(as: right.clientAddress) else { return false }
        guard left.versionKnown == right.versionKnown else { return false }
        guard left.publicKey == right.publicKey else { return false }
        return true
    }
}

package struct MemberRecord: Hashable, Sendable, ProtoMessage {
    /// The node.
    package var member: Member
    /// The time at which the node joined.
    package var joinedAt: Timestamp
    /// The time at which the node was removed. Nil while it is active.
    package var removedAt: Timestamp?
    /// The node that takes over this member's replicas before this member is removed. Nil unless the
    /// member is being replaced.
    package var successor: NodeID?
    /// True while an admin has drained the node, so that leadership and clients move to other nodes.
    package var isDrained: Bool
    /// The problems that only this node can see, as it last reported them.
    package var problems: [Problem]
    /// True if the member leaves, or has left, without a successor. No node joins at its address.
    package var isDecommissioned: Bool

    package init(
        member: Member,
        joinedAt: Timestamp,
        removedAt: Timestamp? = nil,
        successor: NodeID? = nil,
        isDrained: Bool = false,
        problems: [Problem] = [],
        isDecommissioned: Bool = false
    ) {
        self.member = member
        self.joinedAt = joinedAt
        self.removedAt = removedAt
        self.successor = successor
        self.isDrained = isDrained
        self.problems = problems
        self.isDecommissioned = isDecommissioned
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.isDecommissioned)
        writer.repeated(6, self.problems)
        writer.plain(5, self.isDrained)
        writer.optional(4, self.successor)
        writer.optional(3, self.removedAt)
        writer.plain(2, self.joinedAt)
        writer.plain(1, self.member)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.member = try reader.plain(1)
        self.joinedAt = try reader.plain(2)
        self.removedAt = try reader.optional(3)
        self.successor = try reader.optional(4)
        self.isDrained = try reader.plain(5)
        self.problems = try reader.repeated(6)
        self.isDecommissioned = try reader.plain(7)
    }
}

/// Where the replicas of one shard are, and where they should be.
package struct ShardPlacement: Hashable, Sendable, ProtoMessage {
    package var shard: ShardID
    /// The voters, in the order of the shard's Raft configuration.
    package var voters: [NodeID]
    /// The learners, in the order of the shard's Raft configuration.
    package var learners: [NodeID]
    /// The log index of the Raft configuration that the shard last reported, or zero at bootstrap.
    /// Reports with a lower index are ignored.
    package var configurationIndex: LogIndex
    /// The voters that the coordinator wants. The shard's leader changes the membership to match.
    package var target: [NodeID]

    package init(
        shard: ShardID,
        voters: [NodeID] = [],
        learners: [NodeID] = [],
        configurationIndex: LogIndex,
        target: [NodeID] = []
    ) {
        self.shard = shard
        self.voters = voters
        self.learners = learners
        self.configurationIndex = configurationIndex
        self.target = target
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(5, self.target)
        writer.plain(4, self.configurationIndex)
        writer.repeated(3, self.learners)
        writer.repeated(2, self.voters)
        writer.plain(1, self.shard)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.shard = try reader.plain(1)
        self.voters = try reader.repeated(2)
        self.learners = try reader.repeated(3)
        self.configurationIndex = try reader.plain(4)
        self.target = try reader.repeated(5)
    }
}

/// A group of people who handle cases together.
package struct TeamRecord: Hashable, Sendable, ProtoMessage {
    /// The name that identifies the team in commands.
    package var id: TeamID
    /// The display name. May be empty.
    package var title: String

    package init(
        id: TeamID,
        title: String = ""
    ) {
        self.id = id
        self.title = title
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.title)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.title = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.title.hasSameBytes(as: right.title) else { return false }
        return true
    }
}

/// A queue for the unassigned cases of one topic.
package struct WorkQueue: Hashable, Sendable, ProtoMessage {
    /// The name that identifies the queue in commands.
    package var id: QueueID
    /// The display name. May be empty.
    package var title: String
    package var team: TeamID
    /// The email addresses, phone numbers and chat widgets routed to this queue, in `ContactURI`
    /// format. Sorted and unique.
    package var recipients: [String]
    /// The skills that an agent needs for this queue's cases. Sorted and unique.
    package var requiredSkills: [String]
    /// If true, AI agents take new cases and reply to customers without human review.
    package var aiAutoReply: Bool
    /// If true, new cases are reserved for AI agents until `acceptTimeout` has passed. This applies only
    /// if AI agents may reply in this queue.
    package var isAIFirst: Bool
    /// How long an agent has to accept a case that is offered to them.
    package var acceptTimeout: TimeSpan
    /// If true, a case stays open after its assignee's reply instead of becoming pending.
    package var keepsOpen: Bool
    /// The signature appended to each emailed reply. It may have several lines.
    package var signature: String
    /// The rules in which the queue differs from the company. Read them with `SystemState.rules(of:)`.
    package var overrides: RuleOverrides
    /// How long a case stays with an absent assignee while the customer waits for a reply. Only opening
    /// hours count.
    package var unassignAfter: TimeSpan
    /// The supervisors to alert when a case needs help, sorted and unique. Empty means all supervisors
    /// of the team.
    package var supervisors: [UserID]
    /// If true, the built-in AI agent gets the new cases that it may answer.
    package var hasAssistant: Bool
    /// If true, the dispatcher assigns only chats. Agents take all other cases themselves.
    package var assignsChatsOnly: Bool

    package init(
        id: QueueID,
        title: String = "",
        team: TeamID,
        recipients: [String] = [],
        requiredSkills: [String] = [],
        aiAutoReply: Bool = false,
        isAIFirst: Bool = false,
        acceptTimeout: TimeSpan = SystemLimits.acceptTimeoutDefault,
        keepsOpen: Bool = false,
        signature: String = "",
        overrides: RuleOverrides = RuleOverrides(),
        unassignAfter: TimeSpan = SystemLimits.unassignAfterDefault,
        supervisors: [UserID] = [],
        hasAssistant: Bool = false,
        assignsChatsOnly: Bool = false
    ) {
        self.id = id
        self.title = title
        self.team = team
        self.recipients = recipients
        self.requiredSkills = requiredSkills
        self.aiAutoReply = aiAutoReply
        self.isAIFirst = isAIFirst
        self.acceptTimeout = acceptTimeout
        self.keepsOpen = keepsOpen
        self.signature = signature
        self.overrides = overrides
        self.unassignAfter = unassignAfter
        self.supervisors = supervisors
        self.hasAssistant = hasAssistant
        self.assignsChatsOnly = assignsChatsOnly
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(321, self.overrides)
        writer.plain(320, self.keepsOpen)
        writer.plain(310, self.assignsChatsOnly)
        writer.plain(170, self.hasAssistant)
        writer.repeated(14, self.supervisors)
        writer.plain(13, self.unassignAfter)
        writer.plain(11, self.signature)
        writer.plain(9, self.acceptTimeout)
        writer.plain(8, self.isAIFirst)
        writer.plain(7, self.aiAutoReply)
        writer.repeated(5, self.requiredSkills)
        writer.repeated(4, self.recipients)
        writer.plain(3, self.team)
        writer.plain(2, self.title)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.title = try reader.plain(2)
        self.team = try reader.plain(3)
        self.recipients = try reader.repeated(4)
        self.requiredSkills = try reader.repeated(5)
        self.aiAutoReply = try reader.plain(7)
        self.isAIFirst = try reader.plain(8)
        self.acceptTimeout = try reader.plain(9)
        self.signature = try reader.plain(11)
        self.unassignAfter = try reader.plain(13)
        self.supervisors = try reader.repeated(14)
        self.hasAssistant = try reader.plain(170)
        self.assignsChatsOnly = try reader.plain(310)
        self.keepsOpen = try reader.plain(320)
        self.overrides = try reader.plain(321)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.team == right.team else { return false }
        guard left.recipients.hasSameBytes(as: right.recipients) else { return false }
        guard left.requiredSkills.hasSameBytes(as: right.requiredSkills) else { return false }
        guard left.aiAutoReply == right.aiAutoReply else { return false }
        guard left.isAIFirst == right.isAIFirst else { return false }
        guard left.acceptTimeout == right.acceptTimeout else { return false }
        guard left.keepsOpen == right.keepsOpen else { return false }
        guard left.signature.hasSameBytes(as: right.signature) else { return false }
        guard left.overrides == right.overrides else { return false }
        guard left.unassignAfter == right.unassignAfter else { return false }
        guard left.supervisors == right.supervisors else { return false }
        guard left.hasAssistant == right.hasAssistant else { return false }
        guard left.assignsChatsOnly == right.assignsChatsOnly else { return false }
        return true
    }
}

/// A saved view.
package struct ViewRecord: Hashable, Sendable, ProtoMessage {
    /// The person whose own view this is. Nil for a shared view.
    package var person: UserID?
    package var view: SavedView

    package init(
        person: UserID? = nil,
        view: SavedView
    ) {
        self.person = person
        self.view = view
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.view)
        writer.optional(1, self.person)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.person = try reader.optional(1)
        self.view = try reader.plain(2)
    }
}

/// A widget, with the parts that never leave the nodes.
package struct WidgetRecord: Hashable, Sendable, ProtoMessage {
    package var definition: Widget
    /// The signing key, encrypted with a key that the nodes hold. Empty if there is none.
    package var signingKey: [UInt8]
    /// Tells the widget from an earlier one of the same name. Ignored in a command.
    package var generation: UInt64

    package init(
        _ definition: Widget,
        signingKey: [UInt8] = [],
        generation: UInt64 = 0
    ) {
        self.definition = definition
        self.signingKey = signingKey
        self.generation = generation
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.generation)
        writer.plain(2, self.signingKey)
        writer.plain(1, self.definition)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.definition = try reader.plain(1)
        self.signingKey = try reader.plain(2)
        self.generation = try reader.plain(3)
    }
}

/// The company's logo. There is at most one.
package struct LogoRecord: Hashable, Sendable, ProtoMessage {
    package var contentType: String
    package var content: [UInt8]
    /// The start of the content's SHA-256, in hexadecimal. Ignored in a command.
    package var digest: String

    package init(
        contentType: String = "",
        content: [UInt8] = [],
        digest: String = ""
    ) {
        self.contentType = contentType
        self.content = content
        self.digest = digest
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.digest)
        writer.plain(2, self.content)
        writer.plain(1, self.contentType)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.contentType = try reader.plain(1)
        self.content = try reader.plain(2)
        self.digest = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.contentType.hasSameBytes(as: right.contentType) else { return false }
        guard left.content == right.content else { return false }
        guard left.digest.hasSameBytes(as: right.digest) else { return false }
        return true
    }
}

/// An article of the knowledge base. See `v1.Article` for the fields.
package struct ArticleRecord: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String
        internal var title: String
        internal var text: String
        internal var language: String
        internal var isPublic: Bool
        internal var aiApproved: Bool
        internal var questions: [String]
        internal var version: UInt64
        internal var updatedBy: UserID?
        internal var updatedAt: Timestamp
        internal var textVersions: [UInt64]
        internal var category: String
        internal var position: UInt32
        internal var externalID: String
        internal var keptSizes: [UInt64]
        internal var images: [SHA256Digest]

        internal init(
            name: String = "",
            title: String = "",
            text: String = "",
            language: String = "",
            isPublic: Bool = false,
            aiApproved: Bool = false,
            questions: [String] = [],
            version: UInt64 = 0,
            updatedBy: UserID? = nil,
            updatedAt: Timestamp = .zero,
            textVersions: [UInt64] = [],
            category: String = "",
            position: UInt32 = 0,
            externalID: String = "",
            keptSizes: [UInt64] = [],
            images: [SHA256Digest] = []
        ) {
            self.name = name
            self.title = title
            self.text = text
            self.language = language
            self.isPublic = isPublic
            self.aiApproved = aiApproved
            self.questions = questions
            self.version = version
            self.updatedBy = updatedBy
            self.updatedAt = updatedAt
            self.textVersions = textVersions
            self.category = category
            self.position = position
            self.externalID = externalID
            self.keptSizes = keptSizes
            self.images = images
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(110, self.images)
            writer.repeated(103, self.keptSizes)
            writer.plain(102, self.externalID)
            writer.plain(101, self.position)
            writer.plain(100, self.category)
            writer.repeated(11, self.textVersions)
            writer.plain(10, self.updatedAt)
            writer.optional(9, self.updatedBy)
            writer.plain(8, self.version)
            writer.repeated(7, self.questions)
            writer.plain(6, self.aiApproved)
            writer.plain(5, self.isPublic)
            writer.plain(4, self.language)
            writer.plain(3, self.text)
            writer.plain(2, self.title)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.title = try reader.plain(2)
            self.text = try reader.plain(3)
            self.language = try reader.plain(4)
            self.isPublic = try reader.plain(5)
            self.aiApproved = try reader.plain(6)
            self.questions = try reader.repeated(7)
            self.version = try reader.plain(8)
            self.updatedBy = try reader.optional(9)
            self.updatedAt = try reader.plain(10)
            self.textVersions = try reader.repeated(11)
            self.category = try reader.plain(100)
            self.position = try reader.plain(101)
            self.externalID = try reader.plain(102)
            self.keptSizes = try reader.repeated(103)
            self.images = try reader.repeated(110)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.title.hasSameBytes(as: right.title) else { return false }
            guard left.text.hasSameBytes(as: right.text) else { return false }
            guard left.language.hasSameBytes(as: right.language) else { return false }
            guard left.isPublic == right.isPublic else { return false }
            guard left.aiApproved == right.aiApproved else { return false }
            guard left.questions.hasSameBytes(as: right.questions) else { return false }
            guard left.version == right.version else { return false }
            guard left.updatedBy == right.updatedBy else { return false }
            guard left.updatedAt == right.updatedAt else { return false }
            guard left.textVersions == right.textVersions else { return false }
            guard left.category.hasSameBytes(as: right.category) else { return false }
            guard left.position == right.position else { return false }
            guard left.externalID.hasSameBytes(as: right.externalID) else { return false }
            guard left.keptSizes == right.keptSizes else { return false }
            guard left.images == right.images else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    package var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    package var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    package var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    package var isPublic: Bool {
        get { box.value.isPublic }
        _modify { Box.makeUnique(&box); yield &box.value.isPublic }
    }
    package var aiApproved: Bool {
        get { box.value.aiApproved }
        _modify { Box.makeUnique(&box); yield &box.value.aiApproved }
    }
    /// Each on one line, unique, in the order of their addition.
    package var questions: [String] {
        get { box.value.questions }
        _modify { Box.makeUnique(&box); yield &box.value.questions }
    }
    /// In a command: the version that the article must have, or 0 for any.
    package var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// Nil if the cluster wrote this version.
    package var updatedBy: UserID? {
        get { box.value.updatedBy }
        _modify { Box.makeUnique(&box); yield &box.value.updatedBy }
    }
    package var updatedAt: Timestamp {
        get { box.value.updatedAt }
        _modify { Box.makeUnique(&box); yield &box.value.updatedAt }
    }
    /// The latest versions that brought a new title or text, oldest first. Ignored in a command.
    package var textVersions: [UInt64] {
        get { box.value.textVersions }
        _modify { Box.makeUnique(&box); yield &box.value.textVersions }
    }
    package var category: String {
        get { box.value.category }
        _modify { Box.makeUnique(&box); yield &box.value.category }
    }
    package var position: UInt32 {
        get { box.value.position }
        _modify { Box.makeUnique(&box); yield &box.value.position }
    }
    package var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The sizes in bytes of the earlier versions that are kept, oldest first. Ignored in a command.
    package var keptSizes: [UInt64] {
        get { box.value.keptSizes }
        _modify { Box.makeUnique(&box); yield &box.value.keptSizes }
    }
    /// The digests of the images that the text names. Ignored in a command.
    package var images: [SHA256Digest] {
        get { box.value.images }
        _modify { Box.makeUnique(&box); yield &box.value.images }
    }

    package init(
        name: String = "",
        title: String = "",
        text: String = "",
        language: String = "",
        isPublic: Bool = false,
        aiApproved: Bool = false,
        questions: [String] = [],
        version: UInt64 = 0,
        updatedBy: UserID? = nil,
        updatedAt: Timestamp = .zero,
        textVersions: [UInt64] = [],
        category: String = "",
        position: UInt32 = 0,
        externalID: String = "",
        keptSizes: [UInt64] = [],
        images: [SHA256Digest] = []
    ) {
        box = Box(Fields(name: name, title: title, text: text, language: language, isPublic: isPublic, aiApproved: aiApproved, questions: questions, version: version, updatedBy: updatedBy, updatedAt: updatedAt, textVersions: textVersions, category: category, position: position, externalID: externalID, keptSizes: keptSizes, images: images))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// An account in the directory: a staff member, an AI agent, an admin, an intake channel or a
/// requester.
package struct UserRecord: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var id: UserID
        internal var role: Role
        internal var title: String
        internal var teams: [TeamID]
        internal var queues: [QueueID]
        internal var contacts: [String]
        internal var skills: [String]
        internal var caseLimit: UInt32
        internal var hasAdminPermission: Bool
        internal var email: String
        internal var phones: [String]
        internal var hasEmailNotifications: Bool
        internal var language: String
        internal var signature: String
        internal var linkedAccount: String

        internal init(
            id: UserID,
            role: Role,
            title: String = "",
            teams: [TeamID] = [],
            queues: [QueueID] = [],
            contacts: [String] = [],
            skills: [String] = [],
            caseLimit: UInt32 = 0,
            hasAdminPermission: Bool = false,
            email: String = "",
            phones: [String] = [],
            hasEmailNotifications: Bool = false,
            language: String = "",
            signature: String = "",
            linkedAccount: String = ""
        ) {
            self.id = id
            self.role = role
            self.title = title
            self.teams = teams
            self.queues = queues
            self.contacts = contacts
            self.skills = skills
            self.caseLimit = caseLimit
            self.hasAdminPermission = hasAdminPermission
            self.email = email
            self.phones = phones
            self.hasEmailNotifications = hasEmailNotifications
            self.language = language
            self.signature = signature
            self.linkedAccount = linkedAccount
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(241, self.language)
            writer.plain(240, self.hasEmailNotifications)
            writer.plain(226, self.signature)
            writer.repeated(105, self.phones)
            writer.plain(60, self.linkedAccount)
            writer.plain(51, self.email)
            writer.plain(50, self.hasAdminPermission)
            writer.plain(8, self.caseLimit)
            writer.repeated(7, self.skills)
            writer.repeated(6, self.contacts)
            writer.repeated(5, self.queues)
            writer.repeated(4, self.teams)
            writer.plain(3, self.title)
            writer.plain(2, self.role)
            writer.plain(1, self.id)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.role = try reader.plain(2)
            self.title = try reader.plain(3)
            self.teams = try reader.repeated(4)
            self.queues = try reader.repeated(5)
            self.contacts = try reader.repeated(6)
            self.skills = try reader.repeated(7)
            self.caseLimit = try reader.plain(8)
            self.hasAdminPermission = try reader.plain(50)
            self.email = try reader.plain(51)
            self.linkedAccount = try reader.plain(60)
            self.phones = try reader.repeated(105)
            self.signature = try reader.plain(226)
            self.hasEmailNotifications = try reader.plain(240)
            self.language = try reader.plain(241)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.id == right.id else { return false }
            guard left.role == right.role else { return false }
            guard left.title.hasSameBytes(as: right.title) else { return false }
            guard left.teams == right.teams else { return false }
            guard left.queues == right.queues else { return false }
            guard left.contacts.hasSameBytes(as: right.contacts) else { return false }
            guard left.skills.hasSameBytes(as: right.skills) else { return false }
            guard left.caseLimit == right.caseLimit else { return false }
            guard left.hasAdminPermission == right.hasAdminPermission else { return false }
            guard left.email.hasSameBytes(as: right.email) else { return false }
            guard left.phones.hasSameBytes(as: right.phones) else { return false }
            guard left.hasEmailNotifications == right.hasEmailNotifications else { return false }
            guard left.language.hasSameBytes(as: right.language) else { return false }
            guard left.signature.hasSameBytes(as: right.signature) else { return false }
            guard left.linkedAccount.hasSameBytes(as: right.linkedAccount) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The name that identifies the user in commands.
    package var id: UserID {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    /// The user's role. Never `.system`.
    package var role: Role {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The display name. May be empty.
    package var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// The teams of an agent, supervisor, reviewer or integration, sorted and unique. Empty for other
    /// roles, and for an integration of all teams.
    package var teams: [TeamID] {
        get { box.value.teams }
        _modify { Box.makeUnique(&box); yield &box.value.teams }
    }
    /// The queues of an AI agent, sorted and unique. Empty for other roles.
    package var queues: [QueueID] {
        get { box.value.queues }
        _modify { Box.makeUnique(&box); yield &box.value.queues }
    }
    /// A requester's verified email addresses and phone numbers in `ContactURI` format, sorted and
    /// unique. Empty for other roles.
    package var contacts: [String] {
        get { box.value.contacts }
        _modify { Box.makeUnique(&box); yield &box.value.contacts }
    }
    /// The skills of an agent, supervisor or AI agent. Sorted and unique.
    package var skills: [String] {
        get { box.value.skills }
        _modify { Box.makeUnique(&box); yield &box.value.skills }
    }
    /// The maximum number of assigned and open cases at a time. 0 if not configured.
    package var caseLimit: UInt32 {
        get { box.value.caseLimit }
        _modify { Box.makeUnique(&box); yield &box.value.caseLimit }
    }
    /// True if an agent, supervisor or reviewer may also do all that the role admin may.
    package var hasAdminPermission: Bool {
        get { box.value.hasAdminPermission }
        _modify { Box.makeUnique(&box); yield &box.value.hasAdminPermission }
    }
    /// The address that gets a staff member's sign-in links, with ASCII letters in lower case. It is
    /// unique among staff, and is never a queue's or a mailbox's. May be empty.
    package var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    /// The phones at which a person or an AI agent answers calls: numbers in E.164 format, extensions,
    /// or SIP names in lower case. Sorted, and unique among staff.
    package var phones: [String] {
        get { box.value.phones }
        _modify { Box.makeUnique(&box); yield &box.value.phones }
    }
    /// True if an agent or supervisor gets emails about their cases while they are offline.
    package var hasEmailNotifications: Bool {
        get { box.value.hasEmailNotifications }
        _modify { Box.makeUnique(&box); yield &box.value.hasEmailNotifications }
    }
    /// The language of the person's desk and emails. Empty for the browser's and the company's.
    package var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// Replaces the queue's and the company's signature in the person's emails. May be empty.
    package var signature: String {
        get { box.value.signature }
        _modify { Box.makeUnique(&box); yield &box.value.signature }
    }
    /// The claim `sub` of the person's account at the identity provider, from their first single
    /// sign-on. Empty before that. Ignored in a command, unless it is `UserRecord.unlinking`.
    package var linkedAccount: String {
        get { box.value.linkedAccount }
        _modify { Box.makeUnique(&box); yield &box.value.linkedAccount }
    }

    package init(
        id: UserID,
        role: Role,
        title: String = "",
        teams: [TeamID] = [],
        queues: [QueueID] = [],
        contacts: [String] = [],
        skills: [String] = [],
        caseLimit: UInt32 = 0,
        hasAdminPermission: Bool = false,
        email: String = "",
        phones: [String] = [],
        hasEmailNotifications: Bool = false,
        language: String = "",
        signature: String = "",
        linkedAccount: String = ""
    ) {
        box = Box(Fields(id: id, role: role, title: title, teams: teams, queues: queues, contacts: contacts, skills: skills, caseLimit: caseLimit, hasAdminPermission: hasAdminPermission, email: email, phones: phones, hasEmailNotifications: hasEmailNotifications, language: language, signature: signature, linkedAccount: linkedAccount))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// An agent's availability, stored when it is set explicitly.
package struct PresenceRecord: Hashable, Sendable, ProtoMessage {
    package var user: UserID
    package var presence: Presence
    /// The time at which the presence was set.
    package var since: Timestamp
    /// The person who last set the presence. Nil if the cluster set it because the agent missed a call
    /// or chat.
    package var by: UserID?

    package init(
        user: UserID,
        presence: Presence,
        since: Timestamp,
        by: UserID? = nil
    ) {
        self.user = user
        self.presence = presence
        self.since = since
        self.by = by
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(4, self.by)
        writer.plain(3, self.since)
        writer.plain(2, self.presence)
        writer.plain(1, self.user)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.user = try reader.plain(1)
        self.presence = try reader.plain(2)
        self.since = try reader.plain(3)
        self.by = try reader.optional(4)
    }
}

/// A stored token.
package struct AccessToken: Hashable, Sendable, ProtoMessage {
    /// The token's ID.
    package var id: String
    /// SHA-256 of the secret.
    package var secretHash: SHA256Digest
    package var user: UserID
    /// The user's role when the token was issued. The token is valid only while the user has
    /// that role.
    package var role: Role
    /// The time at which the token was issued.
    package var createdAt: Timestamp
    /// The expiry time. Nil if the token never expires.
    package var expiresAt: Timestamp?
    /// The time at which the token was revoked or consumed, if it was.
    package var revokedAt: Timestamp?
    package var kind: TokenKind
    /// If this is a session token, the ID of the token that was used to sign in.
    package var begunWith: String
    /// Tells people the token's use. May be empty.
    package var name: String
    /// True for a sign-in token that single sign-on gave, and for its session.
    package var isSingleSignOn: Bool

    package init(
        id: String = "",
        secretHash: SHA256Digest,
        user: UserID,
        role: Role,
        createdAt: Timestamp,
        expiresAt: Timestamp? = nil,
        revokedAt: Timestamp? = nil,
        kind: TokenKind,
        begunWith: String = "",
        name: String = "",
        isSingleSignOn: Bool = false
    ) {
        self.id = id
        self.secretHash = secretHash
        self.user = user
        self.role = role
        self.createdAt = createdAt
        self.expiresAt = expiresAt
        self.revokedAt = revokedAt
        self.kind = kind
        self.begunWith = begunWith
        self.name = name
        self.isSingleSignOn = isSingleSignOn
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(60, self.isSingleSignOn)
        writer.plain(10, self.name)
        writer.plain(9, self.begunWith)
        writer.plain(8, self.kind)
        writer.optional(7, self.revokedAt)
        writer.optional(6, self.expiresAt)
        writer.plain(5, self.createdAt)
        writer.plain(4, self.role)
        writer.plain(3, self.user)
        writer.plain(2, self.secretHash)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.secretHash = try reader.plain(2)
        self.user = try reader.plain(3)
        self.role = try reader.plain(4)
        self.createdAt = try reader.plain(5)
        self.expiresAt = try reader.optional(6)
        self.revokedAt = try reader.optional(7)
        self.kind = try reader.plain(8)
        self.begunWith = try reader.plain(9)
        self.name = try reader.plain(10)
        self.isSingleSignOn = try reader.plain(60)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id.hasSameBytes(as: right.id) else { return false }
        guard left.secretHash == right.secretHash else { return false }
        guard left.user == right.user else { return false }
        guard left.role == right.role else { return false }
        guard left.createdAt == right.createdAt else { return false }
        guard left.expiresAt == right.expiresAt else { return false }
        guard left.revokedAt == right.revokedAt else { return false }
        guard left.kind == right.kind else { return false }
        guard left.begunWith.hasSameBytes(as: right.begunWith) else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.isSingleSignOn == right.isSingleSignOn else { return false }
        return true
    }
}

/// A notice to all shards that a case assignee was removed from the directory (`gone`) or added again
/// (`back`).
///
/// A `back` notice is deleted once all shards have received it. A `gone` notice is kept, so that the
/// shards are notified if the assignee is added again later.
package struct AssigneeNotice: Hashable, Sendable, ProtoMessage {
    package enum Kind: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        /// The user was removed. Each shard must release the cases that this user owns.
        case gone = 1
        /// The user is in the directory again.
        case back = 2

        package var label: String {
            switch self {
            case .gone: "gone"
            case .back: "back"
            }
        }
    }

    package var user: UserID
    package var kind: AssigneeNotice.Kind
    /// The log index of the command that created the notice. It distinguishes notices about the same
    /// user.
    package var generation: UInt64
    /// The shards that have been notified.
    package var shardsDone: ShardSet

    package init(
        user: UserID,
        kind: AssigneeNotice.Kind,
        generation: UInt64 = 0,
        shardsDone: ShardSet
    ) {
        self.user = user
        self.kind = kind
        self.generation = generation
        self.shardsDone = shardsDone
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.shardsDone)
        writer.plain(3, self.generation)
        writer.plain(2, self.kind)
        writer.plain(1, self.user)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.user = try reader.plain(1)
        self.kind = try reader.plain(2)
        self.generation = try reader.plain(3)
        self.shardsDone = try reader.plain(4)
    }
}

/// The progress of one archive run.
///
/// Invariants: run numbers are consecutive, `boundary` increases with each run, and only the last
/// run may be unfinished.
package struct NightRecord: Hashable, Sendable, ProtoMessage {
    /// The run's number, starting at 1.
    package var number: UInt64
    /// Cases closed before this time are archived. Later cases are left for the next run.
    package var boundary: Timestamp
    /// The time at which the run was planned, by the system group's clock.
    package var plannedAt: Timestamp
    /// The epoch of the coordinator that planned the run.
    package var epoch: Epoch
    package var shardsDone: ShardSet
    /// The time at which all shards had finished. Nil while the run is in progress.
    package var finishedAt: Timestamp?
    /// The number of years after which cases are erased, or 0 for never. Copied from the setting
    /// `erase-after` when the run was planned.
    package var eraseAfterYears: UInt32

    package init(
        number: UInt64 = 0,
        boundary: Timestamp,
        plannedAt: Timestamp,
        epoch: Epoch,
        shardsDone: ShardSet,
        finishedAt: Timestamp? = nil,
        eraseAfterYears: UInt32 = 0
    ) {
        self.number = number
        self.boundary = boundary
        self.plannedAt = plannedAt
        self.epoch = epoch
        self.shardsDone = shardsDone
        self.finishedAt = finishedAt
        self.eraseAfterYears = eraseAfterYears
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.eraseAfterYears)
        writer.optional(6, self.finishedAt)
        writer.plain(5, self.shardsDone)
        writer.plain(4, self.epoch)
        writer.plain(3, self.plannedAt)
        writer.plain(2, self.boundary)
        writer.plain(1, self.number)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.boundary = try reader.plain(2)
        self.plannedAt = try reader.plain(3)
        self.epoch = try reader.plain(4)
        self.shardsDone = try reader.plain(5)
        self.finishedAt = try reader.optional(6)
        self.eraseAfterYears = try reader.plain(7)
    }
}

/// The comparison of replicas, and the damage that is known.
package struct Verification: Hashable, Sendable, ProtoMessage {
    /// The number of runs that admins have asked for.
    package var requests: UInt64
    /// The last finished run.
    package var last: VerificationRun
    /// At most one for each group and node, in that order.
    package var damage: [ReplicaDamage]

    package init(
        requests: UInt64 = 0,
        last: VerificationRun = VerificationRun(),
        damage: [ReplicaDamage] = []
    ) {
        self.requests = requests
        self.last = last
        self.damage = damage
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.damage)
        writer.plain(2, self.last)
        writer.plain(1, self.requests)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.requests = try reader.plain(1)
        self.last = try reader.plain(2)
        self.damage = try reader.repeated(3)
    }
}

/// One comparison of the replicas of all groups.
package struct VerificationRun: Hashable, Sendable, ProtoMessage {
    /// The value of `Verification.requests`, and the last finished archive run, when it began.
    package var request: UInt64
    package var night: UInt64
    /// The number of file parts that it has repaired.
    package var repaired: UInt32
    /// The groups of which a replica was down, behind or too busy to be compared.
    package var incomplete: [UInt32]

    package init(
        request: UInt64 = 0,
        night: UInt64 = 0,
        repaired: UInt32 = 0,
        incomplete: [UInt32] = []
    ) {
        self.request = request
        self.night = night
        self.repaired = repaired
        self.incomplete = incomplete
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.incomplete)
        writer.plain(3, self.repaired)
        writer.plain(2, self.night)
        writer.plain(1, self.request)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.request = try reader.plain(1)
        self.night = try reader.plain(2)
        self.repaired = try reader.plain(3)
        self.incomplete = try reader.repeated(4)
    }
}

package struct ReplicaDamage: Hashable, Sendable, ProtoMessage {
    package var group: UInt32
    /// 0 if the replicas differ, and no majority shows which is right.
    package var node: NodeID
    package var reason: String
    /// True if the reason names a file of which no responding replica has a good copy.
    package var isLostFile: Bool

    package init(
        group: UInt32 = 0,
        node: NodeID,
        reason: String = "",
        isLostFile: Bool = false
    ) {
        self.group = group
        self.node = node
        self.reason = reason
        self.isLostFile = isLostFile
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.isLostFile)
        writer.plain(3, self.reason)
        writer.plain(2, self.node)
        writer.plain(1, self.group)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.group = try reader.plain(1)
        self.node = try reader.plain(2)
        self.reason = try reader.plain(3)
        self.isLostFile = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.group == right.group else { return false }
        guard left.node == right.node else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        guard left.isLostFile == right.isLostFile else { return false }
        return true
    }
}

/// An audit record of a change to the directory or the settings. The records form a hash chain.
///
/// The records are kept only on disk. The in-memory state holds their count and the last hash
/// (`SystemMeta`). A record about a customer omits the name and contents, so that the customer's
/// data can be erased.
package struct AuditEventRecord: Hashable, Sendable, ProtoMessage {
    /// The kind of entry that was changed. The numbers are those of its row in `SystemRecord`.
    package enum Subject: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        case member = 3
        case settings = 5
        case team = 6
        case queue = 7
        case user = 8
        case token = 10
        case savedReply = 15
        case mailbox = 17
        case provider = 18
        case backup = 19
        case restoration = 20
        case widget = 21
        case blockedSender = 30
        case field = 22
        case webhook = 23
        case storage = 24
        case view = 40
        case tokenKey = 52
        case identityProvider = 60
        case trigger = 110
        case article = 160
        case logo = 232
        /// It has no row.
        case importRun = 170

        package var label: String {
            switch self {
            case .member: "member"
            case .settings: "settings"
            case .team: "team"
            case .queue: "queue"
            case .user: "user"
            case .token: "token"
            case .savedReply: "saved-reply"
            case .mailbox: "mailbox"
            case .provider: "provider"
            case .backup: "backup"
            case .restoration: "restoration"
            case .widget: "widget"
            case .blockedSender: "blocked-sender"
            case .field: "field"
            case .webhook: "webhook"
            case .storage: "storage"
            case .view: "view"
            case .tokenKey: "token-key"
            case .identityProvider: "identity-provider"
            case .trigger: "trigger"
            case .article: "article"
            case .logo: "logo"
            case .importRun: "import-run"
            }
        }
    }

    /// A consecutive number, starting at 1.
    package var number: UInt64
    package var at: Timestamp
    package var by: UserID
    /// The author's role at the time of the change.
    package var role: Role
    /// The author's network address.
    package var origin: String
    package var subject: AuditEventRecord.Subject
    /// The name of the changed entry. Empty for settings and for customer data.
    package var name: String
    /// True if the change removed the entry.
    package var isRemoval: Bool
    /// The stored row before the change. Nil if there was none.
    package var before: [UInt8]?
    /// The stored row after the change. Nil if it was removed.
    package var after: [UInt8]?
    /// SHA-256 of the previous change, including its `previous` field. All zeros in the first change.
    package var previous: SHA256Digest

    package init(
        number: UInt64 = 0,
        at: Timestamp,
        by: UserID,
        role: Role,
        origin: String = "",
        subject: AuditEventRecord.Subject,
        name: String = "",
        isRemoval: Bool = false,
        before: [UInt8]? = nil,
        after: [UInt8]? = nil,
        previous: SHA256Digest
    ) {
        self.number = number
        self.at = at
        self.by = by
        self.role = role
        self.origin = origin
        self.subject = subject
        self.name = name
        self.isRemoval = isRemoval
        self.before = before
        self.after = after
        self.previous = previous
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(11, self.previous)
        writer.optional(10, self.after)
        writer.optional(9, self.before)
        writer.plain(8, self.isRemoval)
        writer.plain(7, self.name)
        writer.plain(6, self.subject)
        writer.plain(5, self.origin)
        writer.plain(4, self.role)
        writer.plain(3, self.by)
        writer.plain(2, self.at)
        writer.plain(1, self.number)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.at = try reader.plain(2)
        self.by = try reader.plain(3)
        self.role = try reader.plain(4)
        self.origin = try reader.plain(5)
        self.subject = try reader.plain(6)
        self.name = try reader.plain(7)
        self.isRemoval = try reader.plain(8)
        self.before = try reader.optional(9)
        self.after = try reader.optional(10)
        self.previous = try reader.plain(11)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.number == right.number else { return false }
        guard left.at == right.at else { return false }
        guard left.by == right.by else { return false }
        guard left.role == right.role else { return false }
        guard left.origin.hasSameBytes(as: right.origin) else { return false }
        guard left.subject == right.subject else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.isRemoval == right.isRemoval else { return false }
        guard left.before == right.before else { return false }
        guard left.after == right.after else { return false }
        guard left.previous == right.previous else { return false }
        return true
    }
}

/// A result stored under its idempotency key.
package struct RememberedResult: Hashable, Sendable, ProtoMessage {
    /// The hash that identifies the idempotency key. See `IdempotencyScope.digest`.
    package var digest: SHA256Digest
    package var requestHash: SHA256Digest
    package var at: Timestamp
    package var result: SystemResult
    /// The first 8 bytes of the SHA-256 of the caller's name. It tells whose share the key counts toward.
    package var holder: UInt64

    package init(
        digest: SHA256Digest,
        requestHash: SHA256Digest,
        at: Timestamp,
        result: SystemResult,
        holder: UInt64 = 0
    ) {
        self.digest = digest
        self.requestHash = requestHash
        self.at = at
        self.result = result
        self.holder = holder
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.holder)
        writer.plain(4, self.result)
        writer.plain(3, self.at)
        writer.plain(2, self.requestHash)
        writer.plain(1, self.digest)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.digest = try reader.plain(1)
        self.requestHash = try reader.plain(2)
        self.at = try reader.plain(3)
        self.result = try reader.plain(4)
        self.holder = try reader.plain(5)
    }
}

/// The result of a system command. If the command has an idempotency key, the result is stored for
/// retries.
package enum SystemResult: Hashable, Sendable, ProtoMessage {
    /// The command was applied, either now or in an earlier attempt.
    case accepted(SystemReceipt)
    /// A rule refused the command. Nothing changed.
    case refused(SystemRefusal)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .accepted: 1
        case .refused: 2
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .accepted(let value1):
            writer.put(1, value1)
        case .refused(let value2):
            writer.put(2, value2)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .accepted(try reader.take())
        case 2:
            self = .refused(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// The result of an accepted system command.
package struct SystemReceipt: Hashable, Sendable, ProtoMessage {
    /// The time of the command, by the system group's clock.
    package var at: Timestamp
    /// The directory's version after the command.
    package var directoryVersion: UInt64
    /// The ID of the changed entry. Empty if there is none.
    package var subject: String
    /// The version of the changed article. 0 for other commands.
    package var articleVersion: UInt64

    package init(
        at: Timestamp,
        directoryVersion: UInt64 = 0,
        subject: String = "",
        articleVersion: UInt64 = 0
    ) {
        self.at = at
        self.directoryVersion = directoryVersion
        self.subject = subject
        self.articleVersion = articleVersion
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(160, self.articleVersion)
        writer.plain(3, self.subject)
        writer.plain(2, self.directoryVersion)
        writer.plain(1, self.at)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.at = try reader.plain(1)
        self.directoryVersion = try reader.plain(2)
        self.subject = try reader.plain(3)
        self.articleVersion = try reader.plain(160)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.at == right.at else { return false }
        guard left.directoryVersion == right.directoryVersion else { return false }
        guard left.subject.hasSameBytes(as: right.subject) else { return false }
        guard left.articleVersion == right.articleVersion else { return false }
        return true
    }
}

/// The reason why a rule refused a system command. The refusal is identical on every replica, and a
/// retry gets the same result until the state changes. Its strings hold field names and IDs, never
/// content.
package enum SystemRefusal: Hashable, Sendable, ProtoMessage {
    /// The cluster is not bootstrapped yet. Retry after the bootstrap.
    case notInitialized
    /// The cluster is already bootstrapped. Drop the command.
    case alreadyInitialized
    /// The caller's role does not allow the command.
    case forbidden(role: Role)
    /// The entry does not exist. Correct the ID.
    case notFound(field: String, id: String)
    /// The directory has changed since the caller read it. Read it again before retrying.
    case directoryChanged(current: UInt64)
    /// The entry named in `id` already uses this value. Choose another value.
    case exists(field: String, id: String)
    /// A field has an invalid value. Correct it.
    case invalid(field: String, reason: String)
    /// A field exceeds `limit` bytes. Shorten it.
    case tooLong(field: String, limit: UInt32)
    /// There would be more than `limit` items. Remove some first.
    case tooMany(field: String, limit: UInt32)
    /// Another entry, named in `by`, still refers to this entry. Remove that reference first.
    case inUse(field: String, id: String, by: String)
    /// The change would remove the last admin or the last valid admin token. Issue another admin
    /// token first.
    case lastAdmin
    /// A member does not support the version. Upgrade that member first.
    case versionUnknown(to: NodeID, known: ClusterVersion)
    /// The idempotency key was already used for a different request. Use a new key.
    case keyReused
    /// The sender is a coordinator of an older epoch and must stop coordinating.
    case staleEpoch(current: Epoch)
    /// The archive run's cutoff time is still in the future. Plan the run again at that time.
    case notDue(boundary: Timestamp)
    /// The command has the wrong number for the next archive run. Read the latest run's record and
    /// plan again.
    case wrongNight(expected: UInt64)
    /// The previous archive run is unfinished. Finish it first.
    case nightRunning(number: UInt64)
    /// Some shards have not finished the archive run. Finish those shards first.
    case nightIncomplete(shardsMissing: UInt32)
    /// The article has changed since the caller read it. Read it again before retrying.
    case articleChanged(current: UInt64)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .notInitialized: 1
        case .alreadyInitialized: 2
        case .forbidden: 3
        case .notFound: 4
        case .directoryChanged: 5
        case .exists: 6
        case .invalid: 7
        case .tooLong: 8
        case .tooMany: 9
        case .inUse: 10
        case .lastAdmin: 11
        case .versionUnknown: 12
        case .keyReused: 13
        case .staleEpoch: 14
        case .notDue: 15
        case .wrongNight: 16
        case .nightRunning: 17
        case .nightIncomplete: 18
        case .articleChanged: 160
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .notInitialized:
            let end = writer.count
            writer.nest(1, since: end)
        case .alreadyInitialized:
            let end = writer.count
            writer.nest(2, since: end)
        case .forbidden(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(3, since: end)
        case .notFound(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .directoryChanged(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .exists(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(6, since: end)
        case .invalid(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(7, since: end)
        case .tooLong(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(8, since: end)
        case .tooMany(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(9, since: end)
        case .inUse(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(10, since: end)
        case .lastAdmin:
            let end = writer.count
            writer.nest(11, since: end)
        case .versionUnknown(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(12, since: end)
        case .keyReused:
            let end = writer.count
            writer.nest(13, since: end)
        case .staleEpoch(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(14, since: end)
        case .notDue(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(15, since: end)
        case .wrongNight(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .nightRunning(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(17, since: end)
        case .nightIncomplete(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(18, since: end)
        case .articleChanged(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(160, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .notInitialized
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .alreadyInitialized
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .forbidden(role: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .notFound(field: try reader.plain(1), id: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            let outer = try reader.enter()
            self = .directoryChanged(current: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .exists(field: try reader.plain(1), id: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .invalid(field: try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 8:
            let outer = try reader.enter()
            self = .tooLong(field: try reader.plain(1), limit: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 9:
            let outer = try reader.enter()
            self = .tooMany(field: try reader.plain(1), limit: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 10:
            let outer = try reader.enter()
            self = .inUse(field: try reader.plain(1), id: try reader.plain(2), by: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 11:
            let outer = try reader.enter()
            self = .lastAdmin
            try reader.leave(outer)
            try reader.advance()
        case 12:
            let outer = try reader.enter()
            self = .versionUnknown(to: try reader.plain(1), known: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 13:
            let outer = try reader.enter()
            self = .keyReused
            try reader.leave(outer)
            try reader.advance()
        case 14:
            let outer = try reader.enter()
            self = .staleEpoch(current: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 15:
            let outer = try reader.enter()
            self = .notDue(boundary: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 16:
            let outer = try reader.enter()
            self = .wrongNight(expected: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            let outer = try reader.enter()
            self = .nightRunning(number: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 18:
            let outer = try reader.enter()
            self = .nightIncomplete(shardsMissing: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 160:
            let outer = try reader.enter()
            self = .articleChanged(current: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.forbidden(let left1), .forbidden(let right1)): return left1 == right1
        case (.notFound(let left1, let left2), .notFound(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.directoryChanged(let left1), .directoryChanged(let right1)): return left1 == right1
        case (.exists(let left1, let left2), .exists(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.invalid(let left1, let left2), .invalid(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.tooLong(let left1, let left2), .tooLong(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.tooMany(let left1, let left2), .tooMany(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.inUse(let left1, let left2, let left3), .inUse(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2) && left3.hasSameBytes(as: right3)
        case (.versionUnknown(let left1, let left2), .versionUnknown(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.staleEpoch(let left1), .staleEpoch(let right1)): return left1 == right1
        case (.notDue(let left1), .notDue(let right1)): return left1 == right1
        case (.wrongNight(let left1), .wrongNight(let right1)): return left1 == right1
        case (.nightRunning(let left1), .nightRunning(let right1)): return left1 == right1
        case (.nightIncomplete(let left1), .nightIncomplete(let right1)): return left1 == right1
        case (.articleChanged(let left1), .articleChanged(let right1)): return left1 == right1
        default: return true
        }
    }
}

/// All settings by name. Default values are stored too, so that a new default in a later release
/// cannot change a running cluster.
package struct SettingValues: Hashable, Sendable, ProtoMessage {
    package var values: [NamedValue]

    package init(
        values: [NamedValue] = []
    ) {
        self.values = values
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.values)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.values = try reader.repeated(1)
    }
}

/// A connected mailbox. Its email goes to the queue that lists its address as a recipient. See
/// `v1.Mailbox` for the fields.
package struct MailboxRecord: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var email: String
        internal var imap: String
        internal var smtp: String
        internal var user: String
        internal var provider: String
        internal var secret: [UInt8]
        internal var connectedAt: Timestamp
        internal var error: String
        internal var plusAddressing: Bool
        internal var emptiedAt: Timestamp
        internal var needsRereading: Bool
        internal var smtpUser: String
        internal var smtpSecret: [UInt8]
        internal var usesRelay: Bool
        internal var signedInAt: Timestamp
        internal var backlog: InboxBacklog?
        internal var begun: [BegunMail]
        internal var gaveUpAt: Timestamp
        internal var readingProblem: String
        internal var sendingProblem: String
        internal var sentFolderProblem: String

        internal init(
            email: String = "",
            imap: String = "",
            smtp: String = "",
            user: String = "",
            provider: String = "",
            secret: [UInt8] = [],
            connectedAt: Timestamp,
            error: String = "",
            plusAddressing: Bool = false,
            emptiedAt: Timestamp = .zero,
            needsRereading: Bool = false,
            smtpUser: String = "",
            smtpSecret: [UInt8] = [],
            usesRelay: Bool = false,
            signedInAt: Timestamp = .zero,
            backlog: InboxBacklog? = nil,
            begun: [BegunMail] = [],
            gaveUpAt: Timestamp = .zero,
            readingProblem: String = "",
            sendingProblem: String = "",
            sentFolderProblem: String = ""
        ) {
            self.email = email
            self.imap = imap
            self.smtp = smtp
            self.user = user
            self.provider = provider
            self.secret = secret
            self.connectedAt = connectedAt
            self.error = error
            self.plusAddressing = plusAddressing
            self.emptiedAt = emptiedAt
            self.needsRereading = needsRereading
            self.smtpUser = smtpUser
            self.smtpSecret = smtpSecret
            self.usesRelay = usesRelay
            self.signedInAt = signedInAt
            self.backlog = backlog
            self.begun = begun
            self.gaveUpAt = gaveUpAt
            self.readingProblem = readingProblem
            self.sendingProblem = sendingProblem
            self.sentFolderProblem = sentFolderProblem
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(21, self.sentFolderProblem)
            writer.plain(20, self.sendingProblem)
            writer.plain(19, self.readingProblem)
            writer.plain(18, self.gaveUpAt)
            writer.repeated(17, self.begun)
            writer.optional(16, self.backlog)
            writer.plain(15, self.signedInAt)
            writer.plain(14, self.usesRelay)
            writer.plain(13, self.smtpSecret)
            writer.plain(12, self.smtpUser)
            writer.plain(11, self.needsRereading)
            writer.plain(10, self.emptiedAt)
            writer.plain(9, self.plusAddressing)
            writer.plain(8, self.error)
            writer.plain(7, self.connectedAt)
            writer.plain(6, self.secret)
            writer.plain(5, self.provider)
            writer.plain(4, self.user)
            writer.plain(3, self.smtp)
            writer.plain(2, self.imap)
            writer.plain(1, self.email)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.email = try reader.plain(1)
            self.imap = try reader.plain(2)
            self.smtp = try reader.plain(3)
            self.user = try reader.plain(4)
            self.provider = try reader.plain(5)
            self.secret = try reader.plain(6)
            self.connectedAt = try reader.plain(7)
            self.error = try reader.plain(8)
            self.plusAddressing = try reader.plain(9)
            self.emptiedAt = try reader.plain(10)
            self.needsRereading = try reader.plain(11)
            self.smtpUser = try reader.plain(12)
            self.smtpSecret = try reader.plain(13)
            self.usesRelay = try reader.plain(14)
            self.signedInAt = try reader.plain(15)
            self.backlog = try reader.optional(16)
            self.begun = try reader.repeated(17)
            self.gaveUpAt = try reader.plain(18)
            self.readingProblem = try reader.plain(19)
            self.sendingProblem = try reader.plain(20)
            self.sentFolderProblem = try reader.plain(21)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.email.hasSameBytes(as: right.email) else { return false }
            guard left.imap.hasSameBytes(as: right.imap) else { return false }
            guard left.smtp.hasSameBytes(as: right.smtp) else { return false }
            guard left.user.hasSameBytes(as: right.user) else { return false }
            guard left.provider.hasSameBytes(as: right.provider) else { return false }
            guard left.secret == right.secret else { return false }
            guard left.connectedAt == right.connectedAt else { return false }
            guard left.error.hasSameBytes(as: right.error) else { return false }
            guard left.plusAddressing == right.plusAddressing else { return false }
            guard left.emptiedAt == right.emptiedAt else { return false }
            guard left.needsRereading == right.needsRereading else { return false }
            guard left.smtpUser.hasSameBytes(as: right.smtpUser) else { return false }
            guard left.smtpSecret == right.smtpSecret else { return false }
            guard left.usesRelay == right.usesRelay else { return false }
            guard left.signedInAt == right.signedInAt else { return false }
            guard left.backlog == right.backlog else { return false }
            guard left.begun == right.begun else { return false }
            guard left.gaveUpAt == right.gaveUpAt else { return false }
            guard left.readingProblem.hasSameBytes(as: right.readingProblem) else { return false }
            guard left.sendingProblem.hasSameBytes(as: right.sendingProblem) else { return false }
            guard left.sentFolderProblem.hasSameBytes(as: right.sentFolderProblem) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    package var imap: String {
        get { box.value.imap }
        _modify { Box.makeUnique(&box); yield &box.value.imap }
    }
    package var smtp: String {
        get { box.value.smtp }
        _modify { Box.makeUnique(&box); yield &box.value.smtp }
    }
    package var user: String {
        get { box.value.user }
        _modify { Box.makeUnique(&box); yield &box.value.user }
    }
    package var provider: String {
        get { box.value.provider }
        _modify { Box.makeUnique(&box); yield &box.value.provider }
    }
    /// The password or refresh token, encrypted with a key that the nodes hold.
    package var secret: [UInt8] {
        get { box.value.secret }
        _modify { Box.makeUnique(&box); yield &box.value.secret }
    }
    package var connectedAt: Timestamp {
        get { box.value.connectedAt }
        _modify { Box.makeUnique(&box); yield &box.value.connectedAt }
    }
    package var error: String {
        get { box.value.error }
        _modify { Box.makeUnique(&box); yield &box.value.error }
    }
    package var plusAddressing: Bool {
        get { box.value.plusAddressing }
        _modify { Box.makeUnique(&box); yield &box.value.plusAddressing }
    }
    /// A recent time at which all email in the inbox had been imported. It is updated a few times a
    /// day.
    package var emptiedAt: Timestamp {
        get { box.value.emptiedAt }
        _modify { Box.makeUnique(&box); yield &box.value.emptiedAt }
    }
    /// True after a restore from backup, until the email that arrived since `emptied_at` has been
    /// imported again.
    package var needsRereading: Bool {
        get { box.value.needsRereading }
        _modify { Box.makeUnique(&box); yield &box.value.needsRereading }
    }
    package var smtpUser: String {
        get { box.value.smtpUser }
        _modify { Box.makeUnique(&box); yield &box.value.smtpUser }
    }
    /// The password for sending, encrypted like `secret`. Empty if `secret` serves for sending too.
    package var smtpSecret: [UInt8] {
        get { box.value.smtpSecret }
        _modify { Box.makeUnique(&box); yield &box.value.smtpSecret }
    }
    package var usesRelay: Bool {
        get { box.value.usesRelay }
        _modify { Box.makeUnique(&box); yield &box.value.usesRelay }
    }
    /// The last time at which an admin proved the sign-in. A change ends the pause after a refusal.
    package var signedInAt: Timestamp {
        get { box.value.signedInAt }
        _modify { Box.makeUnique(&box); yield &box.value.signedInAt }
    }
    /// Nil if every email in the inbox is imported.
    package var backlog: InboxBacklog? {
        get { box.value.backlog }
        _modify { Box.makeUnique(&box); yield &box.value.backlog }
    }
    /// The emails whose import was begun and has not ended.
    package var begun: [BegunMail] {
        get { box.value.begun }
        _modify { Box.makeUnique(&box); yield &box.value.begun }
    }
    /// The last time at which an email was refused because its import never finished.
    package var gaveUpAt: Timestamp {
        get { box.value.gaveUpAt }
        _modify { Box.makeUnique(&box); yield &box.value.gaveUpAt }
    }
    /// The parts of `problem`. Different nodes report and clear them.
    package var readingProblem: String {
        get { box.value.readingProblem }
        _modify { Box.makeUnique(&box); yield &box.value.readingProblem }
    }
    package var sendingProblem: String {
        get { box.value.sendingProblem }
        _modify { Box.makeUnique(&box); yield &box.value.sendingProblem }
    }
    package var sentFolderProblem: String {
        get { box.value.sentFolderProblem }
        _modify { Box.makeUnique(&box); yield &box.value.sentFolderProblem }
    }

    package init(
        email: String = "",
        imap: String = "",
        smtp: String = "",
        user: String = "",
        provider: String = "",
        secret: [UInt8] = [],
        connectedAt: Timestamp,
        error: String = "",
        plusAddressing: Bool = false,
        emptiedAt: Timestamp = .zero,
        needsRereading: Bool = false,
        smtpUser: String = "",
        smtpSecret: [UInt8] = [],
        usesRelay: Bool = false,
        signedInAt: Timestamp = .zero,
        backlog: InboxBacklog? = nil,
        begun: [BegunMail] = [],
        gaveUpAt: Timestamp = .zero,
        readingProblem: String = "",
        sendingProblem: String = "",
        sentFolderProblem: String = ""
    ) {
        box = Box(Fields(email: email, imap: imap, smtp: smtp, user: user, provider: provider, secret: secret, connectedAt: connectedAt, error: error, plusAddressing: plusAddressing, emptiedAt: emptiedAt, needsRereading: needsRereading, smtpUser: smtpUser, smtpSecret: smtpSecret, usesRelay: usesRelay, signedInAt: signedInAt, backlog: backlog, begun: begun, gaveUpAt: gaveUpAt, readingProblem: readingProblem, sendingProblem: sendingProblem, sentFolderProblem: sentFolderProblem))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The emails that were in an inbox when it was connected.
package struct InboxBacklog: Hashable, Sendable, ProtoMessage {
    /// The inbox's UIDVALIDITY, and its highest UID.
    package var uidValidity: UInt32
    package var lastUid: UInt32
    /// The admin's answer; see `v1.Mailbox.imports`.
    package var imports: String
    package var all: UInt32
    package var unread: UInt32
    package var today: UInt32
    /// The progress of the choice `all`.
    package var history: HistoryCursor

    package init(
        uidValidity: UInt32 = 0,
        lastUid: UInt32 = 0,
        imports: String = "",
        all: UInt32 = 0,
        unread: UInt32 = 0,
        today: UInt32 = 0,
        history: HistoryCursor
    ) {
        self.uidValidity = uidValidity
        self.lastUid = lastUid
        self.imports = imports
        self.all = all
        self.unread = unread
        self.today = today
        self.history = history
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.history)
        writer.plain(6, self.today)
        writer.plain(5, self.unread)
        writer.plain(4, self.all)
        writer.plain(3, self.imports)
        writer.plain(2, self.lastUid)
        writer.plain(1, self.uidValidity)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.uidValidity = try reader.plain(1)
        self.lastUid = try reader.plain(2)
        self.imports = try reader.plain(3)
        self.all = try reader.plain(4)
        self.unread = try reader.plain(5)
        self.today = try reader.plain(6)
        self.history = try reader.plain(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.uidValidity == right.uidValidity else { return false }
        guard left.lastUid == right.lastUid else { return false }
        guard left.imports.hasSameBytes(as: right.imports) else { return false }
        guard left.all == right.all else { return false }
        guard left.unread == right.unread else { return false }
        guard left.today == right.today else { return false }
        guard left.history == right.history else { return false }
        return true
    }
}

/// The position of an import in a mailbox's old emails, which are ordered by these fields.
package struct HistoryCursor: Hashable, Sendable, ProtoMessage {
    /// False while all emails are loaded, and true while the recent ones leave the archive.
    package var isSecondPass: Bool
    /// The last finished email.
    package var arrivedAt: Timestamp
    package var isSent: Bool
    package var uid: UInt32
    /// The number of emails after it, in both passes.
    package var remaining: UInt32
    package var isDone: Bool

    package init(
        isSecondPass: Bool = false,
        arrivedAt: Timestamp = .zero,
        isSent: Bool = false,
        uid: UInt32 = 0,
        remaining: UInt32 = 0,
        isDone: Bool = false
    ) {
        self.isSecondPass = isSecondPass
        self.arrivedAt = arrivedAt
        self.isSent = isSent
        self.uid = uid
        self.remaining = remaining
        self.isDone = isDone
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.isDone)
        writer.plain(5, self.remaining)
        writer.plain(4, self.uid)
        writer.plain(3, self.isSent)
        writer.plain(2, self.arrivedAt)
        writer.plain(1, self.isSecondPass)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.isSecondPass = try reader.plain(1)
        self.arrivedAt = try reader.plain(2)
        self.isSent = try reader.plain(3)
        self.uid = try reader.plain(4)
        self.remaining = try reader.plain(5)
        self.isDone = try reader.plain(6)
    }
}

/// An email whose import was begun. The record outlives a crash or a change of coordinator.
package struct BegunMail: Hashable, Sendable, ProtoMessage {
    package var uidValidity: UInt32
    package var uid: UInt32
    package var attempts: UInt32

    package init(
        uidValidity: UInt32 = 0,
        uid: UInt32 = 0,
        attempts: UInt32 = 0
    ) {
        self.uidValidity = uidValidity
        self.uid = uid
        self.attempts = attempts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.attempts)
        writer.plain(2, self.uid)
        writer.plain(1, self.uidValidity)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.uidValidity = try reader.plain(1)
        self.uid = try reader.plain(2)
        self.attempts = try reader.plain(3)
    }
}

/// An OAuth provider, with the part that never leaves the nodes.
package struct EmailProviderRecord: Hashable, Sendable, ProtoMessage {
    package var definition: EmailProvider
    /// The OAuth client secret, encrypted with a key that the nodes hold. Empty if there is none.
    package var secret: [UInt8]

    package init(
        _ definition: EmailProvider,
        secret: [UInt8] = []
    ) {
        self.definition = definition
        self.secret = secret
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.secret)
        writer.plain(1, self.definition)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.definition = try reader.plain(1)
        self.secret = try reader.plain(2)
    }
}

/// The provider of single sign-on, with the part that never leaves the nodes. There is at most one.
package struct IdentityProviderRecord: Hashable, Sendable, ProtoMessage {
    package var definition: IdentityProvider
    /// The client secret, encrypted with a key that the nodes hold.
    package var secret: [UInt8]
    /// The last time at which the secret was replaced, which the audit log shows. Ignored in a command.
    package var secretUpdatedAt: Timestamp

    package init(
        _ definition: IdentityProvider,
        secret: [UInt8] = [],
        secretUpdatedAt: Timestamp = .zero
    ) {
        self.definition = definition
        self.secret = secret
        self.secretUpdatedAt = secretUpdatedAt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.secretUpdatedAt)
        writer.plain(2, self.secret)
        writer.plain(1, self.definition)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.definition = try reader.plain(1)
        self.secret = try reader.plain(2)
        self.secretUpdatedAt = try reader.plain(3)
    }
}

/// The configuration of the continuous backup, as set by an admin.
package struct BackupPlan: Hashable, Sendable, ProtoMessage {
    package var target: StorageTarget
    /// The S3 secret and the backup's key, encrypted with a key that the nodes hold. Empty if unused.
    package var secret: [UInt8]
    package var key: [UInt8]
    /// How far back a restore can reach.
    package var keep: TimeSpan
    /// The time at which the backup was first created, as recorded in its manifest.
    package var begunAt: Timestamp
    /// The time at which an admin last requested the backup. Every Raft group must write a copy of its
    /// data after this time.
    package var requestedAt: Timestamp
    /// Backup objects written before this time may be damaged. New copies do not reuse them, and test
    /// restores do not read them.
    package var trustedFrom: Timestamp
    /// The session token of temporary S3 credentials, encrypted like `secret`.
    package var sessionToken: [UInt8]

    package init(
        target: StorageTarget,
        secret: [UInt8] = [],
        key: [UInt8] = [],
        keep: TimeSpan,
        begunAt: Timestamp,
        requestedAt: Timestamp,
        trustedFrom: Timestamp,
        sessionToken: [UInt8] = []
    ) {
        self.target = target
        self.secret = secret
        self.key = key
        self.keep = keep
        self.begunAt = begunAt
        self.requestedAt = requestedAt
        self.trustedFrom = trustedFrom
        self.sessionToken = sessionToken
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(8, self.sessionToken)
        writer.plain(7, self.trustedFrom)
        writer.plain(6, self.requestedAt)
        writer.plain(5, self.begunAt)
        writer.plain(4, self.keep)
        writer.plain(3, self.key)
        writer.plain(2, self.secret)
        writer.plain(1, self.target)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.target = try reader.plain(1)
        self.secret = try reader.plain(2)
        self.key = try reader.plain(3)
        self.keep = try reader.plain(4)
        self.begunAt = try reader.plain(5)
        self.requestedAt = try reader.plain(6)
        self.trustedFrom = try reader.plain(7)
        self.sessionToken = try reader.plain(8)
    }
}

/// The configuration and health of the cluster's backup. The backup's progress changes every few
/// seconds, so it is kept in the backup storage instead of here.
package struct BackupRecord: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var plan: BackupPlan
        internal var problems: [BackupProblem]
        internal var drillRequestedAt: Timestamp
        internal var drill: BackupDrill
        internal var verifiedAt: Timestamp

        internal init(
            plan: BackupPlan,
            problems: [BackupProblem] = [],
            drillRequestedAt: Timestamp = .zero,
            drill: BackupDrill = BackupDrill(),
            verifiedAt: Timestamp = .zero
        ) {
            self.plan = plan
            self.problems = problems
            self.drillRequestedAt = drillRequestedAt
            self.drill = drill
            self.verifiedAt = verifiedAt
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(5, self.verifiedAt)
            writer.plain(4, self.drill)
            writer.plain(3, self.drillRequestedAt)
            writer.repeated(2, self.problems)
            writer.plain(1, self.plan)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.plan = try reader.plain(1)
            self.problems = try reader.repeated(2)
            self.drillRequestedAt = try reader.plain(3)
            self.drill = try reader.plain(4)
            self.verifiedAt = try reader.plain(5)
        }
    }

    var box: Box<Fields>

    package var plan: BackupPlan {
        get { box.value.plan }
        _modify { Box.makeUnique(&box); yield &box.value.plan }
    }
    /// The errors that nodes report when writing the backup, sorted by node ID.
    package var problems: [BackupProblem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }
    package var drillRequestedAt: Timestamp {
        get { box.value.drillRequestedAt }
        _modify { Box.makeUnique(&box); yield &box.value.drillRequestedAt }
    }
    package var drill: BackupDrill {
        get { box.value.drill }
        _modify { Box.makeUnique(&box); yield &box.value.drill }
    }
    /// The time of the last successful test restore.
    package var verifiedAt: Timestamp {
        get { box.value.verifiedAt }
        _modify { Box.makeUnique(&box); yield &box.value.verifiedAt }
    }

    package init(
        plan: BackupPlan,
        problems: [BackupProblem] = [],
        drillRequestedAt: Timestamp = .zero,
        drill: BackupDrill = BackupDrill(),
        verifiedAt: Timestamp = .zero
    ) {
        box = Box(Fields(plan: plan, problems: problems, drillRequestedAt: drillRequestedAt, drill: drill, verifiedAt: verifiedAt))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The bucket that keeps older attachments and original emails. The row is never removed, because
/// the shards may name objects in it.
package struct StorageRecord: Hashable, Sendable, ProtoMessage {
    package var target: StorageTarget
    /// The S3 secret and session token, encrypted with a key that the nodes hold. Empty if unused.
    package var secret: [UInt8]
    package var sessionToken: [UInt8]
    /// The age at which a file moves to the bucket.
    package var moveAfter: TimeSpan
    /// False once an admin has stopped the move. Objects are still read and deleted then.
    package var isMoving: Bool

    package init(
        target: StorageTarget,
        secret: [UInt8] = [],
        sessionToken: [UInt8] = [],
        moveAfter: TimeSpan,
        isMoving: Bool = false
    ) {
        self.target = target
        self.secret = secret
        self.sessionToken = sessionToken
        self.moveAfter = moveAfter
        self.isMoving = isMoving
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.isMoving)
        writer.plain(4, self.moveAfter)
        writer.plain(3, self.sessionToken)
        writer.plain(2, self.secret)
        writer.plain(1, self.target)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.target = try reader.plain(1)
        self.secret = try reader.plain(2)
        self.sessionToken = try reader.plain(3)
        self.moveAfter = try reader.plain(4)
        self.isMoving = try reader.plain(5)
    }
}

/// Records that the cluster was made from a backup, or from one disk of a former cluster.
package struct Restoration: Hashable, Sendable, ProtoMessage {
    /// The point in time that was restored. Changes from this time on may be missing.
    package var cut: Timestamp
    /// The time of the newest change in the restored data.
    package var latest: Timestamp
    package var isReadOnly: Bool
    package var openedAt: Timestamp?
    /// True if the admin chose to send the emails that were still unsent in the restored data.
    package var sendsWaiting: Bool

    package init(
        cut: Timestamp,
        latest: Timestamp,
        isReadOnly: Bool = false,
        openedAt: Timestamp? = nil,
        sendsWaiting: Bool = false
    ) {
        self.cut = cut
        self.latest = latest
        self.isReadOnly = isReadOnly
        self.openedAt = openedAt
        self.sendsWaiting = sendsWaiting
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.sendsWaiting)
        writer.optional(4, self.openedAt)
        writer.plain(3, self.isReadOnly)
        writer.plain(2, self.latest)
        writer.plain(1, self.cut)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cut = try reader.plain(1)
        self.latest = try reader.plain(2)
        self.isReadOnly = try reader.plain(3)
        self.openedAt = try reader.optional(4)
        self.sendsWaiting = try reader.plain(5)
    }
}

/// The progress of one person's email notifications. A new coordinator goes on from it.
package struct NotificationMark: Hashable, Sendable, ProtoMessage {
    package var user: UserID
    /// Events up to this time have been emailed, or the person has been at work since.
    package var through: Timestamp
    /// The time of the last attempt to send an email.
    package var attemptedAt: Timestamp?

    package init(
        user: UserID,
        through: Timestamp,
        attemptedAt: Timestamp? = nil
    ) {
        self.user = user
        self.through = through
        self.attemptedAt = attemptedAt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.attemptedAt)
        writer.plain(2, self.through)
        writer.plain(1, self.user)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.user = try reader.plain(1)
        self.through = try reader.plain(2)
        self.attemptedAt = try reader.optional(3)
    }
}

/// See `v1.Webhook` for the fields.
package struct WebhookRecord: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String
        internal var url: String
        internal var user: String
        internal var events: [String]
        internal var format: WebhookFormat
        internal var isPaused: Bool
        internal var secret: [UInt8]
        internal var secretRenewedAt: Timestamp
        internal var lastSkipped: String
        internal var progress: WebhookProgress
        internal var formerSecret: [UInt8]
        internal var headerName: String
        internal var headerValue: [UInt8]
        internal var serial: UInt64
        internal var headerUpdatedAt: Timestamp

        internal init(
            name: String = "",
            url: String = "",
            user: String = "",
            events: [String] = [],
            format: WebhookFormat = .json,
            isPaused: Bool = false,
            secret: [UInt8] = [],
            secretRenewedAt: Timestamp = .zero,
            lastSkipped: String = "",
            progress: WebhookProgress = WebhookProgress(),
            formerSecret: [UInt8] = [],
            headerName: String = "",
            headerValue: [UInt8] = [],
            serial: UInt64 = 0,
            headerUpdatedAt: Timestamp = .zero
        ) {
            self.name = name
            self.url = url
            self.user = user
            self.events = events
            self.format = format
            self.isPaused = isPaused
            self.secret = secret
            self.secretRenewedAt = secretRenewedAt
            self.lastSkipped = lastSkipped
            self.progress = progress
            self.formerSecret = formerSecret
            self.headerName = headerName
            self.headerValue = headerValue
            self.serial = serial
            self.headerUpdatedAt = headerUpdatedAt
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(155, self.serial)
            writer.plain(14, self.headerUpdatedAt)
            writer.plain(13, self.headerValue)
            writer.plain(12, self.headerName)
            writer.plain(11, self.formerSecret)
            writer.plain(10, self.progress)
            writer.plain(9, self.lastSkipped)
            writer.plain(8, self.secretRenewedAt)
            writer.plain(7, self.secret)
            writer.plain(6, self.isPaused)
            writer.plain(5, self.format)
            writer.repeated(4, self.events)
            writer.plain(3, self.user)
            writer.plain(2, self.url)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.url = try reader.plain(2)
            self.user = try reader.plain(3)
            self.events = try reader.repeated(4)
            self.format = try reader.plain(5)
            self.isPaused = try reader.plain(6)
            self.secret = try reader.plain(7)
            self.secretRenewedAt = try reader.plain(8)
            self.lastSkipped = try reader.plain(9)
            self.progress = try reader.plain(10)
            self.formerSecret = try reader.plain(11)
            self.headerName = try reader.plain(12)
            self.headerValue = try reader.plain(13)
            self.headerUpdatedAt = try reader.plain(14)
            self.serial = try reader.plain(155)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.url.hasSameBytes(as: right.url) else { return false }
            guard left.user.hasSameBytes(as: right.user) else { return false }
            guard left.events.hasSameBytes(as: right.events) else { return false }
            guard left.format == right.format else { return false }
            guard left.isPaused == right.isPaused else { return false }
            guard left.secret == right.secret else { return false }
            guard left.secretRenewedAt == right.secretRenewedAt else { return false }
            guard left.lastSkipped.hasSameBytes(as: right.lastSkipped) else { return false }
            guard left.progress == right.progress else { return false }
            guard left.formerSecret == right.formerSecret else { return false }
            guard left.headerName.hasSameBytes(as: right.headerName) else { return false }
            guard left.headerValue == right.headerValue else { return false }
            guard left.serial == right.serial else { return false }
            guard left.headerUpdatedAt == right.headerUpdatedAt else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    package var url: String {
        get { box.value.url }
        _modify { Box.makeUnique(&box); yield &box.value.url }
    }
    package var user: String {
        get { box.value.user }
        _modify { Box.makeUnique(&box); yield &box.value.user }
    }
    /// Unique, in the order of `WebhookEventType`.
    package var events: [String] {
        get { box.value.events }
        _modify { Box.makeUnique(&box); yield &box.value.events }
    }
    package var format: WebhookFormat {
        get { box.value.format }
        _modify { Box.makeUnique(&box); yield &box.value.format }
    }
    package var isPaused: Bool {
        get { box.value.isPaused }
        _modify { Box.makeUnique(&box); yield &box.value.isPaused }
    }
    /// Encrypted with a key that the nodes hold. A command replaces it only with `secret_renewed_at`.
    package var secret: [UInt8] {
        get { box.value.secret }
        _modify { Box.makeUnique(&box); yield &box.value.secret }
    }
    package var secretRenewedAt: Timestamp {
        get { box.value.secretRenewedAt }
        _modify { Box.makeUnique(&box); yield &box.value.secretRenewedAt }
    }
    package var lastSkipped: String {
        get { box.value.lastSkipped }
        _modify { Box.makeUnique(&box); yield &box.value.lastSkipped }
    }
    /// In a command, only a new webhook's counts.
    package var progress: WebhookProgress {
        get { box.value.progress }
        _modify { Box.makeUnique(&box); yield &box.value.progress }
    }
    /// The secret that was replaced at `secret_renewed_at`, encrypted. It signs for one more day.
    package var formerSecret: [UInt8] {
        get { box.value.formerSecret }
        _modify { Box.makeUnique(&box); yield &box.value.formerSecret }
    }
    package var headerName: String {
        get { box.value.headerName }
        _modify { Box.makeUnique(&box); yield &box.value.headerName }
    }
    /// Encrypted. A command without it keeps the stored one, if the name and the receiver stay.
    package var headerValue: [UInt8] {
        get { box.value.headerValue }
        _modify { Box.makeUnique(&box); yield &box.value.headerValue }
    }
    /// Identifies the webhook in the runs of triggers, also after a rename. Apply sets it.
    package var serial: UInt64 {
        get { box.value.serial }
        _modify { Box.makeUnique(&box); yield &box.value.serial }
    }
    package var headerUpdatedAt: Timestamp {
        get { box.value.headerUpdatedAt }
        _modify { Box.makeUnique(&box); yield &box.value.headerUpdatedAt }
    }

    package init(
        name: String = "",
        url: String = "",
        user: String = "",
        events: [String] = [],
        format: WebhookFormat = .json,
        isPaused: Bool = false,
        secret: [UInt8] = [],
        secretRenewedAt: Timestamp = .zero,
        lastSkipped: String = "",
        progress: WebhookProgress = WebhookProgress(),
        formerSecret: [UInt8] = [],
        headerName: String = "",
        headerValue: [UInt8] = [],
        serial: UInt64 = 0,
        headerUpdatedAt: Timestamp = .zero
    ) {
        box = Box(Fields(name: name, url: url, user: user, events: events, format: format, isPaused: isPaused, secret: secret, secretRenewedAt: secretRenewedAt, lastSkipped: lastSkipped, progress: progress, formerSecret: formerSecret, headerName: headerName, headerValue: headerValue, serial: serial, headerUpdatedAt: headerUpdatedAt))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The point from which a new coordinator goes on with a webhook.
package struct WebhookProgress: Hashable, Sendable, ProtoMessage {
    /// The cluster's incarnation, to whose feeds the positions belong.
    package var incarnation: UInt64
    /// For each shard, the last position of its feed that needs no more sending.
    package var positions: [UInt64]
    package var failing: [WebhookDelivery]
    /// Newest first.
    package var latest: [WebhookDelivery]
    /// The refused events that `positions` have passed, oldest first. A command has only the new ones.
    package var setAside: [WebhookDelivery]
    /// At most one for each shard.
    package var overtakes: [WebhookOvertake]
    /// Only in a command: the IDs of events that leave `set_aside`.
    package var settled: [String]

    package init(
        incarnation: UInt64 = 0,
        positions: [UInt64] = [],
        failing: [WebhookDelivery] = [],
        latest: [WebhookDelivery] = [],
        setAside: [WebhookDelivery] = [],
        overtakes: [WebhookOvertake] = [],
        settled: [String] = []
    ) {
        self.incarnation = incarnation
        self.positions = positions
        self.failing = failing
        self.latest = latest
        self.setAside = setAside
        self.overtakes = overtakes
        self.settled = settled
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(7, self.settled)
        writer.repeated(6, self.overtakes)
        writer.repeated(5, self.setAside)
        writer.repeated(4, self.latest)
        writer.repeated(3, self.failing)
        writer.repeated(2, self.positions)
        writer.plain(1, self.incarnation)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.incarnation = try reader.plain(1)
        self.positions = try reader.repeated(2)
        self.failing = try reader.repeated(3)
        self.latest = try reader.repeated(4)
        self.setAside = try reader.repeated(5)
        self.overtakes = try reader.repeated(6)
        self.settled = try reader.repeated(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.incarnation == right.incarnation else { return false }
        guard left.positions == right.positions else { return false }
        guard left.failing == right.failing else { return false }
        guard left.latest == right.latest else { return false }
        guard left.setAside == right.setAside else { return false }
        guard left.overtakes == right.overtakes else { return false }
        guard left.settled.hasSameBytes(as: right.settled) else { return false }
        return true
    }
}

/// Says that the events of others have overtaken those of one case or profile.
package struct WebhookOvertake: Hashable, Sendable, ProtoMessage {
    package var shard: Int
    /// The ID of the case or profile.
    package var subject: String
    /// Up to this position, only the subject's events still need sending.
    package var through: UInt64

    package init(
        shard: Int,
        subject: String = "",
        through: UInt64 = 0
    ) {
        self.shard = shard
        self.subject = subject
        self.through = through
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.through)
        writer.plain(2, self.subject)
        writer.plain(1, self.shard)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.shard = try reader.plain(1)
        self.subject = try reader.plain(2)
        self.through = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.shard == right.shard else { return false }
        guard left.subject.hasSameBytes(as: right.subject) else { return false }
        guard left.through == right.through else { return false }
        return true
    }
}
