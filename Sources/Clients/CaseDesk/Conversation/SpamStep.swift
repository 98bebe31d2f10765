import CaseClient
import Primitives
import Translations
import WebPages

/// The result of "Spam", or of restoring a case whose sender was blocked.
///
/// It travels in `?done=` with the case's ID, because an agent can't see the case any more, but may
/// still undo the step.
struct SpamStep {
    private enum Outcome: String {
        case blocked
        case notBlocked = "not-blocked"
        case unblocked
        case stillBlocked = "still-blocked"
    }

    private let outcome: Outcome
    private let caseID: CaseID

    /// Nil for a step that has nothing to do with spam.
    init?(_ action: String, _ receipt: Receipt) {
        let isBlocked = !receipt.blockedSender.isEmpty
        switch action {
        case "mark-spam": outcome = isBlocked ? .blocked : .notBlocked
        case "restore" where isBlocked: outcome = .stillBlocked
        case "restore" where !receipt.unblockedSender.isEmpty: outcome = .unblocked
        default: return nil
        }
        caseID = receipt.id
    }

    /// Nil for a text that `query` did not write.
    init?(done: String) {
        let parts = done.split(separator: ".", maxSplits: 2).map(String.init)
        guard parts.count == 2, let outcome = Outcome(rawValue: parts[0]),
            let caseID = try? CaseID(parsing: parts[1])
        else { return nil }
        (self.outcome, self.caseID) = (outcome, caseID)
    }

    var query: String { "?done=\(outcome.rawValue).\(caseID)" }

    func strip(_ t: Language, _ view: DeskView, _ client: CaseClient) -> Strip {
        let undo = Strip.Button(
            label: t("Undo"),
            action: "/cases/\(caseID)/restore",
            fields: "\(Frame.hidden("key", client.makeKey()))\(Frame.hidden("view", view.address))"
        )
        return switch outcome {
        case .blocked: Strip(text: "\(t("Marked as spam. The sender is blocked."))", button: undo)
        case .notBlocked:
            Strip(
                text:
                    "\(t("Marked as spam. This sender is blocked only if a supervisor adds them in Settings."))",
                button: undo
            )
        case .unblocked: Strip(text: "\(t("Case restored. The sender is no longer blocked."))")
        case .stillBlocked:
            Strip(text: "\(t("Case restored. The sender is still under Blocked senders."))")
        }
    }
}

extension Language {
    /// Says why a case is in the trash as spam.
    func words(for spam: Spam) -> String {
        switch spam.reason {
        case _ where spam.source.isEmpty: self("Spam")
        case .trigger: self("Spam: the trigger “\(spam.source)” matched")
        case .blockedSender: self("Spam: \(spam.source) is blocked")
        case .marked: self("Marked as spam")
        case .suspended: self("Suspended for review")
        case .automaticReply: self("Automatic reply that belongs to no case")
        case .honeypot: self("Spam: the form's hidden field was filled in")
        }
    }
}
