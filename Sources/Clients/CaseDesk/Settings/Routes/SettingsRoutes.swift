import CaseClient
import HTTP1Transport
import Hummingbird
import Translations
import WebPages

extension Area {
    /// The pages on which admins set the desk up.
    static let settings = Area(loads: ["Settings"], routes: DeskRoutes.addSettings)
}

extension DeskRoutes {
    /// A save reads and merges again this often if the directory changes under it. Each change of
    /// availability does that.
    static let saveAttemptsMax = 5

    typealias SettingsStep =
        @Sendable (SettingsCalls, SettingsData, FormValues) async throws -> Response

    fileprivate func addSettings(to router: DeskRouter) {
        page(router, "settings") { session, _, _ in
            let first = SettingsSection.all(for: session.me).first
            return .redirect(to: first?.path ?? Self.home(of: session.me))
        }
        for section in SettingsSection.allCases
        where ![.blocked, .mailboxes, .telephone, .tokens, .backup, .audit].contains(section) {
            get(router, section.path, section, show)
            post(router, section.path, section) { try await save($0, $1, $2, on: \.editPage) }
            guard section.subject != nil else { continue }
            get(router, "\(section.path)/new", section) { _, data, _ in
                html(try Self.found(data.newPage).html())
            }
            post(router, "\(section.path)/new", section) {
                try await save($0, $1, $2, on: \.newPage)
            }
            post(router, "\(section.path)/remove", section, remove)
            post(router, "\(section.path)/restore", section, restore)
        }
        get(router, SettingsSection.audit.path, .audit) { calls, data, _ in
            html(try await audit(calls, data))
        }
        post(router, "\(SettingsSection.audit.path)/restore", .audit, restore)
        addAccess(to: router)
        addTriggers(to: router)
        addBlockedSenders(to: router)
        addMailboxes(to: router)
        addWidgets(to: router)
        addTelephone(to: router)
        addTokens(to: router)
        addWebhooks(to: router)
        addModels(to: router)
        addBackup(to: router)
    }

    func get(
        _ router: DeskRouter,
        _ path: String,
        _ section: SettingsSection,
        _ step: @escaping SettingsStep
    ) {
        staffPage(router, RouterPath(path)) { session, request, _ in
            try await run(step, in: section, session, request, FormValues())
        }
    }

    func post(
        _ router: DeskRouter,
        _ path: String,
        _ section: SettingsSection,
        _ step: @escaping SettingsStep
    ) {
        staffForm(router, RouterPath(path)) { session, request, _, form in
            try await run(step, in: section, session, request, form)
        }
    }

    private func run(
        _ step: SettingsStep,
        in section: SettingsSection,
        _ session: Session,
        _ request: Request,
        _ form: FormValues
    ) async throws -> Response {
        // The cluster refuses the changes too, but lets all staff read most of the lists.
        guard SettingsSection.all(for: session.me).contains(section) else {
            throw CaseClientError(
                code: .permissionDenied,
                kind: ErrorKind.wrongRole.rawValue,
                message: "these settings need an admin"
            )
        }
        var data = SettingsData(session: session, section: section)
        data.query = try FormValues(decoding: Array((request.uri.query ?? "").utf8))
        if let back = form.given("back") { data.query["back"] = back }
        data.origin = origin(of: request)
        data.browserAddress = HTTP1Connection.current?.senderAddress?.description ?? ""
        let calls = SettingsCalls(client: client, session: session)
        return try await step(calls, calls.load(data), form)
    }

    static func found<Value>(_ value: Value?) throws(CaseClientError) -> Value {
        if let value { return value }
        throw CaseClientError(
            code: .notFound,
            kind: ErrorKind.notFound.rawValue,
            message: "the entry is not in the directory"
        )
    }

    /// Runs `calls`, and returns their error for the page to show. A session that has ended is thrown.
    static func failure(of calls: () async throws -> Void) async throws -> CaseClientError? {
        do {
            try await calls()
            return nil
        } catch {
            guard let error = error as? CaseClientError, error.code != .unauthenticated else {
                throw error
            }
            return error
        }
    }

    @Sendable func show(_: SettingsCalls, _ data: SettingsData, _: FormValues) throws -> Response {
        // Most companies have one widget, so its sections open the first instead of a list.
        let isList = ![nil, "widget"].contains(data.section.subject) && data.query["name"].isEmpty
        return html(isList ? data.listPage() : try Self.found(data.editPage).html())
    }

    /// Merges a form with the stored entry and saves it. A refused form comes back as it was typed.
    func save(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues,
        on editPage: (SettingsData) -> EditPage?
    ) async throws -> Response {
        var (data, attempts) = (data, 0)
        while true {
            let page = try Self.found(editPage(data))
            let editor = page.editor
            var form = Form(data.t, typed)
            var entry = editor.apply(&form)
            guard form.isValid else { return html(page.html(form), status: .badRequest) }
            let error = try await Self.failure {
                if editor.isNew {
                    entry = try await calls.add(entry, data)
                } else {
                    try await calls.save(entry, replacing: editor.original, data)
                }
            }
            guard let error else {
                if editor.isNew, case .widget(let added) = entry {
                    return .redirect(to: data.url(nil, ["name": added.name, "saved": "yes"]))
                }
                if case .webhook(let saved) = entry {
                    return .redirect(to: data.url(nil, ["name": saved.name, "saved": "yes"]))
                }
                guard editor.isNew, case .principal(let added) = entry else {
                    return .redirect(to: data.back ?? page.saved)
                }
                return try await admit(added, calls, data)
            }
            attempts += 1
            guard error.kind == .directoryChanged, attempts < Self.saveAttemptsMax else {
                editor.reject(error, in: &form)
                return html(page.html(form), status: Self.status(of: error))
            }
            data = try await calls.load(data)
        }
    }

    @Sendable private func remove(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ form: FormValues
    ) async throws -> Response {
        let (name, subject) = (data.query["name"], data.section.subject ?? "")
        let error = try await Self.failure {
            try await calls.remove(subject, named: name, calls.options(key: form["key"]))
        }
        guard let error else { return .redirect(to: data.url(nil, ["removed": name])) }
        let notice = SettingsPage.failure(data.obstacle(toRemoval: error))
        return html(
            try Self.found(data.editPage).html(notice: notice),
            status: Self.status(of: error)
        )
    }

    @Sendable func restore(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ form: FormValues
    ) async throws -> Response {
        let error = try await Self.failure {
            let options = calls.options(key: form["key"])
            try await client.directory.restore(form["subject"], form["name"], options: options)
        }
        guard let error else { return .redirect(to: data.url(nil, ["restored": "yes"])) }
        let notice = SettingsPage.failure(data.obstacle(toRestoring: error))
        let page = SettingsPage(data: data, title: data.t("Restore"), notice: notice)
        return html(page.html, status: Self.status(of: error))
    }

    private func audit(_ calls: SettingsCalls, _ data: SettingsData) async throws -> HTML {
        let changes = try await client.directory.changes(
            below: UInt64(data.query["below"]) ?? 0,
            limit: AuditPage.rowsMax,
            options: calls.options
        )
        var page = AuditPage(data: data, changes: changes)
        if !data.query["verify"].isEmpty {
            page.verdict = try await client.directory.verifyChanges(options: calls.options)
        }
        return page.html
    }
}
