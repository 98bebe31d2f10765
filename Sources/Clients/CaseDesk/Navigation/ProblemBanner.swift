import CaseClient
import CaseLabels
import CaseModel
import Translations
import WebPages

/// The list of problems at the top of every staff page.
enum ProblemBanner {
    /// Renders the banner. It is hidden, not absent, while all is well, so that a script can
    /// replace it.
    static func html(_ all: [Problem], _ session: Session) -> HTML {
        // Others can neither see nor restore these cases.
        let mayReview = session.me.role == .supervisor || session.me.isAdmin
        let problems = all.filter { $0.kind != .suspendedCases || mayReview }
        guard !problems.isEmpty else { return #"<aside id="problems" hidden></aside>"# }
        let t = session.t
        // Problems with the same headline share a row, such as a late backup and its failed drill.
        let alike = Dictionary(grouping: problems) { $0.headline(t) }
        var shown = Set<String>()
        let distinct = problems.filter { shown.insert($0.headline(t)).inserted }
        let rows = distinct.enumerated().map { index, problem -> HTML in
            let link = Self.link(for: problem, session)
            let reasons = alike[problem.headline(t), default: []].map(\.reason)
            let reason = reasons.filter { !$0.isEmpty }.joined(separator: "; ")
            let details = Frame.technicalDetails(reason, t, id: "problem-\(index)")
            return """
                <li>\(Icon.warning.html())<div><p><b>\(problem.headline(t)).</b> \(consequence(of: problem, t))\(link)</p>\(details)</div></li>
                """
        }
        return """
            <aside id="problems" aria-label="\(t("Problems"))" tabindex="0"><ul>\(rows)</ul></aside>
            """
    }

    private static func link(for problem: Problem, _ session: Session) -> HTML? {
        let t = session.t
        if problem.kind == .suspendedCases, session.me.role == .supervisor {
            let path = DeskView(.trash).choosing(.tag, CaseLimits.suspendedTag).path
            return #" <a class="link" href="\#(path)">\#(t("Review them"))</a>"# as HTML
        }
        return (session.me.isAdmin ? page(for: problem) : nil).map {
            #" <a class="link" href="\#($0)">\#(t("Fix this"))</a>"# as HTML
        }
    }

    /// Says what the problem means for the team's work.
    private static func consequence(of problem: Problem, _ t: Language) -> String {
        switch problem.kind {
        case .mailbox: t("New emails may not become cases until an admin has fixed it.")
        case .relay where problem.reason == Problem.noSender:
            t("They are sent once an admin has given a queue an address.")
        case .relay: t("They are sent automatically once it works again.")
        case .backup: t("A restore may lack some data.")
        case .objectStorage: t("Some older attachments may not open.")
        case .disk: t("An admin must free some space, or nothing can be saved there.")
        case .certificate: t("An admin must renew it, or connections will fail.")
        case .nodeDown: t("You can keep working, but an admin should start it again.")
        case .queueWithoutAgents: t("Its cases wait until somebody joins its team.")
        case .searchIndex: t("Searches may miss cases until an admin has fixed it.")
        case .embeddings: t("Articles are suggested without it until it works again.")
        case .languageModel: t("Drafts and summaries are unavailable until it works again.")
        case .webhook: t("Its events wait, and are sent once it works again.")
        case .webhookSetAside: t("They are set aside until an admin resends or skips them.")
        case .triggerLimit: t("They ran 20 times in a day, so they may be in a loop.")
        case .damagedData: t("You can keep working, but an admin should repair it today.")
        case .suspendedCases:
            t(
                "A supervisor must restore them from the Trash, or mark them as spam. If too many wait, new ones are refused."
            )
        case nil: t("Please tell an admin.")
        }
    }

    /// Returns the admin's page on which the problem can be repaired, if there is one.
    private static func page(for problem: Problem) -> String? {
        switch problem.kind {
        case .mailbox: SettingsSection.mailboxes.path
        case .relay where problem.reason == Problem.noSender: SettingsSection.queues.path
        case .relay: problem.subject.isEmpty ? nil : SettingsSection.mailboxes.path
        case .webhook, .webhookSetAside:
            "\(SettingsSection.webhooks.path)?name=\(DeskView.encoded(problem.subject))"
        case .triggerLimit: SettingsSection.triggers.path
        case .backup: SettingsSection.backup.path
        case .objectStorage: SettingsSection.storage.path
        case .queueWithoutAgents: SettingsSection.people.path
        case .suspendedCases: SettingsSection.visitors.path
        case .embeddings, .languageModel: SettingsSection.models.path
        case .damagedData, .disk, .certificate, .nodeDown, .searchIndex, nil: nil
        }
    }
}
