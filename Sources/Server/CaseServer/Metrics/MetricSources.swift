import CaseDirectory
import CaseModel
import CaseServices
import HTTP2Transport
import Primitives
import RaftCore
import ShardRuntime

/// Builds the `/metrics` page from the registered meters and from gauges, which read the node's
/// state on request. A gauge is declared where its value is read: here, or in an extension.
struct MetricSources: Sendable {
    let registry: MetricRegistry
    let meters: ReplicaMeters
    let calls: CallMeters
    let context: ServiceContext
    let log: LogWriter
    let links: PeerLinks?
    let clocks: ClockExchange
    let health: NodeHealth
    let certificates: CertificateWatch
    let backup: BackupJobs
    let indexer: SearchIndexer
    let connections: @Sendable () -> Int
    let watches: @Sendable () -> Int
    let dataDirectory: String
    /// When the node started, in seconds since 1970.
    let startedAt: Double

    func page() async throws -> MetricPage {
        var page = MetricPage()
        let groups = try await context.groupStatistics()
        addNode(to: &page)
        addBackup(to: &page)
        addDamage(to: &page)
        addReplication(of: groups, to: &page)
        addStorage(of: groups, to: &page)
        addCases(in: groups, to: &page)
        addSearch(to: &page)
        await addBacklog(to: &page)
        addCoordination(to: &page)
        addPeers(to: &page)
        addProcess(to: &page)
        registry.write(to: &page)
        return page
    }

    private func addNode(to page: inout MetricPage) {
        let state = context.system.machine.state
        let identity = Series([state.cluster?.id ?? []], by: "node", "cluster", "version") {
            ["\(context.node)", Hex.encode($0), ProgramVersion.text]
        }
        page.gauge(
            "casecluster_node_info",
            "Always 1; the labels say which node this is.",
            identity
        ) { _ in 1 }
        page.gauge(
            "casecluster_node_ready",
            "1 while calls may be sent here, as /readyz says; else 0.",
            health.notReadyReasons.isEmpty ? 1 : 0
        )
        page.gauge(
            "casecluster_node_drained",
            "1 while an admin has drained this node; else 0.",
            state.drainedNode == context.node ? 1 : 0
        )
        page.gauge(
            "casecluster_connections_open",
            "Connections of clients and browsers.",
            connections()
        )
        page.gauge("casecluster_watches_open", "Watches that this node serves.", watches())
        let now = SystemClock.wall().rawValue / 1_000
        let files = Series(certificates.validities, by: "file", "subject") {
            [$0.file, $0.subject]
        }
        page.gauge(
            "casecluster_certificate_left_seconds",
            "Seconds until a certificate that the node shows or trusts expires; negative afterwards.",
            files
        ) { $0.notAfter - now }
        page.gauge(
            "casecluster_certificate_lifetime_seconds",
            "Seconds for which that certificate was issued.",
            files
        ) { $0.notAfter - $0.notBefore }
    }

    private func addBackup(to page: inout MetricPage) {
        let state = context.system.machine.state
        page.gauge(
            "casecluster_backup_age_seconds",
            "Seconds since the backup was last known to have every change; -1 if there is no backup.",
            backup.ageSeconds ?? -1
        )
        page.gauge(
            "casecluster_backup_failing",
            "1 while this node can't write entries or copies to the backup; else 0.",
            state.backup?.problems.count { $0.nodeID == context.node } ?? 0
        )
        page.gauge(
            "casecluster_backup_drill_failed",
            "1 if the backup's last drill failed; else 0.",
            state.backup?.drill.error.isEmpty == false ? 1 : 0
        )
        page.gauge(
            "casecluster_object_storage_failing",
            "1 while this node can't use the object storage's bucket; else 0.",
            state.member(context.node)?.problems.count { $0.kind == .objectStorage } ?? 0
        )
        page.gauge(
            "casecluster_restored_not_open",
            "1 while a restored cluster sends no email and fires no timer; else 0.",
            state.isOnHold ? 1 : 0
        )
    }

    private func addDamage(to page: inout MetricPage) {
        let state = context.system.machine.state
        let damage = state.damage
        let nodes = Series([NodeID.none] + state.activeMembers.map(\.id), by: "damaged_node") {
            [$0 == NodeID.none ? "unknown" : "\($0)"]
        }
        page.gauge(
            "casecluster_replicas_damaged",
            "Replicas on that node with a damaged file, or with rows that differ from the others'.",
            nodes
        ) { node in damage.count { $0.node == node } }
        page.gauge(
            "casecluster_groups_not_compared",
            "Groups of which a replica was down, behind or too busy in the last comparison.",
            state.verification.last.incomplete.count
        )
    }

    private func addCoordination(to page: inout MetricPage) {
        let state = context.system.machine.state
        page.gauge(
            "casecluster_coordinator",
            "The node that leads the system group, as this node knows it; 0 if it knows none.",
            context.system.replica.leadership.leader?.rawValue ?? 0
        )
        page.gauge(
            "casecluster_epoch_incarnation",
            "First half of the coordinator's epoch: grows with a restore from a backup.",
            state.epoch.incarnation
        )
        page.gauge(
            "casecluster_epoch_term",
            "Second half: the system group's term under which the coordinator commands.",
            state.epoch.term.rawValue
        )
        page.gauge(
            "casecluster_archive_run_last_finished",
            "Number of the last nightly run that is finished; 0 before the first.",
            state.archiveRuns.last { $0.finishedAt != nil }?.number ?? 0
        )
        page.gauge(
            "casecluster_clock_offset_seconds",
            "How far the median of the members' clocks is ahead of this machine's, in seconds.",
            Double(clocks.offset.milliseconds) / 1_000
        )
        page.gauge(
            "casecluster_clock_behind_seconds",
            "Seconds by which this machine's clock has fallen behind the time that the node keeps.",
            Double(context.clock.alarm.milliseconds) / 1_000
        )
        page.gauge(
            "casecluster_clock_ahead_seconds",
            "Seconds by which this machine's clock has stepped ahead while an admin has to say if it is right; else 0.",
            Double(context.clock.step?.ahead.milliseconds ?? 0) / 1_000
        )
    }

    private func addProcess(to page: inout MetricPage) {
        let process = ProcessStatistics(dataDirectory: dataDirectory)
        page.gauge(
            "process_resident_memory_bytes",
            "Bytes of memory that the process has in use.",
            process.residentBytes
        )
        page.counter(
            "process_cpu_seconds_total",
            "Seconds of processor time, user and system.",
            process.processorSeconds
        )
        page.gauge("process_open_fds", "Open file descriptors.", process.openDescriptors)
        page.gauge(
            "process_max_fds",
            "File descriptors that the process may have open.",
            process.descriptorsMax
        )
        page.gauge(
            "process_start_time_seconds",
            "When the node started, in seconds since 1970.",
            startedAt
        )
        page.gauge(
            "casecluster_disk_free_bytes",
            "Bytes that the file system of the data directory has left for this process.",
            process.diskFreeBytes
        )
        page.gauge(
            "casecluster_disk_size_bytes",
            "Bytes of that file system.",
            process.diskSizeBytes
        )
    }
}
