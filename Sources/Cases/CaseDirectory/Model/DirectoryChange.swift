import CaseModel
import Primitives

extension DirectoryChange {
    /// This change's hash, which the next change stores in `previous`. It equals the hash of the
    /// stored row, because a change always encodes to the same bytes.
    package var hash: SHA256Digest { SHA256Digest(hashing: encodedBytes) }

    /// The `previous` hash of the first change.
    static let root = SHA256Digest(hashing: [])

    /// Verifies the hash chain of `changes`. Returns the number of the first invalid change, or nil
    /// if the chain is intact. `count` and `head` are the newest change's number and hash, from
    /// `SystemState.lastChange`.
    package static func firstFault(
        in changes: [DirectoryChange],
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

extension DirectoryChange {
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
    package var content: (before: DirectoryContent?, after: DirectoryContent?) {
        get throws(ProtoDecodingError) {
            let key = SystemRecordKey(kind: subject.rawValue, key: name)
            func read(_ row: [UInt8]?) throws(ProtoDecodingError) -> DirectoryContent? {
                guard let row else { return nil }
                return DirectoryContent(try SystemRecord(key: key, value: row))
            }
            return (try read(before), try read(after))
        }
    }
}

/// A directory entry's content before or after a change.
package enum DirectoryContent: Sendable {
    case member(MemberRecord)
    case settings(ClusterSettings)
    case team(Team)
    case queue(WorkQueue)
    case principal(DirectoryEntry)
    case token(AccessToken)
    case reply(CannedReply)
    case mailbox(Mailbox)
    case provider(MailProvider)
    case backup(BackupPlan)
    case restoration(Restoration)

    fileprivate init?(_ record: SystemRecord) {
        switch record {
        case .member(let record): self = .member(record)
        case .settings(let settings): self = .settings(settings)
        case .team(let team): self = .team(team)
        case .queue(let queue): self = .queue(queue)
        case .principal(let entry): self = .principal(entry)
        case .token(let token): self = .token(token)
        case .reply(let reply): self = .reply(reply)
        case .mailbox(let mailbox): self = .mailbox(mailbox)
        case .provider(let provider): self = .provider(provider)
        case .backup(let record): self = .backup(record.plan)
        case .restoration(let record): self = .restoration(record)
        default: return nil
        }
    }
}

/// Identifies the record that a command changes, such as a team or queue, and holds its content
/// before the change.
struct ChangedRow {
    let subject: DirectoryChange.Subject
    let name: String
    let before: SystemRecord?
}

extension SystemState {
    /// Returns the row that a user's command changes. Nil for commands that are not audited, such
    /// as the frequent presence updates.
    func changedRow(by command: SystemCommand) -> ChangedRow? {
        func row(_ subject: DirectoryChange.Subject, _ name: String) -> ChangedRow {
            ChangedRow(subject: subject, name: name, before: record(of: subject, name))
        }
        switch command {
        case .setSettings: return row(.settings, "")
        case .putBackup, .stopBackup: return row(.backup, "")
        case .openCluster: return row(.restoration, "")
        case .putTeam(let team): return row(.team, team.id.rawValue)
        case .removeTeam(let id): return row(.team, id.rawValue)
        case .putQueue(let queue): return row(.queue, queue.id.rawValue)
        case .removeQueue(let id): return row(.queue, id.rawValue)
        case .putMailbox(let mailbox, _): return row(.mailbox, mailbox.address)
        case .removeMailbox(let address): return row(.mailbox, address)
        case .putProvider(let provider): return row(.provider, provider.name)
        case .putReply(let reply): return row(.reply, reply.name)
        case .putPrincipal(let entry): return row(.principal, entry.id.rawValue)
        case .removePrincipal(let id): return row(.principal, id.rawValue)
        case .issueToken(let token): return row(.token, token.id)
        case .revokeToken(let id): return row(.token, id)
        case .addMember(let member), .updateMember(let member):
            return row(.member, "\(member.id)")
        case .removeMember(let id), .replaceMember(let id, _), .drainMember(let id, _):
            return row(.member, "\(id)")
        default: return nil
        }
    }

    private func record(of subject: DirectoryChange.Subject, _ name: String) -> SystemRecord? {
        switch subject {
        case .settings: .settings(settings)
        case .team: team(TeamID(name)).map { .team($0) }
        case .queue: queue(QueueID(name)).map { .queue($0) }
        case .principal: principal(PrincipalID(name)).map { .principal($0) }
        case .token: token(name).map { .token($0) }
        // Remove all secrets, even encrypted ones, because the audit trail is kept after a
        // mailbox's credentials are deleted.
        case .mailbox:
            mailbox(name).map { .mailbox(Self.without(\.smtpSecret, Self.without(\.secret, $0))) }
        case .provider: providerTable[TextKey(name)].map { .provider(Self.without(\.secret, $0)) }
        case .backup:
            backup.map {
                .backup(BackupRecord(plan: Self.without(\.key, Self.without(\.secret, $0.plan))))
            }
        case .restoration: restoration.map { .restoration($0) }
        case .reply: replyTable[TextKey(name)].map { .reply($0) }
        case .member: UInt64(name).flatMap { member(NodeID($0)) }.map { .member($0) }
        }
    }

    /// Appends an entry to the directory's audit log if the command modified the row.
    mutating func recordChange(of row: ChangedRow, _ stamped: StampedSystemCommand, role: Role) {
        guard let by = stamped.by else { return }
        let after = record(of: row.subject, row.name)
        guard row.before?.encodedBytes != after?.encodedBytes else { return }
        // Keep customer data out of the audit trail. Check the directory entry both before and
        // after the change, because the change may turn a customer into staff or the reverse.
        let sides = [row.before, after].map { side in side.flatMap { isOfCustomer($0) ? nil : $0 } }
        let isStaffs = sides.contains { $0 != nil }
        let change = DirectoryChange(
            number: meta.changes + 1,
            at: meta.now,
            by: by,
            role: role,
            origin: stamped.origin,
            subject: row.subject,
            name: isStaffs ? row.name : "",
            isRemoval: after == nil,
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

    private static func without<Value>(
        _ secret: WritableKeyPath<Value, [UInt8]>,
        _ value: Value
    ) -> Value {
        var value = value
        value[keyPath: secret] = []
        return value
    }

    private func isOfCustomer(_ record: SystemRecord) -> Bool {
        switch record {
        case .principal(let entry): entry.role == .requester
        case .token(let token): token.role == .requester
        default: false
        }
    }
}
