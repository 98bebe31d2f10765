import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Logging
import Mail
import NIOCore
import NIOPosix
import Primitives
import ReplicaStore
import ShardRuntime
import Synchronization

/// Sends the email of the shards that this node leads to the SMTP relay.
final class EmailSender: ShardListener, MailTransport {
    private enum Outcome: String, CaseIterable { case accepted, rejected, postponed }

    /// The maximum time between proposing a delivery attempt to the Raft log and passing the email
    /// to the SMTP relay.
    static let timeout = TimeAmount.seconds(8)
    /// The time after which a delivery attempt expires. It is the SMTP relay's timeout plus a
    /// margin for the work before and after sending.
    static let tryTime = TimeSpan.seconds(Int64(MailRelay.secondsMax) + 20)

    private let context: ServiceContext
    private let sentCopies: SentCopies
    private let accounts: MailAccounts
    private let samples: SampleCustomers
    /// The total size of the attachments being sent, in bytes. Sending an email needs about four
    /// times the size of its attachments in memory.
    private let fileBytesInFlight = Atomic<UInt64>(0)
    /// Attachments that were read too late for their attempt, and wait for the next one.
    private let lateFiles = Mutex<[[Attachment]: [MailFile]]>([:])
    private static let lateFilesLifetime = Duration.seconds(30)
    private let mails = LabeledCounter<Outcome>(
        "casecluster_emails_total",
        "Emails to customers that this node gave to the relay: accepted, rejected for good, or postponed.",
        by: "outcome"
    )
    private let relayFailures = Counter(
        "casecluster_email_relay_failures_total",
        "Attempts in which this node could not reach a relay, or sign in to it."
    )
    private let log: RateLimitedLogger
    private let senders = NIOThreadPool(numberOfThreads: OutboxScheduler<EmailSender>.mailsMax)
    private let scheduler = Mutex<OutboxScheduler<EmailSender>?>(nil)

    init(
        context: ServiceContext,
        accounts: MailAccounts,
        sentCopies: SentCopies,
        samples: SampleCustomers,
        metrics: MetricRegistry,
        logger: Logger
    ) {
        self.context = context
        self.accounts = accounts
        self.sentCopies = sentCopies
        self.samples = samples
        metrics.register(mails, relayFailures)
        log = RateLimitedLogger(logger)
    }

    var isWatching: Bool { false }

    /// The time between two emails from this node. Each active node gets an equal share of the
    /// cluster's configured email rate.
    var interval: TimeAmount {
        let state = context.system.machine.state
        guard state.settings.emailRate > 0 else { return .zero }
        let nodes = Int64(max(1, state.members.count(where: \.isActive)))
        return .nanoseconds(nodes * 60_000_000_000 / state.settings.emailRate)
    }

    func shardChanged(_ shard: ShardID) { scheduler.withLock { $0 }?.shardChanged(shard) }

    /// Runs until its task is cancelled. It then waits for the emails in flight, so that stopping a
    /// node causes no duplicates.
    func run() async {
        senders.start()
        let scheduler = OutboxScheduler(
            context.shards,
            clock: context.clock,
            eventLoop: context.system.replica.eventLoop,
            transport: self,
            tryTime: Self.tryTime
        )
        self.scheduler.withLock { $0 = scheduler }
        // Opening a restored cluster releases its emails without a change in their shards.
        let alarm = JobAlarm()
        repeat { scheduler.wake() } while await context.wait(for: alarm, after: .seconds(1))
        self.scheduler.withLock { $0 = nil }
        await scheduler.stop()
        do {
            try await senders.shutdownGracefully()
        } catch {
            log.notice("failed to stop the mail threads: \(error)")
        }
    }

    // MARK: The way out

    func isAnyDue(_ shard: GroupRoute<ShardMachine>, at now: Timestamp) -> Bool {
        guard let next = shard.local?.machine.store.state.nextDeliveryAt, next <= now else {
            return false
        }
        return !context.system.machine.version.state.isOnHold
    }

    func due(
        _ shard: GroupRoute<ShardMachine>,
        at now: Timestamp,
        limit: Int,
        _ reply: @escaping @Sendable ([OutboxRow]) -> Void
    ) {
        // Read linearizably, or an email that was just sent could still appear to be due.
        shard.read { [readers = context.readers] failure in
            guard failure == nil else { return reply([]) }
            readers.submit { state in
                guard state == .active, let machine = shard.local?.machine else { return reply([]) }
                do throws(StoreError) {
                    reply(
                        try machine.read { reader throws(StoreError) in
                            try reader.deliveries(dueAt: now, limit: limit)
                        }
                    )
                } catch {
                    reply([])  // The node has already reported the disk failure.
                }
            }
        }
    }

    func send(
        _ delivery: OutboxRow,
        of shard: GroupRoute<ShardMachine>,
        attempt: UInt32,
        begunAt: NIODeadline,
        _ reply: @escaping @Sendable (DeliveryResult?, _ isClosed: Bool) -> Void
    ) {
        Task {
            var recipient = ""
            var outcome: DeliveryResult.Outcome
            var isClosed = false
            do {
                let query = ReadOutboundMessage(
                    id: delivery.caseID,
                    entry: delivery.entry,
                    copy: delivery.copy
                )
                guard let outbound = try await context.query(query, of: shard) else {
                    return reply(nil, false)
                }
                recipient = outbound.recipient
                (outcome, isClosed) = try await give(
                    context.inProfilesLanguage(outbound),
                    of: delivery,
                    shard,
                    attempt: attempt,
                    by: begunAt + Self.timeout
                )
            } catch let error as WireError where error.code == WireError.Code.notFound {
                outcome = .refused("one of its attachments was not kept")
            } catch let error as WireError where error.isFileDamaged {
                // A node that is down may have a good copy.
                let pause = Self.pause(after: attempt)
                outcome = .postponed("one of its attachments is damaged", pause: pause)
            } catch let error as WireError where error.isBucketUnavailable {
                let pause = Self.pause(after: attempt)
                outcome = .postponed("the object storage does not respond", pause: pause)
            } catch {
                let pause = Self.pause(after: attempt)
                outcome = .postponed("its text can't be read now", pause: pause)
            }
            reply(
                DeliveryResult(
                    caseID: delivery.caseID,
                    entry: delivery.entry,
                    copy: delivery.copy,
                    attempt: attempt,
                    recipient: recipient,
                    outcome: outcome,
                    salt: ServiceContext.randomBytes(CaseLimits.saltBytes)
                ),
                isClosed
            )
        }
    }

    private func give(
        _ outbound: OutboundMessage,
        of delivery: OutboxRow,
        _ shard: GroupRoute<ShardMachine>,
        attempt: UInt32,
        by deadline: NIODeadline
    ) async throws -> (DeliveryResult.Outcome, isClosed: Bool) {
        let state = context.system.machine.state
        guard outbound.mail.sentTo == outbound.record.mailAddress || outbound.forwarded != nil
        else {
            return (.refused("the case has another address for its customer by now"), false)
        }
        if outbound.record.isSample {
            samples.receive(outbound)
            return (.arrived, false)
        }
        guard !state.withholdsMail(writtenAt: delivery.since) else {
            return (
                .refused("it was not sent again after a restore; it may have arrived before"), false
            )
        }
        let desk = state.settings.publicURL
        // Only the customer's email includes the access link. Cc recipients get no access.
        let access = SealedToken.caseLink(to: outbound.record, from: outbound.mail.sentAt)
        let link =
            desk.isEmpty || outbound.copy > 0 || !outbound.isForCustomer
            ? "" : access.map { "\(desk)/case#\($0.text(context.tokenSeal))" } ?? ""
        guard !state.settings.emailRelay.isEmpty || !state.mailboxes.isEmpty else {
            let reason = "the setting email-relay is empty"
            context.nodeProblems.noteSending(.unavailable(reason), to: "", through: nil)
            return Self.closed(reason)
        }
        var composer = EmailComposer(outbound, state, now: context.clock.now())
        composer.link = link
        composer.summary = { [cache = context.helpCache] in cache.summary(of: $0) }
        var mail = composer.email
        guard !mail.sender.address.isEmpty else {
            let reason = Problem.noSender
            context.nodeProblems.noteSending(.unavailable(reason), to: "", through: nil)
            return Self.closed(reason)
        }
        let parts = outbound.parts
        let bytes = parts.flatMap(\.attachments).reduce(0) { $0 + $1.size }
        let others = fileBytesInFlight.add(bytes, ordering: .relaxed).oldValue
        defer { fileBytesInFlight.subtract(bytes, ordering: .relaxed) }
        guard bytes == 0 || others == 0 || others + bytes <= CaseLimits.fileBytesMax else {
            return (.postponed("other large emails are being sent", pause: .seconds(2)), false)
        }
        let attachments = parts.flatMap(\.attachments)
        let kept = lateFiles.withLock { $0.removeValue(forKey: attachments) }
        var files = kept ?? []
        for part in parts where kept == nil {
            files += try await context.contents(
                part.attachments,
                of: delivery.caseID,
                entry: part.entry,
                in: shard
            )
        }
        // A slow bucket must not count as a failure of the relay, which would pause all email.
        guard bytes == 0 || NIODeadline.now() < deadline else {
            lateFiles.withLock { [files] in $0[attachments] = files }
            Task {
                _ = await context.sleep(for: Self.lateFilesLifetime)
                lateFiles.withLock { $0[attachments] = nil }
            }
            return (.postponed("its attachments took long to read", pause: .seconds(1)), false)
        }
        mail.files += files
        let mailbox = state.mailbox(mail.sender.address)
        let outcome: MailRelay.Outcome
        do {
            outcome = try await accounts.sending(from: mailbox) { [mail] relay in
                try await senders.runIfActive {
                    // Give up if the email has waited too long for a sender thread. This delivery
                    // attempt could otherwise time out while the email is still being sent.
                    guard NIODeadline.now() < deadline else {
                        return .unavailable("this node was too busy")
                    }
                    let plusAddressing = mailbox?.plusAddressing ?? state.settings.emailReturnTags
                    let signsIn = mailbox?.usesRelay == false
                    return Self.send(
                        mail,
                        outbound,
                        by: relay,
                        plusAddressing: plusAddressing,
                        signsIn: signsIn
                    )
                }
            }
        } catch let error as MailServerError where error.isDenied {
            outcome = .denied(error.description)
        } catch {
            outcome = .unavailable("\(error)")
        }
        if let mailbox { await note(outcome, of: mail, outbound, sentFrom: mailbox) }
        context.nodeProblems.noteSending(outcome, to: outbound.recipient, through: mailbox)
        switch outcome {
        case .taken:
            mails.add(.accepted)
            return (.arrived, false)
        case .refused(let words):
            mails.add(.rejected)
            return (.refused(words), false)
        case .postponed(let words):
            mails.add(.postponed)
            return (.postponed(words, pause: Self.pause(after: attempt)), false)
        case .unavailable(let reason), .denied(let reason):
            mails.add(.postponed)
            relayFailures.add()
            log.notice("email relay unavailable; retrying")
            // If the mailbox that failed is not the only way to send email, postpone just this email
            // instead of pausing all sending.
            if let mailbox {
                accounts.forget(mailbox.email)
                if state.mailboxes.count > 1 || !state.settings.emailRelay.isEmpty {
                    // After a refused sign-in, attempts do not reach the server. They stay frequent,
                    // so that the email leaves soon after the password is corrected.
                    let backoff = TimeSpan.seconds(min(8 << min(attempt, 7), 600))
                    let pause = outcome == .denied(reason) ? Self.pause(after: attempt) : backoff
                    return (.postponed(reason, pause: pause), false)
                }
            }
            return Self.closed(reason)
        }
    }

    /// Passes an email to an SMTP server or a directory. Blocks the calling thread.
    private static func send(
        _ mail: OutgoingMail,
        _ outbound: OutboundMessage,
        by relay: any MailDestination,
        plusAddressing: Bool,
        signsIn: Bool
    ) -> MailRelay.Outcome {
        // Quoted text, or a file, may hold the customer's link, which is for the customer alone.
        let isForCustomer = outbound.copy == 0 && outbound.forwarded == nil
        let address = OutgoingMail.ascii(mail.sender.address)
        let comesBackTo =
            plusAddressing
            ? OutboundMessageID.returnAddress(address, messageID: mail.messageID) : address
        return relay.send(
            isForCustomer ? mail : mail.withoutLinkSecrets(),
            // Automatic acknowledgements have no return address, to prevent loops between
            // autoresponders, except at a mailbox's server, which may demand one. An AI agent's
            // reply does have one, so that a bounce can be added to the case.
            from: outbound.isAnswer ? comesBackTo : signsIn ? address : "",
            to: outbound.recipient
        )
    }

    /// Files a sent reply in Sent, and shows a refused sign-in as the mailbox's problem.
    private func note(
        _ outcome: MailRelay.Outcome,
        of mail: OutgoingMail,
        _ outbound: OutboundMessage,
        sentFrom mailbox: MailboxRecord
    ) async {
        if outcome == .taken, outbound.isAnswer, outbound.copy == 0 {
            sentCopies.add(mail, sentFrom: mailbox)
        }
        var words = ""
        switch outcome {
        case .denied(let reason) where !mailbox.usesRelay: words = "no email is sent: \(reason)"
        case .denied, .unavailable: return
        case .taken, .refused, .postponed: break
        }
        await accounts.report(words, as: \.sendingProblem, of: mailbox.email, log)
    }

    /// Returns the outcome for an email when the relay is unavailable: retry in five seconds. The
    /// short delay causes no flood, because `OutboxScheduler` limits attempts during an outage.
    private static func closed(_ reason: String) -> (DeliveryResult.Outcome, isClosed: Bool) {
        (.postponed(reason, pause: .seconds(5)), true)
    }

    /// The delay before retrying an email that the relay deferred: 8 seconds for the first 15
    /// minutes, then 10 minutes. A temporary error can last seconds or hours.
    static func pause(after attempt: UInt32) -> TimeSpan { .seconds(attempt <= 110 ? 8 : 600) }
}
