import CaseFeatures
import CaseModel
import ClusterPrimitives
import CoordinatorCore
import Foundation
import Glibc
import ReplicaDriver
import ShardRuntime

/// A new admin token where the last one is lost: whoever owns a node's disk owns the cluster.
///
/// In two steps, since nobody can be asked while all admins are locked out. The command leaves the token in the data
/// directory of a node that is stopped; when the node starts, it has the cluster take the token, as any other change of the
/// directory. Until then the file has a name of its own, so that a start that is cut short takes it up again.
package enum AdminTokenRecovery {
    /// How long a node waits before it asks the cluster again, in milliseconds.
    private static let pauseMilliseconds: Int64 = 500

    /// Leaves a new token in a node's data directory.
    /// - Returns: the file that it is in, as soon as the node has started.
    /// - Throws: where the directory is no node's, or is in use.
    package static func prepare(dataDirectory path: String) throws -> String {
        let directory = try DataDirectory.existing(at: path)
        defer { directory.release() }
        let secret = TokenSecret.make()
        let prepared = directory.newAdminTokenPath
        try DataDirectory.writeDurably(Array((secret.text + "\n").utf8), to: prepared, mode: 0o600)
        // Run by root, it makes a file that the node has to read.
        var owner = stat()
        guard stat(path + "/identity", &owner) == 0,
            chown(prepared, owner.st_uid, owner.st_gid) == 0
        else {
            throw DataDirectoryError.io(path: prepared, reason: String(cString: strerror(errno)))
        }
        return directory.adminTokenPath
    }

    /// Has the cluster take a token that was left for it. Returns when it has, or there is none.
    static func finish(_ parts: NodeAssembly, _ system: GroupRoute<SystemMachine>) async {
        let directory = parts.directory
        guard access(directory.newAdminTokenPath, F_OK) == 0 else { return }
        do {
            let text = try String(contentsOfFile: directory.newAdminTokenPath, encoding: .utf8)
            let secret = TokenSecret(text: text.trimmingCharacters(in: .whitespacesAndNewlines))
            let admin = try await issue(secret, to: system, by: directory.nodeID)
            guard rename(directory.newAdminTokenPath, directory.adminTokenPath) == 0 else {
                let reason = String(cString: strerror(errno))
                throw DataDirectoryError.io(path: directory.adminTokenPath, reason: reason)
            }
            parts.logger.notice(
                "there is a new admin token, in a file of mode 0600",
                metadata: ["file": "\(directory.adminTokenPath)", "admin": "\(admin)"]
            )
        } catch is CancellationError {
            // The node stops: its next start goes on.
        } catch {
            parts.logger.error(
                "the new admin token can't be taken",
                metadata: ["file": "\(directory.newAdminTokenPath)", "reason": "\(error)"]
            )
        }
    }

    /// - Returns: whose it is. The directory's evidence names them, and the node's disk as the place that it came from.
    private static func issue(
        _ secret: TokenSecret,
        to system: GroupRoute<SystemMachine>,
        by node: NodeID
    ) async throws -> PrincipalID {
        while true {
            // There always is one: the last admin can't be removed.
            let admins = system.machine.state.principals.filter { $0.role == .admin }.map(\.id)
            if let admin = admins.first(where: { $0 == ClusterBootstrap.admin }) ?? admins.first {
                let token = NewToken(
                    id: secret.derivedID,
                    secretHash: secret.hash,
                    principal: admin,
                    kind: .node
                )
                let command = StampedSystemCommand(
                    at: .zero,
                    by: admin,
                    origin: "the disk of node \(node)",
                    command: .issueToken(token)
                )
                let outcome = await withCheckedContinuation {
                    (waiter: CheckedContinuation<Result<SystemResult, ReplicaFailure>, Never>) in
                    system.propose(command) { waiter.resume(returning: $0) }
                }
                switch outcome {
                case .success(.accepted): return admin
                case .success(.refused(let refusal)): throw refusal
                case .failure: break  // Sent again, it is the same token.
                }
            }
            // Until the node leads the system group: nothing tells of that from outside.
            try await Task.sleep(for: .milliseconds(pauseMilliseconds))
        }
    }
}
