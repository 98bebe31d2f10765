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
        context.serveAdmin(&router, WebhooksMethods.list) { [self] _, _ in list() }
        context.serveAdmin(&router, WebhooksMethods.put, put)
        directory.remove(&router, WebhooksMethods.remove) { .removeWebhook($0) }
        context.serveAdmin(&router, WebhooksMethods.secret, secret)
        context.serveAdmin(&router, WebhooksMethods.test) { [self] request, _ in
            try await test(find(request.name))
        }
        context.serveAdmin(&router, WebhooksMethods.deliveries) { [self] request, _ in
            let (saved, ends) = (try find(request.name).progress, try await context.endsOfFeeds())
            return .with {
                ($0.latest, $0.failing) = (saved.latest, saved.failing)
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

    private func list() -> ListWebhooksResponse {
        let state = state
        return .with {
            $0.webhooks = state.webhooks.map { record in
                var webhook = record.message
                webhook.problem = state.problem(of: record) ?? ""
                return webhook
            }
        }
    }

    @Sendable private func put(
        _ request: PutWebhookRequest,
        _ actor: Actor
    ) async throws -> DirectoryReceipt {
        let (new, known) = (request.webhook, state.webhook(request.webhook.name))
        if new.url != known?.url, WebAddress(new.url) != nil,
            let refusal = await client.lookups.refusal(of: new.url)
        {
            throw WireError.invalid("webhook.url", refusal)
        }
        var record = WebhookRecord(
            name: new.name,
            url: new.url,
            principal: new.principal,
            events: new.events,
            isTextOnly: new.textOnly,
            isPaused: new.paused
        )
        if known == nil {
            record.secret = try context.secretKeys.seal(WebhookClient.newSecret())
            record.progress = try await context.endsOfFeeds()
        }
        let scope = try context.scope(actor, WebhooksMethods.put.path, request)
        return DirectoryReceipt(try await save(record, by: actor, scope, if: request.condition))
    }

    private func save(
        _ record: WebhookRecord,
        by actor: Actor,
        _ scope: IdempotencyScope?,
        if condition: SystemCondition?
    ) async throws -> SystemReceipt {
        try await withCheckedThrowingContinuation { waiter in
            context.proposeSystem(
                .putWebhook(record),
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

    private func test(_ webhook: WebhookRecord) async throws -> TestWebhookResponse {
        guard !state.isClosed else {
            throw WireError(
                code: WireError.Code.failedPrecondition,
                kind: .readOnly,
                message: "a restored cluster sends nothing until it is opened"
            )
        }
        let t = Language.named(state.settings.language) ?? .english
        let event = WebhookEvent.with {
            ($0.id, $0.type) = ("test_\(Hex.encode(ServiceContext.randomBytes(8)))", "webhook.test")
            ($0.timestamp, $0.text) = (
                context.clock.now().description, t("This is a test from your help desk.")
            )
        }
        let delivery = await client.tests.send(event, to: webhook, attempt: 1)
        try await context.proposeSystem(
            .advanceWebhook(webhook.name, WebhookProgress(latest: [delivery]))
        )
        return .with { $0.delivery = delivery }
    }
}

extension WebhookRecord: PublishedItem {
    var message: Webhook {
        .with {
            ($0.name, $0.url, $0.principal, $0.events) = (name, url, principal, events)
            ($0.textOnly, $0.paused, $0.lastSkipped) = (isTextOnly, isPaused, lastSkipped)
            $0.secretRenewedAtMs = secretRenewedAt.rawValue
        }
    }
}
