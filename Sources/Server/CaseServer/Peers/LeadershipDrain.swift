import CaseServices
import Logging
import Primitives
import ShardRuntime

extension ServiceContext {
    /// Starts to transfer leadership of all Raft groups that this node leads. Called when the
    /// node's clock is wrong, and while the node is being drained (taken out of service).
    @Sendable
    func handOver() {
        for shard in shards where shard.leader == node { shard.local?.handOver() }
        if system.leader == node { system.replica.handOver() }
    }
}

/// The first step of a graceful shutdown. Transfers leadership of all groups, including the system
/// group (and so the coordinator), to other nodes and waits for the transfers. The node keeps
/// serving calls meanwhile.
struct LeadershipDrain {
    /// The timeout for transferring leadership, in milliseconds. It allows several attempts of one
    /// election timeout each. Groups that are not transferred by then hold an election, as they
    /// would after a crash.
    static let millisecondsMax: Int64 = 3_000
    /// The interval for checking whether leadership has been transferred, in milliseconds. It is
    /// much shorter than a transfer.
    static let pollMilliseconds: Int64 = 5

    let context: ServiceContext

    func run(_ logger: Logger) async {
        let began = SystemClock.monotonicMilliseconds()
        for shard in context.shards { shard.local?.resign() }
        context.system.replica.resign()
        while !isOver, SystemClock.monotonicMilliseconds() - began < Self.millisecondsMax {
            do {
                try await Task.sleep(for: .milliseconds(Self.pollMilliseconds))
            } catch {
                break  // The shutdown task was cancelled.
            }
        }
        let left = ledHere
        if left == 0 {
            logger.info(
                "transferred leadership of all groups",
                metadata: ["ms": "\(SystemClock.monotonicMilliseconds() - began)"]
            )
        } else {
            logger.notice(
                "failed to transfer leadership of some groups",
                metadata: ["groups": "\(left)"]
            )
        }
    }

    /// True once every group has a known leader on another node, so that callers can be redirected.
    private var isOver: Bool {
        let leaders = context.shards.compactMap { $0.local?.leadership.leader }
        let known = context.shards.count { $0.local != nil }
        let system = context.system.replica.leadership.leader
        return leaders.count == known && ledHere == 0 && system != nil
    }

    private var ledHere: Int {
        let node = context.node
        return context.shards.count { $0.local?.leadership.leader == node }
            + (context.system.replica.leadership.leader == node ? 1 : 0)
    }
}
