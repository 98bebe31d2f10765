import CaseAPI

// Backup calls. They all need an admin's token and are safe to repeat.
extension CaseClient {
    /// Starts a continuous backup of the cluster. The backup is usable once `backupStatus` shows
    /// that all Raft groups have been copied.
    /// - Throws: `invalidArgument` if the target can't be written, or belongs to another cluster.
    public func createBackup(
        _ backup: CreateBackupRequest,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.create, backup, options.slow).value
    }

    /// Returns the status of the backup. Its `hasTarget` is false if no backup is configured.
    public func backupStatus(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await read(BackupsMethods.status, .init(), options)
    }

    /// Requests a drill, which is a test restore of the backup. `backupStatus` shows the result
    /// once `isDrilling` is false.
    /// - Throws: `notFound` if there is no backup.
    public func verifyBackup(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.verify, .init(), options).value
    }

    /// Stops backing up the cluster. Data that is already in the backup is not deleted.
    public func stopBackup(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.stop, .init(), options).value
    }

    /// Lets a cluster that was restored from a backup resume reading mailboxes, firing timers and
    /// sending mail.
    ///
    /// With `sendWaiting`, it also sends queued mails that the original cluster may have sent
    /// already. With `dryRun`, the call only reports what would happen.
    public func openCluster(
        dryRun: Bool = false,
        sendWaiting: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> OpenResponse {
        try await call(
            BackupsMethods.open,
            .with { ($0.dryRun, $0.sendWaiting) = (dryRun, sendWaiting) },
            options
        ).value
    }
}

extension BackupStatus {
    /// True if a drill (a test restore of the backup) has been requested or is running.
    public var isDrilling: Bool {
        drillRequestedAt > drill.startedAt.rawValue
            || drill.startedAt > .zero && drill.finishedAt == .zero
    }
}
