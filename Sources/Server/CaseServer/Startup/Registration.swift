import CaseDirectory
import CaseRuntime
import CaseServices
import Primitives
import ShardRuntime

/// Records a node's present addresses, version and key in its cluster.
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
}
