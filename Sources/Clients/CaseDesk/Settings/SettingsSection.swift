import CaseClient
import Translations

/// A page of the settings, in the order of their menu.
enum SettingsSection: String, CaseIterable, Sendable {
    case general, people, teams, integrations
    case queues, hours, slas, fields, replies
    case triggers
    case blocked = "blocked-senders"
    case mailboxes, email
    case automaticEmails = "automatic-emails"
    case chat, form
    case visitors = "visitor-limits"
    case telephone
    case tokens = "api-tokens"
    case webhooks
    case crm = "crm-link"
    case models, backup, audit

    /// The sections that a user may open. Supervisors manage the rules of daily work, and admins
    /// everything.
    static func all(for me: Principal) -> [SettingsSection] {
        me.isAdmin ? allCases : me.role == .supervisor ? [.replies, .triggers, .blocked] : []
    }

    var path: String { "/settings/\(rawValue)" }

    func title(_ t: Language) -> String {
        switch self {
        case .general: t("General")
        case .people: t("People")
        case .teams: t("Teams")
        case .integrations: t("AI agents and channels")
        case .queues: t("Queues")
        case .hours: t("Business hours")
        case .slas: t("SLAs")
        case .fields: t("Custom fields")
        case .replies: t("Saved replies and macros")
        case .triggers: t("Triggers")
        case .blocked: t("Blocked senders")
        case .mailboxes: t("Mailboxes")
        case .email: t("Outgoing email")
        case .automaticEmails: t("Automatic emails")
        case .chat: t("Live chat")
        case .form: t("Web form")
        case .visitors: t("Chat and form limits")
        case .telephone: t("Telephone")
        case .tokens: t("API tokens")
        case .webhooks: t("Webhooks")
        case .crm: t("CRM link")
        case .models: t("AI models")
        case .backup: t("Backup")
        case .audit: t("Audit log")
        }
    }

    /// The sentence below the page's title. Empty if the title says it all.
    func summary(_ t: Language) -> String {
        switch self {
        case .general, .people, .email, .automaticEmails, .backup: ""
        case .teams: t("A team's members work on the cases in its queues.")
        case .integrations: t("These programs use the API with a token.")
        case .queues: t("Each case waits in a queue until it is assigned.")
        case .hours: t("SLA targets and reminders count only the time in which a queue is open.")
        case .slas: t("Set how soon customers get a response. Only business hours count.")
        case .fields: t("Agents fill these in beside each conversation. Customers never see them.")
        case .replies:
            t(
                "Agents insert these texts into their replies. One with steps is a macro, and also changes the case."
            )
        case .triggers:
            t(
                "Triggers act once on each new case. If several set the same value, the first one wins."
            )
        case .blocked:
            t("Their new cases go to the Trash. A reply to one of your emails always arrives.")
        case .mailboxes:
            t(
                "Each new email becomes a case, and then moves to the folder “Cases”. Nothing is deleted."
            )
        case .chat: t("Visitors chat with you on your website. Each chat is a case.")
        case .form: t("Each message becomes a case, which you answer by email.")
        case .visitors:
            t(
                "These stop floods of spam. A refused visitor keeps their text, and sees your email address."
            )
        case .telephone: t("Your phone system reports its calls, and each call gets a case.")
        case .tokens: t("With a token, another system can read, create and change cases.")
        case .webhooks:
            t("A webhook tells another system, such as a CRM or a chat room, when a case changes.")
        case .crm: t("Agents get the link “Open in CRM” beside each customer.")
        case .models: t("Both are optional. Suggestions and the AI agent work without them.")
        case .audit: t("Every change to settings, people and tokens is recorded here.")
        }
    }

    /// The heading that stands above this section in the menu, if a group begins with it.
    func groupTitle(_ t: Language) -> String? {
        switch self {
        case .general: t("Company")
        case .queues: t("Cases")
        case .mailboxes: t("Email")
        case .chat: t("More channels")
        case .tokens: t("Integrations")
        case .models: t("System")
        default: nil
        }
    }

    /// The protocol's name for the entries that this section lists, adds and removes.
    var subject: String? {
        switch self {
        case .people, .integrations: "principal"
        case .teams: "team"
        case .queues: "queue"
        case .fields: "field"
        case .replies: "reply"
        case .triggers: "trigger"
        case .webhooks: "webhook"
        case .chat, .form: "widget"
        default: nil
        }
    }
}
