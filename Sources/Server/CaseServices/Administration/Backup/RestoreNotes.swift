import CaseDirectory
import CaseModel
import CaseStore
import Mail
import Primitives
import ReplicaStore
import Translations

/// The internal notes by which a case tells its agent what a restore has done to it.
package enum RestoreNotes {
    /// Returns nil if the case's raw email still has the file, from which it is then served.
    package static func lostFile(
        _ digest: [UInt8],
        of id: CaseID,
        in shard: ShardReader,
        _ state: SystemState
    ) throws(StoreError) -> ShardCommand? {
        guard let name = try shard.attachment(ofFile: digest, in: id)?.name else { return nil }
        let status = try shard.record(id)?.status
        let t = state.language(preferring: nil)
        let text = t(
            "The attachment \(name) is lost: it was damaged in the backup from which this case was restored."
        )
        // All nodes that restore must draw the same salt.
        let salt = SHA256Digest(authenticating: digest, key: state.cluster?.secret ?? []).bytes
        let (command, scope) = note(
            text,
            on: id,
            status,
            key: Hex.encode(digest),
            salt: salt,
            state
        )
        return .onCase(command, scope)
    }

    package static func text(of loss: CustomerAccess.Loss, _ state: SystemState) -> String {
        let t = state.language(preferring: nil)
        switch loss {
        case .customer(let contact):
            let warning = t(
                "This case was restored from a backup. Its customer was changed after the restored time, and either one may be wrong. So it has no customer now: set one before you reply. They will read only later messages."
            )
            return contact.isEmpty
                ? warning : warning + " " + t("The later customer was \(contact).")
        case .addresses(let addresses):
            let list = addresses.joined(separator: ", ")
            return t(
                "This case was restored from a backup. These addresses were removed from it after the restored time, and stay removed: \(list)"
            )
        }
    }

    static func readAgain(
        _ id: CaseID,
        _ status: CaseStatus?,
        formerly old: CaseID?,
        _ state: SystemState
    ) -> (CaseCommand, IdempotencyScope) {
        let t = state.language(preferring: nil)
        let warning = t(
            "This case may have been answered already. Its email was read again after a restore from a backup, and later replies and notes are missing here. Check the mailbox's Sent folder before you act."
        )
        let text = old.map { warning + " " + t("Its ID was \($0.description).") } ?? warning
        return note(
            text,
            on: id,
            status,
            key: old?.description ?? "",
            salt: ServiceContext.randomBytes(CaseLimits.saltBytes),
            state
        )
    }

    private static func note(
        _ text: String,
        on id: CaseID,
        _ status: CaseStatus?,
        key: String,
        salt: [UInt8],
        _ state: SystemState
    ) -> (CaseCommand, IdempotencyScope) {
        // An automatic message is the only note that a case takes after its end.
        let hasEnded = status == .closed || status == .archived
        let actor = Actor(
            id: UserID(StoreLimits.systemName),
            role: hasEnded ? .intake : .supervisor
        )
        var message = CaseMessage(text: text)
        message.from = StoreLimits.systemName
        return (
            CaseCommand(
                actor: actor,
                target: id,
                action: hasEnded ? .automaticReply(message) : .note(text),
                salt: Array(salt.prefix(CaseLimits.saltBytes))
            ),
            IdempotencyScope(
                user: actor.id,
                method: "restore",
                key: "\(id) \(state.cluster?.incarnation ?? 0) \(key)",
                requestHash: .zero
            )
        )
    }
}
