import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import ShardRuntime
import Synchronization

/// A node's way to the object storage, and what it has seen of its health.
final class BucketAccess: Sendable {
    fileprivate struct Health {
        /// The reads whose threads still run, including those that nobody waits for any more.
        var reads = 0
        var readFailure: String?
        var jobFailure: String?
        var loss: Loss?
    }

    /// An object that a read found missing or damaged.
    fileprivate struct Loss: Equatable {
        let name: [UInt8]
        let shard: ShardID
        let storage: StorageRecord?
        let at = ContinuousClock.now

        var path: String { StoredObject.path(of: name, in: shard) }
    }

    /// The number of objects that a node reads at once, and of reads that wait behind each.
    fileprivate static let lanes: UInt8 = 8
    fileprivate static let waitingMax = 32
    /// A read waits this long for each started MiB. It is less than `EmailSender.timeout`.
    fileprivate static let readSecondsMax: Int64 = 5
    /// A lost object is a problem for this long after a read of it. The backup's drill finds it again.
    private static let lossShown = Duration.seconds(3_600)

    /// Holds the bucket's credentials. Weak, because it holds the context.
    private struct Source { weak var accounts: MailAccounts? }

    private let source = Mutex(Source())
    fileprivate let health = Mutex(Health())
    fileprivate let turns = KeyedLock()
    let failures = Counter(
        "casecluster_bucket_failures_total",
        "Reads, moves and deletions of files that failed because of the object storage."
    )

    func connect(_ accounts: MailAccounts) { source.withLock { $0.accounts = accounts } }

    /// The reason why the bucket can't be used from this node, or an object that it has lost.
    var problem: String? {
        health.withLock { health in
            let loss = health.loss.flatMap { .now < $0.at + Self.lossShown ? $0.path : nil }
            return health.jobFailure ?? health.readFailure
                ?? loss.map {
                    "the object \($0) is missing or damaged: casectl backup verify names the file"
                }
        }
    }

    var isFailing: Bool { health.withLock { $0.jobFailure != nil || $0.readFailure != nil } }

    /// Records the result of a round of `FileMover`, which probes the bucket while it `isFailing`.
    func noteRound(failure: String?) {
        if failure != nil { failures.add() }
        health.withLock { $0.jobFailure = failure }
    }

    /// Records that `storage` has lost an object which a file still uses.
    func noteLoss(of object: StoredObject, in shard: ShardID, from storage: StorageRecord?) {
        failures.add()
        health.withLock { $0.loss = Loss(name: object.name, shard: shard, storage: storage) }
    }

    /// Ends the problem of a lost object, because a drill that began later has found them all.
    func forgetLoss(before start: ContinuousClock.Instant) {
        health.withLock { if let loss = $0.loss, loss.at < start { $0.loss = nil } }
    }

    func probe() async throws {
        try await request { _ = try $0.get("probe") }
        health.withLock { $0.readFailure = nil }
    }

    /// Runs `body` on a thread of its own. A cancelled task does not wait for it, so a hanging
    /// bucket does not keep the node from stopping.
    func request<Value: Sendable>(
        _ body: @escaping @Sendable (FileBucket) throws -> Value
    ) async throws -> Value {
        guard let bucket = try await source.withLock({ $0.accounts })?.fileBucket() else {
            throw BackupError("no bucket is set")
        }
        let (results, sink) = AsyncStream<Result<Value, any Error>>.makeStream()
        Task {
            do { sink.yield(.success(try await blocking { try body(bucket) })) } catch {
                sink.yield(.failure(error))
            }
        }
        for await result in results { return try result.get() }
        throw CancellationError()
    }

    /// Returns an object's bytes, or nil if it is missing or does not match its digest.
    func get(_ object: StoredObject, in shard: ShardID) async throws -> [UInt8]? {
        try await request { bucket in
            do {
                return try bucket.get(object.path(in: shard), size: object.size).flatMap {
                    object.matches($0) ? $0 : nil
                }
            } catch is Damage { return nil }
        }
    }
}

extension ServiceContext {
    /// Downloads a part of a file that has moved, and checks its digest.
    /// - Throws: `WireError.bucketUnavailable`, `.objectLost`, or an overload.
    func content(
        of object: StoredObject,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> [UInt8] {
        let lane = "\((object.name.first ?? 0) % BucketAccess.lanes)"
        let limit = BucketAccess.waitingMax
        guard await objects.turns.enter(lane, waitingMax: limit) else {
            throw WireError(ReplicaFailure.overloaded(inFlight: limit, limit: limit))
        }
        let (path, problem) = (object.path(in: shard.shard), objects.problem)
        defer {
            objects.turns.leave(lane)
            if objects.problem != problem { alarms.ringAll() }
        }
        let storage = system.machine.state.storage
        if let bytes = try await download(object, of: shard.shard) {
            objects.health.withLock { if $0.loss?.path == path { $0.loss = nil } }
            return bytes
        }
        // An erasure may have deleted the object since the query found it.
        guard try await query(UsesObject(object.name), of: shard) else { throw WireError.notFound }
        objects.noteLoss(of: object, in: shard.shard, from: storage)
        throw WireError.objectLost
    }

    /// Ends the problem of a lost object once no file uses it, or an admin has set the bucket again.
    func reviewLostObject() async {
        guard let loss = objects.health.withLock({ $0.loss }) else { return }
        let storage = system.machine.state.storage
        if storage == loss.storage || storage?.isMoving != true {
            // If the shard does not answer, the problem stays until the next review.
            let shard = shards[Int(loss.shard.rawValue)]
            guard (try? await query(UsesObject(loss.name), of: shard)) == false else { return }
        }
        objects.health.withLock { if $0.loss == loss { $0.loss = nil } }
    }

    private func download(_ object: StoredObject, of shard: ShardID) async throws -> [UInt8]? {
        // After a failure only one read at a time tries the bucket, so that a dead one holds up few callers.
        let mayTry = objects.health.withLock { health in
            guard health.readFailure == nil || health.reads == 0 else { return false }
            health.reads += 1
            return true
        }
        guard mayTry else { throw WireError.bucketUnavailable }
        let seconds = BucketAccess.readSecondsMax * Int64(max(1, (object.size + 0xFFFFF) >> 20))
        let (results, sink) = AsyncStream<Result<[UInt8]?, BackupError>>.makeStream()
        let timer = system.replica.eventLoop.scheduleTask(in: .seconds(seconds)) {
            sink.yield(.failure(BackupError("the bucket sent no file within \(seconds) s")))
        }
        defer { timer.cancel() }
        Task { [objects] in
            defer { objects.health.withLock { $0.reads -= 1 } }
            do { sink.yield(.success(try await objects.get(object, in: shard))) } catch {
                sink.yield(.failure(BackupError("\(error)")))
            }
        }
        var first = results.makeAsyncIterator()
        switch await first.next() {
        case .success(let bytes):
            objects.health.withLock { $0.readFailure = nil }
            return bytes
        case .failure(let error):
            objects.failures.add()
            objects.health.withLock { $0.readFailure = error.description }
            throw WireError.bucketUnavailable
        case nil: throw WireError.cancelled
        }
    }
}

extension ReadFileUsage: ShardQuery {
    func read(_ shard: ShardReader) throws -> FileUsage { try shard.fileUsage() }
}

extension UsesObject: ShardQuery {
    func read(_ shard: ShardReader) throws -> Bool { try shard.usesObject(name) }
}
