import CaseClient
import Hummingbird
import Translations
import WebPages

extension DeskRoutes {
    func addModels(to router: DeskRouter) {
        post(router, "\(SettingsSection.models.path)/test", .models) { calls, data, _ in
            let tests = try await client.assistant.testEndpoints(options: calls.options)
            return html(data.modelsPage.html(notice: "\(tests.map { Self.outcome($0, data.t) })"))
        }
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
