import ArgumentParser
import CaseClient
import FoundationEssentials
import Primitives

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Back the cluster up continuously, and check the backup.",
        discussion: """
            The nodes write to the target themselves, every few seconds, so that "casenode restore" \
            can reach any second. Needs an admin's token.

            EXAMPLES
              export AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=...
              casectl backup create s3://backups/cases
              casectl backup create /mnt/backup --encrypt
              casectl backup verify --rescue-file rescue.json
            """,
        subcommands: [Create.self, Status.self, Verify.self, Stop.self]
    )

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Start the backup, and wait for its first copies.",
            discussion:
                "Run it again to change options or credentials; only new data is copied. Interrupting the command does not stop the backup. \(S3Options.credentialsHelp)"
        )

        @Argument(
            help: "s3://BUCKET/FOLDER, or an empty directory that all nodes see under this path."
        ) var target: String
        @Option(
            help:
                "Encrypt with the key in this file, which is created if it is missing."
        ) var keyFile: String?
        @Flag(
            inversion: .prefixedNo,
            help:
                "Encrypt with a key that the cluster makes. Default: as before; a new backup if it is in S3."
        )
        var encrypt: Bool?
        @Option(help: "How far back a restore can reach, such as 90d. Default: as before, or 30d.")
        var keep: String?
        @OptionGroup var s3: S3Options
        @OptionGroup var global: GlobalOptions

        func validate() throws {
            if let keep, TimeSpan(keep)?.milliseconds ?? 0 == 0 {
                throw ValidationError("--keep: '\(keep)' is not a time: write 30d")
            }
        }

        func run() async throws {
            try await Session.run(global) { session in
                let request = try await request(after: session.client.backups.status().target)
                let status = try await session.follow(session.client.backups.create(request)) {
                    $0.groupsCopied < $0.groups && $0.problems.isEmpty
                        ? "\($0.groupsCopied) of \($0.groups) groups are copied" : nil
                }
                try session.show(status.json, status.text)
                guard status.problems.isEmpty else {
                    throw Failure(.badInput, "the backup is not complete; the nodes keep trying")
                }
                if !status.encrypted {
                    Terminal.note(
                        "Warning: the backup is not encrypted, so anyone who can read it can read all cases. Use --encrypt, with a new folder."
                    )
                }
                Terminal.note(
                    """
                    The backup goes on by itself. Now copy rescue.json from a node's data directory to a safe place, apart from \
                    cluster and backup\(status.encrypted && keyFile == nil ? ": without it the backup can't be restored" : "").
                    Prove your copy with: casectl backup verify --rescue-file FILE
                    """
                )
            }
        }

        private func request(after present: StorageTarget?) throws -> CreateBackupRequest {
            var backup = CreateBackupRequest()
            backup.encrypt = encrypt
            backup.keepMs = keep.flatMap { TimeSpan($0) }?.milliseconds ?? 0
            if target.contains("://") {
                (backup.target, backup.secret, backup.sessionToken) =
                    s3.access(to: target, after: present)
            } else {
                backup.target.location = Files.absolute(target)
            }
            guard let keyFile else { return backup }
            if keyFile != "-", !Files.exists(keyFile) {
                let key = (0..<SealedBytes.keyBytes).map { _ in UInt8.random(in: .min ... .max) }
                try Files.create(keyFile, with: Hex.encode(key) + "\n")
                Terminal.note(
                    "A new key is in \(keyFile)."
                )
            }
            backup.key = try Files.secret(in: keyFile)
            guard !backup.key.isEmpty else { throw Failure(.badInput, "\(keyFile): holds no key") }
            return backup
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the times that can be restored, problems, and the last drill."
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global) { session in
                let status = try await session.client.backups.status()
                try session.show(status.json, status.text)
            }
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Run a drill: restore the backup on the coordinator's disk, and verify every case and file.",
            discussion:
                "The drill reads the whole backup, names each damaged or missing object, and repairs it from its spare. It also runs by itself once a week. The command exits with 65 if the drill finds anything."
        )

        private static let rescueBytesMax = 64 << 10

        @Option(
            help:
                "Your copy of a node's rescue.json, or -. Fails unless it has all that a restore needs."
        )
        var rescueFile: String?
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global) { session in
                if let rescueFile {
                    let content = try Files.read(rescueFile, bytesMax: Self.rescueBytesMax)
                    do {
                        try await session.client.backups.checkRescueFile(
                            String(decoding: content, as: UTF8.self)
                        )
                    } catch let error as CaseClientError where error.field == "content" {
                        let reason = error.message(without: "content")
                        throw Failure(.badInput, "--rescue-file: \(reason)")
                    }
                    Terminal.note("The rescue file is complete and up to date.")
                } else {
                    Terminal.note(
                        "This does not check your copy of the rescue file: --rescue-file does."
                    )
                }
                let status = try await session.follow(session.client.backups.verify()) {
                    $0.drillRunning ? $0.drillText : nil
                }
                try session.show(status.json, status.text)
                guard status.drill.error.isEmpty, status.verifiedAtMs > 0 else {
                    throw Failure(
                        .badInput,
                        status.drill.foundDamage
                            ? "the backup is damaged: run casectl backup create again, which copies everything anew, and then verify again"
                            : "the drill failed"
                    )
                }
            }
        }
    }

    struct Stop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Stop the backup. The target keeps its data, and nothing in it expires any more."
        )

        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global) { session in
                try Terminal.confirm("Changes from now on will not be backed up.")
                let status = try await session.client.backups.stop()
                try session.show(status.json, "the backup is stopped\n")
            }
        }
    }
}

extension Session {
    /// The interval for polling the progress of a long-running backup operation.
    static let pollInterval = Duration.milliseconds(250)

    /// Polls the backup's status and prints the line that `progress` returns whenever it changes.
    /// Stops when `progress` returns nil.
    fileprivate func follow(
        _ first: BackupStatus,
        progress: (BackupStatus) -> String?
    ) async throws -> BackupStatus {
        var (status, shown) = (first, "")
        while let line = progress(status) {
            if line != shown { Terminal.note(line) }
            shown = line
            try await Task.sleep(for: Self.pollInterval)
            status = try await client.backups.status()
        }
        guard status.target != nil else {
            throw Failure(.conflict, "the backup was stopped meanwhile")
        }
        return status
    }
}

extension BackupStatus {
    fileprivate var drillText: String {
        if drillRequestedAtMs > drill.startedAt.rawValue { return "waiting for the coordinator" }
        if drillRunning { return "\(drill.shards) of \(groups - 1) shards are verified" }
        if drill.finishedAt == .zero { return "none yet: run casectl backup verify" }
        return drill.error.isEmpty
            ? "passed at \(Times.text(drill.finishedAt.rawValue)): \(drill.cases == 1 ? "1 case" : "\(drill.cases) cases") restored, every audit chain intact\(drill.objects > 0 ? ", \(drill.objects) objects read from the object storage" : "")"
            : "FAILED at \(Times.text(drill.finishedAt.rawValue)): \(drill.error)"
    }

    fileprivate var text: String {
        guard let target else { return "there is no backup: run casectl backup create TARGET\n" }
        var lines = FieldLines()
        lines.add(
            "target",
            "\(target.location), \(encrypted ? "encrypted" : "not encrypted"), kept for \(TimeSpan(milliseconds: keepMs))"
        )
        // These times are in UTC, so that they can be pasted into casenode restore.
        lines.add(
            "restorable",
            restorableUntilMs == 0
                ? "not known yet"
                : "\(Times.utc(restorableFromMs)) to \(Times.utc(restorableUntilMs))"
        )
        if restorableUntilMs > 0 { lines.add("age", Times.length(UInt64(max(0, ageMs)))) }
        if gapUntilMs > 0 {
            lines.add("GAP", "\(Times.utc(gapFromMs)) to \(Times.utc(gapUntilMs))")
        }
        if damagedBeforeMs > 0 {
            lines.add("DAMAGED", "some times before \(Times.utc(damagedBeforeMs))")
        }
        for file in lostAttachments { lines.add("NOT SAVED", file) }
        lines.add("drill", drillText)
        if !drill.completed.isEmpty { lines.add("added by it", drill.completed) }
        if verifiedAtMs != drill.finishedAt.rawValue {
            lines.add("last passed", Times.text(verifiedAtMs))
        }
        for problem in problems {
            lines.add("PROBLEM", "node \(problem.nodeID): \(problem.reason)")
        }
        return lines.text
    }
}
