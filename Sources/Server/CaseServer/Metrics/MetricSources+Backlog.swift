import CaseDirectory
import CaseModel
import CaseServices
import CaseStore
import NIOCore
import NIOPosix
import Primitives
import ShardRuntime

extension MetricSources {
    /// Adds metrics for the unsent mails and waiting cases in the shards that this node leads.
    func addBacklog(_ page: inout MetricPage) async {
        // If the read fails because the disk is stalled or all readers are busy, omit the four
        // backlog metrics and serve the rest. Their absence shows the failure.
        guard let backlog = try? await readBacklog().get() else { return }
        let now = context.clock.now()
        func age(_ since: Timestamp?) -> Int64 {
            max(0, (now - (since ?? now)).milliseconds / 1_000)
        }
        page.add(.mailsWaiting, value: backlog.mails.count)
        page.add(.mailOldest, value: age(backlog.mails.oldest))
        for queue in context.system.machine.state.queues {
            let line = backlog.cases[queue.id]
            page.add(.casesWaiting, queue.id.rawValue, value: line?.count ?? 0)
            page.add(.caseOldest, queue.id.rawValue, value: age(line?.oldest))
        }
    }

    private func readBacklog() -> EventLoopFuture<WaitingWork> {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let result = loop.makePromise(of: WaitingWork.self)
        loop.scheduleTask(in: .milliseconds(ServiceContext.figuresMillisecondsMax)) {
            result.fail(CancellationError())
        }
        context.readers.runIfActive(eventLoop: loop) { [context] () throws -> WaitingWork in
            var backlog = WaitingWork()
            for shard in context.shards where shard.isLeader {
                try shard.local?.machine.read { reader throws(StoreError) in try backlog.add(reader)
                }
            }
            return backlog
        }.cascade(to: result)
        return result.futureResult
    }
}
