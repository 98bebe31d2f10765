import CaseModel
import CaseStore
import HistoryChecker
import Primitives
import ReplicaStore
import ShardRuntime

/// Compares the final contents of the stores with the results that the clients observed.
extension CaseBook {
    /// The linearizability checker's step limit per case. It is far more than any history here
    /// needs.
    private static let checkerStepsMax = 1_000_000

    /// Checks that every history is linearizable and that every acknowledged message is stored
    /// exactly once in its case.
    func check() {
        var numbers: Set<CaseNumber> = []
        for id in caseIDs {
            let leader = world.leader(of: GroupID(shard: id.shard))
            guard let replica = leader as? ReplicaHost<CheckedShard> else {
                world.fail("shard \(id.shard) has no leader to ask in the end")
                return
            }
            do throws(StoreError) {
                try replica.machine.machine.store.read { reader throws(StoreError) in
                    explain(id, try history(of: id, reader))
                    try countWords(in: id, reader)
                    try checkAssignee(of: id, reader)
                    try checkNumber(of: id, among: &numbers, reader)
                }
            } catch {
                world.fail("case \(id) can't be looked at in the end: \(error)")
            }
        }
    }

    // MARK: Histories

    /// Builds a case's history for the linearizability check, starting from the operations that the
    /// clients observed. A command that got no response counts as executed only if the shard stored
    /// its idempotency key. The coordinator's actions are added from the change feed.
    private func history(
        of id: CaseID,
        _ reader: ShardReader
    ) throws(StoreError) -> [Step] {
        var steps: [Step] = []
        for (position, step) in (histories[id] ?? []).enumerated() {
            guard let scope = unknown[id]?[position] else {
                steps.append(step)
                continue
            }
            guard case .remembered(let result) = try reader.keyResult(scope) else { continue }
            var known = step
            known.output = output(result, of: id)
            steps.append(known)
        }
        let from = steps.first?.invokedAt ?? 0
        for item in try feed(reader) where item.caseID == id && item.role == .system {
            guard let input = item.inputOfSystem else { continue }
            var step = Step(unknown: input, from: from)
            step.output = .accepted(
                version: item.version,
                status: item.after.status,
                assignee: item.after.assignee
            )
            steps.append(step)
        }
        return steps
    }

    private func feed(_ reader: ShardReader) throws(StoreError) -> [FeedItem] {
        var items: [FeedItem] = []
        while case .items(let page) = try reader.feed(
            after: items.last?.position ?? 0,
            limit: StoreLimits.readPageMax
        ), !page.isEmpty {
            items += page
        }
        return items
    }

    private func explain(_ id: CaseID, _ history: [Step]) {
        let checker = LinearizabilityChecker(
            CaseHistoryModel(id, service: Conversation.service),
            stepsMax: Self.checkerStepsMax
        )
        switch checker.check(history) {
        case .linearizable: return
        case .undecided(let steps):
            world.fail("case \(id): \(history.count) operations undecided in \(steps) steps")
        case .violated(let explained):
            let open = history.indices.filter {
                !explained.contains($0) && history[$0].returnedAt != nil
            }
            let texts = open.prefix(3).map { describe(history[$0]) }
            world.fail(
                "case \(id): not linearizable: \(explained.count) of \(history.count) explained; "
                    + "not: \(texts.joined(separator: "; "))"
            )
        }
    }

    /// Checks that no active case is owned by an agent who was removed from the directory. No agent
    /// would ever work on such a case.
    private func checkAssignee(of id: CaseID, _ reader: ShardReader) throws(StoreError) {
        guard let record = try reader.record(id), record.status.hasAssignee,
            record.status != .resolved, let assignee = record.assignee, world.hasLeft(assignee)
        else { return }
        world.fail("case \(id) is \(record.status) with \(assignee), who has left the directory")
    }

    /// Checks that a case's number is its own, and leads to its shard and its record.
    private func checkNumber(
        of id: CaseID,
        among numbers: inout Set<CaseNumber>,
        _ reader: ShardReader
    ) throws(StoreError) {
        guard let number = try reader.record(id)?.number else { return }
        let found = try reader.record(numbered: number)?.id
        let isNew = numbers.insert(number).inserted
        let isInShard = number.shard(of: world.options.shards) == id.shard
        if !isNew || !isInShard || number < .first || found != id {
            world.fail("case \(id) has \(number), which is not its own")
        }
    }

    private func describe(_ step: Step) -> String {
        let input: String
        if case .command(let command) = step.input {
            input = "\(command.action.name) by \(command.actor.id)"
        } else {
            input = "\(step.input)"
        }
        return "[\(step.invokedAt)…\(step.returnedAt ?? -1)] \(input) -> "
            + "\(step.output.map { "\($0)" } ?? "?")"
    }

    // MARK: Words

    private func countWords(in id: CaseID, _ reader: ShardReader) throws(StoreError) {
        // The messages of an erased case are expected to be missing.
        let isErased = try reader.record(id)?.isErased == true
        var said: [String: Int] = [:]
        for entry in try reader.entries(of: id, limit: 1_000, includeStaff: true) {
            if let text = entry.event.words { said[text, default: 0] += 1 }
        }
        for word in words where word.id == id {
            let count = said[word.text] ?? 0
            if count > 1 { world.fail("case \(id): '\(word.text)' stands \(count) times") }
            if count == 0, word.isAcknowledged, !isErased {
                world.fail("case \(id): '\(word.text)' was acknowledged and is not there")
            }
        }
    }
}

extension FeedItem {
    /// The model input for an automatic action (a timer, an offer or an email delivery), or nil for
    /// other actions.
    fileprivate var inputOfSystem: CaseInput? {
        switch action {
        case .closeByTimer: .closeByTimer
        case .resume: .resumeByTimer
        case .remind: .reminded
        case .noReply: .noAnswer
        case .supervisorAlert: .calledForHelp
        case .archive: .archive
        case .assign: after.assignee.map { .offered($0) }
        case .decline: .offerEnded
        case .release: .released
        case .delivered: .delivered
        case .deliveryFailed: .deliveryFailed
        default: nil
        }
    }
}

extension CaseAction {
    /// The action's text, if it appears verbatim in the case's history.
    var words: String? {
        switch self {
        case .reply(let message): message.text
        case .note(let text), .draft(let text): text
        default: nil
        }
    }
}

extension CaseEvent {
    fileprivate var words: String? {
        switch self {
        case .commentAdded(let message, _): message.text
        case .noteAdded(let text, _), .drafted(let text): text
        default: nil
        }
    }
}
