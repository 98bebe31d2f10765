import CaseAPI
import CaseModel
import CaseRuntime
import NIOPosix
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Cluster/Checksums` for this node's own replicas, without contacting
/// other nodes.
struct ChecksumService: Sendable {
    /// The maximum number of attempts to checksum a shard without a concurrent write. After that,
    /// the last result is used.
    static let triesMax = 3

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
                    // Retry if an entry was applied during the read, so that the checksum matches
                    // the applied index.
                    var applied: LogIndex
                    var digest: SHA256Digest
                    var tries = 0
                    repeat {
                        applied = shard.applied.index
                        digest = try shard.replicaChecksum()
                        tries += 1
                    } while shard.applied.index != applied && tries < Self.triesMax
                    return ShardChecksum.with {
                        $0.shard = UInt32(shard.shard.rawValue)
                        $0.appliedIndex = applied.rawValue
                        $0.checksum = .init(digest.bytes)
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
