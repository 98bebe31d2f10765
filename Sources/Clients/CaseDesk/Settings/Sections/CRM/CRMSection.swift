import CaseDirectory
import Translations

extension SettingsSection {
    static let crm = SettingsSection(
        "crm-link",
        in: .apps,
        title: Phrase("CRM link"),
        summary: Phrase("Agents get the link “Open in CRM” beside each customer."),
        CRMPages.self
    )
}

/// The link from a customer to another system.
struct CRMPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    var editor: SettingsEditor {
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
            groups: [.init(properties: [link])]
        )
    }
}
