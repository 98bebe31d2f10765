import CaseClient
import Translations
import WebPages

/// The first page of the settings: every section that the user may open, by group.
struct SettingsOverview {
    let session: Session
    var status: StatusResponse?

    var html: HTML {
        let t = session.t
        let clock = status?.clockJump.map { SettingsPage.clock($0, t) }
        return SettingsPage.frame(
            session,
            title: t("Settings"),
            problems: status?.problems,
            """
            <div class="settings overview"><main class="page"><header><h1>\(t("Settings"))</h1></header>\
            \(clock)\(SettingsMenu(session: session))</main></div>
            """
        )
    }
}

/// The links to the sections, under the headings of their groups.
struct SettingsMenu: Component {
    let session: Session
    /// The section beside the menu. Nil on the overview, which has room to explain the groups.
    var current: SettingsSection?

    var html: HTML {
        let (t, all) = (session.t, SettingsSection.all(for: session.me))
        let groups = SettingsGroup.allCases.compactMap { group -> HTML? in
            let links = all.filter { $0.group == group }.map { section -> HTML in
                let mark: HTML? = section == current ? #" aria-current="page""# : nil
                return #"<a href="\#(section.path)"\#(mark)>\#(section.title(t))</a>"#
            }
            guard !links.isEmpty else { return nil }
            let (title, summary) = group.words(t)
            let heading: HTML =
                current == nil ? "<h2>\(title)</h2><p>\(summary)</p>" : "<p>\(title)</p>"
            return "<div>\(heading)\(links)</div>"
        }
        let title: HTML? = current == nil ? nil : "<b>\(t("Settings"))</b>"
        return #"<nav aria-label="\#(t("Settings"))">\#(title)\#(groups)</nav>"#
    }
}
