import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import Glibc
import HTTP2Server
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import ShardRuntime
import Synchronization

/// Brings a node with `--peers` into its cluster, and then admits others. `JoinStep` and
/// `AdmissionDecision` decide; `Protocol/Specs/peer.md` has the rules.
final class Admission: Sendable {
    private static let greetPath = "/casecluster.node.Admission/Greet"
    private static let admitPath = "/casecluster.node.Admission/Admit"
    /// The pause between two rounds of greetings.
    private static let interval = Duration.milliseconds(500)
    /// A node listens this long before it founds, so that members whom `--peers` does not name can
    /// greet it.
    private static let foundingDelay = Duration.seconds(2)
    private static let greetTime = TimeAmount.seconds(2)
    private static let admitTime = TimeAmount.seconds(10)
    /// The interval at which an unchanged reason for waiting is logged again.
    private static let reminderInterval = Duration.seconds(60)
    private static let connectionsMax = 32
    private static let messageBytesMax = 64 << 10

    private struct State {
        var own: Introduction
        var secret: ClusterSecret
        var record: AdmissionRecord?
        /// The members that have greeted this node.
        var callers: Set<String> = []
        /// The peers of another cluster that were logged.
        var strangers: Set<String> = []
        var running: (context: ServiceContext, links: PeerLinks)?
        var rollbackWatch: RollbackWatch?
        var server: RPCServer?
        var watch: Task<Void, Never>?
    }

    private let files: AdmissionFiles
    private let logger: Logger
    private let state: Mutex<State>
    /// Rings while a node may be missing, and when the secret's file may have changed.
    private let alarm = JobAlarm()

    /// The node's public key, once `open` has returned.
    var publicKey: [UInt8] { state.withLock { $0.own.publicKey } }
    var secret: [UInt8] { state.withLock { $0.secret.bytes } }

    init(_ configuration: NodeConfiguration, logger: Logger) async throws {
        let secret = try ClusterSecret(ClusterSecret.read(configuration.clusterSecretPath))
        var configuration = configuration
        try await configuration.findOwnName()
        (files, self.logger) = (AdmissionFiles(configuration: configuration), logger)
        let own = Introduction(
            address: configuration.ownPeerAddress ?? "",
            peers: configuration.peerTargets.map(\.peerAddress).sorted(),
            mayBootstrap: configuration.mayBootstrap,
            versionKnown: configuration.store.versionKnown
        )
        state = Mutex(State(own: own, secret: secret))
    }

    /// Opens the data directory. An empty node first waits until it is admitted, however long.
    /// - Returns: also the options with the node's id and its fellow members.
    func open(_ health: NodeHealth) async throws -> (DataDirectory, NodeConfiguration) {
        var configuration = files.configuration
        let isEmpty = files.isEmpty
        if isEmpty {
            let lock = try DataDirectory.lock(configuration.dataDirectory)
            defer { DataDirectory.unlock(lock) }
            let key = try files.newKey()
            state.withLock { $0.own.publicKey = key.publicKey }
            try await start()
            try files.save(await join(health))
        } else if configuration.mayBootstrap {
            logger.warning(
                "this node has its data: remove --bootstrap, or an empty cluster is founded if all disks are lost"
            )
        }
        let (directory, record, key) = try files.open()
        configuration.admission = record
        state.withLock {
            ($0.own.cluster, $0.own.node) = (directory.clusterID, directory.nodeID)
            ($0.own.publicKey, $0.record) = (key.publicKey, record)
        }
        if !isEmpty { try await start() }
        return (directory, configuration)
    }

    /// Asks the peers what they remember of this node's log, before any replica votes. Greetings
    /// also reach the members that an old snapshot of the disk does not know.
    func checkForRollback(_ watch: RollbackWatch) async {
        let peers = state.withLock { state in
            state.rollbackWatch = watch
            return state.own.peers
        }
        _ = await greet(Set(peers))
    }

    /// Begins to admit other nodes than the founders.
    func serve(_ context: ServiceContext, _ links: PeerLinks) {
        links.onLinkFailure.set(alarm.ring)
        state.withLock { $0.running = (context, links) }
    }

    func stop() async {
        let watch = state.withLock { $0.watch.take() }
        watch?.cancel()
        await watch?.value
        await state.withLock { $0.server.take() }?.drain(within: .zero)
        state.withLock { ($0.running, $0.rollbackWatch) = (nil, nil) }
    }

    // MARK: The empty node

    private func join(_ health: NodeHealth) async throws -> AdmissionResponse {
        let began = ContinuousClock.now
        var logged = (reasons: [String](), at: began)
        defer { health.admissionProblems.withLock { $0 = [] } }
        while true {
            let mayFound = began + Self.foundingDelay <= .now
            let (own, callers) = state.withLock { ($0.own, $0.callers) }
            let (answers, failures) = await greet(callers.union(own.peers))
            var reasons: [String] = []
            switch JoinStep(own, answers: answers) {
            case .found(let members):
                if mayFound { return try files.founding(members) }
                reasons = ["this node is about to found the cluster"]
            case .wait(let reason): reasons = failures + [reason]
            case .ask(let members):
                state.withLock { $0.own.isJoining = true }
                for member in members {
                    let response = await ask(member)
                    if response.record != nil { return response }
                    if !reasons.contains(response.reason) { reasons.append(response.reason) }
                }
                state.withLock { $0.own.isJoining = false }
            }
            health.admissionProblems.withLock { [reasons] in $0 = reasons }
            if reasons != logged.reasons || logged.at + Self.reminderInterval <= .now {
                logger.notice(
                    "this node is empty, and waits",
                    metadata: [
                        "name": "\(own.address)", "reason": "\(reasons.joined(separator: "; "))",
                    ]
                )
                logged = (reasons, .now)
            }
            try await Task.sleep(for: Self.interval)
        }
    }

    private func ask(_ member: String) async -> AdmissionResponse {
        let (own, secret) = state.withLock { ($0.own, $0.secret) }
        do {
            return try await secret.call(Self.admitPath, own, at: member, within: Self.admitTime)
        } catch {
            return AdmissionResponse(
                reason:
                    "\(member) has not admitted this node (\(error)). If the cluster has no quorum, see \(AdmissionDecision.runbook)"
            )
        }
    }

    /// Exchanges introductions with the other nodes at these peer addresses.
    private func greet(
        _ addresses: Set<String>
    ) async -> (answers: [Introduction], failures: [String]) {
        let (own, secret) = state.withLock { ($0.own, $0.secret) }
        let others = addresses.subtracting([own.address]).sorted()
        let calls = others.map { address in
            Task<Introduction, any Error> {
                try await secret.call(Self.greetPath, own, at: address, within: Self.greetTime)
            }
        }
        var (answers, failures): ([Introduction], [String]) = ([], [])
        for (address, call) in zip(others, calls) {
            do {
                let answer = try await call.value
                if answer.cluster == own.cluster, let watch = state.withLock({ $0.rollbackWatch }) {
                    _ = watch.accept(
                        LogPositions(caller: answer.callerLogPosition),
                        from: answer.node
                    )
                }
                answers.append(answer)
                if answer.address != address {
                    failures.append(
                        "\(address) calls itself \(answer.address): correct its --advertise"
                    )
                }
            } catch {
                let isRefused = "\(error)".contains("certificate")
                failures.append(
                    isRefused
                        ? "\(address) has another cluster secret, or a wrong clock" : "\(error)"
                )
            }
        }
        return (answers, failures)
    }

    // MARK: The member

    private func decide(on candidate: Introduction) async throws -> AdmissionResponse {
        let (own, record, running) = state.withLock { ($0.own, $0.record, $0.running) }
        guard !own.cluster.isEmpty else {
            return AdmissionResponse(reason: "\(own.address) is empty")
        }
        // The name must lead to the caller. That also proves that no predecessor answers there.
        let (answers, failures) = await greet([candidate.address])
        guard let found = candidate.address == own.address ? own : answers.first else {
            return AdmissionResponse(
                reason:
                    "the members can't reach this node: check the firewall, or give its name with --advertise (\(failures.joined()))"
            )
        }
        guard found.cluster.isEmpty, found.publicKey == candidate.publicKey,
            !found.publicKey.isEmpty
        else {
            return AdmissionResponse(
                reason: "another node has this name and still answers, so it is not replaced"
            )
        }
        func decision() -> AdmissionDecision {
            AdmissionDecision(on: candidate, own: record, running?.context.system.machine.state) {
                running?.links.isAlive($0) == true
            }
        }
        if case .propose(let command) = decision(), let context = running?.context {
            // Without a quorum the command would stay in the log, and take effect much later.
            try await context.catchUpDirectory()
            // The audit log takes only a user's commands, and the secret is worth an admin's token.
            let admins = context.system.machine.state.users.filter { $0.role == .admin }.map(
                \.id
            )
            var admin = (admins.first { $0 == ClusterBootstrap.admin } ?? admins.first).map {
                Actor(id: $0, role: .admin)
            }
            admin?.origin = "the cluster secret, at \(candidate.address)"
            try await context.proposeSystem(command, by: admin)
            try await context.catchUpDirectory()
        }
        switch decision() {
        case .wait(let reason): return AdmissionResponse(reason: reason)
        case .propose: return AdmissionResponse(reason: "the members have changed meanwhile")
        case .admitted(var record):
            // After a restore or a move, this node's present address may not be on record yet.
            for index in record.members.indices where record.members[index].id == own.node {
                record.members[index].peerAddress = own.address
            }
            logger.notice(
                "admitted a node",
                metadata: ["node": "\(record.node)", "name": "\(candidate.address)"]
            )
            return try files.response(record)
        }
    }

    /// Greets the nodes to which no link is open. A member that has a new address is found so, and
    /// an empty node learns that its cluster exists.
    private func findMissing() async {
        let (own, running, callers) = state.withLock { ($0.own, $0.running, $0.callers) }
        guard let (context, links) = running else { return }
        let members = context.system.machine.state.members
        var missing = Set(own.peers).subtracting(members.map(\.member.peerAddress))
        if links.peers != links.alive {
            let active = members.filter(\.isActive).map(\.member)
            missing = callers.union(own.peers + active.map(\.peerAddress)).subtracting(
                active.filter { links.isAlive($0.id) }.map(\.peerAddress)
            )
        }
        if !missing.subtracting([own.address]).isEmpty { alarm.ring() }
        for answer in await greet(missing).answers where !answer.cluster.isEmpty {
            if answer.cluster == own.cluster {
                if !links.isAlive(answer.node) { links.found(answer.node, at: answer.address) }
            } else if own.peers.contains(answer.address),
                state.withLock({ $0.strangers.insert(answer.address).inserted })
            {
                logger.error(
                    "a peer belongs to another cluster: stop the wrong node, and move its data aside",
                    metadata: ["peer": "\(answer.address)"]
                )
            }
        }
    }

    /// Reverses this node's replacement if its disk has come back meanwhile. The successor has the same
    /// name, so it could never finish.
    private func stayIfReplaced() async {
        guard let (context, links) = state.withLock({ $0.running }) else { return }
        var isReplaced: Bool {
            let map = context.system.machine.state
            guard map.member(context.node)?.isLeaving == true, let heir = map.heir(of: context.node)
            else { return false }
            return !links.isAlive(heir)
                && map.member(heir)?.member.peerAddress == files.configuration.ownPeerAddress
        }
        guard isReplaced else { return }
        do {
            try await context.catchUpDirectory()
            if isReplaced { try await context.proposeSystem(.readmitMember(context.node)) }
        } catch {
            logger.debug(
                "failed to reverse this node's replacement",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    // MARK: The port

    private func start() async throws {
        try await listen(with: state.withLock { $0.secret })
        let secretFile = FileWatch(logger: logger, onChange: alarm.ring)
        secretFile.follow([files.configuration.clusterSecretPath])
        let watch = Task {
            defer { secretFile.stop() }
            var complaint = ""
            while await waitForRound() {
                await findMissing()
                await stayIfReplaced()
                secretFile.follow([files.configuration.clusterSecretPath])
                do {
                    try await followSecret()
                    complaint = ""
                } catch {
                    // The port may be closed now, so the next try is soon.
                    alarm.ring()
                    guard exchange(&complaint, with: "\(error)") != "\(error)" else { continue }
                    logger.error(
                        "failed to change the cluster secret",
                        metadata: ["reason": "\(error)"]
                    )
                }
            }
        }
        state.withLock { $0.watch = watch }
    }

    /// Returns false if the task is cancelled.
    private func waitForRound() async -> Bool {
        guard let context = state.withLock({ $0.running?.context }) else {
            return await pause(Self.interval)
        }
        return await context.wait(for: alarm, after: Self.interval)
    }

    private func followSecret() async throws {
        let bytes = try ClusterSecret.read(files.configuration.clusterSecretPath)
        guard state.withLock({ $0.secret.bytes != bytes || $0.server == nil }) else { return }
        await state.withLock { $0.server.take() }?.drain(within: .zero)
        try await listen(with: ClusterSecret(bytes))
        // The rescue file holds the secret.
        state.withLock { $0.running?.context }?.wakeJobs()
        logger.notice("the cluster secret has changed: only the new one admits nodes")
    }

    private func listen(with secret: ClusterSecret) async throws {
        var router = RPCRouter()
        router.messageBytesMax = Self.messageBytesMax
        for path in [Self.greetPath, Self.admitPath] {
            router.unary(path) { [self] call in
                Task {
                    do {
                        let caller = try Introduction(decoding: call.message, from: .response)
                        call.complete(
                            path == Self.greetPath
                                ? answer(caller).encodedBytes
                                : try await decide(on: caller).encodedBytes
                        )
                    } catch {
                        call.fail(
                            RPCStatus(.unavailable, (error as? WireError)?.message ?? "\(error)")
                        )
                    }
                }
            }
        }
        let configuration = files.configuration
        var listening = RPCServer.Configuration(
            host: configuration.peerHostListened,
            port: configuration.listenPort + SidePort.admissionOffset,
            tls: secret.server
        )
        listening.connections = ConnectionTable(descriptorsMax: Self.connectionsMax)
        let server = try await RPCServer.start(
            listening,
            router: router,
            group: MultiThreadedEventLoopGroup.singleton
        )
        state.withLock { ($0.secret, $0.server) = (secret, server) }
    }

    private func answer(_ caller: Introduction) -> Introduction {
        state.withLock { state -> Introduction in
            if !caller.cluster.isEmpty, state.callers.count < SystemLimits.membersActiveMax {
                state.callers.insert(caller.address)
            }
            var answer = state.own
            if caller.cluster == answer.cluster, let watch = state.rollbackWatch {
                answer.callerLogPosition = watch.positions(for: caller.node).caller
            }
            return answer
        }
    }
}
