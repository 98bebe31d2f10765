// Written by Protocol/generate from casecluster/node/system_command.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

/// A system command with its timestamp and caller.
package struct StampedSystemCommand: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var at: Timestamp
        internal var by: UserID?
        internal var origin: String
        internal var scope: IdempotencyScope?
        internal var condition: SystemCondition?
        internal var command: SystemCommand

        internal init(
            at: Timestamp,
            by: UserID? = nil,
            origin: String = "",
            scope: IdempotencyScope? = nil,
            condition: SystemCondition? = nil,
            command: SystemCommand
        ) {
            self.at = at
            self.by = by
            self.origin = origin
            self.scope = scope
            self.condition = condition
            self.command = command
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(6, self.command)
            writer.optional(5, self.condition)
            writer.optional(4, self.scope)
            writer.plain(3, self.origin)
            writer.optional(2, self.by)
            writer.plain(1, self.at)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.at = try reader.plain(1)
            self.by = try reader.optional(2)
            self.origin = try reader.plain(3)
            self.scope = try reader.optional(4)
            self.condition = try reader.optional(5)
            self.command = try reader.plain(6)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.at == right.at else { return false }
            guard left.by == right.by else { return false }
            guard left.origin.hasSameBytes(as: right.origin) else { return false }
            guard left.scope == right.scope else { return false }
            guard left.condition == right.condition else { return false }
            guard left.command == right.command else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The timestamp assigned by the system group's leader. If it is earlier than the group's last
    /// timestamp, it is raised to that value when applied.
    package var at: Timestamp {
        get { box.value.at }
        _modify { Box.makeUnique(&box); yield &box.value.at }
    }
    /// The caller. Nil for the cluster's internal commands (bootstrap, coordination, reports).
    package var by: UserID? {
        get { box.value.by }
        _modify { Box.makeUnique(&box); yield &box.value.by }
    }
    /// The caller's network address. Empty for the cluster's internal commands.
    package var origin: String {
        get { box.value.origin }
        _modify { Box.makeUnique(&box); yield &box.value.origin }
    }
    /// The idempotency key under which the result is stored. Nil if the command is safe to repeat
    /// without one.
    package var scope: IdempotencyScope? {
        get { box.value.scope }
        _modify { Box.makeUnique(&box); yield &box.value.scope }
    }
    /// A precondition that must hold when the command is applied.
    package var condition: SystemCondition? {
        get { box.value.condition }
        _modify { Box.makeUnique(&box); yield &box.value.condition }
    }
    package var command: SystemCommand {
        get { box.value.command }
        _modify { Box.makeUnique(&box); yield &box.value.command }
    }

    package init(
        at: Timestamp,
        by: UserID? = nil,
        origin: String = "",
        scope: IdempotencyScope? = nil,
        condition: SystemCondition? = nil,
        command: SystemCommand
    ) {
        box = Box(Fields(at: at, by: by, origin: origin, scope: scope, condition: condition, command: command))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// A command of the system group's log.
package enum SystemCommand: Hashable, Sendable, ProtoMessage {
    /// Bootstraps the cluster. Creates its identity, members, shard map, an admin, and a team and a
    /// queue named `default`.
    case initialize(ClusterFounding)
    /// Adds a node. This command alone assigns no replicas to it.
    case addMember(Member)
    /// Updates a member's addresses or software version.
    case updateMember(Member)
    /// Removes a member that holds no replica. Its ID is never reused.
    case removeMember(NodeID)
    /// Replaces a member that lost its disk or is being retired. A new node joins and takes over the
    /// replicas, and then the old member is removed.
    case replaceMember(NodeID, with: Member)
    /// Sets which nodes should be the Raft voters of each shard. Sent by the coordinator.
    case placeShards([ShardTarget], epoch: Epoch)
    /// A shard's leader reports its Raft configuration and that configuration's log index.
    case reportShard(shard: ShardID, voters: [NodeID], learners: [NodeID], configurationIndex: LogIndex)
    /// Changes settings atomically. An empty value restores the default.
    case setSettings([NamedValue])
    /// Adds, replaces or renames a `DirectoryItem`. Users, mailboxes and views have commands of
    /// their own.
    case putItem(SystemRecord, renameFrom: String)
    /// Removes a `DirectoryItem` that nothing refers to, except a user or a view.
    case removeItem(AuditEventRecord.Subject, String)
    /// Adds or replaces a user. If a previously removed user is added again, every shard
    /// is notified.
    case putUser(UserRecord)
    /// Removes a user and its tokens. Every shard is notified if the user could be assigned cases.
    case removeUser(UserID)
    /// Sets whether an agent accepts new cases.
    case setPresence(UserID, Presence)
    /// Issues a token for a user in the directory.
    case issueToken(NewToken)
    /// Revokes a token and the sessions that were started with it.
    case revokeToken(String)
    /// Starts a session in the web UI. If a one-time sign-in token was used, that token becomes
    /// invalid.
    case beginSession(NewToken)
    /// Ends the session with this ID. The user's other tokens stay valid.
    case endSession(UserID, String)
    /// A leader of the system group becomes the coordinator.
    case beginEpoch(Epoch)
    /// Increases the cluster's incarnation number after a restore from a backup, so that commands
    /// from all earlier coordinators are refused.
    case beginIncarnation(UInt64)
    /// The coordinator starts the archive run with this number. The run's cutoff time (`boundary`)
    /// must not be in the future.
    case planNight(number: UInt64, boundary: Timestamp, epoch: Epoch)
    /// The coordinator reports that a shard has archived the cases that were closed before the
    /// archive run's cutoff time.
    case nightShardDone(number: UInt64, shard: ShardID, epoch: Epoch)
    /// The coordinator reports that all shards have finished the archive run.
    case nightFinished(number: UInt64, epoch: Epoch)
    /// The coordinator reports that a shard now knows that a user was removed from the
    /// directory or added again.
    case noticeShardDone(user: UserID, generation: UInt64, shard: ShardID, epoch: Epoch)
    /// Switches to this format version, which all members must support.
    case raiseClusterVersion(ClusterVersion)
    /// Reports the highest cluster version that a member supports.
    case reportVersion(NodeID, known: ClusterVersion)
    /// Adds or replaces a mailbox, and adds the mailbox's address to its queue.
    case putMailbox(MailboxRecord, queue: QueueID)
    /// Stores a mailbox's renewed token, error or test result. Has no effect if the mailbox has
    /// changed since the node read it as `old`.
    case updateMailbox(old: MailboxRecord, new: MailboxRecord)
    /// Drains a node for maintenance, which moves leadership and clients away from it, or ends the
    /// drain. Only one node is drained at a time.
    case drainMember(NodeID, isDrained: Bool)
    /// Starts the continuous backup, or changes its configuration.
    case putBackup(BackupPlan)
    case stopBackup
    /// A node reports why it can't write to the backup. An empty reason clears the report.
    case reportBackup(BackupProblem)
    case requestDrill
    /// The coordinator reports the progress or result of a drill, which is a test restore of the
    /// backup.
    case reportDrill(BackupDrill)
    /// Turns restored data into the state of a new cluster. Email and timers stay paused until an
    /// admin opens that cluster. This command is applied offline and never goes through Raft.
    case restore(Restoration, clusterID: [UInt8], members: [Member], keepsTokens: Bool)
    case openCluster(sendsWaiting: Bool)
    /// Sets the object storage's bucket, or its credentials. Another bucket is refused while files move.
    case putStorage(StorageRecord)
    case stopStorage
    /// A node replaces the list of the problems that only it can see.
    case reportProblems(NodeID, [Problem])
    /// Asks the coordinator to repair damaged files and to compare the replicas now.
    case requestVerification
    /// Replaces the recorded damage of the checked replicas of one group.
    case reportDamage(group: UInt32, checked: [NodeID], damage: [ReplicaDamage])
    /// The coordinator has been through all groups.
    case finishVerification(VerificationRun)
    /// Moves a member's replicas to the others, and then removes it.
    case decommissionMember(NodeID)
    /// Lets a node join at a decommissioned member's address. A member that is still leaving stays,
    /// and its successor leaves instead.
    case readmitMember(NodeID)
    /// Adds the first account with its one-time sign-in token, and the company's settings.
    case setUp(FirstAccount)
    /// Extends a session that a one-time token started to the full lifetime from now.
    case renewSession(String)
    /// Replaces the token key with these 32 random bytes.
    case rotateTokenKey([UInt8])
    /// Ends one session of a customer, or all that have begun so far.
    case endCustomerSessions(SHA256Digest, only: CustomerSession?)
    /// Issues a one-time sign-in token to the person whom the identity provider has named, and links
    /// their account.
    case signInByProvider(ProviderAccount, NewToken)
    /// Makes single sign-on the staff's only way to a session, or optional again.
    case requireSingleSignOn(Bool, session: String)
    /// Raises a webhook's positions, replaces its failing events, and adds to those that are set
    /// aside and to its latest deliveries. Without positions it reports a test or a resent event.
    case advanceWebhook(String, WebhookProgress)
    /// Raises the positions up to which triggers have answered the feeds.
    case advanceTriggers(WebhookProgress)
    /// Moves a webhook past a failing event, or drops one that is set aside.
    case skipEvent(String, webhook: String)
    /// Adds, replaces or renames a saved view.
    case putView(ViewRecord, renameFrom: String)
    /// Removes the view with this person and name.
    case removeView(ViewRecord)
    case addQuestion(String, article: String)
    /// Writes into the audit log that an import from this source begins. It changes nothing else.
    case beginImport(String)
    case setPreferences(UserID, Preferences)
    /// The coordinator asks for the right to send a person one email. It is refused within
    /// `SystemLimits.notificationInterval` of the last one.
    case beginNotification(UserID)
    /// The coordinator raises a person's `NotificationMark.through`.
    case markNotified(UserID, through: Timestamp)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .initialize: 1
        case .addMember: 2
        case .updateMember: 3
        case .removeMember: 4
        case .replaceMember: 5
        case .placeShards: 6
        case .reportShard: 7
        case .setSettings: 8
        case .putItem: 9
        case .removeItem: 10
        case .putUser: 14
        case .removeUser: 15
        case .setPresence: 16
        case .issueToken: 17
        case .revokeToken: 18
        case .beginSession: 19
        case .endSession: 20
        case .beginEpoch: 21
        case .beginIncarnation: 22
        case .planNight: 23
        case .nightShardDone: 24
        case .nightFinished: 25
        case .noticeShardDone: 26
        case .raiseClusterVersion: 27
        case .reportVersion: 28
        case .putMailbox: 29
        case .updateMailbox: 31
        case .drainMember: 33
        case .putBackup: 34
        case .stopBackup: 35
        case .reportBackup: 36
        case .requestDrill: 37
        case .reportDrill: 38
        case .restore: 39
        case .openCluster: 40
        case .putStorage: 44
        case .stopStorage: 45
        case .reportProblems: 41
        case .requestVerification: 75
        case .reportDamage: 76
        case .finishVerification: 77
        case .decommissionMember: 42
        case .readmitMember: 43
        case .setUp: 50
        case .renewSession: 51
        case .rotateTokenKey: 52
        case .endCustomerSessions: 53
        case .signInByProvider: 60
        case .requireSingleSignOn: 61
        case .advanceWebhook: 102
        case .advanceTriggers: 155
        case .skipEvent: 103
        case .putView: 140
        case .removeView: 141
        case .addQuestion: 162
        case .beginImport: 170
        case .setPreferences: 240
        case .beginNotification: 241
        case .markNotified: 242
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .initialize(let value1):
            writer.put(1, value1)
        case .addMember(let value2):
            writer.put(2, value2)
        case .updateMember(let value3):
            writer.put(3, value3)
        case .removeMember(let value4):
            writer.put(4, value4)
        case .replaceMember(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .placeShards(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.repeated(1, value1)
            writer.nest(6, since: end)
        case .reportShard(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.plain(4, value4)
            writer.repeated(3, value3)
            writer.repeated(2, value2)
            writer.plain(1, value1)
            writer.nest(7, since: end)
        case .setSettings(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(8, since: end)
        case .putItem(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(9, since: end)
        case .removeItem(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(10, since: end)
        case .putUser(let value14):
            writer.put(14, value14)
        case .removeUser(let value15):
            writer.put(15, value15)
        case .setPresence(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .issueToken(let value17):
            writer.put(17, value17)
        case .revokeToken(let value18):
            writer.put(18, value18)
        case .beginSession(let value19):
            writer.put(19, value19)
        case .endSession(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(20, since: end)
        case .beginEpoch(let value21):
            writer.put(21, value21)
        case .beginIncarnation(let value22):
            writer.put(22, value22)
        case .planNight(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(23, since: end)
        case .nightShardDone(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(24, since: end)
        case .nightFinished(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(25, since: end)
        case .noticeShardDone(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(26, since: end)
        case .raiseClusterVersion(let value27):
            writer.put(27, value27)
        case .reportVersion(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(28, since: end)
        case .putMailbox(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(29, since: end)
        case .updateMailbox(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(31, since: end)
        case .drainMember(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(33, since: end)
        case .putBackup(let value34):
            writer.put(34, value34)
        case .stopBackup:
            let end = writer.count
            writer.nest(35, since: end)
        case .reportBackup(let value36):
            writer.put(36, value36)
        case .requestDrill:
            let end = writer.count
            writer.nest(37, since: end)
        case .reportDrill(let value38):
            writer.put(38, value38)
        case .restore(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.plain(4, value4)
            writer.repeated(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(39, since: end)
        case .openCluster(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(40, since: end)
        case .putStorage(let value44):
            writer.put(44, value44)
        case .stopStorage:
            let end = writer.count
            writer.nest(45, since: end)
        case .reportProblems(let value1, let value2):
            let end = writer.count
            writer.repeated(2, value2)
            writer.plain(1, value1)
            writer.nest(41, since: end)
        case .requestVerification:
            let end = writer.count
            writer.nest(75, since: end)
        case .reportDamage(let value1, let value2, let value3):
            let end = writer.count
            writer.repeated(3, value3)
            writer.repeated(2, value2)
            writer.plain(1, value1)
            writer.nest(76, since: end)
        case .finishVerification(let value77):
            writer.put(77, value77)
        case .decommissionMember(let value42):
            writer.put(42, value42)
        case .readmitMember(let value43):
            writer.put(43, value43)
        case .setUp(let value50):
            writer.put(50, value50)
        case .renewSession(let value51):
            writer.put(51, value51)
        case .rotateTokenKey(let value52):
            writer.put(52, value52)
        case .endCustomerSessions(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(53, since: end)
        case .signInByProvider(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(60, since: end)
        case .requireSingleSignOn(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(61, since: end)
        case .advanceWebhook(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(102, since: end)
        case .advanceTriggers(let value155):
            writer.put(155, value155)
        case .skipEvent(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(103, since: end)
        case .putView(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(140, since: end)
        case .removeView(let value141):
            writer.put(141, value141)
        case .addQuestion(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(162, since: end)
        case .beginImport(let value170):
            writer.put(170, value170)
        case .setPreferences(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(240, since: end)
        case .beginNotification(let value241):
            writer.put(241, value241)
        case .markNotified(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(242, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .initialize(try reader.take())
        case 2:
            self = .addMember(try reader.take())
        case 3:
            self = .updateMember(try reader.take())
        case 4:
            self = .removeMember(try reader.take())
        case 5:
            let outer = try reader.enter()
            self = .replaceMember(try reader.plain(1), with: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .placeShards(try reader.repeated(1), epoch: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .reportShard(shard: try reader.plain(1), voters: try reader.repeated(2), learners: try reader.repeated(3), configurationIndex: try reader.plain(4))
            try reader.leave(outer)
            try reader.advance()
        case 8:
            let outer = try reader.enter()
            self = .setSettings(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 9:
            let outer = try reader.enter()
            self = .putItem(try reader.plain(1), renameFrom: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 10:
            let outer = try reader.enter()
            self = .removeItem(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 14:
            self = .putUser(try reader.take())
        case 15:
            self = .removeUser(try reader.take())
        case 16:
            let outer = try reader.enter()
            self = .setPresence(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            self = .issueToken(try reader.take())
        case 18:
            self = .revokeToken(try reader.take())
        case 19:
            self = .beginSession(try reader.take())
        case 20:
            let outer = try reader.enter()
            self = .endSession(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 21:
            self = .beginEpoch(try reader.take())
        case 22:
            self = .beginIncarnation(try reader.take())
        case 23:
            let outer = try reader.enter()
            self = .planNight(number: try reader.plain(1), boundary: try reader.plain(2), epoch: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 24:
            let outer = try reader.enter()
            self = .nightShardDone(number: try reader.plain(1), shard: try reader.plain(2), epoch: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 25:
            let outer = try reader.enter()
            self = .nightFinished(number: try reader.plain(1), epoch: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 26:
            let outer = try reader.enter()
            self = .noticeShardDone(user: try reader.plain(1), generation: try reader.plain(2), shard: try reader.plain(3), epoch: try reader.plain(4))
            try reader.leave(outer)
            try reader.advance()
        case 27:
            self = .raiseClusterVersion(try reader.take())
        case 28:
            let outer = try reader.enter()
            self = .reportVersion(try reader.plain(1), known: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 29:
            let outer = try reader.enter()
            self = .putMailbox(try reader.plain(1), queue: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 31:
            let outer = try reader.enter()
            self = .updateMailbox(old: try reader.plain(1), new: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 33:
            let outer = try reader.enter()
            self = .drainMember(try reader.plain(1), isDrained: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 34:
            self = .putBackup(try reader.take())
        case 35:
            let outer = try reader.enter()
            self = .stopBackup
            try reader.leave(outer)
            try reader.advance()
        case 36:
            self = .reportBackup(try reader.take())
        case 37:
            let outer = try reader.enter()
            self = .requestDrill
            try reader.leave(outer)
            try reader.advance()
        case 38:
            self = .reportDrill(try reader.take())
        case 39:
            let outer = try reader.enter()
            self = .restore(try reader.plain(1), clusterID: try reader.plain(2), members: try reader.repeated(3), keepsTokens: try reader.plain(4))
            try reader.leave(outer)
            try reader.advance()
        case 40:
            let outer = try reader.enter()
            self = .openCluster(sendsWaiting: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 44:
            self = .putStorage(try reader.take())
        case 45:
            let outer = try reader.enter()
            self = .stopStorage
            try reader.leave(outer)
            try reader.advance()
        case 41:
            let outer = try reader.enter()
            self = .reportProblems(try reader.plain(1), try reader.repeated(2))
            try reader.leave(outer)
            try reader.advance()
        case 75:
            let outer = try reader.enter()
            self = .requestVerification
            try reader.leave(outer)
            try reader.advance()
        case 76:
            let outer = try reader.enter()
            self = .reportDamage(group: try reader.plain(1), checked: try reader.repeated(2), damage: try reader.repeated(3))
            try reader.leave(outer)
            try reader.advance()
        case 77:
            self = .finishVerification(try reader.take())
        case 42:
            self = .decommissionMember(try reader.take())
        case 43:
            self = .readmitMember(try reader.take())
        case 50:
            self = .setUp(try reader.take())
        case 51:
            self = .renewSession(try reader.take())
        case 52:
            self = .rotateTokenKey(try reader.take())
        case 53:
            let outer = try reader.enter()
            self = .endCustomerSessions(try reader.plain(1), only: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 60:
            let outer = try reader.enter()
            self = .signInByProvider(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 61:
            let outer = try reader.enter()
            self = .requireSingleSignOn(try reader.plain(1), session: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 102:
            let outer = try reader.enter()
            self = .advanceWebhook(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 155:
            self = .advanceTriggers(try reader.take())
        case 103:
            let outer = try reader.enter()
            self = .skipEvent(try reader.plain(1), webhook: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 140:
            let outer = try reader.enter()
            self = .putView(try reader.plain(1), renameFrom: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 141:
            self = .removeView(try reader.take())
        case 162:
            let outer = try reader.enter()
            self = .addQuestion(try reader.plain(1), article: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 170:
            self = .beginImport(try reader.take())
        case 240:
            let outer = try reader.enter()
            self = .setPreferences(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 241:
            self = .beginNotification(try reader.take())
        case 242:
            let outer = try reader.enter()
            self = .markNotified(try reader.plain(1), through: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.initialize(let left1), .initialize(let right1)): return left1 == right1
        case (.addMember(let left2), .addMember(let right2)): return left2 == right2
        case (.updateMember(let left3), .updateMember(let right3)): return left3 == right3
        case (.removeMember(let left4), .removeMember(let right4)): return left4 == right4
        case (.replaceMember(let left1, let left2), .replaceMember(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.placeShards(let left1, let left2), .placeShards(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.reportShard(let left1, let left2, let left3, let left4), .reportShard(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4
        case (.setSettings(let left1), .setSettings(let right1)): return left1 == right1
        case (.putItem(let left1, let left2), .putItem(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.removeItem(let left1, let left2), .removeItem(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.putUser(let left14), .putUser(let right14)): return left14 == right14
        case (.removeUser(let left15), .removeUser(let right15)): return left15 == right15
        case (.setPresence(let left1, let left2), .setPresence(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.issueToken(let left17), .issueToken(let right17)): return left17 == right17
        case (.revokeToken(let left18), .revokeToken(let right18)): return left18.hasSameBytes(as: right18)
        case (.beginSession(let left19), .beginSession(let right19)): return left19 == right19
        case (.endSession(let left1, let left2), .endSession(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.beginEpoch(let left21), .beginEpoch(let right21)): return left21 == right21
        case (.beginIncarnation(let left22), .beginIncarnation(let right22)): return left22 == right22
        case (.planNight(let left1, let left2, let left3), .planNight(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.nightShardDone(let left1, let left2, let left3), .nightShardDone(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.nightFinished(let left1, let left2), .nightFinished(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.noticeShardDone(let left1, let left2, let left3, let left4), .noticeShardDone(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4
        case (.raiseClusterVersion(let left27), .raiseClusterVersion(let right27)): return left27 == right27
        case (.reportVersion(let left1, let left2), .reportVersion(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.putMailbox(let left1, let left2), .putMailbox(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.updateMailbox(let left1, let left2), .updateMailbox(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.drainMember(let left1, let left2), .drainMember(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.putBackup(let left34), .putBackup(let right34)): return left34 == right34
        case (.reportBackup(let left36), .reportBackup(let right36)): return left36 == right36
        case (.reportDrill(let left38), .reportDrill(let right38)): return left38 == right38
        case (.restore(let left1, let left2, let left3, let left4), .restore(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4 == right4
        case (.openCluster(let left1), .openCluster(let right1)): return left1 == right1
        case (.putStorage(let left44), .putStorage(let right44)): return left44 == right44
        case (.reportProblems(let left1, let left2), .reportProblems(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.reportDamage(let left1, let left2, let left3), .reportDamage(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.finishVerification(let left77), .finishVerification(let right77)): return left77 == right77
        case (.decommissionMember(let left42), .decommissionMember(let right42)): return left42 == right42
        case (.readmitMember(let left43), .readmitMember(let right43)): return left43 == right43
        case (.setUp(let left50), .setUp(let right50)): return left50 == right50
        case (.renewSession(let left51), .renewSession(let right51)): return left51.hasSameBytes(as: right51)
        case (.rotateTokenKey(let left52), .rotateTokenKey(let right52)): return left52 == right52
        case (.endCustomerSessions(let left1, let left2), .endCustomerSessions(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.signInByProvider(let left1, let left2), .signInByProvider(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.requireSingleSignOn(let left1, let left2), .requireSingleSignOn(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.advanceWebhook(let left1, let left2), .advanceWebhook(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.advanceTriggers(let left155), .advanceTriggers(let right155)): return left155 == right155
        case (.skipEvent(let left1, let left2), .skipEvent(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.putView(let left1, let left2), .putView(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.removeView(let left141), .removeView(let right141)): return left141 == right141
        case (.addQuestion(let left1, let left2), .addQuestion(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.beginImport(let left170), .beginImport(let right170)): return left170.hasSameBytes(as: right170)
        case (.setPreferences(let left1, let left2), .setPreferences(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.beginNotification(let left241), .beginNotification(let right241)): return left241 == right241
        case (.markNotified(let left1, let left2), .markNotified(let right1, let right2)): return left1 == right1 && left2 == right2
        default: return true
        }
    }
}

/// A precondition for a change of the directory; the change is refused if it does not hold.
package enum SystemCondition: Hashable, Sendable, ProtoMessage {
    /// There is no entry of that name yet.
    case isNew
    /// The directory has not changed since the caller read this version.
    case directoryVersion(UInt64)
    /// Requires that an entry with this name was removed and has not been added again. Used when
    /// restoring the entry.
    case wasRemoved
    /// These settings still have the values that the caller read.
    case settings(SettingValues)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .isNew: 1
        case .directoryVersion: 2
        case .wasRemoved: 3
        case .settings: 4
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .isNew:
            let end = writer.count
            writer.nest(1, since: end)
        case .directoryVersion(let value2):
            writer.put(2, value2)
        case .wasRemoved:
            let end = writer.count
            writer.nest(3, since: end)
        case .settings(let value4):
            writer.put(4, value4)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .isNew
            try reader.leave(outer)
            try reader.advance()
        case 2:
            self = .directoryVersion(try reader.take())
        case 3:
            let outer = try reader.enter()
            self = .wasRemoved
            try reader.leave(outer)
            try reader.advance()
        case 4:
            self = .settings(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// The bootstrap parameters of a cluster. This is the first command in the system group's log.
package struct ClusterFounding: Hashable, Sendable, ProtoMessage {
    /// 16 random bytes.
    package var clusterID: [UInt8]
    /// 32 random bytes.
    package var secret: [UInt8]
    /// The number of shards, in 1...1024. It can never change.
    package var shardCount: UInt32
    /// 1 for a new cluster, higher for a cluster restored from a backup.
    package var incarnation: UInt64
    /// The initial nodes. At least one is required.
    package var members: [Member]
    /// The first admin's name in the directory.
    package var admin: UserID
    /// The first admin's token; its user must be `admin`.
    package var adminToken: NewToken

    package init(
        clusterID: [UInt8] = [],
        secret: [UInt8] = [],
        shardCount: UInt32 = shardCountDefault,
        incarnation: UInt64 = 1,
        members: [Member] = [],
        admin: UserID = UserID("admin"),
        adminToken: NewToken
    ) {
        self.clusterID = clusterID
        self.secret = secret
        self.shardCount = shardCount
        self.incarnation = incarnation
        self.members = members
        self.admin = admin
        self.adminToken = adminToken
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.adminToken)
        writer.plain(6, self.admin)
        writer.repeated(5, self.members)
        writer.plain(4, self.incarnation)
        writer.plain(3, self.shardCount)
        writer.plain(2, self.secret)
        writer.plain(1, self.clusterID)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.clusterID = try reader.plain(1)
        self.secret = try reader.plain(2)
        self.shardCount = try reader.plain(3)
        self.incarnation = try reader.plain(4)
        self.members = try reader.repeated(5)
        self.admin = try reader.plain(6)
        self.adminToken = try reader.plain(7)
    }
}

/// The first account of a cluster, from the setup link.
package struct FirstAccount: Hashable, Sendable, ProtoMessage {
    /// The account. It joins the default queue's team.
    package var account: UserRecord
    package var token: NewToken
    package var settings: [NamedValue]
    /// The display name for the default queue and its team, where they have none.
    package var queueTitle: String

    package init(
        account: UserRecord,
        token: NewToken,
        settings: [NamedValue] = [],
        queueTitle: String = ""
    ) {
        self.account = account
        self.token = token
        self.settings = settings
        self.queueTitle = queueTitle
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.queueTitle)
        writer.repeated(3, self.settings)
        writer.plain(2, self.token)
        writer.plain(1, self.account)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.account = try reader.plain(1)
        self.token = try reader.plain(2)
        self.settings = try reader.repeated(3)
        self.queueTitle = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.account == right.account else { return false }
        guard left.token == right.token else { return false }
        guard left.settings == right.settings else { return false }
        guard left.queueTitle.hasSameBytes(as: right.queueTitle) else { return false }
        return true
    }
}

/// An account at the identity provider, from a verified ID token.
package struct ProviderAccount: Hashable, Sendable, ProtoMessage {
    package var issuer: String
    package var clientID: String
    /// The claim `sub`. Never empty.
    package var subject: String
    /// Empty if the provider sent no address.
    package var email: String

    package init(
        issuer: String = "",
        clientID: String = "",
        subject: String = "",
        email: String = ""
    ) {
        self.issuer = issuer
        self.clientID = clientID
        self.subject = subject
        self.email = email
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.email)
        writer.plain(3, self.subject)
        writer.plain(2, self.clientID)
        writer.plain(1, self.issuer)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.issuer = try reader.plain(1)
        self.clientID = try reader.plain(2)
        self.subject = try reader.plain(3)
        self.email = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.issuer.hasSameBytes(as: right.issuer) else { return false }
        guard left.clientID.hasSameBytes(as: right.clientID) else { return false }
        guard left.subject.hasSameBytes(as: right.subject) else { return false }
        guard left.email.hasSameBytes(as: right.email) else { return false }
        return true
    }
}

/// The target placement of one shard's voters.
package struct ShardTarget: Hashable, Sendable, ProtoMessage {
    package var shard: ShardID
    /// The intended voters, with the preferred leader first.
    package var nodes: [NodeID]

    package init(
        shard: ShardID,
        nodes: [NodeID] = []
    ) {
        self.shard = shard
        self.nodes = nodes
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.nodes)
        writer.plain(1, self.shard)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.shard = try reader.plain(1)
        self.nodes = try reader.repeated(2)
    }
}

/// A request to issue a token. The secret itself never enters the replicated state.
package struct NewToken: Hashable, Sendable, ProtoMessage {
    /// The ID used to list and revoke the token.
    package var id: String
    /// SHA-256 of the secret.
    package var secretHash: SHA256Digest
    /// The token's user; must be in the directory.
    package var user: UserID
    /// The expiry time. Nil if the token never expires.
    package var expiresAt: Timestamp?
    package var kind: TokenKind
    /// For a session, the ID of the token that started it.
    package var begunWith: String
    package var name: String

    package init(
        id: String = "",
        secretHash: SHA256Digest,
        user: UserID,
        expiresAt: Timestamp? = nil,
        kind: TokenKind = .access,
        begunWith: String = "",
        name: String = ""
    ) {
        self.id = id
        self.secretHash = secretHash
        self.user = user
        self.expiresAt = expiresAt
        self.kind = kind
        self.begunWith = begunWith
        self.name = name
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.name)
        writer.plain(6, self.begunWith)
        writer.plain(5, self.kind)
        writer.optional(4, self.expiresAt)
        writer.plain(3, self.user)
        writer.plain(2, self.secretHash)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.secretHash = try reader.plain(2)
        self.user = try reader.plain(3)
        self.expiresAt = try reader.optional(4)
        self.kind = try reader.plain(5)
        self.begunWith = try reader.plain(6)
        self.name = try reader.plain(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id.hasSameBytes(as: right.id) else { return false }
        guard left.secretHash == right.secretHash else { return false }
        guard left.user == right.user else { return false }
        guard left.expiresAt == right.expiresAt else { return false }
        guard left.kind == right.kind else { return false }
        guard left.begunWith.hasSameBytes(as: right.begunWith) else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        return true
    }
}

/// A change of the parts of a `UserRecord` that its person may change. Nil keeps a value.
package struct Preferences: Hashable, Sendable, ProtoMessage {
    package var title: String?
    package var signature: String?
    package var language: String?
    package var hasEmailNotifications: Bool?

    package init(
        title: String? = nil,
        signature: String? = nil,
        language: String? = nil,
        hasEmailNotifications: Bool? = nil
    ) {
        self.title = title
        self.signature = signature
        self.language = language
        self.hasEmailNotifications = hasEmailNotifications
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(4, self.hasEmailNotifications)
        writer.optional(3, self.language)
        writer.optional(2, self.signature)
        writer.optional(1, self.title)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.title = try reader.optional(1)
        self.signature = try reader.optional(2)
        self.language = try reader.optional(3)
        self.hasEmailNotifications = try reader.optional(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.signature.hasSameBytes(as: right.signature) else { return false }
        guard left.language.hasSameBytes(as: right.language) else { return false }
        guard left.hasEmailNotifications == right.hasEmailNotifications else { return false }
        return true
    }
}
