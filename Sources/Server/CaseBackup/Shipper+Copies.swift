import CaseDirectory
import CaseStore
import Foundation
import Primitives
import ReplicaStore

// Uploads full copies of the stores to the backup, and removes expired backup objects. This work
// runs separately from the regular upload of log entries, because a first copy can take hours.
extension Shipper {
    /// Returns the replicas that this node leads and whose stores are due for a full copy to the
    /// backup.
    package func copiesDue(_ replicas: [any BackupSource]) -> [any BackupSource] {
        let (head, now) = (progress.withLock { $0 }, clock.now())
        guard self.head != nil, !head.isForked else { return [] }
        return replicas.filter { $0.leads && head[$0.group].needsCopy(plan, at: now) }
    }

    /// Copies a replica's store to the backup, uploading only the blocks that are not there yet.
    /// This is a blocking call.
    package func copy(_ replica: any BackupSource, scratch: Scratch, isWanted: () -> Bool) throws {
        let (group, machine, startedAt) = (replica.group, replica.storedMachine, clock.now())
        let before = progress.withLock { $0[group] }
        _ = try repository.manifest()
        guard isWanted(), ![replica].confirmedLeaders().isEmpty else { return }
        var known = try reusableBlocks(of: group)
        let size =
            try FileManager.default.attributesOfItem(atPath: machine.storePath)[.size] as? UInt64
        try scratch.requireFreeSpace(for: size ?? 0)

        // Read a snapshot file, because a reader of the live store would block its checkpoints.
        let location = StoreLocation(directory: scratch.path, name: "copy")
        let index = try machine.copy(to: location).index
        let time = max(clock.now(), machine.time) + TimeSpan(milliseconds: 1)
        let dump = try StoreDump(of: location) { block, isFile in
            guard isWanted() else { throw CancellationError() }
            let digest =
                Hex.encode(repository.digest(block.encodedBytes))
                + (isFile ? Repository.fileSuffix : "")
            if let name = known[digest] { return name }
            let name = "\(time.rawValue)-\(digest)"
            try repository.put(block, as: "blocks/\(group.rawValue)/\(name)")
            known[digest] = name
            return name
        }
        try repository.put(
            BackupCopy(index: index, startedAt: startedAt, previous: before.mark, dump: dump),
            as: "copies/\(group.rawValue)/\(time.rawValue)-\(node)"
        )
        let oldest = try keptCopies(of: group).first?.time ?? time
        var next = GroupProgress(copied: index, copiedAt: time, oldestCopyAt: oldest)
        if !before.isWhole, before.mark.time > .zero {
            (next.gapFrom, next.gapUntil) = (before.mark.time, time)
        }
        progress.withLock { $0[group].merge(next) }
        unexpired.withLock { _ = $0.insert(group) }
    }

    /// Returns the names of the uploaded blocks that a new backup copy of the store can reuse,
    /// keyed by digest.
    ///
    /// A block qualifies if the newest complete copy uses it, or if it was uploaded after that
    /// copy. The rest are unsafe to reuse, because a former leader may still be deleting them in
    /// `expire`.
    private func reusableBlocks(of group: GroupID) throws -> [String: String] {
        let newest = try repository.copies(of: group).last
        let used = try newest.map(blocks) ?? []
        let blocks = try repository.blocks(of: group).filter {
            $0.isComplete && $0.time >= plan.trustedFrom
                && (used.contains($0.name) || $0.time > newest?.time ?? .zero)
        }
        return Dictionary(blocks.map { (String($0.name.drop { $0 != "-" }.dropFirst()), $0.name) })
        { $1 }
    }

    /// Returns the names of the blocks that `copy` needs. Returns none for a damaged copy, because
    /// it can't be restored anyway.
    private func blocks(of copy: Repository.Dated) throws -> Set<String> {
        guard case .success(let found) = try repository.attempt(copy.path) as Result<BackupCopy, _>
        else { return [] }
        return Set(found.dump.blocks)
    }

    /// Returns the store copies to keep: all copies within the retention period, and the last copy
    /// before that period. The period ends at the latest restorable time, so that one node's long
    /// failure cannot leave the backup without a time that all groups have.
    private func keptCopies(of group: GroupID) throws -> ArraySlice<Repository.Dated> {
        let copies = try repository.copies(of: group)
        let end = min(clock.now(), progress.withLock { $0.groups.map(\.mark.time).min() } ?? .zero)
        return copies[(copies.lastIndex { $0.time + plan.keep <= end } ?? 0)...]
    }

    package var isExpiryDue: Bool { unexpired.withLock { !$0.isEmpty } }

    /// Removes the backup data that newer store copies have made obsolete. This is a blocking call.
    package func expire() throws {
        // Handle the system group last. That step also removes the log segments that all groups
        // share, which depends on the oldest copy that each shard keeps.
        for group in unexpired.withLock({ $0 }).sorted().reversed() {
            try expire(group)
            unexpired.withLock { _ = $0.remove(group) }
        }
    }

    /// Removes a group's expired store copies and their unused blocks from the backup. For the
    /// system group, also removes the expired objects that all groups share: log segments and lists
    /// of erased cases. This is a blocking call.
    private func expire(_ group: GroupID) throws {
        let head = progress.withLock { $0 }
        let (copies, oldest) = (try repository.copies(of: group), head[group].oldestCopyAt)
        var used = Set<String>()
        for copy in copies where copy.time >= oldest { used.formUnion(try blocks(of: copy)) }
        try remove(
            (copies + repository.blocks(of: group)).filter {
                $0.time < oldest && !used.contains($0.name)
            }
        )
        guard group == .system, let first = head.groups.map(\.oldestCopyAt).min() else { return }

        let end = max(.zero, first - BackupLimits.snapshotTimeMax - BackupLimits.clockSlack)
        try repository.segments(in: .zero...end) {
            try remove($0)
            return true
        }
        try remove(repository.erasures().filter { $0.time < end })
    }

    private func remove(_ objects: [Repository.Dated]) throws {
        _ = try objects.map(threads: BackupLimits.fetchesMax) { [repository] in
            try repository.remove($0.path)
        }
    }
}
