import CaseDelivery
import CaseProtocol
import ClusterPrimitives
import CoordinatorCore
import Foundation
import ShardRuntime
import Synchronization

/// Decrypts a mailbox's stored secret to get its login credentials, and renews OAuth access tokens.
/// Access tokens are kept only in this node's memory.
final class MailAccounts: Sendable {
    private struct Token {
        let account: MailAccount
        /// The encrypted refresh token from which this access token was obtained. It changes when
        /// an admin signs in to the mailbox again.
        let secret: [UInt8]
        let renewAt: ContinuousClock.Instant
    }

    /// The maximum number of attempts to update a mailbox's record. An attempt can conflict with an
    /// update from another node.
    private static let updatesMax = 3

    let context: ServiceContext
    private let tokens = Mutex<[String: Token]>([:])
    private let renewals = KeyedLock()

    init(_ context: ServiceContext) { self.context = context }

    func account(of mailbox: Mailbox) async throws -> MailAccount {
        guard !mailbox.provider.isEmpty else {
            return MailAccount(user: mailbox.user, secret: try await open(mailbox.secret))
        }
        let address = mailbox.address
        await renewals.enter(address)
        defer { renewals.leave(address) }
        let old = context.system.machine.state.mailbox(address)?.secret ?? mailbox.secret
        if let token = tokens.withLock({ $0[address] }), token.secret == old, token.renewAt > .now {
            return token.account
        }
        let refresh = try await open(old)
        let (account, granted) = try await grant(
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
                account: account,
                secret: secret,
                renewAt: .now + .seconds(granted.seconds) / 2
            )
        }
        return account
    }

    /// Removes a mailbox's cached access token, because the mail server may have rejected it.
    func forget(_ address: String) { tokens.withLock { $0[address] = nil } }

    /// Gets an access token from the mailbox's OAuth provider, in exchange for an authorization
    /// code or a refresh token.
    func grant(
        _ grant: [String: String],
        for mailbox: Mailbox
    ) async throws -> (MailAccount, OAuthTokens) {
        let provider = try provider(mailbox.provider)
        let form = grant.merging([
            "client_id": provider.clientID, "client_secret": try await open(provider.secret),
        ]) { $1 }
        let tokens = try await blocking { try OAuthTokens(from: provider.tokenURL, form) }
        return (
            MailAccount(user: mailbox.user, secret: tokens.access, options: "AUTH=XOAUTH2"), tokens
        )
    }

    func provider(_ name: String) throws(WireError) -> MailProvider {
        guard
            let found = context.system.machine.state.mailProviders.first(where: { $0.name == name }
            ), !found.clientID.isEmpty
        else {
            throw .invalid(
                "provider",
                "has no registered application: give its id and secret first"
            )
        }
        return found
    }

    /// Changes a mailbox's record, if the mailbox still exists.
    func update(_ address: String, _ change: (inout Mailbox) -> Void) async throws {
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

    /// Decrypts a secret. If this node lacks the key, it fetches the key from another node.
    func open(_ sealed: [UInt8]) async throws -> String {
        if let secret = context.secretKeys.open(sealed) { return secret }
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
            if let secret = context.secretKeys.open(sealed) { return secret }
        }
        throw MailServerError(
            "no running node has the key (secret.keys) for this sign-in: sign in again"
        )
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
func pause(_ time: Duration) async -> Bool { (try? await Task.sleep(for: time)) != nil }
