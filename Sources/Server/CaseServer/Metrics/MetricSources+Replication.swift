import Primitives
import RaftCore
import ShardRuntime

/// Gauges of Raft groups, their log and stores, and the links between nodes.
extension MetricSources {
    func addReplication(of all: [GroupStatistics], to page: inout MetricPage) {
        let groups = Series(all, by: "group") { [$0.label] }
        page.gauge(
            "casecluster_group_leader",
            "The node that leads the group, as this node knows it; 0 if it knows none.",
            groups
        ) { $0.status.lead.rawValue }
        page.gauge(
            "casecluster_group_is_leader",
            "1 where this node leads the group and answers for it; else 0.",
            groups
        ) { $0.isReady && $0.status.lead == $0.status.id ? 1 : 0 }
        page.gauge(
            "casecluster_group_term",
            "The latest Raft term that this replica has seen.",
            groups
        ) { $0.status.term.rawValue }
        page.gauge(
            "casecluster_group_commit_index",
            "Index of the last entry that this replica knows to be on a quorum.",
            groups
        ) { $0.status.commit.rawValue }
        page.gauge(
            "casecluster_group_applied_index",
            "Index of the last entry that this replica's store has applied.",
            groups
        ) { $0.status.applied.rawValue }
        page.gauge(
            "casecluster_group_last_index",
            "Index of the last entry in this replica's log, durable or not.",
            groups
        ) { $0.status.lastIndex.rawValue }
        let lags = all.flatMap { group in group.lags.map { (group: group.label, lag: $0) } }
        page.gauge(
            "casecluster_group_follower_lag_entries",
            "Entries that a member lacks of its leader's log; only on the leader.",
            Series(lags, by: "group", "node") { [$0.group, "\($0.lag.node)"] }
        ) { $0.lag.entries }
        page.gauge(
            "casecluster_group_uncommitted_bytes",
            "Bytes of payload that are proposed and not yet on a quorum; only on the leader.",
            groups
        ) { $0.status.role == .leader ? $0.status.uncommittedBytes : nil }
        page.gauge(
            "casecluster_group_leader_silence_seconds",
            "Seconds since the group's leader was heard of; 0 on the leader, -1 if it never was.",
            groups
        ) { $0.silentMilliseconds.map { Double($0) / 1_000 } ?? -1.0 }
    }

    func addStorage(of all: [GroupStatistics], to page: inout MetricPage) {
        page.gauge(
            "casecluster_log_segments",
            "Segments of the replication log that hold something.",
            log.segmentsKnown
        )
        page.gauge(
            "casecluster_log_bytes",
            "Bytes of those segments.",
            log.segmentsKnown * log.segmentBytesEach
        )
        page.gauge(
            "casecluster_log_full",
            "1 while the disk has no room for the log or a store and writes are refused; else 0.",
            log.lacksSpace ? 1 : 0
        )
        let groups = Series(all, by: "group") { [$0.label] }
        page.gauge("casecluster_store_bytes", "Bytes of a group's SQLite file.", groups) {
            $0.storeBytes
        }
        page.gauge("casecluster_store_wal_bytes", "Bytes of that file's write-ahead log.", groups) {
            $0.storeWALBytes
        }
        page.gauge(
            "casecluster_store_checkpoint_index",
            "Index of the last entry that a completed checkpoint has made durable in the SQLite file.",
            groups
        ) { $0.checkpointIndex.rawValue }
        page.gauge(
            "casecluster_store_checkpoint_age_seconds",
            "Seconds for which something that was applied has waited for a checkpoint; 0 where nothing waits.",
            groups
        ) { Double($0.uncoveredMilliseconds) / 1_000 }
    }

    func addPeers(to page: inout MetricPage) {
        let peers = Series(links?.statistics ?? [], by: "peer") { ["\($0.node)"] }
        page.gauge("casecluster_peer_up", "1 while the link to that node is open; else 0.", peers) {
            $0.isOpen ? 1 : 0
        }
        page.counter(
            "casecluster_peer_sent_bytes_total",
            "Bytes of replication messages sent to that node; snapshots are not among them.",
            peers
        ) { $0.sentBytes }
        page.counter(
            "casecluster_peer_connects_total",
            "How often the link to that node was opened.",
            peers
        ) { $0.opened }
        page.counter(
            "casecluster_peer_dropped_messages_total",
            "Messages to that node that found no room or no link; Raft sends what matters again.",
            peers
        ) { $0.dropped }
    }
}
