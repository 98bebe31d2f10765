import CaseAPI
import CaseDirectory
import CaseModel
import Mail
import Primitives
import Synchronization
import Translations

/// Tests a mailbox by sending an email to its own address and checking that the email becomes a case.
/// The progress is kept in this node's memory.
final class MailboxTester: Sendable {
    /// The timeout for each of two steps: the test email arriving, and the email becoming a case.
    private static let timeout = Duration.seconds(45)
    private static let pollInterval = Duration.milliseconds(300)

    private let accounts: MailAccounts
    /// The latest test of each mailbox.
    private let tests = Mutex<[String: (key: String, progress: TestMailboxResponse)]>([:])

    init(_ accounts: MailAccounts) { self.accounts = accounts }

    /// Returns the progress of a mailbox test. Starts the test first, unless it was already started
    /// or another test of the mailbox is running.
    func progress(of request: TestMailboxRequest) throws(WireError) -> TestMailboxResponse {
        let state = accounts.context.system.machine.state
        guard let mailbox = state.mailbox(request.email.lowercased()) else {
            throw .invalid("email", "is not a connected mailbox")
        }
        guard ContactURI.mail(request.replyTo) != nil, !state.isOwn(address: request.replyTo) else {
            throw .invalid("reply_to", "must be your own email address, not the help desk's")
        }
        return tests.withLock { tests in
            if let known = tests[mailbox.email], known.key == request.key || !known.progress.done {
                tests[mailbox.email]?.key = request.key
                return known.progress
            }
            tests[mailbox.email] = (request.key, .init())
            Task { [self] in
                do {
                    try await run(mailbox, replyTo: request.replyTo)
                } catch {
                    note(mailbox) { $0.error = (error as? WireError)?.message ?? "\(error)" }
                }
                note(mailbox) { $0.done = true }
            }
            return .init()
        }
    }

    private func note(_ mailbox: MailboxRecord, _ change: (inout TestMailboxResponse) -> Void) {
        tests.withLock { change(&$0[mailbox.email, default: ("", .init())].progress) }
    }

    private func run(_ mailbox: MailboxRecord, replyTo: String) async throws {
        let start = ContinuousClock.now
        func done(_ name: String) {
            let time = UInt32((ContinuousClock.now - start) / .milliseconds(1))
            note(mailbox) { $0.steps.append(.with { ($0.step, $0.milliseconds) = (name, time) }) }
        }
        accounts.endPauses(of: mailbox)
        let connection = try await accounts.connect(to: mailbox)
        try await blocking { try connection.create(.cases) }
        done("signed-in")
        // First send the test email to `name+tag@domain`. If it arrives, the mailbox works and also
        // accepts such tagged addresses.
        for isTagged in [true, false] {
            let mark = Hex.encode(ServiceContext.randomBytes(4))
            switch try await send(mark, mailbox, isTagged: isTagged, replyTo: replyTo) {
            case .taken:
                done("sent")
                try await accounts.noteWorkingSignIn(of: mailbox.email)
            case .refused where isTagged: continue
            case .refused(let reason), .postponed(let reason), .unavailable(let reason),
                .denied(let reason):
                throw MailServerError("sending failed: \(reason)")
            }
            guard try await appears(mark, in: [.inbox, .cases], connection) else {
                continue
            }
            done("arrived")
            try await accounts.update(mailbox.email) { $0.plusAddressing = isTagged }
            done(isTagged ? "tags" : "no-tags")
            guard try await appears(mark, in: [.cases], connection) else {
                throw MailServerError(
                    "the email is no case yet: older email may be ahead of it in the inbox"
                )
            }
            try requireAgents(for: mailbox)
            return done("case")
        }
        throw MailServerError(
            "the email was sent, but did not reach the inbox: check the spam folder and the mailbox's filters"
        )
    }

    /// Fails the test's last step, which promises an agent's reply, if no agent can see the case.
    private func requireAgents(for mailbox: MailboxRecord) throws {
        let state = accounts.context.system.machine.state
        let queue = state.queueID(ofMailbox: mailbox.email).rawValue
        guard let problem = state.queuesWithoutAgents.first(where: { $0.subject == queue })
        else { return }
        throw MailServerError(
            "the email became a case, but its queue \(queue) has no agents: \(problem.reason)"
        )
    }

    private func send(
        _ mark: String,
        _ mailbox: MailboxRecord,
        isTagged: Bool,
        replyTo: String
    ) async throws -> MailRelay.Outcome {
        let address = OutgoingMail.ascii(mailbox.email)
        let domain = String(address.drop { $0 != "@" }.dropFirst())
        let recipient = isTagged ? address.replacing("@", with: "+test@") : address
        let state = accounts.context.system.machine.state
        let t = state.language(preferring: nil)
        var mail = OutgoingMail(
            sender: .init(name: "", address: address),
            recipient: .init(name: "", address: recipient),
            subject: t("Test email \(mark)"),
            text: t("This mailbox works. Reply to this case, and the reply goes to \(replyTo).")
                + "\n",
            messageID: "test-\(mark)@\(domain)",
            date: accounts.context.clock.now()
        )
        mail.replyTo = replyTo
        return try await accounts.sending(from: mailbox) { [mail] relay in
            // Send the email both from and to the tested address. Real replies are sent from a
            // `+tag` address, which some servers refuse even though they accept email to it.
            try await blocking {
                relay.send(mail, from: recipient, to: recipient)
            }
        }
    }

    /// Waits for the test email to appear in one of `folders`. Ignores bounces, which may contain
    /// the same subject.
    private func appears(
        _ mark: String,
        in folders: [IMAPFolder],
        _ connection: IMAPConnection
    ) async throws -> Bool {
        let deadline = ContinuousClock.now + Self.timeout
        while deadline > .now {
            let isThere = try await blocking {
                try folders.contains { folder in
                    try connection.select(folder)
                    return try connection.search("SUBJECT \(mark)").contains { uid in
                        try connection.fetch(uid).map {
                            try MailParser.parse($0.bytes).report == nil
                        }
                            ?? false
                    }
                }
            }
            if isThere { return true }
            // Poll instead of using IMAP IDLE. IDLE watches only one folder, and the email may
            // arrive in either of two.
            try await Task.sleep(for: Self.pollInterval)
        }
        return false
    }
}
