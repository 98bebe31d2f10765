import CaseDelivery
import CaseModel
import CaseProtocol
import Logging
import RPC
import ShardRuntime

/// The features of a node: the calls that it answers, and the work that nobody calls for. A feature has a line here
/// for its calls, one for its work, or both.
package final class Features: Sendable {
    /// Bytes of one request: the longest text, and as many of the longest fields, tags and lines of a channel's
    /// information as a case may have.
    package static let requestBytesMax = 1 << 20
    /// Bytes of a request that hands in a contact: the largest mail, and room for what stands around it.
    package static let contactBytesMax = IntakeLimits.mailBytesMax + (64 << 10)
    /// The services that need a token.
    package static let services = [
        CasesService.name, IntakeService.name, DirectoryService.name, ClusterService.name,
    ]

    private let context: ServiceContext
    private let assignments: Assignments
    private let cluster: ClusterService
    private let watch: WatchService
    private let mail: MailSender
    private let rules: ServiceRules
    private let upgrades: Upgrades
    private let absent: AbsentOwners<ShardMachine>

    /// - Parameters:
    ///   - context: the node's groups.
    ///   - coordinator: gives out places with agents.
    ///   - cluster: answers about the nodes.
    ///   - mailSecretPath: the mail relay's password or token; empty for none.
    ///   - meters: where mails are counted.
    ///   - logger: hears what whoever runs the node should know.
    package init(
        _ context: ServiceContext,
        coordinator: CoordinatorHost,
        cluster: ClusterService,
        mailSecretPath: String,
        meters: NodeMeters,
        logger: Logger
    ) {
        self.context = context
        self.cluster = cluster
        assignments = Assignments(context: context, coordinator: coordinator)
        watch = WatchService(context: context)
        mail = MailSender(
            context: context,
            secretPath: mailSecretPath,
            meters: meters,
            logger: logger
        )
        rules = ServiceRules(context: context, log: SparseLog(logger))
        upgrades = Upgrades(context: context, log: SparseLog(logger))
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

    /// The features that hear of every change of the shards here.
    package var listeners: [any ShardListener] { [watch, mail] }

    /// How many watches there are.
    package var watchCount: Int { watch.count }

    /// Answers clients' calls from now on; leaves the router with the limit for contacts.
    package func register(in router: inout RPCRouter) {
        router.gate = { [context] call in context.admit(call) }
        router.messageBytesMax = Self.requestBytesMax
        let cases = CasesService(context: context, assignments: assignments)
        cases.register(in: &router)
        ListService(cases: cases).register(in: &router)
        MailService(cases: cases).register(in: &router)
        FiguresService(context: context).register(in: &router)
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
        router.messageBytesMax = Self.contactBytesMax
        IntakeService(context: context).register(in: &router)
    }

    /// Does what nobody calls for, until its task is cancelled. Nobody gets a mail twice because a node was stopped: what
    /// was begun is seen through.
    package func work() async {
        mail.start()
        absent.start()
        async let spreading: Void = upgrades.run()
        await rules.run()
        await spreading
        absent.stop()
        await mail.stop()
    }

    /// Ends the watches: their clients go on elsewhere.
    package func endWatches() { watch.stop() }
}
