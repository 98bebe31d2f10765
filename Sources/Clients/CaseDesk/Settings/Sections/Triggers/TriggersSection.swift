import CaseClient
import CaseLabels
import Foundation
import Hummingbird
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let triggers = SettingsSection(
        "triggers",
        in: .workflow,
        title: Phrase("Triggers"),
        summary: Phrase(
            "Triggers act when a case is created or changes, or after a time. If several set the same value, the first one wins."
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
    let staff: [User]
    let webhooks: [String]
    /// The result of "Test" on a trigger's form.
    var triggerTest: TestTriggerResponse?
    /// The triggers on time that were just saved, with the number of due cases that each leaves out.
    var leftOut: [(trigger: Trigger, count: UInt32)] = []

    /// A trigger that began within this time was saved by the step that led to the list.
    private static let recentSeconds = 60.0
    /// One step saves its triggers within this time of each other.
    private static let stepMsMax: Int64 = 2_000
    /// A template has at most two triggers.
    private static let recentMax = 2

    static func load(_ calls: SettingsCalls) async throws -> Self {
        let (api, options) = (calls.client.triggers, calls.options)
        var pages = try await Self(
            request: calls.request,
            triggers: calls.triggers(),
            queues: calls.queues(),
            replies: calls.replies(),
            fields: calls.fields(),
            staff: calls.staff(),
            webhooks: api.webhookNames(options: options)
        )
        let query = calls.query
        guard query["saved"] == "yes" || query["restored"] == "yes" || query["step"] == "on" else {
            return pages
        }
        let newest = pages.triggers.map(\.activeSince.rawValue).max() ?? 0
        let recently = Int64((calls.session.now.timeIntervalSince1970 - recentSeconds) * 1_000)
        let start = max(recently, newest - stepMsMax)
        let recent = pages.triggers.filter {
            $0.runsOn == .timeInStatus && !$0.disabled && $0.activeSince.rawValue > start
        }
        for trigger in recent.sorted(by: { $0.activeSince < $1.activeSince }).suffix(recentMax) {
            let count = try await api.countDue(trigger, options: options)
            pages.leftOut.append((trigger, count))
        }
        return pages
    }

    var entries: [Trigger] { triggers }
    var addLabel: String { t("Add trigger") }
    var list: HTML { "\(dueNotice)\(TriggerList(data: self).html)\(templates)" }

    private var dueNotice: HTML? {
        guard !leftOut.isEmpty else { return nil }
        let lines = leftOut.map { item -> HTML in
            let (name, count) = (item.trigger.name, Int(item.count))
            let text =
                count == 0
                ? t("No case is due for “\(name)” yet.")
                : t(
                    "\(count) case is already due for “\(name)”, and is left out.",
                    "\(count) cases are already due for “\(name)”, and are left out.",
                    count: count
                )
            return "<p>\(text)</p>"
        }
        let names = leftOut.filter { $0.count > 0 }.enumerated().map {
            Frame.hidden("trigger.\($0.offset)", $0.element.trigger.name)
        }
        let action = url("\(section.path)/include-due")
        let button: HTML? =
            names.isEmpty
            ? nil
            : #"<form method="post" action="\#(action)">\#(names)<button>\#(t("Run on these cases too"))</button></form>"#
        return #"<section class="callout" id="due">\#(lines)\#(button)</section>"#
    }

    func page(of trigger: Trigger) -> EditPage<Trigger> {
        entryPage(trigger, title: trigger.name, remove: t("Remove trigger"))
    }

    var auditLabels: [AuditLabel] {
        let usual = editor(of: Trigger()).auditLabels
        let negated = conditions.filter { $0.apiNames == ["not_\($0.name)"] }.map {
            AuditLabel("not_\($0.name)", t("\($0.label) (is not)"), $0.control)
        }
        return negated + usual + [
            AuditLabel("disabled", t("Off"), Toggle()),
            AuditLabel("fields", t("Set custom fields")),
            AuditLabel("field_values", t("Custom fields")),
            AuditLabel("not_field_values", t("\(t("Custom fields")) (is not)")),
        ]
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
        routes.post("/template") { calls, typed in try await addTemplate(typed, calls) }
        routes.post("/include-due") { calls, form in try await includeDue(form, calls) }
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
        let names = pages.conditions.flatMap { [$0.name, "\($0.name).value"] }
        for name in names {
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
        let (step, name) = (
            form["step"].split(separator: " ").map(String.init), calls.query["name"]
        )
        let refusal = try await change(name, calls) { trigger in
            switch step.first {
            case "on", "off": trigger.disabled = step == ["off"]
            default: trigger.position = step.last.flatMap { UInt32($0) } ?? trigger.position
            }
        }
        return refusal
            ?? .redirect(to: calls.url(nil, ["changed": name, "step": step.first ?? ""]))
    }

    /// The longest wait comes first, so that a customer who is due for two emails gets only its one.
    private static func includeDue(
        _ form: FormValues,
        _ calls: SettingsCalls
    ) async throws -> Response {
        let names = form.all("trigger.")
        let chosen = try await calls.triggers().filter { names.contains($0.name) }
        for trigger in chosen.sorted(by: { $0.hours > $1.hours }) {
            let refusal = try await change(trigger.name, calls) { $0.includeDue = true }
            if let refusal { return refusal }
        }
        return .redirect(to: calls.url(nil, ["saved": "yes"]))
    }

    /// Returns the page that says why the change was refused, or nil.
    private static func change(
        _ name: String,
        _ calls: SettingsCalls,
        edit: (inout Trigger) -> Void
    ) async throws -> Response? {
        var attempts = 0
        while true {
            let version = try await calls.directory.directoryVersion(options: calls.options)
            let old = try DeskRoutes.found(try await calls.triggers().first { $0.name == name })
            var new = old
            edit(&new)
            let error = try await DeskRoutes.failure {
                try await calls.save(new, replacing: old, if: .directoryVersion(version))
            }
            guard let error else { return nil }
            attempts += 1
            guard error.kind == .directoryChanged, attempts < SettingsCalls.saveAttemptsMax else {
                let notice = SettingsPage.failure(calls.t.refusal(error))
                return Response(try await load(calls).overview(notice: notice), after: error)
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
