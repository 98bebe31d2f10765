import CaseClient
import Translations
import WebPages

/// The heading, tabs and choice of period that the pages about the AI agent share.
struct AIAgentFrame {
    enum Tab: String, CaseIterable {
        case overview = "/ai-agent"
        case questions = "/ai-agent/questions"
    }

    /// The periods to choose from, in days.
    static let periods: [UInt32] = [7, 30, 90, 365]
    static let daysDefault: UInt32 = 30
    /// Stands for a number that nothing has been measured for.
    static let none = "–"

    let session: Session
    let days: UInt32

    var t: Language { session.t }
    /// True if the user may open the cases behind the numbers.
    var listsCases: Bool { session.me.role == .supervisor }

    init(_ session: Session, days: String = "") {
        self.session = session
        self.days = Self.periods.first { "\($0)" == days } ?? Self.daysDefault
    }

    func path(_ tab: Tab) -> String {
        days == Self.daysDefault ? tab.rawValue : "\(tab.rawValue)?days=\(days)"
    }

    /// Renders a page. A page below a tab has no choice of period.
    func page(_ tab: Tab, isBelow: Bool = false, _ content: HTML) -> HTML {
        func link(_ path: String, _ title: String, isCurrent: Bool) -> HTML {
            let mark: HTML? = isCurrent ? #" aria-current="true""# : nil
            return #"<a href="\#(path)"\#(mark)>\#(title)</a>"#
        }
        let tabs = Tab.allCases.filter { $0 != .questions || listsCases }.map {
            link(path($0), title(of: $0), isCurrent: $0 == tab)
        }
        let periods = Self.periods.map {
            link("\(tab.rawValue)?days=\($0)", t("\($0) days"), isCurrent: $0 == days)
        }
        let choice: HTML = #"<nav class="periods" aria-label="\#(t("Period"))">\#(periods)</nav>"#
        return Frame.page(
            t,
            in: .aiAgent,
            title: tab == .overview ? t("AI agent") : title(of: tab),
            reader: session.me,
            body: Navigation(session: session, destination: .aiAgent).body(
                t("AI agent"),
                """
                <main class="page" id="ai-agent"><header><h1>\(t("AI agent"))</h1>\(isBelow ? nil : choice)</header>
                <nav class="report-tabs" aria-label="\(t("AI agent"))">\(tabs)</nav>\(content)</main>
                """
            )
        )
    }

    private func title(of tab: Tab) -> String {
        switch tab {
        case .overview: t("Overview")
        case .questions: t("Unanswered questions")
        }
    }

    /// Renders a number, as a link to its cases for a user who may open them.
    func number(_ count: UInt64, of cases: AssistedCases) -> HTML {
        MetricTile.number("\(count)", link: listsCases && count > 0 ? cases.path(days: days) : nil)
    }

    func share(_ part: UInt64, of whole: UInt64) -> String {
        whole == 0 ? Self.none : t("\((part * 100 + whole / 2) / whole)%")
    }
}
