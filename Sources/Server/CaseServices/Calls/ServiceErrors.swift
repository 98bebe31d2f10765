import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC

extension WireError {
    /// The token is missing, unknown or expired. The error does not reveal which.
    static let unauthenticated = WireError(
        code: Code.unauthenticated,
        kind: .unauthenticated,
        field: "authorization",
        message:
            "authorization: needs \"Bearer <token>\" with a token that is known and not expired"
    )

    /// The caller's role does not permit this call.
    static func forbidden(_ role: Role, needs: String) -> WireError {
        WireError(
            code: Code.permissionDenied,
            kind: .wrongRole,
            message: "this call needs \(needs), the token is for the role \(role.label)"
        )
    }

    /// The error for a read of a case that does not exist. Unlike a command's refusal, it is not
    /// stored and replayed, so a later read can still find the case.
    static let notFound = WireError(
        code: Code.notFound,
        kind: .notFound,
        field: "case_id",
        message: "no such case"
    )

    /// This node failed to read or write its files and is stopping.
    static let storage = WireError(
        code: Code.unavailable,
        kind: .storage,
        message: "the node can't read its store: try another node"
    )

    /// A stored file does not match its digest. A client gets this only if no replica could help.
    static let fileDamaged = WireError(
        code: Code.dataLoss,
        kind: .attachmentDamaged,
        message: "this attachment is damaged, and no node that responds has a good copy"
    )

    var isFileDamaged: Bool { detail.kind == ErrorKind.attachmentDamaged.rawValue }

    var isBucketUnavailable: Bool { detail.kind == ErrorKind.bucketUnavailable.rawValue }

    static let objectLost = WireError(
        code: Code.dataLoss,
        kind: .attachmentDamaged,
        message: "this attachment is damaged or missing in the object storage"
    )

    /// Customers get this error too, so only the list of problems has the reason.
    static let bucketUnavailable = WireError(
        code: Code.unavailable,
        kind: .bucketUnavailable,
        message: "an older file is in the object storage, which does not respond: try again later",
        retryAfterMilliseconds: 1_000
    )

    /// The caller is no longer waiting for the response.
    static let cancelled = WireError(
        code: RPCStatusCode.cancelled.rawValue,
        kind: .cancelled,
        message: "the caller is gone"
    )

    static let readOnly = WireError(
        code: Code.failedPrecondition,
        kind: .readOnly,
        message: "this is a read-only copy of a backup: make changes in the running cluster"
    )

    static let notFounded = WireError(
        code: Code.unavailable,
        kind: .starting,
        message: "the node is starting: try again"
    )

    /// Creates the error for a failed proposal or read.
    init(_ failure: ReplicaFailure) {
        switch failure {
        case .notLeader(let leader):
            self.init(
                code: Code.unavailable,
                kind: .notLeader,
                message: leader.map { "node \($0) leads the shard" }
                    ?? "the shard has no leader just now",
                retryAfterMilliseconds: 50
            )
        case .overloaded(let inFlight, let limit):
            self.init(
                code: Code.resourceExhausted,
                kind: .overloaded,
                message:
                    "\(inFlight) commands are in flight, the limit is \(limit): wait and try again",
                retryAfterMilliseconds: 100
            )
        case .tooLarge(let bytes, let limit):
            self.init(
                code: Code.invalidArgument,
                kind: .tooLarge,
                field: "request",
                message:
                    "the command has \(bytes) bytes, this cluster's log accepts at most \(limit)"
            )
        case .diskFull:
            self.init(
                code: Code.resourceExhausted,
                kind: .diskFull,
                message:
                    """
                    the node's disk is full or hangs: reads still work, and writes resume when the \
                    disk recovers
                    """,
                retryAfterMilliseconds: 1_000
            )
        case .unfitChange(let reason):
            self.init(
                code: Code.failedPrecondition,
                kind: .invalidChange,
                message: "this membership change is not possible now: \(reason)"
            )
        case .outcomeUnknown:
            self.init(
                code: Code.unavailable,
                kind: .outcomeUnknown,
                message:
                    "it may have been carried out, the leader changed meanwhile: "
                    + "repeat with the same idempotency key to learn the outcome",
                outcomeUnknown: true
            )
        case .stopping:
            self.init(
                code: Code.unavailable,
                kind: .stopping,
                message:
                    "the node is stopping: retry on another node with the same idempotency key",
                outcomeUnknown: true
            )
        }
    }

    init(_ refusal: SystemRefusal) {
        let (code, kind, field, message) = Self.describe(refusal)
        self.init(
            code: code,
            message: message,
            detail: ErrorDetail.with {
                $0.kind = kind.rawValue
                $0.field = field
                $0.refused = true
            }
        )
    }

    private static func describe(
        _ refusal: SystemRefusal
    ) -> (code: Int, kind: ErrorKind, field: String, message: String) {
        switch refusal {
        case .notInitialized:
            (Code.unavailable, .starting, "", "the cluster is not bootstrapped yet: try again")
        case .alreadyInitialized:
            (Code.failedPrecondition, .alreadyDone, "", "the cluster is already bootstrapped")
        case .forbidden(let role):
            (Code.permissionDenied, .wrongRole, "", "not allowed for the role \(role.label)")
        case .notFound(let field, let id):
            (
                Code.notFound, .notFound, field,
                "\(field): there is no \(id.isEmpty ? "such entry" : id)"
            )
        case .exists(let field, let id):
            (Code.alreadyExists, .exists, field, "\(field): is taken by \(id)")
        case .directoryChanged(let current):
            (
                Code.aborted, .directoryChanged, "directory_version",
                "the directory was changed meanwhile, it has version \(current): read it again"
            )
        case .articleChanged(let current):
            (
                Code.aborted, .directoryChanged, "article.version",
                "the article was changed meanwhile, it has version \(current): read it again"
            )
        case .invalid(let field, let reason):
            (Code.invalidArgument, .invalid, field, "\(field): \(reason)")
        case .tooLong(let field, let limit):
            (Code.invalidArgument, .tooLong, field, "\(field): more than \(limit) bytes")
        case .tooMany(let field, let limit):
            (Code.invalidArgument, .tooMany, field, "\(field): more than \(limit) items")
        case .inUse(let field, let id, let by):
            (Code.failedPrecondition, .inUse, field, "\(id) is still used by \(by)")
        case .lastAdmin:
            (
                Code.failedPrecondition, .lastAdmin, "name",
                """
                no admin would have a working token left: first issue another admin token, without \
                a lifetime or valid for more than a day
                """
            )
        case .versionUnknown(let node, let known):
            (
                Code.failedPrecondition, .version, "version",
                "node \(node) knows version \(known): upgrade it first"
            )
        case .keyReused:
            (
                Code.alreadyExists, .keyReused, "idempotency_key",
                "the idempotency key was used with other content: use a new key"
            )
        case .staleEpoch: (Code.aborted, .staleEpoch, "", "a newer coordinator has taken over")
        case .notDue(let boundary):
            (Code.failedPrecondition, .notDue, "boundary", "not before \(boundary)")
        case .wrongNight(let expected):
            (Code.aborted, .wrongArchiveRun, "number", "archive run \(expected) comes next")
        case .nightRunning(let number):
            (
                Code.failedPrecondition, .archiveRunActive, "number",
                "archive run \(number) is running"
            )
        case .nightIncomplete(let missing):
            (
                Code.failedPrecondition, .archiveRunIncomplete, "number",
                "\(missing) shards are missing"
            )
        }
    }
}
