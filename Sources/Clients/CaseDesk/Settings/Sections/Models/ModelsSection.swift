import CaseClient
import CaseDirectory
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let models = SettingsSection(
        "models",
        in: .apps,
        title: Phrase("AI models"),
        summary: Phrase("Both are optional. Suggestions and the AI agent work without them."),
        ModelPages.self
    )
}

/// The two model endpoints, and their test.
struct ModelPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings())
    }

    static func add(_ routes: SectionRoutes) {
        addForm(routes)
        routes.post("/test") { calls, _ in
            let tests = try await calls.client.assistant.testEndpoints(options: calls.options)
            let outcomes = tests.map { outcome($0, calls.t) }
            return Response(try await load(calls).page.html(notice: "\(outcomes)"))
        }
    }

    var page: EditPage<SettingTexts> {
        var page = formPage
        if ["embedding-url", "model-url"].contains(where: { !settings[$0, default: ""].isEmpty }) {
            let action = url("\(section.path)/test")
            page.actions = SettingsPage.button(t("Test the saved models"), action: action)
        }
        return page
    }

    var editor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            groups: [
                .init(
                    title: t("Embedding model"),
                    properties: endpoint(
                        ("embedding-url", t("URL of the embedding model")),
                        ("embedding-model", t("Name of the embedding model")),
                        ("embedding-key", t("API key for the embedding model")),
                        purpose: t(
                            "It finds the right article more often. It gets all articles, and customers' questions."
                        )
                    )
                ),
                .init(
                    title: t("Language model"),
                    properties: endpoint(
                        ("model-url", t("URL of the language model")),
                        ("model-name", t("Name of the language model")),
                        ("model-key", t("API key for the language model")),
                        purpose: t(
                            "It drafts replies and summarizes cases. It gets a case's messages when an agent asks."
                        )
                    )
                ),
            ]
        )
    }

    private func endpoint(
        _ url: (name: String, label: String),
        _ model: (name: String, label: String),
        _ key: (name: String, label: String),
        purpose: String
    ) -> [Property<SettingTexts>] {
        let example = "http://localhost:11434/v1"
        return [
            setting(
                url.name,
                url.label,
                TextControl(kind: .line("url"), bytesMax: SystemLimits.addressBytesMax),
                hint: purpose + " " + t("Any server with OpenAI's API works, such as \(example)."),
                invalid: t("Enter a URL such as \(example), without a user name or a query.")
            ),
            setting(
                model.name,
                model.label,
                TextControl(),
                hint: t("A server with only one model needs no name.")
            ),
            setting(
                key.name,
                key.label,
                SecretControl(),
                hint: t("It is stored encrypted. If you change the URL, enter the key again."),
                invalid: t("Enter the URL, and a key without spaces.")
            ),
        ]
    }

    private static func outcome(_ test: EndpointTest, _ t: Language) -> HTML {
        let (isEmbedding, time) = (test.setting == "embedding-url", Int(test.milliseconds))
        guard test.error.isEmpty else {
            return SettingsPage.failure(
                isEmbedding
                    ? t("The embedding model does not work.")
                    : t("The language model does not work."),
                because: test.error
            )
        }
        return SettingsPage.success(
            isEmbedding
                ? t("The embedding model answered in \(time) ms.")
                : t("The language model answered in \(time) ms.")
        )
    }
}

/// A secret that is never shown. An empty field keeps the stored one.
struct SecretControl: Control {
    func inputs(for stored: String, named name: String) -> [String: String] {
        [name: "", "\(name).saved": stored]
    }

    func stored(from form: inout Form, named name: String) -> String {
        guard form[name].isEmpty else { return form[name] }
        return form["\(name).remove"].isEmpty ? form["\(name).saved"] : ""
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (t, saved) = (field.form.t, field.form.values["\(field.name).saved"])
        (field.kind, field.attributes) = (.line("password"), #"autocomplete="new-password""#)
        guard !saved.isEmpty else { return field.html }
        field.attributes = #"\#(field.attributes) placeholder="\#(t("A key is saved"))""#
        let remove = field.form.field("\(field.name).remove", t("Remove the saved key"))
        return "\(field)\(Frame.hidden("\(field.name).saved", saved))\(Toggle().html(remove))"
    }

    func words(for stored: String, _ t: Language) -> String { stored.isEmpty ? "" : "••••••••" }
}
