import CaseAPI
import CaseBackup
import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Backups`.
struct BackupService: Sendable {
    static let name = "casecluster.v1.Backups"

    let jobs: BackupJobs
    private var context: ServiceContext { jobs.context }
    private var state: SystemState { context.system.machine.state }

    func register(in router: inout RPCRouter) {
        context.serveAdmin(&router, BackupsMethods.create, create)
        context.serveAdmin(&router, BackupsMethods.status) { _, _ in status }
        context.serveAdmin(&router, BackupsMethods.open, open)
        context.serveAdmin(&router, BackupsMethods.checkRescueFile) { request, _ in
            try await jobs.rescue.check(request.content)
            return status
        }
        for (method, command) in [
            (BackupsMethods.verify, SystemCommand.requestDrill), (BackupsMethods.stop, .stopBackup),
        ] {
            context.serveAdmin(&router, method) { _, actor in
                try await context.proposeSystem(command, by: actor)
                return status
            }
        }
    }

    private var status: BackupStatus {
        let (state, head) = (state, jobs.head)
        guard var record = state.backup else { return BackupStatus() }
        // Hide problems reported by nodes that are down. Such a node can't clear its report, so it
        // may be outdated.
        record.problems.removeAll { !context.isAlive($0.nodeID) }
        var status = BackupStatus(record)
        status.target = record.plan.target
        status.encrypted = !record.plan.key.isEmpty
        status.lostAttachments = Set(state.damage.filter(\.isLostFile).map(\.reason)).sorted()
        status.keepMs = record.plan.keep.milliseconds
        status.requestedAtMs = record.plan.requestedAt.rawValue
        status.groups = UInt32(state.shardCount + 1)
        status.groupsCopied = UInt32(head?.groupsCopied(since: record.plan.requestedAt) ?? 0)
        status.restorableFromMs = head?.restorable?.lowerBound.rawValue ?? 0
        status.restorableUntilMs = head?.restorable?.upperBound.rawValue ?? 0
        status.ageMs = (jobs.ageSeconds ?? 0) * 1_000
        status.drillRunning =
            status.drillRequestedAtMs > status.drill.startedAt.rawValue
            || status.drill.startedAt > .zero && status.drill.finishedAt == .zero
        if let gap = head?.gap {
            (status.gapFromMs, status.gapUntilMs) = (gap.from.rawValue, gap.until.rawValue)
        }
        if record.plan.trustedFrom.rawValue > status.restorableFromMs {
            status.damagedBeforeMs = record.plan.trustedFrom.rawValue
        }
        return status
    }

    @Sendable
    private func create(
        _ request: CreateBackupRequest,
        _ actor: Actor
    ) async throws -> BackupStatus {
        guard let cluster = state.cluster else { throw WireError.notFounded }
        guard !context.isReadOnly else { throw WireError.readOnly }
        let (target, old, now) = (request.target, state.backup, context.clock.now())
        let keep =
            request.keepMs == 0
            ? old?.plan.keep ?? BackupLimits.keepDefault : TimeSpan(milliseconds: request.keepMs)
        let bounds = BackupLimits.keepBounds
        guard bounds.contains(keep) else {
            throw WireError.invalid("keep_ms", "takes \(bounds.lowerBound) to \(bounds.upperBound)")
        }
        if let files = state.storage?.target, files.overlaps(target) {
            throw WireError.invalid("target", "must be apart from the files in \(files.location)")
        }
        let key = try await key(for: request, after: old?.plan)
        let place = RescueFile.Backup(
            target,
            secret: request.secret,
            sessionToken: request.sessionToken,
            key: key
        )
        let begunAt: Timestamp
        do {
            begunAt = try await blocking {
                try Repository(place).claim(
                    for: cluster,
                    present: old?.plan.begunAt,
                    at: now
                )
            }
        } catch { throw WireError.invalid("target", "\(error)") }

        guard request.keepMs > 0 || old?.plan.begunAt == begunAt || now < begunAt + keep else {
            throw WireError.invalid(
                "keep_ms",
                "is required to resume this backup, which began at \(begunAt): with \(keep), its older data would be removed"
            )
        }

        // The rescue file is copied next. It must have the key of secrets that are stored later.
        try context.secretKeys.first()
        let seal = context.secretKeys.sealUnlessEmpty
        var trustedFrom = Timestamp.zero
        if let old, old.plan.begunAt == begunAt {
            let isNewDamage = old.drill.foundDamage && old.drill.startedAt >= old.plan.trustedFrom
            trustedFrom = isNewDamage ? now : old.plan.trustedFrom
        }
        let plan = try BackupPlan(
            target: target,
            secret: seal(request.secret),
            key: seal(key),
            keep: keep,
            begunAt: begunAt,
            requestedAt: now,
            trustedFrom: trustedFrom,
            sessionToken: seal(request.sessionToken)
        )
        try await context.proposeSystem(.putBackup(plan), by: actor)
        return status
    }

    private func key(
        for request: CreateBackupRequest,
        after old: BackupPlan?
    ) async throws -> String {
        let location = request.target.location
        guard request.key.isEmpty else {
            if request.encrypt == false {
                throw WireError.invalid("encrypt", "contradicts the key")
            }
            return request.key
        }
        if let old, old.target.location == location, request.encrypt != old.key.isEmpty {
            return try await jobs.rescue.open(old).key
        }
        return try request.encrypt ?? location.hasPrefix("s3://")
            ? context.secretKeys.backupKey(for: location) : ""
    }

    @Sendable
    private func open(_ request: OpenRequest, _ actor: Actor) async throws -> OpenResponse {
        guard let restoration = state.restoration else { return OpenResponse() }
        var response = OpenResponse()
        for shard in try await context.queryAll(
            CountHeld(latest: restoration.latest, now: context.clock.now())
        ) {
            response.waitingEmails += shard.waitingEmails
            response.newEmails += shard.newEmails
            response.heldTimers += shard.heldTimers
        }
        if !request.dryRun {
            try await context.proposeSystem(
                .openCluster(sendsWaiting: request.sendWaiting),
                by: actor
            )
        }
        response.stage = state.restoreStage
        response.restoredToMs = restoration.cut.rawValue
        response.mailboxes = state.mailboxes.filter(\.needsRereading).map(\.email)
        return response
    }
}

extension CountHeld: ShardQuery {
    typealias Answer = OpenResponse

    func read(_ shard: ShardReader) throws -> OpenResponse {
        let held = try shard.held(latest: latest, now: now)
        return .with { ($0.waitingEmails, $0.newEmails, $0.heldTimers) = held }
    }
}

extension SystemState {
    var restoreStage: RestoreStage? {
        if restoration?.isReadOnly == true { return .readOnly }
        return isClosed ? .closed : isOnHold ? .opening : nil
    }
}
