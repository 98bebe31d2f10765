import CaseClient

/// One selected case of a bulk action.
struct BulkTarget {
    let id: CaseID
    /// The version that the user saw.
    let version: UInt64
    /// The number of times that the case was refused. A refusal is stored under its key, so each
    /// further attempt needs a key of its own.
    var refusals: UInt16
}

/// A case for which a bulk action was not done, or may not have been.
struct BulkFailure {
    let target: BulkTarget
    let error: CaseClientError

    /// The target with which to try the case again. Nil if that can't help, because the key was used
    /// for something else, or a new message must be read first.
    var retry: BulkTarget? {
        guard error.kind != .staleVersion, error.kind != .keyReused else { return nil }
        guard error.refused else { return target }
        guard target.refusals < .max else { return nil }
        var again = target
        again.refusals += 1
        return again
    }
}

extension BulkFailure {
    /// Returns nil if the action was done.
    init?(_ target: BulkTarget, _ result: BulkCaseResult) {
        guard let failure = result.error else { return nil }
        let error = CaseClientError(
            code: CaseClientError.Code(rawValue: Int(failure.code?.rawValue ?? 0)),
            kind: failure.kind,
            field: failure.field,
            message: failure.message,
            outcomeUnknown: result.outcome == .unknown,
            refused: result.outcome == .refused
        )
        self.init(target: target, error: error)
    }
}
