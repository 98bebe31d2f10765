import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import NIOCore
import NIOPosix
import RPC
import ShardRuntime
import SwiftProtobuf
import Synchronization

/// What every service works with: the replicas, the directory, the clock, a pool for reads.
package final class ServiceContext: Sendable {
    /// Jobs that may wait for a reader thread; more are refused as overload.
    static let readJobsMax = 16_384

    package let node: NodeID
    package let shards: [GroupRoute<ShardMachine>]
    package let system: GroupRoute<SystemMachine>
    package let clock: SystemClock
    package let readers: NIOThreadPool
    /// Whether a node was heard from within the last seconds.
    package let isAlive: @Sendable (NodeID) -> Bool
    let readJobs = Atomic(0)
    let callers = KnownCallers()
    let rates = CallRates()
    let seal: TokenSeal
    /// The people at work here.
    package let presence: NodePresence

    package init(
        node: NodeID,
        shards: [GroupRoute<ShardMachine>],
        system: GroupRoute<SystemMachine>,
        clock: SystemClock,
        readers: NIOThreadPool,
        isAlive: @escaping @Sendable (NodeID) -> Bool
    ) {
        precondition(!shards.isEmpty && shards.count <= ShardID.countMax)
        self.node = node
        self.shards = shards
        self.system = system
        self.clock = clock
        self.readers = readers
        self.isAlive = isAlive
        presence = NodePresence(node: node, clock: clock)
        seal = TokenSeal { system.machine.version.state.cluster?.secret ?? [] }
    }

    /// The directory and settings, as of the last applied command of the system group.
    var directory: DirectoryView {
        DirectoryView(version: system.machine.version, presence: presence)
    }

    /// The error for a command or a question that needs a higher version than the cluster's: other nodes may not know it.
    func versionError(of message: some ProtoMessage) -> WireError? {
        let needed = message.versionNeeded
        guard needed > .first, needed > system.machine.version.state.clusterVersion else {
            return nil
        }
        return WireError(CaseRefusal.needsVersion(needed))
    }

    // MARK: Where a command goes

    package func shard(of scope: IdempotencyScope) -> GroupRoute<ShardMachine> {
        shards[Int(scope.digest.prefix64 % UInt64(shards.count))]
    }

    /// Nil for an id whose shard this cluster does not have.
    package func shard(of id: CaseID) -> GroupRoute<ShardMachine>? {
        let position = Int(id.shard.rawValue)
        return position < shards.count ? shards[position] : nil
    }

    /// The scope of a call's key. A call without one gets a random key, and can't be repeated safely.
    func scope(
        _ actor: Actor,
        _ method: String,
        _ request: some KeyedRequest,
        on id: CaseID? = nil
    ) throws(WireError) -> IdempotencyScope {
        // Programs are there by what they change; whoever says that they go is not.
        if !(request is PBSetPresenceRequest) { presence.acted(actor, on: id) }
        let key = request.idempotencyKey
        var plain = request
        plain.idempotencyKey = ""
        guard key.utf8.count <= CaseLimits.keyBytesMax else {
            throw WireError.invalid(
                "idempotency_key",
                "has more than \(CaseLimits.keyBytesMax) bytes"
            )
        }
        let bytes: [UInt8]
        do {
            bytes = try plain.serializedBytes()
        } catch {
            throw WireError.invalid("request", "can't be encoded again: \(error)")
        }
        return IdempotencyScope(
            principal: actor.id,
            method: method,
            key: key.isEmpty ? Hex.encode(Self.randomBytes(16)) : key,
            requestHash: SHA256Digest(hashing: bytes)
        )
    }

    /// A command with what the directory says now.
    package func command(
        _ actor: Actor,
        target: CaseID?,
        action: CaseAction,
        expectedVersion: UInt64? = nil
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
            queuesWhereCommentPends: version.state.queuesWhereCommentPends,
            mail: version.state.mailFacts,
            clusterVersion: version.state.clusterVersion
        )
        switch action {
        case .escalate(_, .queue(let queue), _):
            command.escalationQueue = version.state.queueFacts(queue)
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

/// The directory as the protocol's mapping asks for it.
struct DirectoryView: DirectoryLookup {
    package let version: SystemMachine.Version
    let presence: NodePresence

    func queueFacts(named name: String) -> QueueFacts? {
        name.isEmpty
            ? version.state.defaultQueueFacts : version.state.queueFacts(QueueID(name))
    }

    func agentFacts(named name: String) -> AgentFacts? {
        var facts = version.state.agentFacts(PrincipalID(name))
        if let id = facts?.id {
            facts?.isAvailable = presence.presence(of: id, version.state) == .available
        }
        return facts
    }

    func hasTeam(named name: String) -> Bool { version.state.team(TeamID(name)) != nil }

    func details(of requester: PrincipalID) -> (name: String, address: String) {
        let entry = version.state.principal(requester)
        let address = entry?.contacts.lazy.compactMap { ContactURI.address(in: $0) }.first
        return (entry?.title ?? "", address ?? "")
    }

    var countryCode: String { version.state.settings.countryCode }

    func requesterPrincipal(address: String, phone: String) -> PrincipalID? {
        version.state.requester(forAddress: address) ?? version.state.requester(forPhone: phone)
    }
}
