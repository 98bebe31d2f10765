import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime

// Performs the steps of merges, and takes customers' comments from a merged case to its target.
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

    /// Replies with the result of `passOn`, or with the case's refusal if no target takes the comment.
    func passOn(
        _ command: CaseCommand,
        _ scope: IdempotencyScope,
        refused refusal: WireError,
        reply: @escaping ReceiptReply
    ) {
        detached(reply) { [self] in
            guard let receipt = try await passOn(command, scope) else { throw refusal }
            return receipt
        }
    }

    /// Adds a customer's comment, which their closed case has refused, to the case that it is merged
    /// into.
    /// - Returns: the target's receipt if the caller may see the target, and otherwise one that tells
    ///   only of their own case. Nil if the case is not merged, or its target has ended.
    func passOn(_ command: CaseCommand, _ scope: IdempotencyScope) async throws -> CaseReceipt? {
        guard let home = command.target.flatMap({ shard(of: $0) }) else { return nil }
        var comment = MergedComment(command, scope)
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
                try await copy(passed.files, from: home, to: shard)
                comment.applied(try await propose(.onCase(passed, key), to: shard))
            case .done(let outcome): return try outcome?.refusalAsError.get()
            }
        }
    }

    private func copy(
        _ files: [Attachment],
        from home: GroupRoute<ShardMachine>,
        to shard: GroupRoute<ShardMachine>
    ) async throws {
        guard home.shard != shard.shard else { return }
        for file in files {
            for number in 0..<UInt64(file.chunkCount) {
                let chunk = ReadChunk(file: file.sha256, number: number)
                guard let bytes = try await query(chunk, of: home)?.content else {
                    throw WireError.invalid("files", "one has expired: upload it again")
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

    private func caseRecord(_ id: CaseID) async throws -> CaseRecord? {
        guard let shard = shard(of: id) else { return nil }
        return try await query(ReadRecord(id), of: shard)
    }

    private func detached(
        _ reply: @escaping ReceiptReply,
        _ body: @escaping @Sendable () async throws -> CaseReceipt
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

extension ReadChunk: ShardQuery {
    func read(_ shard: ShardReader) throws -> StoredChunk? {
        try shard.chunk(number, of: file).map { StoredChunk(content: $0) }
    }
}
