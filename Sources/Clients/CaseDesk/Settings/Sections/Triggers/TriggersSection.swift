import CaseClient
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let triggers = SettingsSection(
        "triggers",
        in: .workflow,
        title: Phrase("Triggers"),
        summary: Phrase(
            "Triggers act once on each new case. If several set the same value, the first one wins."
        ),
        isForSupervisors: true,
        TriggerPages.self
    )
}

/// The triggers, which can also be tested, moved, and turned on or off.
struct TriggerPages: EntryPages {
    let request: SettingsRequest
    let triggers: [Trigger]
    let queues: [Queue]
    let replies: [SavedReply]
    let fields: [CustomField]
    /// The result of "Test" on a trigger's form.
    var triggerTest: TestTriggerResponse?

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            triggers: calls.triggers(),
            queues: calls.queues(),
            replies: calls.replies(),
            fields: calls.fields()
        )
    }

    var entries: [Trigger] { triggers }
    var addLabel: String { t("Add trigger") }
    var list: HTML { TriggerList(data: self).html }

    func page(of trigger: Trigger) -> EditPage<Trigger> {
        entryPage(trigger, title: trigger.name, remove: t("Remove trigger"))
    }

    var auditLabels: [AuditLabel] {
        [
            AuditLabel("disabled", t("Off"), Toggle()),
            AuditLabel("no_acknowledgement", t("Send no acknowledgement"), Toggle()),
            AuditLabel("fields", t("Custom fields")),
        ] + editor(of: Trigger()).auditLabels
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        if said.change.added { return t.markup("\(who) added the trigger \(what).") }
        if said.change.removed { return t.markup("\(who) removed the trigger \(what).") }
        return switch said.field {
        case "disabled" where said.change.fields[0].newValue.isEmpty:
            t.markup("\(who) turned on the trigger \(what).")
        case "disabled": t.markup("\(who) turned off the trigger \(what).")
        case "position": t.markup("\(who) moved the trigger \(what).")
        default: t.markup("\(who) changed the trigger \(what).")
        }
    }

    static func add(_ routes: SectionRoutes) {
        addEntries(routes)
        routes.post("/test") { calls, typed in try await runTest(typed, calls) }
        routes.post("/change") { calls, form in try await change(form, calls) }
    }

    /// Shows the form again as it was typed, with the cases that its conditions match.
    private static func runTest(
        _ typed: FormValues,
        _ calls: SettingsCalls
    ) async throws -> Response {
        func page(_ pages: TriggerPages) throws -> EditPage<Trigger> {
            try pages.query["name"].isEmpty ? pages.newPage : pages.namedPage()
        }
        var pages = try await load(calls)
        let editor = try page(pages).editor
        var checked = Form(calls.t, typed)
        let trigger = editor.apply(&checked)
        // A test needs neither a name nor an action.
        var form = Form(calls.t, checked.values)
        for name in pages.conditions.map(\.name) {
            if let message = checked.errors[name] { form.reject(name, message) }
        }
        guard form.isValid else { return Response(try page(pages).html(form), status: .badRequest) }
        let error = try await DeskRoutes.failure {
            pages.triggerTest = try await calls.client.triggers.test(
                trigger,
                options: calls.options
            )
        }
        if let error { editor.reject(error, in: &form) }
        return Response(try page(pages).html(form), after: error)
    }

    /// Performs a button of the list. It names the result, so a repeated request changes nothing more.
    private static func change(_ form: FormValues, _ calls: SettingsCalls) async throws -> Response
    {
        let step = form["step"].split(separator: " ").map(String.init)
        var attempts = 0
        while true {
            let version = try await calls.directory.directoryVersion(options: calls.options)
            let pages = try await load(calls)
            let old = try DeskRoutes.found(pages.entry)
            var new = old
            switch step.first {
            case "on", "off": new.disabled = step == ["off"]
            default: new.position = step.last.flatMap { UInt32($0) } ?? old.position
            }
            let error = try await DeskRoutes.failure {
                try await calls.save(new, replacing: old, if: .directoryVersion(version))
            }
            guard let error else {
                return .redirect(
                    to: calls.url(nil, ["changed": old.name, "step": step.first ?? ""])
                )
            }
            attempts += 1
            guard error.kind == .directoryChanged, attempts < SettingsCalls.saveAttemptsMax else {
                let notice = SettingsPage.failure(calls.t.refusal(error))
                return Response(pages.overview(notice: notice), after: error)
            }
        }
    }
}

extension Trigger: SettingsEntry {}

extension SettingsCalls {
    /// Names the first trigger that `uses` an entry, which then can't be removed.
    func obstacle(ofTrigger uses: (Trigger) -> Bool) async throws -> String? {
        guard let trigger = try await triggers().first(where: uses) else { return nil }
        return t("The trigger “\(trigger.name)” uses this. Change the trigger first.")
    }
}
