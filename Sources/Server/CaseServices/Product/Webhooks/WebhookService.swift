import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import RPC
import RPCServer
import Synchronization
import Translations

/// Implements `casecluster.v1.Webhooks`.
final class WebhookService: Sendable {
    static let name = "casecluster.v1.Webhooks"

    private let directory: DirectoryService
    private let accounts: MailAccounts
    /// Shared, so that tests and lookups have one limit on their threads.
    private let clients: Mutex<(tests: WebhookClient, lookups: WebhookClient)?> = Mutex(nil)

    private var context: ServiceContext { directory.context }
    private var state: SystemState { context.system.machine.state }

    init(directory: DirectoryService, accounts: MailAccounts) {
        (self.directory, self.accounts) = (directory, accounts)
    }

    func register(in router: inout RPCRouter) {
        context.serveAdmin(&router, WebhooksMethods.list) { [self] request, _ in try list(request) }
        context.serveAdmin(&router, WebhooksMethods.put, put)
        directory.remove(&router, WebhooksMethods.remove, .webhook)
        context.serveAdmin(&router, WebhooksMethods.secret, secret)
        context.serveAdmin(&router, WebhooksMethods.test) { [self] request, _ in
            try await test(find(request.name))
        }
        context.serveAdmin(&router, WebhooksMethods.resend) { [self] request, _ in
            try await resend(request)
        }
        context.serveAdmin(&router, WebhooksMethods.deliveries) { [self] request, _ in
            let (saved, ends) = (try find(request.name).progress, try await context.endsOfFeeds())
            return .with {
                ($0.latest, $0.failing, $0.setAside) = (saved.latest, saved.failing, saved.setAside)
                $0.waiting = zip(ends.positions, saved.positions).map { $0 - min($0, $1) }.reduce(
                    0,
                    +
                )
            }
        }
        context.change(&router, WebhooksMethods.skip) { request, _ throws(WireError) in
            SystemChange(
                command: .skipEvent(
                    try named(request.eventID, "event_id"),
                    webhook: try named(request.name, "name")
                ),
                answer: DirectoryReceipt.init
            )
        }
    }

    /// Lookups have their own client, because they must not find a test's open connection.
    private var client: (tests: WebhookClient, lookups: WebhookClient) {
        clients.withLock {
            if let known = $0, known.tests.allowsPrivate == state.settings.allowsPrivateWebhooks {
                return known
            }
            let new = (WebhookClient(accounts), WebhookClient(accounts))
            $0 = new
            return new
        }
    }

    private func find(_ name: String) throws -> WebhookRecord {
        guard let webhook = state.webhook(try named(name, "name")) else {
            throw WireError(SystemRefusal.notFound(field: "name", id: "webhook of this name"))
        }
        return webhook
    }

    private func list(_ request: ListDirectoryRequest) throws -> ListWebhooksResponse {
        let state = state
        return try ItemPage(WebhooksMethods.list.path, request).cut(
            state.webhooks,
            of: state,
            into: \.webhooks,
            name: { $0.name },
            render: { record in
                var webhook = record.message
                webhook.error = state.problem(of: record) ?? ""
                return webhook
            }
        )
    }

    @Sendable private func put(
        _ request: PutWebhookRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let (new, oldName) = (request.webhook, request.renameFrom)
        let known = state.webhook(oldName.isEmpty ? new.name : oldName)
        if new.url != known?.url, WebAddress(new.url) != nil,
            let refusal = await client.lookups.refusal(of: new.url)
        {
            throw WireError.invalid("webhook.url", refusal)
        }
        var record = WebhookRecord(
            name: new.name,
            url: new.url,
            user: new.user,
            events: new.events,
            format: new.format ?? .json,
            isPaused: new.paused
        )
        try setHeader(of: &record, to: new, replacing: known)
        if known == nil {
            record.secret = try context.secretKeys.seal(WebhookClient.newSecret())
            record.progress = try await context.endsOfFeeds()
        }
        let scope = try context.scope(actor, WebhooksMethods.put.path, request)
        return DirectoryReceipt(
            try await save(record, renaming: oldName, by: actor, scope, if: request.condition)
        )
    }

    /// Encrypts a header's value, so that no log has it. `WebhookRecord.validate` checks the rest.
    private func setHeader(
        of record: inout WebhookRecord,
        to new: Webhook,
        replacing known: WebhookRecord?
    ) throws {
        record.headerName = new.headerName
        guard !new.headerValue.isEmpty else { return }
        guard new.headerValue.utf8.allSatisfy({ (0x20...0x7E).contains($0) }),
            new.headerValue.contains(where: { $0 != " " })
        else {
            throw WireError.invalid("webhook.header_value", "takes one line of ASCII characters")
        }
        // Encrypting the same value again would make a change of a call that changes nothing.
        if let known, record.mayKeepHeader(of: known),
            context.secretKeys.open(known.headerValue) == new.headerValue
        {
            return
        }
        record.headerValue = try context.secretKeys.seal(new.headerValue)
        record.headerUpdatedAt = context.clock.now()
    }

    private func save(
        _ record: WebhookRecord,
        renaming oldName: String = "",
        by actor: Actor,
        _ scope: IdempotencyScope?,
        if condition: SystemCondition?
    ) async throws -> SystemReceipt {
        try await withCheckedThrowingContinuation { waiter in
            context.proposeSystem(
                .put(record, renaming: oldName),
                by: actor,
                scope: scope,
                condition: condition
            ) { waiter.resume(with: $0) }
        }
    }

    @Sendable private func secret(
        _ request: WebhookSecretRequest,
        _ actor: Actor
    ) async throws -> WebhookSecretResponse {
        let version = state.directoryVersion
        var webhook = try find(request.name)
        if request.renew {
            // A secret whose key is lost can't go on signing. That loss is a reason to replace it.
            let isReadable = (try? await accounts.open(webhook.secret)) != nil
            webhook.formerSecret = isReadable ? webhook.secret : []
            webhook.secret = try context.secretKeys.seal(WebhookClient.newSecret())
            webhook.secretRenewedAt = context.clock.now()
            // The condition keeps this copy of the webhook from undoing another admin's change.
            _ = try await save(webhook, by: actor, nil, if: .directoryVersion(version))
        }
        do {
            let secret = try await accounts.open(webhook.secret)
            return .with { $0.secret = secret }
        } catch {
            throw WireError.invalid(
                "renew",
                "is required, because no running node can decrypt the secret"
            )
        }
    }

    private func requireOpen() throws(WireError) {
        guard !state.isClosed else {
            throw WireError(
                code: WireError.Code.failedPrecondition,
                kind: .readOnly,
                message: "a restored cluster sends nothing until it is opened"
            )
        }
    }

    private func reader(of webhook: WebhookRecord) throws(WireError) -> Actor {
        guard let reader = state.reader(of: webhook) else {
            throw .invalid("name", "is a webhook whose user may read no cases: choose another user")
        }
        return reader
    }

    private func resend(_ request: ResendEventRequest) async throws -> ResendEventResponse {
        try await context.catchUpDirectory()
        let (webhook, id) = (try find(request.name), try named(request.eventID, "event_id"))
        try requireOpen()
        guard let last = webhook.progress.setAside.first(where: { $0.eventID == id }) else {
            throw WireError(
                SystemRefusal.notFound(field: "event_id", id: "set-aside event with this ID")
            )
        }
        let reader = try self.reader(of: webhook)
        let sender = WebhookSender(webhook: webhook, reader: reader, client: client.tests)
        let delivery = try await sender.resend(last)
        var report = WebhookProgress()
        if let delivery { report.latest = [delivery] }
        if delivery?.error.isEmpty ?? true { report.settled = [id] }
        try await context.proposeSystem(.advanceWebhook(webhook.name, report))
        return .with { $0.delivery = delivery }
    }

    private func test(_ webhook: WebhookRecord) async throws -> TestWebhookResponse {
        try requireOpen()
        _ = try reader(of: webhook)
        let t = Language.named(state.settings.language) ?? .english
        let event = WebhookEvent.with {
            ($0.id, $0.type) = ("test_\(Hex.encode(ServiceContext.randomBytes(8)))", "webhook.test")
            ($0.timestampMs, $0.text) = (
                context.clock.now().rawValue, t("This is a test from your help desk.")
            )
        }
        let delivery = await client.tests.send(event, to: webhook)
        try await context.proposeSystem(
            .advanceWebhook(webhook.name, WebhookProgress(latest: [delivery]))
        )
        return .with { $0.delivery = delivery }
    }
}

extension WebhookRecord: PublishedItem {
    var message: Webhook {
        .with {
            ($0.name, $0.url, $0.user, $0.events) = (name, url, user, events)
            ($0.format, $0.paused, $0.lastSkipped) = (format, isPaused, lastSkipped)
            ($0.headerName, $0.headerUpdatedAtMs) = (headerName, headerUpdatedAt.rawValue)
            $0.setAsideCount = UInt32(progress.setAside.count)
            $0.secretRenewedAtMs = secretRenewedAt.rawValue
        }
    }
}
