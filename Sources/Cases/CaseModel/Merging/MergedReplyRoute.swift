import Primitives

/// The steps that take a customer's reply, which their closed case has refused, along its merges
/// to the case that goes on. It decides each step, and the caller performs it.
package struct MergedReplyRoute: Sendable {
    package enum Step: Sendable {
        /// Read the case linearizably, and call `read`.
        case read(CaseID)
        /// Look the key up in the case's shard, and call `recalled`.
        case recall(IdempotencyScope, CaseID)
        /// Copy the command's files to its target's shard, propose it there, and call `applied`.
        case propose(CaseCommand, IdempotencyScope)
        /// A receipt is the target's if the customer may see that case, and otherwise tells only of
        /// their own. Nil if their case is not merged, or its target has ended.
        case done(CaseMerger.Outcome?)
    }

    private enum Phase {
        case readingSource
        case readingTarget(source: CaseRecord)
        case writing(source: CaseRecord, target: CaseRecord)
        /// The target has ended since it was read, perhaps by a merge of its own.
        case rereadingTarget(source: CaseRecord)
    }

    private let command: CaseCommand
    private let scope: IdempotencyScope
    private var phase = Phase.readingSource
    private var hops = 0
    /// An undone merge takes no reply, but may have taken the first attempt at this one.
    private var hasPassedUndo = false
    package private(set) var next: Step

    package init(_ command: CaseCommand, _ scope: IdempotencyScope) {
        (self.command, self.scope) = (command, scope)
        next =
            command.action.name == .reply
            ? command.target.map(Step.read) ?? .done(nil) : .done(nil)
    }

    /// Takes the result of `Step.read`: nil if the case or its shard does not exist.
    package mutating func read(_ record: CaseRecord?) {
        guard let record else { return next = .done(nil) }
        switch phase {
        case .readingSource:
            guard CaseMachine.maySee(command.actor, record) else { return next = .done(nil) }
            follow(record, from: record)
        case .readingTarget(let source):
            phase = .writing(source: source, target: record)
            next = .recall(scope.passedOn(to: record.id), record.id)
        case .rereadingTarget(let source): follow(record, from: source)
        case .writing: preconditionFailure("the step was no read")
        }
    }

    /// Takes the result of `Step.recall`: nil if the shard has no outcome for the key.
    package mutating func recalled(_ outcome: CaseMerger.Outcome?) {
        guard case .writing(let source, let target) = phase else {
            preconditionFailure("the step was no recall")
        }
        if let outcome { return applied(outcome) }
        guard !hasPassedUndo, target.status.isLive || target.status == .resolved,
            let passed = command.passedOn(from: source, to: target)
        else { return follow(target, from: source) }
        next = .propose(passed, scope.passedOn(to: target.id))
    }

    /// Takes the result of `Step.propose`.
    package mutating func applied(_ outcome: CaseMerger.Outcome) {
        guard case .writing(let source, let target) = phase else {
            preconditionFailure("the step was no proposal")
        }
        switch outcome {
        case .success(let receipt) where !CaseMachine.maySee(command.actor, target):
            let own = CaseReceipt(
                id: source.id,
                version: source.version,
                status: source.status,
                createdAt: receipt.createdAt,
                number: source.number
            )
            next = .done(.success(own))
        case .failure(.wrongStatus), .failure(.notFound):
            (phase, next) = (.rereadingTarget(source: source), .read(target.id))
        case .success, .failure: next = .done(outcome)
        }
    }

    private mutating func follow(_ record: CaseRecord, from source: CaseRecord) {
        guard let merge = record.merge, hops < CaseLimits.mergeChainMax else {
            return next = .done(nil)
        }
        hops += 1
        hasPassedUndo = hasPassedUndo || merge.isUndone
        (phase, next) = (.readingTarget(source: source), .read(merge.target))
    }
}
