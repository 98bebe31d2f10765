import CaseClient
import CaseDirectory
import CaseLabels
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let webhooks = SettingsSection(
        "webhooks",
        in: .apps,
        title: Phrase("Webhooks"),
        summary: Phrase(
            "A webhook tells another system, such as a CRM or a chat room, when a case or a customer changes."
        ),
        WebhookPages.self
    )
}

/// The webhooks, which can also be tested, and have secrets and deliveries.
struct WebhookPages: EntryPages {
    var request: SettingsRequest
    let settings: SettingTexts
    let staff: [User]
    let webhooks: [Webhook]
    /// The deliveries of the webhook that the URL names.
    var deliveries = WebhookDeliveries()

    static func load(_ calls: SettingsCalls) async throws -> Self {
        let (api, options) = (calls.client.webhooks, calls.options)
        var pages = try await Self(
            request: calls.request,
            settings: calls.settings(),
            staff: calls.staff(),
            webhooks: api.list(options: options)
        )
        if let name = pages.entry?.name {
            pages.deliveries = try await api.deliveries(of: name, options: options)
        }
        return pages
    }

    var entries: [Webhook] { webhooks }
    var addLabel: String { t("Add webhook") }

    var list: HTML {
        table(
            [t("Name"), t("Status"), t("URL")],
            webhooks.map { webhook in
                let (look, state) = status(of: webhook)
                return [
                    link(webhook.name, .webhooks, webhook.name),
                    #"<span class="\#(look)">\#(state)</span>"#,
                    SettingsPage.name(WebAddress(webhook.url)?.origin ?? ""),
                ]
            },
            empty: t("There are no webhooks yet.")
        ).html
    }

    private func status(of webhook: Webhook) -> (look: String, words: String) {
        if webhook.paused { return ("soft", t("Paused")) }
        if !webhook.error.isEmpty { return ("late", t("Failing")) }
        return webhook.setAsideCount > 0 ? ("late", t("Events set aside")) : ("fine", t("On"))
    }

    func page(of webhook: Webhook) -> EditPage<Webhook> {
        WebhookPage(data: self, webhook: webhook).page
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? {
        try await calls.obstacle(ofTrigger: { $0.webhook == name })
    }

    static func added(_ webhook: Webhook, _ calls: SettingsCalls) async throws -> Response {
        .redirect(to: calls.url(nil, ["name": webhook.name, "saved": "yes"]))
    }

    func editor(of webhook: Webhook?) -> Editor<Webhook> {
        let name = Property<Webhook>("name", t("Name"), TextControl(isRequired: true), \.name)
        let paused = Property<Webhook>(
            "paused",
            t("Paused"),
            \.paused,
            hint: t("Events wait, and are sent when you turn this off.")
        )
        return Editor(
            subject: webhook ?? Webhook(),
            isNew: webhook == nil,
            groups: [
                .init(
                    properties: [name] + webhookProperties + (webhook == nil ? [] : [paused])
                ),
                .init(title: t("Authentication header"), properties: headerProperties(of: webhook)),
            ],
            finish: { $1.rejectDuplicate($0.name, was: webhook?.name, among: webhooks.map(\.name)) }
        )
    }

    private var webhookProperties: [Property<Webhook>] {
        let accounts = staff.filter { $0.role != .admin && $0.role != .intake }.map {
            ($0.name, $0.title)
        }
        return [
            Property(
                "url",
                t("URL"),
                TextControl(
                    kind: .line("url"),
                    bytesMax: SystemLimits.urlBytesMax,
                    isRequired: true
                ),
                \.url,
                refusals: [
                    .invalid: t("Enter a link such as \("https://crm.example.com/events").")
                ],
                earlyRefusal: settings["private-webhooks"] == "on"
                    ? t("This address is invalid, link-local or reserved. Webhooks can't use it.")
                    : t(
                        "This is not a public address. To allow private networks, open Settings → Security."
                    )
            ),
            formatProperty,
            Property(
                "events",
                t("Events"),
                Choices(options: WebhookEventType.allCases.map { ($0.rawValue, $0.title(t)) }),
                \.events,
                hint: t("Choose none to get all."),
                refusals: [
                    .invalid: t("A trigger notifies this webhook. Change the trigger first.")
                ]
            ),
            Property(
                "user",
                t("User"),
                Choice(options: [("", t("None: all cases, and everybody's changes"))] + accounts),
                \.user,
                hint: t(
                    "Only the cases and customers that it may see are sent, and not its own changes. Choose the user of the receiver's API token, if it has one."
                )
            ),
        ]
    }

    private var formatProperty: Property<Webhook> {
        let options: [Field.Option] = [
            (WebhookFormat.json.label, t("The whole event, for a CRM or your own code")),
            (WebhookFormat.text.label, t("One line, for Slack, Mattermost or Google Chat")),
            (WebhookFormat.teams.label, t("A card, for Microsoft Teams")),
        ]
        return Property(
            name: "format",
            label: t("Format"),
            control: Choice(options: options, hasNames: false),
            hint: t("The whole event has the case, its new messages and internal notes."),
            read: { ($0.format ?? .json).label },
            write: { $0.format = WebhookFormat(label: $1) }
        )
    }

    private func headerProperties(of webhook: Webhook?) -> [Property<Webhook>] {
        let isSet = webhook?.headerName.isEmpty == false
        return [
            Property(
                "header-name",
                t("Header name"),
                TextControl(bytesMax: RequestLimits.slugBytesMax),
                \.headerName,
                hint: t("Only if the receiver wants one, such as \("Authorization")."),
                refusals: [.invalid: t("Enter a name such as \("Authorization").")]
            ),
            Property(
                "header-value",
                t("Header value"),
                HeaderValueControl(),
                \.headerValue,
                hint: isSet
                    ? t("A value is saved. Leave this empty to keep it.")
                    : t("It is stored encrypted, and never shown again."),
                apiNames: ["header_updated_at"],
                refusals: [
                    .invalid: t(
                        "Enter the value, in ASCII characters. A new name or host needs it again."
                    )
                ]
            ),
        ]
    }

    var auditLabels: [AuditLabel] {
        editor(of: Webhook()).auditLabels + [AuditLabel("last_skipped", t("Event"))]
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        if said.field == "last_skipped" {
            return t.markup("\(who) skipped an event of the webhook \(what).")
        }
        return said.choose(
            added: t.markup("\(who) added the webhook \(what)."),
            removed: t.markup("\(who) removed the webhook \(what)."),
            changed: said.change.isNewSigningKey
                ? t.markup("\(who) replaced the signing secret of the webhook \(what).")
                : t.markup("\(who) changed the webhook \(what).")
        )
    }

    // MARK: Routes

    static func add(_ routes: SectionRoutes) {
        addEntries(routes)
        addStep(routes, "/test") { page, calls, _ in
            let t = calls.t
            let delivery = try await calls.client.webhooks.test(
                page.webhook.name,
                options: calls.options
            )
            return delivery.error.isEmpty
                ? SettingsPage.success(t("The test arrived at the saved URL."))
                : SettingsPage.failure(
                    t("The test of the saved URL failed."),
                    because: delivery.error
                )
        }
        addStep(routes, "/secret") { page, calls, form in
            // A reload of the page must not replace a secret that the receiver now uses.
            let (t, renew) = (calls.t, form["replaces"] == "\(page.webhook.secretRenewedAtMs)")
            let secret = try await calls.client.webhooks.secret(
                of: page.webhook.name,
                renew: renew,
                options: calls.options
            )
            return SettingsPage.secret(secret, t("Signing secret"), copy: t("Copy secret"), t)
        }
        addStep(routes, "/resend") { page, calls, form in
            let (t, event) = (calls.t, form["event"])
            guard page.data.deliveries.setAside.contains(where: { $0.eventID == event }) else {
                return SettingsPage.success(t("The event is no longer set aside."))
            }
            let api = calls.client.webhooks
            let sent = try await api.resend(event, of: page.webhook.name, options: calls.options)
            guard let delivery = sent.delivery else {
                return SettingsPage.success(t("The event is outdated, so it was not sent."))
            }
            return delivery.error.isEmpty
                ? SettingsPage.success(t("The event arrived."))
                : SettingsPage.failure(t("The event failed again."), because: delivery.error)
        }
        addStep(routes, "/skip") { page, calls, form in
            let (t, event, found) = (calls.t, form["event"], page.data.deliveries)
            guard (found.failing + found.setAside).contains(where: { $0.eventID == event }) else {
                return SettingsPage.success(t("The event is no longer failing."))
            }
            try await calls.client.webhooks.skip(
                event,
                of: page.webhook.name,
                options: calls.options
            )
            return SettingsPage.success(t("The event was skipped."))
        }
    }

    /// Adds a button's route, which shows the notice of `step` on the webhook's page.
    private static func addStep(
        _ routes: SectionRoutes,
        _ suffix: String,
        _ step: @escaping @Sendable (WebhookPage, SettingsCalls, FormValues) async throws -> HTML
    ) {
        routes.get(suffix) { calls, _ in
            .redirect(to: calls.url(nil, ["name": calls.query["name"]]))
        }
        routes.post(suffix) { calls, form in
            let before = try await load(calls)
            let page = WebhookPage(data: before, webhook: try DeskRoutes.found(before.entry))
            var notice = HTML.nothing
            let error = try await DeskRoutes.failure { notice = try await step(page, calls, form) }
            if let error {
                notice = SettingsPage.failure(calls.t.refusal(error), because: error.message)
            }
            var after = try await load(calls)
            // The step may have ended the problem that the banner had.
            after.request = try await calls.requestWithStatus()
            return Response(try after.namedPage().html(notice: notice), after: error)
        }
    }
}

/// A password field, which no page fills in.
private struct HeaderValueControl: Control {
    func html(_ field: Field) -> HTML {
        var field = field
        (field.kind, field.attributes) = (.line("password"), #"autocomplete="new-password""#)
        return field.html
    }

    /// The audit log has only the time at which the value was set.
    func words(for stored: String, _ t: Language) -> String { stored.isEmpty ? "" : "•••" }
}

extension Webhook: SettingsEntry {
    /// The audit log keeps neither a webhook's URL nor its secret.
    static var isRestorable: Bool { false }
}
