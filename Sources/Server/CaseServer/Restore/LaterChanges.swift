import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import CaseStore
import Primitives
import ReplicaStore

/// The facts from after the restored time that the new cluster must still respect.
struct LaterChanges {
    /// The latest directory. Nil if it has not changed, or is damaged.
    private var directory: SystemState?
    private var isDirectoryLost = false
    /// The contacts that came later, by the shard of their key.
    private(set) var claims: [GroupID: [(digest: [UInt8], caseID: CaseID)]] = [:]
    /// The people who could open the cases that were changed later, by shard.
    private(set) var access: [GroupID: [(caseID: CaseID, access: CustomerAccess)]] = [:]
    /// The erasures of the backup's lists, and those that the latest state shows.
    private(set) var erasures = ErasedCases()
    /// The objects in the bucket that the latest state names.
    private(set) var objects: [GroupID: [StoredObject]] = [:]
    /// The highest case number in the latest state.
    private(set) var lastNumber = CaseNumber.zero
    private(set) var damage: [String] = []

    init() {}

    /// Damage does not stop the restore, since it may be the reason for choosing an earlier time.
    /// It stops only if both the lists and the latest state are damaged, so that erasures are unknown.
    init(
        _ restorer: Restorer,
        shards: [GroupID],
        isLatest: Bool,
        trustsLists: Bool,
        _ progress: (String) -> Void
    ) throws {
        var lostList: Damage?
        do { erasures = try restorer.laterErasures() } catch let found as Damage where !trustsLists
        {
            lostList = found
            damage.append("\(found)")
        }
        do {
            try restorer.readLatest([.system]) { _, location in
                let machine = try SystemMachine(store: SystemStore(at: location))
                directory = machine.state
                try machine.close()
            }
        } catch let found as Damage {
            isDirectoryLost = true
            damage.append(
                "\(found). So later removals of staff and customers are unknown: check casectl agent list before you open the cluster. All customers' tokens and links have ended"
            )
        }
        do {
            try restorer.readLatest(isLatest && lostList == nil ? [] : shards) { group, location in
                guard let shard = group.shard else { return }
                progress("reading the later changes of \(group)")
                let store = try ShardStore(at: location, shard: shard, configuration: .forScans)
                lastNumber = max(lastNumber, store.state.lastNumber)
                claims[group] = try store.read { reader throws(StoreError) in
                    try reader.claims(since: restorer.time)
                }
                access[group] = try store.read { reader throws(StoreError) in
                    try reader.customerAccess(ofCasesChangedSince: restorer.time)
                }
                objects[group] = try store.read { reader throws(StoreError) in
                    var (all, page) = ([StoredObject](), try reader.objects(after: []))
                    while let last = page.last {
                        all += page
                        page = try reader.objects(after: last.name)
                    }
                    return all
                }
                if !trustsLists { try addErasures(of: store, since: restorer.time) }
                try store.close()
            }
        } catch let found as Damage {
            if let lostList {
                throw BackupError(
                    "\(lostList), and \(found). To accept that erased cases may come back, move the damaged list and its spare away"
                )
            }
            damage.append(
                "\(found). So an email that is read again may lack its old ID, or bring an erased case back. And a customer or visitor who later lost access to a case may have it again"
            )
        }
    }

    private mutating func addErasures(of store: ShardStore, since time: Timestamp) throws {
        let found = try store.read { reader throws(StoreError) in
            try ErasedCases(
                ids: reader.erasedCases(in: time...Timestamp.distantFuture),
                profiles: reader.erasedProfiles(in: time...Timestamp.distantFuture),
                redactions: reader.redactions(since: time)
            )
        }
        let listed = Set(erasures.redactions)
        erasures.ids = Set(erasures.ids + found.ids).sorted()
        erasures.profiles = Set(erasures.profiles + found.profiles).sorted()
        erasures.redactions += found.redactions.filter { !listed.contains($0) }
    }

    /// Returns the commands that remove customers, and end their tokens, once more.
    func commands(
        for restored: SystemState
    ) -> (removals: [SystemCommand], revocations: [SystemCommand]) {
        let later = directory ?? restored
        let customers = restored.users.filter { $0.role == .requester }.map(\.id)
        let tokens = customers.filter { later.user($0) != nil }.flatMap(restored.tokens(of:))
        let ended = tokens.filter {
            $0.revokedAt == nil
                && (isDirectoryLost || later.token($0.id).map { $0.revokedAt != nil } ?? true)
        }
        return (
            customers.filter { later.user($0) == nil }.map { .removeUser($0) },
            ended.map { .revokeToken($0.id) }
        )
    }

    /// Returns the commands that retire the keys, and end the chats, that were retired and ended
    /// later.
    func retirements(in restored: SystemState) -> [SystemCommand] {
        let later = directory ?? restored
        let key =
            isDirectoryLost ? ServiceContext.randomBytes(restored.tokenKey.count) : later.tokenKey
        var commands: [SystemCommand] = key == restored.tokenKey ? [] : [.rotateTokenKey(key)]
        for old in restored.widgets {
            let newest = later.widget(old.name)
            var widget = old
            widget.signingKey = newest?.signingKey ?? []
            widget.definition.keyCreatedAtMs = newest?.definition.keyCreatedAtMs ?? 0
            // A removed widget comes back, but as a new one.
            let wasRemoved = newest?.generation != old.generation
            if wasRemoved { commands.append(.remove(.widget, old.name)) }
            if wasRemoved || widget != old { commands.append(.put(widget)) }
        }
        // The objects are in the latest bucket. An earlier one, or its credentials, may be gone.
        if let storage = later.storage, storage != restored.storage {
            commands += [.stopStorage, .putStorage(storage)]
        }
        // An identity provider that was given up later must sign nobody in.
        if let old = restored.identityProvider?.definition,
            later.identityProvider?.isSame(issuer: old.issuer, clientID: old.clientID) != true
        {
            commands += [.requireSingleSignOn(false, session: ""), .removeIdentityProvider]
        }
        return commands
    }

    /// Returns the new entries of the customers whose account later lost an address or a number.
    func limitedCustomers(in restored: SystemState) -> [UserRecord] {
        restored.users.filter { $0.role == .requester }.compactMap { entry in
            directory?.user(entry.id).map(entry.limited).flatMap { $0 == entry ? nil : $0 }
        }
    }

    /// Returns the staff and programs that were removed later, and the new entries of those that
    /// lost a role, a team, the admin permission, their address or their link to the identity
    /// provider. See `UserRecord.mustBeRemoved` for the others that are removed.
    func staffChanges(
        in restored: SystemState
    ) -> (removed: [UserID], limited: [UserRecord]) {
        let later = directory ?? restored
        var (removed, limited): ([UserID], [UserRecord]) = ([], [])
        for entry in restored.users where entry.role != .requester {
            guard let newest = later.user(entry.id) else {
                removed.append(entry.id)
                continue
            }
            var rest = entry.limited(by: newest)
            rest.teams.removeAll { restored.team($0) == nil }
            if rest.mustBeRemoved(becauseOf: newest) {
                removed.append(entry.id)
            } else if rest != entry {
                limited.append(rest)
            }
        }
        return (removed, limited)
    }

    /// See `SystemState.undoneChanges`.
    func undoneChanges(in restored: SystemState) -> [String: [String]] {
        directory.map(restored.undoneChanges) ?? [:]
    }

    /// Returns the webhooks, paused, that later were removed, paused, or given another receiver or
    /// content. Either version may be the one that must get no more cases, so an admin decides. The
    /// webhooks of a user whom the restore removes are paused too.
    func webhooksToPause(in restored: SystemState) -> [WebhookRecord] {
        let removed = Set(staffChanges(in: restored).removed.map(\.rawValue))
        return restored.webhooks.compactMap { webhook in
            let later = isDirectoryLost ? nil : (directory ?? restored).webhook(webhook.name)
            guard !webhook.isPaused else { return nil }
            if let later, !later.isPaused, later.url == webhook.url, later.secret == webhook.secret,
                later.user == webhook.user, later.headerValue == webhook.headerValue,
                later.events == webhook.events, later.format == webhook.format,
                !removed.contains(webhook.user)
            {
                return nil
            }
            var paused = webhook
            paused.isPaused = true
            return paused
        }
    }
}

extension StoreConfiguration {
    /// Lets a read scan a whole table, in a store that no node serves.
    static var forScans: StoreConfiguration {
        var configuration = StoreConfiguration()
        configuration.readerAgeMax = configuration.snapshotAgeMax
        return configuration
    }
}
