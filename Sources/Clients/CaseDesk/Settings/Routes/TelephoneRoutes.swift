import CaseChannels
import CaseClient
import Hummingbird
import Translations
import WebPages

extension DeskRoutes {
    func addTelephone(to router: DeskRouter) {
        let path = SettingsSection.telephone.path
        get(router, path, .telephone) { _, data, _ in html(telephonePage(data).html) }
        // The response is a page and not a redirect, because it shows a secret.
        post(router, path, .telephone) { calls, data, _ in
            var secret: String?
            let error = try await Self.failure { secret = try await newWebhookToken(calls, data) }
            var page = telephonePage(try await calls.load(data))
            page.secret = secret
            page.notice = error.map { SettingsPage.failure(data.t.refusal($0)) } ?? .nothing
            return html(page.html, status: error.map(Self.status) ?? .ok)
        }
    }

    private func telephonePage(_ data: SettingsData) -> TelephonePage {
        TelephonePage(data: data, lines: callLog.lines, wrongTokenAt: callLog.wrongTokenAt)
    }

    /// Issues a token to the phone system's channel, which is added first if there is none.
    private func newWebhookToken(
        _ calls: SettingsCalls,
        _ data: SettingsData
    ) async throws -> String {
        var channel = data.staff.first {
            $0.role == .intake && $0.name.hasPrefix(TelephonePage.channel)
        }
        if channel == nil {
            // The identifier follows from the English name, so that it is found in any language.
            let new = Principal.with { ($0.displayName, $0.role) = ("Phone system", .intake) }
            if case .principal(let added) = try await calls.add(.principal(new), data) {
                channel = added
            }
        }
        let name = try Self.found(channel).name
        return try await client.directory.issueToken(for: name, options: calls.options).secret
    }
}
