import CaseClient
import HTTPTypes
import Hummingbird
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let storage = SettingsSection(
        "storage",
        in: .advanced,
        title: Phrase("Object storage"),
        summary: Phrase(
            "Older attachments and original emails can move to an S3 bucket, encrypted."
        ),
        StoragePages.self
    )
}

/// Sets the bucket and its credentials, and shows how much has moved there.
struct StoragePages: SectionPages {
    private static let age = DurationControl(
        units: [.days, .hours],
        range: .seconds(1) ... .days(3_660)
    )

    let request: SettingsRequest
    let status: StorageStatus
    var form: Form
    var notice: HTML = .nothing

    static func load(_ calls: SettingsCalls) async throws -> Self {
        let status = try await calls.client.storage.status(options: calls.options)
        var values = S3Fields.values(of: status.target ?? StorageTarget())
        let span = TimeSpan(milliseconds: status.moveAfterMs)
        values.replaceParts(of: "age", with: age.inputs(for: "\(span)", named: "age"))
        return Self(request: calls.request, status: status, form: Form(calls.t, values))
    }

    var html: HTML {
        let fields: HTML = """
            \(Frame.hidden("step", "set"))\
            \(form.field("location", t("Location"), hint: locationHint, isRequired: true, attributes: S3Fields.verbatim))\
            \(Self.age.html(form.field("age", t("Move files after"))))\
            \(S3Fields.html(form, keepsSecret: status.target != nil))
            """
        let submit = status.moving ? t("Save") : t("Start moving files")
        let content: HTML = """
            <p><b>\(t("The bucket has the only copy of these files: the backup leaves them out."))</b></p>\
            \(status.target.map { progress(at: $0.location) })\
            \(form.html(action: url(), key: key, submit: submit, attributes: "data-plain", fields))
            """
        return SettingsPage(request: request, notice: notice, content: content).html
    }

    private var locationHint: String {
        let pattern = "s3://BUCKET/FOLDER"
        return status.target == nil
            ? t("An empty folder in a bucket: \(pattern)")
            : t("The present folder, or a full copy of it: \(pattern)")
    }

    private func progress(at location: String) -> HTML {
        let (moved, local) = (Frame.size(status.movedBytes), Frame.size(status.localBytes))
        let failure: HTML? =
            status.problem.isEmpty
            ? nil
            : SettingsPage.failure(t("The object storage has a problem"), because: status.problem)
        let age = Self.age.words(for: "\(TimeSpan(milliseconds: status.moveAfterMs))", t)
        let when: HTML? =
            status.moving ? #"<p>\#(t("Files move to the bucket after \(age)."))</p>"# : nil
        let stop: HTML =
            status.moving
            ? SettingsPage.button(t("Stop moving files"), action: url(), ["step": "stop"])
            : #"<p class="soft">\#(t("No more files move. Those in the bucket can still be opened."))</p>"#
        return """
            <section class="card"><h2 translate="no">\(location)</h2>\
            <p>\(t("\(moved) are in the bucket, and \(local) on the nodes."))</p>\(when)\(failure)\(stop)</section>
            """
    }

    static func add(_ routes: SectionRoutes) {
        routes.get(at: routes.section.path) { calls, _ in Response(try await load(calls).html) }
        routes.post(at: routes.section.path) { calls, typed in
            guard typed["step"] == "stop" else { return try await set(typed, calls) }
            try await calls.client.storage.stop(options: calls.options)
            return .redirect(to: calls.url(nil, ["saved": "yes"]))
        }
    }

    private static func set(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response {
        var (page, status) = (try await load(calls), HTTPResponse.Status.badRequest)
        page.form = Form(calls.t, typed)
        let (t, location) = (calls.t, page.form.required("location"))
        if !location.hasPrefix("s3://") {
            let hint = page.locationHint
            page.form.reject("location", hint)
        }
        let (target, secret) = S3Fields.read(
            &page.form,
            location: location,
            stored: page.status.target
        )
        let ageMs = TimeSpan(age.stored(from: &page.form, named: "age"))?.milliseconds ?? 0
        guard page.form.isValid else { return Response(page.html, status: status) }
        let error = try await DeskRoutes.failure {
            try await calls.client.storage.set(
                .with { ($0.target, $0.secret, $0.moveAfterMs) = (target, secret, ageMs) },
                options: calls.options
            )
        }
        guard let error else { return .redirect(to: calls.url(nil, ["saved": "yes"])) }
        if error.limit == nil {
            page.notice = SettingsPage.failure(
                t("The bucket can't be used."),
                because: error.message(without: "target")
            )
            status = DeskRoutes.status(of: error)
        } else {
            page.form.reject(error, fields: ["access_key": "access-key"])
        }
        return Response(page.html, status: status)
    }

    static var audit: [AuditDescriptions] {
        let words = AuditDescriptions(
            subject: "storage",
            sentence: { $0.t.markup("\($0.who) changed the object storage.") },
            details: { calls in
                let t = calls.t
                return AuditDescriptions.Details(labels: [
                    AuditLabel("location", t("Location")), AuditLabel("endpoint", t("Server")),
                    AuditLabel("region", t("Region")), AuditLabel("access_key", t("Access key ID")),
                    AuditLabel("move_after", t("Move files after"), age),
                    AuditLabel("moving", t("Move files"), Toggle()),
                ])
            },
            showsValues: { _ in true }
        )
        return [words]
    }
}

/// The fields for a bucket's server and credentials, for the backup and the object storage.
enum S3Fields {
    static let verbatim: HTML = #"autocomplete="off" spellcheck="false""#

    static func values(of target: StorageTarget) -> FormValues {
        FormValues([
            "location": target.location, "endpoint": target.endpoint, "region": target.region,
            "access-key": target.accessKey,
        ])
    }

    static func html(_ form: Form, keepsSecret: Bool = false) -> HTML {
        let t = form.t
        let hint = keepsSecret ? t("Leave it empty to keep the stored one.") : ""
        return """
            \(form.field("access-key", t("Access key ID"), attributes: verbatim))\
            \(form.field("secret", t("Secret access key"), .line("password"), hint: hint, attributes: #"autocomplete="new-password""#))\
            \(form.field("endpoint", t("Server"), .line("url"), hint: t("Leave it empty for Amazon's."), attributes: verbatim))\
            \(form.field("region", t("Region"), attributes: verbatim))
            """
    }

    /// The secret may be empty if the form still has the `stored` target.
    static func read(
        _ form: inout Form,
        location: String,
        stored: StorageTarget? = nil
    ) -> (StorageTarget, secret: String) {
        let target = StorageTarget(
            location: location,
            endpoint: form["endpoint"],
            region: form["region"],
            accessKey: form.required("access-key")
        )
        if stored != nil, target != stored, form["secret"].isEmpty {
            let reason = form.t(
                "Enter it again: you changed the location, server, region or key ID."
            )
            form.reject("secret", reason)
        }
        return (target, target == stored ? form["secret"] : form.required("secret"))
    }
}
