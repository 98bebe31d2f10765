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
    /// If the connection has failed this many times while fetching one mail, that mail is fetched
    /// last, so that it does not block the others.
    private static let breaksMax = 2
    /// A new coordinator closes no cases until it has checked every mailbox for customer replies.
    /// This is the maximum time that it waits.
    private static let firstReadTimeMax = Duration.seconds(600)
    /// A mail gets no automatic acknowledgement if it was sent more than this long before the
    /// mailbox was connected. Staff may have answered such a mail long ago.
    private static let backlogAge = TimeSpan.seconds(3_600)
    /// How often to update `emptiedAt`, the time at which a mailbox's inbox was last fully read.
    /// Each update costs a replicated command.
    private static let emptiedInterval = TimeSpan.seconds(6 * 3_600)

    private struct State {
        var isStopping = false
        var running: Set<String> = []
        /// The Raft term in which this node is the coordinator, the time at which it took that
        /// role, and the mailboxes that it has read completely since then.
        var epoch: (term: Term, since: ContinuousClock.Instant, read: Set<String>)?
    }

    /// The mails of one inbox that could not be fetched or moved, keyed by IMAP UID.
    private struct Leftovers {
        /// The number of times that the connection failed while fetching each mail.
        var breaks: [UInt32: Int] = [:]
        /// The destination folder of each mail that was processed on this connection, but that the
        /// server refused to move.
        var unmoved: [UInt32: String] = [:]
        /// After a restore, the "Cases" folder is read again. This holds the UID of the mail being
        /// fetched there, and how often the connection failed while fetching it.
        var reread: (uid: UInt32, breaks: Int) = (0, 0)
    }

    private let accounts: MailAccounts
    private let intake: IntakeService
    private let meters: NodeMeters
    private let log: SparseLog
    private let state = Mutex(State())
    /// Ensures that only one large mail is in memory at a time, across all mailboxes.
    private let largeMails = KeyedLock()
    private var context: ServiceContext { accounts.context }

    init(accounts: MailAccounts, intake: IntakeService, meters: NodeMeters, log: SparseLog) {
        (self.accounts, self.intake, self.meters, self.log) = (accounts, intake, meters, log)
    }

    /// True while a new coordinator waits for its first read of every mailbox. Customer replies
    /// that arrived during an outage may still be unread there.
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

    /// Fetches any missing decryption keys for `secrets` from peers. Every node does this in
    /// advance, because the node that created a key may be down when the key is needed.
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
            let rereadBefore = leftovers.reread.uid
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
                // A reported failure ends the hold on a restored cluster, so count anew while
                // reading again makes progress.
                failures = leftovers.reread.uid > rereadBefore ? 1 : failures + 1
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

    /// Recovers mails that were lost in a restore from a backup, by submitting recently processed
    /// mails again. Mails that are already in a case are skipped as duplicates.
    private func reread(
        _ mailbox: Mailbox,
        _ connection: IMAPConnection,
        _ leftovers: inout Leftovers
    ) async throws {
        let cut = context.system.machine.state.restoration?.cut ?? .zero
        let uids = try await blocking {
            try connection.select(Self.casesFolder)
            // Find the first mail by date, then take all mails with higher IMAP UIDs, which were
            // processed after it. A search by date alone would miss an old mail that was processed
            // only recently, after a person moved it into the inbox.
            guard let first = try connection.search(since: min(mailbox.emptiedAt, cut)).first else {
                return [UInt32]()
            }
            return try connection.search("UID \(first):* UNDELETED")
        }
        for uid in uids where uid >= leftovers.reread.uid {
            if uid > leftovers.reread.uid { leftovers.reread = (uid, 0) }
            // After `breaksMax` failed fetches, leave `folder` nil, which moves the mail back to
            // the inbox. It is retried there without blocking other mails.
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
                    // Create the folder again, in case the move failed because it was deleted.
                    try await blocking { try connection.create(folder) }
                }
            }
        }
        return problem
    }

    /// Fetches one mail and submits it to intake. Returns the folder to move it to, or nil if the
    /// mail no longer exists.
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
