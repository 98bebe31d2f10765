import CaseBackup
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import ReplicationLog

// Turns the restored stores into the data directory of a new cluster.
extension Restore {
    /// The options for `install`. A restore from a backup and a recovery from the node's own data
    /// pass different values.
    struct Outcome {
        /// The point in time that the data is restored to. If nil, the time of the least up-to-date
        /// shard is used.
        var cut: Timestamp?
        var isReadOnly = false
        var keepsTokens = false
        var acceptsMissingShards = false
        /// Gives a case its customer of the restored time, even if it later got another.
        var keepsCustomers = false
        /// The shards that were restored without their damaged attachments.
        var lackingFiles: Set<GroupID> = []
        var later = LaterChanges()
        var damage: [String] = []
    }

    /// The name of a token file that is created when a backup is restored read-only. The token
    /// grants read access to all cases.
    package static let readerToken = "reader.token"
    /// The case numbers that a restore leaves out, for the cases that no backup has seen.
    private static let numbersSkipped: UInt64 = 100_000

    func install(_ outcome: Outcome) throws -> RestoreReport {
        let system = try SystemMachine(
            store: SystemStore(at: directory.location(of: .system, in: storePath))
        )
        guard let former = system.state.cluster else {
            throw BackupError("\(directory.path) holds no cluster's data")
        }
        let members = [member(outcome, system.state)]
        let targets = Placement.spread(shardCount: system.state.shardCount, over: members.map(\.id))
        let skipped = try lastSkippedNumber(targets.map(\.shard), outcome)
        let shards = try targets.map { try prepare($0, outcome, system.state, skipping: skipped) }
        let missing = shards.filter(\.isMissing).map { "\($0.target.shard)" }
        guard missing.isEmpty || outcome.acceptsMissingShards else {
            throw BackupError(
                "this node has no replica of the shards \(missing.joined(separator: " ")): restore a backup, or give up their cases with --accept-missing-shards"
            )
        }

        let times = shards.filter { !$0.isMissing }.map {
            max($0.state.shardTime, former.createdAt)
        }
        var restoration = Restoration(
            cut: outcome.cut ?? times.min() ?? system.time,
            latest: times.reduce(system.time, max),
            isReadOnly: outcome.isReadOnly
        )
        if let earlier = system.state.restoration, system.state.isOnHold {
            restoration.cut = min(restoration.cut, earlier.cut)
        }
        let (removals, revocations) = outcome.later.commands(for: system.state)
        let paused = outcome.later.webhooksToPause(in: system.state)
        let undone = outcome.later.undoneChanges(in: system.state)
        let retired = outcome.later.retirements(in: system.state)
        let customers = outcome.later.limitedCustomers(in: system.state)
        let repeated =
            removals + revocations + retired + customers.map { SystemCommand.putUser($0) }
            + paused.map { SystemCommand.put($0) }
        // A read-only copy shows the staff as they were. It lets none of them sign in.
        let staff = (outcome.isReadOnly ? LaterChanges() : outcome.later).staffChanges(
            in: system.state
        )
        let id = ServiceContext.randomBytes(ClusterFounding.idBytes)
        let commands =
            try [
                .restore(
                    restoration,
                    clusterID: id,
                    members: members,
                    keepsTokens: outcome.keepsTokens
                )
            ] + repeated + (outcome.isReadOnly ? addReader(id) : [])
        let stamped =
            commands.map { StampedSystemCommand(at: restoration.latest, command: $0) }
            + Self.staffCommands(staff, in: system.state, cluster: id, at: restoration.latest)
        let payloads = stamped.map(\.encodedBytes)
        for case .refused(let refusal)? in try system.apply(
            Self.entries(payloads, after: system.applied, voters: members.map(\.id))
        ) { throw refusal }
        try system.close()

        try writeLog(
            cluster: id,
            [(.system, system.applied)]
                + shards.map {
                    (
                        GroupID(shard: $0.target.shard),
                        SnapshotID(index: $0.state.appliedIndex, term: $0.state.appliedTerm)
                    )
                }
        )
        try DataDirectory.writeDurably(
            Array((TokenSecret.make().text + "\n").utf8),
            to: directory.restoringPath + "/admin.token.next",
            mode: 0o600
        )
        let (keys, hadData) = (try directory.secretKeys(), directory.hasData)
        try directory.adoptRestored(
            as: DataDirectory.Identity(node: node, cluster: id, origin: .alone)
        )
        return RestoreReport(
            cluster: Hex.encode(id),
            restoredTo: "\(restoration.cut)",
            shards: shards.map {
                .init(
                    shard: $0.target.shard.rawValue,
                    cases: $0.state.undeletedCount,
                    lastEntryAt: $0.isMissing ? nil : "\($0.state.shardTime)"
                )
            },
            erasedAgain: shards.flatMap(\.erased).count,
            removedAgain: removals.count,
            removedStaff: staff.removed.map(\.rawValue),
            limitedStaff: staff.limited.map(\.name),
            limitedCustomers: customers.map(\.name),
            casesWithoutCustomer: shards.flatMap(\.withoutCustomer).map(\.rawValue).sorted(),
            endedChats: shards.flatMap(\.endedChats).map(\.rawValue).sorted(),
            pausedWebhooks: paused.map(\.name),
            undoneChanges: undone,
            damage: outcome.damage,
            lostAttachments: shards.flatMap(\.lacking).map(\.description),
            mailboxesToSignIn: system.state.mailboxes.filter { keys.open($0.secret) == nil }.map(
                \.email
            ),
            tokensEnded: !outcome.keepsTokens,
            replacedData: hadData,
            adminToken: directory.adminTokenPath
        )
    }

    /// Returns the commands that remove and limit staff once more. They are audited in an admin's
    /// name, so that `casectl agent restore` can undo a removal.
    ///
    /// The node issues its new token to an account of the role admin. If none is left, one is
    /// added.
    private static func staffCommands(
        _ staff: (removed: [UserID], limited: [UserRecord]),
        in restored: SystemState,
        cluster: [UInt8],
        at time: Timestamp
    ) -> [StampedSystemCommand] {
        let lost = Set(staff.removed + staff.limited.filter { $0.role != .admin }.map(\.id))
        let kept = restored.users.first { $0.role == .admin && !lost.contains($0.id) }
        let admin = kept?.id ?? UserID("admin-\(Hex.encode(cluster.prefix(4)))")
        let addition = SystemCommand.putUser(UserRecord(id: admin, role: .admin))
        let changes =
            staff.removed.map { SystemCommand.removeUser($0) }
            + staff.limited.map { SystemCommand.putUser($0) }
        let audited = changes.map {
            StampedSystemCommand(at: time, by: admin, origin: "a restore", command: $0)
        }
        return kept == nil ? [StampedSystemCommand(at: time, command: addition)] + audited : audited
    }

    /// Returns this node's record. Its addresses are placeholders until the node starts.
    private func member(_ outcome: Outcome, _ former: SystemState) -> Member {
        // A node that recovers from its own data is still on the same machine.
        let recorded = outcome.cut == nil ? former.member(node)?.member.peerAddress : nil
        let address =
            recorded ?? "127.0.0.1:\(NodeConfiguration().listenPort + SidePort.peerOffset)"
        return Member(
            id: node,
            peerAddress: address,
            clientAddress: address,
            versionKnown: former.clusterVersion
        )
    }

    /// Returns the number after which the new cluster's cases begin. Customers hold numbers that the
    /// restored data lacks. All shards get the same, because a lost shard's own count is unknown.
    private func lastSkippedNumber(_ shards: [ShardID], _ outcome: Outcome) throws -> CaseNumber {
        var highest = max(CaseNumber.first, outcome.later.lastNumber)
        for shard in shards {
            let location = directory.location(of: GroupID(shard: shard), in: storePath)
            let store = try ShardStore(at: location, shard: shard, configuration: .forScans)
            highest = max(highest, store.state.lastNumber)
            try store.close()
        }
        return CaseNumber(rawValue: highest.rawValue + Self.numbersSkipped)
    }

    private struct PreparedShard {
        let target: ShardTarget
        let state: ShardState
        let erased: [CaseID]
        /// The cases that have lost an attachment.
        let lacking: [CaseID]
        let withoutCustomer: [CaseNumber]
        let endedChats: [CaseNumber]
        let isMissing: Bool
    }

    /// Sets a restored shard's new voters. Erasures and redactions from after the restore point are
    /// repeated, and customers lose the access that they lost later.
    private func prepare(
        _ target: ShardTarget,
        _ outcome: Outcome,
        _ system: SystemState,
        skipping skipped: CaseNumber
    ) throws -> PreparedShard {
        let store = try ShardStore(
            at: directory.location(of: GroupID(shard: target.shard), in: storePath),
            shard: target.shard,
            configuration: .forScans
        )
        let (group, before) = (GroupID(shard: target.shard), store.state)
        let gone = Set(outcome.later.erasures.ids)
        let lost =
            try outcome.lackingFiles.contains(group)
            ? store.dropLostFiles().filter { !gone.contains($0.caseID) } : []
        let notes = try lost.compactMap { id, file in
            try store.read { reader throws(StoreError) in
                try RestoreNotes.lostFile(file, of: id, in: reader, system)
            }.map { (caseID: id, command: $0) }
        }
        let former = (outcome.later.claims[group] ?? []).flatMap {
            FormerCases.commands(for: $0.digest, in: $0.caseID, isErased: gone.contains($0.caseID))
        }
        let erased = try outcome.later.erasures.ids.filter { id in
            try id.shard == target.shard
                && store.read { reader throws(StoreError) in try reader.record(id) }?.isErased
                    == false
        }
        let profiles = try outcome.later.erasures.profiles.filter { id in
            try id.shard == target.shard
                && store.read { reader throws(StoreError) in try reader.profile(id) } != nil
        }
        let redactions = try outcome.later.erasures.redactions.filter { past in
            try past.caseID.shard == target.shard && !erased.contains(past.caseID)
                && store.read { reader throws(StoreError) in try reader.isUndone(past) }
        }
        let reason = "It was erased after the time to which the cluster was restored."
        let start: [ShardCommand] = [.raiseVersion(system.clusterVersion), .skipNumbers(skipped)]
        let erasures: [ShardCommand] =
            start + notes.map(\.command) + former
            + erased.map { Self.command(.erase(reason: reason), on: $0, key: "\($0)") }
        let commands =
            erasures + profiles.map { ShardCommand.eraseProfile($0) }
            + redactions.map {
                let action = CaseAction.redact(
                    entry: $0.entry,
                    attachment: $0.attachment,
                    words: $0.words
                )
                return Self.command(action, on: $0.caseID, key: Hex.encode($0.encodedBytes))
            }
        let entries = Self.entries(
            commands.map { StampedShardCommand(at: before.shardTime, command: $0).encodedBytes },
            after: SnapshotID(index: before.appliedIndex, term: before.appliedTerm),
            voters: target.nodes
        )
        for result in try store.apply(entries) {
            guard case .answered(.refused(let refusal), _) = result.outcome else { continue }
            switch refusal {
            // A case in the Trash takes no note. A whole message may also have gone before its
            // attachment, and the restored case may lack the redacted words.
            case .wrongStatus(.note, _), .alreadyDone(.redact): break
            default: throw refusal
            }
        }
        // This comes after the redactions, which name entries by their later numbers. A read-only
        // copy shows the customers as they were, and lets none of them in.
        let limited = try store.limit(
            by: outcome.isReadOnly ? [] : outcome.later.access[group] ?? [],
            keepsCustomers: outcome.keepsCustomers,
            note: { RestoreNotes.text(of: $0, system) },
            salt: { ServiceContext.randomBytes(CaseLimits.saltBytes) }
        )
        try store.adopt(outcome.later.objects[group] ?? [])
        try store.close(
            lastNight: system.lastArchiveRun?.number ?? 0,
            directoryVersion: system.directoryVersion
        )
        return PreparedShard(
            target: target,
            state: store.state,
            erased: erased,
            lacking: notes.map(\.caseID),
            withoutCustomer: limited.withoutCustomer,
            endedChats: limited.endedChats,
            isMissing: before.appliedIndex == .zero
        )
    }

    /// Returns the command that erases or redacts. The command contains no personal data, so the
    /// salt for its hash need not be secret.
    private static func command(_ action: CaseAction, on id: CaseID, key: String) -> ShardCommand {
        let actor = Actor(id: UserID(StoreLimits.systemName), role: .supervisor)
        return .onCase(
            CaseCommand(
                actor: actor,
                target: id,
                action: action,
                salt: Array(repeating: 0, count: CaseLimits.saltBytes)
            ),
            IdempotencyScope(
                user: actor.id,
                method: "restore",
                key: key,
                requestHash: .zero
            )
        )
    }

    /// Returns the commands that add a supervisor account for browsing a read-only restore. An
    /// admin account would not be enough, because admins cannot see cases.
    private func addReader(_ cluster: [UInt8]) throws -> [SystemCommand] {
        let (reader, secret) = (
            UserID("reader-\(Hex.encode(cluster.prefix(4)))"), TokenSecret.make()
        )
        try DataDirectory.writeDurably(
            Array((secret.text + "\n").utf8),
            to: "\(directory.path)/\(Self.readerToken)",
            mode: 0o600
        )
        return [
            .putUser(UserRecord(id: reader, role: .supervisor, title: "Backup")),
            .issueToken(NewToken(id: secret.derivedID, secretHash: secret.hash, user: reader)),
        ]
    }

    private static func entries(
        _ payloads: [[UInt8]],
        after last: SnapshotID,
        voters: [NodeID]
    ) -> [LogEntry] {
        zip((last.index.rawValue + 1)..., payloads).map {
            LogEntry(
                term: last.term.next,
                index: LogIndex($0),
                payload: $1,
                configuration: Configuration(voters: voters).encodedBytes
            )
        }
    }

    /// Creates a new Raft log in which each group starts from a snapshot.
    private func writeLog(cluster: [UInt8], _ groups: [(GroupID, SnapshotID)]) throws {
        let (path, files) = (directory.restoringPath + "/log", SystemFiles())
        try Scratch.empty(path)
        let (log, _) = try ReplicationLog.open(
            directory: path,
            fileSystem: POSIXFileSystem(),
            configuration: configuration.logRetention.log,
            identity: LogIdentity(cluster: cluster, node: node),
            opening: .createIfMissing
        )
        defer { log.close() }
        for (group, end) in groups {
            try log.append([
                .snapshot(group, end),
                .configuration(group, Configuration(voters: [node]).encodedBytes),
                .hardState(group, HardState(term: end.term, commit: end.index)),
            ])
        }
        try log.sync { _ in }
        for name in try files.names(in: storePath) { try files.syncFile("\(storePath)/\(name)") }
        try files.syncDirectory(storePath)
    }
}
