import Translations

extension SettingsSection {
    static let limits = SettingsSection(
        "rate-limits",
        in: .advanced,
        title: Phrase("Rate limits"),
        summary: Phrase(
            "These protect the help desk from a program or an email loop that runs wild. Few teams need to change them."
        ),
        LimitPages.self
    )
}

/// The limits on calls of the API and on outgoing email.
struct LimitPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    var editor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            groups: [
                .init(title: t("API"), properties: api),
                .init(title: t("Outgoing email"), properties: email),
            ]
        )
    }

    private var api: [Property<SettingTexts>] {
        let rate = NumberControl(1...1_000_000, unit: t("calls a second"))
        return [
            setting("staff-rate", t("Limit for each teammate or channel"), rate),
            setting("requester-rate", t("Limit for each customer"), rate),
            setting(
                "requester-budget",
                t("Storage for each customer"),
                NumberControl(1...1_000_000, unit: t("MB an hour")),
                hint: t("Counts messages and new cases, but no attachments or emails.")
            ),
        ]
    }

    private var email: [Property<SettingTexts>] {
        [
            setting(
                "email-rate",
                t("Limit for the relay"),
                NumberControl(1...1_000_000, empty: "0", unit: t("emails a minute")),
                hint: t("Leave it empty for no limit.")
            ),
            setting(
                "automatic-emails",
                t("Limit of acknowledgements to one address"),
                NumberControl(1...1_000, unit: t("emails an hour"))
            ),
            setting(
                "acknowledgements",
                t("Limit of all acknowledgements"),
                NumberControl(1...1_000_000, unit: t("emails an hour"))
            ),
        ]
    }
}
