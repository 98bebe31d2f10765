import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Foundation
import Mail
import Primitives
import ShardRuntime
import Synchronization

/// Reads all mailboxes while this node is the coordinator.
///
/// An email is moved out of the inbox only after its case is committed. After a crash, or if two
/// nodes read the same inbox, an email can be submitted twice. Intake detects such duplicates.
final class MailboxReaders: MailboxProgress {
    /// The longest time between two reads, and between two attempts to connect.
    private static let interval = Duration.seconds(20)
    /// How often a missing key is asked for, and a failed sign-in is checked for a correction.
    private static let checkInterval = Duration.milliseconds(500)
    /// Short, because scheduled replies wait for a new coordinator's first read.
    private static let roundPause = Duration.milliseconds(100)
    /// How often to update `emptiedAt`, the time at which a mailbox's inbox was last fully read.
    /// Each update costs a replicated command.
    private static let emptiedInterval = TimeSpan.seconds(6 * 3_600)
    /// How long a mailbox shows that an email was given up. Its sender still waits for a reply.
    private static let gaveUpShownTime = TimeSpan.days(1)

    private struct State {
        var isStopping = false
        var running: Set<String> = []
        /// For each mailbox, the start of the last read that left no email unread.
        var readAt: [String: Timestamp] = [:]
        /// The mailboxes to read without waiting for new email.
        var wanted: Set<String> = []
        var interrupts: [String: WaitInterrupt] = [:]

        /// Makes the readers that wait for new email look at this state and the directory.
        func interruptReaders() { for interrupt in interrupts.values { interrupt.signal() } }
    }

    private let accounts: MailAccounts
    private let importer: EmailImporter
    private let log: RateLimitedLogger
    private let state = Mutex(State())
    private var context: ServiceContext { accounts.context }

    init(
        accounts: MailAccounts,
        intake: IntakeService,
        metrics: MetricRegistry,
        log: RateLimitedLogger
    ) {
        (self.accounts, self.log) = (accounts, log)
        importer = EmailImporter(accounts: accounts, intake: intake, metrics: metrics, log: log)
    }

    var reads: [MailboxRead] {
        let (directory, readAt) = (context.system.machine.state, state.withLock { $0.readAt })
        return directory.mailboxes.map {
            MailboxRead(
                queue: directory.queueID(ofMailbox: $0.email),
                at: readAt[$0.email] ?? .zero
            )
        }
    }

    func readNow() {
        state.withLock {
            $0.wanted = $0.running
            $0.interruptReaders()
        }
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.fetchKeys() }
            let alarm = JobAlarm()
            repeat {
                state.withLock { $0.interruptReaders() }
                let directory = context.system.machine.state
                guard context.system.isLeader, !directory.isClosed else { continue }
                for mailbox in directory.mailboxes
                where state.withLock({ $0.running.insert(mailbox.email).inserted }) {
                    group.addTask { [self] in
                        await keepReading(mailbox)
                        state.withLock {
                            $0.running.remove(mailbox.email)
                            $0.readAt[mailbox.email] = nil
                            $0.interrupts[mailbox.email] = nil
                        }
                        alarm.ring()
                    }
                }
            } while await context.wait(for: alarm, after: Self.roundPause)
            state.withLock {
                $0.isStopping = true
                $0.interruptReaders()
            }
        }
    }

    /// Fetches any missing decryption keys for sign-ins from peers. Every node does this in
    /// advance, because the node that created a key may be down when the key is needed.
    private func fetchKeys() async {
        let alarm = JobAlarm()
        repeat {
            let directory = context.system.machine.state
            let secrets = directory.mailboxes.flatMap { [$0.secret, $0.smtpSecret] }
            for secret in secrets + directory.mailProviders.map(\.secret) {
                do { _ = try await accounts.open(secret) } catch {
                    alarm.ring()
                    log.notice(
                        "failed to decrypt a mailbox's credentials",
                        metadata: ["reason": "\(error)"]
                    )
                }
            }
        } while await context.wait(for: alarm, after: Self.checkInterval)
    }

    /// Returns the mailbox's current record. Nil if this node should no longer read it, or if it
    /// has moved to another server or user.
    private func current(_ first: MailboxRecord) -> MailboxRecord? {
        guard context.system.isLeader, !state.withLock({ $0.isStopping }),
            let now = context.system.machine.version.state.mailbox(first.email),
            (now.imap, now.user, now.connectedAt) == (first.imap, first.user, first.connectedAt)
        else { return nil }
        return now
    }

    private func keepReading(_ first: MailboxRecord) async {
        let (address, reader) = (first.email, MailboxReader(importer))
        // Each failure adds a second to the pause before the next attempt.
        var failures = 0
        while let mailbox = current(first) {
            let progress = reader.progress
            do {
                let interrupt = try WaitInterrupt()
                state.withLock { $0.interrupts[address] = interrupt }
                let connection = try await accounts.connect(to: mailbox) { [self] in
                    current(first) == nil
                }
                try await reader.open(mailbox, connection)
                while let mailbox = current(first) {
                    try await read(mailbox, reader, connection)
                    failures = 0
                    try await blocking { [self] in
                        try connection.waitForMail(Self.interval, interrupt: interrupt) {
                            state.withLock { $0.wanted.contains(address) }
                                || current(first)?.backlog != mailbox.backlog
                        }
                    }
                }
            } catch is CancellationError {
                return
            } catch {
                accounts.forget(address)
                // Mail servers end sessions, also in the middle of a long read, so report only
                // repeated failures without progress. A report also ends a restored cluster's hold.
                failures = reader.progress > progress ? 1 : failures + 1
                if failures > 1 {
                    await report((error as? WireError)?.message ?? "\(error)", of: address)
                }
                let end = ContinuousClock.now + min(Self.interval, .seconds(failures))
                // A corrected sign-in ends the pause.
                while end > .now, current(first)?.secret == mailbox.secret,
                    current(first)?.signedInAt == mailbox.signedInAt
                {
                    guard await pause(Self.checkInterval) else { return }
                }
                // A renewed OAuth token changes the secret too, and must not cause a busy loop.
                guard await pause(Self.checkInterval) else { return }
            }
        }
    }

    private func read(
        _ mailbox: MailboxRecord,
        _ reader: MailboxReader,
        _ connection: IMAPConnection
    ) async throws {
        let address = mailbox.email
        state.withLock { _ = $0.wanted.remove(address) }
        let began = context.clock.now()
        let result = try await reader.read(mailbox, connection)
        if result.isComplete { state.withLock { $0.readAt[address] = began } }
        await report(result.problem, of: address, readAt: began)
    }

    private func report(_ problem: String, of address: String, readAt: Timestamp = .zero) async {
        if !problem.isEmpty {
            importer.problems.add(.unreadable)
            log.notice(
                "failed to read a mailbox",
                metadata: ["mailbox": "\(address)", "reason": "\(problem)"]
            )
        }
        do {
            try await accounts.update(address) {
                let hasGivenUp = problem.isEmpty && $0.gaveUpAt + Self.gaveUpShownTime > readAt
                $0.set(\.readingProblem, to: hasGivenUp ? EmailImporter.gaveUp : problem)
                if problem.isEmpty, $0.emptiedAt + Self.emptiedInterval < readAt {
                    $0.emptiedAt = readAt
                }
            }
        } catch {
            log.notice("failed to record a mailbox's status", metadata: ["reason": "\(error)"])
        }
    }
}

extension MailboxRecord {
    /// Sets one part of `problem`.
    mutating func set(_ part: WritableKeyPath<MailboxRecord, String>, to words: String) {
        self[keyPath: part] = words
        error = [readingProblem, sendingProblem, sentFolderProblem].filter { !$0.isEmpty }
            .joined(separator: "; ")
    }
}
