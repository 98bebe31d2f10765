import CaseClient

/// The metrics derived from two samples: the rates between them and the state in the later sample.
struct TopMetrics: Sendable {
    struct Node: Sendable {
        let id: UInt64
        let address: String
        /// The node's counters, or nil if the node did not respond.
        let load: LoadResponse?
        /// The rates since the previous sample. Nil if there is no previous sample or the node has
        /// restarted since.
        let rates: Rates?
        /// The number of groups that the node leads.
        let leads: Int
    }

    /// A node's per-second rates and mean latencies.
    struct Rates: Sendable {
        let calls: Double
        let commands: Double
        let commitMilliseconds: Double?
        let syncs: Double
        let syncMilliseconds: Double?
        /// CPU usage as a percentage of one core.
        let processorPercent: Double

        init?(_ old: LoadResponse, _ new: LoadResponse) {
            guard new.clockNs > old.clockNs, new.uptimeMs >= old.uptimeMs, new.calls >= old.calls
            else { return nil }
            let seconds = Double(new.clockNs - old.clockNs) / 1e9
            func rate(_ old: UInt64, _ new: UInt64) -> Double { Double(new &- old) / seconds }
            func mean(_ count: UInt64, _ nanoseconds: UInt64) -> Double? {
                count == 0 ? nil : Double(nanoseconds) / Double(count) / 1e6
            }
            calls = rate(old.calls, new.calls)
            commands = rate(old.commands, new.commands)
            commitMilliseconds = mean(new.commits &- old.commits, new.commitNs &- old.commitNs)
            syncs = rate(old.syncs, new.syncs)
            syncMilliseconds = mean(new.syncs &- old.syncs, new.syncNs &- old.syncNs)
            processorPercent = rate(old.processorMs, new.processorMs) / 10
        }
    }

    /// The state of one replication group. The values come from its leader if the leader responded.
    struct Group: Sendable {
        let group: UInt32
        let leader: UInt64
        let term: UInt64
        let commitIndex: UInt64
        /// The number of entries by which the slowest replica lags. Nil if no leader responded.
        let lag: UInt64?
        /// The node ID of the slowest replica, or 0 if no replica lags.
        let laggard: UInt64
        let commitsPerSecond: Double?
        /// The size of the largest replica's store, in bytes.
        let storeBytes: UInt64

        var name: String { group == 0 ? "system" : "shard \(group - 1)" }
    }

    let status: StatusResponse
    let nodes: [Node]
    let groups: [Group]

    init(_ sample: TopSample, after old: TopSample?) {
        status = sample.status
        let held = sample.loads.mapValues { load in
            Dictionary(load.groups.map { ($0.group, $0) }) { first, _ in first }
        }
        nodes = sample.status.nodes.map { node in
            let load = sample.loads[node.nodeID]
            let before = old?.loads[node.nodeID]
            return Node(
                id: node.nodeID,
                address: node.address,
                load: load,
                rates: load.flatMap { load in before.flatMap { Rates($0, load) } },
                leads: held[node.nodeID]?.values.count { $0.leads } ?? 0
            )
        }
        groups = sample.status.groups.map { known in
            let replicas = sample.loads.values.flatMap(\.groups).filter { $0.group == known.group }
            return Group(known, replicas, Self.pace(of: known.group, sample, old))
        }
    }

    /// Returns a group's commits per second, computed from two samples of the same node.
    private static func pace(_ group: UInt32, _ new: LoadResponse, _ old: LoadResponse) -> Double? {
        guard let before = old.groups.first(where: { $0.group == group }),
            let now = new.groups.first(where: { $0.group == group }),
            new.clockNs > old.clockNs, now.commitIndex >= before.commitIndex
        else { return nil }
        let seconds = Double(new.clockNs - old.clockNs) / 1e9
        return Double(now.commitIndex - before.commitIndex) / seconds
    }

    private static func pace(
        of group: UInt32,
        _ sample: TopSample,
        _ old: TopSample?
    ) -> Double? {
        let paces = sample.loads.compactMap { id, load in
            old?.loads[id].flatMap { pace(group, load, $0) }
        }
        return paces.max()
    }
}

extension TopMetrics.Group {
    fileprivate init(_ known: GroupStatus, _ replicas: [GroupLoad], _ pace: Double?) {
        let leading = replicas.filter(\.leads).max { $0.term < $1.term }
        let newest = leading ?? replicas.max { $0.term < $1.term }
        group = known.group
        // Prefer the leader's own report. Otherwise use the view of the other replicas.
        leader = newest?.leader ?? known.leader
        term = newest?.term ?? known.term
        commitIndex = newest?.commitIndex ?? known.commitIndex
        let last = leading?.lags.max { $0.entries < $1.entries }
        lag = leading.map { _ in last?.entries ?? 0 }
        laggard = (last?.entries ?? 0) > 0 ? last?.nodeID ?? 0 : 0
        commitsPerSecond = pace
        storeBytes = replicas.map(\.storeBytes).max() ?? 0
    }
}
