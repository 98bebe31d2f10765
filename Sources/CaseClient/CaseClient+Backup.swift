import CaseProtocol

/// A backup's target, credentials and options.
public typealias NewBackup = PBCreateBackupRequest
/// A backup's extent, problems and last drill. Times are milliseconds since 1970.
public typealias BackupStatus = PBBackupStatus
/// The mails and timers that a restored cluster holds back.
public typealias ClusterOpening = PBOpenResponse

// All of these need an admin's token, and are safe to repeat.
extension CaseClient {
    /// Has the cluster back itself up from now on. The backup is usable once `backupStatus` shows
    /// all groups as copied.
    /// - Throws: `invalidArgument` if the target can't be written, or belongs to another cluster.
    public func createBackup(
        _ backup: NewBackup,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.create, backup, options.slow).value
    }

    /// Returns the state of the backup. `hasTarget` is false if there is none.
    public func backupStatus(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await read(BackupsMethods.status, .init(), options)
    }

    /// Requests a drill. `backupStatus` shows its result once `isDrilling` is false.
    /// - Throws: `notFound` if there is no backup.
    public func verifyBackup(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.verify, .init(), options).value
    }

    /// Stops the backup. Its target keeps everything that was written.
    public func stopBackup(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> BackupStatus {
        try await call(BackupsMethods.stop, .init(), options).value
    }

    /// Lets a restored cluster read mailboxes, fire timers and send mail. `sendWaiting` includes the
    /// mails that the former cluster may have sent already. `dryRun` only reports.
    public func openCluster(
        dryRun: Bool = false,
        sendWaiting: Bool = false,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> ClusterOpening {
        try await call(
            BackupsMethods.open,
            .with { ($0.dryRun, $0.sendWaiting) = (dryRun, sendWaiting) },
            options
        ).value
    }
}

extension PBBackupStatus {
    /// True from the request for a drill until its result.
    public var isDrilling: Bool {
        drillRequestedAt > drill.startedAt || drill.startedAt > 0 && drill.finishedAt == 0
    }
}
