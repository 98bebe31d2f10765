import CaseClient
import Foundation
import Glibc
import ProcessSupport

/// Injects the faults of a plan into a cluster and reverts them.
struct FaultPerformer: Sendable {
    let cluster: ChaosCluster
    let journal: Journal
    /// Ensures that only one disk is lost at a time, and that no cluster-wide outage happens during
    /// a node replacement.
    private let replacing = Turn()
    /// Held until a rollback has been judged, which on a slow machine takes longer than planned.
    private let rollingBack = Turn()

    /// The timeout for replacing a node. It is long because other faults can delay the replacement.
    static let replacementLimit = Duration.seconds(240)
    /// The interval between adjustments of a drifting clock.
    static let driftStep = Duration.milliseconds(100)
    /// How long a flapping link stays up or down.
    static let flapStep = Duration.milliseconds(400)
    /// How long a node is down before it starts on a snapshot. The others elect leaders meanwhile.
    static let rollbackDowntime = Duration.milliseconds(1_500)
    /// How long a suspended node stays disconnected after it resumes.
    static let reconnection = Duration.milliseconds(1_500)

    init(_ cluster: ChaosCluster, _ journal: Journal) {
        self.cluster = cluster
        self.journal = journal
    }

    /// Injects each fault of the plan at its scheduled time. Returns when all faults are reverted.
    func perform(_ plan: FaultPlan) async {
        await withTaskGroup(of: Void.self) { group in
            for fault in plan.faults {
                repeat {
                    let wait = fault.startsAt - journal.faultTime
                    if wait > 0 { await cluster.pause(.milliseconds(wait)) }
                    await rollingBack.alone {}
                } while journal.faultTime < fault.startsAt && !Task.isCancelled
                if Task.isCancelled { break }
                // The inner task shields the fault from cancellation, so that it is always
                // reverted. Otherwise the cluster could stay unreachable.
                group.addTask { await Task { await perform(fault) }.value }
            }
            await group.waitForAll()
        }
    }

    private func perform(_ fault: PlannedFault) async {
        do {
            switch fault.kind.means {
            case .process: try await onProcesses(fault)
            case .cuts: await noting(fault) { await cut(fault) }
            case .quality: await noting(fault) { await worsen(fault) }
            case .clock: try await noting(fault) { try await moveClock(fault) }
            case .disk: try await spoilDisk(fault)
            }
        } catch {
            journal.violated(
                Violation(
                    check: "the harness",
                    subject: fault.summary,
                    message: "the fault could not be made or undone: \(error)"
                )
            )
        }
    }

    private func noting(
        _ fault: PlannedFault,
        _ body: () async throws -> Void
    ) async rethrows {
        journal.began(fault)
        defer { journal.ended(fault) }
        try await body()
    }

    private func last(_ fault: PlannedFault) async {
        await cluster.pause(.milliseconds(fault.lasts))
    }

    // MARK: Processes

    private func onProcesses(_ fault: PlannedFault) async throws {
        switch fault.kind {
        case .killAll, .powerCutAll:
            // Acquire the replacement lock before the node locks, to avoid a deadlock. A running
            // replacement may be waiting for a node to restart, and the restart needs that node's
            // lock.
            await replacing.alone {
                for slot in cluster.slots { await slot.turn.take() }
                await noting(fault) { await endAll(fault) }
                for slot in cluster.slots { await slot.turn.give() }
            }
        case .wipe, .rollback:
            try await replacing.alone {
                let slot = cluster.slots[fault.slots[0]]
                try await slot.turn.alone {
                    try await noting(fault) {
                        if fault.kind == .rollback {
                            try await rollingBack.alone { try await rollBack(slot, fault) }
                        }
                        try await wipe(slot, fault)
                    }
                }
            }
        default:
            let slot = cluster.slots[fault.slots[0]]
            await slot.turn.alone { await noting(fault) { await onOne(slot, fault) } }
        }
    }

    private func onOne(_ slot: Slot, _ fault: PlannedFault) async {
        switch fault.kind {
        case .pause:
            let process = slot.process
            process?.signal(SIGSTOP)
            await last(fault)
            process?.signal(SIGCONT)
        case .suspend: await suspend(slot, fault)
        case .restart:
            await cluster.stop(slot)
            await cluster.bringUp(slot)
        default:
            countUnsyncedLoss(slot, fault)
            await cluster.kill(slot)
            await last(fault)
            await cluster.bringUp(slot)
        }
    }

    /// Pauses a node and cuts its network links, then resumes it before restoring the links. If the
    /// node was a leader, it may briefly keep acting as one although a new leader has been elected.
    private func suspend(_ slot: Slot, _ fault: PlannedFault) async {
        let links = linksToCut(fault)
        let process = slot.process
        process?.signal(SIGSTOP)
        for link in links { link.cut(by: fault.number) }
        await last(fault)
        process?.signal(SIGCONT)
        await cluster.pause(Self.reconnection)
        for link in links { link.mend(by: fault.number) }
    }

    private func countUnsyncedLoss(_ slot: Slot, _ fault: PlannedFault) {
        if fault.kind.losesUnsynced, slot.state.withLock({ $0.forgets }) {
            journal.count(.unsyncedLost)
        }
    }

    private func endAll(_ fault: PlannedFault) async {
        for slot in cluster.slots { countUnsyncedLoss(slot, fault) }
        await cluster.killAll()
        await last(fault)
        await cluster.bringUpAll()
    }

    // MARK: A lost disk

    /// Copies a running node's disk, lets the node work on, and then starts it on the copy.
    private func rollBack(_ slot: Slot, _ fault: PlannedFault) async throws {
        // The plan keeps other faults away only from the planned time. If an earlier replacement
        // has delayed this fault, the disk is just emptied.
        guard journal.faultTime - fault.startsAt < FaultPlan.recovery, let process = slot.process
        else { return }
        let data = cluster.dataDirectory(slot)
        let snapshot = data + ".snapshot"
        do {
            process.signal(SIGSTOP)
            defer { process.signal(SIGCONT) }
            // The signal does not interrupt system calls that are under way.
            await cluster.pause(ChaosCluster.pollInterval)
            try FileManager.default.copyItem(atPath: data, toPath: snapshot)
        }
        await cluster.pause(.milliseconds(fault.lasts) - Self.rollbackDowntime)
        await cluster.kill(slot)
        try FileManager.default.removeItem(atPath: data)
        try FileManager.default.moveItem(atPath: snapshot, toPath: data)
        await cluster.pause(Self.rollbackDowntime)
        try await cluster.judgeRollback(slot)
        // The faults that have waited keep their distances, on which the plan's rules depend.
        journal.postponePlan(to: fault.endsAt + FaultPlan.recovery)
    }

    /// Empties a node's disk, and starts the node with the same options. No admin takes part.
    private func wipe(_ slot: Slot, _ fault: PlannedFault) async throws {
        let lost = slot.nodeID
        await cluster.kill(slot)
        try FileManager.default.removeItem(atPath: cluster.dataDirectory(slot))
        if fault.kind == .wipe { await last(fault) }
        let end = ContinuousClock.now + Self.replacementLimit
        repeat {
            guard ContinuousClock.now < end else {
                throw ChaosError.noService("\(fault.summary) takes too long")
            }
            // A disk fault may stop the node again.
            if slot.process == nil { try cluster.begin(slot, after: journal.faultTime) }
            await cluster.pause(ChaosCluster.pollInterval * 3)
            try cluster.readNodeID(slot)
        } while try await !cluster.isSettled(at: slot)
        guard slot.nodeID > lost else { return cluster.blame(slot, "kept its id without its disk") }
        journal.count(.replaced)
    }

    // MARK: Links

    private func cut(_ fault: PlannedFault) async {
        let links = linksToCut(fault)
        guard fault.kind == .flap else {
            for link in links { link.cut(by: fault.number) }
            await last(fault)
            for link in links { link.mend(by: fault.number) }
            return
        }
        let end = journal.faultTime + fault.lasts
        while journal.faultTime < end {
            for link in links { link.cut(by: fault.number) }
            await cluster.pause(Self.flapStep)
            for link in links { link.mend(by: fault.number) }
            await cluster.pause(Self.flapStep)
        }
    }

    private func linksToCut(_ fault: PlannedFault) -> [Link] {
        let fabric = cluster.fabric
        let nodes = cluster.slots.indices.map { Party.node($0) }
        let chosen = fault.slots.map { Party.node($0) }
        switch fault.kind {
        case .cutOneWay: return [fabric.link(chosen[0], chosen[1])].compactMap { $0 }
        case .bridge: return fabric.both(chosen[0], chosen[1])
        default:
            let others = nodes.filter { !chosen.contains($0) }
            return chosen.flatMap { one in others.flatMap { fabric.both(one, $0) } }
        }
    }

    private func worsen(_ fault: PlannedFault) async {
        var quality = Link.Quality()
        switch fault.kind {
        case .delay: quality.delay = fault.strength
        case .jitter: quality.jitter = fault.strength
        default: quality.lossPercent = fault.strength
        }
        let fabric = cluster.fabric
        let chosen = fault.slots.map { Party.node($0) }
        let others = cluster.slots.indices.map { Party.node($0) } + [.clients]
        let links = chosen.flatMap { one in others.flatMap { fabric.both(one, $0) } }
        for link in links { link.worsen(quality, by: fault.number) }
        await last(fault)
        for link in links { link.mend(by: fault.number) }
    }

    // MARK: Clocks and disks

    private func moveClock(_ fault: PlannedFault) async throws {
        let slot = fault.slots[0]
        if fault.kind == .clockJump {
            try cluster.shiftClock(slot, milliseconds: fault.strength)
            await last(fault)
        } else {
            let start = journal.faultTime
            while journal.faultTime < start + fault.lasts {
                let elapsed = journal.faultTime - start
                try cluster.shiftClock(slot, milliseconds: elapsed * fault.strength / 1_000)
                await cluster.pause(Self.driftStep)
            }
        }
        try cluster.shiftClock(slot, milliseconds: 0)
    }

    private func spoilDisk(_ fault: PlannedFault) async throws {
        let slot = cluster.slots[fault.slots[0]]
        var condition = NodeDisk.Condition()
        switch fault.kind {
        case .diskFull: condition.isFull = true
        case .syncFails: condition.failsSyncs = true
        default: condition.syncDelayMilliseconds = fault.strength
        }
        try await noting(fault) {
            let disk = cluster.disks[slot.index]
            let (process, file) = try await disk.turn.alone { [condition] in
                let process = slot.process
                try cluster.setDisk(slot.index, condition)
                await last(fault)
                let file = try disk.fileOfFailedSync
                try cluster.setDisk(slot.index, NodeDisk.Condition())
                return (process, file)
            }
            if let file, let process { await cluster.judgeFailedSync(of: file, slot, process) }
            // Restart the node if the disk fault stopped it, as a container runtime would.
            await slot.turn.alone { if slot.process == nil { await cluster.bringUp(slot) } }
        }
    }
}
