import CaseClient
import CaseLabels
import Translations

/// The list of problems at the top of every staff page.
enum ProblemBanner {
    /// Renders the banner. It is hidden, not absent, while all is well, so that a script can
    /// replace it.
    static func html(_ problems: [Problem], _ session: Session) -> HTML {
        guard !problems.isEmpty else { return #"<aside id="problems" hidden></aside>"# }
        let t = session.t
        let rows = problems.map { problem -> HTML in
            let headline = problem.headline(t)
            let page = session.me.isAdmin ? page(for: problem) : nil
            let link = page.map {
                #" <a class="link" href="\#($0)">\#(t("Fix this"))</a>"# as HTML
            }
            return """
                <li>\(Icon.warning.html())<p><b>\(headline):</b> <span lang="en">\(problem.reason)</span>\(link ?? .nothing)</p></li>
                """
        }
        return """
            <aside id="problems" aria-label="\(t("Problems"))" tabindex="0"><ul>\(rows)</ul></aside>
            """
    }

    /// Returns the admin's page on which the problem can be repaired, if there is one.
    private static func page(for problem: Problem) -> String? {
        switch problem.kind {
        case .mailbox: "/mailboxes"
        case .relay: problem.subject.isEmpty ? nil : "/mailboxes"
        case .backup: "/backup"
        case .queueWithoutAgents: "/people"
        case .disk, .certificate, .nodeDown, nil: nil
        }
    }
}
