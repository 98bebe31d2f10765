import ArgumentParser
import CaseAPI
import CaseClient

struct OpenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "open",
        abstract: "Let a restored or recovered cluster read mailboxes, fire timers and send email.",
        discussion: """
            It first says what would leave, and at a terminal asks before it goes on. The former \
            cluster must be stopped, or both would answer your customers.
            """
    )

    /// The maximum number of unsent emails to list.
    private static let mailsShownMax: UInt32 = 20

    @Flag(help: "Only say what would happen.") var dryRun = false
    @Flag(
        help:
            "Send the emails that were waiting at the restored time, although they may have arrived already."
    ) var sendWaiting = false
    @OptionGroup var global: GlobalOptions

    func run() async throws {
        try await Session.run(global) { session in
            let before = try await session.client.backups.openCluster(dryRun: true)
            if before.stage == .closed, session.format == .table {
                try await explain(before, session)
            }
            var now = before
            if !dryRun {
                if before.stage == .closed { try Terminal.confirm("Open the cluster?") }
                now = try await session.client.backups.openCluster(sendWaiting: sendWaiting)
                if now.stage == .opening { Terminal.note(now.stage.advice) }
                while now.stage == .opening {
                    try await Task.sleep(for: Session.pollInterval)
                    now = try await session.client.backups.openCluster(dryRun: true)
                }
            }
            if !dryRun, before.stage == .closed,
                try await session.client.backups.status().target == nil
            {
                Terminal.note(
                    "This cluster has no backup yet. Start one in a new folder with casectl backup create TARGET, and then keep a copy of the new rescue.json"
                )
            }
            let unread = now.mailboxes.map {
                "\($0) can't be read: see casectl mailbox list. Its lost email follows once it can\n"
            }
            try session.show(
                [
                    "stage": now.stage.name, "restored_to": Times.json(before.restoredToMs),
                    "waiting_emails": before.waitingEmails, "new_emails": before.newEmails,
                    "held_timers": before.heldTimers, "mailboxes_to_read": now.mailboxes,
                ],
                "the cluster is \(now.stage.name)\n"
                    + (now.stage == nil ? unread.joined() : "")
            )
        }
    }

    private func explain(_ held: OpenResponse, _ session: Session) async throws {
        let mailboxes = held.mailboxes.isEmpty ? "none" : held.mailboxes.joined(separator: ", ")
        let waiting =
            sendWaiting
            ? "They leave, under their old Message-IDs."
            : "They do NOT leave, and their cases go back to their assignees. --send-waiting sends them."
        let storage = try await session.client.storage.status()
        let bucket = storage.target.map {
            """
              5. Erased files are deleted from \($0.location). Objects that wait for this: \(storage.deletionsWaiting).
                 The former cluster must be gone, because it uses the same objects.

            """
        }
        try Terminal.write(
            printable(
                """
                Changes since \(Times.text(held.restoredToMs)) may be missing. Opening does this, in order:
                  1. Mailboxes to read again, without acknowledgements: \(mailboxes).
                  2. Timers run. Overdue closings, reminders and erasures, which wait one more day: \(held.heldTimers).
                  3. Emails written since the restore, which leave: \(held.newEmails).
                     Emails that were waiting before, and may have arrived: \(held.waitingEmails).\(held.waitingEmails > 0 ? "\n     \(waiting)" : "")
                  4. Webhooks that are not paused send their events: see casectl webhook list.
                \(bucket ?? "")
                """,
                keepLines: true
            )
        )
        let mails = try await session.client.cases.listOutbox(pageSize: Self.mailsShownMax)
        guard mails.count > 0 else { return }
        try session.show(mails.emails, columns: ["case_id", "entry", "since", "attempts", "error"])
        if mails.count > mails.emails.count {
            try Terminal.write("casectl email list shows more\n")
        }
    }
}

extension RestoreStage? {
    var name: String { self?.label ?? "open" }

    var advice: String {
        switch self {
        case .closed: "no email comes or leaves, and no timer fires, until: casectl cluster open"
        case .opening: "mailboxes are being read again; timers and outgoing email follow"
        case .readOnly: "this is a read-only copy of a backup"
        default: ""
        }
    }
}
