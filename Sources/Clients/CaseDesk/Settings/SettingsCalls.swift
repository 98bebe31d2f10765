import CaseClient
import Foundation
import Hummingbird
import Translations
import WebPages

/// The cluster's settings by their names.
typealias SettingTexts = [String: String]

/// The calls of one request for a settings page, with its user's token.
struct SettingsCalls: SettingsContent {
    /// A save reads and merges again this often if the directory changes under it. Each change of
    /// availability does that.
    static let saveAttemptsMax = 5

    let desk: DeskRoutes
    var request: SettingsRequest

    var client: CaseClient { desk.client }
    var directory: CaseClient.Directory { client.directory }
    var options: CaseCallOptions { CaseCallOptions(token: session.token) }

    func options(key: String) -> CaseCallOptions {
        CaseCallOptions(idempotencyKey: key.isEmpty ? nil : key, token: session.token)
    }

    // MARK: Reading

    func requestWithStatus() async throws -> SettingsRequest {
        var request = request
        request.status = try await client.cluster.status(options: options)
        return request
    }

    func settings() async throws -> SettingTexts {
        let all = try await client.cluster.settings(options: options)
        return Dictionary(all.map { ($0.name, $0.value) }) { $1 }
    }

    func queues() async throws -> [Queue] {
        Self.sorted(try await directory.queues(options: options), by: \.title)
    }

    func teams() async throws -> [Team] {
        Self.sorted(try await directory.teams(options: options), by: \.title)
    }

    /// People and programs, without customers.
    func staff() async throws -> [User] {
        let all = try await directory.users(options: options)
        return Self.sorted(all.filter { $0.role != .requester }, by: \.title)
    }

    /// The tokens that are still valid.
    func tokens() async throws -> [Token] {
        let now = session.now
        return try await directory.tokens(options: options).filter {
            !$0.revoked && $0.expiresAt.map { $0 > now } ?? true
        }
    }

    func replies() async throws -> [SavedReply] {
        Self.sorted(try await directory.savedReplies(options: options), by: \.name)
    }

    func fields() async throws -> [CustomField] { try await directory.fields(options: options) }

    /// In the order in which they run.
    func triggers() async throws -> [Trigger] {
        try await client.triggers.list(options: options)
    }

    func widgets() async throws -> [Widget] { try await directory.widgets(options: options) }

    private static func sorted<Entry>(_ entries: [Entry], by title: (Entry) -> String) -> [Entry] {
        entries.map { ($0, title($0).lowercased()) }.sorted { $0.1 < $1.1 }.map(\.0)
    }

    // MARK: Saving

    /// Merges a form with what is stored, and hands the result to `save`. A refused form comes back
    /// as it was typed.
    ///
    /// `save` also gets the condition that nothing has changed since `load`. If it throws
    /// `directoryChanged`, both run again.
    func submit<Subject>(
        _ typed: FormValues,
        on load: () async throws -> EditPage<Subject>,
        save: (Subject, EditPage<Subject>, DirectoryCondition) async throws -> Response
    ) async throws -> Response {
        var attempts = 0
        while true {
            let version = try await directory.directoryVersion(options: options)
            let page = try await load()
            var form = Form(t, typed)
            let changed = page.editor.apply(&form)
            guard form.isValid else { return Response(page.html(form), status: .badRequest) }
            do {
                return try await save(changed, page, .directoryVersion(version))
            } catch let error as CaseClientError where error.code != .unauthenticated {
                attempts += 1
                if error.kind == .directoryChanged, attempts < Self.saveAttemptsMax { continue }
                page.editor.reject(error, in: &form)
                return Response(page.html(form), status: DeskRoutes.status(of: error))
            }
        }
    }

    /// Brings back the removed entry that the form of a `restoreButton` names.
    func restore(_ subject: String, _ form: FormValues) async throws -> Response {
        let error = try await DeskRoutes.failure {
            try await directory.restore(subject, form["name"], options: options(key: form["key"]))
        }
        guard let error else { return .redirect(to: url(nil, ["restored": "yes"])) }
        let notice = SettingsPage.failure(obstacle(toRestoring: error))
        let page = SettingsPage(request: request, title: t("Restore"), notice: notice)
        return Response(page.html, status: DeskRoutes.status(of: error))
    }

    private func obstacle(toRestoring error: CaseClientError) -> String {
        switch error.kind {
        case .exists, .inUse:
            t("It can't be restored, because its name or an address is in use again.")
        case .invalid where error.namesUnknownItem:
            t("It can't be restored before the teams, queues and people that it refers to.")
        default: t.refusal(error)
        }
    }
}

extension Response {
    /// Shows a page with the status of the step that led to it.
    init(_ page: HTML, after error: CaseClientError?) {
        self.init(page, status: error.map(DeskRoutes.status) ?? .ok)
    }
}
