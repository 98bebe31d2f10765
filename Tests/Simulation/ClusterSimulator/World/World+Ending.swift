import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseStore
import DiskSimulator
import Primitives
import RaftCore
import ReplicaStore

/// The final phase: all faults are removed, and the cluster must become healthy within a bounded
/// time and stay healthy.
extension World {
    /// The interval between health checks, in microseconds.
    private static var pollInterval: Int64 { 100_000 }
    /// The timeout for a simulation's final checks, in microseconds. They wait for requests to dead
    /// nodes to time out, and for the dispatcher to finish, which includes offering a declined case
    /// again.
    private static var readTime: Int64 {
        60_000_000 + Int64(PlannerLimits.declineTicks) * PlannerLimits.tickMillisecondsMax * 1_000
    }

    func heal() {
        isHealing = true
        calmSince = latestTime
        network.heal()
        for node in nodes {
            node.clock.offset = 0
            node.clock.glitch = 0
            node.tickFactor = 1
            node.workFactor = 1
            node.disk.bytesMax = .max
            node.disk.operationsUntilCut = nil
            node.disk.cutSuffix = nil
            node.disk.syncsUntilFailure = nil
            node.process?.pausedUntil = 0
            node.process?.stalledUntil = 0
        }
        for client in clients { client.finish() }
        repair()
        let deadline = now + options.healTime
        plan(after: Self.pollInterval) { [unowned self] in poll(deadline) }
    }

    private func poll(_ deadline: Int64) {
        let disturbance = disturbance
        if disturbance != nil { calmSince = latestTime }
        if let late = checks.timers.late(at: latestTime, calm: calmSince) {
            return fail("a timer is late: \(late) (\(coordination))")
        }
        let unsettled = checks.timers.isSettled ? nil : checks.timers.unsettled
        if let trouble = disturbance
            ?? unsettled.map({ "a timer has not acted: \($0) (\(coordination))" })
        {
            if trouble.first != lastTrouble.last?.first { lastTrouble.append(trouble) }
            guard now < deadline else {
                return fail(
                    "not well after it was healed: \(trouble); before: "
                        + lastTrouble.suffix(4).joined(separator: "; ")
                )
            }
            plan(after: Self.pollInterval) { [unowned self] in poll(deadline) }
        } else if !book.hasFinalReads {
            // Start a new timeout for the final read of all cases. Waiting for the cases' timers
            // may have used up nearly all of the previous timeout.
            let deadline = now + Self.readTime
            book.readAll(deadline)
            plan(after: Self.pollInterval) { [unowned self] in poll(deadline) }
        } else {
            isDone = true
        }
    }

    /// Describes the current coordinator and its stored state, for failure messages.
    private var coordination: String {
        let leads = nodes.compactMap(\.process).first { $0.system?.isLeader == true }
        guard let leads, let state = leads.system?.machine.state else {
            return "nobody coordinates"
        }
        let night = state.lastArchiveRun.map {
            "night \($0.number) of \($0.boundary) done by \($0.shardsDone), "
                + ($0.finishedAt.map { "finished at \($0)" } ?? "running")
        }
        return "node \(leads.node.id) coordinates, its latest epoch is \(state.epoch); "
            + "\(night ?? "no night yet"), \(state.settings.archiveTime)"
    }

    /// Describes why the cluster is not healthy yet, ignoring timers. Nil if it is healthy.
    private var disturbance: String? {
        let running = nodes.filter { $0.state != .lost }
        if let down = running.first(where: { $0.state == .down }) {
            return "node \(down.id) is down"
        }
        if let busy = clients.first(where: \.isBusy) { return "client \(busy.endpoint) waits" }
        if !book.isQuiet { return "reads wait" }
        for group in groups {
            guard let status = leader(of: group)?.view else { return "\(group) has no leader" }
            for id in status.configuration.members {
                guard let replica = node(id)?.process?.replica(of: group) else { continue }
                guard replica.appliedIndex != status.lastIndex else { continue }
                // The replica may be delaying committed entries to batch them. Make it apply them
                // now.
                replica.bringUp()
                return
                    "\(group): node \(id) has applied \(replica.appliedIndex) of \(replica.view.commit), "
                    + "its leader \(status.id) has \(status.lastIndex)"
            }
        }
        return unfinishedMembership ?? unfinishedNotices ?? chats.unfinished ?? schedules.unfinished
            ?? relay.unfinished
            ?? undispatched
    }

    /// Checks that all replicas have equal rows, all histories are linearizable, and every
    /// acknowledged write is stored exactly once.
    func checkAtEnd() {
        for node in nodes {
            for replica in node.process?.replicas ?? [] {
                do throws(StoreError) {
                    let hash = try replica.checksum()
                    checks.rows(node.id, replica.group, replica.appliedIndex, hash)
                } catch {
                    fail("node \(node.id): rows can't be read: \(error)")
                }
            }
        }
        book.check()
        mails.check()
        relay.check()
        merges.check()
    }
}
