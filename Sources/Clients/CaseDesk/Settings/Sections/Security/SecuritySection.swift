import Translations

extension SettingsSection {
    static let security = SettingsSection(
        "security",
        in: .advanced,
        title: Phrase("Security"),
        SecurityPages.self
    )
}

/// The safeguards that an admin can turn off.
struct SecurityPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    var editor: SettingsEditor {
        SettingsEditor(subject: settings, groups: [.init(properties: safeguards)])
    }

    private var safeguards: [Property<SettingTexts>] {
        [
            setting(
                "mask-card-numbers",
                t("Mask payment card numbers"),
                Toggle(on: "on", off: "off"),
                hint: t("New messages keep only the last four digits. Attachments are not masked.")
            ),
            setting(
                "private-webhooks",
                t("Let webhooks reach private networks"),
                Toggle(on: "on", off: "off"),
                hint: t("Turn this on for a receiver in your own network or on this server.")
            ),
        ]
    }
}
