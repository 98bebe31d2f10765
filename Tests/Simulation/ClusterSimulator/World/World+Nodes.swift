import CaseStore
import DiskSimulator
import NextVersion
import Primitives
import ReplicaStore
import ReplicationLog
import ShardRuntime

/// Starts, crashes and restarts nodes.
extension World {
    /// The newest cluster version that all nodes support. Commands are marked with this version.
    var clusterVersion: ClusterVersion {
        nodes.compactMap(\.versionKnown).min() ?? .newest
    }

    /// True once all nodes know the next version. Clients keep some commands for that time.
    var isUpgraded: Bool { clusterVersion == .next }

    /// Starts a node's process and handles any startup failure.
    func start(_ node: SimulatedNode) {
        guard node.state == .down else { return }
        node.clock.glitch = 0
        // A simulation includes a rolling upgrade: node 1 lacks the next version until it
        // restarts. Worlds with chats, merges or admission begin in that version.
        node.versionKnown =
            node.id == NodeID(1) && node.versionKnown == nil && !options.hasChats
                && !options.hasMerges && !options.admitsNodes
            ? .newest : .next
        do {
            node.process = try NodeProcess(self, node)
            node.state = .up
            trace.note(5, node.id.rawValue)
            if node.isDamaged { fail("node \(node.id): its damaged log was accepted") }
        } catch {
            if node.disk.isOff { return powerWent(node) }
            // End the process so that it releases its file lock.
            node.disk.endProcess()
            startFailed(node, error)
        }
        if node.disk.isOff { powerWent(node) }
    }

    private func startFailed(_ node: SimulatedNode, _ error: any Error) {
        if case .corrupted? = error as? LogError, node.isDamaged {
            coverage[.corruptionRefused] += 1
            return replaceMachine(node)
        }
        if case .diskFull? = error as? LogError { return comeBack(node) }
        if case .diskFull? = error as? StoreError { return comeBack(node) }
        if tookFailedSync(node) { return powerWent(node) }
        fail("node \(node.id) can't start: \(error)")
    }

    /// Replaces a node whose data is unusable with a new machine that has a new ID.
    private func replaceMachine(_ node: SimulatedNode) {
        node.state = .lost
        checks.forget(node.id)
        plan(after: draw(100_000...2_000_000)) { [unowned self] in addNode() }
    }

    /// Handles a storage failure reported by a process.
    func processFailed(_ process: NodeProcess, _ error: any Error) {
        guard process.isAlive else { return }
        if error is RollbackError {
            // Every world checks this, so that no other fault is mistaken for a rollback.
            guard process.node.isRolledBack else {
                return fail("node \(process.node.id) raises a false alarm: \(error)")
            }
            coverage[.rollbackRefused] += 1
            killed(process.node)
            return replaceMachine(process.node)
        }
        if process.node.disk.isOff || tookFailedSync(process.node) {
            return powerWent(process.node)
        }
        fail("node \(process.node.id) stops: \(error)")
    }

    private func tookFailedSync(_ node: SimulatedNode) -> Bool {
        let isNew = node.disk.failedSyncs > node.failedSyncsSeen
        node.failedSyncsSeen = node.disk.failedSyncs
        return isNew
    }

    /// Cuts the machine's power, if it is still on, and schedules a restart.
    func powerWent(_ node: SimulatedNode) {
        trace.note(6, node.id.rawValue)
        node.disk.cutPower(using: &random)
        stop(node)
    }

    /// Sometimes cuts the power during a snapshot installation. Installations are so short and rare
    /// that random power cuts would miss them.
    func mayCutPowerDuringInstall(_ node: SimulatedNode) {
        guard options.crashEvery > 0, !isHealing, chance(15) else { return }
        coverage[.powerCutDuringInstall] += 1
        node.disk.operationsUntilCut = Int(draw(1...12))
    }

    /// Kills the process. Its writes survive, including unsynced ones.
    func killed(_ node: SimulatedNode) {
        trace.note(7, node.id.rawValue)
        node.disk.endProcess()
        stop(node)
    }

    private func stop(_ node: SimulatedNode) {
        node.process?.end()
        node.process = nil
        node.state = .down
        comeBack(node)
    }

    private func comeBack(_ node: SimulatedNode) {
        let rest = draw(10_000...(isHealing || chance(50) ? 300_000 : 6_000_000))
        plan(after: rest) { [unowned self, unowned node] in start(node) }
    }
}
