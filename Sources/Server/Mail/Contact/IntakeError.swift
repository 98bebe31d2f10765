/// The reason why an incoming email, chat or call could not be parsed. All errors are permanent: the
/// same bytes fail again on any node.
package enum IntakeError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The input exceeds its size limit, so the sender must reduce it. Both values are in bytes.
    case tooLarge(bytes: Int, limit: Int)
    /// The email has no usable address in From, Sender, Reply-To or Return-Path.
    case noSender
    /// The input is not a JSON object.
    case notJSON
    /// A field of a chat or call record is missing. `path` has the form `messages[3].at`.
    case missingField(path: String)
    /// A field of a chat or call record is invalid. `reason` describes the expected value.
    case invalidField(path: String, reason: String)

    /// A short, stable error code for logs, counters and the list of rejected messages.
    package var code: String {
        switch self {
        case .tooLarge: "too-large"
        case .noSender: "no-sender"
        case .notJSON: "not-json"
        case .missingField: "missing-field"
        case .invalidField: "invalid-field"
        }
    }

    /// A human-readable message. It includes field names and sizes, but never content.
    package var description: String {
        switch self {
        case .tooLarge(let bytes, let limit): "\(bytes) bytes; at most \(limit) are accepted"
        case .noSender: "no sender can be read in From, Sender, Reply-To or Return-Path"
        case .notJSON: "not a JSON object"
        case .missingField(let path): "\(path): missing"
        case .invalidField(let path, let reason): "\(path): \(reason)"
        }
    }
}
