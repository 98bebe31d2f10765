import CaseAPI
import CaseModel
import CaseRuntime
import CaseStore
import NIOPosix
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cluster/Checksums` for this node's own replicas, without contacting
/// other nodes.
struct ChecksumService: Sendable {
    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        router.unary(ClusterMethods.checksums, calling: checksums)
    }

    @Sendable
    private func checksums(
        _ request: ChecksumsRequest,
        _ reply: MessageReply<ChecksumsResponse>
    ) {
        context.answering(reply) { actor throws(WireError) in
            try context.requireAdmin(actor)
            let count = context.shards.count
            for (position, shard) in request.shards.enumerated() where Int(shard) >= count {
                throw WireError.invalid("shards[\(position)]", "there are \(count) shards")
            }
            let chosen =
                request.shards.isEmpty
                ? context.shards : request.shards.map { context.shards[Int($0)] }
            // Skip shards that have no replica on this node.
            compute(chosen.compactMap { $0.local?.machine }, reply)
        }
    }

    /// Computes the checksums one shard at a time on a reader thread. This reads every row.
    private func compute(
        _ shards: [ShardMachine],
        _ reply: MessageReply<ChecksumsResponse>
    ) {
        context.readers.submit { [context] state in
            guard state == .active else { return reply.fail(RPCStatus(WireError(.stopping))) }
            do {
                let found = try shards.map { shard in
                    let (applied, digest) = try shard.store.checksum(at: nil)
                    return ShardChecksum.with {
                        $0.shard = UInt32(shard.shard.rawValue)
                        $0.appliedIndex = applied.rawValue
                        $0.checksum = digest?.bytes ?? []
                    }
                }
                reply.complete(
                    ChecksumsResponse.with {
                        $0.nodeID = context.node.rawValue
                        $0.shards = found
                    }
                )
            } catch {
                reply.fail(RPCStatus(WireError.storage))
            }
        }
    }
}
