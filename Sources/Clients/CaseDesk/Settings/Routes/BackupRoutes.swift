import CaseClient
import HTTPTypes
import Hummingbird
import Translations
import WebPages

extension DeskRoutes {
    func addBackup(to router: DeskRouter) {
        for path in [SettingsSection.backup.path, "/backup"] {
            get(router, path, .backup, backup)
            post(router, path, .backup, backup)
        }
    }

    /// Performs the form's `step`, if it has one, and shows the backup's state.
    @Sendable private func backup(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues
    ) async throws -> Response {
        let (backups, options, t) = (client.backups, calls.options, data.t)
        var (form, notice, status) = (BackupPage.newForm(t), HTML.nothing, HTTPResponse.Status.ok)
        switch typed["step"] {
        case "start": try await backups.verify(options: options)
        case "stop":
            try await backups.stop(options: options)
            notice = SettingsPage.success(t("The backup was stopped."))
        case "create":
            form = Form(t, typed)
            let request = BackupPage.request(&form)
            status = .badRequest
            guard form.isValid else { break }
            let error = try await Self.failure {
                try await backups.create(request, options: options)
            }
            guard let error else {
                return .redirect(to: data.back ?? data.url(nil, ["saved": "yes"]))
            }
            guard error.limit == nil else {
                form.reject(error, fields: ["access_key": "access-key", "key": "encryption-key"])
                break
            }
            if error.field == "target" {
                form.reject("location", t("Check this location, or choose another."))
            }
            notice = SettingsPage.failure(
                t("The backup could not be started."),
                because: error.message
            )
            status = Self.status(of: error)
        default: break
        }
        let current = try await backups.status(options: options)
        let page = BackupPage(data: data, status: current, form: form, notice: notice)
        return html(page.html, status: status)
    }
}
