import CaseAPI

/// Cluster membership changes. These calls need an admin.
extension CaseClient {
    /// Adds a node to the cluster, which then sends it its replicas automatically. Idempotent.
    /// - Parameters:
    ///   - id: the new node's ID, which must never have been used in this cluster.
    ///   - peerAddress: the `host:port` that other nodes will connect to.
    ///   - replacing: a node to remove permanently once the new node has taken over its replicas; 0
    ///     for none.
    ///   - options: deadline and token of this call.
    /// - Returns: the information that the new node needs to join.
    /// - Throws: `alreadyExists` if the ID or address is in use; `failedPrecondition` if the
    ///   responding node cannot communicate with peers.
    @discardableResult
    public func addNode(
        _ id: UInt64,
        peerAddress: String,
        replacing: UInt64 = 0,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> AddNodeResponse {
        var request = AddNodeRequest()
        request.nodeID = id
        request.peerAddress = peerAddress
        request.replaces = replacing
        // The call is idempotent, so it needs no idempotency key. It is still a write, so a failed
        // call may have taken effect.
        return try await call(ClusterMethods.addNode, request, options).value
    }

    /// Changes a node's peer address, before or after the node has connected. Idempotent.
    /// - Returns: the updated node.
    /// - Throws: `invalidArgument` for an address that other machines cannot reach; `notFound` if
    ///   the node is not a member.
    @discardableResult
    public func setNode(
        _ id: UInt64,
        peerAddress: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> NodeStatus {
        let request = SetNodeRequest.with {
            $0.nodeID = id
            $0.peerAddress = peerAddress
        }
        return try await call(ClusterMethods.setNode, request, options).value.node
    }

    /// Removes a node that never connected or is only a learner. Idempotent.
    /// - Returns: the remaining members.
    /// - Throws: `failedPrecondition` for a voter, which must be replaced instead.
    @discardableResult
    public func removeNode(
        _ id: UInt64,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [NodeStatus] {
        let request = RemoveNodeRequest.with { $0.nodeID = id }
        return try await call(ClusterMethods.removeNode, request, options).value.nodes
    }

    /// Drains a node, so that it can be stopped for maintenance. With `undo`, returns it to normal
    /// service. Idempotent.
    /// - Returns: the number of Raft groups that still need the node. The node can be stopped when
    ///   this is 0.
    /// - Throws: `failedPrecondition` if the other nodes have no quorum, or another node is already
    ///   drained.
    @discardableResult
    public func drainNode(
        _ id: UInt64,
        undo: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Int {
        let request = DrainNodeRequest.with {
            $0.nodeID = id
            $0.undo = undo
        }
        return Int(try await call(ClusterMethods.drainNode, request, options).value.groupsNeeding)
    }

    /// Reports how far a node has caught up on its assigned replicas.
    /// - Throws: `notFound` if the node is not a member or was removed.
    public func nodeProgress(
        _ id: UInt64,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> NodeProgressResponse {
        var request = NodeProgressRequest()
        request.nodeID = id
        return try await read(ClusterMethods.nodeProgress, request, options)
    }
}
