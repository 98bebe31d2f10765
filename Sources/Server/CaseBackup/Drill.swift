import CaseDirectory
import CaseModel
import CaseStore
import Primitives
import ReplicaStore

/// Tests a backup by restoring it. It restores one shard at a time to save disk space.
package struct Drill: Sendable {
    private let shipper: Shipper
    private var repository: Repository { shipper.repository }
    /// The objects that are lost with their spares.
    private let lost = Findings()
    /// The stored files that were damaged before they were backed up, or are lost in the object storage.
    private let files = Findings()
    /// The missing spares that the drill has written.
    package let completed = Findings()

    package let objects: ObjectCheck

    package init(of shipper: Shipper, objects: ObjectCheck) {
        (self.shipper, self.objects) = (shipper, objects)
    }

    /// Restores the latest state and verifies every case and file. Then reads every object and its
    /// spare, and repairs the one from the other. Calls `verified` with each shard's number of
    /// cases. Blocks its thread.
    /// - Throws: `Damage` if an object is lost. Repaired damage is a `BackupError`, because the
    ///   operator should know of a target that loses data. `DamagedFiles` if the objects are sound,
    ///   but a stored file in them is not.
    package func run(scratch: Scratch, verified: (UInt64) throws -> Void) throws {
        let groups = try repository.manifest().groups
        try noting { try repair("manifest") }
        try noting { try restore(scratch, verified) }
        for name in try repository.headNames() {
            // Every head repeats the others, so that of a former node may be lost.
            do { try repair(name) } catch is Damage { continue }
        }
        for list in try repository.erasures() { try ifKept(list) { try repair(list.path) } }
        try checkSegments(from: groups.map(checkCopies))
        for name in repository.findings.names { try noting { try repair(name) } }
        let gone = lost.take()
        let repaired = repository.findings.take().filter { !gone.contains($0) }
        let repairs =
            repaired.isEmpty ? [] : ["found and repaired: " + repaired.joined(separator: "; ")]
        guard gone.isEmpty else { throw Damage((gone + repairs).joined(separator: "; ")) }
        let damaged = files.take()
        guard damaged.isEmpty else {
            throw DamagedFiles(description: (damaged + repairs).joined(separator: "; "))
        }
        if let words = repairs.first {
            throw BackupError("\(words). Check the target, and verify again")
        }
    }

    private func repair(_ name: String) throws { try repository.repair(name, completed: completed) }

    private func noting(_ body: () throws -> Void) throws {
        do { try body() } catch let damage as Damage { lost.add(damage, of: damage.description) }
    }

    private func restore(_ scratch: Scratch, _ verified: (UInt64) throws -> Void) throws {
        let began = shipper.clock.now()
        let restorer = try Restorer(repository, at: nil, scratch: scratch) { _ in }
        guard restorer.time + BackupLimits.lagMax > began else {
            throw BackupError("the backup ends at \(restorer.time)")
        }
        for group in restorer.groups {
            try Scratch.with(scratch.path + "/store") { folder in
                let location = StoreLocation(directory: folder.path, name: "drill")
                try restorer.rebuild(group, at: location)
                if let shard = group.shard {
                    try verified(verifyCases(of: shard, at: location))
                }
            }
        }
    }

    private func verifyCases(of shard: ShardID, at location: StoreLocation) throws -> UInt64 {
        var configuration = StoreConfiguration()
        configuration.readerAgeMax = configuration.snapshotAgeMax
        let store = try ShardStore(at: location, shard: shard, configuration: configuration)
        // A damaged original also breaks its case's audit chain. It is reported once, as a file.
        var named: Set<CaseID> = []
        for file in try store.damagedFiles() {
            files.add(Damage("\(file.name) is damaged"), of: file.name)
            if case .original(let id, _) = file.part { named.insert(id) }
        }
        var (count, last): (UInt64, CaseID?) = (0, nil)
        repeat {
            last = try store.read { reader throws(StoreError) in
                let ids = try reader.caseIDs(after: last)
                for id in ids where !named.contains(id) {
                    guard case .intact = try reader.verify(id) else {
                        throw .corrupt(detail: "the audit chain of case \(id) is broken")
                    }
                }
                count += UInt64(ids.count)
                return ids.last
            }
        } while last != nil
        try objects.run(on: store, of: shard, files)
        let (expected, undeleted) = (store.state.counts.reduce(0, +), store.state.undeletedCount)
        try store.close()
        guard count == expected else {
            throw BackupError("shard \(shard) has \(count) of its \(expected) cases")
        }
        return undeleted
    }

    /// Checks that a Raft group's backed-up snapshots and their data blocks are readable. Returns
    /// the oldest snapshot.
    private func checkCopies(of group: GroupID) throws -> BackupCopy? {
        var (oldest, seen): (BackupCopy?, Set<String>) = (nil, [])
        for object in try repository.copies(of: group) {
            try ifKept(object) {
                try repair(object.path)
                let copy: BackupCopy = try repository.get(object.path)
                oldest = oldest ?? copy
                let names = copy.dump.blocks.filter { seen.insert($0).inserted }
                _ = try names.map(threads: BackupLimits.fetchesMax) { name in
                    try ifKept(object) { try repair("blocks/\(group.rawValue)/\(name)") }
                }
            }
        }
        return oldest
    }

    /// Checks that the backup has all log entries since each Raft group's oldest snapshot. Missing
    /// entries are accepted only if the leader marked them as skipped (`base`) when it uploaded the
    /// following ones.
    private func checkSegments(from copies: [BackupCopy?]) throws {
        guard let first = copies.compactMap({ $0?.startedAt }).min() else { return }
        var reached = copies.map { $0?.index ?? LogIndex(.max) }
        try repository.segments(
            in: (first - BackupLimits.clockSlack)...max(first, shipper.clock.now())
        ) { day in
            let extents = try day.map(threads: BackupLimits.fetchesMax) { object in
                try ifKept(object) { try repair(object.path) }
                var runs: [EntryRun] = []
                if case .success(let segment) = try repository.attempt(object.path)
                    as Result<BackupSegment, _>
                {
                    runs = segment.runs
                }
                return runs.map {
                    (group: Int($0.group), base: $0.base, after: $0.after, last: $0.last)
                }
            }
            for (object, runs) in zip(day, extents) {
                for run in runs where run.group < reached.count {
                    if run.after > max(reached[run.group], run.base) {
                        try ifKept(object) {
                            throw Damage(
                                "entries before \(repository.location)/\(object.path) are missing"
                            )
                        }
                    }
                    reached[run.group] = max(reached[run.group], run.last)
                }
            }
            return true
        }
    }

    /// Runs `check` unless `object` is obsolete: it has expired, or an admin replaced it after a
    /// failed test restore. Notes the damage that `check` finds, unless the object has expired meanwhile.
    private func ifKept(_ object: Repository.Dated, _ check: () throws -> Void) throws {
        var isKept: Bool {
            object.time >= max(shipper.plan.trustedFrom, shipper.clock.now() - shipper.plan.keep)
        }
        guard isKept else { return }
        try noting { do { try check() } catch is Damage where !isKept { return } }
    }
}
