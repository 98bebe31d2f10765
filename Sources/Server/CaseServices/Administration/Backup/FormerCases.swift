import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import Primitives
import ShardRuntime

/// Connects the cases that a restore has undone with the emails that are read again. The facts are
/// claims, each kind under a channel of its own.
package enum FormerCases: String {
    /// From an email to the case that it had reached.
    case reached = "former"
    /// The same, if that case was erased.
    case erased
    /// From an undone case's ID to the case that stands for it now.
    case successor

    fileprivate var channel: UserID { UserID(IdempotencyScope.channelPrefix + rawValue) }

    /// Returns the commands with which a restore records that the contact with this claim's digest
    /// had reached a case.
    package static func commands(
        for digest: [UInt8],
        in id: CaseID,
        isErased: Bool
    ) -> [ShardCommand] {
        let (key, channel) = (
            ShardCommand.digest(ofName: Hex.encode(digest)), (isErased ? erased : reached).channel
        )
        return [
            .claim(key: key, channel: channel, contentHash: .zero),
            .recordClaim(key: key, channel: channel, caseID: id),
        ]
    }
}

extension ServiceContext {
    /// Returns the key for facts about an email or an ID, and the shard of that email's own claim.
    private func place(of name: String) -> (key: String, GroupRoute<ShardMachine>) {
        let email = UserID(IdempotencyScope.channelPrefix + IncomingContact.Way.email.rawValue)
        let scope = IdempotencyScope(
            user: email,
            method: IntakeMethods.submit.path,
            key: name,
            requestHash: .zero
        )
        return (
            Hex.encode(Claim.digest(key: ShardCommand.digest(ofName: name), channel: email).bytes),
            shard(of: scope)
        )
    }

    /// `name` is a Message-ID, or for `.successor` a case's ID.
    func find(_ kind: FormerCases, of name: String) async throws -> CaseID? {
        guard system.machine.version.state.restoration != nil else { return nil }
        let (key, shard) = place(of: name)
        return try await query(ReadClaim(key: key, channel: kind.channel), of: shard)
    }

    /// Records a fact. The first one for a name stays.
    func record(_ id: CaseID, as kind: FormerCases, of name: String) async throws {
        let (key, shard) = place(of: name)
        _ = try await propose(
            .claim(key: key, channel: kind.channel, contentHash: .zero),
            to: shard
        ).refusalAsError.get()
        _ = try await propose(.recordClaim(key: key, channel: kind.channel, caseID: id), to: shard)
            .refusalAsError.get()
    }

    /// Whether the restore has undone the creation of this case.
    func isUndone(_ id: CaseID) async throws -> Bool {
        guard let shard = shard(of: id) else { return false }
        return try await query(ReadRecord(id), of: shard) == nil
    }
}

extension IntakeJob {
    /// Takes an email that the former cluster may have had. Its case gets a note, so that nobody
    /// answers or refunds twice.
    mutating func runAfterRestore(_ restoration: Restoration) async throws -> SubmitResponse {
        guard try await context.find(.erased, of: contact.externalKey) == nil else {
            throw WireError.invalid(
                "email",
                "was read again after a restore, and its case is erased"
            )
        }
        let reached = try await context.find(.reached, of: contact.externalKey)
        let response = try await runForAllQueues()
        guard let id = CaseID(response.idText), let shard = context.shard(of: id) else {
            return response
        }
        let answered = contact.references.compactMap { OutboundMessageID(messageID: $0) }.last {
            $0.isGenuine(secret: secret)
        }
        var old = reached ?? answered?.caseID
        if let named = old, try await !context.isUndone(named) { old = nil }
        // A duplicate in a new case comes from an attempt that was interrupted before its note.
        let isNew = !response.duplicate || id.madeAt > restoration.latest
        guard isNew && (isReread || reached != nil || old != nil) else { return response }
        if let old { try await context.record(id, as: .successor, of: "\(old)") }
        let (command, scope) = RestoreNotes.readAgain(
            id,
            response.status,
            formerly: old,
            context.system.machine.state
        )
        // Only a case in the Trash refuses the note.
        _ = try await context.propose(.onCase(command, scope), to: shard)
        return response
    }
}
