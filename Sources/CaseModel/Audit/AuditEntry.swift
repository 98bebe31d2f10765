import ClusterPrimitives

extension SaltedActor {
    package init(_ command: CaseCommand) {
        self.init(salt: command.salt, id: command.actor.id, origin: command.actor.origin)
    }

    /// The name for the audit entry: staff, programs and channels have their own, a customer a salted digest.
    package func name(as role: Role) -> PrincipalID {
        guard role == .requester else { return id }
        var writer = ByteWriter(reserving: 64)
        writer.write(salt)
        writer.write(id.rawValue)
        let digest = SHA256Digest(hashing: writer.bytes).bytes.prefix(Self.digestBytes)
        return PrincipalID("customer:" + Hex.encode(digest))
    }

    /// Bytes of a customer's digest: nobody finds two customers with the same.
    private static let digestBytes = 16
}

extension AuditEntry {
    /// The status before; nil for a creation.
    package var from: CaseStatus? { version == 1 ? nil : before?.status ?? after.status }
    /// The status after.
    package var to: CaseStatus { after.status }
}

extension CaseOutline {
    /// The outline for a head: without the requester.
    init(_ record: borrowing CaseRecord) {
        self.init(
            status: record.status,
            owner: record.owner,
            ownerRole: record.ownerRole,
            ownershipVersion: record.ownershipVersion,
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
            needsHelpSince: record.needsHelpSince
        )
    }
}
