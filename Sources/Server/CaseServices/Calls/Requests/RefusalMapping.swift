import CaseModel
import Primitives
import RPC
import RPCServer

/// An error as sent to clients: a gRPC status code, a human-readable message and machine-readable
/// details.
package struct WireError: Error, Sendable, CustomStringConvertible {
    /// The gRPC status code, as defined by `google.rpc.Code`.
    package let code: Int
    /// Describes the cause. Never contains case content.
    package let message: String
    /// The details, which are sent in the trailer `casecluster-error-bin`.
    package let detail: ErrorDetail

    /// The error as a log line shows it.
    package var description: String { "\(message) (\(detail.kind))" }

    package init(code: Int, message: String, detail: ErrorDetail) {
        self.code = code
        self.message = message
        self.detail = detail
    }

    /// Creates an error of the given kind, optionally naming a request field.
    package init(
        code: Int,
        kind: ErrorKind,
        field: String = "",
        message: String,
        retryAfterMilliseconds: UInt32 = 0,
        outcomeUnknown: Bool = false
    ) {
        self.code = code
        self.message = message
        detail = ErrorDetail.with {
            $0.kind = kind.rawValue
            $0.field = field
            $0.retryAfterMs = retryAfterMilliseconds
            $0.outcomeUnknown = outcomeUnknown
        }
    }

    /// The gRPC status codes that CaseCluster uses.
    package enum Code {
        /// The request is invalid regardless of the current state.
        package static let invalidArgument = 3
        /// The case does not exist, or the caller may not see it.
        package static let notFound = 5
        /// The idempotency key was already used with different content.
        package static let alreadyExists = 6
        /// The caller's role does not permit the operation.
        package static let permissionDenied = 7
        /// A limit was exceeded. The caller should retry later.
        package static let resourceExhausted = 8
        /// The case's state does not allow the operation.
        package static let failedPrecondition = 9
        /// The request was based on an outdated version.
        package static let aborted = 10
        /// The requested feed position is too old.
        package static let outOfRange = 11
        /// The cluster can't serve the request right now. The caller should retry with the same
        /// idempotency key.
        package static let unavailable = 14
        /// The stored data is damaged.
        package static let dataLoss = 15
        /// The token is missing or invalid.
        package static let unauthenticated = 16
    }
}

extension WireError: CallerError {
    package var status: RPCStatus { RPCStatus(self) }
}

extension RequestError: CallerError {
    package var status: RPCStatus { WireError(self).status }
}

extension WireError {
    package init(_ error: RequestError) {
        self.init(
            code: Code.invalidArgument,
            kind: error.reason == "is required" ? .missing : .invalid,
            field: error.field,
            message: error.description
        )
    }

    /// Creates the error for a request that can't be decoded, or that exceeds a limit.
    package init(_ fault: RequestFault) {
        var detail = ErrorDetail.with { $0.field = fault.field }
        let kind: ErrorKind
        switch fault.limit {
        case .bytes(let limit)?: (kind, detail.limit) = (.tooLong, UInt32(limit))
        case .items(let limit)?: (kind, detail.limit) = (.tooMany, UInt32(limit))
        case .year(let limit)?: (kind, detail.limit) = (.invalid, UInt32(limit))
        case nil: kind = .invalid
        }
        detail.kind = kind.rawValue
        self.init(
            code: Code.invalidArgument,
            message: "\(fault.field): \(fault.problem)",
            detail: detail
        )
    }

    /// Creates the error for an invalid request field.
    package static func invalid(_ field: String, _ reason: String) -> WireError {
        WireError(RequestError(field, reason))
    }

    /// Creates the error for a command that a business rule refused. Most refusals are final and
    /// are stored under the idempotency key. For a temporary refusal, the error includes a retry
    /// delay.
    package init(_ refusal: CaseRefusal) {
        let (code, kind, stored, text) = Self.describe(refusal)
        // The rules name the customer's email address as events store it.
        let field = stored == FieldName.requesterEmail ? "requester.email" : stored
        self.code = code
        self.message = field == stored ? text : field + String(text.dropFirst(stored.count))
        detail = ErrorDetail.with {
            $0.kind = kind.rawValue
            $0.field = field
            if refusal.isRemembered { $0.refused = true } else { $0.retryAfterMs = 1_000 }
            if case .staleVersion(let current) = refusal { $0.currentVersion = current }
        }
    }

    private typealias Description = (code: Int, kind: ErrorKind, field: String, message: String)

    private static func describe(_ refusal: CaseRefusal) -> Description {
        switch refusal {
        case .notFound: (Code.notFound, .notFound, "case_id", "no such case")
        case .wrongStatus(let action, let status):
            (
                Code.failedPrecondition, .wrongStatus, action.label,
                "\(action.label) is not possible in status \(status.label)"
            )
        case .wrongRole(let action, let role):
            (
                Code.permissionDenied, .wrongRole, action.label,
                "\(action.label) is not allowed for the role \(role.label) here"
            )
        case .notByLink(let action):
            (
                Code.permissionDenied, .notByLink, action.label,
                """
                \(action.label) is not possible by the link in an email, which only lets you read, \
                answer and rate its case: sign in, or ask the help desk
                """
            )
        case .notAssignee(let action):
            (
                Code.permissionDenied, .notAssignee, action.label,
                "\(action.label) is only for the case's assignee"
            )
        case .notRequester:
            (Code.permissionDenied, .notRequester, "", "this is another requester's case")
        case .wrongTeam(let team):
            (Code.permissionDenied, .wrongTeam, "", "the case belongs to team \(team)")
        case .missing(let field):
            (Code.invalidArgument, .missing, field, "\(field): is required")
        case .invalid(let field, let reason):
            (Code.invalidArgument, .invalid, field, "\(field): \(reason)")
        case .tooLong(let field, let limit):
            (Code.invalidArgument, .tooLong, field, "\(field): more than \(limit)")
        case .staleVersion(let current):
            (
                Code.aborted, .staleVersion, "expected_version",
                "the case is at version \(current) by now: read it and decide again"
            )
        case .unsuitableAgent(let id, let reason):
            (Code.failedPrecondition, .unsuitableAgent, "agent", "\(id): \(reason)")
        case .needsSupervisor:
            (
                Code.permissionDenied, .needsSupervisor, "",
                """
                the case was escalated to a supervisor: only supervisors answer, take, close or \
                move it
                """
            )
        case .overLimit(let agent, let maximum):
            (
                Code.failedPrecondition, .overLimit, "agent",
                "\(agent) has \(maximum) cases, which is their case limit"
            )
        case .notDue(let dueAt):
            (Code.failedPrecondition, .notDue, "", "not before \(dueAt)")
        case .alreadyDone(let action):
            (
                Code.failedPrecondition, .alreadyDone, action.label,
                "\(action.label) was already done and can be done only once"
            )
        case .keyReused:
            (
                Code.alreadyExists, .keyReused, "idempotency_key",
                "the idempotency key was used with other content: use a new key"
            )
        case .queueClosed(let queue):
            (
                Code.unavailable, .queueClosed, "queue",
                "queue \(queue) is being removed: try again in a moment"
            )
        case .assigneeActive(let assignee):
            (
                Code.failedPrecondition, .assigneeActive, "",
                "\(assignee) has the case and is active: ask them, or a supervisor"
            )
        case .draftsOnly(let queue):
            (
                Code.permissionDenied, .draftsOnly, "",
                "AI agents write drafts in queue \(queue), and people send them: see queue set --ai-auto-reply"
            )
        case .unreachable(let action):
            (
                Code.failedPrecondition, .unreachable, action.label,
                "nobody would read it: add the customer's email address, or call them"
            )
        case .unchanged:
            (Code.failedPrecondition, .alreadyDone, "", "the case needs no change")
        case .overtaken:
            (Code.unavailable, .overloaded, "", "the case keeps changing: try again")
        case .staleEpoch:
            (Code.unavailable, .staleEpoch, "", "the coordinator changed just now: try again")
        }
    }
}

extension RPCStatus {
    /// Converts a protocol error to an RPC status, with the error detail in a trailer.
    package init(_ error: WireError) {
        var metadata = RPCMetadata()
        metadata.add(ErrorDetail.trailer, bytes: error.detail.encodedBytes)
        self.init(RPCStatusCode(rawValue: error.code), error.message, metadata: metadata)
    }

    /// The status for an invalid field of a request.
    package static func invalid(_ field: String, _ reason: String) -> RPCStatus {
        RPCStatus(WireError.invalid(field, reason))
    }
}
