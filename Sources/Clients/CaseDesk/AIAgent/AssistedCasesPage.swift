import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The cases behind one number of the report, and the address of their list.
struct AssistedCases {
    let kind: AssistedKind
    let article: String
    let reason: HandOverReason?

    init(_ kind: AssistedKind, article: String = "", reason: HandOverReason? = nil) {
        (self.kind, self.article, self.reason) = (kind, article, reason)
    }

    /// Reads the parameters of `path`. Nil if they name no list.
    init?(_ parameter: (String) -> String) {
        guard let kind = AssistedKind.allCases.first(where: { "\($0)" == parameter("kind") })
        else { return nil }
        let reason = HandOverReason.allCases.first { "\($0)" == parameter("reason") }
        self.init(kind, article: parameter("article"), reason: reason)
    }

    func path(days: UInt32, page: String = "", isCSV: Bool = false) -> String {
        var address = URLComponents()
        address.path = isCSV ? "/ai-agent/cases.csv" : "/ai-agent/cases"
        address.queryItems = [
            ("kind", "\(kind)"), ("article", article), ("reason", reason.map { "\($0)" } ?? ""),
            ("days", "\(days)"), ("page", page),
        ].filter { !$0.1.isEmpty }.map { URLQueryItem(name: $0.0, value: $0.1) }
        return address.string ?? address.path
    }

    func request(days: UInt32, page: String) -> AssistedCasesRequest {
        .with {
            ($0.kind, $0.article, $0.reason) = (kind, article, reason)
            ($0.days, $0.pageToken) = (days, page)
        }
    }
}

/// Lists the cases behind one number of the report.
struct AssistedCasesPage {
    let frame: AIAgentFrame
    let selection: AssistedCases
    /// The title of the selection's article. Empty if it has none, or the article is gone.
    let articleTitle: String
    let found: AssistedCasesResponse

    private var t: Language { frame.t }

    private var title: String {
        switch selection.kind {
        case .answered: t("Articles offered")
        case .resolved: t("Resolved by the AI agent")
        case .handedOver: t("Escalated", context: "cases")
        case .inserted: t("Sent by agents")
        case .handled: t("Cases")
        case .working: t("With the AI agent now")
        case .ended: t("Closed by the customer")
        case .acknowledged: t("Left with your agents")
        }
    }

    var html: HTML {
        let rows = found.cases.map { record -> [HTML] in
            [
                #"<small>\#(record.number.description)</small> <a href="/desk/all/\#(record.id)">\#(record.title)</a>"#,
                Frame.status(record.status, t), "\(t.word(for: record.channel))",
                Frame.time(record.createdAtMs),
            ]
        }
        let table = Table(
            label: title,
            columns: [t("Case"), t("Status"), t("Channel"), t("Created")].map { .init(title: $0) },
            rows: rows,
            empty: t("There are no such cases in this period.")
        )
        let details = [
            selection.reason.map { t.word(for: $0) } ?? "",
            articleTitle.isEmpty ? selection.article : articleTitle, t("Last \(frame.days) days"),
        ].filter { !$0.isEmpty }.joined(separator: " · ")
        let next = selection.path(days: frame.days, page: found.nextPageToken)
        let older: HTML = #"<p><a class="button" href="\#(next)">\#(t("Older cases"))</a></p>"#
        let file = Chart.download(t, selection.path(days: frame.days, isCSV: true), of: title)
        return frame.page(
            .overview,
            isBelow: true,
            """
            <section><h2>\(title)</h2><p class="soft">\(details)</p>\(table)\(found.nextPageToken.isEmpty ? nil : older)\
            \(rows.isEmpty ? HTML.nothing : file)</section>
            """
        )
    }
}
