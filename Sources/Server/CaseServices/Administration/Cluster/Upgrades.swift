import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Raises the cluster version at an admin's request. Also reports this node's version to the system
/// group, and propagates the cluster version to the shards.
struct Upgrades: Sendable {
    /// The pause between checks for a new cluster version. Only idle shards need this check.
    /// Busy shards learn the version from case commands, which all carry it.
    private static let roundPause = Duration.seconds(1)

    let context: ServiceContext
    let log: RateLimitedLogger

    func register(in router: inout RPCRouter) {
        context.change(&router, ClusterMethods.upgrade) {
            [context] request, actor throws(WireError) in
            try context.requireAdmin(actor)
            let (state, version) = (
                context.system.machine.state, ClusterVersion(rawValue: request.version)
            )
            // Refuse the upgrade while a node is down. That node could come back with older
            // software that does not support the new cluster version.
            if version > state.clusterVersion,
                let down = state.activeMembers.first(where: { !context.isAlive($0.id) })
            {
                throw WireError(
                    code: WireError.Code.failedPrecondition,
                    kind: .version,
                    field: "version",
                    message: "node \(down.id) does not answer: start it, or replace it first"
                )
            }
            return SystemChange(command: .raiseClusterVersion(version)) { _ in UpgradeResponse() }
        }
    }

    /// Runs until its task is cancelled.
    func run() async {
        let alarm = JobAlarm()
        repeat {
            do {
                try await spread()
            } catch {
                alarm.ring()
                log.notice(
                    "failed to propagate the cluster version; retrying",
                    metadata: ["error": "\(error)"]
                )
            }
        } while await context.wait(for: alarm, after: Self.roundPause)
    }

    private func spread() async throws {
        let (state, known) = (context.system.machine.state, context.system.machine.versionKnown)
        if let record = state.member(context.node), record.isActive,
            record.member.versionKnown != known
        {
            try await context.proposeSystem(.reportVersion(context.node, known: known))
        }
        for shard in context.shards where shard.isLeader && !Task.isCancelled {
            guard let followed = shard.local?.machine.store.state.version,
                followed < state.clusterVersion
            else { continue }
            _ = try await context.propose(.raiseVersion(state.clusterVersion), to: shard)
        }
    }
}

extension SystemState {
    /// Returns an error if a command or query needs a version that the cluster has not been upgraded
    /// to yet. Some nodes might not understand such a message.
    func versionError(of message: some ProtoMessage) -> WireError? {
        let needed = message.versionNeeded
        guard needed > .first, needed > clusterVersion else { return nil }
        return WireError(
            code: WireError.Code.failedPrecondition,
            kind: .version,
            field: "",
            message:
                "this needs cluster version \(needed): an admin raises it with casectl cluster upgrade"
        )
    }
}
