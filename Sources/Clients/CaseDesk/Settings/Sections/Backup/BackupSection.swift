import CaseClient
import Foundation
import HTTPTypes
import Hummingbird
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let backup = SettingsSection(
        "backup",
        in: .advanced,
        title: Phrase("Backup"),
        BackupPages.self
    )
}

/// Starts the backup, or shows how up to date it is and when a restore was last tested.
struct BackupPages: SectionPages {
    static let retention = DurationControl(units: [.days], range: .days(1) ... .days(3_660))
    /// The page reports a problem if the backup lags behind the cluster by more than this many
    /// seconds.
    private static let lagSecondsMax: Int64 = 60

    let request: SettingsRequest
    let status: BackupStatus
    /// The form that starts a backup, or replaces the credentials of a running one.
    var form: Form
    var notice: HTML = .nothing

    static func load(_ calls: SettingsCalls) async throws -> Self {
        let status = try await calls.client.backups.status(options: calls.options)
        let form = status.target.map { Form(calls.t, S3Fields.values(of: $0)) } ?? newForm(calls.t)
        return Self(request: calls.request, status: status, form: form)
    }

    /// The form as it first appears, with a new random key.
    static func newForm(_ t: Language) -> Form {
        let key = Hex.encode(
            (0..<SealedBytes.keyBytes).map { _ in UInt8.random(in: .min ... .max) }
        )
        return Form(t, FormValues(["keep": "30", "keep.unit": "d", "encryption-key": key]))
    }

    /// Checks the form, and returns the request that it stands for.
    static func creation(_ form: inout Form) -> CreateBackupRequest {
        let (t, location) = (form.t, form.required("location"))
        var request = CreateBackupRequest()
        request.target.location = location
        if location.hasPrefix("s3://") {
            (request.target, request.secret) = S3Fields.read(&form, location: location)
        } else if !location.hasPrefix("/") {
            form.reject("location", t("Enter \("s3://BUCKET/FOLDER"), or a folder's full path."))
        }
        request.keepMs = TimeSpan(retention.stored(from: &form, named: "keep"))?.milliseconds ?? 0
        request.key = form["encryption-key"]
        request.encrypt = !request.key.isEmpty
        guard !request.key.isEmpty else { return request }
        if Hex.decode(request.key)?.count != SealedBytes.keyBytes {
            form.reject("encryption-key", t("A key has 64 hexadecimal digits."))
        }
        if form["kept"].isEmpty { form.reject("kept", t("Tick the box to confirm.")) }
        return request
    }

    var html: HTML {
        let content: HTML =
            status.target.map { "\(extent(at: $0.location))\(drill)\(access)\(stop)" } ?? start
        return SettingsPage(request: request, notice: notice, content: content).html
    }

    private var start: HTML {
        let off = S3Fields.verbatim
        let isOpen = form["location"].hasPrefix("s3://")
        let fields: HTML = """
            \(form.field("location", t("Location"), hint: t("An empty folder that every node sees under the same path, or \("s3://BUCKET/FOLDER")."), isRequired: true, attributes: off))\
            <details class="fold"\(isOpen ? " open" : "")><summary>\(Icon.down.html())\(t("Access to S3"))</summary><section>\
            \(S3Fields.html(form))</section></details>\
            \(Self.retention.html(form.field("keep", t("Keep backups for"))))\
            \(form.field("encryption-key", t("Encryption key"), hint: t("The backup can't be restored without it. Leave it empty for no encryption."), attributes: off))\
            \(form.field("kept", t("I have stored the key somewhere else"), .checkbox))\(rescueAdvice)
            """
        let markup = form.html(
            action: url(),
            key: key,
            submit: t("Start backup"),
            attributes: "data-plain",
            "\(Frame.hidden("step", "create"))\(fields)"
        )
        return """
            <p class="callout">\(t("There is no backup. Without one, a mistake or the loss of your machines can't be undone."))</p>\(markup)
            """
    }

    private var rescueAdvice: HTML {
        let file: HTML = #"<code translate="no">rescue.json</code>"#
        let advice = t.markup(
            "Once the backup has started, copy the file \(file) from a node's data directory to a safe place. It has all that a restore needs."
        )
        let limit = t("Files that have moved to object storage are not in the backup.")
        return #"<p><b>\#(advice)</b></p><p class="soft">\#(limit)</p>"#
    }

    private func extent(at location: String) -> HTML {
        let (from, until) = (status.restorableFromMs, status.restorableUntilMs)
        let doubtful = max(status.gapUntilMs, status.damagedBeforeMs)
        var lines: [HTML] = [
            until == 0
                ? "<p>\(t("The first copy is being made."))</p>"
                : "<p>\(t.markup("You can restore any time from \(Frame.time(from)) to \(Frame.time(until))."))</p>"
        ]
        if !status.encrypted {
            lines.append(
                #"<p class="soon">\#(t("Anyone who can read this location can read all cases. To encrypt the backup, move it to a new folder."))</p>"#
            )
        }
        lines.append(rescueAdvice)
        if doubtful > 0 {
            let words = t.markup("Some times before \(Frame.time(doubtful)) can't be restored.")
            lines.append(#"<p class="soon">\#(words)</p>"#)
        }
        if until > 0, status.ageMs > Self.lagSecondsMax * 1_000 {
            lines.append(SettingsPage.failure(t("The latest changes are not in the backup.")))
        }
        lines += status.problems.map {
            SettingsPage.failure(
                t("Node \($0.nodeID) can't write to the backup."),
                because: $0.reason
            )
        }
        return """
            <section class="card"><h2 translate="no">\(location)</h2>\
            <p class="soft">\(status.encrypted ? t("Encrypted") : t("Not encrypted"))</p>\(lines)</section>
            """
    }

    private var drill: HTML {
        let last: HTML =
            status.verifiedAtMs == 0
            ? "\(t("No test restore has passed yet."))"
            : t.markup("Last passed: \(Frame.time(status.verifiedAtMs))")
        let failure: HTML? =
            status.drill.error.isEmpty
            ? nil
            : SettingsPage.failure(
                t("The last test restore failed."),
                because: status.drill.error.replacing("; ", with: "\n")
            )
        return """
            <section><h2>\(t("Test restore"))</h2><p class="soft">\(t("Once a week the backup is restored as a test, and every case in it is checked."))</p>
            <p>\(last)</p>\(failure)<form method="post" action="\(url())" \(status.drillRunning ? "data-poll" : "")>\
            \(Frame.hidden("step", status.drillRunning ? "wait" : "start"))\
            <button>\(status.drillRunning ? t("Testing …") : t("Test a restore now"))</button></form></section>
            """
    }

    private var access: HTML? {
        guard status.target?.location.hasPrefix("s3://") == true else { return nil }
        let fields: HTML = "\(Frame.hidden("step", "access"))\(S3Fields.html(form))"
        return """
            <details class="fold apart"\(form["step"] == "access" ? " open" : "")><summary>\(Icon.down.html())\(t("Access to S3"))</summary><section>\
            \(form.html(action: url(), key: key, submit: t("Save"), attributes: "data-plain", fields))</section></details>
            """
    }

    /// Stopping deletes the stored key, so it can't be undone with one click.
    private var stop: HTML {
        """
        <details class="fold apart"><summary>\(Icon.down.html())\(t("Stop or move the backup"))</summary><section>\
        <p>\(t("The data that is backed up stays. To resume, you need the location, its sign-in and the key again."))</p>\
        \(SettingsPage.button(t("Stop backup"), action: url(), ["step": "stop"], look: "danger"))</section></details>
        """
    }
}

extension BackupPages {
    static func add(_ routes: SectionRoutes) {
        for path in [routes.section.path, "/backup"] {
            routes.get(at: path) { calls, _ in Response(try await load(calls).html) }
            routes.post(at: path) { calls, typed in try await perform(typed, calls) }
        }
    }

    /// Performs the form's `step`, if it has one, and shows the backup's state.
    private static func perform(
        _ typed: FormValues,
        _ calls: SettingsCalls
    ) async throws -> Response {
        let (backups, options, t) = (calls.client.backups, calls.options, calls.t)
        var notice = HTML.nothing
        switch typed["step"] {
        case "start": try await backups.verify(options: options)
        case "stop":
            try await backups.stop(options: options)
            notice = SettingsPage.success(t("The backup was stopped."))
        case "create", "access": return try await save(typed, calls)
        default: break
        }
        var page = try await load(calls)
        page.notice = notice
        return Response(page.html)
    }

    private static func save(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response {
        var (page, request) = (try await load(calls), CreateBackupRequest())
        let (t, isNew) = (calls.t, typed["step"] == "create")
        page.form = Form(t, typed)
        if isNew {
            request = creation(&page.form)
        } else if let location = page.status.target?.location {
            // For the same location, the cluster keeps the key and the retention.
            (request.target, request.secret) = S3Fields.read(&page.form, location: location)
        } else {
            return .redirect(to: calls.url(nil, [:]))
        }
        guard page.form.isValid else { return Response(page.html, status: .badRequest) }
        let error = try await DeskRoutes.failure { [request] in
            try await calls.client.backups.create(request, options: calls.options)
        }
        guard let error else {
            return .redirect(to: calls.request.back ?? calls.url(nil, ["saved": "yes"]))
        }
        guard error.limit == nil else {
            page.form.reject(error, fields: ["access_key": "access-key", "key": "encryption-key"])
            return Response(page.html, status: .badRequest)
        }
        if isNew, error.field == "target" {
            page.form.reject("location", t("Check this location, or choose another."))
        }
        page.notice = SettingsPage.failure(
            isNew ? t("The backup could not be started.") : t("The bucket can't be used."),
            because: error.message(without: "target")
        )
        return Response(page.html, status: DeskRoutes.status(of: error))
    }

    static var audit: [AuditDescriptions] {
        let words = AuditDescriptions(
            subject: "backup",
            sentence: { sentence($0) },
            details: { calls in
                let t = calls.t
                let keep = AuditLabel("keep", t("Keep backups for"), retention)
                return AuditDescriptions.Details(labels: [
                    AuditLabel("location", t("Location")), keep,
                ])
            }
        )
        return [words]
    }

    private static func sentence(_ said: AuditSentence) -> HTML {
        let (t, who) = (said.t, said.who)
        return said.choose(
            added: t.markup("\(who) started the backup."),
            removed: t.markup("\(who) stopped the backup."),
            changed: t.markup("\(who) changed the backup.")
        )
    }
}
