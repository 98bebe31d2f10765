import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import Foundation
import Glibc
import Primitives
import ShardRuntime

/// Issues a new admin token when the last one is lost. Access to a node's disk counts as proof of
/// owning the cluster.
///
/// No admin can call the API, so recovery has two steps. First, `prepare` writes a token file to
/// the data directory of a stopped node. Second, the node registers that token with the cluster at
/// start-up. The file keeps a temporary name until the token is registered, so the node retries
/// after an interrupted start.
package enum AdminTokenRecovery {
    /// Writes a new admin token to a temporary file in a node's data directory.
    /// - Returns: the token's final path. The node moves the file there at its next start.
    /// - Throws: if `path` is not a node's data directory, or is in use.
    package static func prepare(dataDirectory path: String) throws -> String {
        let directory = try DataDirectory.existing(at: path)
        defer { directory.release() }
        let secret = TokenSecret.make()
        let prepared = directory.newAdminTokenPath
        try DataDirectory.writeDurably(Array((secret.text + "\n").utf8), to: prepared, mode: 0o600)
        // Give the token file the same owner as the identity file, so that the node can read it
        // even if root ran this command.
        var owner = stat()
        guard stat(path + "/identity", &owner) == 0,
            chown(prepared, owner.st_uid, owner.st_gid) == 0
        else {
            throw DataDirectoryError.io(path: prepared, reason: String(cString: strerror(errno)))
        }
        return directory.adminTokenPath
    }

    /// Registers the token that `prepare` wrote, if there is one, and waits until the cluster
    /// accepts it.
    static func finish(_ parts: NodeAssembly, _ system: GroupRoute<SystemMachine>) async {
        let directory = parts.directory
        guard access(directory.newAdminTokenPath, F_OK) == 0 else { return }
        do {
            let text = try String(contentsOfFile: directory.newAdminTokenPath, encoding: .utf8)
            let secret = TokenSecret(text: text.trimmingCharacters(in: .whitespacesAndNewlines))
            let origin = "the disk of node \(directory.nodeID)"
            let admin = try await Registration.proposeAsAdmin(to: system, origin: origin) { admin in
                .issueToken(
                    NewToken(
                        id: secret.derivedID,
                        secretHash: secret.hash,
                        user: admin,
                        kind: .node
                    )
                )
            }
            guard rename(directory.newAdminTokenPath, directory.adminTokenPath) == 0 else {
                let reason = String(cString: strerror(errno))
                throw DataDirectoryError.io(path: directory.adminTokenPath, reason: reason)
            }
            parts.logger.notice(
                "wrote a new admin token to a file with mode 0600",
                metadata: ["file": "\(directory.adminTokenPath)", "admin": "\(admin)"]
            )
        } catch is CancellationError {
            // The node is stopping. It will try to register the token again at its next start.
        } catch {
            parts.logger.error(
                "failed to register the new admin token",
                metadata: ["file": "\(directory.newAdminTokenPath)", "reason": "\(error)"]
            )
        }
    }
}
