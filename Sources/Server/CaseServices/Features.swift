import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Logging
import Mail
import RPC
import RPCServer
import ShardRuntime

/// A node's features. Each has one paragraph in `init`, which registers its calls and its jobs.
package final class Features: Sendable {
    /// The maximum request size. It is large enough for the longest text plus the largest allowed
    /// fields, tags and channel information.
    package static let requestBytesMax = 1 << 20
    /// The maximum size of an intake request: the largest email plus message overhead.
    package static let contactBytesMax = IntakeLimits.mailBytesMax + (64 << 10)
    /// The services for clients.
    package static let services = [
        CasesService.name, IntakeService.name, DirectoryService.name, ClusterService.name,
        MailboxService.name, TriggerService.name, BackupService.name, AccessService.name,
        SingleSignOnService.name, VisitorService.name,
        CustomerService.name, HelpCenterService.name, ArticleService.name, SuggestionService.name,
        AssistantReportService.name, WebhookService.name, ImportService.name,
        StorageService.name,
    ]

    package let backup: BackupJobs
    /// The features that are notified of every change to a local shard.
    package let listeners: [any ShardListener]
    private let watch: WatchService
    private let jobs: [@Sendable () async -> Void]

    /// - Parameters:
    ///   - context: gives access to the node's Raft groups.
    ///   - router: receives the client RPCs, and the gate that authenticates them.
    ///   - coordinator: reserves room within an agent's case limit before a case is assigned.
    ///   - cluster: serves the cluster RPCs.
    ///   - mailSecretPath: the file with the email relay's password or token. Empty if there is
    ///     none.
    ///   - scratchPath: the directory for temporary copies of stores.
    ///   - rescue: keeps the rescue file.
    ///   - machineProblems: returns the problems of this node's disk and certificates.
    ///   - metrics: receives the features' meters.
    ///   - logger: receives messages for the operator.
    package init(
        _ context: ServiceContext,
        router: inout RPCRouter,
        coordinator: CoordinatorHost,
        cluster: ClusterService,
        mailSecretPath: String,
        scratchPath: String,
        rescue: RescueStorage,
        machineProblems: @escaping @Sendable () -> [Problem],
        metrics: MetricRegistry,
        logger: Logger
    ) {
        var jobs: [@Sendable () async -> Void] = []
        var log: RateLimitedLogger { RateLimitedLogger(logger) }
        router.gate = { call in context.admit(call) }
        router.resolver = CaseNumberResolver(context: context)
        router.messageBytesMax = Self.requestBytesMax

        let alarms = context.alarms
        context.system.machine.listen { _ in alarms.ringAll() }
        context.system.whenLeadershipChanges(alarms.ringAll)
        for shard in context.shards { shard.whenLeadershipChanges(alarms.ringAll) }
        coordinator.onTick.set { alarms.ring(dueBy: $0) }
        jobs.append {
            while await context.sleep(for: JobAlarms.safetyInterval) { alarms.ringAll() }
        }

        let assignments = Assignments(context: context, coordinator: coordinator)
        let cases = CasesService(context: context, assignments: assignments)
        cases.register(in: &router)
        ListService(cases: cases).register(in: &router)
        BulkService(cases: cases).register(in: &router)
        MentionService(cases: cases).register(in: &router)
        RedactionService(cases: cases).register(in: &router)
        SearchService(context: context).register(in: &router)
        StatisticsService(context: context).register(in: &router)
        AssistantReportService(context: context).register(in: &router)

        CustomerService(context: context).register(in: &router)
        ExportService(cases: cases).register(in: &router)

        ArticleService(context: context).register(in: &router)
        SuggestionService(cases: cases).register(in: &router)
        jobs.append { await context.articleIndex.run(context) }

        HelpCenterService(context: context).register(in: &router)

        ArticleImageService(context: context).register(in: &router)
        jobs.append { [log] in await ArticleImageSweep.run(context, log: log) }

        let chats = ChatHints(context: context)
        chats.register(in: &router, cases)

        watch = WatchService(context: context, chats: chats)
        watch.register(in: &router)

        let directory = DirectoryService(context: context, assignments: assignments)
        directory.register(in: &router)
        AuditLogService(context: context, directory: directory).register(in: &router)
        WidgetService(directory: directory).register(in: &router)
        BlockedSenderService(directory: directory).register(in: &router)

        let desk = DeskService(cases: cases, directory: directory, hints: chats)
        router.unary(CasesMethods.desk, calling: desk.answer)

        let absent = AbsentAssignees(
            context.shards,
            presence: context.presence,
            clock: context.clock,
            eventLoop: context.system.replica.eventLoop,
            ask: { coordinator.ask($0, $1) },
            directory: { context.system.machine.state },
            read: { context.read($1, of: $0, $2) },
            salt: { ServiceContext.randomBytes(CaseLimits.saltBytes) }
        )
        jobs.append {
            absent.start()
            await untilCancelled()
            absent.stop()
        }

        let rules = QueueRuleSync(context: context, log: log)
        jobs.append { await rules.run() }

        let intake = IntakeService(context: context)
        TriggerService(directory: directory, intake: intake).register(in: &router)
        let samples = SampleCustomers(intake: intake, log: log)
        let sampleChat = SampleChat(context: context, hints: chats, log: log)
        SampleService(intake: intake, chat: sampleChat).register(in: &router)
        jobs.append { await sampleChat.run() }
        jobs.append { await samples.run() }

        let accounts = MailAccounts(context, relaySecretPath: mailSecretPath)
        let sentCopies = SentCopies(accounts: accounts, log: log)
        let mail = EmailSender(
            context: context,
            accounts: accounts,
            sentCopies: sentCopies,
            samples: samples,
            metrics: metrics,
            logger: logger
        )
        OutboxService(cases: cases).register(in: &router)
        jobs.append {
            async let filing: Void = sentCopies.run()
            await mail.run()
            await filing
            await sentCopies.flush()
        }

        let notifications = StaffNotifications(
            accounts: accounts,
            coordinator: coordinator,
            log: log
        )
        jobs.append { await notifications.run() }

        let endpoints = ModelEndpoints(accounts: accounts, metrics: metrics, log: log)
        DraftService(cases: cases, endpoints: endpoints).register(in: &router)
        jobs.append { await endpoints.run() }
        jobs.append { await context.articleVectors.run(context, endpoints) }

        AccessService(accounts: accounts, log: log).register(in: &router)
        VisitorService(accounts: accounts, availability: ChatAvailabilityCache(assignments))
            .register(
                in: &router
            )

        let mailboxes = MailboxReaders(
            accounts: accounts,
            intake: intake,
            metrics: metrics,
            log: log
        )
        coordinator.mailboxes.withLock { $0 = mailboxes }
        MailboxService(accounts: accounts).register(in: &router)
        jobs.append { await mailboxes.run() }

        let assistant = AssistantJob(context: context, log: log)
        jobs.append { await assistant.run() }

        let feeds = FeedJob(accounts: accounts, log: log)
        WebhookService(directory: directory, accounts: accounts).register(in: &router)
        jobs.append { await feeds.run() }

        let waits = TriggerWaitJob(context: context, mailboxes: mailboxes, log: log)
        jobs.append { await waits.run() }

        cluster.register(in: &router)

        let upgrades = Upgrades(context: context, log: log)
        upgrades.register(in: &router)
        jobs.append { await upgrades.run() }

        let mover = FileMover(accounts: accounts, metrics: metrics, log: log)
        jobs.append { await mover.run() }

        let retention = ProfileRetention(context: context, log: log)
        jobs.append { await retention.run() }

        let repairs = FileRepairs(context: context, metrics: metrics, log: log)
        let comparison = ReplicaComparison(files: repairs, log: log)
        comparison.register(in: &router)
        jobs.append { await repairs.run() }
        jobs.append { await comparison.run() }

        backup = BackupJobs(
            accounts: accounts,
            files: repairs,
            scratchPath: scratchPath,
            rescue: rescue,
            log: log
        )
        BackupService(jobs: backup).register(in: &router)
        jobs.append { [backup] in await backup.run() }

        StorageService(accounts: accounts).register(in: &router)

        let problems = ProblemReports(
            context: context,
            backup: backup,
            machine: { machineProblems() + endpoints.problems },
            log: log
        )
        jobs.append { await problems.run() }

        // The calls below carry whole emails and files.
        router.messageBytesMax = Self.contactBytesMax
        intake.register(in: &router)
        ImportService(intake: intake).register(in: &router)
        context.serve(
            &router,
            CasesMethods.uploadAttachment,
            AttachmentService(cases: cases).upload
        )

        listeners = [watch, mail, assistant, feeds, mover, context.suspectShards]
        self.jobs = jobs
    }

    /// The number of open watch streams.
    package var watchCount: Int { watch.count }

    /// Runs the background jobs until the task is cancelled, and waits until each has stopped.
    package func work() async {
        await withDiscardingTaskGroup { group in
            for job in jobs { group.addTask(operation: job) }
        }
    }

    /// Ends all watch streams. Their clients resume on other nodes.
    package func endWatches() { watch.stop() }
}

private func untilCancelled() async { while await pause(.seconds(3_600)) {} }
