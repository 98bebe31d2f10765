import CaseDirectory
import CaseModel

/// Chooses the nodes for each shard's replicas when members join or leave. The shard leaders
/// perform the moves.
///
/// The remaining work is derived from the replicated state, so a new coordinator continues where
/// the previous one stopped.
struct PlacementPlanner: Sendable {
    /// Identifies the only item in the retry queue. One item is enough, because a single proposal
    /// carries the placement changes of all shards.
    private static let key = 0

    private let epoch: Epoch
    private var slots = RetryQueue<Int>(limit: 1)
    private var changes: [ShardTarget] = []
    /// The version of the shard map from which `changes` was computed.
    private var mapVersion: UInt64?

    init(epoch: Epoch) { self.epoch = epoch }

    var isIdle: Bool { changes.isEmpty && slots.isEmpty }

    mutating func tick(
        _ state: SystemState,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        slots.tick()
        if state.mapVersion != mapVersion {
            changes = Placement.changes(state)
            mapVersion = state.mapVersion
        }
        if changes.isEmpty {
            slots.retain { _ in false }
        } else {
            slots.want(Self.key)
        }
        return slots.start(&attempts).map { _, attempt in
            .propose(
                .placeShards(changes, epoch: epoch),
                AttemptID(epoch: epoch, planner: .placement, attempt: attempt)
            )
        }
    }

    mutating func recorded(_ attempt: UInt64, _ answer: ProposalAnswer) {
        _ = answer == .applied ? slots.finish(attempt) : slots.fail(attempt)
    }
}
