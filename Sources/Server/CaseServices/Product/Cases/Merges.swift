import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime

// Performs the steps of merges, and takes customers' replies from a merged case to its target.
extension ServiceContext {
    typealias ReceiptReply = @Sendable (Result<CaseReceipt, WireError>) -> Void

    /// Runs a merge or an undo to its end. After a failure, the caller repeats it with the same key.
    func run(_ merger: CaseMerger, reply: @escaping ReceiptReply) {
        detached(reply) { [self] in
            var merger = merger
            while true {
                switch merger.next {
                case .read(let id): merger.read(try await caseRecord(id))
                case .propose(let command, let scope):
                    guard let shard = command.target.flatMap({ shard(of: $0) }) else {
                        throw WireError.notFound
                    }
                    merger.applied(try await propose(.onCase(command, scope), to: shard))
                case .done(let outcome): return try outcome.refusalAsError.get()
                }
            }
        }
    }

    /// Returns the cases that `record` is merged into, nearest first. The list ends before a deleted
    /// case.
    func mergeTargets(of record: CaseRecord) async throws -> [CaseRecord] {
        var targets: [CaseRecord] = []
        while targets.count < CaseLimits.mergeChainMax,
            let id = (targets.last ?? record).mergedInto,
            let target = try await caseRecord(id), target.status != .deleted
        {
            targets.append(target)
        }
        return targets
    }

    /// Returns the link from a customer's merged case to the one that goes on, if that is theirs too.
    /// The holder of an email's link gets it as well, and must sign in to follow it.
    func onwardLink(from id: CaseID, for customer: Actor) async -> CaseLink? {
        var signedIn = customer
        signedIn.onlyCase = nil
        do {
            guard let record = try await caseRecord(id),
                let target = try await mergeTargets(of: record).last,
                CaseMachine.maySee(signedIn, target)
            else { return nil }
            var link = CaseLink(CaseLinkRecord(kind: .mergedInto, other: target.id))
            link.number = target.number
            return link
        } catch {
            return nil  // The case stays readable while another one's shard is unavailable.
        }
    }

    /// Returns the other cases of the conversation that `record` is part of, except deleted ones.
    func cases(mergedWith record: CaseRecord) async throws -> [CaseRecord] {
        var (all, index) = ([try await mergeTargets(of: record).last ?? record], 0)
        while index < all.count {
            let known = all.map(\.id)
            let sources = try await mergeSources(of: all[index], through: [])
            all += sources.filter { !known.contains($0.id) }
            index += 1
        }
        return all.filter { $0.id != record.id }
    }

    /// Undoes the merges into a case that `removal` is about to delete or erase, so that no open
    /// question goes with it. Does nothing if the matter has ended, or the shard will not run `removal`.
    ///
    /// The case keeps its links, which then have no effect, and so the version that `removal` expects.
    /// The cases of the customers `erased` stay merged, because they are erased too.
    func undoMerges(
        before removal: CaseCommand,
        _ scope: IdempotencyScope,
        except erased: [UserID] = []
    ) async throws {
        let actor = removal.actor
        guard let id = removal.target, let home = shard(of: id),
            let record = try await caseRecord(id), !record.mergeSources.isEmpty,
            CaseMachine.actions(openTo: actor, on: record).contains(removal.action.name),
            removal.expectedVersion ?? record.version == record.version,
            removal.seenVersion ?? record.version >= record.messageVersion,
            case .unknown = try await query(ReadKey(scope), of: home)
        else { return }
        let last = try await mergeTargets(of: record).last ?? record
        guard last.status.isLive || last.status == .resolved else { return }
        let sources = try await mergeSources(of: record, through: erased)
        guard
            sources.allSatisfy({ CaseMachine.actions(openTo: actor, on: $0).contains(.undoMerge) })
        else {
            let needs = "a supervisor: another team's case is merged into this one"
            throw WireError.forbidden(actor.role, needs: needs)
        }
        for source in sources {
            guard let shard = shard(of: source.id) else { throw WireError.notFound }
            let undo = command(
                actor,
                target: source.id,
                action: .undoMerge(defaultQueue: QueueRef(id: last.queue, team: last.team)),
                expectedVersion: source.version
            )
            var step = scope
            step.method += " undo \(source.id) \(source.version)"
            switch try await propose(.onCase(undo, step), to: shard) {
            case .success: break
            // The caller's retry reads the case again.
            case .failure(.staleVersion): throw WireError(ReplicaFailure.outcomeUnknown)
            case .failure(let refusal): throw WireError(refusal)
            }
        }
    }

    /// Returns the cases that are merged into `record`. A case of one of `customers` is replaced by
    /// those that are merged into it.
    private func mergeSources(
        of record: CaseRecord,
        through customers: [UserID]
    ) async throws -> [CaseRecord] {
        var (targets, sources) = ([record], [CaseRecord]())
        while let target = targets.popLast() {
            for link in target.mergeSources {
                guard let source = try await caseRecord(link.id), source.mergedInto == target.id,
                    source.status != .deleted
                else { continue }
                if customers.contains(source.requester.identity) {
                    targets.append(source)
                } else {
                    sources.append(source)
                }
            }
        }
        return sources
    }

    /// Deletes or erases a case, after `undoMerges`.
    func remove(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        in shard: GroupRoute<ShardMachine>,
        reply: @escaping ReceiptReply
    ) {
        detached(reply) { [self] in
            try await undoMerges(before: command, scope)
            return try await propose(.onCase(command, scope), to: shard).refusalAsError.get()
        }
    }

    /// Replies with the result of `passOn` or of `followUp`, or else with the case's refusal.
    func passOn(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        refused refusal: WireError,
        reply: @escaping ReceiptReply
    ) {
        detached(reply) { [self] in
            if let receipt = try await passOn(command, scope) { return receipt }
            guard let receipt = try await followUp(command, scope) else { throw refusal }
            return receipt
        }
    }

    /// Adds a customer's reply, which their closed case has refused, to the case that it is merged
    /// into.
    /// - Returns: the target's receipt if the caller may see the target, and otherwise one that tells
    ///   only of their own case. Nil if the case is not merged, or its target has ended.
    func passOn(_ command: CaseCommand, _ scope: IdempotencyScope) async throws -> CaseReceipt? {
        guard let home = command.target.flatMap({ shard(of: $0) }) else { return nil }
        var comment = MergedReplyRoute(command, scope)
        while true {
            switch comment.next {
            case .read(let id): comment.read(try await caseRecord(id))
            case .recall(let key, let id):
                guard let shard = shard(of: id) else { return nil }
                switch try await query(ReadKey(key), of: shard) {
                case .remembered(.accepted(let receipt)): comment.recalled(.success(receipt))
                case .remembered(.refused(let refusal)): comment.recalled(.failure(refusal))
                case .remembered, .otherContent, .unknown: comment.recalled(nil)
                }
            case .propose(let passed, let key):
                guard let shard = passed.target.flatMap({ shard(of: $0) }) else { return nil }
                try await copy(passed.attachments, from: home, to: shard)
                comment.applied(try await propose(.onCase(passed, key), to: shard))
            case .done(let outcome): return try outcome?.refusalAsError.get()
            }
        }
    }

    func copy(
        _ files: [Attachment],
        from home: GroupRoute<ShardMachine>,
        to shard: GroupRoute<ShardMachine>
    ) async throws {
        guard home.shard != shard.shard else { return }
        for file in files {
            for number in 0..<UInt64(file.chunkCount) {
                let chunk = ReadFilePart(.chunk(file: file.sha256, number: number))
                guard let bytes = try await query(chunk, of: home)?.content else {
                    throw WireError.invalid("attachments", "one has expired: upload it again")
                }
                let put = ShardRequest.putChunk(
                    file: file.sha256,
                    number: number,
                    bytes: bytes,
                    upload: nil
                )
                _ = try await propose(put, to: shard).refusalAsError.get()
            }
        }
    }

    func caseRecord(_ id: CaseID) async throws -> CaseRecord? {
        guard let shard = shard(of: id) else { return nil }
        return try await query(ReadRecord(id), of: shard)
    }

    /// Runs `body` in a task, and replies with its result.
    func detached<Answer: Sendable>(
        _ reply: @escaping @Sendable (Result<Answer, WireError>) -> Void,
        _ body: @escaping @Sendable () async throws -> Answer
    ) {
        Task {
            do {
                reply(.success(try await body()))
            } catch {
                reply(.failure(error as? WireError ?? WireError(ReplicaFailure.outcomeUnknown)))
            }
        }
    }
}
