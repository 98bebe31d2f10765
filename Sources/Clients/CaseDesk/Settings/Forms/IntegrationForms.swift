import CaseClient
import CaseDirectory
import CaseLabels
import Translations

/// The forms for webhooks and the CRM link.
extension SettingsData {
    /// The webhook that the URL names.
    var webhook: Webhook? { webhooks.first { $0.name == query["name"] } }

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
            entry: SettingsEntry.webhook,
            isNew: webhook == nil,
            groups: [
                .init(
                    properties: webhook == nil
                        ? [name] + webhookProperties : webhookProperties + [paused]
                )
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
                    .invalid: t("Enter a link such as \("https://crm.example.com/events")."),
                    .invalidRequest: settings["private-webhooks"] == "on"
                        ? t(
                            "This address is invalid, link-local or reserved. Webhooks can't use it."
                        )
                        : t(
                            "This is not a public address. To allow private networks, open General, and then Limits of the API."
                        ),
                ]
            ),
            Property(
                "events",
                t("Events"),
                Choices(options: WebhookEventType.allCases.map { ($0.rawValue, $0.title(t)) }),
                \.events,
                hint: t("Choose none to get all.")
            ),
            Property(
                "principal",
                t("Account"),
                Choice(options: [("", t("None: all cases, and everybody's changes"))] + accounts),
                \.principal,
                hint: t(
                    "Only the cases that it may see are sent, and not its own changes. Choose the account of the receiver's API token, if it has one."
                )
            ),
            Property(
                "text-only",
                t("Send only one line of text, for a chat room"),
                \.textOnly,
                hint: t(
                    "Otherwise the receiver gets the case, its new messages and internal notes."
                )
            ),
        ]
    }

    var crmEditor: SettingsEditor {
        let example = t("Enter a link such as \("https://crm.example.com/search?q={email}").")
        let placeholders = ["{email}", "{phone}", "{name}", "{company}"]
        let link = setting(
            "crm-link",
            t("Link to a customer in your CRM"),
            TextControl(bytesMax: SystemLimits.urlBytesMax, placeholders: placeholders),
            hint: example + " "
                + t(
                    "You can use \(String(items: placeholders)). A customer who lacks the value has no link."
                ),
            invalid: example
        )
        return SettingsEditor(
            subject: settings,
            entry: SettingsEntry.settings,
            groups: [.init(properties: [link])]
        )
    }
}
