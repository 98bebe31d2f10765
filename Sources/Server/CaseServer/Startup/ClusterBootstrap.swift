import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import Foundation
import Glibc
import Primitives
import ShardRuntime

/// Bootstraps the cluster at first start. Creates the first admin and writes their token to the
/// bootstrapping node's data directory.
///
/// With several nodes, the system group's leader bootstraps. The group accepts only one bootstrap
/// command.
struct ClusterBootstrap {
    /// The polling interval of a node that waits for the bootstrap.
    static let pauseMilliseconds: Int64 = 50
    private static let tokenCharactersMin = 32
    /// The first admin's name in the directory.
    static let admin = UserID("admin")

    let parts: NodeAssembly
    let system: ReplicaHost<SystemMachine>

    private var isFounded: Bool { system.machine.state.cluster != nil }

    /// Returns once this node knows that the cluster is bootstrapped. Resumes an interrupted first
    /// start.
    func run() async throws {
        guard !parts.directory.isJoiner else { return try await beTakenIn() }
        let others = parts.configuration.founders.filter { $0.id != parts.directory.nodeID }
        if !isFounded, !others.isEmpty {
            parts.logger.notice(
                "waiting for the other founders",
                metadata: ["nodes": "\(others.map { "\($0.id)" }.joined(separator: " "))"]
            )
        }
        // On a single node, enter the loop even if `isFounded` is true. Its log may hold a
        // bootstrap entry that is not applied yet, and `leads()` waits for that entry. A node with
        // peers need not wait, because they send it any missing entries.
        while !isFounded || others.isEmpty && parts.knownMembers.count <= 1 {
            guard try await leads() else {
                try await Task.sleep(for: .milliseconds(Self.pauseMilliseconds))
                continue
            }
            if isFounded { break }
            try await found()
        }
        try markFounded()
    }

    /// Waits until this joining node has received the system group's state, which lists it as a
    /// member.
    private func beTakenIn() async throws {
        while system.machine.state.member(parts.directory.nodeID) == nil {
            try await Task.sleep(for: .milliseconds(Self.pauseMilliseconds))
        }
        try markFounded()
    }

    /// Writes a marker file that records the completed bootstrap. If the marker exists at a later
    /// start, a missing log is an error.
    private func markFounded() throws {
        guard access(parts.directory.foundedPath, F_OK) != 0 else { return }
        try DataDirectory.writeDurably([], to: parts.directory.foundedPath, mode: 0o644)
    }

    /// Whether this node leads the system group. Waits for any election in progress.
    private func leads() async throws -> Bool {
        let failure = await withCheckedContinuation {
            (waiter: CheckedContinuation<ReplicaFailure?, Never>) in
            system.read { waiter.resume(returning: $0) }
        }
        switch failure {
        case nil: return true
        case .notLeader: return false
        case .some(let failure): throw failure
        }
    }

    private func found() async throws {
        let secret = try adminSecret()
        let founding = ClusterFounding(
            clusterID: parts.directory.clusterID,
            secret: ServiceContext.randomBytes(ClusterFounding.secretBytes),
            shardCount: UInt32(parts.configuration.shardCount),
            members: members,
            admin: Self.admin,
            adminToken: NewToken(
                id: TokenSecret.makeID(),
                secretHash: secret.hash,
                user: Self.admin,
                kind: .node
            )
        )
        let command = StampedSystemCommand(at: .zero, command: .initialize(founding))
        let outcome = await withCheckedContinuation {
            (waiter: CheckedContinuation<Result<SystemResult, ReplicaFailure>, Never>) in
            system.propose(command) { waiter.resume(returning: $0) }
        }
        switch outcome {
        case .success(.accepted):
            parts.logger.notice(
                "created a new cluster; its admin token is in a file",
                metadata: ["file": "\(parts.adminTokenPath)"]
            )
        case .success(.refused(.alreadyInitialized)): break
        case .success(.refused(let refusal)): throw refusal
        // Ignore the loss of leadership. The new leader either already has the bootstrap command in
        // its log or proposes one itself.
        case .failure(.notLeader), .failure(.outcomeUnknown): break
        case .failure(let failure): throw failure
        }
    }

    /// The initial members. The client addresses of other nodes are not known yet, so their peer
    /// addresses serve as placeholders until those nodes report them.
    private var members: [Member] {
        let (configuration, node) = (parts.configuration, parts.directory.nodeID)
        let address = parts.clientAddress
        guard !configuration.founders.isEmpty else {
            return [
                Member(
                    id: node,
                    peerAddress: parts.peerAddress,
                    clientAddress: address,
                    versionKnown: system.machine.versionKnown
                )
            ]
        }
        return configuration.founders.map { founder in
            Member(
                id: founder.id,
                peerAddress: founder.peerAddress,
                clientAddress: founder.id == node ? address : founder.peerAddress,
                versionKnown: system.machine.versionKnown,
                publicKey: founder.publicKey
            )
        }
    }

    /// Reads or creates the admin token. It is synced to disk before it is proposed, so a crash
    /// cannot lock the admin out.
    private func adminSecret() throws -> TokenSecret {
        let path = parts.adminTokenPath
        guard parts.configuration.adminTokenPath.isEmpty else { return try givenSecret(in: path) }
        if access(path, F_OK) == 0 {
            let text = try String(contentsOfFile: path, encoding: .utf8)
            return TokenSecret(text: text.trimmingCharacters(in: .whitespacesAndNewlines))
        }
        let secret = TokenSecret.make()
        try DataDirectory.writeDurably(Array((secret.text + "\n").utf8), to: path, mode: 0o600)
        return secret
    }

    /// Reads the token that an operator has chosen. It has all rights, so it must be hard to guess.
    private func givenSecret(in path: String) throws -> TokenSecret {
        let bytes = try NodeOption.contents(ofFile: path, for: "admin-token-file")
        let text = String(decoding: bytes, as: UTF8.self)
            .trimmingCharacters(in: .whitespacesAndNewlines)
        let isVisible = text.utf8.allSatisfy((UInt8(ascii: "!")...UInt8(ascii: "~")).contains)
        guard isVisible, text.count >= Self.tokenCharactersMin else {
            throw ConfigurationError(
                option: "admin-token-file",
                reason:
                    "\(path): needs at least \(Self.tokenCharactersMin) ASCII characters without spaces: make a token with openssl rand -hex 32"
            )
        }
        return TokenSecret(text: text)
    }
}
