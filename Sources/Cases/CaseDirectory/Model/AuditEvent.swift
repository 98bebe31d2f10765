import CaseModel
import Primitives

extension AuditEventRecord {
    /// This change's hash, which the next change stores in `previous`. It equals the hash of the
    /// stored row, because a change always encodes to the same bytes.
    package var hash: SHA256Digest { SHA256Digest(hashing: encodedBytes) }

    /// The `previous` hash of the first change.
    static let root = SHA256Digest(hashing: [])

    /// Verifies the hash chain of `changes`. Returns the number of the first invalid change, or nil
    /// if the chain is intact. `count` and `head` are the newest change's number and hash, from
    /// `SystemState.lastChange`.
    package static func firstBroken(
        in changes: [AuditEventRecord],
        count: UInt64,
        head: SHA256Digest
    ) -> UInt64? {
        let first = count - min(count, UInt64(SystemLimits.changesKept)) + 1
        var previous = first == 1 ? root : changes.first?.previous ?? root
        for (number, change) in zip(first..., changes) {
            guard change.number == number, change.previous == previous else { return number }
            previous = change.hash
        }
        let next = first + UInt64(changes.count)
        guard next == count + 1 else { return next }
        return previous == head ? nil : count
    }
}

extension AuditEventRecord {
    /// The `RecordKind` of the stored rows that hold directory changes.
    package static let recordKind = RecordKind.change.rawValue
    package static func recordKey(_ number: UInt64) -> String {
        SystemRecord.changeKey(number).key
    }

    /// Decodes a change from a stored row's value.
    package init(record value: [UInt8]) throws(ProtoDecodingError) {
        guard case .change(let change) = try SystemRecord(decoding: value) else {
            throw ProtoDecodingError(offset: 0, reason: "the row is no change of the directory")
        }
        self = change
    }

    /// The decoded entry before and after the change.
    package var content: (before: SystemRecord?, after: SystemRecord?) {
        get throws(ProtoDecodingError) {
            func read(_ row: [UInt8]?) throws(ProtoDecodingError) -> SystemRecord? {
                guard let row else { return nil }
                return try SystemRecord(decoding: row)
            }
            return (try read(before), try read(after))
        }
    }
}

extension SystemRecord {
    /// The row as the audit log keeps it.
    fileprivate var withoutSecrets: SystemRecord {
        switch self {
        case .settings(let settings): return .settings(settings.withoutSecrets)
        case .backup(var backup):
            backup.plan.secret = []
            backup.plan.key = []
            backup.plan.sessionToken = []
            return .backup(backup)
        case .storage(var storage):
            (storage.secret, storage.sessionToken) = ([], [])
            return .storage(storage)
        default: return item?.withoutSecrets.record ?? self
        }
    }
}

/// A row whose changes are audited, such as a team or queue.
struct AuditedRow {
    let subject: AuditEventRecord.Subject
    let name: String
    /// Nil if there is no such row. It has its secrets, so that a replaced one counts as a change.
    let record: SystemRecord?
}

extension SystemState {
    /// False for the cluster's own commands, for all of a customer's, and for a person's own
    /// preferences. The audit log drops its oldest entries, so these could erase what an admin did.
    func isAudited(_ stamped: StampedSystemCommand) -> Bool {
        guard let by = stamped.by, user(by)?.role != .requester else { return false }
        guard case .setPreferences(let id, _) = stamped.command else { return true }
        return TextKey(id.rawValue) != TextKey(by.rawValue)
    }

    /// Returns the row that a user's command changes, as it is now. Nil for commands that are not
    /// audited, such as the frequent presence updates.
    func auditedRow(of command: SystemCommand) -> AuditedRow? {
        func row(ofToken id: String) -> AuditedRow {
            AuditedRow(subject: .token, name: id, record: token(id).map { .token($0) })
        }
        func row(ofMember id: NodeID) -> AuditedRow {
            AuditedRow(subject: .member, name: "\(id)", record: member(id).map { .member($0) })
        }
        switch command {
        case .setSettings:
            return AuditedRow(subject: .settings, name: "", record: .settings(settings))
        case .putBackup, .stopBackup:
            let record = backup.map { SystemRecord.backup(BackupRecord(plan: $0.plan)) }
            return AuditedRow(subject: .backup, name: "", record: record)
        case .putStorage, .stopStorage:
            return AuditedRow(subject: .storage, name: "", record: storage.map { .storage($0) })
        case .openCluster:
            let record = restoration.map(SystemRecord.restoration)
            return AuditedRow(subject: .restoration, name: "", record: record)
        case .beginImport(let source):
            return AuditedRow(subject: .importRun, name: source, record: nil)
        case .rotateTokenKey:
            let record = TokenKey(rotations: rotatedKey?.rotations ?? 0)
            return AuditedRow(subject: .tokenKey, name: "", record: .tokenKey(record))
        case .addQuestion(_, let name):
            return AuditedRow(subject: .article, name: name, record: article(name)?.record)
        case .skipEvent(_, let name):
            return AuditedRow(subject: .webhook, name: name, record: webhook(name)?.record)
        case .setPreferences(let id, _):
            return AuditedRow(subject: .user, name: id.rawValue, record: user(id)?.record)
        case .signInByProvider(_, let token):
            let id = token.user
            return AuditedRow(subject: .user, name: id.rawValue, record: user(id)?.record)
        case .requireSingleSignOn: return auditedRow(of: .removeIdentityProvider)
        case .putView(let view, let oldName): return auditedRow(of: view, renaming: oldName)
        case .removeView(let view): return auditedRow(of: view, renaming: "")
        case .issueToken(let token): return row(ofToken: token.id)
        case .revokeToken(let id): return row(ofToken: id)
        case .addMember(let member), .updateMember(let member): return row(ofMember: member.id)
        case .removeMember(let id), .replaceMember(let id, _), .drainMember(let id, _),
            .decommissionMember(let id), .readmitMember(let id):
            return row(ofMember: id)
        default:
            guard let (type, name) = command.target else { return nil }
            // A renamed item has its former name before the command, and its new name afterwards.
            var found: (any DirectoryItem)? = item(type, named: name)
            if found == nil { found = item(type, named: command.oldName) }
            return AuditedRow(
                subject: type.directoryKind.subject,
                name: name,
                record: found?.record
            )
        }
    }

    /// Appends an entry to the directory's audit log if the command modified the row.
    mutating func recordChange(of row: AuditedRow, _ stamped: StampedSystemCommand, role: Role) {
        guard let by = stamped.by else { return }
        let after = auditedRow(of: stamped.command)?.record
        let hasRow = row.subject != .importRun
        guard !hasRow || row.record?.encodedBytes != after?.encodedBytes else { return }
        // Keep customer data out of the audit trail. Check the directory entry both before and
        // after the change, because the change may turn a customer into staff or the reverse.
        let sides = [row.record, after].map { side in
            side.flatMap { isOfCustomer($0) ? nil : $0.withoutSecrets }
        }
        let shown = sides[1] ?? sides[0]
        let change = AuditEventRecord(
            number: meta.changes + 1,
            at: meta.now,
            by: by,
            role: role,
            origin: stamped.origin,
            subject: row.subject,
            name: hasRow ? shown.map { $0.item?.name ?? row.name } ?? "" : row.name,
            isRemoval: hasRow && after == nil,
            before: sides[0]?.encodedBytes,
            after: sides[1]?.encodedBytes,
            previous: meta.lastChange
        )
        store(.change(change))
        meta.changes = change.number
        meta.lastChange = change.hash
        guard change.number > SystemLimits.changesKept else { return }
        let oldest = change.number - UInt64(SystemLimits.changesKept)
        mutations.append(SystemMutation(key: SystemRecord.changeKey(oldest), value: nil))
    }

    private func isOfCustomer(_ record: SystemRecord) -> Bool {
        switch record {
        case .user(let entry): entry.role == .requester
        case .token(let token): token.role == .requester
        case .blockedSender(let sender): !sender.isDomain
        default: false
        }
    }
}
