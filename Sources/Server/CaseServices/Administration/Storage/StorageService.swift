import CaseAPI
import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Mail
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements `casecluster.v1.Storage`.
struct StorageService: Sendable {
    static let name = "casecluster.v1.Storage"
    /// Most files are opened on their first day, when the shard serves them faster.
    private static let moveAfterDefault = TimeSpan.days(1)
    private static let moveAfterBounds = TimeSpan.seconds(1)...TimeSpan.days(3_660)
    private static let copyAdvice =
        "copy the present folder there, or give up those files with --accept-missing"

    let accounts: MailAccounts
    private var context: ServiceContext { accounts.context }
    private var state: SystemState { context.system.machine.state }

    func register(in router: inout RPCRouter) {
        context.serveAdmin(&router, StorageMethods.set, set)
        context.serveAdmin(&router, StorageMethods.status) { _, _ in try await status() }
        context.serveAdmin(&router, StorageMethods.stop) { _, actor in
            try await context.proposeSystem(.stopStorage, by: actor)
            return try await status()
        }
    }

    private func status() async throws -> StorageStatus {
        var status = StorageStatus()
        for usage in try await context.queryAll(ReadFileUsage()) {
            status.objects += usage.objects
            status.movedBytes += usage.movedBytes
            status.localBytes += usage.localBytes
            status.deletionsWaiting += usage.deletionsWaiting
        }
        status.moveAfterMs = (state.storage?.moveAfter ?? Self.moveAfterDefault).milliseconds
        guard let record = state.storage else { return status }
        (status.target, status.moving) = (record.target, record.isMoving)
        status.problem =
            context.problems(forAdmin: true).first { $0.kind == .objectStorage }?.reason ?? ""
        return status
    }

    @Sendable
    private func set(_ request: SetStorageRequest, _ actor: Actor) async throws -> StorageStatus {
        guard let cluster = state.cluster else { throw WireError.notFounded }
        let (target, old, bounds) = (request.target, state.storage, Self.moveAfterBounds)
        let moveAfter =
            request.moveAfterMs == 0
            ? old?.moveAfter ?? Self.moveAfterDefault : TimeSpan(milliseconds: request.moveAfterMs)
        guard bounds.contains(moveAfter) else {
            throw WireError.invalid(
                "move_after_ms",
                "takes \(bounds.lowerBound) to \(bounds.upperBound)"
            )
        }
        do { try state.checkStorageChange(to: target) } catch { throw WireError(error) }
        var (secret, sessionToken) = (request.secret, request.sessionToken)
        // A stored secret is never used for another server.
        if secret.isEmpty, let old, old.target == target {
            do {
                secret = try await accounts.open(old.secret)
                sessionToken = try await accounts.open(old.sessionToken)
            } catch is MailServerError {
                throw WireError.invalid("secret", "is required: no node can read the stored one")
            }
        }
        do {
            let bucket = try FileBucket(
                target,
                secret: secret,
                sessionToken: sessionToken,
                of: cluster
            )
            if let backup = state.backup?.plan.target, backup.overlaps(target) {
                throw BackupError("must be apart from the backup in \(backup.location)")
            }
            if old?.target.isSamePlace(as: target) != true {
                try await blocking(bucket.requireEmptyOrOwn)
                if !request.acceptMissing { try await requireAllObjects(in: bucket) }
            }
            // Until it is opened, a restored cluster shares the bucket with the one that it was made from.
            let isClosed = state.isClosed
            try await blocking { try bucket.claim(mayShare: isClosed) }
        } catch let error as BackupError {
            throw WireError.invalid("target", "\(error)")
        } catch let damage as Damage {
            throw WireError.invalid("target", "\(damage): \(Self.copyAdvice)")
        }
        let record = try StorageRecord(
            target: target,
            secret: context.secretKeys.sealUnlessEmpty(secret),
            sessionToken: context.secretKeys.sealUnlessEmpty(sessionToken),
            moveAfter: moveAfter,
            isMoving: true
        )
        try await context.proposeSystem(.putStorage(record), by: actor)
        return try await status()
    }

    /// Compares names and sizes, and reads one object of each shard. The drill reads them all.
    private func requireAllObjects(in bucket: FileBucket) async throws {
        var (count, missing) = (0, 0)
        for shard in context.shards {
            let (sizes, folder) = (try await objectSizes(of: shard), "\(shard.shard.rawValue)")
            guard !sizes.isEmpty else { continue }
            count += sizes.count
            missing += try await blocking { try bucket.countLacking(sizes, in: folder) }
        }
        guard missing > 0 else { return }
        throw WireError.invalid(
            "target",
            "lacks \(missing) of \(count) objects, or has them with a wrong size: \(Self.copyAdvice)"
        )
    }

    /// Returns the size of each object by its path. Another node's replica tells only the names.
    private func objectSizes(of shard: GroupRoute<ShardMachine>) async throws -> [String: UInt64?] {
        var (sizes, after) = ([String: UInt64?](), [UInt8]())
        while true {
            let page: [(name: [UInt8], size: UInt64?)]
            if !shard.readsHere {
                let names = try await context.query(ListObjects(after: after), of: shard).names
                page = names.map { ($0, nil) }
            } else {
                let objects = try await context.read(shard) { [after] in
                    try $0.objects(after: after)
                }
                page = objects.map { ($0.name, $0.size) }
            }
            guard let last = page.last else { return sizes }
            for (name, size) in page {
                sizes.updateValue(size, forKey: StoredObject.path(of: name, in: shard.shard))
            }
            after = last.name
        }
    }
}

extension ListObjects: ShardQuery {
    func read(_ shard: ShardReader) throws -> ObjectNames {
        ObjectNames(names: try shard.objects(after: after).map(\.name))
    }
}

extension MailAccounts {
    /// Returns the drill's check of the objects.
    func objectCheck() async -> ObjectCheck {
        let bucket: Result<FileBucket?, any Error>
        do { bucket = .success(try await fileBucket()) } catch { bucket = .failure(error) }
        let storage = context.system.machine.state.storage
        return ObjectCheck(bucket: bucket) { [context] object, shard in
            let answer = MultiThreadedEventLoopGroup.singleton.any().makePromise(of: Bool.self)
            context.query(UsesObject(object.name), of: context.shards[Int(shard.rawValue)]) {
                answer.completeWith($0.mapError { $0 })
            }
            let isInUse = try answer.futureResult.wait()
            if isInUse { context.objects.noteLoss(of: object, in: shard, from: storage) }
            return isInUse
        }
    }

    /// Returns the object storage's client, or nil if no bucket is set.
    func fileBucket() async throws -> FileBucket? {
        let state = context.system.machine.state
        guard let record = state.storage, let cluster = state.cluster else { return nil }
        if let known = openBucket.withLock({ $0 }), known.record == record { return known.bucket }
        do {
            let bucket = try await FileBucket(
                record.target,
                secret: open(record.secret),
                sessionToken: open(record.sessionToken),
                of: cluster
            )
            openBucket.withLock { $0 = (record, bucket) }
            return bucket
        } catch is MailServerError {
            throw BackupError(
                "no running node has the key (secret.keys) for the bucket's credentials: set them again"
            )
        }
    }
}
