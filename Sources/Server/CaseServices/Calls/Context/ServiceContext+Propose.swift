import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime

extension ServiceContext {
    /// Proposes a command to a shard. `reply` is called on another thread, with the shard's answer
    /// or refusal, or else with the reason why there is none.
    func propose<Answer>(
        _ request: ShardRequest<Answer>,
        to shard: GroupRoute<ShardMachine>,
        reply: @escaping @Sendable (Result<Result<Answer, CaseRefusal>, WireError>) -> Void
    ) {
        let command = request.command
        if let error = system.machine.state.versionError(of: command) {
            return reply(.failure(error))
        }
        if isReadOnly, !command.followsDirectory { return reply(.failure(.readOnly)) }
        shard.propose(command.withoutNames) { [self] result in
            let outcome = result.flatMap {
                request.outcome(of: $0).map { .success($0) } ?? .failure(.outcomeUnknown)
            }
            reply(outcome.mapError { wireError($0) })
        }
    }

    /// Proposes a command on a case, and calls `reply` with the receipt or the refusal.
    func proposeCase(
        _ command: CaseCommand,
        scope: IdempotencyScope,
        to shard: GroupRoute<ShardMachine>,
        reply: @escaping @Sendable (Result<CaseReceipt, WireError>) -> Void
    ) {
        propose(.onCase(command, scope), to: shard) { reply($0.flatMap(\.refusalAsError)) }
    }

    /// Proposes to the system group on a caller's behalf.
    func proposeSystem(
        _ command: SystemCommand,
        by actor: Actor?,
        scope: IdempotencyScope?,
        condition: SystemCondition? = nil,
        reply: @escaping @Sendable (Result<SystemReceipt, WireError>) -> Void
    ) {
        let stamped = StampedSystemCommand(
            at: .zero,
            by: actor?.id,
            origin: actor?.origin ?? "",
            scope: scope,
            condition: condition,
            command: command
        )
        // Without this check, any customer could fill the log, the backup and the table of
        // idempotency keys with commands that are refused.
        guard let refusal = system.machine.state.refusal(of: command, by: stamped.by) else {
            return propose(permitted: stamped, reply: reply)
        }
        guard !system.isLeader else { return reply(.failure(WireError(refusal))) }
        // A follower may not know yet of a right that has just been given.
        system.read { [self] failure in
            if let failure { return reply(.failure(wireError(failure))) }
            if let refusal = system.machine.state.refusal(of: command, by: stamped.by) {
                return reply(.failure(WireError(refusal)))
            }
            propose(permitted: stamped, reply: reply)
        }
    }

    private func propose(
        permitted stamped: StampedSystemCommand,
        reply: @escaping @Sendable (Result<SystemReceipt, WireError>) -> Void
    ) {
        if let error = system.machine.state.versionError(of: stamped) {
            return reply(.failure(error))
        }
        if isReadOnly, stamped.by != nil, !stamped.command.isAboutAccess {
            return reply(.failure(.readOnly))
        }
        system.propose(stamped) { [self] outcome in
            switch outcome {
            case .success(.accepted(let receipt)): reply(.success(receipt))
            case .success(.refused(let refusal)): reply(.failure(WireError(refusal)))
            case .failure(let failure): reply(.failure(wireError(failure)))
            }
        }
    }
}

extension Result where Failure == CaseRefusal {
    /// The same outcome, with a refusal in the form that the caller of an RPC receives.
    var refusalAsError: Result<Success, WireError> { mapError { WireError($0) } }
}

extension SystemCommand {
    /// True for commands that manage tokens and sessions. A read-only node allows them, because
    /// users still need to sign in. It may also need the bucket's present place and credentials.
    fileprivate var isAboutAccess: Bool {
        switch self {
        case .issueToken, .revokeToken, .beginSession, .endSession, .putStorage, .stopStorage: true
        default: false
        }
    }
}

extension ShardCommand {
    /// True for commands that copy queue settings or the cluster version from the system group to a
    /// shard.
    fileprivate var followsDirectory: Bool {
        switch self {
        case .setService, .raiseVersion: true
        default: false
        }
    }

    /// A copy of this command with any customer address or Message-ID replaced by its hash.
    ///
    /// The command may be stored on a different shard than the case that it concerns. Without
    /// hashing, personal data would remain in that shard's log after the case is erased.
    fileprivate var withoutNames: ShardCommand {
        switch self {
        case .claim(let key, let channel, let hash):
            .claim(key: Self.digest(ofName: key), channel: channel, contentHash: hash)
        case .recordClaim(let key, let channel, let id):
            .recordClaim(key: Self.digest(ofName: key), channel: channel, caseID: id)
        case .allowAutomatic(let address, let limit, let key):
            .allowAutomatic(
                address: Self.digest(ofName: address),
                perHour: limit,
                key: Self.digest(ofName: key)
            )
        case .rejectEmail(let key, let mail):
            .rejectEmail(key: Self.digest(ofName: key), mail)
        default: self
        }
    }

    /// Hashes a Message-ID or address, so that a command need not contain it as plain text. An
    /// empty string is returned unchanged, so that the shard can reject it as missing.
    static func digest(ofName name: String) -> String {
        name.isEmpty ? "" : Hex.encode(SHA256Digest(hashing: Array(name.utf8)).bytes)
    }
}

extension SystemState {
    /// The queue for incoming emails, chats and calls that match no other queue.
    var defaultQueueRef: QueueRef? { queueRef(settings.defaultQueue) }
}
