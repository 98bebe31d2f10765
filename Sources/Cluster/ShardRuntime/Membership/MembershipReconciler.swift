import Logging
import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import Synchronization

/// Moves each group that this node leads towards its desired membership, one step at a time, and
/// reports the actual membership to the system group.
///
/// It is stateless: each step follows from the group's membership and the replicated shard map, so
/// any leader can continue a move. It reads the map linearizably before each change, because a
/// leader with a stale map could add back a removed member.
package final class MembershipReconciler<Machine: RoutedMachine, System: SystemGroupMachine>:
    Sendable
{
    /// The interval between reconciliation passes during a move. It is short because every replica
    /// move takes several passes.
    package static var milliseconds: Int64 { 100 }
    /// The interval while all groups have their members. A change of the map, or of the system
    /// group's leader, ends it at once.
    private static var settledMilliseconds: Int64 { 10_000 }
    /// The maximum number of groups in which this leader brings new members up to date at once. It
    /// equals the limit on snapshot transfers. A transfer above that limit would be refused, and
    /// its retry would wait a second.
    static var catchingUpMax: Int { PeerLimits.snapshotsMax }

    /// A completion callback. `capacity` is the number of members that may still be added in this
    /// reconciliation pass.
    private typealias Next = @Sendable (_ capacity: Int) -> Void
    private typealias Members = (voters: [NodeID], learners: [NodeID])

    private let shards: [GroupRoute<Machine>]
    private let system: GroupRoute<System>
    private let logger: Logger
    private let timer: AlignedTimer
    private let isReconciling = Atomic(false)
    private let isStopped = Atomic(false)

    /// - Parameters:
    ///   - shards: All shards, indexed by shard number.
    ///   - system: The system group, which stores the shard map.
    ///   - logger: Logs membership changes.
    package init(
        shards: [GroupRoute<Machine>],
        system: GroupRoute<System>,
        logger: Logger
    ) {
        self.shards = shards
        self.system = system
        self.logger = logger
        timer = AlignedTimer(on: system.replica.eventLoop, node: system.replica.node)
    }

    /// Starts periodic reconciliation.
    package func start() {
        system.machine.listen { [timer] _ in timer.fire(within: Self.milliseconds) }
        system.whenLeadershipChanges { [timer] in timer.fire(within: Self.milliseconds) }
        timer.start { [weak self] in self?.reconcile() }
    }

    /// Stops reconciliation. A change that is already in flight may still complete.
    package func stop() {
        isStopped.store(true, ordering: .relaxed)
        timer.stop()
    }

    /// - Returns: The milliseconds between passes from now on.
    private func reconcile() -> Int64 {
        let state = system.machine.state
        guard !state.shardMap.isEmpty, !isReconciling.exchange(true, ordering: .relaxed) else {
            return Self.milliseconds
        }
        moveSystem { [self] capacity in reconcile(at: 0, capacity) }
        let isSettled = state.nodesToRemove.isEmpty && state.shardMap.allSatisfy(state.isInPlace)
        return isSettled ? Self.settledMilliseconds : Self.milliseconds
    }

    /// Reconciles the shards one at a time, starting at index `first`.
    private func reconcile(at first: Int, _ capacity: Int) {
        let state = system.machine.state
        for (position, placement) in state.shardMap.enumerated().dropFirst(first)
        where shards[position].isLeader && !isStopped.load(ordering: .relaxed) {
            guard state.isInPlace(placement) else {
                return move(shards[position], placement.shard, capacity) { [self] capacity in
                    reconcile(at: position + 1, capacity)
                }
            }
        }
        isReconciling.store(false, ordering: .relaxed)
    }

    private func moveSystem(_ next: @escaping Next) {
        guard system.isLeader else { return next(Self.catchingUpMax) }
        system.status { [self] seen in
            guard let seen else { return next(Self.catchingUpMax) }
            let wanted: @Sendable (RaftStatus) -> Members = { [system] status in
                let state = system.machine.state
                let voting = status.configuration.voters.incoming.voters
                let voters = state.systemVoters(voting: voting)
                // A node that is leaving the cluster stays in the system group as a learner. It
                // needs the current shard map to hand over the shards that it still leads.
                let others = state.nodesForReplicas.filter { !voters.contains($0) }
                return (voters, others + state.nodesLeaving)
            }
            if !seen.has(wanted(seen)) { timer.fire(within: Self.milliseconds) }
            step(system, seen, Self.catchingUpMax, wanted) { [self] capacity in
                removeEmptied(seen) { next(capacity) }
            }
        }
    }

    private func move(
        _ route: GroupRoute<Machine>,
        _ shard: ShardID,
        _ capacity: Int,
        _ next: @escaping Next
    ) {
        route.status { [self] seen in
            guard let seen else { return next(capacity) }
            report(shard, seen) { [self] in
                step(
                    route,
                    seen,
                    capacity,
                    { [system] _ in
                        let state = system.machine.state
                        // Change nothing while updates to the shard map are pending. Otherwise this
                        // step could remove a replica that a newly joined node needs.
                        guard !state.hasPendingMoves,
                            let placement = state.placement(of: shard)
                        else { return ([], []) }
                        return (placement.target, state.learnersWanted(of: placement))
                    },
                    next
                )
            }
        }
    }

    private func step<Group: RoutedMachine>(
        _ route: GroupRoute<Group>,
        _ seen: RaftStatus,
        _ capacity: Int,
        _ wanted: @escaping @Sendable (RaftStatus) -> Members,
        _ next: @escaping Next
    ) {
        let capacity = seen.isCatchingUp ? capacity - 1 : capacity
        guard let first = seen.move(to: wanted(seen)), !first.adds || capacity > 0 else {
            return next(capacity)
        }
        system.read { [self] failure in
            guard failure == nil else { return next(capacity) }
            route.status { [self] status in
                guard let status, let change = status.move(to: wanted(status)) else {
                    return next(capacity)
                }
                perform(change, route) { next(change.adds ? capacity - 1 : capacity) }
            }
        }
    }

    private func perform<Group: RoutedMachine>(
        _ change: ConfigurationChange,
        _ route: GroupRoute<Group>,
        _ next: @escaping @Sendable () -> Void
    ) {
        guard let replica = route.local else { return next() }
        replica.changeMembership(change) { [logger] result in
            switch result {
            case .success(let configuration):
                logger.info(
                    "membership changed",
                    metadata: ["group": "\(route.group)", "now": "\(configuration)"]
                )
            case .failure(let failure):
                // No error handling is needed, because the next pass starts from the actual
                // membership.
                logger.debug(
                    "membership change failed",
                    metadata: ["group": "\(route.group)", "reason": "\(failure)"]
                )
            }
            next()
        }
    }

    /// Records a shard's Raft membership in the shard map. The command includes a log index, so
    /// that an outdated membership can be recognized.
    ///
    /// Does nothing until `isMembershipSettled` is true, because a removed node deletes its replica
    /// as soon as the map omits it. By then the remaining members no longer need that replica, even
    /// after a crash.
    private func report(
        _ shard: ShardID,
        _ status: RaftStatus,
        _ next: @escaping @Sendable () -> Void
    ) {
        let now = status.configuration
        guard status.isMembershipSettled,
            let known = system.machine.state.placement(of: shard),
            Set(known.voters) != Set(now.voters.voters) || known.learners != now.learners
        else { return next() }
        propose(.shard(shard, now, status.applied), next)
    }

    /// Removes a leaving node from the cluster once it holds no more replicas.
    private func removeEmptied(_ status: RaftStatus, _ next: @escaping @Sendable () -> Void) {
        let state = system.machine.state
        let leaving = state.nodesLeaving
        let emptied = state.nodesToRemove.first {
            !leaving.contains($0) && !status.configuration.contains($0)
        }
        guard status.isMembershipSettled, let emptied else { return next() }
        propose(.removed(emptied), next)
    }

    private func propose(_ report: MembershipReport, _ next: @escaping @Sendable () -> Void) {
        system.propose(System.command(for: report)) { [logger] outcome in
            // The next pass repeats a report that was lost or refused.
            logger.debug("membership reported", metadata: ["outcome": "\(outcome)"])
            next()
        }
    }
}

extension RaftStatus {
    /// Whether an active learner is still catching up.
    fileprivate var isCatchingUp: Bool {
        configuration.learners.contains { learner in
            progress.contains { $0.id == learner && $0.progress.recentActive }
                && isCaughtUp(learner) != true
        }
    }

    fileprivate func has(_ members: (voters: [NodeID], learners: [NodeID])) -> Bool {
        Set(configuration.voters.voters) == Set(members.voters)
            && Set(configuration.learners) == Set(members.learners)
    }

    fileprivate func move(
        to members: (voters: [NodeID], learners: [NodeID])
    ) -> ConfigurationChange? {
        MembershipMove.next(self, voters: members.voters, learners: members.learners)
    }
}

extension ConfigurationChange {
    /// Whether this change adds a new member.
    fileprivate var adds: Bool { transition == .single && steps.first?.action == .addLearner }
}
