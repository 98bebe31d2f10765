import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime
import Synchronization

/// Moves the older files of the shards that this node leads to the bucket, and deletes their garbage
/// there. The shards hold all of its progress, so it may stop at any point, or run on two nodes at once.
final class FileMover: ShardListener {
    private typealias Shard = GroupRoute<ShardMachine>

    private struct Upload: Sendable {
        let object: StoredObject
        let content: [UInt8]
        let earlier: StoredObject?
    }

    /// One command frees this many parts or bytes. That bounds memory, and the pause of each replica.
    private static let batchMax = 64
    private static let batchBytes = 8 << 20
    private static let requestsMax = 4
    private static let nameBytes = 16
    /// The latest start of an upload. The rest of `StoreLimits.reservationLifetime` is for its attempts.
    private static let uploadStartMax = Duration.seconds(900)
    private static let roundPause = Duration.seconds(1)
    /// The pause after a failure of the bucket.
    private static let retryPause = Duration.seconds(3)
    /// A part without a good copy is passed over for this long, so that those behind it move.
    private static let damagePause = TimeSpan.seconds(3_600)

    private let context: ServiceContext
    private let log: RateLimitedLogger
    private let alarm = JobAlarm()
    private let damaged = Mutex<[FilePart: Timestamp]>([:])
    /// While true, a batch has one part, so that retries reserve few names.
    private let hasMoveFailed = Atomic(false)
    private let movedBytes = Counter(
        "casecluster_files_moved_bytes_total",
        "Bytes of attachments and original emails that this node has moved to the object storage."
    )
    private var state: SystemState { context.system.machine.state }
    private var bucket: BucketAccess { context.objects }

    init(accounts: MailAccounts, metrics: MetricRegistry, log: RateLimitedLogger) {
        (context, self.log) = (accounts.context, log)
        context.objects.connect(accounts)
        metrics.register(movedBytes, context.objects.failures)
    }

    /// An erasure or a redaction may have left garbage.
    func feedRewritten(_ shard: ShardID) { alarm.ring() }

    /// Runs until its task is cancelled.
    func run() async {
        var (pause, limit): (Duration, Duration?) = (.zero, nil)
        while await context.wait(for: alarm, after: pause, atMost: limit) {
            (pause, limit) = (Self.roundPause, nil)
            guard state.storage != nil else { continue }
            let problem = bucket.problem
            await context.reviewLostObject()
            do {
                if bucket.isFailing { try await bucket.probe() }
                if let due = try await round() {
                    if due == .zero { pause = .zero }
                    let left = Duration.milliseconds(due.rawValue - context.clock.now().rawValue)
                    limit = max(.zero, left - pause)
                }
                bucket.noteRound(failure: nil)
            } catch is CancellationError {
                return
            } catch {
                bucket.noteRound(failure: "\(error)")
                log.notice("the object storage failed; retrying", metadata: ["reason": "\(error)"])
                (pause, limit) = (Self.retryPause, .zero)
            }
            if bucket.problem != problem { context.alarms.ringAll() }
        }
    }

    /// Does one batch for each shard. Returns the time of the next round, which is zero after
    /// progress. Throws the bucket's first error, after the other steps have had their turn: a full
    /// bucket still deletes.
    private func round() async throws -> Timestamp? {
        var (times, failure): ([Timestamp?], (any Error)?) = ([], nil)
        var mayMove = true
        // Until it is opened, a restored cluster shares the bucket with the one that it was made from.
        for shard in context.shards where shard.isLeader && !state.isClosed {
            for isMove in [false, true] where mayMove || !isMove {
                do {
                    times.append(try await isMove ? moveFiles(of: shard) : deleteGarbage(of: shard))
                } catch is WireError {
                    // The shard is busy or has another leader. The next round reads what is left to do.
                    times.append(context.clock.now())
                } catch {
                    if isMove { mayMove = false }
                    failure = failure ?? error
                    // A dead bucket ends the round, or each shard would wait for its timeouts.
                    try await bucket.probe()
                }
            }
        }
        hasMoveFailed.store(!mayMove, ordering: .relaxed)
        if let failure { throw failure }
        return times.compactMap(\.self).min()
    }

    private func deleteGarbage(of shard: Shard) async throws -> Timestamp? {
        let (names, end) = try await context.read(shard) {
            (try $0.garbage(limit: Self.batchMax), try $0.firstReservationEnd())
        }
        guard !names.isEmpty || end ?? .distantFuture <= context.clock.now() else { return end }
        // The order changes, so that an object that can't be deleted does not block the others.
        let results = await each(names.shuffled()) { [bucket] name in
            try await bucket.request { try $0.remove(StoredObject.path(of: name, in: shard.shard)) }
            return name
        }
        var deleted: [[UInt8]] = []
        for case .success(let name) in results { deleted.append(name) }
        if !deleted.isEmpty || end ?? .distantFuture <= context.clock.now() {
            _ = try await context.propose(.forgetObjects(deleted), to: shard).refusalAsError.get()
        }
        for result in results { _ = try result.get() }
        return names.isEmpty ? end : .zero
    }

    private func moveFiles(of shard: Shard) async throws -> Timestamp? {
        guard let storage = state.storage, let age = state.moveFilesAfter else { return nil }
        let now = context.clock.now()
        let skipped = damaged.withLock { parts in
            parts = parts.filter { $0.value > now }
            return parts
        }
        let limit = hasMoveFailed.load(ordering: .relaxed) ? 1 : Self.batchMax
        let parts = try await context.read(shard) {
            try $0.movableParts(limit: limit + skipped.count)
        }.filter { skipped[$0.part] == nil }.prefix(limit)
        // No file that arrives later is due before `now + age`, so a new one needs no alarm.
        let due = (parts.first?.storedAt ?? now) + age
        guard due <= now else { return due }
        let uploads = try await read(parts.prefix { $0.storedAt + age <= now }, of: shard)
        let results = try await upload(uploads, of: shard)
        var objects: [StoredObject] = []
        for case .success(let object) in results { objects.append(object) }

        // An admin stops the move before copying the objects to another bucket.
        try await context.catchUpDirectory()
        var count: UInt32 = 0
        if !objects.isEmpty, state.storage == storage {
            let names = Set(objects.map(\.name))
            let lost = uploads.compactMap(\.earlier?.name).filter { !names.contains($0) }
            let answer = try await context.propose(.moveFiles(objects, lost: lost), to: shard)
            count = try answer.refusalAsError.get().count
            movedBytes.add(objects.reduce(0) { $0 + $1.size })
        }
        for result in results { _ = try result.get() }
        return count > 0 ? .zero : now
    }

    /// Reads a batch, from another replica if this one's bytes are damaged.
    private func read(_ parts: ArraySlice<MovablePart>, of shard: Shard) async throws -> [Upload] {
        var (uploads, bytes) = ([Upload](), 0)
        for found in parts where bytes < Self.batchBytes {
            do {
                let read = try await context.query(ReadFilePart(found.part), of: shard)
                guard let content = read?.content else { continue }
                bytes += content.count
                let object = StoredObject(
                    part: found.part,
                    name: ServiceContext.randomBytes(Self.nameBytes),
                    digest: SHA256Digest(hashing: content),
                    size: UInt64(content.count)
                )
                uploads.append(Upload(object: object, content: content, earlier: found.earlier))
            } catch let error as WireError where error.isFileDamaged {
                damaged.withLock { $0[found.part] = context.clock.now() + Self.damagePause }
            }
        }
        return uploads
    }

    /// Returns for each part an object that has been read back, or the bucket's error.
    private func upload(
        _ uploads: [Upload],
        of shard: Shard
    ) async throws -> [Result<StoredObject, any Error>] {
        let (bucket, id) = (bucket, shard.shard)
        var (kept, new): ([Result<StoredObject, any Error>], [Upload]) = ([], [])
        for upload in uploads {
            // A file that was sent again keeps its object, unless the bucket has lost that.
            if let earlier = upload.earlier, try await bucket.get(earlier, in: id) != nil {
                kept.append(.success(earlier))
            } else {
                new.append(upload)
            }
        }
        guard !new.isEmpty else { return kept }
        let deadline = ContinuousClock.now + Self.uploadStartMax
        let reserve = ShardRequest.reserveObjects(new.map(\.object.name))
        _ = try await context.propose(reserve, to: shard).refusalAsError.get()
        return await kept
            + each(new) { upload in
                guard .now < deadline else { throw BackupError("the bucket is too slow") }
                let path = upload.object.path(in: id)
                try await bucket.request { try $0.put(upload.content, as: path) }
                guard try await bucket.get(upload.object, in: id) != nil else {
                    throw BackupError("the bucket did not return the object \(path) as it was sent")
                }
                return upload.object
            }
    }

    /// Runs `body` on `requestsMax` items at a time, and starts no more after a failure.
    private func each<Item: Sendable, Value: Sendable>(
        _ items: [Item],
        _ body: @escaping @Sendable (Item) async throws -> Value
    ) async -> [Result<Value, any Error>] {
        await withThrowingTaskGroup(of: Value.self) { group in
            var (waiting, results) = (
                items.dropFirst(Self.requestsMax), [Result<Value, any Error>]()
            )
            for item in items.prefix(Self.requestsMax) { group.addTask { try await body(item) } }
            while let result = await group.nextResult() {
                results.append(result)
                if case .failure = result { waiting = [] }
                if let item = waiting.popFirst() { group.addTask { try await body(item) } }
            }
            return results
        }
    }
}
