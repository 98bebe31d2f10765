import CaseDelivery
import CaseModel
import CaseProtocol
import ClusterPrimitives
import CoordinatorCore
import Foundation
import ShardRuntime
import Synchronization

/// Reads all mailboxes while this node is the coordinator.
///
/// A mail is moved out of the inbox only after its case is committed. After a crash, or if two
/// nodes read the same inbox, a mail can be submitted twice. Intake detects such duplicates.
final class MailboxReaders: Sendable {
    static let casesFolder = "Cases"
    static let refusedFolder = "Refused"
    /// The longest time between two reads, and between two attempts to connect.
    private static let interval = Duration.seconds(20)
    /// How often the directory is checked for new mailboxes and keys.
    private static let checkInterval = Duration.milliseconds(500)
    /// The maximum number of mails that one IMAP command moves.
    private static let batchMax = 25
    /// A mail whose fetch has broken the connection this often is tried after all others, so that it blocks none.
    private static let breaksMax = 2
    /// A new coordinator delays closing cases until it has read every mailbox once. This is the
    /// maximum delay.
    private static let firstReadTimeMax = Duration.seconds(600)
    /// A mail gets no automatic acknowledgement if it was sent more than this long before the
    /// mailbox was connected. Staff may have answered such a mail long ago.
    private static let backlogAge = TimeSpan.seconds(3_600)
    /// How often a mailbox's `emptiedAt` is renewed. Each renewal is a replicated command.
    private static let emptiedInterval = TimeSpan.seconds(6 * 3_600)

    private struct State {
        var isStopping = false
        var running: Set<String> = []
        /// The Raft term in which this node is the coordinator, the time at which it took that
        /// role, and the mailboxes that it has read completely since then.
        var epoch: (term: Term, since: ContinuousClock.Instant, read: Set<String>)?
    }

    /// Mails of one inbox that cause trouble, by UID.
    private struct Leftovers {
        /// The connection broke while these were fetched, and how often.
        var breaks: [UInt32: Int] = [:]
        /// These were taken on this connection, but the server refused to move them to their folder.
        var unmoved: [UInt32: String] = [:]
        /// The UID in the folder "Cases" that is being read again after a restore, and how often the
        /// connection broke on it.
        var reread: (uid: UInt32, breaks: Int) = (0, 0)
    }

    private let accounts: MailAccounts
    private let intake: IntakeService
    private let meters: NodeMeters
    private let log: SparseLog
    private let state = Mutex(State())
    /// Lets one large mail into memory at a time, however many mailboxes there are.
    private let largeMails = KeyedLock()
    private var context: ServiceContext { accounts.context }

    init(accounts: MailAccounts, intake: IntakeService, meters: NodeMeters, log: SparseLog) {
        (self.accounts, self.intake, self.meters, self.log) = (accounts, intake, meters, log)
    }

    /// True while a reply that arrived during an outage may still be unread.
    var awaitsMail: Bool {
        let (term, mailboxes) = (
            context.system.replica.leadership.term, context.system.machine.state.mailboxes
        )
        guard let epoch = state.withLock({ $0.epoch }), epoch.term == term else {
            return !mailboxes.isEmpty
        }
        return epoch.since + Self.firstReadTimeMax > .now
            && mailboxes.contains { !epoch.read.contains($0.address) }
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            repeat {
                let directory = context.system.machine.state
                await fetchKeys(
                    for: directory.mailboxes.map(\.secret) + directory.mailProviders.map(\.secret)
                )
                guard context.system.isLeader, !directory.isClosed else { continue }
                let term = context.system.replica.leadership.term
                state.withLock { if $0.epoch?.term != term { $0.epoch = (term, .now, []) } }
                for mailbox in directory.mailboxes
                where state.withLock({ $0.running.insert(mailbox.address).inserted }) {
                    group.addTask { [self] in
                        await keepReading(mailbox.address)
                        state.withLock { _ = $0.running.remove(mailbox.address) }
                    }
                }
            } while await pause(Self.checkInterval)
            state.withLock { $0.isStopping = true }
        }
    }

    /// Fetches any missing decryption keys for `secrets`. Every node does this early, because the
    /// node that created a key may fail later.
    private func fetchKeys(for secrets: [[UInt8]]) async {
        for secret in secrets {
            do { _ = try await accounts.open(secret) } catch {
                log.notice("a mailbox's secret can't be opened", metadata: ["reason": "\(error)"])
            }
        }
    }

    /// Returns the mailbox, or nil if this node should no longer read it.
    private func assigned(_ address: String) -> Mailbox? {
        guard context.system.isLeader, !state.withLock({ $0.isStopping }) else { return nil }
        return context.system.machine.version.state.mailbox(address)
    }

    private func keepReading(_ address: String) async {
        // Each failure adds a second to the pause before the next attempt.
        var failures = 0
        var leftovers = Leftovers()
        while let mailbox = assigned(address), await pause(min(Self.interval, .seconds(failures))) {
            do {
                let account = try await accounts.account(of: mailbox)
                let connection = try await blocking { [self] in
                    try Self.connect(mailbox, account) { [self] in
                        assigned(address).map { ($0.imap, $0.user) != (mailbox.imap, mailbox.user) }
                            ?? true
                    }
                }
                leftovers.unmoved = [:]
                if mailbox.needsRereading { try await reread(mailbox, connection, &leftovers) }
                while true {
                    let began = context.clock.now()
                    await report(
                        try await readInbox(of: mailbox, connection, &leftovers),
                        of: address,
                        readAt: began
                    )
                    failures = 0
                    state.withLock { _ = $0.epoch?.read.insert(address) }
                    try await blocking { try connection.waitForMail(Self.interval) }
                }
            } catch is CancellationError {
                return
            } catch {
                accounts.forget(address)
                failures += 1
                // Mail servers drop idle connections, so report only repeated failures.
                if failures > 1 {
                    await report((error as? WireError)?.message ?? "\(error)", of: address)
                }
            }
        }
    }

    /// Signs in, creates the "Cases" and "Refused" folders, and opens the inbox. Blocks the calling
    /// thread.
    static func connect(
        _ mailbox: Mailbox,
        _ account: MailAccount,
        isCancelled: @escaping @Sendable () -> Bool = { false }
    ) throws -> IMAPConnection {
        let connection = try IMAPConnection(
            url: mailbox.imap,
            account: account,
            isCancelled: isCancelled
        )
        for folder in [casesFolder, refusedFolder] { try connection.create(folder) }
        try connection.select()
        return connection
    }

    /// Submits the mail that the former cluster may have taken after the restored time. Intake skips
    /// the mails that the cases still hold.
    private func reread(
        _ mailbox: Mailbox,
        _ connection: IMAPConnection,
        _ leftovers: inout Leftovers
    ) async throws {
        let cut = context.system.machine.state.restoration?.cut ?? .zero
        let uids = try await blocking {
            try connection.select(Self.casesFolder)
            // UIDs follow the order of taking. An old mail that a person moved into the inbox keeps its date.
            guard let first = try connection.search(since: min(mailbox.emptiedAt, cut)).first else {
                return [UInt32]()
            }
            return try connection.search("UID \(first):* UNDELETED")
        }
        for uid in uids where uid >= leftovers.reread.uid {
            if uid > leftovers.reread.uid { leftovers.reread = (uid, 0) }
            // A mail that can't be fetched goes back to the inbox, where it is retried without blocking others.
            var folder: String?
            if leftovers.reread.breaks < Self.breaksMax {
                do {
                    folder = try await take(uid, from: mailbox, connection, isReread: true)
                } catch  where error is MailServerError || error is IMAPConnection.Refusal {
                    leftovers.reread.breaks += 1
                    throw error
                }
            }
            if folder != Self.casesFolder {
                try await blocking { [folder] in try connection.move([uid], to: folder) }
            }
        }
        try await blocking { try connection.select() }
        try await accounts.update(mailbox.address) { $0.needsRereading = false }
    }

    /// Processes the inbox's mails in order, so that a case is created before any reply to it is
    /// processed. Returns the reason why some mails were left in the inbox, or an empty string if
    /// none were.
    private func readInbox(
        of mailbox: Mailbox,
        _ connection: IMAPConnection,
        _ leftovers: inout Leftovers
    ) async throws -> String {
        let all = try await blocking { try connection.search() }
        let suspects = all.filter { leftovers.breaks[$0, default: 0] >= Self.breaksMax }
        let uids = all.filter { !suspects.contains($0) }
        let batches = stride(from: 0, to: uids.count, by: Self.batchMax).map {
            Array(uids[$0...].prefix(Self.batchMax))
        }
        var problem = ""
        for batch in batches + suspects.shuffled().map({ [$0] }) {
            for uid in batch where leftovers.unmoved[uid] == nil {
                do {
                    leftovers.unmoved[uid] = try await take(uid, from: mailbox, connection)
                    leftovers.breaks[uid] = nil
                } catch let refusal as IMAPConnection.Refusal {
                    problem = "message \(uid) can't be fetched: \(refusal)"
                } catch let error as MailServerError {
                    leftovers.breaks[uid, default: 0] += 1
                    throw error
                }
            }
            for folder in [Self.casesFolder, Self.refusedFolder] {
                let taken = batch.filter { leftovers.unmoved[$0] == folder }
                do {
                    try await blocking { try connection.move(taken, to: folder) }
                    for uid in taken { leftovers.unmoved[uid] = nil }
                } catch let refusal as IMAPConnection.Refusal {
                    problem = "mail is read, but can't be moved to \(folder): \(refusal)"
                    // The folder may have been deleted.
                    try await blocking { try connection.create(folder) }
                }
            }
        }
        return problem
    }

    /// Fetches and takes one mail, and returns its folder; nil if the mail is gone.
    private func take(
        _ uid: UInt32,
        from mailbox: Mailbox,
        _ connection: IMAPConnection,
        isReread: Bool = false
    ) async throws -> String? {
        let smallMax = CaseLimits.rawBytesMax
        guard let head = try await blocking({ try connection.fetch(uid, bytesMax: smallMax) })
        else { return nil }
        guard head.count > smallMax else {
            return try await take(head, from: mailbox, isReread: isReread)
        }
        await largeMails.enter("")
        defer { largeMails.leave("") }
        guard let mail = try await blocking({ try connection.fetch(uid) }) else { return nil }
        return try await take(mail, from: mailbox, isReread: isReread)
    }

    /// Submits a mail to intake and returns the folder to move it to. Throws if the cluster cannot
    /// accept the mail now, in which case the mail stays in the inbox.
    private func take(_ mail: [UInt8], from mailbox: Mailbox, isReread: Bool) async throws -> String
    {
        do {
            var (contact, kept) = try await intake.parse(mail, as: .email)
            // Add the mailbox's own address to the recipients, because a mail received as Bcc does
            // not list it.
            let own = ContactAddress(kind: .email, value: mailbox.address)
            if !contact.recipients.contains(own) { contact.recipients.append(own) }
            if let sentAt = contact.sentAt, sentAt + Self.backlogAge < mailbox.connectedAt {
                contact.allowsAutomaticAnswer = false
            }
            let response = try await intake.take(
                contact,
                raw: kept,
                via: "mailbox \(mailbox.address)",
                isReread: isReread
            )
            if response.outcome != .refused { return Self.casesFolder }
        } catch let error as WireError
            where error.detail.refused || error.code == WireError.Code.invalidArgument
        {
            let digest = SHA256Digest(hashing: mail)
            let refused = RefusedMail(
                reason: "\(mailbox.address), folder \(Self.refusedFolder): \(error.message)"
            )
            _ = try await context.propose(
                .refuseMail(key: "\(digest)", refused),
                to: context.shards[Int(digest.prefix64 % UInt64(context.shards.count))]
            )
        }
        meters.mailboxRefusals.add()
        log.notice(
            "a mail became no case: see the folder Refused",
            metadata: ["mailbox": "\(mailbox.address)"]
        )
        return Self.refusedFolder
    }

    private func report(_ problem: String, of address: String, readAt: Timestamp = .zero) async {
        if !problem.isEmpty {
            meters.mailboxFailures.add()
            log.notice(
                "a mailbox can't be read",
                metadata: ["mailbox": "\(address)", "reason": "\(problem)"]
            )
        }
        do {
            let isEmpty = problem.isEmpty && context.system.machine.state.clusterVersion >= 4
            try await accounts.update(address) {
                $0.problem = problem
                if isEmpty, $0.emptiedAt + Self.emptiedInterval < readAt { $0.emptiedAt = readAt }
            }
        } catch {
            log.notice("a mailbox's state was not recorded", metadata: ["reason": "\(error)"])
        }
    }

}
