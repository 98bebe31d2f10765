import CaseBackup
import CaseDirectory
import CaseServices
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import ReplicationLog
import Synchronization

/// Turns a stopped node into the only member of a new cluster, using data from a backup or
/// from the node's own replicas.
///
/// The new data is built in a separate folder. The node's old data is not touched until that folder
/// is complete. The old data is then moved aside, never deleted.
package struct Restore: Sendable {
    /// The number of bytes of log entries to read at a time.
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
                newNodeID: NodeID(1),
                newClusterID: ServiceContext.randomBytes(ClusterFounding.idBytes)
            )
    }

    var node: NodeID { directory.nodeID }
    var storePath: String { directory.restoringPath + "/store" }

    /// Restores a backup into a new cluster. This node is its only member. `secretKeys` is the path
    /// of a key file from the original cluster.
    package func run(
        from repository: Repository,
        at time: Timestamp?,
        rescue: RescueFile,
        secretKeys: String?,
        replaces: Bool,
        trustsLists: Bool,
        isReadOnly: Bool,
        acceptsMissingShards: Bool,
        keepsCustomers: Bool
    ) throws -> RestoreReport {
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
            try directory.secretKeys().add(rescue.secretKeys.map { Array($0) })
            let (restorer, fallbacks) = try rebuild(
                from: repository,
                at: time,
                acceptsMissingShards,
                scratch
            )
            var outcome = Outcome(
                cut: restorer.time,
                isReadOnly: isReadOnly,
                acceptsMissingShards: acceptsMissingShards,
                keepsCustomers: keepsCustomers
            )
            outcome.lackingFiles = Set(fallbacks.filter { $0.value == .withoutLostFiles }.keys)
            let shards = restorer.groups.filter { $0 != .system && fallbacks[$0] != .noCopy }
            outcome.later = try LaterChanges(
                restorer,
                shards: shards,
                isLatest: time == nil,
                trustsLists: trustsLists,
                progress
            )
            outcome.damage = repository.findings.take() + outcome.later.damage
            if !isReadOnly, let authority = try rescue.certificateAuthority() {
                try NodeTLS.install(authority, in: directory.tlsPath)
            }
            return try install(outcome)
        }
    }

    /// Rebuilds all stores. If a group's copy is damaged, tries the copy before it, and then the
    /// newest without its damaged attachments. If that fails too, gives the shard up, provided that
    /// the operator has accepted this.
    private func rebuild(
        from repository: Repository,
        at time: Timestamp?,
        _ acceptsMissingShards: Bool,
        _ scratch: Scratch
    ) throws -> (Restorer, [GroupID: Restorer.Fallback]) {
        var (time, fallbacks, done): (_, [GroupID: Restorer.Fallback], Set<GroupID>) = (
            time, [:], []
        )
        try Scratch.empty(storePath)
        while true {
            var found: [Damage]
            do {
                try Scratch.empty(scratch.path)
                let restorer = try Restorer(
                    repository,
                    at: time,
                    fallbacks: fallbacks,
                    scratch: scratch,
                    progress: progress
                )
                time = restorer.time
                let groups = restorer.groups.filter {
                    fallbacks[$0] != .noCopy && !done.contains($0)
                }
                found = try rebuild(groups, with: restorer)
                if found.isEmpty { return (restorer, fallbacks) }
                done.formUnion(Set(groups).subtracting(found.compactMap(\.group)))
            } catch let damage as Damage { found = [damage] }
            for damage in found {
                guard let group = damage.group else { throw damage }
                switch (fallbacks[group], group.shard) {
                case (nil, _):
                    progress("\(damage); trying an older copy")
                    fallbacks[group] = .olderCopy
                case (.olderCopy, _): fallbacks[group] = .withoutLostFiles
                case (_, nil): throw damage
                case _ where acceptsMissingShards: fallbacks[group] = .noCopy
                case (_, let shard?):
                    throw BackupError(
                        "\(damage): try an earlier --at, or give up the cases of shard \(shard) with --accept-missing-shards"
                    )
                }
            }
        }
    }

    /// Returns the damage of each group that could not be rebuilt.
    private func rebuild(_ groups: [GroupID], with restorer: Restorer) throws -> [Damage] {
        let shards = Int(restorer.manifest.shardCount)
        guard [shards, NodeConfiguration().shardCount].contains(configuration.shardCount) else {
            throw ConfigurationError(
                option: "shards",
                reason: "the backup has \(shards), which is fixed"
            )
        }
        let done = Atomic(0)
        return try groups.map(threads: BackupLimits.fetchesMax) { group -> Damage? in
            let location = directory.location(of: group, in: storePath)
            do { try restorer.rebuild(group, at: location) } catch let damage as Damage {
                try SnapshotInstaller(location: location, kind: StoreKind(group)).removeStore()
                return damage
            }
            progress(
                "restored \(done.add(1, ordering: .relaxed).newValue) of \(groups.count) stores"
            )
            return nil
        }.compactMap(\.self)
    }

    /// Creates a single-node cluster from this node's own data. Applies every entry in the log,
    /// even entries not known to be committed, because the old leader may have acknowledged them to
    /// clients.
    package func recover(keepsTokens: Bool, acceptsMissingShards: Bool) throws -> RestoreReport {
        try staging { scratch in
            // Work on copies, because opening a log or a store may modify its files to repair them.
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
                // Delete the old cluster's marker files, which record shards that had moved off
                // this node.
                try SystemFiles().remove("\(storePath)/\(name)")
            }
            for name in try SystemFiles().names(in: storePath)
            where name.contains(SearchIndex.nameSuffix) {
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
            kind: StoreKind(group)
        ).recover(named: found.snapshot.map { SnapshotInfo(index: $0.index, term: $0.term) })
        try Restorer.replay(group, at: location) { applied in
            // If the files were copied while the node was running, the log may not contain the next
            // entry that the store needs. In that case, use the store without replaying the log.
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

    /// Throws if the log or store directory is a symbolic link or a mount point. A restore must be
    /// able to rename both directories.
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

    /// If running as root, changes the owner of all files to the owner of the data directory.
    /// Otherwise the service's user could not access the restored files.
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
        /// The number of cases, without those in the Trash and erased ones.
        package let cases: UInt64
        /// The time of the shard's last log entry. Nil if this node had no replica of the shard.
        package let lastEntryAt: String?
    }

    package let cluster: String
    /// The time to which the data was restored. A restore from a backup loses all later changes. A
    /// recovery from the node's own files may keep some of them.
    package let restoredTo: String
    package let shards: [Shard]
    /// The number of cases that the restore erased again, because they had been erased after the
    /// time in `restoredTo`.
    package let erasedAgain: Int
    /// The number of customers whom the restore removed again.
    package let removedAgain: Int
    /// The names of the staff and programs that the restore removed again.
    package let removedStaff: [String]
    /// The names of those that lost a role, the admin permission or their address, as they had
    /// later.
    package let limitedStaff: [String]
    /// The names of the customers' accounts that lost an address or a number, as they had later.
    package let limitedCustomers: [String]
    /// The numbers of the cases that later got another customer, and have none now.
    package let casesWithoutCustomer: [UInt64]
    /// The numbers of the other cases whose chat the restore has ended, because its visitor later
    /// lost access.
    package let endedChats: [UInt64]
    /// The webhooks that the restore has paused, because they were removed or changed later.
    package let pausedWebhooks: [String]
    /// The names of the settings, queues, articles and so on whose later changes are undone, by kind,
    /// such as `blocked_senders`.
    package let undoneChanges: [String: [String]]
    /// The damaged or missing objects that the restore has worked around.
    package let damage: [String]
    /// The cases that have lost an attachment.
    package let lostAttachments: [String]
    /// The mailboxes whose secret this node can't decrypt.
    package let mailboxesToSignIn: [String]
    package let tokensEnded: Bool
    package let replacedData: Bool
    package let adminToken: String
}
