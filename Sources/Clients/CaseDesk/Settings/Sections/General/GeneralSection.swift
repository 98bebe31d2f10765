import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let general = SettingsSection(
        "general",
        in: .company,
        title: Phrase("General"),
        GeneralPages.self
    )
}

/// The company's name and address, and the times of its cases.
struct GeneralPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.requestWithStatus(),
            settings: calls.settings(),
            queues: calls.queues()
        )
    }

    var editor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            groups: [.init(properties: company), .init(title: t("Cases"), properties: caseTimes)],
            proposals: lacksAddress ? ["public-url": request.origin] : [:]
        )
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who) = (said.t, said.who)
        return switch said.field {
        case "company-name": t.markup("\(who) changed the company name.")
        case "public-url": t.markup("\(who) changed the public URL.")
        case "time-zone": t.markup("\(who) changed the time zone.")
        case "default-queue": t.markup("\(who) changed the default queue.")
        default: nil
        }
    }

    private var lacksAddress: Bool { settings["public-url", default: ""].isEmpty }

    private var company: [Property<SettingTexts>] {
        [
            setting(
                "company-name",
                t("Company name"),
                TextControl(),
                hint: t("Customers see it in emails and on their pages.")
            ),
            setting(
                "public-url",
                t("Public URL"),
                TextControl(kind: .line("url"), attributes: lacksAddress ? "data-origin" : ""),
                hint: lacksAddress
                    ? t(
                        "Links in emails lead here. This is your browser's address: save to use it."
                    )
                    : t("Links in emails lead here, so customers must be able to reach it."),
                invalid: t(
                    "Enter an address without a path, such as \("https://help.example.com")."
                )
            ),
            setting(
                "time-zone",
                t("Time zone"),
                Choice.zones,
                hint: t("Business hours and reports go by it.")
            ),
            setting(
                "language",
                t("Language"),
                Choice(options: Language.all.map { ($0.code, $0.name) }),
                hint: t("Emails use it when the customer's own language is not known.")
            ),
            setting(
                "default-queue",
                t("Default queue"),
                Choice(options: queues.fieldOptions),
                hint: t("It gets the cases that match no other queue's addresses.")
            ),
            setting(
                "country-code",
                t("Country calling code"),
                NumberControl(1...999, empty: ""),
                hint: t("It completes phone numbers that have none. Sweden's is 46.")
            ),
            setting(
                "setup-checklist",
                t("Show the checklist “Get started”"),
                Toggle(on: "on", off: "off")
            ),
        ]
    }

    private var caseTimes: [Property<SettingTexts>] {
        [
            setting(
                "reopen-window",
                t("Close resolved cases after"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.reopenBounds),
                hint: t("Until then, a reply from the customer reopens the case.")
            ),
            setting(
                "chat-email-delay",
                t("Email unseen chat replies after"),
                DurationControl(
                    units: [.minutes, .seconds],
                    range: ClusterSettings.chatDelayBounds
                ),
                hint: t("Replies that the visitor has not seen by then are sent as one email.")
            ),
            setting(
                "ai-chat-wait",
                t("Ring if the AI agent is silent for"),
                DurationControl(units: [.seconds], range: ClusterSettings.aiWaitBounds),
                hint: t("A chat then goes to your agents.")
            ),
        ]
    }
}
