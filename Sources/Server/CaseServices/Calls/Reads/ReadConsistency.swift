import CaseRuntime
import RPC
import RPCServer
import ShardRuntime

/// How up to date a read is.
enum ReadConsistency: Sendable {
    /// The read sees every write that was acknowledged before it arrived.
    case linearizable
    /// The read may miss writes that were acknowledged in the last `milliseconds`.
    case stale(milliseconds: Int64)

    /// The request header that a caller sets to `1` to allow a stale read.
    static let header = "casecluster-stale"
    /// The response trailer of a stale read. It gives the milliseconds since this replica last had
    /// everything that the leader had committed. Later writes may be missing.
    static let trailer = "casecluster-age-ms"

    /// The metadata to send with the response.
    var guidance: RPCMetadata {
        switch self {
        case .linearizable: [:]
        case .stale(let milliseconds): [Self.trailer: String(milliseconds)]
        }
    }
}

extension ServiceContext {
    /// Returns the consistency that the caller requested. Falls back to linearizable if a replica's
    /// staleness is unknown because it has never caught up.
    func consistency(_ call: RPCContext, _ shards: [GroupRoute<ShardMachine>]) -> ReadConsistency {
        guard call.metadata[ReadConsistency.header] == "1" else { return .linearizable }
        var oldest: Int64 = 0
        for shard in shards {
            guard let age = shard.local?.ageMilliseconds else {
                return .linearizable
            }
            oldest = max(oldest, age)
            // The replica may have committed entries that it has not applied yet. Apply them now,
            // so that the next read sees them.
            shard.local?.ports.bringStoreUp()
        }
        return .stale(milliseconds: oldest)
    }
}
