/// The reason why a proposal or a read failed. Each enum case documents whether the proposal may
/// still take effect.
package enum ReplicaFailure: Error, Equatable, Sendable {
    /// This replica is not the leader. Nothing was proposed. Retry at `leader`, if known.
    case notLeader(leader: NodeID?)
    /// Too many requests are in flight. Nothing was proposed. Retry later.
    case overloaded(inFlight: Int, limit: Int)
    /// The command exceeds the log's size limit in bytes. Nothing was proposed. Don't retry.
    case tooLarge(bytes: Int, limit: Int)
    /// The disk is full. Nothing was proposed. Retry when space is available.
    case diskFull
    /// The membership change was rejected for the given reason and had no effect. Check the
    /// configuration before retrying.
    case unfitChange(String)
    /// The leader changed after the command was proposed, so it may or may not be applied. Retry
    /// with the same idempotency key.
    case outcomeUnknown
    /// The node is stopping. A proposal may or may not be applied.
    case stopping
}
