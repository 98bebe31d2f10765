import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

/// The forms for business hours, SLAs and automatic emails. The company has each of them, and so
/// has every queue, where each value is "As the company" until it is overridden.
extension SettingsData {
    private struct Rule {
        let rule: QueueRule
        let label: String
        let control: any Control
        var hint = ""
    }

    private struct RuleGroup {
        var title = ""
        let rules: [Rule]
        var hasPreview = false
    }

    /// Returns the company's form in one of the three sections.
    func rulesEditor(in section: SettingsSection) -> SettingsEditor {
        let groups = ruleGroups(in: section).map { group -> SettingsEditor.Group in
            let properties = group.rules.map { one -> Property<[String: String]> in
                let name = one.rule.rawValue
                return Property<[String: String]>(
                    name: name,
                    label: one.label,
                    control: one.control,
                    hint: one.hint,
                    read: { $0[name] ?? "" },
                    write: { $0[name] = $1 }
                )
            }
            let preview: HTML? =
                group.hasPreview ? EmailPreview.frame(t, isAcknowledgement: true) : nil
            return SettingsEditor.Group(title: group.title, properties: properties, footer: preview)
        }
        return SettingsEditor(subject: settings, entry: SettingsEntry.settings, groups: groups)
    }

    /// Returns a queue's form in one of the three sections.
    func rulesEditor(in section: SettingsSection, of queue: Queue) -> Editor<Queue> {
        var groups = ruleGroups(in: section).map { group -> Editor<Queue>.Group in
            let preview: HTML? =
                group.hasPreview
                ? EmailPreview.frame(t, queue: queue.name, isAcknowledgement: true) : nil
            let properties = group.rules.map { overriding($0) }
            return Editor<Queue>.Group(title: group.title, properties: properties, footer: preview)
        }
        let supervisors = staff.filter { $0.role == .supervisor }.map { ($0.name, $0.title) }
        if section == .slas, !supervisors.isEmpty {
            let helpers = Property<Queue>(
                "helpers",
                t("Supervisors to alert"),
                Choices(options: supervisors),
                \.helpers,
                hint: t("If none is chosen, all supervisors of the queue's team are alerted.")
            )
            groups.append(Editor<Queue>.Group(properties: [helpers]))
        }
        return Editor(subject: queue, entry: SettingsEntry.queue, groups: groups)
    }

    /// True if the queue overrides a rule of this section.
    func differs(_ queue: Queue) -> Bool {
        ruleGroups(in: section).flatMap(\.rules).contains { !queue[$0.rule].isEmpty }
    }

    private func overriding(_ one: Rule) -> Property<Queue> {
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
            if rule == .acknowledgementText { hint += " " + greetingHint }
        } else {
            control = Overriding(own: one.control, company: company, label: label)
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

    private func ruleGroups(in section: SettingsSection) -> [RuleGroup] {
        switch section {
        case .hours: [RuleGroup(rules: hourRules)]
        case .slas: slaGroups
        default:
            [
                RuleGroup(
                    title: t("Acknowledgement"),
                    rules: acknowledgementRules,
                    hasPreview: true
                ),
                RuleGroup(title: t("When the customer does not reply"), rules: reminderRules),
            ]
        }
    }

    private var hourRules: [Rule] {
        [
            Rule(rule: .hours, label: t("Business hours"), control: Worded(WeekGrid(), "always")),
            Rule(rule: .zone, label: t("Time zone"), control: Choice.zones),
            Rule(
                rule: .holidays,
                label: t("Holidays"),
                control: Worded(Holidays(), "none"),
                hint: t("You are closed all day on these dates.")
            ),
        ]
    }

    private var slaGroups: [RuleGroup] {
        let targets = Rule(
            rule: .sla,
            label: t("SLA targets"),
            control: Worded(SLAGrid(), "none"),
            hint: t(
                "An empty field means no target. A priority's own target replaces the one for all."
            )
        )
        let alert = Rule(
            rule: .slaAlert,
            label: t("Alert supervisors when a case is overdue"),
            control: Toggle(on: "on", off: "off"),
            hint: t("The owner keeps the case. Urgent cases always alert supervisors.")
        )
        return [
            RuleGroup(rules: [targets]), RuleGroup(title: t("Supervisor alerts"), rules: [alert]),
        ]
    }

    private var greetingHint: String {
        t("You can use \("{first_name}"), \("{customer}"), \("{number}") and \("{agent}").")
    }

    private var acknowledgementRules: [Rule] {
        let text = TextControl(
            kind: .paragraphs,
            bytesMax: RequestLimits.valueBytesMax,
            placeholders: ["{first_name}", "{customer}", "{number}", "{agent}"]
        )
        let standard = t("Leave it empty for a standard text in the customer's language.")
        return [
            Rule(
                rule: .acknowledge,
                label: t("Acknowledge each email that opens a case"),
                control: Toggle(on: "on", off: "off"),
                hint: t("The customer learns at once that the email has arrived.")
            ),
            Rule(
                rule: .acknowledgementText,
                label: t("Acknowledgement text"),
                control: text,
                hint: standard + " " + greetingHint
            ),
        ]
    }

    private var reminderRules: [Rule] {
        let range = SystemLimits.slaTargetBounds
        return [
            Rule(
                rule: .remindAfter,
                label: t("Remind the customer after"),
                control: DurationControl(units: [.days, .hours], range: range, empty: "never"),
                hint: t("Only working days count. Leave it empty to send no reminder.")
            ),
            Rule(
                rule: .reminderText,
                label: t("Reminder text"),
                control: TextControl(
                    kind: .paragraphs,
                    bytesMax: RequestLimits.lineBytesMax,
                    placeholders: []
                ),
                hint: t("Leave it empty for a standard text in the customer's language.")
            ),
            Rule(
                rule: .silenceAfter,
                label: t("Return the case to its owner after"),
                control: DurationControl(units: [.days, .hours], range: range),
                hint: t("This also applies to a case that is parked without a date.")
            ),
        ]
    }
}

/// Stores a control's empty value as a word, because an empty rule is the company's.
private struct Worded: Control {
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
private struct Overriding: Control {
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
