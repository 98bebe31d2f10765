import CaseClient

/// The exit codes of casectl. They follow sysexits(3) where it defines a suitable code.
enum ExitStatus: Int32 {
    case ok = 0
    case internalError = 1
    case someFailed = 2
    case usage = 64
    case badInput = 65
    case notFound = 66
    case unavailable = 69
    case conflict = 75
    case refused = 76
    case notPermitted = 77
    case outputClosed = 141

    /// EX_TEMPFAIL, which tells a mail server to retry later.
    static let tryAgain = ExitStatus.conflict

    static let help = """
        EXIT STATUS
          0   done
          1   an internal error, of casectl or of the server
          2   some of several items failed; they are named on standard error
          64  wrong usage
          65  bad input: a text, a file, an id, a field
          66  no such case, name or file, or you may not see it
          69  no answer in time; the message says if the outcome is unknown
          75  conflict: the case has changed meanwhile; for "intake ... -":
              a temporary failure, submit the contact again
          76  refused by a business rule
          77  no token, a wrong one, or not permitted
          141 the output pipe was closed, for example by head
        """
}

extension CaseClientError {
    /// The exit status for this error.
    var exitStatus: ExitStatus {
        if outcomeUnknown { return .unavailable }
        switch code {
        case .invalidArgument: return .badInput
        case .notFound: return .notFound
        case .aborted: return .conflict
        case .failedPrecondition, .alreadyExists, .outOfRange: return .refused
        case .permissionDenied, .unauthenticated: return .notPermitted
        case .unavailable, .deadlineExceeded, .resourceExhausted, .cancelled: return .unavailable
        default: return .internalError
        }
    }

}

/// An error as casectl reports it: what went wrong, what to do, and the exit status.
struct Failure: Error, CustomStringConvertible {
    /// Empty if the command has printed its result, or nobody reads any more.
    let description: String
    let hints: [String]
    /// Keep this field last. If a pointer is last, Swift 6.3's optimiser merges its store with that
    /// of the error register, and crashes in `async` functions that rethrow a `Failure`.
    var status: ExitStatus

    init(_ status: ExitStatus, _ description: String = "", hints: [String] = []) {
        self.status = status
        self.description = description
        self.hints = hints
    }

    /// The lines for standard error.
    var lines: [String] {
        (description.isEmpty ? [] : ["casectl: \(description)"]) + hints.map { "hint: \($0)" }
    }
}
