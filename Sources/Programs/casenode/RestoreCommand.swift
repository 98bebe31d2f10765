import ArgumentParser
import CaseAPI
import CaseBackup
import CaseDirectory
import CaseServer
import CaseServices
import Foundation
import Primitives
import Synchronization

enum OutputFormat: String, CaseIterable, ExpressibleByArgument { case text, json }

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Makes this node a member of a new cluster, with the data of a backup.",
        discussion: """
            Give it --data-directory and the other options, environment or --config with which the \
            node will run. Run it on one node: empty nodes with --peers then join it. The new \
            cluster reads no mailbox, fires no timer and sends no email until "casectl cluster \
            open". The backup is only read.

            The rescue file names the backup, and has its keys. Arguments, and AWS_ACCESS_KEY_ID, \
            AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, go before it.

            EXAMPLES
              casenode restore --rescue-file rescue.json
              casenode restore s3://backups/cases --at 2026-03-01T09:30:00Z --key-file backup.key
              casenode restore /mnt/backup --at 1d --read-only

            Exit codes: 0 done; 65 the backup can't be read, or does not reach that time; 78 the \
            options or the data directory can't be used.
            """
    )

    /// The client port for serving a backup read-only. It differs from the usual port, so that a
    /// live node can run on the same machine.
    private static let readOnlyPort = 7600

    @Argument(help: "s3://BUCKET/FOLDER, or a directory. Default: the rescue file's.") var target:
        String?
    @Option(help: "A copy of a node's rescue.json.") var rescueFile: String?
    @Option(
        help:
            "Restore all changes before this time: 2026-03-01T09:30:00Z, with the time zone, or an age such as 2h. Default: the latest time in the backup."
    ) var at: String?
    @Option(help: "The key with which the backup was encrypted.") var keyFile: String?
    @Option(
        help:
            "A former node's secret.keys. Without it or the rescue file, mailboxes must be signed in again."
    )
    var secretKeys: String?
    @Option(help: "The S3 server's URL. Default: AWS_ENDPOINT_URL, else Amazon's.") var endpoint:
        String?
    @Option(help: "The S3 region. Default: AWS_REGION, else us-east-1.") var region: String?
    @Flag(help: "Move the data that the directory already holds into its folder replaced-N.")
    var replace = false
    @Flag(
        help:
            "Serve the backup for looking things up, until you press Ctrl-C. Uses port \(readOnlyPort) and a temporary directory unless flags name others, and ignores the node's environment and file."
    ) var readOnly = false
    @Flag(
        help:
            "Repeat only the erasures in the backup's folder erased. This undoes those whose lists you have moved away."
    )
    var onlyListedErasures = false
    @Flag(
        help:
            "Give each case its customer of the restored time. Use it if later changes of customers were the mistake; otherwise such a case is left with none."
    )
    var undoCustomerChanges = false
    @Flag(help: "Start empty shards for those whose copies in the backup are damaged.")
    var acceptMissingShards = false
    @Option(help: "json prints the report as one object.") var output = OutputFormat.text
    @OptionGroup(visibility: .hidden) var options: NodeFlags

    func validate() throws {
        guard target != nil || rescueFile != nil else {
            throw ValidationError("name the backup, or give --rescue-file")
        }
        if readOnly, replace || options.peers != nil {
            throw ValidationError("--read-only makes a single node in an empty directory")
        }
    }

    func run() async throws {
        try await reportingErrors {
            guard readOnly else { return try restore(ConfigurationLoader.load(options)) }
            let temporary =
                "\(ProcessInfo.processInfo.environment["TMPDIR"] ?? "/var/tmp")/casenode-\(UUID())"
            let values = options.values.merging([
                "data-directory": temporary, "listen-port": "\(Self.readOnlyPort)",
            ]) { given, _ in given }
            let configuration = try NodeConfiguration(sources: [("flag", { values[$0.name] })])
            do { try Self.removing(temporary) { try restore(configuration) } } catch {
                try Scratch.remove(temporary)
                throw error
            }
            let code = await CaseNodeCommand.serve(
                configuration,
                readerToken: "\(configuration.dataDirectory)/\(Restore.readerToken)"
            )
            try Scratch.remove(temporary)
            if code != 0 { throw ExitCode(code) }
        }
    }

    /// Runs `body`. If a signal ends the process meanwhile, deletes the directory at `path`, so
    /// that no decrypted cases are left on disk.
    private static func removing(_ path: String, onSignalDuring body: () throws -> Void) throws {
        let sources = [SIGINT, SIGTERM, SIGHUP].map { number in
            let source = DispatchSource.makeSignalSource(signal: number)
            source.setEventHandler {
                // Replace this process with a shell that removes the directory. That also stops the
                // restore, which would otherwise keep creating files there.
                let words =
                    ["sh", "-c", "rm -rf \"$0\"; exit \(128 + number)", path].map {
                        (word: String) in strdup(word)
                    } + [nil]
                execv("/bin/sh", words)
                _exit(128 + number)
            }
            source.activate()
            return source
        }
        defer { for source in sources { source.cancel() } }
        try body()
    }

    private func restore(_ configuration: NodeConfiguration) throws {
        let time = try time()
        // Fail on a mistyped target or key before the data directory is touched.
        let rescue = try rescue()
        let backup = try backup(rescue.backup)
        _ = try Repository(backup).manifest()
        let report = try Restore(configuration, needsData: false, progress: showProgress).run(
            from: Repository(backup, retriesLonger: true),
            at: time,
            rescue: rescue,
            secretKeys: secretKeys,
            replaces: replace,
            trustsLists: onlyListedErasures,
            isReadOnly: readOnly,
            acceptsMissingShards: acceptMissingShards,
            keepsCustomers: undoCustomerChanges
        )
        var lines = ["Restored \(report.cases) cases as they were at \(report.restoredTo)."]
        lines += report.shards.filter { $0.lastEntryAt == nil }.map {
            "Shard \($0.shard) is LOST with all its cases."
        }
        lines += report.damage.map { "Damage: \($0)." }
        lines += report.lostAttachments.map {
            "Case \($0) has LOST an attachment, and has a note that names it."
        }
        if report.removedAgain > 0 {
            lines.append("Customers who were removed later stay removed: \(report.removedAgain).")
        }
        if report.erasedAgain > 0 {
            lines.append("Cases that were erased later stay erased: \(report.erasedAgain).")
        }
        if !report.removedStaff.isEmpty {
            let names = report.removedStaff.joined(separator: ", ")
            lines.append(
                "Accounts that later were removed, or got a role or teams in place of those of that time, are removed: \(names). To bring one back as it was then: casectl agent restore NAME"
            )
        }
        if !report.limitedStaff.isEmpty {
            let names = report.limitedStaff.joined(separator: ", ")
            lines.append(
                "Staff who later lost a role, a team, the admin permission, their address or their single sign-on link don't get it back: \(names)."
            )
        }
        if !report.limitedCustomers.isEmpty {
            lines.append(
                "Customers whose account later lost an address or a number don't get it back: \(RestoreReport.some(report.limitedCustomers))."
            )
        }
        if !report.endedChats.isEmpty {
            lines.append("Chats that ended later stay ended: \(report.endedChats.count).")
        }
        if !readOnly { lines += ["Missing: all changes since then."] + report.advice }
        try report.show(lines, as: output)
    }

    private func rescue() throws -> RescueFile {
        guard let rescueFile else { return RescueFile() }
        do {
            let file = try RescueFile(
                RescueFile.contents(rescueFile == "-" ? "/dev/stdin" : rescueFile)
            )
            _ = try file.certificateAuthority()
            guard file.backup != nil || target != nil else {
                throw BackupError(
                    "names no backup, because it was copied before casectl backup create: name the backup too"
                )
            }
            return file
        } catch {
            throw ConfigurationError(option: "rescue-file", reason: "\(rescueFile): \(error)")
        }
    }

    private func backup(_ saved: RescueFile.Backup?) throws -> RescueFile.Backup {
        let environment = ProcessInfo.processInfo.environment
        var backup =
            saved
            ?? RescueFile.Backup(
                StorageTarget(
                    endpoint: environment["AWS_ENDPOINT_URL"] ?? "",
                    region: environment["AWS_REGION"] ?? ""
                ),
                secret: "",
                sessionToken: "",
                key: ""
            )
        if let keyFile {
            guard let bytes = FileManager.default.contents(atPath: keyFile) else {
                throw ConfigurationError(option: "key-file", reason: "\(keyFile) can't be read")
            }
            backup.key = String(decoding: bytes, as: UTF8.self).trimmingCharacters(
                in: .whitespacesAndNewlines
            )
        }
        if let target {
            backup.location =
                target.contains("://") ? target : URL(filePath: target).standardizedFileURL.path
        }
        (backup.endpoint, backup.region) = (endpoint ?? backup.endpoint, region ?? backup.region)
        // Without an access key, the repository uses the environment's.
        if environment["AWS_ACCESS_KEY_ID"]?.isEmpty == false { backup.accessKey = "" }
        return backup
    }

    private func time() throws -> Timestamp? {
        guard let at else { return nil }
        func stamp(_ date: Date) -> Timestamp {
            Timestamp(rawValue: Int64((date.timeIntervalSince1970 * 1_000).rounded()))
        }
        if let age = TimeSpan(at) { return stamp(.now) - age }
        // The parser would turn February 30 into March 2, so check the day on its own.
        let day = Date.ISO8601FormatStyle().year().month().day()
        guard
            let date = try? Date.ISO8601FormatStyle(includingFractionalSeconds: at.contains("."))
                .parse(at),
            let named = try? day.parse(String(at.prefix(10))), at.hasPrefix(day.format(named))
        else {
            throw ConfigurationError(
                option: "at",
                reason:
                    "'\(at)' is not a time: write 2026-03-01T09:30:00Z, with the time zone, or an age such as 2h"
            )
        }
        return stamp(date)
    }
}

struct RecoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract:
            "Makes a new cluster of this stopped node alone, if the other nodes are lost for good.",
        discussion: """
            Reads the node's options, environment and configuration file to find its data \
            directory (--data-directory). Run it on one node only: the former members can never rejoin with their \
            data. It needs as much free space as the data takes, and keeps the old data in the \
            folder replaced-N. The new cluster reads no mailbox, fires no timer and sends no email \
            until "casectl cluster open".

            Exit codes: 0 done; 65 the data is damaged or incomplete; 78 the node is running, or \
            the directory is not a node's data directory.
            """
    )

    @Flag(
        help:
            "Keep the staff's tokens and sessions. Use it if this node was up to date, since it may have missed a revocation otherwise."
    ) var keepTokens = false
    @Flag(help: "Start empty shards for those that this node has no replica of.")
    var acceptMissingShards = false
    @Option(help: "json prints the report as one object.") var output = OutputFormat.text
    @OptionGroup(visibility: .hidden) var options: NodeFlags

    func run() async throws {
        try await reportingErrors {
            let report = try Restore(
                ConfigurationLoader.load(options),
                needsData: true,
                progress: showProgress
            ).recover(keepsTokens: keepTokens, acceptsMissingShards: acceptMissingShards)
            let shards = report.shards.map { shard in
                "  shard \(shard.shard): "
                    + (shard.lastEntryAt.map { "\(shard.cases) cases, last entry at \($0)" }
                        ?? "LOST with all its cases")
            }
            try report.show(
                ["Recovered \(report.cases) cases."] + shards + [
                    "May be missing: changes after a shard's last entry, at the earliest from \(report.restoredTo).",
                    "An idle shard gets an entry every minute, so an older time means that this node was behind.",
                ] + report.advice,
                as: output
            )
        }
    }
}

extension RestoreReport {
    fileprivate var cases: UInt64 { shards.reduce(0) { $0 + $1.cases } }

    /// The most names of one kind in the text. The JSON has all.
    private static let namesMax = 20

    fileprivate static func some(_ names: [String]) -> String {
        let more = names.count > namesMax ? " and \(names.count - namesMax) more" : ""
        return names.prefix(namesMax).joined(separator: ", ") + more
    }

    private var undoneNames: String {
        undoneChanges.sorted { $0.key < $1.key }.map { kind, names in
            "\(kind.replacing("_", with: " ")) \(Self.some(names))"
        }.joined(separator: "; ")
    }

    fileprivate var advice: [String] {
        let steps = [
            "This node is the whole new cluster. Don't repeat the command on other nodes: start them with empty data directories and --peers, and they join it.",
            "Start the node. It writes a new admin token to \(adminToken).",
            tokensEnded ? "Give staff and programs new tokens: their old ones have ended." : nil,
            mailboxesToSignIn.isEmpty
                ? nil
                : "Sign in again to \(mailboxesToSignIn.joined(separator: ", ")): the key of the old sign-in (secret.keys) is not here.",
            pausedWebhooks.isEmpty
                ? nil
                : "Check the webhooks \(pausedWebhooks.joined(separator: ", ")): they are paused, because they or their users were removed or changed later.",
            casesWithoutCustomer.isEmpty
                ? nil
                : "Cases that later got another customer have none now. Read their notes, and set one: \(Self.some(casesWithoutCustomer.map { "#\($0)" })). If those changes were the mistake, restore again with --replace --undo-customer-changes.",
            undoneChanges.isEmpty
                ? nil
                : "Repeat the later changes that you still want, since they are undone: \(undoneNames).",
            "Make sure that the former cluster is stopped, then run: casectl cluster open",
            "Start a backup in a new folder with casectl backup create TARGET, and then keep a copy of the new rescue.json.",
            replacedData
                ? "Delete the former data when you no longer need it: it is in the data directory's newest folder replaced-*."
                : nil,
        ].compactMap { $0 }
        return [
            "Emails in connected mailboxes are read again. Piped emails, chats, calls and work at the desk are not.",
            "", "Next:",
        ] + zip(1..., steps).map { "  \($0). \($1)" }
    }

    fileprivate func show(_ lines: [String], as format: OutputFormat) throws {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let bytes =
            format == .json ? try encoder.encode(self) : Data(lines.joined(separator: "\n").utf8)
        try FileHandle.standardOutput.write(contentsOf: bytes + Data("\n".utf8))
    }
}

private let lastProgress = Mutex(ContinuousClock.now)

/// Prints at most one line a second.
@Sendable private func showProgress(_ line: String) {
    lastProgress.withLock { last in
        guard last + .seconds(1) <= .now else { return }
        last = .now
        CaseNodeCommand.complain(line)
    }
}
