import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime
import Synchronization

/// The local shards whose stored files must be checked.
final class SuspectShards: ShardListener {
    /// The time between the checks that downloads cause. A check reads all of a shard's files, and
    /// a customer can ask for a lost file at will.
    private static let readPause = Duration.seconds(60)

    let alarm = JobAlarm()
    private let due = Mutex<[ShardID: ContinuousClock.Instant]>([:])
    private let taken = Mutex<[ShardID: ContinuousClock.Instant]>([:])

    /// A snapshot brings along whatever damage its sender has.
    func snapshotInstalled(_ shard: ShardID) {
        due.withLock { $0[shard] = .now }
        alarm.ring()
    }

    func noteDamagedRead(of shard: ShardID) {
        let last = taken.withLock { $0[shard] }
        let time: ContinuousClock.Instant = last.map { $0 + Self.readPause } ?? .now
        due.withLock { $0[shard] = min($0[shard] ?? time, time) }
        alarm.ring()
    }

    /// Removes and returns a shard whose check is due.
    func take() -> ShardID? {
        let now = ContinuousClock.now
        let shard = due.withLock { due -> ShardID? in
            let shard = due.filter { $0.value <= now }.keys.min()
            if let shard { due[shard] = nil }
            if !due.isEmpty { alarm.ring() }
            return shard
        }
        if let shard { taken.withLock { $0[shard] = now } }
        return shard
    }
}

/// Repairs damaged files from other replicas. A repair is a command of the shard's log, so it also
/// reaches the replicas and the backup to which the damage has been copied.
final class FileRepairs: Sendable {
    private static let roundPause = Duration.milliseconds(250)

    let context: ServiceContext
    private let log: RateLimitedLogger
    private let repairs = Counter(
        "casecluster_file_repairs_total",
        "Damaged chunks and original messages that this node has repaired from another replica."
    )

    init(context: ServiceContext, metrics: MetricRegistry, log: RateLimitedLogger) {
        (self.context, self.log) = (context, log)
        metrics.register(repairs)
    }

    /// Checks the suspect shards until its task is cancelled.
    func run() async {
        while await context.wait(for: context.suspectShards.alarm, after: Self.roundPause) {
            guard let shard = context.suspectShards.take() else { continue }
            do { try await check(shard) } catch {
                context.suspectShards.noteDamagedRead(of: shard)
                log.notice(
                    "failed to check a shard's stored files; retrying",
                    metadata: ["shard": "\(shard)", "reason": "\(error)"]
                )
            }
        }
    }

    /// Checks all files of this node's replica, and repairs the damaged ones. Those without a good
    /// copy become a problem. On return the repairs are in the local store.
    func check(_ id: ShardID) async throws {
        let shard = context.shards[Int(id.rawValue)]
        var (lost, tried): ([DamagedFile], Set<FilePart>) = ([], [])
        while let machine = shard.local?.machine {
            lost = try await blocking { try machine.store.damagedFiles() }
            let new = lost.filter { tried.insert($0.part).inserted }
            guard !new.isEmpty else { break }
            _ = try await repair(new, of: shard, on: context.node)
            try await context.read(shard) { _ in }
        }
        let (group, node) = (shard.group, context.node)
        let found = lost.isEmpty ? [] : [ReplicaDamage(lost, of: group, on: node, areLost: true)]
        let known = context.system.machine.state.damage.filter {
            $0.group == group.rawValue && $0.node == node && $0.isLostFile
        }
        guard found != known else { return }
        if !found.isEmpty {
            log.notice(
                "a stored file is damaged, and has no good copy",
                metadata: ["shard": "\(id)"]
            )
        }
        try await context.proposeSystem(
            .reportDamage(group: group.rawValue, checked: [node], damage: found)
        )
    }

    /// Repairs the files that are damaged on `node`, as far as another replica has them.
    /// - Returns: the number of repaired parts.
    func repair(
        _ files: [DamagedFile],
        of shard: GroupRoute<ShardMachine>,
        on node: NodeID
    ) async throws -> UInt32 {
        var count: UInt32 = 0
        for file in files {
            let good: StoredChunk?
            do {
                good = try await context.queryGoodCopy(ReadFilePart(file.part), of: shard)
            } catch let error as WireError where error.isFileDamaged {
                continue
            }
            guard let content = good?.content, good?.object == nil else { continue }
            let answer = try await context.propose(
                .repairFile(file.part, content: content),
                to: shard
            )
            guard try answer.refusalAsError.get() == .granted else { continue }
            count += 1
            repairs.add()
            log.notice(
                "repaired a damaged file from another replica; check the node's disk",
                metadata: ["damaged_node": "\(node)", "shard": "\(shard.shard)"]
            )
        }
        return count
    }
}

extension ReplicaDamage {
    /// Describes a replica's damaged files by the first of them.
    init(_ files: [DamagedFile], of group: GroupID, on node: NodeID, areLost: Bool) {
        let names = files.names
        let more = names.count > 1 ? ", as are \(names.count - 1) more files" : ""
        let advice =
            areLost
            ? "no node that responds has a good copy" : "casectl cluster verify repairs it"
        let words = "\(names.first ?? "a file") is damaged\(more); \(advice)"
        self.init(of: group, on: node, words, isLostFile: areLost)
    }
}
