import CaseBackup
import CaseServices
import CaseStore
import Foundation
import Glibc
import Primitives
import ReplicaStore
import Synchronization

/// The reasons why a data directory can't be used. The directory is left unchanged.
package enum DataDirectoryError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The directory contains files that CaseCluster did not create.
    case foreign(path: String)
    /// The directory was created by a newer program or by a pre-release version.
    case otherFormat(path: String, found: Int, known: Int)
    /// Another process is using the directory.
    case inUse(path: String)
    /// The node has been a member before, but its data is missing from the directory.
    case lost(path: String, node: NodeID)
    /// The identity file can't be parsed.
    case damaged(path: String, reason: String)
    /// A system call failed.
    case io(path: String, reason: String)
    /// A sync failed, so written data may be lost.
    case failedSync(path: String, reason: String)

    /// Tells the operator what is wrong and what to do.
    package var description: String {
        switch self {
        case .foreign(let path):
            "\(path) holds unrelated files: give an empty directory with --data-directory"
        case .otherFormat(let path, let found, let known):
            "\(path) has data format \(found), this program knows \(known): run "
                + (found > known
                    ? "a newer casenode"
                    : "the casenode that made it, or start with an empty directory")
        case .inUse(let path): "\(path) is in use by another casenode"
        case .lost(let path, let node):
            """
            \(path) has no data, but node \(node) has taken part in this cluster: its votes and \
            acknowledged writes are lost. Empty the directory, and the node joins under a new id
            """
        case .damaged(let path, let reason): "\(path): \(reason)"
        case .io(let path, let reason), .failedSync(let path, let reason): "\(path): \(reason)"
        }
    }
}

/// A node's data directory: its lock, its identity and the paths of its files.
///
///     identity          the node and cluster ids as text, written once
///     admission         the node's id and fellow members, if `--peers` found them: see `AdmissionFiles`
///     rescue.json       all that a restore or a new node needs, mode 0600: see `RescueFile`
///     lock              held while a node runs
///     admin.token       an admin token created by this node, mode 0600
///     admin.token.next  a token that is not registered yet: see `AdminTokenRecovery`
///     clock-step        exists while a clock jump awaits an admin's decision
///     rolled-back       refuses every start, because synced writes were lost: see `RollbackError`
///     scratch/          temporary copies for the backup
///     restoring/        an unfinished restore; restored/ is one that still has to be moved in
///     replaced-N/       the data that the Nth restore or recovery has replaced
///     tls/              certificates, if the node generated its own
///     log/              the replication log
///     store/            system.sqlite, shard-0000.sqlite ...
///     store/left-0000   marks a shard that was moved off this node: see `RemovedShardMarkers`
final class DataDirectory: Sendable {
    /// The directory format that this program reads and writes.
    static let formatVersion = 10

    let path: String
    let nodeID: NodeID
    let clusterID: [UInt8]
    /// True if the directory was initialized during this start.
    let isNew: Bool
    /// True if the node joined an existing cluster. Such a node starts without a vote in any group.
    var isJoiner: Bool { origin == .joined }
    let origin: Origin?
    private let lock: Mutex<Int32?>

    var logPath: String { path + "/log" }
    var storePath: String { path + "/store" }
    var scratchPath: String { path + "/scratch" }
    var restoringPath: String { path + "/restoring" }
    var tlsPath: String { path + "/tls" }
    var adminTokenPath: String { path + "/admin.token" }
    var newAdminTokenPath: String { path + "/admin.token.next" }
    var foundedPath: String { path + "/founded" }
    var clockStepPath: String { path + "/clock-step" }
    var rolledBackPath: String { path + "/rolled-back" }

    /// Returns the location of a group's store in `folder`.
    func location(of group: GroupID, in folder: String) -> StoreLocation {
        StoreLocation(directory: folder, name: group.shard.map(shardStoreName) ?? "system")
    }

    /// Returns the name of a shard's file, without the extension.
    func shardStoreName(_ shard: ShardID) -> String {
        let digits = String(shard.rawValue)
        return "shard-\(String(repeating: "0", count: 4 - digits.count))\(digits)"
    }

    /// Opens or creates the directory, and locks it until the process ends.
    /// - Parameters:
    ///   - path: the directory, which is created if missing.
    ///   - newNodeID: the node id to use if the directory has none yet.
    ///   - newClusterID: the 16-byte cluster id to use if the directory has none yet.
    ///   - joins: whether a new directory is for a node that joins an existing cluster.
    /// - Throws: without changing anything, if the directory holds unrelated files, has another
    ///   format, is damaged or is in use.
    init(
        path: String,
        newNodeID: NodeID,
        newClusterID: [UInt8],
        joins: Bool = false
    ) throws(DataDirectoryError) {
        precondition(newClusterID.count == 16)
        self.path = path
        let identityPath = path + "/identity"
        let descriptor = try Self.lock(path)
        do throws(DataDirectoryError) {
            try Self.moveRestoredIn(path)
            let known = access(identityPath, F_OK) == 0 ? try Self.readIdentity(identityPath) : nil
            nodeID = known?.node ?? newNodeID
            clusterID = known?.cluster ?? newClusterID
            isNew = known == nil
            origin = known == nil && joins ? .joined : known?.origin
            if known == nil {
                try Self.writeIdentity(
                    identityPath,
                    Identity(node: newNodeID, cluster: newClusterID, origin: origin)
                )
            }
            try Self.makeDirectory(path + "/log")
            try Self.makeDirectory(path + "/store")
            try Self.synchronizeDirectory(path)
        } catch {
            Self.unlock(descriptor)
            throw error
        }
        lock = Mutex(descriptor)
    }

    /// True if a node has ever run in this directory, or a backup has been restored into it.
    var hasData: Bool {
        access(foundedPath, F_OK) == 0 || access(storePath + "/system.sqlite", F_OK) == 0
    }

    /// Throws after an unfinished restore. Otherwise the node would bootstrap an empty cluster, and
    /// the data would appear to be lost.
    func requireNoUnfinishedRestore() throws(DataDirectoryError) {
        guard !hasData, access(restoringPath, F_OK) == 0 else { return }
        throw .damaged(
            path: path,
            reason: "holds an unfinished restore: run casenode restore again"
        )
    }

    /// Opens and locks the directory of a stopped node.
    static func existing(at path: String) throws -> DataDirectory {
        guard access(path + "/identity", F_OK) == 0 else {
            throw ConfigurationError(
                option: "data-directory",
                reason: "\(path) is not a node's data directory"
            )
        }
        return try DataDirectory(
            path: path,
            newNodeID: .none,
            newClusterID: [UInt8](repeating: 0, count: 16)
        )
    }

    func secretKeys() throws(DataDirectoryError) -> SecretKeys {
        let file = path + "/secret.keys"
        do {
            return try SecretKeys(stored: Self.contents(file) ?? []) {
                try Self.writeDurably($0, to: file, mode: 0o600)
            }
        } catch {
            throw .damaged(
                path: file,
                reason: "can't be read: remove it, and the node fetches the keys from its peers"
            )
        }
    }

    /// Describes how a node became a member, if it did not bootstrap the cluster.
    enum Origin: Substring {
        case joined
        /// A restore or a recovery made this node the cluster's only member.
        case alone
    }

    /// The node and cluster that a directory belongs to.
    struct Identity {
        let node: NodeID
        let cluster: [UInt8]
        let origin: Origin?
    }

    /// Replaces the node's data with the complete, durable contents of `restoringPath`.
    func adoptRestored(as identity: Identity) throws(DataDirectoryError) {
        try Self.writeIdentity(restoringPath + "/identity", identity)
        try Self.makeDirectory(path + "/replaced")
        try Self.move("restoring", to: "restored", in: path)
        try Self.moveRestoredIn(path)
    }

    /// Moves the old data aside and the restored data into place. If a crash interrupts the move,
    /// the next start completes it, so the node never runs on a mix of old and restored files.
    private static func moveRestoredIn(_ path: String) throws(DataDirectoryError) {
        func exists(_ name: String) -> Bool { access("\(path)/\(name)", F_OK) == 0 }
        guard exists("restored") else { return }
        for name in [
            "founded", "admission", "rescue.json", "clock-step", "rolled-back", "admin.token",
        ]
        where exists(name) {
            try move(name, to: "replaced/\(name)", in: path)
        }
        for name in ["log", "store", "admin.token.next", "identity"]
        where exists("restored/\(name)") {
            if exists(name) { try move(name, to: "replaced/\(name)", in: path) }
            try move("restored/\(name)", to: name, in: path)
        }
        if exists("replaced/founded") || exists("replaced/store/system.sqlite"),
            let number = (1...).first(where: { !exists("replaced-\($0)") })
        {
            try move("replaced", to: "replaced-\(number)", in: path)
        }
        do { for name in ["replaced", "restored"] { try Scratch.remove("\(path)/\(name)") } } catch
        {
            throw .io(path: path, reason: error.localizedDescription)
        }
        try synchronizeDirectory(path)
    }

    private static func move(
        _ name: String,
        to other: String,
        in path: String
    ) throws(DataDirectoryError) {
        let (old, new) = ("\(path)/\(name)", "\(path)/\(other)")
        guard rename(old, new) == 0 else { throw .io(path: old, reason: errorText()) }
        for moved in [new, old] {
            try synchronizeDirectory((moved as NSString).deletingLastPathComponent)
        }
    }

    private static func writeIdentity(
        _ path: String,
        _ identity: Identity
    ) throws(DataDirectoryError) {
        var text = """
            casecluster data directory
            format \(formatVersion)
            node \(identity.node)
            cluster \(Hex.encode(identity.cluster))

            """
        if let origin = identity.origin { text += "origin \(origin)\n" }
        try writeDurably(Array(text.utf8), to: path, mode: 0o644)
    }

    deinit { release() }

    /// Releases the lock so that the directory can be opened again.
    func release() {
        let descriptor = lock.withLock { lock in
            defer { lock = nil }
            return lock
        }
        if let descriptor { Self.unlock(descriptor) }
    }

    /// Returns true if the directory holds unrelated data: it has files, but no node identity file.
    /// Files left by an interrupted first start are ignored.
    private static func isForeign(_ path: String) throws(DataDirectoryError) -> Bool {
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: path)
        } catch {
            throw .io(path: path, reason: "can't be listed: \(error.localizedDescription)")
        }
        if names.contains("identity") || names.contains("restored") { return false }
        let harmless =
            ["lock", "tls", "identity.new", "lost+found"]
            + AdmissionFiles.pending.flatMap { [$0, $0 + ".new"] }
        return names.contains { !harmless.contains($0) }
    }

    /// Creates the directory if it is missing, and locks it until `unlock`.
    static func lock(_ path: String) throws(DataDirectoryError) -> Int32 {
        try makeDirectoryDurably(path)
        if try isForeign(path) { throw .foreign(path: path) }
        // Another format is refused before anything is written, even the lock file.
        for file in ["\(path)/identity", "\(path)/restored/identity"] where access(file, F_OK) == 0
        {
            _ = try readIdentity(file)
        }
        let descriptor = open(path + "/lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw .io(path: path + "/lock", reason: errorText()) }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            throw .inUse(path: path)
        }
        return descriptor
    }

    /// Closing alone would keep the lock while a child process that is just starting has a copy of
    /// the descriptor.
    static func unlock(_ descriptor: Int32) {
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }

    private static func readIdentity(
        _ path: String
    ) throws(DataDirectoryError) -> Identity {
        let text: String
        do {
            text = try String(contentsOfFile: path, encoding: .utf8)
        } catch {
            throw .io(path: path, reason: "can't be read: \(error.localizedDescription)")
        }
        let lines = text.split(separator: "\n")
        guard lines.first == "casecluster data directory" else { throw .foreign(path: path) }
        var values: [Substring: Substring] = [:]
        for line in lines.dropFirst() {
            let words = line.split(separator: " ")
            guard words.count == 2 else {
                throw .damaged(path: path, reason: "a line does not have exactly two words")
            }
            values[words[0]] = words[1]
        }
        guard let format = values["format"].flatMap({ Int($0) }) else {
            throw .damaged(path: path, reason: "has no format")
        }
        guard format == formatVersion else {
            throw .otherFormat(path: path, found: format, known: formatVersion)
        }
        guard let node = values["node"].flatMap({ UInt64($0) }), node > 0,
            let cluster = values["cluster"].flatMap({ Hex.decode(String($0)) }), cluster.count == 16
        else { throw .damaged(path: path, reason: "names no node or no cluster") }
        return Identity(
            node: NodeID(node),
            cluster: cluster,
            origin: values["origin"].flatMap(Origin.init)
        )
    }

    private static func makeDirectory(_ path: String) throws(DataDirectoryError) {
        do {
            try FileManager.default.createDirectory(
                atPath: path,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
        } catch {
            throw .io(path: path, reason: "can't be made: \(error.localizedDescription)")
        }
    }

    /// Creates a directory and its missing parents, and syncs them. Otherwise a power failure could
    /// lose the directory and all acknowledged writes in it.
    static func makeDirectoryDurably(_ path: String) throws(DataDirectoryError) {
        var missing: [String] = []
        var next = URL(fileURLWithPath: path).standardizedFileURL.path
        while next != "/", access(next, F_OK) != 0 {
            missing.append(next)
            next = (next as NSString).deletingLastPathComponent
        }
        try makeDirectory(path)
        for made in missing {
            try synchronizeDirectory((made as NSString).deletingLastPathComponent)
        }
    }

    private static func synchronizeDirectory(_ path: String) throws(DataDirectoryError) {
        let descriptor = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .io(path: path, reason: errorText()) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw .failedSync(path: path, reason: errorText()) }
    }

    /// Returns a file's bytes, or nil if there is no such file.
    static func contents(_ path: String) throws(DataDirectoryError) -> [UInt8]? {
        guard access(path, F_OK) == 0 else { return nil }
        do { return Array(try Data(contentsOf: URL(filePath: path))) } catch {
            throw .io(path: path, reason: "can't be read: \(error.localizedDescription)")
        }
    }

    static func removeDurably(_ path: String) throws(DataDirectoryError) {
        guard access(path, F_OK) == 0 else { return }
        try mark(path, false)
        try synchronizeDirectory((path as NSString).deletingLastPathComponent)
    }

    /// Creates or removes an empty marker file.
    static func mark(_ path: String, _ isThere: Bool) throws(DataDirectoryError) {
        if isThere { return try writeDurably([], to: path, mode: 0o644) }
        guard unlink(path) == 0 || errno == ENOENT else {
            throw .io(path: path, reason: errorText())
        }
    }

    /// Writes a file atomically and durably, so that a crash never leaves a partial file.
    static func writeDurably(
        _ bytes: [UInt8],
        to path: String,
        mode: mode_t
    ) throws(DataDirectoryError) {
        let temporary = path + ".new"
        do throws(DataDirectoryError) {
            try write(bytes, to: temporary, mode: mode)
            guard rename(temporary, path) == 0 else { throw .io(path: path, reason: errorText()) }
        } catch {
            // Remove the partial file, because the disk may be full.
            unlink(temporary)
            throw error
        }
        try synchronizeDirectory((path as NSString).deletingLastPathComponent)
    }

    private static func write(
        _ bytes: [UInt8],
        to path: String,
        mode: mode_t
    ) throws(DataDirectoryError) {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode)
        guard descriptor >= 0 else { throw .io(path: path, reason: errorText()) }
        defer { close(descriptor) }
        var offset = 0
        while offset < bytes.count {
            let count = bytes.withUnsafeBytes {
                Glibc.write(descriptor, $0.baseAddress.map { $0 + offset }, bytes.count - offset)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .io(path: path, reason: errorText()) }
            offset += count
        }
        guard fsync(descriptor) == 0 else { throw .failedSync(path: path, reason: errorText()) }
    }

    private static func errorText() -> String { String(cString: strerror(errno)) }
}
