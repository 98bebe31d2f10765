import Primitives

/// Replaces a store's file with a received snapshot, so that a crash at any point leaves either the
/// old store or the new one.
///
/// After a restart, `recover` runs before the store is opened. The steps are:
///
/// 1. `begin` returns a path, and the caller writes the received bytes there. After a crash,
///    `recover` removes the file.
/// 2. `prepare` checks and syncs the file, renames it to include its index and term, and syncs the
///    directory. After a crash, `recover` removes the file and keeps the old store, because the log
///    does not refer to the snapshot yet.
/// 3. The caller durably records the snapshot in the log. The old store is now unusable, because
///    earlier log entries may be deleted. After a crash, `recover` continues with step 4.
/// 4. With the store closed, `swap` removes the old WAL and syncs the directory. It then renames
///    the new file over the old one and syncs the directory again. After a crash, `recover` repeats
///    this step if the prepared file still exists.
///
/// The old WAL must be durably removed first. A WAL does not identify its database, so SQLite would
/// replay it into the new file.
package struct SnapshotInstaller: Sendable {
    /// The store whose file is replaced.
    package let location: StoreLocation
    /// The kind of store that the snapshot must contain.
    package let kind: StoreKind
    private let files: any StoreFiles

    package init(location: StoreLocation, kind: StoreKind, files: any StoreFiles = SystemFiles()) {
        self.location = location
        self.kind = kind
        self.files = files
    }

    private var incoming: StoreLocation { location.named("\(location.name).incoming") }
    private var preparedPrefix: String { "\(location.name).snapshot-" }
    private var outgoingPrefix: String { "\(location.name).outgoing-" }

    private func prepared(_ info: SnapshotInfo) -> StoreLocation {
        location.named("\(preparedPrefix)\(info.index)-\(info.term)")
    }

    /// Removes leftovers of an earlier attempt and returns the path for the received bytes.
    package func begin() throws(StoreError) -> String {
        try removeWithSidecars(incoming.path)
        return incoming.path
    }

    /// Checks the received file and makes it durable under a name that contains its index and term.
    ///
    /// Deletes the snapshot instead if it is not newer than `applied`, the store's applied index.
    /// It could be a second copy of the snapshot that the log records as installed. After a crash,
    /// `recover` would install that copy and overwrite newer data.
    /// - Returns: the snapshot's metadata, including its membership, or nil if the snapshot was
    ///   deleted as outdated.
    /// - Throws: `.foreignFile`, `.wrongShard`, `.otherFormat` or `.corrupt`, after which the
    ///   caller should request the snapshot again. After an I/O error, stop the node.
    @discardableResult
    package func prepare(
        _ expected: SnapshotInfo,
        over applied: LogIndex
    ) throws(StoreError) -> SnapshotInfo? {
        guard expected.index > applied else {
            try abandon()
            return nil
        }
        #if CASECLUSTER_FAULTS
        let skipsSync = DeliberateFault.preparesSnapshotWithoutSync.isOn
        #else
        let skipsSync = false
        #endif
        if !skipsSync { try files.syncFile(incoming.path) }
        let found = try kind.inspect(incoming)
        guard found.index == expected.index, found.term == expected.term else {
            throw .corrupt(detail: "a snapshot holds entry \(found.index), not \(expected.index)")
        }
        try files.rename(incoming.path, to: prepared(expected).path)
        try files.syncDirectory(location.directory)
        return found
    }

    /// Deletes a snapshot file that `prepare` accepted but that will not be installed. Never call
    /// this once the snapshot is recorded in the log.
    package func discard(_ info: SnapshotInfo) throws(StoreError) {
        try removeWithSidecars(prepared(info).path)
    }

    /// Removes a received file that has not been prepared.
    package func abandon() throws(StoreError) { try removeWithSidecars(incoming.path) }

    /// Returns the location for this process's outgoing snapshot with the given number, and removes
    /// any old file there.
    package func outgoing(_ number: UInt64) throws(StoreError) -> StoreLocation {
        let copy = location.named("\(outgoingPrefix)\(number)")
        try removeWithSidecars(copy.path)
        return copy
    }

    /// Removes an outgoing snapshot file.
    package func removeOutgoing(_ copy: StoreLocation) throws(StoreError) {
        precondition(copy.name.hasPrefix(outgoingPrefix), "only copies made for others")
        try removeWithSidecars(copy.path)
    }

    /// Removes the store and all its related files. The store must be closed, and its group must
    /// already be removed from the log.
    package func removeStore() throws(StoreError) {
        for name in try files.names(in: location.directory)
        where name.hasPrefix("\(location.name).") {
            try files.remove("\(location.directory)/\(name)")
        }
        try files.syncDirectory(location.directory)
    }

    /// Replaces the store's file with the prepared file. The store must be closed, and the snapshot
    /// must be durably recorded in the log.
    package func swap(_ info: SnapshotInfo) throws(StoreError) {
        #if CASECLUSTER_FAULTS
        let keepsLog = DeliberateFault.leavesOldWriteAheadLog.isOn
        #else
        let keepsLog = false
        #endif
        if !keepsLog { try files.remove(location.walPath) }
        try files.remove(location.sharedMemoryPath)
        try files.remove(location.path + "-journal")
        try files.syncDirectory(location.directory)
        try files.rename(prepared(info).path, to: location.path)
        try files.syncDirectory(location.directory)
    }

    /// Completes or rolls back an installation that a crash interrupted. Call this before opening
    /// the store.
    ///
    /// `named` is the group's newest snapshot recorded in the log, if any. Returns true if this
    /// call replaced the store's file.
    package func recover(named: SnapshotInfo?) throws(StoreError) -> Bool {
        let wanted = named.map { "\(prepared($0).name).sqlite" }
        var isPrepared = false
        for name in try files.names(in: location.directory) {
            if name == wanted {
                isPrepared = true
            } else if name.hasPrefix(preparedPrefix) || name.hasPrefix("\(incoming.name).")
                || name.hasPrefix(outgoingPrefix)
            {
                try files.remove("\(location.directory)/\(name)")
            }
        }
        guard isPrepared, let named else { return false }
        try swap(named)
        return true
    }

    private func removeWithSidecars(_ path: String) throws(StoreError) {
        for suffix in ["", "-journal", "-wal", "-shm"] { try files.remove(path + suffix) }
    }
}
