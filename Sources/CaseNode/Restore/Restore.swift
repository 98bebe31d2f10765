import CaseBackup
import CaseFeatures
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import Foundation
import RaftCore
import ReplicationLog

/// Makes a stopped node the member of a new cluster, from a backup or from its own replicas.
///
/// The work is done in a folder of its own. The node's data stays untouched until that folder is
/// complete, and is then moved aside, never deleted.
package struct Restore: Sendable {
    /// Bytes of entries that are read at a time.
    private static let pageBytes = 4 << 20

    let configuration: NodeConfiguration
    let directory: DataDirectory
    let progress: @Sendable (String) -> Void

    /// Locks the data directory, and creates it if needed.
    package init(
        _ configuration: NodeConfiguration,
        needsData: Bool,
        progress: @escaping @Sendable (String) -> Void
    ) throws {
        (self.configuration, self.progress) = (configuration, progress)
        directory =
            try needsData
            ? .existing(at: configuration.dataDirectory)
            : DataDirectory(
                path: configuration.dataDirectory,
                newNodeID: NodeID(UInt64(max(1, configuration.nodeID))),
                newClusterID: ServiceContext.randomBytes(ClusterFounding.idBytes)
            )
    }

    var node: NodeID {
        configuration.nodeID > 0 ? NodeID(UInt64(configuration.nodeID)) : directory.nodeID
    }
    var storePath: String { directory.restoringPath + "/store" }

    /// Restores a backup. The members are the configuration's initial members, or this node alone.
    /// `secretKeys` is the path of a former node's key file.
    package func run(
        from repository: Repository,
        at time: Timestamp?,
        secretKeys: String?,
        replaces: Bool,
        isReadOnly: Bool
    ) throws -> RestoreReport {
        guard configuration.join.isEmpty else {
            throw ConfigurationError(
                option: "join",
                reason:
                    "a restored node joins no cluster: leave out join and cluster-id, restore on one node only, and join the others to it"
            )
        }
        guard replaces || !directory.hasData else {
            throw ConfigurationError(
                option: "data-directory",
                reason: "\(directory.path) holds a node's data: --replace moves it aside"
            )
        }
        return try staging { scratch in
            if let secretKeys {
                do {
                    try directory.secretKeys().add(
                        file: Array(Data(contentsOf: URL(filePath: secretKeys)))
                    )
                } catch {
                    throw ConfigurationError(
                        option: "secret-keys",
                        reason: "\(secretKeys) can't be read as a node's secret.keys"
                    )
                }
            }
            let restorer: Restorer
            do {
                restorer = try rebuild(from: repository, at: time, skipsLastCopy: false, scratch)
            } catch let damage as Damage {
                progress("\(damage); trying older copies")
                // The first error is the one that tells the operator what to do.
                do {
                    restorer = try rebuild(from: repository, at: time, skipsLastCopy: true, scratch)
                } catch is Damage { throw damage }
            }
            return try install(
                Outcome(
                    cut: restorer.time,
                    members: configuration.initialMembers,
                    erasures: restorer.laterErasures(),
                    isReadOnly: isReadOnly
                )
            )
        }
    }

    private func rebuild(
        from repository: Repository,
        at time: Timestamp?,
        skipsLastCopy: Bool,
        _ scratch: Scratch
    ) throws -> Restorer {
        for path in [storePath, scratch.path] { try Scratch.empty(path) }
        let restorer = try Restorer(
            repository,
            at: time,
            skipsLastCopy: skipsLastCopy,
            scratch: scratch,
            progress: progress
        )
        let shards = Int(restorer.manifest.shardCount)
        guard [shards, NodeConfiguration().shardCount].contains(configuration.shardCount) else {
            throw ConfigurationError(
                option: "shards",
                reason: "the backup has \(shards), which is fixed"
            )
        }
        _ = try restorer.groups.map(threads: BackupLimits.fetchesMax) { group in
            try restorer.rebuild(group, at: directory.location(of: group, in: storePath))
            progress("\(group) is restored")
        }
        return restorer
    }

    /// Makes a cluster of this node alone, with every entry in its log. An entry that is not known
    /// to be committed counts too, because the leader may have acknowledged it.
    package func recover(keepsTokens: Bool, acceptsMissingShards: Bool) throws -> RestoreReport {
        try staging { scratch in
            // Opening a log or a store can repair it, so open copies.
            try FileManager.default.copyItem(atPath: directory.storePath, toPath: storePath)
            try FileManager.default.copyItem(
                atPath: directory.logPath,
                toPath: scratch.path + "/log"
            )
            let (log, found) = try ReplicationLog.open(
                directory: scratch.path + "/log",
                fileSystem: POSIXFileSystem(),
                configuration: configuration.logRetention.log,
                identity: LogIdentity(cluster: directory.clusterID, node: directory.nodeID),
                opening: .existing
            )
            defer { log.close() }
            for group in found.groups { try replay(group, log) }
            for name in try SystemFiles().names(in: storePath) where !name.contains(".sqlite") {
                // These files mark shards that had moved to other nodes.
                try SystemFiles().remove("\(storePath)/\(name)")
            }
            return try install(
                Outcome(keepsTokens: keepsTokens, acceptsMissingShards: acceptsMissingShards)
            )
        }
    }

    private func replay(_ found: RecoveredGroup, _ log: ReplicationLog) throws {
        let (group, location) = (found.group, directory.location(of: found.group, in: storePath))
        _ = try SnapshotInstaller(
            location: location,
            kind: group.shard.map(StoreKind.shard) ?? .system
        ).recover(named: found.snapshot.map { SnapshotInfo(index: $0.index, term: $0.term) })
        try Restorer.replay(group, at: location) { applied in
            // In a copy of a running node, the store can be ahead of the log or too far behind it.
            // The store alone is then the latest consistent state.
            guard (found.base.index..<found.last.index).contains(applied) else { return nil }
            return try log.entries(
                group,
                from: applied.next,
                through: found.last.index,
                bytesMax: Self.pageBytes
            )
        }
        progress("\(group) is recovered")
    }

    private func staging(_ body: (Scratch) throws -> RestoreReport) throws -> RestoreReport {
        defer { directory.release() }
        try requireOneFileSystem()
        try Scratch.empty(directory.restoringPath)
        let result = Result { try Scratch.with(directory.scratchPath, body) }
        try Scratch.remove(storePath)
        try giveToOwner()
        return try result.get()
    }

    /// Refuses a log or a store behind a link or on another disk, because it could not be moved aside.
    private func requireOneFileSystem() throws {
        var (home, part) = (stat(), stat())
        for path in [directory.logPath, directory.storePath] {
            guard stat(directory.path, &home) == 0, lstat(path, &part) == 0,
                part.st_mode & S_IFMT == S_IFDIR, part.st_dev == home.st_dev
            else {
                throw DataDirectoryError.io(
                    path: path,
                    reason:
                        "is a link or a mount point: use a plain copy of the data directory (cp -aL)"
                )
            }
        }
    }

    /// Gives the files to the directory's owner, so that the service can use a restore made by root.
    private func giveToOwner() throws {
        var owner = stat()
        guard geteuid() == 0, stat(directory.path, &owner) == 0, owner.st_uid != 0 else { return }
        for name in try FileManager.default.subpathsOfDirectory(atPath: directory.path) {
            guard lchown("\(directory.path)/\(name)", owner.st_uid, owner.st_gid) == 0 else {
                throw DataDirectoryError.io(path: name, reason: String(cString: strerror(errno)))
            }
        }
    }
}

/// The result of a restore or a recovery. Times are in UTC.
package struct RestoreReport: Encodable {
    package struct Shard: Encodable {
        package let shard: UInt16
        package let cases: UInt64
        /// The time of the shard's last entry. Nil if the node had no data of it.
        package let lastEntryAt: String?
    }

    package let cluster: String
    package let nodes: [UInt64]
    /// Changes from this time on are missing after a restore, and may be after a recovery.
    package let restoredTo: String
    package let shards: [Shard]
    /// The number of cases that were erased after that time, and have been erased again.
    package let erasedAgain: Int
    /// The mailboxes whose secret this node can't decrypt.
    package let mailboxesToSignIn: [String]
    /// True if the data had an older cluster version, which the former program needs.
    package let versionRaised: Bool
    package let tokensEnded: Bool
    package let replacedData: Bool
    package let adminToken: String
}
