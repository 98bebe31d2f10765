import CaseBackup
import CaseDirectory
import Foundation
import HTTP2Server
import HTTP2Transport
import Synchronization

/// The node's own part of the rescue file, and the file's place.
package struct RescueStorage: Sendable {
    let ownPart: @Sendable () throws -> RescueFile
    let save: @Sendable ([UInt8]) throws -> Void

    package init(
        ownPart: @escaping @Sendable () throws -> RescueFile,
        save: @escaping @Sendable ([UInt8]) throws -> Void
    ) {
        (self.ownPart, self.save) = (ownPart, save)
    }
}

/// Keeps this node's rescue file up to date, and checks copies of it.
final class RescueFileWriter: Sendable {
    private let accounts: MailAccounts
    private let storage: RescueStorage
    private let saving = Mutex(())

    init(accounts: MailAccounts, storage: RescueStorage) {
        (self.accounts, self.storage) = (accounts, storage)
    }

    func open(_ plan: BackupPlan) async throws -> RescueFile.Backup {
        try await RescueFile.Backup(
            plan.target,
            secret: accounts.open(plan.secret),
            sessionToken: accounts.open(plan.sessionToken),
            key: accounts.open(plan.key)
        )
    }

    /// Writes the file, if there is a backup or a cluster secret.
    @discardableResult func refresh() async throws -> RescueFile {
        var file = try storage.ownPart()
        let context = accounts.context
        let plan = context.system.machine.state.backup?.plan
        if let plan { file.backup = try await open(plan) }
        file.secretKeys = context.secretKeys.all.keys.map { Data($0) }
        guard file.backup != nil || file.clusterSecret != nil else { return file }
        try saving.withLock { _ in
            if plan == context.system.machine.state.backup?.plan {
                try storage.save(file.encoded())
            }
        }
        return file
    }

    func check(_ content: String) async throws {
        var copy: RescueFile
        do { copy = try RescueFile(Array(content.utf8)) } catch {
            throw WireError.invalid("content", "\(error)")
        }
        do { _ = try copy.certificateAuthority() } catch { copy.authorityKey = nil }
        try await accounts.fetchKeys()
        let lacking = try await copy.lacks(of: refresh())
        guard lacking.isEmpty else {
            throw WireError.invalid(
                "content",
                "lacks the present \(lacking.joined(separator: ", ")): copy rescue.json from the data directory of node \(accounts.context.node) again"
            )
        }
    }
}

extension RescueFile {
    /// Returns the authority, if the file has one. Throws if it is damaged.
    package func certificateAuthority() throws -> CertificateAuthority? {
        guard let authorityKey else { return nil }
        do {
            let found = try CertificateAuthority(
                certificatePEM: Array((authority ?? "").utf8),
                keyPEM: Array(authorityKey.utf8)
            )
            try found.verify()
            return found
        } catch {
            throw BackupError(
                "is damaged: authority and authority_key are not a certificate and its key"
            )
        }
    }
}
