import CaseCoordinator
import CaseRuntime
import CaseStore
import Primitives
import ReplicaStore
import ShardRuntime

/// The coordinator's reads of the shards. They reply with nil if they fail.
extension NodeProcess {
    /// Reads a shard linearizably. Like the server, it asks another node if the replica here is
    /// missing or behind.
    func readDispatch(
        _ shard: ShardID,
        _ cursor: DispatchCursor,
        _ reply: @escaping @Sendable (DispatchPage?) -> Void
    ) {
        readDispatchHere(shard, cursor) { [weak self] page in
            guard let self, page == nil else { return reply(page) }
            // A replica refuses a read in the middle of its step, when its state can't be looked at.
            plan(after: 0) { [self] in
                guard let leader = world.leader(of: GroupID(shard: shard))?.view.id,
                    leader != node.id
                else { return reply(nil) }
                peers.ask(
                    leader,
                    within: .milliseconds(PlannerLimits.sendMillisecondsMax),
                    late: nil,
                    { server, answer in server.readDispatchHere(shard, cursor, answer) },
                    reply
                )
            }
        }
    }

    private func readDispatchHere(
        _ shard: ShardID,
        _ cursor: DispatchCursor,
        _ reply: @escaping @Sendable (DispatchPage?) -> Void
    ) {
        guard !shards.isEmpty else { return reply(nil) }
        let group = shards[Int(shard.rawValue)]
        group.grantRead { [weak self] grant in
            guard let self, case .here = grant, let machine = group.local?.machine.machine else {
                return reply(nil)
            }
            reply(
                onStore { () throws(StoreError) in
                    try machine.read { reader throws(StoreError) in
                        try reader.dispatch(from: cursor)
                    }
                }
            )
        }
    }
}
