import ArgumentParser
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
          69  no answer in time; the message says if the command may have been carried out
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

    /// Returns a one-line hint on how to fix the error, or nil if the error message is enough.
    func advice(_ servers: String, lacksRoots: Bool) -> String? {
        switch code {
        case .unauthenticated:
            "give a token with --token-file or CASECTL_TOKEN_FILE; the first start of a cluster "
                + "writes one to casenode-data/admin.token"
        case .aborted where currentVersion != nil:
            "look at it again (casectl case show), decide, and repeat with "
                + "--expect-version \(currentVersion ?? 0)"
        case .unavailable where lacksRoots && !outcomeUnknown && kind.isEmpty:
            """
            no certificates to trust were found, so plain text was tried, which \(servers) may not \
            accept: pass the certificates with --ca or CASECTL_CA; the first start of a node \
            writes them to casenode-data/tls/ca.pem; for a node installed as a service, use sudo
            """
        case .unavailable, .deadlineExceeded:
            outcomeUnknown && idempotencyKey != nil
                ? "repeat the same command with --key \(idempotencyKey ?? "")"
                : "is a node running at \(servers)? See --server, --ca, --plaintext and --timeout"
        case .alreadyExists where kind == "exists": "use set to change an existing entry"
        case .alreadyExists: "use another --key for another request"
        case .outOfRange: "read the state again and watch without --resume-token"
        default: nil
        }
    }
}

/// An error raised by casectl itself. Its message tells the user what to do.
struct Failure: Error, CustomStringConvertible {
    let status: ExitStatus
    let description: String

    init(_ status: ExitStatus, _ description: String) {
        self.status = status
        self.description = description
    }
}
