import BinaryCoding
import Primitives

extension SaltedActor {
    package init(_ command: CaseCommand) {
        self.init(salt: command.salt, id: command.actor.id, origin: command.actor.origin)
    }

    /// The actor's name in the audit entry. Customers appear as a salted digest; staff, programs
    /// and channels use their ID.
    package func name(as role: Role) -> UserID {
        guard role == .requester else { return id }
        var writer = ByteWriter(reserving: 64)
        writer.write(salt)
        writer.write(id.rawValue)
        let digest = SHA256Digest(hashing: writer.bytes).bytes.prefix(Self.digestBytes)
        return UserID("customer:" + Hex.encode(digest))
    }

    /// The length of the hash that replaces a customer's ID in audit entries. It is long enough to
    /// rule out collisions in practice.
    private static let digestBytes = 16
}

extension AuditEntry {
    /// The status before the change, or nil for the entry that created the case.
    package var from: CaseStatus? { version == 1 ? nil : before?.status ?? after.status }
    /// The status after the change.
    package var to: CaseStatus { after.status }
}

extension CaseOutline {
    /// Summarizes a case for an audit entry. The summary omits the requester.
    package init(_ record: borrowing CaseRecord) {
        self.init(
            status: record.status,
            assignee: record.assignee,
            assigneeRole: record.assigneeRole,
            assignmentVersion: record.assignmentVersion,
            queue: record.queue,
            team: record.team,
            isWithdrawn: record.isWithdrawn,
            priority: record.priority,
            queuedAt: record.queuedAt,
            returnedFrom: record.returnedFrom,
            isRinging: record.isRinging,
            escalationTarget: record.escalation?.target,
            alsoFor: record.alsoFor,
            movedBy: record.moved?.by,
            alertedSince: record.alertedSince,
            isLiveChat: record.isLiveChat,
            ringsUntil: record.ringsUntil
        )
        isInCall = record.isInCall
        isExternalChat = record.isExternalChat
        isUnverified = record.isUnverified
    }
}
