import DiskSimulator
import Primitives
import RaftCore

/// Rolls one node's disk back to a snapshot, and checks that the node stops. Times are in
/// microseconds.
extension World {
    /// The time that each step gets. It covers an election, or two rounds of probes.
    private static var stepTime: Int64 { 3_000_000 }

    func planRollback() {
        plan(after: draw(1_000_000...4_000_000)) { [unowned self] in
            guard let node = node(pick(founders)) else { return }
            let snapshot = node.disk.durableCopy()
            plan(after: Self.stepTime * 2) { [unowned self] in takeDown(node, snapshot) }
        }
    }

    private func takeDown(_ node: SimulatedNode, _ snapshot: SimulatedDisk) {
        guard !isHealing else { return }
        killed(node)
        // Keep the node from restarting by itself.
        node.state = .lost
        if chance(50) {
            // New leaders don't know what the node has acknowledged.
            plan(after: Self.stepTime * 2 / 3) { [unowned self] in moveLeaders(without: node) }
        }
        plan(after: Self.stepTime) { [unowned self] in restart(node, from: snapshot) }
    }

    private func moveLeaders(without node: SimulatedNode) {
        for group in groups {
            guard let leader = leader(of: group) else { continue }
            leader.transfer(to: pick(founders.filter { $0 != node.id && $0 != leader.view.id }))
        }
    }

    /// Starts the node with its probes cut off, so that each kind of evidence is tested alone.
    private func restart(_ node: SimulatedNode, from snapshot: SimulatedDisk) {
        coverage[.diskRolledBack] += 1
        node.rollBack(to: snapshot)
        checks.forget(node.id)
        for other in nodes { network.cutLink(node.id.rawValue, other.id.rawValue, [.calls]) }
        node.state = .down
        start(node)
        plan(after: Self.stepTime) { [unowned self] in
            checkHeartbeatsWereHeeded(by: node)
            network.openAll()
        }
        plan(after: Self.stepTime * 2) { [unowned self] in
            if node.state != .lost { fail("node \(node.id) runs on a disk that was rolled back") }
        }
    }

    private func checkHeartbeatsWereHeeded(by node: SimulatedNode) {
        for replica in node.process?.replicas ?? [] {
            let known = leader(of: replica.group)?.view.progress.first { $0.id == node.id }
            guard let match = known?.progress.match, match > replica.view.lastIndex else {
                continue
            }
            fail("node \(node.id), \(replica.group): goes on without acknowledged entry \(match)")
        }
    }
}
