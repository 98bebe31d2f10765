import CaseDirectory
import Mail
import Primitives
import ShardRuntime
import Synchronization

/// Stores a copy of each reply in its mailbox's Sent folder, without the link's secret.
///
/// The case is the record of a reply, so the copies wait only in memory, and never delay or repeat
/// a delivery. A failure becomes the mailbox's problem.
final class SentCopies: Sendable {
    /// The copies of this long share one sign-in.
    private static let gatherTime = Duration.seconds(2)
    private static let retryTime = Duration.seconds(60)
    /// How long the copies may delay a node's stop.
    private static let stopTimeMax = Duration.seconds(5)
    /// The memory for waiting copies. The oldest are dropped first.
    private static let waitingBytesMax = 64 << 20
    private static let waitingMax = 1_000
    /// These servers file what they send by themselves.
    private static let filingServers = ["smtp.gmail.com", "smtp.office365.com"]

    private struct Copy {
        let address: String
        let mail: OutgoingMail

        var byteCount: Int {
            mail.files.reduce(mail.text.utf8.count + (mail.html?.utf8.count ?? 0)) {
                $0 + $1.content.count
            }
        }
    }

    private let accounts: MailAccounts
    private let log: RateLimitedLogger
    private let stopAt = Mutex<ContinuousClock.Instant?>(nil)
    private let waiting = Mutex<[Copy]>([])
    private let alarm = JobAlarm()

    init(accounts: MailAccounts, log: RateLimitedLogger) {
        (self.accounts, self.log) = (accounts, log)
    }

    /// True if the mailbox's server is known to file what it sends.
    static func isFiledByServer(of mailbox: MailboxRecord) -> Bool {
        let host = mailbox.smtp.split { $0 == "/" || $0 == ":" }.dropFirst().first ?? ""
        return mailbox.smtpUser.isEmpty && filingServers.contains(host.lowercased())
    }

    func add(_ mail: OutgoingMail, sentFrom mailbox: MailboxRecord) {
        guard !Self.isFiledByServer(of: mailbox) else { return }
        let dropped = waiting.withLock { copies in
            copies.append(Copy(address: mailbox.email, mail: mail))
            var (bytes, dropped) = (copies.reduce(0) { $0 + $1.byteCount }, 0)
            while bytes > Self.waitingBytesMax || copies.count > Self.waitingMax {
                bytes -= copies.removeFirst().byteCount
                dropped += 1
            }
            return dropped
        }
        alarm.ring()
        if dropped > 0 {
            log.notice("the queue for the Sent folder is full: dropped the oldest copy")
        }
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withTaskCancellationHandler {
            await keepStoring()
        } onCancel: {
            stopAt.withLock { $0 = .now + Self.stopTimeMax }
        }
    }

    private func keepStoring() async {
        var retryAt: [String: (at: ContinuousClock.Instant, signedInAt: Timestamp)] = [:]
        while await accounts.context.wait(for: alarm, after: Self.gatherTime) {
            for mailbox in mailboxesWithCopies() {
                alarm.ring()
                if let retry = retryAt[mailbox.email], retry.at > .now,
                    retry.signedInAt == mailbox.signedInAt
                {
                    continue
                }
                retryAt[mailbox.email] =
                    await store(in: mailbox) ? nil : (.now + Self.retryTime, mailbox.signedInAt)
            }
        }
    }

    /// Tries the waiting copies once more, before the node stops.
    func flush() async {
        for mailbox in mailboxesWithCopies() where mailbox.error.isEmpty {
            _ = await store(in: mailbox)
        }
    }

    /// Also drops the copies of mailboxes that were disconnected.
    private func mailboxesWithCopies() -> [MailboxRecord] {
        let mailboxes = accounts.context.system.machine.state.mailboxes
        return waiting.withLock { copies in
            copies.removeAll { copy in !mailboxes.contains { $0.email == copy.address } }
            return mailboxes.filter { mailbox in copies.contains { $0.address == mailbox.email } }
        }
    }

    /// Returns false if a copy could not be stored.
    private func store(in mailbox: MailboxRecord) async -> Bool {
        var problem = ""
        do {
            let connection = try await accounts.connect(to: mailbox) { [self] in
                stopAt.withLock { $0.map { $0 < .now } ?? false }
            }
            problem = try await blocking { [self] in try store(of: mailbox.email, connection) }
        } catch let error as MailServerError where error.isDenied {
            return false  // The reader reports a refused sign-in.
        } catch {
            problem = "\(error)"
        }
        let words = problem.isEmpty ? "" : "a reply was sent, but has no copy in Sent: \(problem)"
        if !words.isEmpty {
            log.notice(
                "failed to store a copy in the Sent folder",
                metadata: ["reason": "\(problem)"]
            )
        }
        await accounts.report(words, as: \.sentFolderProblem, of: mailbox.email, log)
        return problem.isEmpty
    }

    /// Returns the server's last refusal, or an empty string. Blocks the calling thread.
    private func store(of address: String, _ connection: IMAPConnection) throws -> String {
        let found = try connection.folders(for: .sent).first
        let folder = found ?? .own("Sent")
        if found == nil { try connection.create(folder) }
        try connection.select(folder)
        var problem = ""
        for mail in waiting.withLock({ $0.filter { $0.address == address }.map(\.mail) }) {
            do {
                // The server may have filed the email itself, or stored an earlier attempt.
                let id = mail.messageID.prefix { $0 != "@" }
                if try connection.search("HEADER Message-ID \"\(id)\"").isEmpty {
                    try connection.append(mail.withoutLinkSecrets().bytes, to: folder)
                }
            } catch let refusal as IMAPConnection.Refusal {
                // Asking again would upload the email again, for the same answer.
                problem = refusal.description
            }
            waiting.withLock { $0.removeAll { $0.mail.messageID == mail.messageID } }
        }
        return problem
    }
}
