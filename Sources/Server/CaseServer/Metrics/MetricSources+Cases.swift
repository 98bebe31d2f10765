import CaseDirectory
import CaseModel
import CaseServices
import CaseStore
import NIOCore
import NIOPosix
import Primitives
import ReplicaStore
import ShardRuntime

/// Gauges of cases and email.
extension MetricSources {
    func addCases(in groups: [GroupStatistics], to page: inout MetricPage) {
        let state = context.system.machine.state
        let led = groups.filter { $0.status.lead == $0.status.id && !$0.cases.isEmpty }
        page.gauge(
            "casecluster_cases",
            "Cases in the shards that this node leads, by status: the sum over all nodes counts each once.",
            Series(CaseStatus.allCases.enumerated(), by: "status") { [$1.label] }
        ) { index, _ in led.reduce(0) { $0 + $1.cases[index] } }
        page.gauge(
            "casecluster_erase_after_years",
            "The setting erase-after; 0 for never.",
            state.settings.eraseAfterYears
        )
        page.gauge(
            "casecluster_mailboxes_failing",
            "Mailboxes of the cluster whose last read failed.",
            state.mailboxes.count { !$0.error.isEmpty }
        )
        page.gauge(
            "casecluster_webhooks_failing",
            "Webhooks of the cluster whose events can't be delivered.",
            state.webhookProblems.count
        )
    }

    func addSearch(to page: inout MetricPage) {
        let indexes = indexer.indexes
        let reaches = indexes.map { (reach: $0.index.reach, store: $0.machine.store.state) }
        page.gauge(
            "casecluster_search_index_bytes",
            "Size of the node's search indexes.",
            indexes.reduce(0) { $0 + $1.index.bytes }
        )
        page.gauge(
            "casecluster_search_index_changes_waiting",
            "Changes of cases that the node's search indexes have yet to write, beside a rebuild.",
            reaches.reduce(0) { sum, shard in
                let unread = Int(shard.store.feedPosition) - Int(shard.reach.followed)
                return sum + max(0, unread) + shard.reach.waiting
            }
        )
        page.gauge(
            "casecluster_search_indexes_rebuilding",
            "Replicas whose search index is missing or being rebuilt.",
            reaches.count { $0.reach.rebuiltSince != nil }
        )
        page.gauge(
            "casecluster_search_indexes_holding_erased",
            "Replicas whose search index may still have erased words in its file.",
            reaches.count { $0.reach.holdsErased }
        )
    }

    /// Adds metrics for the unsent emails and waiting cases in the shards that this node leads.
    func addBacklog(to page: inout MetricPage) async {
        // If the read fails because the disk is stalled or all readers are busy, these metrics have
        // no samples and the rest is served. Their absence shows the failure.
        let backlog = try? await readBacklog().get()
        let now = context.clock.now()
        func age(_ since: Timestamp?) -> Int64 {
            max(0, (now - (since ?? now)).milliseconds / 1_000)
        }
        let known = backlog == nil ? [] : context.system.machine.state.queues.map(\.id)
        let queues = Series(known, by: "queue") { [$0.rawValue] }
        page.gauge(
            "casecluster_cases_unassigned",
            "New and escalated cases in the shards that this node leads.",
            queues
        ) { backlog?.cases[$0]?.count ?? 0 }
        page.gauge(
            "casecluster_case_oldest_unassigned_seconds",
            "Seconds since the oldest of them entered its queue, closed hours included; 0 if none waits.",
            queues
        ) { age(backlog?.cases[$0]?.oldest) }
        page.gauge(
            "casecluster_emails_waiting",
            "Emails that have not left yet, in the shards that this node leads.",
            Series(backlog)
        ) { $0.mails.count }
        page.gauge(
            "casecluster_email_oldest_waiting_seconds",
            "Seconds since the oldest of them was written; 0 if none waits.",
            Series(backlog)
        ) { age($0.mails.oldest) }
    }

    private func readBacklog() -> EventLoopFuture<BacklogSummary> {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let result = loop.makePromise(of: BacklogSummary.self)
        loop.scheduleTask(in: .milliseconds(ServiceContext.statisticsTimeoutMilliseconds)) {
            result.fail(CancellationError())
        }
        context.readers.runIfActive(eventLoop: loop) { [context] () throws -> BacklogSummary in
            var backlog = BacklogSummary()
            for shard in context.shards where shard.isLeader {
                try shard.local?.machine.read { reader throws(StoreError) in try backlog.add(reader)
                }
            }
            return backlog
        }.cascade(to: result)
        return result.futureResult
    }
}
