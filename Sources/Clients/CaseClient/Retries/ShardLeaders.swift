import CaseAPI
import Primitives
import RPC

/// A request about a single case. The case ID determines the shard.
protocol CaseScopedRequest {
    var caseID: CaseID? { get }
}

extension ExecuteRequest: CaseScopedRequest {}
extension GetRequest: CaseScopedRequest {}
extension ListEntriesRequest: CaseScopedRequest {}
extension VerifyCaseAuditLogRequest: CaseScopedRequest {}
extension GetOriginalEmailRequest: CaseScopedRequest {}

/// Caches the last known leader of each shard. Leaders are learned from responses and never
/// queried.
///
/// A stale entry costs one extra hop, because the contacted node names the real leader.
struct ShardLeaders {
    /// The response trailer that holds the leader's address if a non-leader responded.
    static let trailer = "casecluster-leader"
    /// Asks a node to name the leader instead of forwarding the call.
    static let followHeader: RPCMetadata = ["casecluster-follow": "1"]

    private var known: [ShardID: CaseEndpoint] = [:]

    subscript(shard: ShardID) -> CaseEndpoint? { known[shard] }

    /// Records a shard's leader. The cache needs no size limit, because the number of possible
    /// shards is limited.
    mutating func learn(_ shard: ShardID, _ endpoint: CaseEndpoint) { known[shard] = endpoint }

    /// Removes the entries of a node that did not respond, because other nodes will take over its
    /// shards.
    mutating func forget(_ endpoint: CaseEndpoint) {
        known = known.filter { $0.value != endpoint }
    }
}
