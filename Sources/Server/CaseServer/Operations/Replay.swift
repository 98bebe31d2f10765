import CaseModel
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import ReplicationLog

/// Replays a shard's committed entries on a copy of its store. The node's own files are only read.
package enum Replay {
    /// One entry and its effects.
    package struct Step: Encodable {
        package let index: UInt64
        package let term: UInt64
        package let command: String
        package let decision: String
        package let events: [String]
        package let rows: [String]
    }

    /// Bytes of entries that are read at a time.
    private static let pageBytes = 4 << 20

    /// Replays a shard's log on top of `olderStore`. If that is nil, the replay starts from an
    /// empty store, or from the node's store if the log has been compacted.
    ///
    /// Returns the applied index before the replay, and the last committed index.
    package static func run(
        _ configuration: NodeConfiguration,
        shard number: Int,
        olderStore: String?,
        showing shown: ClosedRange<UInt64>,
        _ show: (Step) throws -> Void
    ) throws -> (start: UInt64, committed: UInt64) {
        let missing = ConfigurationError(
            option: "shard",
            reason: "this node holds no replica of shard \(number)"
        )
        guard (0..<Int(ShardID.countMax)).contains(number) else { throw missing }
        let shard = ShardID(UInt16(number))
        let directory = try DataDirectory.existing(at: configuration.dataDirectory)
        defer { directory.release() }
        let files = FileManager.default
        let copy = files.temporaryDirectory.appending(path: "casenode-\(UUID())").path
        try files.createDirectory(
            atPath: copy,
            withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o700]
        )
        // Ignore a failure to delete the temporary copy. Only the current user can read it.
        defer { try? files.removeItem(atPath: copy) }
        func store(_ name: String, copying path: String?) throws -> ShardStore {
            let location = StoreLocation(directory: copy, name: name)
            if let path {
                try files.copyItem(atPath: path, toPath: location.path)
                if files.fileExists(atPath: path + "-wal") {
                    try files.copyItem(atPath: path + "-wal", toPath: location.path + "-wal")
                }
            }
            return try ShardStore(at: location, shard: shard)
        }

        // Work on a copy of the log, because opening a log modifies it if its last write was
        // incomplete.
        try files.copyItem(atPath: directory.logPath, toPath: copy + "/log")
        let (log, recovered) = try ReplicationLog.open(
            directory: copy + "/log",
            fileSystem: POSIXFileSystem(),
            configuration: configuration.logRetention.log,
            identity: LogIdentity(cluster: directory.clusterID, node: directory.nodeID),
            opening: .existing
        )
        defer { log.close() }
        guard let group = recovered[GroupID(shard: shard)] else { throw missing }
        let location = StoreLocation(
            directory: directory.storePath,
            name: directory.shardStoreName(shard)
        )
        let current = try store("current", copying: location.path)
        // The commit index saved in the log may be outdated. Any entry that the store has applied
        // is committed too.
        let committed = max(group.hardState.commit, current.appliedIndex)
        let replica =
            olderStore != nil || group.base.index == .zero
            ? try store("older", copying: olderStore) : current
        let start = replica.appliedIndex
        guard start >= group.base.index else {
            throw ConfigurationError(
                option: "store",
                reason: "ends at entry \(start), but the log begins at \(group.base.index.next)"
            )
        }
        let trace = try RowTrace(at: replica.location)
        let end = min(committed, group.last.index, LogIndex(shown.upperBound))
        while replica.appliedIndex < end {
            for entry in try log.entries(
                group.group,
                from: replica.appliedIndex.next,
                through: end,
                bytesMax: pageBytes
            ) {
                let step = try apply(entry, to: replica, trace)
                if shown.contains(step.index) { try show(step) }
            }
        }
        return (start.rawValue, committed.rawValue)
    }

    private static func apply(
        _ entry: LogEntry,
        to store: ShardStore,
        _ trace: RowTrace
    ) throws -> Step {
        let result = try store.apply([entry])[0]
        let events = try result.changes.filter { $0.entryCount > 0 }.flatMap { change in
            try store.read { reader throws(StoreError) in
                try reader.entries(
                    of: change.caseID,
                    after: change.firstEntry - 1,
                    limit: Int(change.entryCount),
                    includeStaff: true
                )
            }
        }
        let command = try entry.command.map { describe(try StampedShardCommand(decoding: $0)) }
        return Step(
            index: entry.index.rawValue,
            term: entry.term.rawValue,
            command: command
                ?? (entry.kind == .normal ? "a leader's no-op" : "a membership change"),
            decision: describe(result.outcome),
            events: events.map { describe($0.event) },
            rows: try trace.take()
        )
    }

    /// Formats a value on one line, omitting type names and empty fields. Strings are escaped,
    /// because they may contain untrusted customer input.
    private static func describe(_ value: Any) -> String {
        let mirror = Mirror(reflecting: value)
        var parts: String {
            mirror.children.compactMap { label, child in
                let text = describe(child)
                guard !text.isEmpty else { return nil }
                guard let label, !label.hasPrefix("."), mirror.displayStyle != .optional else {
                    return text
                }
                return mirror.displayStyle == .enum ? "\(label)(\(text))" : "\(label): \(text)"
            }.joined(separator: ", ")
        }
        switch (value, mirror.displayStyle) {
        case (_, .optional), (_, .tuple): return parts
        case (let bytes as [UInt8], _): return bytes.isEmpty ? "" : "<\(bytes.count) bytes>"
        case (let text as String, _): return text.isEmpty ? "" : text.debugDescription
        case (let flag as Bool, _): return flag ? "true" : ""
        case (_, .collection): return "[\(parts)]"
        case (_, .enum):
            let text = parts
            return text.isEmpty ? mirror.children.first?.label ?? "\(value)" : text
        case (is any CustomStringConvertible, _):
            return String("\(value)".debugDescription.dropFirst().dropLast())
        default:
            let text = parts
            return text.isEmpty ? "" : "{\(text)}"
        }
    }
}
