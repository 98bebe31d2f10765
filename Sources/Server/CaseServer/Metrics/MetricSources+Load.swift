import CaseAPI
import Primitives
import ShardRuntime

extension MetricSources {
    /// Returns the node's main load statistics for display to an operator. They are a subset of
    /// `/metrics`.
    func load() async throws -> LoadResponse {
        let groups = try await context.groupStatistics()
        let (commit, sync) = (meters.commit.value, meters.logSync.value)
        let process = ProcessStatistics(dataDirectory: dataDirectory)
        let now = SystemClock.monotonicNanoseconds()
        return LoadResponse.with {
            $0.nodeID = context.node.rawValue
            $0.clockNs = now
            $0.uptimeMs = UInt64(max(0, Double(SystemClock.wall().rawValue) - startedAt * 1_000))
            $0.notReadyReasons = health.notReadyReasons
            $0.calls = calls.ended
            $0.callsOpen = calls.open
            $0.connections = UInt64(connections())
            $0.commands = meters.proposed.value
            $0.commits = commit.count
            $0.commitNs = commit.nanoseconds
            $0.syncs = sync.count
            $0.syncNs = sync.nanoseconds
            $0.logBytes = UInt64(log.segmentsKnown * log.segmentBytesEach)
            $0.diskFreeBytes = process.diskFreeBytes
            $0.diskSizeBytes = process.diskSizeBytes
            $0.residentBytes = process.residentBytes
            $0.processorMs = UInt64(process.processorSeconds * 1_000)
            $0.groups = groups.map(GroupLoad.init)
        }
    }
}

extension GroupLoad {
    init(_ statistics: GroupStatistics) {
        self.init()
        let status = statistics.status
        group = status.group.rawValue
        leader = status.lead.rawValue
        leads = statistics.isReady && status.lead == status.id
        term = status.term.rawValue
        commitIndex = status.commit.rawValue
        appliedIndex = status.applied.rawValue
        lags = statistics.lags.map { lag in
            MemberLag.with {
                $0.nodeID = lag.node.rawValue
                $0.entries = lag.entries
            }
        }
        storeBytes = statistics.storeBytes + statistics.storeWALBytes
        silentMs = statistics.silentMilliseconds ?? -1
    }
}
