import Primitives

/// The steps of a merge or its undo, whose two cases may be in different shards. It decides each
/// step, and the caller performs it. After any failure, a new merger with the same key finishes.
///
/// A merge links the target, and then closes the source. An undo opens the source, and then unlinks
/// the target. The source's shard stores the outcome under the caller's key.
///
/// Invariants:
/// - The target of a merged case has a link to it. A link alone means nothing.
/// - Merges form no cycle. A source closes only at the version that was read before its target was
///   linked, and a link changes the target's version. So each case of a cycle would have been linked
///   before the next one.
/// - The same check ensures that the target knows of the source's last message.
package struct CaseMerger: Sendable {
    package enum Step: Sendable {
        /// Read the case linearizably, and call `read`.
        case read(CaseID)
        /// Propose the command to its target's shard, and call `applied`.
        case propose(CaseCommand, IdempotencyScope)
        case done(Outcome)
    }

    package typealias Outcome = Result<CaseReceipt, CaseRefusal>

    /// The number of times that a merge begins, if its source keeps changing.
    private static let attemptsMax = 5

    private enum Phase {
        case readingSource
        /// The source's shard checks the key and its rules before anything is written to the target.
        case checking(source: CaseRecord?)
        case readingTarget(source: CaseRecord)
        case linking(source: CaseRecord)
        case closing
        case undoing
        // The remaining phases remove a link that an undo or a refused merge has left.
        case rereadingSource(Outcome)
        case rereadingTarget(Outcome, MergeSource)
        case unlinking(Outcome)
    }

    private let command: CaseCommand
    private let scope: IdempotencyScope
    private let sourceID: CaseID
    /// Nil for an undo.
    private let targetID: CaseID?
    private var phase: Phase
    private var attempts = 1
    package private(set) var next: Step

    /// Returns nil unless `command` is a merge or an undo.
    package init?(_ command: CaseCommand, _ scope: IdempotencyScope) {
        guard let source = command.target else { return nil }
        switch command.action {
        case .merge(let order):
            (targetID, phase, next) = (order.target, .readingSource, .read(source))
        case .undoMerge: (targetID, phase, next) = (nil, .undoing, .propose(command, scope))
        default: return nil
        }
        (self.command, self.scope, sourceID) = (command, scope, source)
    }

    /// Takes the result of `Step.read`: nil if the case or its shard does not exist.
    package mutating func read(_ record: CaseRecord?) {
        switch phase {
        case .readingSource:
            // Of two cases that are merged into each other at the same time, the older one goes on.
            let yields = record?.mergeSources.contains { $0.id == targetID && sourceID < $0.id }
            guard attempts == 1 || yields != true else {
                return close(refusing: "is being merged into this case")
            }
            (phase, next) = (.checking(source: record), order(version: 0))
        case .readingTarget(let source): link(record, to: source)
        case .rereadingSource(let outcome):
            guard let record, let target = targetID ?? record.merge?.target,
                record.mergedInto != target
            else { return next = .done(outcome) }
            let source = MergeSource(id: sourceID, version: record.changeVersion)
            (phase, next) = (.rereadingTarget(outcome, source), .read(target))
        case .rereadingTarget(let outcome, let source):
            guard let record, record.hasLink(olderThan: source) else {
                return next = .done(outcome)
            }
            var unlink = derived(.unlinkMerge(source), on: record.id)
            // The target may have moved out of the caller's reach.
            if !CaseMachine.actions(openTo: unlink.actor, on: record).contains(.unlinkMerge) {
                unlink.actor = Actor(id: UserID("system"), role: .system)
            }
            (phase, next) = (.unlinking(outcome), .propose(unlink, scope(of: "unlink", source)))
        case .checking, .linking, .closing, .undoing, .unlinking:
            preconditionFailure("the step was no read")
        }
    }

    /// Takes the result of `Step.propose`.
    package mutating func applied(_ outcome: Outcome) {
        switch (phase, outcome) {
        case (.checking(let source?), .failure(.overtaken)):
            (phase, next) = (.readingTarget(source: source), .read(targetID ?? sourceID))
        case (.linking(let source), .success):
            (phase, next) = (.closing, order(version: source.changeVersion))
        case (.linking, .failure(let refusal)) where refusal.isRemembered:
            switch refusal {
            case .notFound: close(refusing: Self.missing)
            case .wrongStatus: close(refusing: Self.ended)
            default: (phase, next) = (.closing, order(version: 0, obstacle: refusal))
            }
        case (.closing, .failure(.overtaken)) where attempts < Self.attemptsMax:
            attempts += 1
            (phase, next) = (.readingSource, .read(sourceID))
        case (.unlinking(let first), _): next = .done(first)
        case (_, .failure(let refusal)) where !refusal.isRemembered: next = .done(outcome)
        case (.checking, .success), (.closing, .success): next = .done(outcome)
        default: (phase, next) = (.rereadingSource(outcome), .read(sourceID))
        }
    }

    private static let missing = "there is no such case"
    private static let ended = "has ended: choose a case that is not closed"

    private mutating func link(_ target: CaseRecord?, to source: CaseRecord) {
        guard let target, target.status != .deleted else { return close(refusing: Self.missing) }
        // The target's shard refuses a caller who may not see it, and then tells no more.
        if CaseMachine.maySee(command.actor, target) {
            // A retry gets the link's stored result, although the target may have ended since.
            guard target.status.isLive || target.status == .resolved else {
                return close(refusing: Self.ended)
            }
            guard target.isSample == source.isSample else {
                return close(refusing: "a sample can be merged only with another sample")
            }
            // A stranger who has typed the customer's address would read the replies to her.
            guard source.isUnverified || !target.isUnverified else {
                return close(refusing: "has an unverified customer: merge the other way")
            }
            // So would one who has forged her From, and named himself in Reply-To.
            if let elsewhere = target.mailAddress, elsewhere != target.requester.email,
                elsewhere != source.mailAddress, !source.isUnverified
            {
                return close(
                    refusing: "sends its replies to a Reply-To address: merge the other way"
                )
            }
        }
        let link = source.asSource(for: target)
        phase = .linking(source: source)
        next = .propose(derived(.receiveMerge(link), on: target.id), scope(of: "link", link))
    }

    private mutating func close(refusing reason: String) {
        phase = .closing
        next = order(version: 0, obstacle: .invalid(field: "into", reason: reason))
    }

    private func order(version: UInt64, obstacle: CaseRefusal? = nil) -> Step {
        var command = command
        command.action = .merge(
            MergeOrder(target: targetID ?? sourceID, version: version, obstacle: obstacle)
        )
        return .propose(command, scope)
    }

    /// A command on the target. It has its own salt, so that erasing either case destroys its salt.
    private func derived(_ action: CaseAction, on target: CaseID) -> CaseCommand {
        var derived = command
        (derived.target, derived.action, derived.expectedVersion) = (target, action, nil)
        derived.salt = Array(SHA256Digest(hashing: command.salt).bytes.prefix(CaseLimits.saltBytes))
        derived.attachments = []
        return derived
    }

    private func scope(of step: String, _ source: MergeSource) -> IdempotencyScope {
        var scope = scope
        scope.method += " \(step) \(source.id) \(source.version)"
        return scope
    }
}
