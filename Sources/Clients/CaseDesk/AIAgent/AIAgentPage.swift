import CaseClient
import CaseLabels
import Translations
import WebPages

/// Shows whether the AI agent works, and what it has offered, resolved and escalated.
struct AIAgentPage {
    let frame: AIAgentFrame
    let report: AssistantReport
    let queues: [Queue]

    private var t: Language { frame.t }

    var html: HTML {
        frame.page(.overview, "\(state)\(metrics)\(section(handOvers))\(section(articles))")
    }

    /// Says where the AI agent answers, or lists the steps that are missing.
    private var state: HTML {
        func link(_ path: String, _ title: String) -> HTML { #"<a href="\#(path)">\#(title)</a>"# }
        var missing: [HTML] = []
        if report.aiApprovedCount == 0 {
            let text =
                report.articleCount == 0
                ? t("There are no articles yet. The AI agent only offers articles.")
                : report.sampleCount > 0
                    ? t(
                        "Real customers never get a sample article. Write your own, make it public, and let the AI agent offer it."
                    )
                    : t(
                        "The AI agent may not offer any article yet. Allow that for a public article."
                    )
            missing.append("<li>\(text) \(link(ArticleFrame.home, t("Open the articles")))</li>")
        }
        if report.queues.isEmpty {
            let step: HTML =
                frame.session.me.isAdmin
                ? link(SettingsSection.queues.path, t("Switch it on in a queue"))
                : "\(t("An admin switches it on in a queue's settings."))"
            missing.append("<li>\(t("No queue uses the AI agent.")) \(step)</li>")
        }
        guard missing.isEmpty else {
            return """
                <section class="ai-state"><h2>\(Icon.warning.html())\(t("The AI agent is not answering"))</h2><ul>\(missing)</ul></section>
                """
        }
        let names = queues.filter { report.queues.contains($0.name) }.map(\.title)
        let (count, sendable) = (Int(report.articleCount), report.aiApprovedCount)
        return """
            <section class="ai-state on"><h2>\(Icon.check.html())\(t("The AI agent is on"))</h2>\
            <p>\(t("Queues: \(names.joined(separator: ", "))"))</p>\
            <p>\(t("Articles that it may offer: \(sendable) of \(count)"))</p></section>
            """
    }

    private var metrics: HTML {
        func metric(_ title: String, _ count: UInt64, _ kind: AssistedKind) -> HTML {
            let share = frame.share(count, of: report.handled)
            return """
                <div><dt>\(title)</dt><dd>\(frame.number(count, of: AssistedCases(kind)))</dd>\
                <dd class="soft">\(report.handled == 0 ? "" : t("\(share) of its cases"))</dd></div>
                """
        }
        let handled = frame.number(report.handled, of: AssistedCases(.handled))
        let working = frame.number(report.working, of: AssistedCases(.working))
        let left = frame.number(report.acknowledged, of: AssistedCases(.acknowledged))
        let ended = frame.number(report.ended, of: AssistedCases(.ended))
        let ofLeft = t.markup(
            "Left with your agents after articles in the acknowledgement: \(left)."
        )
        let ofEnded = t.markup("Closed by the customer without that: \(ended).")
        return """
            <dl class="figures"><div><dt>\(t("Cases"))</dt><dd>\(handled)</dd>\
            <dd class="soft">\(t.markup("With it now: \(working)"))</dd></div>\
            \(metric(t("Articles offered"), report.answered, .answered))\
            \(metric(t("Resolved", context: "cases"), report.resolved, .resolved))\
            \(metric(t("Escalated", context: "cases"), report.handedOver, .handedOver))</dl>
            <p class="soft">\(t("A case counts as resolved only if the customer said that an article helped.")) \
            \(report.acknowledged == 0 ? HTML.nothing : ofLeft) \(report.ended == 0 ? HTML.nothing : ofEnded)</p>
            """
    }

    private func section(_ table: Table) -> HTML {
        "<section><h2>\(table.label)</h2>\(table)</section>"
    }

    private var handOvers: Table {
        let rows = report.handOvers.map { line -> [HTML] in
            let (reason, share) = (
                t.word(for: line.reason), frame.share(line.count, of: report.handedOver)
            )
            return [
                "\(reason)",
                frame.number(line.count, of: AssistedCases(.handedOver, reason: line.reason)),
                #"<span class="row"><progress max="\#(report.handedOver)" value="\#(line.count)" aria-label="\#(reason)"></progress>\#(share)</span>"#,
            ]
        }
        return Table(
            label: t("Why it escalated"),
            columns: [
                .init(title: t("Reason")), .init(title: t("Cases"), isNumber: true),
                .init(title: t("Share")),
            ],
            rows: rows,
            empty: t("It has escalated no case in this period.")
        )
    }

    private var articles: Table {
        let rows = report.articles.map { article -> [HTML] in
            let title: HTML =
                article.title.isEmpty
                ? #"<span class="soft">\#(t("Removed article \(article.slug)"))</span>"#
                : #"<a href="\#(ArticleFrame.path(article.slug))" translate="no">\#(article.title)</a>"#
            return [title] + article.numbers(in: frame)
        }
        return Table(
            label: t("Articles"),
            columns: [.init(title: t("Article"))]
                + ArticleCounts.titles(t).map { .init(title: $0, isNumber: true) },
            rows: rows,
            empty: t("No article has been offered or sent in this period.")
        )
    }
}

extension ArticleCounts {
    /// The titles of `numbers`, in the same order.
    static func titles(_ t: Language) -> [String] {
        [
            t("Offered by the AI agent"), t("Resolved", context: "cases"),
            t("Escalated", context: "cases"),
            t("Sent by agents"),
        ]
    }

    func numbers(in frame: AIAgentFrame) -> [HTML] {
        let kinds: [AssistedKind] = [.answered, .resolved, .handedOver, .inserted]
        return zip([answered, resolved, handedOver, inserted], kinds).map {
            frame.number($0, of: AssistedCases($1, article: slug))
        }
    }
}
