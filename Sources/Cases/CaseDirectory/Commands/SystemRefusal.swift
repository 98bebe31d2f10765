import CaseModel
import Primitives

extension SystemRefusal: CustomStringConvertible {
    /// Tells the user what is wrong and what to do about it.
    package var description: String {
        switch self {
        case .notInitialized: "the cluster is not founded yet"
        case .alreadyInitialized: "the cluster is founded already"
        case .forbidden(let role): "the role \(role) may not do this"
        case .notFound(let field, let id): "\(field): there is no \(id)"
        case .exists(let field, let id): "\(field): is taken by \(id)"
        case .directoryChanged(let current):
            "the directory was changed meanwhile: it has version \(current)"
        case .articleChanged(let current):
            "the article was changed meanwhile: it has version \(current)"
        case .invalid(let field, let reason): "\(field): \(reason)"
        case .tooLong(let field, let limit): "\(field): has more than \(limit) bytes"
        case .tooMany(let field, let limit): "\(field): there would be more than \(limit)"
        case .inUse(let field, let id, let by): "\(field): \(id) is used by \(by)"
        case .lastAdmin: "the last admin must stay one; add another first"
        case .versionUnknown(let node, let known):
            "node \(node) knows versions up to \(known); upgrade it first"
        case .keyReused: "the idempotency key was used with other content"
        case .staleEpoch(let current):
            "a coordinator with a later epoch is at work (\(current.incarnation).\(current.term))"
        case .notDue(let boundary): "the archive run begins at \(boundary)"
        case .wrongNight(let expected): "the next archive run has number \(expected)"
        case .nightRunning(let number): "archive run \(number) is not finished"
        case .nightIncomplete(let missing): "\(missing) shards are not done with the archive run"
        }
    }
}

extension SystemRefusal {
    /// Refuses a field that refers to an item that does not exist. `notFound` is only for the item
    /// that the command is about.
    package static func unknown(_ noun: String, field: String) -> Self {
        .invalid(field: field, reason: "there is no \(noun) of this name")
    }
}

extension SystemResult {
    /// The result as it is stored under its key. Only `notFound` repeats the caller's input; the
    /// other refusals name entries of the directory.
    var withoutInput: SystemResult {
        guard case .refused(.notFound(let field, _)) = self else { return self }
        return .refused(.notFound(field: field, id: ""))
    }
}
