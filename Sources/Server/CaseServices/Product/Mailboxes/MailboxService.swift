import CaseAPI
import CaseDirectory
import CaseModel
import Curl
import Foundation
import Mail
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.Mailboxes`. Its commands deliberately have no idempotency key. Using
/// a key would store a hash of the request, from which an attacker could brute-force the mailbox's
/// password.
struct MailboxService: Sendable {
    static let name = "casecluster.v1.Mailboxes"
    /// The time that an admin has for signing in at the provider.
    private static let signInTime = TimeSpan.seconds(900)

    let accounts: MailAccounts
    private var context: ServiceContext { accounts.context }
    private var state: SystemState { context.system.machine.state }
    private var signInKey: [UInt8] { context.derivedKey("mailbox sign-in") }

    func register(in router: inout RPCRouter) {
        serve(&router, MailboxesMethods.list) { request, _ in try list(request) }
        serve(&router, MailboxesMethods.listProviders) { request, _ in try providers(request) }
        serve(&router, MailboxesMethods.put, put)
        serve(&router, MailboxesMethods.authorize, authorize)
        serve(&router, MailboxesMethods.putProvider, putProvider)
        context.serveAdmin(&router, MailboxesMethods.chooseImports, chooseImports)
        let tests = MailboxTester(accounts)
        serve(&router, MailboxesMethods.test) { request, _ in
            guard !state.isClosed else {
                throw MailServerError(
                    "a restored cluster sends no email before casectl cluster open"
                )
            }
            return try tests.progress(of: request)
        }
        context.change(&router, MailboxesMethods.remove) { request, _ in
            SystemChange(
                command: .remove(.mailbox, request.name.lowercased()),
                answer: DirectoryReceipt.init
            )
        }
        context.change(&router, MailboxesMethods.removeProvider) { request, _ in
            SystemChange(command: .remove(.provider, request.name), answer: DirectoryReceipt.init)
        }
    }

    private func list(_ request: ListDirectoryRequest) throws -> ListMailboxesResponse {
        let state = state
        return try ItemPage(MailboxesMethods.list.path, request).cut(
            state.mailboxes,
            of: state,
            into: \.mailboxes,
            name: { $0.name },
            render: { mailbox in
                var shown = Mailbox(mailbox)
                shown.queue = state.queueID(ofMailbox: mailbox.email).rawValue
                shown.imports = mailbox.backlog?.imports ?? InboxSelection.Choice.all.rawValue
                if let backlog = mailbox.backlog { shown.inbox = InboxCounts(backlog) }
                return shown
            }
        )
    }

    private func providers(_ request: ListDirectoryRequest) throws -> ListProvidersResponse {
        let state = state
        return try ItemPage(MailboxesMethods.listProviders.path, request).cut(
            state.mailProviders,
            of: state,
            into: \.providers,
            name: { $0.name },
            render: { $0.definition }
        )
    }

    /// Registers a handler that only admins may call. This node's copy of the directory is brought
    /// up to date before the handler runs.
    private func serve<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ handler: @escaping @Sendable (Request, Actor) async throws -> Response
    ) {
        context.serveAdmin(&router, method) { request, actor in
            do {
                return try await handler(request, actor)
            } catch let error as MailServerError where error.isDenied {
                throw WireError(
                    code: WireError.Code.invalidArgument,
                    kind: .invalid,
                    field: "password",
                    message: "mailbox: \(error)"
                )
            } catch  where error is MailServerError || error is IMAPConnection.Refusal {
                throw WireError.invalid("mailbox", "\(error)")
            }
        }
    }

    @Sendable private func put(
        _ request: PutMailboxRequest,
        _ actor: Actor
    ) async throws -> PutMailboxResponse {
        let mailbox = try mailbox(request.mailbox)
        try request.checkRename(to: mailbox, in: state)
        // The command checks this too, but only after the admin has signed in.
        if request.createOnly, state.mailbox(mailbox.email) != nil {
            throw WireError(MailboxRecord.directoryKind.exists(mailbox.email))
        }
        guard !mailbox.provider.isEmpty else {
            guard !request.password.isEmpty else {
                throw WireError.invalid("password", "is required")
            }
            return try await connect(
                mailbox,
                as: request,
                MailAccount(user: mailbox.user, secret: request.password),
                keeping: request.password,
                by: actor
            )
        }
        guard !request.redirectUri.isEmpty else {
            throw WireError.invalid("redirect_uri", "is required")
        }
        let provider = try accounts.provider(mailbox.provider).definition
        let pending = PendingSignIn(
            admin: actor.id,
            request: request,
            verifier: Hex.encode(ServiceContext.randomBytes(32)),
            expiresAt: context.clock.now() + Self.signInTime
        )
        let sealed = SealedBytes.seal(
            pending.encodedBytes,
            key: signInKey,
            nonce: ServiceContext.randomBytes(SealedBytes.nonceBytes)
        )
        let query = Curl.query([
            "response_type": "code", "client_id": provider.clientID,
            "redirect_uri": request.redirectUri, "scope": provider.scopes,
            "state": PageToken.encode(sealed),
            // A shared mailbox has no sign-in of its own: the person who sends for it signs in.
            "login_hint": mailbox.smtpUser.isEmpty || !request.smtpPassword.isEmpty
                ? mailbox.user : mailbox.smtpUser,
            "code_challenge_method": "S256",
            "code_challenge": PageToken.encode(
                SHA256Digest(hashing: Array(pending.verifier.utf8)).bytes
            ),
        ])
        return .with {
            $0.authorizeURL =
                provider.authorizeURL + (provider.authorizeURL.contains("?") ? "&" : "?") + query
        }
    }

    @Sendable private func authorize(
        _ request: AuthorizeRequest,
        _ actor: Actor
    ) async throws -> PutMailboxResponse {
        let pending = try PageToken.decode(request.state).flatMap {
            SealedBytes.open($0, key: signInKey)
        }.map { try PendingSignIn(decoding: $0) }
        guard let pending, pending.admin == actor.id, pending.expiresAt > context.clock.now() else {
            throw MailServerError(
                "this sign-in has expired, or another admin began it: begin again"
            )
        }
        let mailbox = try mailbox(pending.request.mailbox)
        let tokens = try await accounts.grant(
            [
                "grant_type": "authorization_code", "code": request.code,
                "code_verifier": pending.verifier, "redirect_uri": pending.request.redirectUri,
            ],
            for: mailbox
        )
        guard let refresh = tokens.refresh else {
            throw MailServerError(
                "the provider gave no refresh token: its scopes must ask for offline access"
            )
        }
        return try await connect(
            mailbox,
            as: pending.request,
            MailAccount(user: mailbox.user, token: tokens.access),
            keeping: refresh,
            by: actor
        )
    }

    /// Checks that signing in to the mailbox works, creates its folders, and stores it.
    private func connect(
        _ mailbox: MailboxRecord,
        as request: PutMailboxRequest,
        _ account: MailAccount,
        keeping secret: String,
        by actor: Actor
    ) async throws -> PutMailboxResponse {
        let choice = try InboxSelection.Choice(field: request.mailbox.imports)
        let known = state.mailbox(mailbox.email)
        let selection = InboxSelection(connectedAt: mailbox.connectedAt, context)
        let survey = try await blocking {
            let connection = try IMAPConnection(url: mailbox.imap, account: account)
            for folder in [IMAPFolder.cases, .refused] { try connection.create(folder) }
            try connection.select()
            return known == nil ? try selection.survey(connection, choice: choice) : nil
        }
        var sealed = mailbox
        sealed.secret = try context.secretKeys.seal(secret)
        if !request.smtpPassword.isEmpty {
            sealed.smtpSecret = try context.secretKeys.seal(request.smtpPassword)
        }
        if let survey, survey.leavesAny { sealed.backlog = survey.backlog }
        sealed.choose(choice)
        let name = request.mailbox.queue
        let queue = name.isEmpty ? state.queueID(ofMailbox: mailbox.email) : QueueID(name)
        if differs(sealed) || queue != state.queueID(ofMailbox: mailbox.email) {
            try await propose(.putMailbox(sealed, queue: queue), for: request, by: actor)
        }
        if known != nil { retryWaitingMail() }
        return .with { if let survey { $0.inbox = InboxCounts(survey.backlog) } }
    }

    /// False if the stored mailbox works, and has the same settings and secrets. Its record would
    /// still differ, by the time of the sign-in and by the secrets' nonces.
    private func differs(_ new: MailboxRecord) -> Bool {
        guard let old = state.mailbox(new.email) else { return true }
        let keys = context.secretKeys
        let isListed = state.isOwn(address: new.email)
        return !isListed || Mailbox(old) != Mailbox(new) || old.backlog != new.backlog
            || keys.open(old.secret) != keys.open(new.secret)
            || keys.open(old.smtpSecret) != keys.open(new.smtpSecret)
    }

    private func propose(
        _ command: SystemCommand,
        for request: some PutRequest,
        by actor: Actor
    ) async throws {
        _ = try await withCheckedThrowingContinuation { waiter in
            context.proposeSystem(command, by: actor, scope: nil, condition: request.precondition) {
                waiter.resume(with: $0)
            }
        }
    }

    /// Sends the replies that waited for a corrected sign-in. If this fails, their own next attempt
    /// sends them.
    private func retryWaitingMail() {
        for shard in context.shards {
            context.propose(.retryDeliveries(of: nil, limit: OutboxService.retriesMax), to: shard) {
                _ in
            }
        }
    }

    @Sendable private func chooseImports(
        _ request: ImportMailboxRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let choice = try InboxSelection.Choice(field: request.imports)
        guard choice != .undecided else { throw WireError.invalid("imports", "is required") }
        guard let mailbox = state.mailbox(request.email.lowercased()) else {
            throw WireError.invalid("email", "is not a connected mailbox")
        }
        try await accounts.update(mailbox.email) { $0.choose(choice) }
        return .with { $0.directoryVersion = state.directoryVersion }
    }

    private func mailbox(_ given: Mailbox) throws -> MailboxRecord {
        guard let address = ContactURI.mail(given.email).flatMap({ ContactURI.address(in: $0) })
        else { throw WireError.invalid("email", "is not an email address") }
        let provider =
            given.provider.isEmpty ? nil : try accounts.provider(given.provider).definition
        let known = state.mailbox(address)
        let smtp = provider?.smtp ?? given.smtp
        let usesRelay = given.usesRelay || smtp.isEmpty
        guard !usesRelay || !state.settings.emailRelay.isEmpty else {
            throw given.usesRelay
                ? WireError.invalid("uses_relay", "needs the setting email-relay, which is empty")
                : WireError.invalid("smtp", "is required, unless the setting email-relay is set")
        }
        _ = try InboxSelection.Choice(field: given.imports)
        return MailboxRecord(
            email: address,
            imap: try Self.server(provider?.imap ?? given.imap, "imap"),
            smtp: usesRelay ? "" : try Self.server(smtp, "smtp"),
            user: given.user.isEmpty ? address : given.user,
            provider: given.provider,
            connectedAt: known?.connectedAt ?? context.clock.now(),
            plusAddressing: known?.plusAddressing ?? false,
            smtpUser: given.smtpUser,
            usesRelay: usesRelay,
            signedInAt: context.clock.now(),
            backlog: known?.backlog
        )
    }

    /// Converts a server address to a URL with `scheme` or its TLS variant. If `text` has no
    /// scheme, the standard ports 993 and 465 select implicit TLS.
    private static func server(_ text: String, _ scheme: String) throws(WireError) -> String {
        var text = text.trimmingCharacters(in: .whitespaces)
        if !text.contains(":") { text += scheme == "imap" ? ":993" : ":587" }
        if !text.contains("://") {
            text =
                "\(scheme)\(text.hasSuffix(":993") || text.hasSuffix(":465") ? "s" : "")://\(text)"
        }
        guard let url = URLComponents(string: text), [scheme, scheme + "s"].contains(url.scheme),
            url.host?.isEmpty == false, url.user == nil, url.path.isEmpty, url.query == nil
        else { throw .invalid(scheme, "must be a server, as \(scheme).example.com") }
        return text
    }

    @Sendable private func putProvider(
        _ request: PutProviderRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let given = request.provider
        let oldName = request.renameFrom.isEmpty ? given.name : request.renameFrom
        // Apply does not know the predefined providers, whose names are taken too.
        if oldName != given.name, state.mailProviders.contains(where: { $0.name == given.name }) {
            throw WireError(EmailProviderRecord.directoryKind.exists(given.name))
        }
        let known = state.mailProviders.first { $0.name == oldName }
        if known == nil, !request.renameFrom.isEmpty {
            throw WireError(SystemRefusal.notFound(field: "rename_from", id: oldName))
        }
        let old = known?.definition ?? EmailProvider()
        func value(_ field: String, _ new: String, _ old: String) throws(WireError) -> String {
            let text = new.isEmpty ? old : new
            guard !text.isEmpty else { throw .invalid(field, "is required") }
            guard !field.hasSuffix("url") || text.hasPrefix("https://") else {
                throw .invalid(field, "must begin with https://")
            }
            return text
        }
        let definition = try EmailProvider(
            name: value("name", given.name, ""),
            authorizeURL: value("authorize_url", given.authorizeURL, old.authorizeURL),
            tokenURL: value("token_url", given.tokenURL, old.tokenURL),
            scopes: value("scopes", given.scopes, old.scopes),
            imap: Self.server(value("imap", given.imap, old.imap), "imap"),
            smtp: Self.server(value("smtp", given.smtp, old.smtp), "smtp"),
            clientID: value("client_id", given.clientID, old.clientID)
        )
        var provider = EmailProviderRecord(definition)
        // Keep the stored secret only if the token URL is unchanged. Otherwise a caller could steal
        // secrets by pointing the URL at their own server.
        if definition.tokenURL == old.tokenURL {
            provider.secret = known?.secret ?? []
        } else if known?.mailboxes(in: state).isEmpty == false {
            throw WireError.invalid("token_url", "can't change while a mailbox uses this provider")
        }
        if !request.clientSecret.isEmpty {
            provider.secret = try context.secretKeys.seal(request.clientSecret)
        }
        let command = SystemCommand.put(provider, renaming: oldName == given.name ? "" : oldName)
        try await propose(command, for: request, by: actor)
        return .with { $0.directoryVersion = state.directoryVersion }
    }
}
