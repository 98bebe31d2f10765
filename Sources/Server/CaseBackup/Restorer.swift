import CaseRuntime
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import ShardRuntime

/// Restores each Raft group's store to a point in time. It loads the last snapshot before that
/// time, and replays the log up to that time. It never modifies the backup. Every method blocks its
/// thread.
package struct Restorer: Sendable {
    /// A way around a group's damaged copy.
    package enum Fallback: Sendable {
        /// Starts from the previous copy, and replays more entries to reach the same state.
        case olderCopy
        /// Uses the newest copy without its damaged attachments.
        case withoutLostFiles
        /// Leaves the group out. It must not be rebuilt.
        case noCopy
    }

    /// The inputs of one group's restore.
    private struct Plan: Sendable {
        let copy: BackupCopy
        /// Each mark states that the log up to its index contains all entries written before its
        /// time.
        let marks: [BackupMark]
        /// The time of the snapshot after `copy`. If the backed-up log has a gap, restores are
        /// possible again from this time.
        let nextCopyAt: Timestamp?
        /// The index of the last fetched log entry, and the time up to which no entry is missing.
        var reached: BackupMark

        mutating func advance(to index: LogIndex, at time: Timestamp) {
            let times = marks.filter { $0.index <= index }.map(\.time) + [time]
            reached = BackupMark(index: index, time: times.reduce(reached.time, max))
        }
    }

    package let manifest: BackupManifest
    /// The point in time to restore. Only log entries with an earlier timestamp are applied.
    package let time: Timestamp
    private let head: BackupHead
    private let repository: Repository
    private let scratch: Scratch
    private let fallbacks: [GroupID: Fallback]
    private var plans: [Plan] = []
    /// The first damaged log segment found in the backup. It is reported only if entries that the
    /// restore needs turn out to be missing.
    private var damage: Damage?

    package var groups: [GroupID] { manifest.groups }

    /// Downloads the log entries needed to restore to `time` into `scratch`. A nil `time` means the
    /// latest restorable time, and `.distantFuture` all that each group has, even without heads.
    /// - Throws: if the backup does not cover `time`. The error names the nearest times that can be
    ///   restored.
    package init(
        _ repository: Repository,
        at time: Timestamp?,
        fallbacks: [GroupID: Fallback] = [:],
        scratch: Scratch,
        progress: (String) throws -> Void
    ) throws {
        (self.repository, self.scratch, self.fallbacks) = (repository, scratch, fallbacks)
        manifest = try repository.manifest()
        let head = try repository.head(of: manifest)
        guard let time = time ?? head.restorable?.upperBound else {
            throw BackupError(
                "\(repository.location) names no latest time: its first copies are unfinished, or its folder heads is lost. Try --at"
            )
        }
        (self.time, self.head) = (time, head)
        let extent =
            head.restorable.map { "; it reaches from \($0.lowerBound) to \($0.upperBound)" } ?? ""
        plans = try groups.map(threads: BackupLimits.fetchesMax) { group in
            guard
                let plan = try Self.plan(
                    group,
                    at: time,
                    head[group].mark,
                    repository,
                    fallbacks[group]
                )
            else {
                if head[group].oldestCopyAt > .zero, head[group].oldestCopyAt <= time {
                    throw Damage(
                        "\(repository.location)/copies/\(group.rawValue) lacks the copies of \(group)",
                        group: group
                    )
                }
                throw BackupError("the backup begins after \(time)\(extent)")
            }
            return plan
        }
        try fetchEntries(progress)
        guard time != .distantFuture else {
            for (group, plan) in zip(groups, plans) where plan.reached.time < head[group].mark.time
            {
                throw damage ?? Damage("the backup lacks the latest entries of \(group)")
            }
            return
        }
        guard
            let (group, plan) = zip(groups, plans).min(by: { $0.1.reached.time < $1.1.reached.time }
            ), plan.reached.time < time
        else { return }
        if let end = head.restorable?.upperBound, time > end, plan.reached.time >= end {
            throw BackupError(
                "the backup ends before \(time)\(extent). Leave out --at to restore all that it has"
            )
        }
        let resumption = plans.filter { $0.reached.time < time }.compactMap(\.nextCopyAt).max()
        let choices: [String] = [plan.reached.time, resumption].compactMap(\.self).filter {
            $0 >= head.restorable?.lowerBound ?? .zero
        }.map { "--at \($0)" }
        throw Damage(
            "the backup lacks the entries of \(group) up to \(time)"
                + (damage.map { " (\($0))" } ?? "")
                + (choices.isEmpty
                    ? "" : ": a restore can use " + choices.joined(separator: " or ")),
            // An older copy is useless without the entries that follow it.
            group: fallbacks[group] == nil ? nil : group
        )
    }

    private static func plan(
        _ group: GroupID,
        at time: Timestamp,
        _ mark: BackupMark,
        _ repository: Repository,
        _ fallback: Fallback?
    ) throws -> Plan? {
        guard fallback != .noCopy else {
            let end = BackupMark(time: .distantFuture)
            let empty = BackupCopy(index: .zero, startedAt: time, previous: end, dump: StoreDump())
            return Plan(copy: empty, marks: [], nextCopyAt: nil, reached: end)
        }
        let copies = try repository.copies(of: group)
        guard
            let start = copies.filter({ $0.time <= time }).suffix(fallback == .olderCopy ? 2 : 1)
                .first
        else { return nil }
        let next = copies.first { $0.time > time }
        var marks = [mark]
        if let next,
            case .success(let copy) = try repository.attempt(next.path) as Result<BackupCopy, _>
        {
            marks.append(copy.previous)
        }
        var plan = Plan(
            copy: try Damage.inCopy(of: group) { try repository.get(start.path) },
            marks: marks,
            nextCopyAt: next?.time,
            reached: BackupMark()
        )
        plan.advance(to: plan.copy.index, at: plan.copy.startedAt)
        return plan
    }

    /// Reads log segments in order, until every Raft group has all of its entries up to `time`.
    private mutating func fetchEntries(_ progress: (String) throws -> Void) throws {
        let first = (plans.map(\.copy.startedAt).min() ?? time) - BackupLimits.clockSlack
        let repository = repository
        try repository.segments(in: first...Timestamp.distantFuture) { day in
            for start in stride(from: 0, to: day.count, by: BackupLimits.fetchesMax) {
                guard plans.contains(where: { $0.reached.time < time }) else { return false }
                try progress("reading the entries of \(day[start].time)")
                try scratch.requireFreeSpace()
                let segments: [Result<BackupSegment, Damage>] = try day[start...].prefix(
                    BackupLimits.fetchesMax
                ).map(threads: BackupLimits.fetchesMax) { try repository.attempt($0.path) }
                for segment in segments {
                    switch segment {
                    case .success(let segment): for run in segment.runs { try take(run) }
                    case .failure(let found): damage = damage ?? found
                    }
                }
            }
            return true
        }
    }

    /// Appends the new entries of `run` to their Raft group's temporary file, as a length-prefixed
    /// `EntryRun`. Does nothing if there is a gap between the entries fetched so far and `run`.
    private mutating func take(_ run: EntryRun) throws {
        let position = Int(run.group)
        guard position < plans.count else { throw BackupError("a segment names an unknown shard") }
        var (index, stamp) = (plans[position].reached.index, Timestamp.zero)
        guard plans[position].reached.time < time, run.after <= index, index < run.last else {
            return
        }
        var kept = EntryRun(group: run.group, after: index, base: run.base)
        for entry in run.entries.dropFirst(Int(index.rawValue - run.after.rawValue)) {
            // Field 1 is the timestamp in both shard commands and system commands. A no-op entry
            // has no timestamp.
            stamp = max(
                stamp,
                try ProtoReader.read(entry.command, from: .response) {
                    reader throws(ProtoDecodingError) in try reader.plain(1) as Timestamp
                }
            )
            guard stamp < time else { break }
            kept.entries.append(entry)
            index = index.next
        }
        plans[position].advance(to: index, at: stamp)
        let (file, bytes) = (try spool(of: GroupID(rawValue: run.group)), kept.encodedBytes)
        try file.write(contentsOf: withUnsafeBytes(of: bytes.count, Array.init) + bytes)
        try file.close()
    }

    private func spool(of group: GroupID) throws -> FileHandle {
        let path = "\(scratch.path)/entries-\(group.rawValue)"
        let descriptor = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw BackupError("\(path): \(String(cString: strerror(errno)))")
        }
        return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }

    /// Creates a group's store and leaves it closed. Different groups may be rebuilt concurrently.
    /// With `skipsFiles`, attachments are empty.
    package func rebuild(
        _ group: GroupID,
        at location: StoreLocation,
        skipsFiles: Bool = false
    ) throws {
        try plans[Int(group.rawValue)].copy.dump.load(as: StoreKind(group), at: location) {
            name,
            isDispensable in
            if isDispensable, skipsFiles { return nil }
            try scratch.requireFreeSpace()
            do {
                return try Damage.inCopy(of: group) {
                    try repository.get("blocks/\(group.rawValue)/\(name)") as RowBlock
                }
            } catch let damage as Damage
                where isDispensable && fallbacks[group] == .withoutLostFiles
            {
                repository.findings.add(damage, of: name)
                return nil
            }
        }
        let file = try spool(of: group)
        try Self.replay(group, at: location) { _ in
            guard let length = try file.read(upToCount: MemoryLayout<Int>.size) else { return nil }
            try scratch.requireFreeSpace()
            let run = try EntryRun(
                decoding: Array(
                    try file.read(
                        upToCount: length.withUnsafeBytes { $0.loadUnaligned(as: Int.self) }
                    ) ?? Data()
                )
            )
            return zip((run.after.rawValue + 1)..., run.entries).map {
                LogEntry(term: $1.term, index: LogIndex($0), payload: $1.command)
            }
        }
    }

    /// Opens a store, applies entries with the server's own state machine, and closes it. `next`
    /// returns the entries after an index, or nil at the end.
    package static func replay(
        _ group: GroupID,
        at location: StoreLocation,
        next: (LogIndex) throws -> [LogEntry]?
    ) throws {
        func run(_ machine: some StoredMachine) throws {
            var (index, bytes) = ((machine as any MachineFile).applied.index, 0)
            while let entries = try next(index) {
                _ = try machine.apply(entries)
                if machine.isCommitWanted { try machine.commit() }
                // A move of files is a small entry that rewrites many pages.
                let isUrgent = machine.urgentIndex > index
                index = entries.last?.index ?? index
                bytes += entries.reduce(0) { $0 + $1.payload.count }
                guard bytes >= BackupLimits.segmentBytes || isUrgent else { continue }
                bytes = 0
                try machine.commit()
                _ = try machine.checkpoint()
            }
            try machine.commit()
            try machine.close()
        }
        guard let shard = group.shard else {
            return try run(SystemMachine(store: SystemStore(at: location)))
        }
        // The closure is empty because it only reports corruption found by queries, and a replay
        // runs no queries.
        try run(ShardMachine(store: ShardStore(at: location, shard: shard)) { _ in })
    }

    /// Rebuilds each of `groups` at the latest time that they have in the backup, without
    /// attachments, and lets `read` see what the restore has undone. Skips a group without later entries.
    package func readLatest(
        _ groups: [GroupID],
        _ read: (GroupID, StoreLocation) throws -> Void
    ) throws {
        let groups = groups.filter { head[$0].shipped != plans[Int($0.rawValue)].reached.index }
        guard !groups.isEmpty else { return }
        let others = self.groups.filter { !groups.contains($0) }.map { ($0, Fallback.noCopy) }
        try Scratch.with(scratch.path + "/latest") { scratch in
            let latest = try Restorer(
                repository,
                at: .distantFuture,
                fallbacks: fallbacks.merging(others) { $1 },
                scratch: scratch
            ) { _ in }
            for group in groups
            where latest.plans[Int(group.rawValue)].reached.index
                > plans[Int(group.rawValue)].reached.index
            {
                try Scratch.with(scratch.path + "/store") { folder in
                    let location = StoreLocation(directory: folder.path, name: "latest")
                    try latest.rebuild(group, at: location, skipsFiles: true)
                    try read(group, location)
                }
            }
        }
    }

    /// Returns the sorted IDs of the cases and profiles that were erased after `time`, and the
    /// redactions. To allow for clock differences, it includes those from shortly before `time`.
    package func laterErasures() throws -> ErasedCases {
        let lists: [ErasedCases] = try repository.erasures().filter {
            $0.time + BackupLimits.clockSlack >= time
        }.map(threads: BackupLimits.fetchesMax) { try repository.get($0.path) }
        var seen: Set<PastRedaction> = []
        return ErasedCases(
            ids: Set(lists.flatMap(\.ids)).sorted(),
            profiles: Set(lists.flatMap(\.profiles)).sorted(),
            redactions: lists.flatMap(\.redactions).filter { seen.insert($0).inserted }
        )
    }
}
