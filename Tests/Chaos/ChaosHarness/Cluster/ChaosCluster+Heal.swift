import Glibc

extension ChaosCluster {
    /// Undoes all remaining faults and starts any node that is down.
    func heal() async {
        for link in fabric.all { link.heal() }
        for slot in slots {
            do {
                try setDisk(slot.index, NodeDisk.Condition())
                if !clocks.isEmpty { try shiftClock(slot.index, milliseconds: 0) }
            } catch {
                journal.violated(.harness("healing node \(slot.nodeID)", error))
            }
            await slot.turn.alone { if slot.process == nil { await bringUp(slot) } }
        }
    }

    /// The timeout for a graceful shutdown. It is far longer than a shutdown normally takes.
    static let stopLimit = Duration.seconds(60)

    /// Stops a node gracefully. The exit code must be 0, unless the node had a disk fault.
    func stop(_ slot: Slot) async {
        let process = slot.state.withLock { state in
            state.mayEnd = true
            return state.process
        }
        guard let process else { return }
        // Kill the node if it hangs. That counts as a failed shutdown.
        let watch = Task {
            do { try await Task.sleep(for: Self.stopLimit) } catch { return }
            process.signal(SIGKILL)
        }
        process.signal(SIGTERM)
        let status = await process.exit()
        watch.cancel()
        let hadDiskFault = slot.state.withLock { state in
            state.process = nil
            return state.hadDiskFault
        }
        guard status != 0, !hadDiskFault else { return }
        blame(slot, "a clean stop ended with \(status)")
    }

    /// Stops all nodes gracefully.
    func stopAll() async {
        await withTaskGroup(of: Void.self) { group in
            for slot in slots { group.addTask { await self.stop(slot) } }
        }
    }
}
