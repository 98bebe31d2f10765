// The errors of nodes are documented in one table, in Protocol/Specs/wire.md.
// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation

/// The stable identifier of an error. Later versions add kinds, so a `switch` needs a default.
public enum ErrorKind: String, CaseIterable, Sendable {
    // Errors for commands that violate a business rule.
    case alreadyDone = "already-done"
    case draftsOnly = "drafts-only"
    case needsSupervisor = "needs-supervisor"
    case notByLink = "not-by-link"
    case notDue = "not-due"
    case notFound = "not-found"
    case notAssignee = "not-assignee"
    case notRequester = "not-requester"
    case unreachable = "unreachable"
    case otherCustomer = "other-customer"
    case overLimit = "over-limit"
    case assigneeActive = "assignee-active"
    case staleVersion = "stale-version"
    case unsuitableAgent = "unsuitable-agent"
    case wrongRole = "wrong-role"
    case wrongStatus = "wrong-status"
    case wrongTeam = "wrong-team"

    // Errors in a request field.
    case exists
    case invalid
    case missing
    case tooLarge = "too-large"
    case tooLong = "too-long"
    case tooMany = "too-many"

    // Errors that concern the directory, settings and nodes.
    case directoryChanged = "directory-changed"
    case inUse = "in-use"
    case lastAdmin = "last-admin"
    case archiveRunIncomplete = "archive-run-incomplete"
    case archiveRunActive = "archive-run-active"
    case noClockStep = "no-clock-step"
    case readOnly = "read-only"
    case invalidChange = "invalid-change"
    case version
    case wrongArchiveRun = "wrong-archive-run"

    // Errors of the call itself.
    case cancelled
    case directoryOld = "directory-old"
    case diskFull = "disk-full"
    case attachmentDamaged = "attachment-damaged"
    case bucketUnavailable = "bucket-unavailable"
    case feedTooOld = "feed-too-old"
    case keyReused = "key-reused"
    case quotaExceeded = "quota-exceeded"
    case modelFailed = "model-failed"
    case notLeader = "not-leader"
    case outcomeUnknown = "outcome-unknown"
    case overloaded
    case queueClosed = "queue-closed"
    case staleEpoch = "stale-epoch"
    case starting
    case stopping
    case storage
    case rateLimited = "rate-limited"
    case unauthenticated
    case visitorLimit = "visitor-limit"
    case watchReplaced = "watch-replaced"

    // Errors that the client finds by itself.

    /// The response can't be decoded. The node has executed the call.
    case damaged
    /// The configuration or an argument is wrong. No request was sent.
    case misconfigured
}

extension ErrorDetail {
    /// The name of the gRPC trailer that carries the details of an error.
    package static let trailer = "casecluster-error-bin"
}
