import Foundation
import Glibc
import ProcessSupport

/// Starting, stopping and restarting node processes.
extension ChaosCluster {
    /// Starts a node's process and monitors its exit. If the fault plan will end this process with
    /// a power cut, it runs on a disk that loses unsynced writes. `time` is the current position in
    /// the plan, in milliseconds. With `mayEnd`, the caller judges the exit.
    @discardableResult
    func begin(_ slot: Slot, after time: Int, mayEnd: Bool = false) throws -> NodeProcess {
        let named = options.namedPlan
        let forgets = named?.losesUnsynced ?? plan.losesUnsynced(slot: slot.index, from: time)
        let data = dataDirectory(slot)
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        let peers = slots.map { "\(site.advertisedHost($0.host)):\(port)" }
        var start = try NodeProcess.Options(in: directory, name: "node-\(slot.host)")
        start.port = port
        start.hasTLS = site.needsTLS
        start.arguments = [
            "--listen-host", site.host(slot.host), "--advertise", peers[slot.index],
            "--shards", "\(options.shards)",
            // On loopback, all nodes would use the same port.
            "--operations-listen-port", "off",
        ]
        if slots.count == 1 {
            start.arguments += ["--phase-report", phaseFilePath]
        } else {
            start.arguments += [
                "--peers", peers.joined(separator: ","), "--cluster-secret-file", secretPath,
            ]
            if adminToken.isEmpty { start.arguments.append("--bootstrap") }
        }
        start.arguments += named?.arguments ?? Self.smallLimits
        if let control = named?.control { start.program = control }
        start.environment = try environment(slot, data, forgets: forgets)
        start.wrapper = site.wrapper(slot.host)
        start.errorPath = "\(directory.path)/node-\(slot.host).errors"
        let process = try NodeProcess.begin(start)
        slot.state.withLock { state in
            state.process = process
            state.forgets = forgets
            state.hadDiskFault = state.hasDiskFault
            state.mayEnd = mayEnd
        }
        Task { self.ended(slot, process, await process.exit()) }
        return process
    }

    private func environment(
        _ slot: Slot,
        _ data: String,
        forgets: Bool
    ) throws -> [String: String] {
        // A named plan measures time, so its nodes load only the libraries that it needs.
        let clock = clocks.isEmpty ? nil : clocks[slot.index]
        var environment = try clock?.environment() ?? [:]
        let always = options.namedPlan == nil ? [libraries.source.path, libraries.disk.path] : []
        environment["LD_PRELOAD"] =
            (always + [forgets ? libraries.unsynced.path : nil, clock?.libraries].compactMap { $0 })
            .joined(separator: " ")
        environment["SOURCE_ADDRESS"] = site.host(slot.host)
        environment["DISK_ROOT"] = data
        environment["DISK_FAULTS"] = disks[slot.index].path
        if forgets { environment["UNSYNCED_ROOT"] = data }
        if let name = options.deliberate { environment["CASECLUSTER_FAULT"] = name }
        return environment
    }

    /// Handles the exit of a process, which may be intended, caused by a disk fault, or unexpected.
    private func ended(_ slot: Slot, _ process: NodeProcess, _ status: Int32) {
        let (wasAsked, hadDiskFault) = slot.state.withLock { state in
            // If this is no longer the node's current process, the harness has already stopped it
            // on purpose. Treat the exit as intended.
            guard state.process === process else { return (true, state.hadDiskFault) }
            state.process = nil
            return (state.mayEnd, state.hadDiskFault)
        }
        if wasAsked { return }
        // A node may exit with an error after a disk fault. A crash or corrupt data is still a
        // violation.
        if hadDiskFault, status > 0, status != Self.damagedExit {
            if status == Self.diskFailedExit { journal.count(.stoppedByDisk) }
            // Do not restart the node here. The task that injected the disk fault does that.
            return
        }
        let said = (try? process.complaint) ?? "nothing that could be read"
        blame(slot, "ended by itself with \(status): \(said)")
        // Restart the node, so that the run continues with all nodes and can find further
        // violations.
        let restarts = slot.state.withLock { state in
            state.restarts += 1
            return state.restarts
        }
        guard restarts <= Self.restartsMax else { return }
        Task {
            await slot.turn.alone { if slot.process == nil, !slot.isOver { await bringUp(slot) } }
        }
    }

    /// Checks that a node exits with `diskFailedExit` after a failed sync. If it kept running, it
    /// could lose acknowledged writes.
    func judgeFailedSync(of file: String, _ slot: Slot, _ process: NodeProcess) async {
        let watch = Task {
            do { try await Task.sleep(for: Self.failedSyncLimit) } catch { return }
            blame(slot, "goes on after a failed sync of \(file)")
            process.signal(SIGKILL)
        }
        let status = await process.exit()
        watch.cancel()
        // Death by a signal is allowed, because another fault may have killed the node first.
        guard status != Self.diskFailedExit, status > 0 else { return }
        blame(slot, "ended with \(status), not \(Self.diskFailedExit), when a sync failed")
    }

    /// Starts a node whose disk was rolled back, and checks that it exits with `damagedExit`.
    func judgeRollback(_ slot: Slot) async throws {
        let process = try begin(slot, after: journal.faultTime, mayEnd: true)
        let watch = Task {
            do { try await Task.sleep(for: Self.startLimit) } catch { return }
            process.signal(SIGKILL)
        }
        let status = await process.exit()
        watch.cancel()
        let isMarked = FileManager.default.fileExists(atPath: dataDirectory(slot) + "/rolled-back")
        if status == Self.damagedExit, isMarked {
            journal.count(.stoppedByRollback)
        } else if !slot.state.withLock({ $0.hadDiskFault }) {
            let complaint = try process.complaint
            blame(slot, "did not refuse a disk that was rolled back (\(status)): \(complaint)")
        }
    }

    /// Kills a node with SIGKILL and marks its exit as intended.
    func kill(_ slot: Slot) async {
        let process = slot.state.withLock { state in
            state.mayEnd = true
            return state.process
        }
        await process?.kill()
        slot.state.withLock { $0.process = nil }
    }

    /// Kills all nodes at the same moment.
    func killAll() async {
        for slot in slots { slot.state.withLock { $0.mayEnd = true } }
        for slot in slots { slot.process?.signal(SIGKILL) }
        for slot in slots { await kill(slot) }
    }

    /// Starts all stopped nodes concurrently, because none listens until there is a quorum.
    func bringUpAll() async {
        await withTaskGroup(of: Void.self) { group in
            for slot in slots where slot.process == nil {
                group.addTask { await self.bringUp(slot) }
            }
        }
    }

    /// Starts a stopped node and waits until it listens.
    func bringUp(_ slot: Slot) async {
        let clock = ContinuousClock()
        let end = clock.now + Self.startLimit
        while clock.now < end {
            do {
                if slot.process == nil { try begin(slot, after: journal.faultTime) }
                guard let process = slot.process else { continue }
                try await process.untilItListens()
                return
            } catch {
                // Retry the start only if a disk fault may have made it fail. `ended` has already
                // handled the process's exit.
                guard slot.state.withLock({ $0.hadDiskFault }) else { break }
                await pause(Self.pollInterval * 3)
            }
        }
        blame(slot, "did not come back")
    }
}
