import CaseDirectory
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let visitors = SettingsSection(
        "visitor-limits",
        in: .advanced,
        title: Phrase("Chat and form limits"),
        summary: Phrase(
            "These stop floods of spam. A refused visitor keeps their text, and sees your email address."
        ),
        VisitorLimitPages.self
    )
}

/// The limits on the visitors of chats and web forms.
struct VisitorLimitPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    var editor: SettingsEditor {
        func count(_ unit: String) -> NumberControl { NumberControl(1...1_000_000, unit: unit) }
        let sizes = ClusterSettings.lineBounds
        let limits = [
            setting(
                "visitor-cases",
                t("Limit for each network address"),
                count(t("new cases in 10 minutes")),
                hint: t("Visitors in one office or school often share an address.")
            ),
            setting(
                "widget-cases",
                t("Limit for each widget"),
                count(t("new cases an hour, on each node")),
                hint: t(
                    "Further ones wait in the Trash for review. Signed-in customers don't count."
                )
            ),
            setting(
                "suspended-cases",
                t("Limit for messages that wait for review"),
                count(t("suspended cases")),
                hint: t("Further ones are refused. Each 64 kB of a message counts as one more.")
            ),
            setting("visitor-lines", t("Limit for each chat"), count(t("messages a minute"))),
            setting(
                "visitor-line-bytes",
                t("Longest chat message"),
                NumberControl(Int(sizes.lowerBound)...Int(sizes.upperBound), unit: t("bytes")),
                hint: t("An English letter is one byte. Other letters take two or three.")
            ),
        ]
        let proxies = setting(
            "trusted-proxies",
            t("Trusted proxies"),
            LineList(separator: " ") {
                $0
            } check: { text, t in
                AddressRange(text) == nil ? t("“\(text)” is not a network address.") : nil
            },
            hint: t(
                "One address or range on each line, such as \("10.0.0.0/8"). Each must pass on the visitor's address, as the guide describes."
            )
        )
        let seen: HTML = """
            <p class="soft">\(t.markup("The server sees you at \("<code>\(request.browserAddress)</code>" as HTML). If that is your load balancer's address, all visitors share one limit until you list it here."))</p>
            """
        return SettingsEditor(
            subject: settings,
            groups: [
                .init(properties: limits),
                .init(title: t("Behind a load balancer"), properties: [proxies], footer: seen),
            ]
        )
    }
}
