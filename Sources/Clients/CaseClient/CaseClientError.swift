import CaseAPI
import RPC

/// The error of any failed call. `code` is extensible, because a newer server may send codes and
/// kinds that this library does not know.
///
/// Check the fields in this order:
/// - `refused`: a rule refused the command. The refusal is stored under the key, so a retry gets
///   the same result.
/// - `outcomeUnknown`: retry with the same `idempotencyKey`, on any node and at any time.
/// - Otherwise the call had no effect, and `code` gives the reason.
public struct CaseClientError: Error, Sendable, Hashable, CustomStringConvertible {
    /// The gRPC status code. Include a default branch when switching over the named codes.
    public var code: Code
    /// The reason, such as `wrongStatus` or `staleVersion`. Nil if no node responded, or if the kind
    /// is newer than this library.
    public var kind: ErrorKind? { ErrorKind(rawValue: kindName) }
    /// The kind as the protocol spells it, such as `wrong-status`. Empty if there is none.
    public var kindName: String
    /// The path to the request's field that is at fault, such as `links[0].kind`, or empty.
    public var field: String
    /// The last name in `field`, without an index. It is `value` for a custom field, whose name
    /// could be taken for another field's.
    package var fieldName: String {
        let names = field.split(separator: ".")
        guard !names.dropLast().contains("fields") else { return "value" }
        return String(names.last?.prefix { $0 != "[" } ?? "")
    }
    /// A human-readable message. It never contains case content.
    public var message: String
    /// The case's current version, for a `staleVersion` error.
    public var currentVersion: UInt64?
    /// The limit that `field` exceeds in the request: bytes for `tooLong`, items for `tooMany`, and
    /// the last year of a time for `invalid`.
    public var limit: Int?
    /// True if the command may have taken effect, or still may.
    public var outcomeUnknown: Bool
    /// True if a rule refused the command. The refusal is committed and stored, so every retry gets
    /// it too.
    public var refused: Bool
    /// The command's idempotency key. Nil for reads and for requests that were never sent.
    public var idempotencyKey: String?
    /// The number of attempts. 0 if the request was never sent.
    public var attempts: Int
    /// The delay that the server suggests before a retry.
    public var retryAfter: Duration?
    /// The leader's address, if the server reported it.
    public var leader: String?

    /// Creates an error.
    public init(
        code: Code,
        kind: String,
        field: String = "",
        message: String,
        currentVersion: UInt64? = nil,
        limit: Int? = nil,
        outcomeUnknown: Bool = false,
        refused: Bool = false,
        idempotencyKey: String? = nil,
        attempts: Int = 0,
        retryAfter: Duration? = nil,
        leader: String? = nil
    ) {
        self.code = code
        kindName = kind
        self.field = field
        self.message = message
        self.currentVersion = currentVersion
        self.limit = limit
        self.outcomeUnknown = outcomeUnknown
        self.refused = refused
        self.idempotencyKey = idempotencyKey
        self.attempts = attempts
        self.retryAfter = retryAfter
        self.leader = leader
    }

    /// The message, and what is known about the outcome.
    public var description: String {
        var text = message.isEmpty ? "\(code)" : message
        if !kindName.isEmpty { text += " (\(kindName))" }
        if outcomeUnknown {
            text += "; it may have been carried out: repeat it with the same idempotency key"
            if let idempotencyKey { text += " \(idempotencyKey)" }
        }
        return text
    }

    /// A gRPC status code.
    public struct Code: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
        /// The numeric gRPC status code.
        public let rawValue: Int
        /// Creates a code from its numeric value.
        public init(rawValue: Int) { self.rawValue = rawValue }

        /// The caller cancelled.
        public static let cancelled = Code(rawValue: 1)
        /// The cause of the error is unknown.
        public static let unknown = Code(rawValue: 2)
        /// The request is invalid, regardless of the cluster's state.
        public static let invalidArgument = Code(rawValue: 3)
        /// The deadline expired.
        public static let deadlineExceeded = Code(rawValue: 4)
        /// The item does not exist, or the caller may not see it.
        public static let notFound = Code(rawValue: 5)
        /// The idempotency key was already used for a different request.
        public static let alreadyExists = Code(rawValue: 6)
        /// The caller lacks the required permission.
        public static let permissionDenied = Code(rawValue: 7)
        /// The server is overloaded or out of capacity.
        public static let resourceExhausted = Code(rawValue: 8)
        /// The current state does not allow the request.
        public static let failedPrecondition = Code(rawValue: 9)
        /// Another caller made a conflicting change first. Read the state again before retrying.
        public static let aborted = Code(rawValue: 10)
        /// The resume token of a watch is too old.
        public static let outOfRange = Code(rawValue: 11)
        /// The server does not implement the method.
        public static let unimplemented = Code(rawValue: 12)
        /// An internal server error occurred.
        public static let `internal` = Code(rawValue: 13)
        /// No node could serve the request.
        public static let unavailable = Code(rawValue: 14)
        /// Data is lost or corrupt.
        public static let dataLoss = Code(rawValue: 15)
        /// The token is missing or unknown.
        public static let unauthenticated = Code(rawValue: 16)

        private static let names = [
            "ok", "cancelled", "unknown", "invalid-argument", "deadline-exceeded", "not-found",
            "already-exists", "permission-denied", "resource-exhausted", "failed-precondition",
            "aborted", "out-of-range", "unimplemented", "internal", "unavailable", "data-loss",
            "unauthenticated",
        ]

        /// The code's name, such as `not-found`, or its number if this library does not know it.
        public var description: String {
            Self.names.indices.contains(rawValue) ? Self.names[rawValue] : "code-\(rawValue)"
        }
    }
}

extension CaseClientError {
    /// An error for a wrong configuration or use of the client. No request was sent.
    static func misconfigured(_ message: String, field: String = "") -> CaseClientError {
        CaseClientError(
            code: .invalidArgument,
            kind: ErrorKind.misconfigured.rawValue,
            field: field,
            message: message
        )
    }

    /// Creates a client error from the gRPC status of a failed attempt.
    init(_ status: RPCStatus) {
        let detail = ErrorTrailer.read(status.metadata)
        let pause =
            detail.map { Int64($0.retryAfterMs) }
            ?? status.metadata[RPCStatus.pushback].flatMap(Int64.init)
        self.init(
            code: Code(rawValue: status.code.rawValue),
            kind: detail?.kind ?? "",
            field: detail?.field ?? "",
            message: status.message,
            currentVersion: detail.flatMap { $0.currentVersion == 0 ? nil : $0.currentVersion },
            limit: detail.flatMap { $0.limit == 0 ? nil : Int($0.limit) },
            outcomeUnknown: detail?.outcomeUnknown ?? false,
            refused: detail?.refused ?? false,
            retryAfter: pause.flatMap { $0 > 0 ? .milliseconds($0) : nil },
            leader: detail.flatMap { $0.leader.isEmpty ? nil : $0.leader }
        )
    }
}

/// The trailer that carries error details in addition to grpc-status.
enum ErrorTrailer {
    /// Returns nil if the trailer is absent or corrupt. The caller then relies on the status code
    /// alone.
    static func read(_ metadata: RPCMetadata) -> ErrorDetail? {
        guard let bytes = metadata.bytes(ErrorDetail.trailer) else { return nil }
        do {
            return try ErrorDetail(decoding: bytes, from: .response)
        } catch {
            return nil
        }
    }
}

extension CaseClientError {
    /// The message for a form or a command that has its own name for the field.
    package func message(without field: String) -> String {
        String(message.trimmingPrefix("\(field): "))
    }
}
