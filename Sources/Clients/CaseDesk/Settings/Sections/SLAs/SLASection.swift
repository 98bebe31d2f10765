import CaseClient
import CaseDirectory
import CaseLabels
import CaseModel
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let slas = SettingsSection(
        "slas",
        in: .workflow,
        title: Phrase("SLAs"),
        summary: Phrase("Set how soon customers get a response. Only business hours count."),
        SLAPages.self
    )
}

/// The SLA targets, and the supervisors who are alerted.
struct SLAPages: RulePages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let staff: [User]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            queues: calls.queues(),
            staff: calls.staff()
        )
    }

    var groups: [CompanyRuleGroup] {
        let targets = CompanyRule(
            rule: .slaTargets,
            label: t("SLA targets"),
            control: EmptyAsKeyword(SLAGrid(), "none"),
            hint: t(
                "An empty field means no target. A priority's own target replaces the one for all."
            )
        )
        let alert = CompanyRule(
            rule: .alertWhenOverdue,
            label: t("Alert supervisors when a case is overdue"),
            control: Toggle(on: "on", off: "off"),
            hint: t("The assignee keeps the case. Urgent cases always alert supervisors.")
        )
        return [
            CompanyRuleGroup(rules: [targets]),
            CompanyRuleGroup(title: t("Supervisor alerts"), rules: [alert]),
        ]
    }

    var queueProperties: [Property<Queue>] {
        let supervisors = staff.filter { $0.role == .supervisor }.map { ($0.name, $0.title) }
        let alerted = Property<Queue>(
            "supervisors",
            t("Supervisors to alert"),
            Choices(options: supervisors),
            \.supervisors,
            hint: t("If none is chosen, all supervisors of the queue's team are alerted.")
        )
        return supervisors.isEmpty ? [] : [alerted]
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who) = (said.t, said.who)
        return switch said.field {
        case "sla-targets": t.markup("\(who) changed the company's SLA targets.")
        default: nil
        }
    }
}

/// SLA targets: a time for each kind of target and priority.
struct SLAGrid: Control {
    private static let priorities: [Priority?] = [nil, .urgent, .high, .normal, .low]
    private static let targets: [SLAMetric] = [.firstResponse, .nextResponse, .resolution]
    /// Days are not offered, because the clock runs only during business hours.
    private static let time = DurationControl(
        units: [.hours, .minutes],
        range: SystemLimits.slaTargetBounds,
        empty: ""
    )

    func inputs(for stored: String, named name: String) -> [String: String] {
        let levels = stored.items.compactMap { ServiceLevel($0) }
        var inputs: [String: String] = [:]
        for priority in Self.priorities {
            for target in Self.targets {
                let level = levels.first { ($0.priority, $0.metric) == (priority, target) }
                let cell = Self.cell(name, priority, target)
                let time = level.map { "\($0.within)" } ?? ""
                inputs.merge(Self.time.inputs(for: time, named: cell)) { $1 }
            }
        }
        return inputs
    }

    func stored(from form: inout Form, named name: String) -> String {
        var levels: [String] = []
        for priority in Self.priorities {
            for target in Self.targets {
                let time = Self.time.stored(from: &form, named: Self.cell(name, priority, target))
                guard let within = TimeSpan(time) else { continue }
                levels.append(ServiceLevel(target, priority, within: within).text)
            }
        }
        return String(items: levels)
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, t) = (field.form, field.form.t)
        let rows = Self.priorities.map { priority -> HTML in
            let cells = Self.targets.map { target in
                Self.time.html(
                    form.field(Self.cell(field.name, priority, target), Self.title(of: target, t))
                )
            }
            let title = priority == nil ? t("All priorities") : t.word(for: priority)
            return
                #"<div class="targets" role="group" aria-label="\#(title)"><b>\#(title)</b>\#(cells)</div>"#
        }
        field.kind = .group("\(rows)")
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        let levels = stored.items.compactMap { ServiceLevel($0) }.map { level in
            let priority = level.priority.map { " (\(t.word(for: $0)))" } ?? ""
            let time = Self.time.words(for: "\(level.within)", t)
            return "\(Self.title(of: level.metric, t))\(priority): \(time)"
        }
        return String(items: levels)
    }

    private static func cell(_ name: String, _ priority: Priority?, _ target: SLAMetric) -> String {
        "\(name).\(priority?.label ?? "all").\(target.word)"
    }

    private static func title(of target: SLAMetric, _ t: Language) -> String {
        switch target {
        case .firstResponse: t("First response")
        case .nextResponse: t("Next response")
        case .resolution: t("Resolution")
        }
    }
}
