import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import Primitives
import ShardRuntime

/// Records a node's present addresses, version and key in its cluster, and the settings that its
/// options give.
enum Registration {
    private static let retryDelay = Duration.milliseconds(500)

    /// Retries until the record is right, or the node stops. `publicKey` is nil without `--peers`.
    static func run(_ parts: NodeAssembly, _ context: ServiceContext, publicKey: [UInt8]?) async {
        repeat {
            guard let known = context.system.machine.state.member(context.node)?.member else {
                return
            }
            var wanted = known
            (wanted.clientAddress, wanted.peerAddress) = (parts.clientAddress, parts.peerAddress)
            wanted.versionKnown = context.system.machine.versionKnown
            wanted.publicKey = publicKey ?? known.publicKey
            guard wanted != known else { return }
            let command = StampedSystemCommand(at: .zero, command: .updateMember(wanted))
            let outcome = await withCheckedContinuation { continuation in
                context.system.propose(command) { continuation.resume(returning: $0) }
            }
            if case .success(.accepted) = outcome { return }
        } while await pause(retryDelay)
    }

    /// Changes the settings that differ from the node's options. Retries until the node stops.
    static func applySettings(_ parts: NodeAssembly, _ system: GroupRoute<SystemMachine>) async {
        let (wanted, current) = (parts.configuration.settings, system.machine.state.settings)
        let changes = wanted.sorted { $0.key < $1.key }
            .filter { current.value(of: $0.key) != $0.value }.map { NamedValue($0.key, $0.value) }
        guard !changes.isEmpty else { return }
        do {
            let origin = "the options of node \(parts.directory.nodeID)"
            try await proposeAsAdmin(to: system, origin: origin) { _ in .setSettings(changes) }
        } catch is CancellationError {
            // The node is stopping, and tries again at its next start.
        } catch {
            parts.logger.error("failed to change the settings", metadata: ["reason": "\(error)"])
        }
    }

    /// Proposes a command until the cluster answers, so it must be safe to repeat. The audit log
    /// attributes it to an admin, with this origin.
    /// - Returns: that admin.
    /// - Throws: the cluster's refusal, or `CancellationError`.
    @discardableResult static func proposeAsAdmin(
        to system: GroupRoute<SystemMachine>,
        origin: String,
        _ make: (UserID) -> SystemCommand
    ) async throws -> UserID {
        while true {
            // An admin always exists, because the last one cannot be removed.
            let admins = system.machine.state.users.filter { $0.role == .admin }.map(\.id)
            if let admin = admins.first(where: { $0 == ClusterBootstrap.admin }) ?? admins.first {
                let command = StampedSystemCommand(
                    at: .zero,
                    by: admin,
                    origin: origin,
                    command: make(admin)
                )
                let outcome = await withCheckedContinuation {
                    (waiter: CheckedContinuation<Result<SystemResult, ReplicaFailure>, Never>) in
                    system.propose(command) { waiter.resume(returning: $0) }
                }
                switch outcome {
                case .success(.accepted): return admin
                case .success(.refused(let refusal)): throw refusal
                case .failure: break
                }
            }
            // Poll, because there is no notification when the system group can accept the proposal.
            try await Task.sleep(for: retryDelay)
        }
    }
}
