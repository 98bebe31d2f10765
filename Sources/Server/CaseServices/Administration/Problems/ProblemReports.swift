import CaseAPI
import CaseDirectory
import Primitives
import ShardRuntime

/// Measures this node's problems, and records them in the system group so that every node lists
/// them.
struct ProblemReports: Sendable {
    private static let interval = Duration.seconds(1)
    /// The further pause between measurements while no shard changes and nothing is wrong.
    private static let idlePause = Duration.seconds(4)
    /// The pause before a report is repeated, or is replaced only because its words have changed.
    private static let repeatTime = Duration.seconds(30)
    /// The backup has a problem if it stays more than this far behind, for this long.
    private static let backupLagSeconds: Int64 = 60

    let context: ServiceContext
    let backup: BackupJobs
    /// Returns the problems of this node's disk and certificates, and of the model endpoints.
    let machine: @Sendable () -> [Problem]
    let log: RateLimitedLogger
    private let alarm = JobAlarm()

    /// Runs until its task is cancelled.
    func run() async {
        // Measure in a task of its own, because a report waits while the disk is full.
        async let measuring: Void = measure()
        await report()
        await measuring
    }

    private func measure() async {
        var backupWasCurrentAt = ContinuousClock.now
        var lastApplied: [LogIndex?] = []
        let again = JobAlarm()
        repeat {
            var measured = machine() + context.nodeProblems.stoppedTriggers(at: context.clock.now())
            let state = context.system.machine.state
            // A target that hangs causes no error, so the coordinator also watches the backup's
            // age.
            if !context.system.isLeader || (backup.ageSeconds ?? 0) <= Self.backupLagSeconds {
                backupWasCurrentAt = .now
            } else if backupWasCurrentAt + .seconds(Self.backupLagSeconds) < .now,
                state.backup?.problems.isEmpty == true
            {
                measured.append(Problem(.backup, "the latest changes are not in it"))
            }
            if let reason = context.objects.problem {
                measured.append(Problem(.objectStorage, reason))
            }
            let hasSuspended = context.shards.contains {
                $0.isLeader && ($0.local?.machine.store.state.suspendedSize ?? 0) > 0
            }
            if hasSuspended {
                measured.append(Problem(.suspendedCases, "they came above the limit widget-cases"))
            }
            context.nodeProblems.update(
                measured: measured,
                hasWaitingMail: context.shards.contains {
                    $0.isLeader && $0.local?.machine.store.state.nextDeliveryAt != nil
                },
                isInUse: { address in
                    address.isEmpty
                        ? state.mailboxes.isEmpty || !state.settings.emailRelay.isEmpty
                        : state.mailbox(address) != nil
                }
            )
            let own = context.nodeProblems.own
            if state.member(context.node)?.problems != own { alarm.ring() }
            let applied = context.shards.map { $0.local?.machine.applied.index }
            if exchange(&lastApplied, with: applied) != applied || !own.isEmpty { again.ring() }
        } while await context.wait(for: again, after: Self.interval, atMost: Self.idlePause)
    }

    private func report() async {
        var last: (problems: [Problem], at: ContinuousClock.Instant)?
        while await context.wait(for: alarm, after: Self.interval) {
            let (state, own) = (context.system.machine.state, context.nodeProblems.own)
            guard let record = state.member(context.node), record.problems != own else { continue }
            if let last, last.at + Self.repeatTime > .now,
                last.problems.elementsEqual(own, by: { $0.hasSameSubject(as: $1) })
            {
                continue
            }
            do {
                try await context.proposeSystem(.reportProblems(context.node, own))
                last = (own, .now)
            } catch {
                log.notice(
                    "failed to report this node's problems",
                    metadata: ["reason": "\(error)"]
                )
            }
        }
    }
}
