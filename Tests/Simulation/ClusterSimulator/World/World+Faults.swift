import DiskSimulator
import Primitives
import ReplicaDriver

/// Schedules and injects faults.
extension World {
    /// How long a node with a wrong clock may keep leading, in microseconds. This allows time for a
    /// clock check and its response, a second check, and a few attempts to transfer leadership.
    private static let wrongClockTimeout: Int64 = 8_000_000

    /// How far a timestamp may be ahead of the correct clocks, in milliseconds. Nodes compare
    /// clocks over the network, so they can be off by one round trip.
    private static let aheadMax: Int64 = 100

    /// The pause after which a node's links can break, which is the timeout of a keepalive ping, and
    /// the time that it then needs to connect again, in microseconds.
    private static let linkTimeout: Int64 = 2_000_000
    private static let reconnectTime: Int64 = 300_000

    func planFaults() {
        repeatedly(options.crashEvery) { [unowned self] in crashOne() }
        repeatedly(options.allDownEvery) { [unowned self] in
            coverage[.allDown] += 1
            for node in nodes where node.state == .up {
                if chance(70) {
                    coverage[.powerCut] += 1
                    powerWent(node)
                } else {
                    coverage[.crashOfProcess] += 1
                    killed(node)
                }
            }
        }
        repeatedly(options.pauseEvery) { [unowned self] in
            guard let process = pick(nodes).process else { return }
            coverage[.pause] += 1
            let time = draw(100_000...4_000_000)
            process.pausedUntil = now + time
            let losesLinks = options.pausesBreakLinks && time > Self.linkTimeout
            process.unreachableUntil = losesLinks ? process.pausedUntil + Self.reconnectTime : 0
            // Check stale reads right after the pause, while the node is still processing old
            // messages.
            process.plan(after: 0) { [unowned self, unowned process] in
                for delay in stride(from: Int64(0), through: 20_000, by: 2_000) {
                    process.plan(after: delay) { [unowned self, unowned process] in
                        for id in book.caseIDs.suffix(3) { process.readStale(id) }
                    }
                }
            }
        }
        repeatedly(options.stallEvery) { [unowned self] in
            guard let process = pick(nodes).process else { return }
            coverage[.diskStall] += 1
            process.stalledUntil = now + draw(500_000...8_000_000)
        }
        repeatedly(options.partitionEvery) { [unowned self] in
            if !chance(options.leaderCutPercent) || !cutLeader() { partition() }
        }
        repeatedly(options.fullEvery) { [unowned self] in
            let disk = nodeToFill().disk
            disk.bytesMax = disk.bytesUsed + Int(draw(options.fullBytesLeft))
            plan(after: draw(options.fullTime)) { disk.bytesMax = .max }
        }
        repeatedly(options.failedSyncEvery) { [unowned self] in
            pick(nodes).disk.syncsUntilFailure = Int(draw(1...30))
        }
        repeatedly(options.clockEvery) { [unowned self] in
            moveClock(of: options.hasWrongClockAlone ? nodes[0] : pick(nodes))
        }
        if options.hasWrongClockAlone { watchClock(of: nodes[0], rightAt: now) }
        repeatedly(options.changeEvery) { [unowned self] in changeSomething() }
        if options.rollsDiskBack { planRollback() }
        if options.flipsBit {
            plan(after: draw(options.busyTime / 3...options.busyTime * 2 / 3)) { [unowned self] in
                flipBit()
            }
        }
    }

    private func repeatedly(_ mean: Int64, _ action: @escaping () -> Void) {
        guard mean > 0 else { return }
        plan(after: draw(mean / 2...mean * 3 / 2)) { [unowned self] in
            guard !isHealing else { return }
            action()
            repeatedly(mean, action)
        }
    }

    private func crashOne() {
        let node = options.hasWrongClockAlone ? nodes[0] : pick(nodes)
        guard node.state == .up else { return }
        switch draw(0...9) {
        case 0..<2:
            coverage[.crashOfProcess] += 1
            killed(node)
        case 2:
            coverage[.gracefulStop] += 1
            node.process?.resign()
        case 3..<6:
            coverage[.powerCut] += 1
            powerWent(node)
        default:
            coverage[.powerCutDuringWrite] += 1
            if options.cutsLogWrites { return node.disk.cutSuffix = ".log" }
            node.disk.operationsUntilCut = Int(draw(1...60))
        }
    }

    func partition() {
        let ids = nodes.map(\.id.rawValue)
        let channels: [SimulatedNetwork.Channel] = chance(30) ? [.replicas] : [.replicas, .calls]
        switch draw(0...9) {
        case 0..<3:
            coverage[.oneWayCut] += 1
            for _ in 0..<draw(1...3) { network.cutLink(pick(ids), pick(ids), channels) }
        case 3..<5:
            coverage[.linkCut] += 1
            let (left, right) = (pick(ids), pick(ids))
            network.cutLink(left, right, channels)
            network.cutLink(right, left, channels)
        default:
            coverage[.partition] += 1
            let side = ids.filter { _ in chance(50) }
            for left in ids {
                for right in ids where side.contains(left) != side.contains(right) {
                    network.cutLink(left, right, channels)
                }
            }
            // Also cut some clients off from some nodes.
            for client in clients where chance(50) {
                for id in ids where chance(50) {
                    network.cutLink(client.endpoint, id, [.calls])
                    network.cutLink(id, client.endpoint, [.calls])
                }
            }
        }
        plan(after: draw(200_000...5_000_000)) { [unowned self] in network.openAll() }
    }

    private func nodeToFill() -> SimulatedNode {
        guard options.fullLeaderPercent > 0, chance(options.fullLeaderPercent) else {
            return pick(nodes)
        }
        let leader = leader(of: pick(groups))?.view.id
        return nodes.first { $0.id == leader } ?? pick(nodes)
    }

    /// Cuts a leader off from its peers in one or both directions. Clients can still reach it.
    private func cutLeader() -> Bool {
        guard let leader = leader(of: pick(groups))?.view.id.rawValue else { return false }
        coverage[.leaderCut] += 1
        let (isHeard, hears) = chance(75) ? (false, false) : pick([(true, false), (false, true)])
        for other in nodes.map(\.id.rawValue) where other != leader {
            if !isHeard { network.cutLink(leader, other, [.replicas]) }
            if !hears { network.cutLink(other, leader, [.replicas]) }
        }
        let time = draw(500_000...5_000_000)
        if chance(70) { slowTimers(of: leader, for: time) }
        plan(after: time) { [unowned self] in network.openAll() }
        return true
    }

    /// Slows a node's timers, as on an overloaded machine, so that it detects unresponsive peers
    /// late.
    private func slowTimers(of id: UInt64, for time: Int64) {
        guard let node = node(NodeID(id)) else { return }
        coverage[.lateTimers] += 1
        let before = node.tickFactor
        node.tickFactor = before * Double(draw(3...6))
        plan(after: time) { [unowned self] in
            if !isHealing { node.tickFactor = before }
        }
    }

    private func moveClock(of node: SimulatedNode) {
        switch draw(0...2) {
        case 0:
            coverage[.clockJumpBack] += 1
            node.clock.offset = -draw(1_000...20_000_000)
        case 1:
            coverage[.clockJumpForward] += 1
            node.clock.offset = draw(1_000...20_000_000)
        default:
            // The clock briefly jumps far ahead. The node must never trust this time.
            coverage[.clockJumpForward] += 1
            node.clock.glitch = draw(90_000_000...900_000_000)
            plan(after: draw(10_000...1_000_000)) { node.clock.glitch = 0 }
        }
    }

    /// Checks that a node leads no group once its clock has been wrong for a while. The check is
    /// valid only if no other faults are injected.
    private func watchClock(of node: SimulatedNode, rightAt last: Int64) {
        guard !isHealing else { return }
        let isOff = abs(node.clock.offset) > 2 * ClockSkewCheck.boundMilliseconds * 1_000
        let rightAt = isOff ? last : now
        if now - rightAt > Self.wrongClockTimeout,
            let replica = node.process?.replicas.first(where: { $0.view.role == .leader })
        {
            fail("\(replica.group): node \(node.id) leads, off by \(node.clock.offset) us")
        }
        plan(after: 100_000) { [unowned self] in watchClock(of: node, rightAt: rightAt) }
    }

    /// If only one node's clock is wrong, checks that no timestamp is taken from that clock,
    /// however often the node restarts.
    func checkClock(_ time: Timestamp, of node: SimulatedNode) {
        guard options.hasWrongClockAlone, !isHealing,
            let right = nodes.dropFirst().map({ $0.clock.wall(at: now) }).max()
        else { return }
        let ahead = (time - right).milliseconds
        if ahead > Self.aheadMax { fail("node \(node.id) stamps \(ahead) ms ahead") }
    }

    /// Kills a node and flips a bit in an old, synced log segment.
    private func flipBit() {
        guard !isHealing else { return }
        for node in nodes where node.state == .up {
            let segments = node.disk.paths.filter {
                $0.hasPrefix(node.logPath) && $0.hasSuffix(".log")
            }
            if segments.count > 1 { return damage(node, segments[0], before: segments[1]) }
        }
        plan(after: 1_000_000) { [unowned self] in flipBit() }
    }

    private func damage(_ node: SimulatedNode, _ oldest: String, before next: String) {
        coverage[.flippedBit] += 1
        let bytes = node.disk.bytes(oldest).count
        // An erasure closes a segment early, and nothing reads its unused rest. The next segment's
        // header has its end (`SegmentHeader.previousEnd`).
        let end = node.disk.bytes(next)[32..<40].reversed().reduce(0) { $0 << 8 | Int($1) }
        node.isDamaged = true
        killed(node)
        let (bit, byte) = (Int(draw(0...7)), Int(draw(64...Int64(bytes / 2))))
        node.disk.flipBit(bit, ofByte: byte < end ? byte : end / 2, in: oldest)
    }
}
