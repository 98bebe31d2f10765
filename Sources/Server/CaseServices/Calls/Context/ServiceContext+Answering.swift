import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Authentication of callers, and redirection to the leader.
extension ServiceContext {
    /// How long this node keeps using its local copy of the permissions without hearing from the
    /// system group's leader. The time must outlast a leader election. Otherwise every election in
    /// that group would block calls to all shards.
    package static let directoryAgeMillisecondsMax: Int64 = 10_000
    /// The request header that a caller sets to `1` to be redirected to the leader instead of
    /// having its call forwarded.
    static let followHeader = "casecluster-follow"
    /// The response trailer in which a non-leader gives the address of the shard's leader.
    static let leaderTrailer = "casecluster-leader"

    // MARK: Authentication

    /// Returns the authenticated caller, or throws the error to respond with.
    package func authenticate(_ call: RPCContext) throws(WireError) -> Actor {
        guard let header = call.metadata["authorization"] else { throw .unauthenticated }
        var actor = try authenticate(
            authorization: header,
            toSignIn: call.path == DirectoryMethods.signIn.path
        )
        // A read-only copy has the customers' access of its time, which they may have lost since.
        guard !isReadOnly || actor.role != .requester else { throw .unauthenticated }
        actor.origin = actor.isUnregistered ? callerNetwork(call) : call.peer.address
        return actor
    }

    private func authenticate(
        authorization header: String,
        toSignIn: Bool
    ) throws(WireError) -> Actor {
        guard isDirectoryCurrent else { throw .directoryTooOld }
        let version = system.machine.version
        let now = clock.now()
        if let known = callers.find(header, version, at: now) { return known }
        if let token = sealedToken(in: header) {
            guard token.kind != .signInLink, token.isValid(at: now, in: version.state) else {
                throw .unauthenticated
            }
            let actor = token.actor(in: version.state)
            callers.remember(header, version, actor, until: token.expiresAt)
            return actor
        }
        guard let hash = BearerToken.hash(in: header) else { throw .unauthenticated }
        let found = version.state.authenticate(tokenHash: hash, at: now, toSignIn: toSignIn)
        guard let actor = found, let token = version.state.token(ofHash: hash) else {
            throw .unauthenticated
        }
        // Do not cache sign-in tokens. They are valid only for signing in, and a cache hit would
        // skip that check.
        if token.kind != .signIn {
            callers.remember(header, version, actor, until: token.expiresAt)
        }
        return actor
    }

    /// True if the caller has the role admin or the admin permission. `Actor` does not carry the
    /// permission, because shards store actors and no rule of cases depends on it.
    func isAdmin(_ actor: Actor) -> Bool {
        actor.role != .requester && system.machine.state.user(actor.id)?.isAdmin == true
    }

    func requireAdmin(_ actor: Actor) throws(WireError) {
        guard isAdmin(actor) else { throw .forbidden(actor.role, needs: "an admin") }
    }

    /// True if this node's copy of the directory is recent enough to authorise calls.
    package var isDirectoryCurrent: Bool {
        guard let age = system.replica.ageMilliseconds else { return false }
        return age <= Self.directoryAgeMillisecondsMax
    }

    /// Runs `body` for the authenticated caller, and sends any thrown error as the response.
    package func answering<Response>(
        _ reply: MessageReply<Response>,
        _ body: @escaping @Sendable (Actor) throws(WireError) -> Void
    ) {
        attempt(reply.context, body) { reply.fail(RPCStatus($0)) }
    }

    /// Runs `body` for the authenticated caller. If a failure could be caused by a stale directory,
    /// catches up with the system group's leader and retries once.
    func attempt(
        _ call: RPCContext,
        _ body: @escaping @Sendable (Actor) throws(WireError) -> Void,
        orElse fail: @escaping @Sendable (WireError) -> Void
    ) {
        do throws(WireError) {
            try body(try authenticate(call))
        } catch {
            guard !system.isLeader, error.mayComeOfAnOldDirectory else { return fail(error) }
            catchUp(call) { result in
                do throws(WireError) {
                    try body(try result.get())
                } catch {
                    fail(error)
                }
            }
        }
    }

    /// Waits until the local directory has all acknowledged changes, then authenticates the caller.
    func catchUp(
        _ call: RPCContext,
        _ reply: @escaping @Sendable (Result<Actor, WireError>) -> Void
    ) {
        system.read { [self] failure in
            if let failure { return reply(.failure(wireError(failure))) }
            reply(Result { () throws(WireError) in try authenticate(call) })
        }
    }

    // MARK: Routing to the leader

    /// Returns a node's client address, or nil if the node has not reported it yet.
    package func clientAddress(of node: NodeID) -> String? {
        let state = system.machine.state
        guard node == self.node || state.hasTakenPart(node) else { return nil }
        return state.member(node)?.member.clientAddress
    }

    /// Throws a redirect if the caller asked for redirects and another node is the leader. If that
    /// leader is down, this node handles the call itself.
    package func follow<Machine>(_ route: GroupRoute<Machine>, _ call: RPCContext) throws(WireError)
    {
        guard call.metadata[Self.followHeader] == "1", let leader = route.leader, leader != node,
            clientAddress(of: leader) != nil, isAlive(leader)
        else { return }
        throw wireError(.notLeader(leader: leader))
    }

    /// Returns response metadata with the leader's address, if another node is the leader.
    func guidance<Machine>(_ route: GroupRoute<Machine>) -> RPCMetadata {
        guard let leader = route.leader, leader != node, let address = clientAddress(of: leader)
        else { return [:] }
        return [Self.leaderTrailer: address]
    }

    /// Converts a replica failure to a protocol error, adding the leader's address if known.
    func wireError(_ failure: ReplicaFailure) -> WireError {
        let error = WireError(failure)
        guard case .notLeader(let leader?) = failure, leader != node,
            let address = clientAddress(of: leader)
        else { return error }
        var detail = error.detail
        detail.leader = address
        return WireError(code: error.code, message: error.message, detail: detail)
    }
}

extension WireError {
    /// This node's directory is too stale to authorise calls.
    static let directoryTooOld = WireError(
        code: Code.unavailable,
        kind: .directoryOld,
        message: "this node's directory has not been up to date for a while: try another node"
    )

    /// True if a stale copy of the directory could have caused this error.
    var mayComeOfAnOldDirectory: Bool {
        switch code {
        case Code.unauthenticated, Code.permissionDenied, Code.invalidArgument, Code.notFound: true
        default: false
        }
    }
}
