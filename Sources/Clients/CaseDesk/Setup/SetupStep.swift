import CaseClient
import Translations

/// A step of the setup checklist. An invitation needs the mailbox and the public URL, so those
/// come first.
enum SetupStep: CaseIterable {
    case mailbox, signature, publicURL, hours, sla, teammates, backup, chat, form, articles

    /// Many help desks use only email.
    var isOptional: Bool { self == .chat || self == .form || self == .articles }

    func title(_ t: Language) -> String {
        switch self {
        case .mailbox: t("Connect your mailbox")
        case .signature: t("Choose a sender name and signature")
        case .publicURL: t("Confirm the public URL")
        case .hours: t("Set your business hours")
        case .sla: t("Set an SLA")
        case .teammates: t("Invite your teammates")
        case .backup: t("Start a backup")
        case .chat: t("Add live chat to your site")
        case .form: t("Offer a web form")
        case .articles: t("Publish your first article")
        }
    }
}

extension SetupProgress {
    func has(_ step: SetupStep) -> Bool {
        switch step {
        case .mailbox: mailbox
        case .signature: signature
        case .publicURL: publicURL
        case .hours: businessHours
        case .sla: sla
        case .teammates: teammates
        case .backup: backup
        case .chat: chat
        case .form: form
        case .articles: articles
        }
    }

    /// The first step that is not done. Nil when the setup is complete.
    var next: SetupStep? { SetupStep.allCases.first { !has($0) } }

    /// True if only optional steps are left.
    var isReady: Bool { next?.isOptional ?? true }

    var doneCount: Int { SetupStep.allCases.count(where: has) }

    func words(_ t: Language) -> String { t("\(doneCount) of \(SetupStep.allCases.count) done") }
}

extension User {
    /// The setup's progress while the desk should offer this user the checklist.
    var unfinishedSetup: SetupProgress? { setup?.next == nil ? nil : setup }
}
