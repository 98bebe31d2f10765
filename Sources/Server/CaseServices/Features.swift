import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Logging
import Mail
import RPC
import ShardRuntime

/// Wires up a node's features: their RPCs and their background jobs.
package final class Features: Sendable {
    /// The maximum request size. It is large enough for the longest text plus the largest allowed
    /// fields, tags and channel information.
    package static let requestBytesMax = 1 << 20
    /// The maximum size of an intake request: the largest mail plus message overhead.
    package static let contactBytesMax = IntakeLimits.mailBytesMax + (64 << 10)
    /// The services that need a token.
    package static let services = [
        CasesService.name, IntakeService.name, DirectoryService.name, ClusterService.name,
        MailboxService.name, BackupService.name,
    ]

    private let context: ServiceContext
    private let assignments: Assignments
    private let cluster: ClusterService
    private let watch: WatchService
    private let mail: MailSender
    private let sentCopies: SentCopies
    private let accounts: MailAccounts
    private let intake: IntakeService
    private let mailboxes: MailboxReaders
    private let rules: ServiceRules
    private let upgrades: Upgrades
    private let problems: ProblemReports
    package let backup: BackupJobs
    private let absent: AbsentOwners<ShardMachine>

    /// - Parameters:
    ///   - context: gives access to the node's Raft groups.
    ///   - coordinator: reserves room within an agent's case limit before a case is assigned.
    ///   - cluster: serves the cluster RPCs.
    ///   - mailSecretPath: the file with the mail relay's password or token. Empty if there is
    ///     none.
    ///   - scratchPath: the directory for temporary copies of stores.
    ///   - machineProblems: returns the problems of this node's disk and certificates.
    ///   - metrics: receives the features' meters.
    ///   - logger: receives messages for the operator.
    package init(
        _ context: ServiceContext,
        coordinator: CoordinatorHost,
        cluster: ClusterService,
        mailSecretPath: String,
        scratchPath: String,
        machineProblems: @escaping @Sendable () -> [Problem],
        metrics: MetricRegistry,
        logger: Logger
    ) {
        self.context = context
        self.cluster = cluster
        assignments = Assignments(context: context, coordinator: coordinator)
        watch = WatchService(context: context)
        accounts = MailAccounts(context, relaySecretPath: mailSecretPath)
        intake = IntakeService(context: context)
        backup = BackupJobs(
            accounts: accounts,
            scratchPath: scratchPath,
            log: RateLimitedLogger(logger)
        )
        mailboxes = MailboxReaders(
            accounts: accounts,
            intake: intake,
            metrics: metrics,
            log: RateLimitedLogger(logger)
        )
        coordinator.mailboxes.withLock { [mailboxes] in $0 = mailboxes }
        sentCopies = SentCopies(accounts: accounts, log: RateLimitedLogger(logger))
        mail = MailSender(
            context: context,
            accounts: accounts,
            sentCopies: sentCopies,
            metrics: metrics,
            logger: logger
        )
        rules = ServiceRules(context: context, log: RateLimitedLogger(logger))
        upgrades = Upgrades(context: context, log: RateLimitedLogger(logger))
        problems = ProblemReports(
            context: context,
            backup: backup,
            machine: machineProblems,
            log: RateLimitedLogger(logger)
        )
        absent = AbsentOwners(
            context.shards,
            presence: context.presence,
            clock: context.clock,
            eventLoop: context.system.replica.eventLoop,
            ask: { coordinator.ask($0, $1) },
            directory: { [context] in context.system.machine.state },
            read: { [context] in context.read($1, of: $0, $2) },
            salt: { ServiceContext.randomBytes(CaseLimits.saltBytes) }
        )
    }

    /// The features that are notified of every change to a local shard.
    package var listeners: [any ShardListener] { [watch, mail] }

    /// The number of open watch streams.
    package var watchCount: Int { watch.count }

    /// Registers all client RPCs. As a side effect, leaves `router.messageBytesMax` set to
    /// `contactBytesMax`.
    package func register(in router: inout RPCRouter) {
        router.gate = { [context] call in context.admit(call) }
        router.messageBytesMax = Self.requestBytesMax
        let cases = CasesService(context: context, assignments: assignments)
        cases.register(in: &router)
        ListService(cases: cases).register(in: &router)
        MailService(cases: cases).register(in: &router)
        StatisticsService(context: context).register(in: &router)
        watch.register(in: &router)
        let directory = DirectoryService(context: context, assignments: assignments)
        directory.register(in: &router)
        router.unary(
            CasesMethods.desk,
            calling: DeskService(cases: cases, directory: directory).answer
        )
        ChangesService(context: context, directory: directory).register(in: &router)
        cluster.register(in: &router)
        upgrades.register(in: &router)
        BackupService(jobs: backup).register(in: &router)
        MailboxService(accounts: accounts).register(in: &router)
        router.messageBytesMax = Self.contactBytesMax
        intake.register(in: &router)
        context.serve(&router, CasesMethods.upload, FilesService(cases: cases).upload)
    }

    /// Runs the background jobs until the task is cancelled. Then waits for mail in flight, so that
    /// stopping a node causes no duplicates.
    package func work() async {
        mail.start()
        absent.start()
        async let spreading: Void = upgrades.run()
        async let reading: Void = mailboxes.run()
        async let filing: Void = sentCopies.run()
        async let shipping: Void = backup.run()
        async let reporting: Void = problems.run()
        await rules.run()
        _ = await (spreading, reading, shipping, reporting)
        absent.stop()
        await mail.stop()
        await filing
        await sentCopies.flush()
    }

    /// Ends all watch streams. Their clients resume on other nodes.
    package func endWatches() { watch.stop() }
}
