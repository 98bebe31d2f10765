/// A gRPC status code. It is not an enum, because a peer may send any number.
package struct RPCStatusCode: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    /// The numeric code defined by gRPC.
    package let rawValue: Int

    /// Wraps a number from the wire.
    package init(rawValue: Int) { self.rawValue = rawValue }

    /// The call succeeded.
    package static let ok = RPCStatusCode(rawValue: 0)
    /// The caller cancelled the call.
    package static let cancelled = RPCStatusCode(rawValue: 1)
    /// The call failed, and the peer gave no more specific code.
    package static let unknown = RPCStatusCode(rawValue: 2)
    /// The request is invalid, regardless of the system's state.
    package static let invalidArgument = RPCStatusCode(rawValue: 3)
    /// The deadline expired. The operation may still have been performed.
    package static let deadlineExceeded = RPCStatusCode(rawValue: 4)
    /// The requested entity does not exist.
    package static let notFound = RPCStatusCode(rawValue: 5)
    package static let alreadyExists = RPCStatusCode(rawValue: 6)
    /// The caller is authenticated but not authorized.
    package static let permissionDenied = RPCStatusCode(rawValue: 7)
    /// A limit is reached: quota, queue, or length of a message.
    package static let resourceExhausted = RPCStatusCode(rawValue: 8)
    /// The system's current state does not allow the operation. Retrying alone does not help.
    package static let failedPrecondition = RPCStatusCode(rawValue: 9)
    /// The operation conflicted with a concurrent one. Retry it from the beginning.
    package static let aborted = RPCStatusCode(rawValue: 10)
    /// The operation went past the end of the valid range.
    package static let outOfRange = RPCStatusCode(rawValue: 11)
    /// The server does not support this method or encoding.
    package static let unimplemented = RPCStatusCode(rawValue: 12)
    /// A bug or a protocol violation occurred.
    package static let internalError = RPCStatusCode(rawValue: 13)
    /// The service is temporarily unavailable. Retry after a delay.
    package static let unavailable = RPCStatusCode(rawValue: 14)
    /// Data were lost or damaged.
    package static let dataLoss = RPCStatusCode(rawValue: 15)
    /// The caller is not authenticated.
    package static let unauthenticated = RPCStatusCode(rawValue: 16)

    private static let names = [
        "OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT", "DEADLINE_EXCEEDED", "NOT_FOUND",
        "ALREADY_EXISTS", "PERMISSION_DENIED", "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION",
        "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS",
        "UNAUTHENTICATED",
    ]

    /// The code's gRPC name, or its number if the code is unknown.
    package var description: String {
        Self.names.indices.contains(rawValue) ? Self.names[rawValue] : "STATUS_\(rawValue)"
    }
}

/// The status of a call. This is the only error type that this module exposes.
package struct RPCStatus: Error, Equatable, Sendable, CustomStringConvertible {
    /// The standard gRPC metadata key for the retry delay, in milliseconds.
    package static let pushback = "grpc-retry-pushback-ms"

    /// The machine-readable status code.
    package let code: RPCStatusCode
    /// A human-readable message. It must never contain case content, a token or a key.
    package let message: String
    /// Structured details, such as which node to call instead.
    package let metadata: RPCMetadata
    /// Set by the client if no part of the call was sent, so the server definitely did not execute
    /// it.
    package let isNeverSent: Bool

    /// Creates a status. `metadata` is sent in the trailers.
    package init(
        _ code: RPCStatusCode,
        _ message: String = "",
        metadata: RPCMetadata = [:],
        isNeverSent: Bool = false
    ) {
        self.isNeverSent = isNeverSent
        self.code = code
        self.message = message
        self.metadata = metadata
    }

    package static let ok = RPCStatus(.ok)

    package var description: String { message.isEmpty ? "\(code)" : "\(code): \(message)" }
}

extension RPCStatusCode {
    /// The name in the Connect protocol and in JSON, such as `invalid_argument`.
    package var connectName: String { self == .cancelled ? "canceled" : description.lowercased() }
}
