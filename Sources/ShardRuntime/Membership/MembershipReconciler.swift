import ClusterPrimitives
import CoordinatorCore
import Logging
import NIOCore
import RaftCore
import ReplicaDriver
import Synchronization

/// Moves the groups that this node leads to the members that they should have, one step at a time, and tells
/// the system group what their membership is.
///
/// It keeps nothing: what is left to do follows from the groups' own membership and the replicated map, so that
/// any leader goes on where another ended. Before each change the map is read linearizably: a leader that knew
/// less than the one before it could bring a member back.
package final class MembershipReconciler<Machine: RoutedMachine>: Sendable {
    /// Between two looks, in milliseconds: a join of a small shard takes several looks.
    package static var milliseconds: Int64 { 100 }
    /// Groups in which newcomers may be catching up at a time, on one leader: as many as there may be snapshots
    /// on their way. More would be turned away, and would wait a second before they are sent again.
    static var catchingUpMax: Int { PeerLimits.snapshotsMax }

    /// Hears for how many more newcomers there is room.
    private typealias Next = @Sendable (_ room: Int) -> Void
    private typealias Members = (voters: [NodeID], learners: [NodeID])

    private let shards: [GroupRoute<Machine>]
    private let system: GroupRoute<SystemMachine>
    private let logger: Logger
    private let isLooking = Atomic(false)
    private let isStopped = Atomic(false)

    /// - Parameters:
    ///   - shards: all, by number.
    ///   - system: the group that has the map.
    ///   - logger: hears of changes.
    package init(
        shards: [GroupRoute<Machine>],
        system: GroupRoute<SystemMachine>,
        logger: Logger
    ) {
        self.shards = shards
        self.system = system
        self.logger = logger
    }

    /// Looks from now on.
    package func start() {
        let eventLoop = system.replica.eventLoop
        eventLoop.execute { [self] in
            _ = eventLoop.scheduleRepeatedTask(
                initialDelay: .zero,
                delay: .milliseconds(Self.milliseconds)
            ) { [weak self] task in
                guard let self, !isStopped.load(ordering: .relaxed) else { return task.cancel() }
                look()
            }
        }
    }

    /// Changes nothing more than what is under way.
    package func stop() { isStopped.store(true, ordering: .relaxed) }

    private func look() {
        guard system.machine.state.cluster != nil,
            !isLooking.exchange(true, ordering: .relaxed)
        else { return }
        moveSystem { [self] room in look(at: 0, room) }
    }

    /// One shard after the other.
    private func look(at first: Int, _ room: Int) {
        let state = system.machine.state
        for (position, placement) in state.shardMap.enumerated().dropFirst(first)
        where shards[position].isLeader && !isStopped.load(ordering: .relaxed) {
            guard state.isInPlace(placement) else {
                return move(shards[position], placement.shard, room) { [self] room in
                    look(at: position + 1, room)
                }
            }
        }
        isLooking.store(false, ordering: .relaxed)
    }

    private func moveSystem(_ next: @escaping Next) {
        guard system.isLeader else { return next(Self.catchingUpMax) }
        system.status { [self] seen in
            guard let seen else { return next(Self.catchingUpMax) }
            let wanted: @Sendable (RaftStatus) -> Members = { [system] status in
                let state = system.machine.state
                let voting = status.configuration.voters.incoming.voters
                let voters = Placement.systemVoters(state, voting: voting)
                // Who leaves follows until the end: what it still leads it can only move by the map as it is now.
                let others = state.nodesForReplicas.filter { !voters.contains($0) }
                return (voters, others + state.nodesLeaving)
            }
            step(system, seen, Self.catchingUpMax, wanted) { [self] room in
                removeReplaced(seen) { next(room) }
            }
        }
    }

    private func move(
        _ route: GroupRoute<Machine>,
        _ shard: ShardID,
        _ room: Int,
        _ next: @escaping Next
    ) {
        route.status { [self] seen in
            guard let seen else { return next(room) }
            report(shard, seen) { [self] in
                step(
                    route,
                    seen,
                    room,
                    { [system] _ in
                        let state = system.machine.state
                        // Whoever has just joined may need what would be taken away now.
                        guard Placement.changes(state).isEmpty,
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
        _ room: Int,
        _ wanted: @escaping @Sendable (RaftStatus) -> Members,
        _ next: @escaping Next
    ) {
        let room = seen.isCatchingUp ? room - 1 : room
        guard let first = seen.move(to: wanted(seen)), !first.adds || room > 0 else {
            return next(room)
        }
        system.read { [self] failure in
            guard failure == nil else { return next(room) }
            route.status { [self] status in
                guard let status, let change = status.move(to: wanted(status)) else {
                    return next(room)
                }
                carryOut(change, route) { next(change.adds ? room - 1 : room) }
            }
        }
    }

    private func carryOut<Group: RoutedMachine>(
        _ change: ConfigurationChange,
        _ route: GroupRoute<Group>,
        _ next: @escaping @Sendable () -> Void
    ) {
        guard let replica = route.local else { return next() }
        replica.changeMembership(change) { [logger] result in
            switch result {
            case .success(let configuration):
                logger.info(
                    "membership changes",
                    metadata: ["group": "\(route.group)", "now": "\(configuration)"]
                )
            case .failure(let failure):
                // Whatever it was, the next look sees what came of it.
                logger.debug(
                    "a change of membership did not come about",
                    metadata: ["group": "\(route.group)", "reason": "\(failure)"]
                )
            }
            next()
        }
    }

    /// The shard map follows Raft's own word, in its order. Who is not in it any more lets go of the shard: so not
    /// before those who stay can do without them, whatever they forget.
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
        let report = SystemCommand.reportShard(
            shard: shard,
            voters: now.voters.voters,
            learners: now.learners,
            configurationIndex: status.applied
        )
        propose(report, next)
    }

    /// Who was replaced, and has nothing any more, is a member no more.
    private func removeReplaced(_ status: RaftStatus, _ next: @escaping @Sendable () -> Void) {
        let state = system.machine.state
        let leaving = state.nodesLeaving
        let replaced = state.members.first { record in
            let id = record.member.id
            return record.isActive && record.successor != nil && !leaving.contains(id)
                && !status.configuration.contains(id)
        }
        guard status.isMembershipSettled, let replaced else { return next() }
        propose(.removeMember(replaced.member.id), next)
    }

    private func propose(_ command: SystemCommand, _ next: @escaping @Sendable () -> Void) {
        system.propose(StampedSystemCommand(at: .zero, command: command)) { [logger] outcome in
            if case .success(.accepted) = outcome {
            } else {
                logger.debug(
                    "the system group did not take a report",
                    metadata: ["outcome": "\(outcome)"]
                )
            }
            next()
        }
    }
}

extension RaftStatus {
    /// A member is on its way to being caught up.
    fileprivate var isCatchingUp: Bool {
        configuration.learners.contains { learner in
            progress.contains { $0.id == learner && $0.progress.recentActive }
                && isCaughtUp(learner) != true
        }
    }

    fileprivate func move(
        to members: (voters: [NodeID], learners: [NodeID])
    ) -> ConfigurationChange? {
        MembershipMove.next(self, voters: members.voters, learners: members.learners)
    }
}

extension ConfigurationChange {
    /// Brings somebody new.
    fileprivate var adds: Bool { transition == .single && steps.first?.action == .addLearner }
}
