import CaseAPI
import CaseModel
import Primitives

/// The system group's replicated state: the cluster's identity and members, the directory with its
/// permissions, and the archive runs.
///
/// It is deterministic and uses no clock, I/O, randomness or hash order. Replicas that apply the
/// same commands have equal states and write the same rows.
///
/// Invariants: a refused command changes only the time and the result stored under its idempotency
/// key. Reloading all rows gives an equal state. The time, directory version, map version and epoch
/// never decrease.
package struct SystemState: Sendable, Equatable {
    var meta = SystemMeta()
    /// The cluster's identity, or nil before bootstrap.
    package internal(set) var cluster: ClusterIdentity?
    package internal(set) var settings = ClusterSettings()
    package internal(set) var shardMap: [ShardPlacement] = []
    /// The most recent archive runs, oldest first. Holds at most `SystemLimits.nightsKept`.
    package internal(set) var archiveRuns: [NightRecord] = []
    package internal(set) var backup: BackupRecord?
    package internal(set) var storage: StorageRecord?
    package internal(set) var verification = Verification()
    /// Nil if the cluster was never restored.
    package internal(set) var restoration: Restoration?

    /// Nil until triggers have followed the feeds.
    var savedTriggerProgress: WebhookProgress?

    var tables = ItemTables()
    var memberTable = Table<NodeID, MemberRecord>()
    var presenceTable = Table<TextKey, PresenceRecord>()
    var markTable = Table<TextKey, NotificationMark>()
    var tokenTable = Table<TextKey, AccessToken>()
    var noticeTable = Table<TextKey, AssigneeNotice>()
    var endedSessionTable = Table<TextKey, EndedSessions>()
    /// Nil before the first rotation.
    var rotatedKey: TokenKey?
    var results = IdempotencyCache()
    /// The ids of removed users.
    var formerNames = Table<TextKey, UserID>()

    // The following indexes are derived from the tables. Only `store` and `erase` update them.
    private var queueByRecipient = Table<TextKey, QueueID>()
    private var userByContact = Table<TextKey, UserID>()
    /// Maps a staff member's email address to their id.
    private(set) var staffByEmail = Table<TextKey, UserID>()
    /// Maps each phone of an agent or supervisor to their id.
    private(set) var staffByPhone = Table<TextKey, UserID>()
    /// Maps a secret's hexadecimal hash to its token id.
    private var tokenByHash = Table<TextKey, String>()
    private var tokensByUser = Table<TextKey, [String]>()
    /// The sorted keys of each person's views. The shared ones are under the empty text.
    var viewsByPerson = Table<TextKey, [String]>()
    package internal(set) var articleTotals = ArticleTotals()
    /// How many tokens are sessions.
    private(set) var sessionCount = 0
    /// The number of users per role, indexed by the role's raw value.
    private var usersByRole = [Int](repeating: 0, count: 16)

    /// The rows that the current command has written or deleted so far. Empty between commands.
    var mutations: [SystemMutation] = []

    package init() {}

    /// Restores the state from all rows of a store, in any order.
    /// - Throws: if a row is invalid. The node must then stop.
    package init(records: [(SystemRecordKey, [UInt8])]) throws(ProtoDecodingError) {
        var seen: Set<SystemRecordKey> = []
        var shards: [ShardPlacement] = []
        for (key, value) in records {
            guard seen.insert(key).inserted else {
                throw ProtoDecodingError(
                    offset: 0,
                    reason: "two rows of kind \(key.kind) have one key"
                )
            }
            let record = try SystemRecord(key: key, value: value)
            if case .shard(let placement) = record {
                shards.append(placement)
            } else {
                store(record)
                mutations.removeAll(keepingCapacity: true)
            }
        }
        shardMap = shards.sorted { $0.shard < $1.shard }
        guard shardMap.count == Int(cluster?.shardCount ?? 0),
            shardMap.enumerated().allSatisfy({ $0.offset == Int($0.element.shard.rawValue) })
        else {
            throw ProtoDecodingError(
                offset: 0,
                reason: "the shard map does not list every shard once"
            )
        }
        mutations = []
    }

    // MARK: Rows

    /// Writes a record to the state and appends the write to `mutations`.
    mutating func store(_ record: SystemRecord) {
        switch record {
        case .meta(let meta): self.meta = meta
        case .cluster(let identity): cluster = identity
        case .member(let record): memberTable[record.member.id] = record
        case .shard(let placement): storeShard(placement)
        case .settings(let settings): self.settings = settings
        case .queue(let queue): storeQueue(queue)
        case .user(let entry): storeUser(entry)
        case .presence(let record): presenceTable[TextKey(record.user.rawValue)] = record
        case .notificationMark(let mark): markTable[TextKey(mark.user.rawValue)] = mark
        case .token(let token): storeToken(token)
        case .view(let view): setView(view, isPresent: true)
        case .article(let article): setArticle(article, isPresent: true)
        case .notice(let notice): noticeTable[TextKey(notice.user.rawValue)] = notice
        case .night(let night): storeNight(night)
        case .result(let result): results.insert(result)
        case .formerName(let id): formerNames[TextKey(id.rawValue)] = id
        case .backup(let record): backup = record
        case .storage(let record): storage = record
        case .restoration(let record): restoration = record
        case .tokenKey(let record): rotatedKey = record
        case .endedSessions(let row): endedSessionTable[TextKey("\(row.customer)")] = row
        case .verification(let record): verification = record
        case .triggerProgress(let progress): savedTriggerProgress = progress
        case .change, .articleVersion: break
        default: setRow(of: record.requiredItem, isPresent: true)
        }
        mutations.append(SystemMutation(key: record.key, value: record.encodedBytes))
    }

    /// Removes a record from the state and appends the deletion to `mutations`.
    mutating func erase(_ record: SystemRecord) {
        switch record {
        case .queue(let queue): eraseQueue(queue)
        case .user(let entry): eraseUser(entry)
        case .presence(let record): presenceTable[TextKey(record.user.rawValue)] = nil
        case .notificationMark(let mark): markTable[TextKey(mark.user.rawValue)] = nil
        case .token(let token): eraseToken(token)
        case .view(let view): setView(view, isPresent: false)
        case .article(let article): setArticle(article, isPresent: false)
        case .notice(let notice): noticeTable[TextKey(notice.user.rawValue)] = nil
        case .night(let night): archiveRuns.removeAll { $0.number == night.number }
        case .result(let result): results.remove(result.digest)
        case .formerName(let id): formerNames[TextKey(id.rawValue)] = nil
        case .backup: backup = nil
        case .endedSessions(let row): endedSessionTable[TextKey("\(row.customer)")] = nil
        case .verification: verification = Verification()
        case .member(let record): memberTable[record.member.id] = nil
        case .meta, .cluster, .restoration, .shard, .settings, .tokenKey, .change, .articleVersion,
            .triggerProgress, .storage:
            preconditionFailure("these rows are never erased")
        default: setRow(of: record.requiredItem, isPresent: false)
        }
        mutations.append(SystemMutation(key: record.key, value: nil))
    }

    private mutating func storeShard(_ placement: ShardPlacement) {
        let position = Int(placement.shard.rawValue)
        precondition(position <= shardMap.count, "shards are founded in order")
        if position < shardMap.count {
            shardMap[position] = placement
        } else {
            shardMap.append(placement)
        }
    }

    private mutating func storeNight(_ night: NightRecord) {
        let position = archiveRuns.firstIndex { $0.number >= night.number } ?? archiveRuns.count
        if position < archiveRuns.count, archiveRuns[position].number == night.number {
            archiveRuns[position] = night
        } else {
            archiveRuns.insert(night, at: position)
        }
    }

    private mutating func storeQueue(_ queue: WorkQueue) {
        let key = TextKey(queue.id.rawValue)
        for recipient in queueTable[key]?.recipients ?? [] {
            queueByRecipient[TextKey(recipient)] = nil
        }
        tables.queue[key] = queue
        for recipient in queue.recipients { queueByRecipient[TextKey(recipient)] = queue.id }
    }

    private mutating func eraseQueue(_ queue: WorkQueue) {
        for recipient in queue.recipients { queueByRecipient[TextKey(recipient)] = nil }
        tables.queue[TextKey(queue.id.rawValue)] = nil
    }

    private mutating func storeUser(_ entry: UserRecord) {
        let key = TextKey(entry.id.rawValue)
        if let old = userTable[key] { unindex(old) }
        tables.user[key] = entry
        usersByRole[Int(entry.role.rawValue)] += 1
        for contact in entry.contacts { userByContact[TextKey(contact)] = entry.id }
        for phone in entry.phones { staffByPhone[TextKey(phone)] = entry.id }
        if !entry.email.isEmpty { staffByEmail[TextKey(entry.email)] = entry.id }
    }

    private mutating func eraseUser(_ entry: UserRecord) {
        unindex(entry)
        tables.user[TextKey(entry.id.rawValue)] = nil
    }

    private mutating func unindex(_ entry: UserRecord) {
        usersByRole[Int(entry.role.rawValue)] -= 1
        assert(usersByRole[Int(entry.role.rawValue)] >= 0)
        for contact in entry.contacts { userByContact[TextKey(contact)] = nil }
        staffByEmail[TextKey(entry.email)] = nil
        for phone in entry.phones { staffByPhone[TextKey(phone)] = nil }
    }

    private mutating func storeToken(_ token: AccessToken) {
        let key = TextKey(token.id)
        if tokenTable[key] == nil {
            if token.kind == .session { sessionCount += 1 }
            let assignee = TextKey(token.user.rawValue)
            tokensByUser[assignee] = ((tokensByUser[assignee] ?? []) + [token.id]).sortedOnce
        }
        tokenTable[key] = token
        tokenByHash[TextKey("\(token.secretHash)")] = token.id
    }

    private mutating func eraseToken(_ token: AccessToken) {
        if token.kind == .session { sessionCount -= 1 }
        let assignee = TextKey(token.user.rawValue)
        let rest = (tokensByUser[assignee] ?? []).filter { TextKey($0) != TextKey(token.id) }
        tokensByUser[assignee] = rest.isEmpty ? nil : rest
        tokenByHash[TextKey("\(token.secretHash)")] = nil
        tokenTable[TextKey(token.id)] = nil
    }

    // MARK: Indexes

    /// Returns the queue that has exactly this normalized recipient address.
    func queueID(ofRecipient recipient: String) -> QueueID? {
        queueByRecipient[TextKey(recipient)]
    }

    /// Returns the queue for an email, call or chat to a normalized recipient. `billing+invoice-7@`
    /// falls back to `billing@` unless a queue has the exact address.
    func queueID(serving recipient: String) -> QueueID? {
        queueID(ofRecipient: recipient)
            ?? ContactURI.withoutTag(recipient).flatMap(queueID(ofRecipient:))
    }

    /// Returns the user who has this normalized email address or phone number.
    func userID(ofContact contact: String) -> UserID? {
        userByContact[TextKey(contact)]
    }

    /// Returns the token whose secret has this hash.
    package func token(ofHash hash: SHA256Digest) -> AccessToken? {
        tokenByHash[TextKey("\(hash)")].flatMap { tokenTable[TextKey($0)] }
    }

    /// Returns a user's tokens, including expired and revoked ones, sorted by id.
    package func tokens(of user: UserID) -> [AccessToken] {
        (tokensByUser[TextKey(user.rawValue)] ?? [])
            .compactMap { tokenTable[TextKey($0)] }
    }

    /// Returns the number of users with the role.
    func userCount(_ role: Role) -> Int { usersByRole[Int(role.rawValue)] }
}
