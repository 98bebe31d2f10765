import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let automaticEmails = SettingsSection(
        "automatic-emails",
        in: .channels,
        title: Phrase("Automatic emails"),
        AutomaticEmailPages.self
    )
}

/// The acknowledgement and the reminder.
struct AutomaticEmailPages: RulePages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings(), queues: calls.queues())
    }

    var groups: [CompanyRuleGroup] {
        [
            CompanyRuleGroup(
                title: t("Acknowledgement"),
                rules: acknowledgementRules,
                footer: { EmailPreview.frame(t, queue: $0, isAcknowledgement: true) }
            ),
            CompanyRuleGroup(title: t("When the customer does not reply"), rules: reminderRules),
        ]
    }

    private var greetingHint: String {
        t("You can use \("{first_name}"), \("{customer}"), \("{number}") and \("{agent}").")
    }

    private var acknowledgementRules: [CompanyRule] {
        let text = TextControl(
            kind: .richText(RichText()),
            bytesMax: RequestLimits.valueBytesMax,
            placeholders: ["{first_name}", "{customer}", "{number}", "{agent}"]
        )
        let standard = t("Leave it empty for a standard text in the customer's language.")
        return [
            CompanyRule(
                rule: .sendAcknowledgement,
                label: t("Acknowledge each email that opens a case"),
                control: Toggle(on: "on", off: "off"),
                hint: t("The customer learns at once that the email has arrived.")
            ),
            CompanyRule(
                rule: .acknowledgementText,
                label: t("Acknowledgement text"),
                control: text,
                hint: standard,
                placeholderHint: greetingHint
            ),
        ]
    }

    private var reminderRules: [CompanyRule] {
        let range = SystemLimits.slaTargetBounds
        return [
            CompanyRule(
                rule: .remindAfter,
                label: t("Remind the customer after"),
                control: DurationControl(units: [.days, .hours], range: range, empty: "never"),
                hint: t("Only working days count. Leave it empty to send no reminder.")
            ),
            CompanyRule(
                rule: .reminderText,
                label: t("Reminder text"),
                control: TextControl(
                    kind: .richText(RichText()),
                    bytesMax: RequestLimits.lineBytesMax,
                    placeholders: []
                ),
                hint: t("Leave it empty for a standard text in the customer's language.")
            ),
            CompanyRule(
                rule: .noReplyTimeout,
                label: t("Return the case to its assignee after"),
                control: DurationControl(units: [.days, .hours], range: range),
                hint: t("This also applies to a case that is parked without a date.")
            ),
        ]
    }
}
