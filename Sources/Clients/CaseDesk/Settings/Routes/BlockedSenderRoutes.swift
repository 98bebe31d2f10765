import CaseClient
import CaseDirectory
import Hummingbird
import WebPages

extension DeskRoutes {
    func addBlockedSenders(to router: DeskRouter) {
        let path = SettingsSection.blocked.path
        get(router, path, .blocked) { calls, data, _ in
            html(try await blockedSenders(calls, data, Form(data.t)).html)
        }
        post(router, path, .blocked) { calls, data, typed in
            var form = Form(data.t, typed)
            let (sender, options) = (form["sender"], calls.options(key: typed["key"]))
            let error = try await Self.failure {
                try await client.directory.blockSender(sender, options: options)
            }
            guard let error else {
                // Only a domain goes into the URL: an address or a number is personal data.
                let name = BlockedSenderRecord.name(for: sender) ?? ""
                let blocked = BlockedSenderRecord.isDomain(name) ? name : "yes"
                return .redirect(to: data.url(nil, ["blocked": blocked]))
            }
            form.reject("sender", data.obstacle(toBlocking: error))
            let page = try await blockedSenders(calls, data, form)
            return html(page.html, status: Self.status(of: error))
        }
        post(router, "\(path)/unblock", .blocked) { calls, data, form in
            let options = calls.options(key: form["key"])
            let error = try await Self.failure {
                try await client.directory.unblockSender(form["sender"], options: options)
            }
            guard let error, error.kind != .notFound else {
                return .redirect(to: data.url(nil, ["unblocked": "yes"]))
            }
            var page = try await blockedSenders(calls, data, Form(data.t))
            page.notice = SettingsPage.failure(data.t.refusal(error))
            return html(page.html, status: Self.status(of: error))
        }
    }

    private func blockedSenders(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ form: Form
    ) async throws -> BlockedSendersPage {
        let senders = try await client.directory.blockedSenders(options: calls.options)
        return BlockedSendersPage(data: data, senders: senders, form: form)
    }
}

extension SettingsData {
    fileprivate func obstacle(toBlocking error: CaseClientError) -> String {
        switch error.kind {
        case .invalid:
            t("Enter an email address, a domain or a phone number that is not your own.")
        case .tooMany: t("The list is full. Unblock a sender first.")
        default: t.refusal(error, namesField: false)
        }
    }
}
