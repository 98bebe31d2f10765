import CaseAPI
import CaseBackup
import CaseDirectory
import Foundation
import Mail
import Primitives
import ShardRuntime
import Synchronization

/// Decrypts a mailbox's stored secret to get its login credentials, and renews OAuth access tokens.
/// Pauses after a server has refused a sign-in. Access tokens and pauses are kept only in this
/// node's memory.
final class MailAccounts: Sendable {
    private struct Token {
        let access: String
        /// The encrypted refresh token from which this access token was obtained. It changes when
        /// an admin signs in to the mailbox again.
        let secret: [UInt8]
        let renewAt: ContinuousClock.Instant
    }

    /// The maximum number of attempts to update a mailbox's record. An attempt can conflict with an
    /// update from another node.
    private static let updatesMax = 3

    let context: ServiceContext
    /// The client of the object storage, which keeps its connections, and the setting that it follows.
    let openBucket = Mutex<(record: StorageRecord, bucket: FileBucket)?>(nil)
    /// The file with the relay's password or token, or empty.
    private let relaySecretPath: String
    private let tokens = Mutex<[String: Token]>([:])
    private let renewals = KeyedLock()
    /// Keyed by protocol and address.
    private let pauses = Mutex<[String: SignInPause]>([:])
    private let firstSignIns = KeyedLock()

    init(_ context: ServiceContext, relaySecretPath: String) {
        (self.context, self.relaySecretPath) = (context, relaySecretPath)
    }

    /// Returns the sign-in for reading, or that for sending.
    func account(of mailbox: MailboxRecord, forSending: Bool = false) async throws -> MailAccount {
        let user = forSending && !mailbox.smtpUser.isEmpty ? mailbox.smtpUser : mailbox.user
        if forSending, !mailbox.smtpSecret.isEmpty {
            return MailAccount(user: user, secret: try await open(mailbox.smtpSecret))
        }
        guard !mailbox.provider.isEmpty else {
            return MailAccount(user: user, secret: try await open(mailbox.secret))
        }
        return MailAccount(user: user, token: try await accessToken(of: mailbox))
    }

    /// Signs in to the mailbox's IMAP server, unless that has refused the sign-in a short time ago.
    func connect(
        to mailbox: MailboxRecord,
        isCancelled: @escaping @Sendable () -> Bool = { false }
    ) async throws -> IMAPConnection {
        try await signingIn("imap \(mailbox.email)", mailbox) {
            let account = try await account(of: mailbox)
            return try await blocking {
                try IMAPConnection(url: mailbox.imap, account: account, isCancelled: isCancelled)
            }
        }
    }

    /// Runs `send` with the mailbox's SMTP server, or with the cluster's `email-relay` if the mailbox
    /// is nil or uses that. Throws instead if the server has refused the sign-in a short time ago.
    func sending(
        from mailbox: MailboxRecord?,
        _ send: (any MailDestination) async throws -> MailRelay.Outcome
    ) async throws -> MailRelay.Outcome {
        func attempt(_ relay: some MailDestination) async throws -> MailRelay.Outcome {
            let outcome = try await send(relay)
            if case .denied(let words) = outcome { throw MailServerError(words, isDenied: true) }
            return outcome
        }
        if let mailbox, !mailbox.usesRelay {
            return try await signingIn("smtp \(mailbox.email)", mailbox) {
                let account = try await account(of: mailbox, forSending: true)
                return try await attempt(MailRelay(url: mailbox.smtp, account: account))
            }
        }
        let url = context.system.machine.state.settings.emailRelay
        guard !url.isEmpty else { throw MailServerError("the setting email-relay is empty") }
        if url.utf8.first == UInt8(ascii: "/") {
            return try await attempt(MailDirectory(path: url))
        }
        let secret = try relaySecret()
        let relay = MailRelay(url: url, secret: secret)
        guard relay.signsIn else { return try await attempt(relay) }
        return try await signingIn("relay", Array("\(url) \(secret)".utf8), isRenewable: false) {
            try await attempt(relay)
        }
    }

    private func relaySecret() throws -> String {
        guard !relaySecretPath.isEmpty else { return "" }
        do {
            return try String(contentsOfFile: relaySecretPath, encoding: .utf8)
                .trimmingCharacters(in: .whitespacesAndNewlines)
        } catch {
            throw MailServerError("--email-secret-file can't be read: \(error)")
        }
    }

    /// Ends this node's pauses for a mailbox, because an admin asks for an attempt.
    func endPauses(of mailbox: MailboxRecord) {
        let names = [
            "imap \(mailbox.email)", mailbox.usesRelay ? "relay" : "smtp \(mailbox.email)",
        ]
        pauses.withLock { for name in names { $0[name] = nil } }
    }

    /// Ends every node's pauses for a mailbox, because its sign-ins have just worked.
    func noteWorkingSignIn(of address: String) async throws {
        try await update(address) {
            $0.signedInAt = context.clock.now()
            $0.set(\.sendingProblem, to: "")
        }
    }

    private func signingIn<Value>(
        _ name: String,
        _ mailbox: MailboxRecord,
        _ attempt: () async throws -> Value
    ) async throws -> Value {
        // A refresh token changes by itself, so it does not identify an admin's sign-in.
        let providers = context.system.machine.state.mailProviders
        let provider = providers.first { $0.name == mailbox.provider }
        let credentials = (provider?.secret ?? mailbox.secret) + "\(mailbox.signedInAt)".utf8
        return try await signingIn(name, credentials, isRenewable: provider != nil, attempt)
    }

    private func signingIn<Value>(
        _ name: String,
        _ credentials: [UInt8],
        isRenewable: Bool,
        _ attempt: () async throws -> Value
    ) async throws -> Value {
        func pause<Result: Sendable>(_ body: (inout SignInPause) -> Result) -> Result {
            pauses.withLock { all in
                var known =
                    all[name].flatMap { $0.credentials == credentials ? $0 : nil }
                    ?? SignInPause(credentials: credentials)
                defer { all[name] = known }
                return body(&known)
            }
        }
        // Attempts take turns until one has worked, so that a wrong password is refused only once.
        let takesTurn = pause { !$0.isProved }
        if takesTurn { await firstSignIns.enter(name) }
        defer { if takesTurn { firstSignIns.leave(name) } }
        if let words = pause({ $0.refusal(at: .now) }) {
            throw MailServerError(words, isDenied: true)
        }
        do {
            let value = try await attempt()
            pause { $0.accepted() }
            return value
        } catch let error as MailServerError where error.isDenied {
            pause { $0.refused(error.description, at: .now, isRenewable: isRenewable) }
            throw error
        }
    }

    private func accessToken(of mailbox: MailboxRecord) async throws -> String {
        let address = mailbox.email
        await renewals.enter(address)
        defer { renewals.leave(address) }
        let old = context.system.machine.state.mailbox(address)?.secret ?? mailbox.secret
        if let token = tokens.withLock({ $0[address] }), token.secret == old, token.renewAt > .now {
            return token.access
        }
        let refresh = try await open(old)
        let granted = try await grant(
            ["grant_type": "refresh_token", "refresh_token": refresh],
            for: mailbox
        )
        var secret = old
        if let next = granted.refresh, next != refresh {
            secret = try context.secretKeys.seal(next)
            try await update(address) { if $0.secret == old { $0.secret = secret } }
        }
        tokens.withLock {
            $0[address] = Token(
                access: granted.access,
                secret: secret,
                renewAt: .now + .seconds(granted.seconds) / 2
            )
        }
        return granted.access
    }

    /// Removes a mailbox's cached access token, because the mail server may have rejected it.
    func forget(_ address: String) { tokens.withLock { $0[address] = nil } }

    /// Gets an access token from the mailbox's OAuth provider, in exchange for an authorization
    /// code or a refresh token.
    func grant(
        _ grant: [String: String],
        for mailbox: MailboxRecord
    ) async throws -> OAuthTokens {
        let provider = try provider(mailbox.provider)
        let client = OAuthTokens.Client(
            id: provider.definition.clientID,
            secret: try await open(provider.secret),
            sendsSecretInBody: true
        )
        do {
            return try await blocking {
                try OAuthTokens(from: provider.definition.tokenURL, grant, as: client)
            }
        } catch let failure as OAuthTokens.Failure {
            let isDenied = failure == .invalidGrant || failure == .invalidClient
            throw MailServerError("\(failure)", isDenied: isDenied)
        }
    }

    func provider(_ name: String) throws(WireError) -> EmailProviderRecord {
        guard
            let found = context.system.machine.state.mailProviders.first(where: { $0.name == name }
            ), !found.definition.clientID.isEmpty
        else {
            throw .invalid(
                "provider",
                "has no registered application: give its id and secret first"
            )
        }
        return found
    }

    /// Changes a mailbox's record, if the mailbox still exists.
    func update(_ address: String, _ change: (inout MailboxRecord) -> Void) async throws {
        for attempt in 1... {
            guard let old = context.system.machine.state.mailbox(address) else { return }
            var new = old
            change(&new)
            guard new != old else { return }
            do {
                return try await context.proposeSystem(.updateMailbox(old: old, new: new))
            } catch  where attempt < Self.updatesMax {
                continue
            }
        }
    }

    /// Sets one part of a mailbox's problem. Empty words clear it.
    func report(
        _ words: String,
        as part: WritableKeyPath<MailboxRecord, String> & Sendable,
        of address: String,
        _ log: RateLimitedLogger
    ) async {
        let state = context.system.machine.state
        guard state.mailbox(address)?[keyPath: part] != words else { return }
        do {
            try await update(address) { $0.set(part, to: words) }
        } catch {
            log.notice("failed to record a mailbox's status", metadata: ["reason": "\(error)"])
        }
    }

    /// Decrypts a secret. If this node lacks the key, it fetches the key from another node.
    func open(_ sealed: [UInt8]) async throws -> String {
        if let secret = context.secretKeys.open(sealed) { return secret }
        try await fetchKeys()
        if let secret = context.secretKeys.open(sealed) { return secret }
        throw MailServerError(
            "no running node has the key (secret.keys) for this sign-in: sign in again"
        )
    }

    /// Adds the keys of all running nodes to this node's.
    func fetchKeys() async throws {
        let question = ReadSecretKeys(asker: context.node).question
        let route = context.shards[0]
        for peer in context.system.machine.state.members.map(\.member.id)
        where peer != context.node && context.isAlive(peer) {
            let result = await withCheckedContinuation { waiter in
                route.peers.read(
                    question,
                    group: route.group,
                    at: peer,
                    within: .milliseconds(ServiceContext.askMilliseconds)
                ) { waiter.resume(returning: $0) }
            }
            guard case .success(let bytes) = result else { continue }
            try context.secretKeys.add(try ReadSecretKeys.answer(in: bytes).keys)
        }
    }
}

/// Runs `body` on a new thread, so that waiting for a mail server does not block other tasks.
func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value
{
    try await withCheckedThrowingContinuation { waiter in
        Thread.detachNewThread { waiter.resume(with: Result(catching: body)) }
    }
}

/// Sleeps for `time`. Returns false if the task was cancelled.
package func pause(_ time: Duration) async -> Bool { (try? await Task.sleep(for: time)) != nil }
