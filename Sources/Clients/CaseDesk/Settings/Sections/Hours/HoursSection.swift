import CaseClient
import CaseDirectory
import Translations
import WebPages

extension SettingsSection {
    static let hours = SettingsSection(
        "hours",
        in: .company,
        title: Phrase("Business hours"),
        summary: Phrase("SLA targets and reminders count only the time in which a queue is open."),
        HoursPages.self
    )
}

/// The week, the time zone and the holidays.
struct HoursPages: RulePages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings(), queues: calls.queues())
    }

    var groups: [CompanyRuleGroup] { [CompanyRuleGroup(rules: hourRules)] }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who) = (said.t, said.who)
        return switch said.field {
        case "business-hours": t.markup("\(who) changed the company's business hours.")
        default: nil
        }
    }

    private var hourRules: [CompanyRule] {
        [
            CompanyRule(
                rule: .businessHours,
                label: t("Business hours"),
                control: EmptyAsKeyword(WeekGrid(), "always")
            ),
            CompanyRule(rule: .timeZone, label: t("Time zone"), control: Choice.zones),
            CompanyRule(
                rule: .holidays,
                label: t("Holidays"),
                control: EmptyAsKeyword(Holidays(), "none"),
                hint: t("You are closed all day on these dates.")
            ),
        ]
    }
}
