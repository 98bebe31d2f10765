import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import HTTP2Server
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import ShardRuntime
import Synchronization

/// The dependencies that all services share: replicas, directory, clock and a thread pool for
/// reads.
package final class ServiceContext: Sendable {
    /// The maximum number of reads waiting for a reader thread. Further reads fail with an overload
    /// error.
    static let readJobsMax = 16_384

    package let node: NodeID
    package let shards: [GroupRoute<ShardMachine>]
    package let system: GroupRoute<SystemMachine>
    package let clock: SystemClock
    package let readers: NIOThreadPool
    /// Whether a node has been heard from in the last few seconds.
    package let isAlive: @Sendable (NodeID) -> Bool
    let readJobs = Atomic(0)
    private let ownDeskURL = Mutex("")
    let callers = CallerCache()
    let budgets = Budgets()
    let visitorLimits = VisitorLimits()
    /// The memory for customers' requests while they arrive: a quarter of that for all connections.
    let customerRequests = ArrivalBudget(bytesMax: 64 << 20, shareBytes: Features.contactBytesMax)
    let hints = ChatHintHub()
    let compiledTriggers = CompiledTriggers()
    let articleIndex = ArticleIndex()
    let articleVectors = ArticleVectors()
    let helpCache = HelpCache()
    /// Lets one command at a time copy articles' images into its case.
    let imageCopies = KeyedLock()
    let nodeProblems = NodeProblems()
    let suspectShards = SuspectShards()
    let alarms = JobAlarms()
    let objects = BucketAccess()
    /// Encrypts what grants no right: positions, and the keys of drafts. Its key never changes.
    let seal: TokenSeal
    /// Encrypts a ``SealedToken``. Its key follows the directory's token key.
    let tokenSeal: TokenSeal
    let secretKeys: SecretKeys
    let log: RateLimitedLogger
    /// True if the node serves a read-only copy of the data, restored from a backup.
    let isReadOnly: Bool
    /// Tracks the staff who are active on this node.
    package let presence: NodePresence

    package init(
        node: NodeID,
        shards: [GroupRoute<ShardMachine>],
        system: GroupRoute<SystemMachine>,
        clock: SystemClock,
        readers: NIOThreadPool,
        secretKeys: SecretKeys,
        logger: Logger,
        isAlive: @escaping @Sendable (NodeID) -> Bool
    ) {
        precondition(!shards.isEmpty && shards.count <= ShardID.countMax)
        self.node = node
        self.shards = shards
        self.system = system
        self.clock = clock
        self.readers = readers
        self.secretKeys = secretKeys
        self.isAlive = isAlive
        log = RateLimitedLogger(logger)
        isReadOnly = system.machine.state.restoration?.isReadOnly == true
        presence = NodePresence(node: node, clock: clock)
        seal = TokenSeal { system.machine.version.state.cluster?.secret ?? [] }
        tokenSeal = TokenSeal {
            let key = system.machine.version.state.tokenKey
            return SHA256Digest(authenticating: Array("sealed token".utf8), key: key).bytes
        }
    }

    /// The directory and settings, as of the last applied command of the system group.
    var directory: DirectoryView {
        DirectoryView(version: system.machine.version, presence: presence)
    }

    /// The beginning of the URLs in responses: the public URL, or else this node's own desk. Empty
    /// if there is neither, so that the URLs are paths.
    var siteURL: String {
        let given = system.machine.state.settings.publicURL
        return given.isEmpty ? ownDeskURL.withLock { $0 } : given
    }

    package func noteDesk(at url: String) { ownDeskURL.withLock { $0 = url } }

    // MARK: Where a command goes

    package func shard(of scope: IdempotencyScope) -> GroupRoute<ShardMachine> {
        shards[Int(scope.digest.prefix64 % UInt64(shards.count))]
    }

    /// Returns the case's shard, or nil if this cluster has no such shard.
    package func shard(of id: CaseID) -> GroupRoute<ShardMachine>? {
        let position = Int(id.shard.rawValue)
        return position < shards.count ? shards[position] : nil
    }

    /// Returns the idempotency scope of a call. A call without a key gets a random one, so it
    /// cannot be retried safely.
    ///
    /// Every command of a customer needs a scope, so this is where their budget is charged.
    func scope(
        _ actor: Actor,
        _ method: String,
        _ request: some KeyedRequest,
        on id: CaseID? = nil
    ) throws(WireError) -> IdempotencyScope {
        // Any write marks the caller as present, so API clients stay online without a separate
        // call. SetPresence is the exception, because the caller may be going offline.
        if !(request is SetPresenceRequest) { presence.acted(actor, on: id) }
        let key = request.idempotencyKey
        var plain = request
        plain.idempotencyKey = ""
        let bytes = plain.encodedBytes
        if actor.role == .requester {
            try chargeStorage(
                bytes: bytes.count + key.utf8.count,
                isNewCase: request is CreateRequest,
                to: actor.payer
            )
        }
        return IdempotencyScope(
            user: actor.id,
            method: method,
            key: key.isEmpty ? Hex.encode(Self.randomBytes(16)) : key,
            requestHash: SHA256Digest(hashing: bytes)
        )
    }

    /// Builds a command, adding the current directory data and settings that the shard needs.
    package func command(
        _ actor: Actor,
        target: CaseID?,
        action: CaseAction,
        expectedVersion: UInt64? = nil,
        keepsOpen: Bool = false
    ) -> CaseCommand {
        let version = system.machine.version
        var command = CaseCommand(
            actor: actor,
            target: target,
            action: action,
            expectedVersion: expectedVersion,
            salt: Self.randomBytes(CaseLimits.saltBytes),
            reopenWindow: version.state.settings.reopenWindow,
            retention: Retention(
                keys: version.state.settings.keyRetention,
                feed: version.state.settings.feedRetention
            ),
            mail: version.state.mailContext,
            clusterVersion: version.state.clusterVersion
        )
        if let target, actor.role.speaksForCompany {
            command.chat = ChatContext(
                emailDelay: version.state.settings.chatEmailDelay,
                hasLeft: hints.hasLeft(target)
            )
        }
        switch action {
        case .escalate(_, .queue(let queue), _):
            command.escalationQueue = version.state.queueRef(queue)
        case .create(let new):
            command.shardCount = UInt32(shards.count)
            command.setsPending = new.sendsMessage
        case .note(let text):
            command.named = version.state.people(namedIn: text, by: actor.id)
        case .sendLater: command.setsPending = !keepsOpen
        case .reply where actor.role.isPerson: command.setsPending = !keepsOpen
        default: break
        }
        return command
    }

    package static func randomBytes(_ count: Int) -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        var bytes: [UInt8] = []
        bytes.reserveCapacity(count)
        while bytes.count < count {
            withUnsafeBytes(of: generator.next()) { bytes.append(contentsOf: $0) }
        }
        return Array(bytes.prefix(count))
    }
}

/// The directory lookups needed to convert protocol requests to commands.
struct DirectoryView: DirectoryLookup {
    package let version: SystemMachine.Version
    let presence: NodePresence

    func queueRef(named name: String) -> QueueRef? {
        name.isEmpty
            ? version.state.defaultQueueRef : version.state.queueRef(QueueID(name))
    }

    func customField(named name: String) -> CustomField? {
        version.state.item(CustomField.self, named: name)
    }

    func agentInfo(named name: String) -> AgentInfo? {
        var facts = version.state.agentInfo(UserID(name))
        if let id = facts?.id {
            facts?.isAvailable = presence.presence(of: id, version.state) == .available
        }
        return facts
    }

    func hasTeam(named name: String) -> Bool { version.state.team(TeamID(name)) != nil }

    func hasRequester(named name: String) -> Bool {
        version.state.user(UserID(name))?.role == .requester
    }

    func details(of requester: UserID) -> (name: String, address: String) {
        let entry = version.state.user(requester)
        let address = entry?.contacts.lazy.compactMap { ContactURI.address(in: $0) }.first
        return (entry?.title ?? "", address ?? "")
    }

    var countryCode: String { version.state.settings.countryCode }

    func requesterUser(address: String, phone: String) -> UserID? {
        version.state.requester(forAddress: address) ?? version.state.requester(forPhone: phone)
    }
}
