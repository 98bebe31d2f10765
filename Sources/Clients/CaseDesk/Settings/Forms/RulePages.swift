import CaseClient
import CaseDirectory
import CaseModel
import Hummingbird
import Translations
import WebPages

/// A value that the company has, and that a queue may override.
struct CompanyRule {
    let rule: QueueRule
    let label: String
    let control: any Control
    var hint = ""
    /// Follows the hint of a text, also in a queue's form.
    var placeholderHint = ""
}

struct CompanyRuleGroup {
    var title = ""
    let rules: [CompanyRule]
    /// Renders what stands below the fields, given a queue's name, or "" for the company.
    var footer: (String) -> HTML? = { _ in nil }
}

/// A section of rules, with a tab for the company and one for each queue. A queue's value is "As
/// the company" until it is overridden.
protocol RulePages: SettingsFormPages {
    var settings: SettingTexts { get }
    var queues: [Queue] { get }
    var groups: [CompanyRuleGroup] { get }
    /// The properties that only a queue has.
    var queueProperties: [Property<Queue>] { get }
}

extension RulePages {
    var queueProperties: [Property<Queue>] { [] }

    /// The company's form.
    var editor: SettingsEditor {
        let all = groups.map { group -> SettingsEditor.Group in
            let properties = group.rules.map { one -> Property<SettingTexts> in
                let hint = [one.hint, one.placeholderHint].filter { !$0.isEmpty }
                return setting(
                    one.rule.rawValue,
                    one.label,
                    one.control,
                    hint: hint.joined(separator: " ")
                )
            }
            return SettingsEditor.Group(
                title: group.title,
                properties: properties,
                footer: group.footer("")
            )
        }
        return SettingsEditor(subject: settings, groups: all)
    }

    func editor(of queue: Queue) -> Editor<Queue> {
        let all = groups.map { group -> Editor<Queue>.Group in
            Editor<Queue>.Group(
                title: group.title,
                properties: group.rules.map { overriding($0) },
                footer: group.footer(queue.name)
            )
        }
        return Editor(
            subject: queue,
            groups: all + [Editor<Queue>.Group(properties: queueProperties)]
        )
    }

    var page: EditPage<SettingTexts> {
        var page = formPage
        page.before = tabs
        return page
    }

    static var audit: [AuditDescriptions] {
        let queue = AuditDescriptions(
            subject: Queue.subject,
            sentence: { _ in nil },
            details: {
                AuditDescriptions.Details(
                    labels: try await Self.load($0).editor(of: Queue()).auditLabels
                )
            }
        )
        return [settingsAudit, queue]
    }

    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in
            let pages = try await Self.load(calls)
            if calls.query["queue"].isEmpty { return Response(pages.page.html()) }
            return Response(try pages.queuePage().html())
        }
        routes.post { calls, typed in
            if calls.query["queue"].isEmpty { return try await Self.submitSettings(typed, calls) }
            return try await calls.submit(typed) {
                try await Self.load(calls).queuePage()
            } save: { new, page, condition in
                try await calls.save(new, replacing: page.editor.subject, if: condition)
                return page.done
            }
        }
    }

    /// The page of the queue that the URL names.
    private func queuePage() throws -> EditPage<Queue> {
        let name = query["queue"]
        let queue = try DeskRoutes.found(queues.first { $0.name == name })
        return EditPage(
            request: request,
            editor: editor(of: queue),
            address: url(nil, ["queue": name]),
            saved: url(nil, ["queue": name, "saved": "yes"]),
            before: tabs
        )
    }

    private var tabs: HTML {
        let (name, rules) = (query["queue"], groups.flatMap(\.rules))
        func tab(_ address: String, _ label: HTML, isChosen: Bool) -> HTML {
            let mark: HTML? = isChosen ? #" aria-current="page""# : nil
            return #"<a href="\#(address)"\#(mark)>\#(label)</a>"#
        }
        let company = tab(url(), "\(t("Company"))", isChosen: name.isEmpty)
        let others = queues.map { queue -> HTML in
            let differs = rules.contains { !queue[$0.rule].isEmpty }
            let note = differs ? t("Different") : t("As the company")
            return tab(
                url(nil, ["queue": queue.name]),
                "\(SettingsPage.name(queue.title)) <small>(\(note))</small>",
                isChosen: queue.name == name
            )
        }
        return #"<nav class="queue-tabs" aria-label="\#(t("Queues"))">\#(company)\#(others)</nav>"#
    }

    private func overriding(_ one: CompanyRule) -> Property<Queue> {
        let (rule, company) = (one.rule, settings[one.rule.rawValue] ?? "")
        let label = t("As the company: \(one.control.summary(of: company, t))")
        let control: any Control
        var hint = one.hint
        if one.control is Toggle {
            let options: [Field.Option] = [("", label), ("on", t("On")), ("off", t("Off"))]
            control = Choice(options: options, hasNames: false)
        } else if let choice = one.control as? Choice {
            let first: [Field.Option] = [("", label)]
            control = Choice(options: first + choice.options)
        } else if var text = one.control as? TextControl {
            text.attributes = #"placeholder="\#(t("As the company"))""#
            control = text
            hint = t("Leave it empty for the company's text.")
            if !one.placeholderHint.isEmpty { hint += " " + one.placeholderHint }
        } else {
            control = OverrideControl(own: one.control, company: company, label: label)
        }
        return Property<Queue>(
            name: rule.rawValue,
            label: one.label,
            control: control,
            hint: hint,
            apiNames: [rule.field],
            read: { $0[rule] },
            write: { $0[rule] = $1 }
        )
    }
}

/// Stores a control's empty value as a word, because an empty rule is the company's.
struct EmptyAsKeyword: Control {
    let control: any Control
    let empty: String

    init(_ control: any Control, _ empty: String) { (self.control, self.empty) = (control, empty) }

    func inputs(for stored: String, named name: String) -> [String: String] {
        control.inputs(for: stored == empty ? "" : stored, named: name)
    }

    func stored(from form: inout Form, named name: String) -> String {
        let text = control.stored(from: &form, named: name)
        return text.isEmpty ? empty : text
    }

    func html(_ field: Field) -> HTML { control.html(field) }

    func words(for stored: String, _ t: Language) -> String {
        control.words(for: stored == empty ? "" : stored, t)
    }
}

/// A choice between the company's value and the queue's own, whose fields begin as the company's.
private struct OverrideControl: Control {
    let own: any Control
    /// The company's stored text.
    let company: String
    /// The option that selects it.
    let label: String

    func inputs(for stored: String, named name: String) -> [String: String] {
        var inputs = own.inputs(for: stored.isEmpty ? company : stored, named: name)
        inputs["\(name).source"] = stored.isEmpty ? "company" : "own"
        return inputs
    }

    func stored(from form: inout Form, named name: String) -> String {
        form["\(name).source"] == "company" ? "" : own.stored(from: &form, named: name)
    }

    func html(_ field: Field) -> HTML {
        let (form, t) = (field.form, field.form.t)
        let options: [Field.Option] = [("company", label), ("own", t("Different in this queue"))]
        let source = form.field("\(field.name).source", field.label, .select(options))
        let inner = form.field(field.name, t("In this queue"), hint: field.hint)
        return #"\#(source)<div class="own-rule">\#(own.html(inner))</div>"#
    }

    func words(for stored: String, _ t: Language) -> String {
        stored.isEmpty ? t("As the company") : own.summary(of: stored, t)
    }
}
