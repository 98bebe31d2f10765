import CaseClient
import Translations
import WebPages

/// Shows what each threshold would have answered, judged by the agents' own choices.
struct ThresholdPage {
    /// Below this many answers, a share of right ones is mostly chance.
    private static let answersMin: UInt64 = 30

    let frame: AIAgentFrame
    let report: AssistantReport
    /// The idempotency key of the form.
    let key: String
    /// The refused form, if there is one.
    var refused: Form?
    var isSaved = false

    private var t: Language { frame.t }

    /// Formats thousandths as the setting is written: 0.20, or 0.125.
    static func text(_ thousandths: UInt32) -> String {
        let digits = String(1_000 + thousandths % 1_000).dropFirst()
        return "\(thousandths / 1_000).\(thousandths % 10 == 0 ? digits.dropLast() : digits)"
    }

    var html: HTML {
        let about = t(
            "The AI agent answers only if the best article's score leads the second by the threshold. A higher threshold gives fewer answers, and fewer wrong ones."
        )
        let scoring =
            report.scoring == .mixed
            ? t("This threshold applies while articles are matched with the embedding model.")
            : t("This threshold applies while articles are matched without an embedding model.")
        return frame.page(
            .threshold,
            #"<section><p>\#(about)</p><p class="soft">\#(scoring)</p>\#(change)</section>\#(effects)"#
        )
    }

    private var change: HTML {
        let present = Self.text(report.thresholdThousandths)
        guard frame.session.me.isAdmin else {
            return "<p><b>\(t("The threshold is \(present). An admin can change it here."))</b></p>"
        }
        var form = refused ?? Form(t)
        if refused == nil { form.values["threshold"] = present }
        let field = form.field(
            "threshold",
            t("Threshold"),
            isRequired: true,
            attributes: #"inputmode="decimal" autocomplete="off""#
        )
        let saved: HTML = #"<p class="row" role="status">\#(Icon.check.html())\#(t("Saved"))</p>"#
        return form.html(
            action: frame.path(.threshold),
            key: key,
            submit: t("Save"),
            attributes: "data-plain",
            "\(Frame.hidden("scoring", "\(report.scoring ?? .pieces)"))\(field)\(isSaved ? saved : nil)"
        )
    }

    private var effects: HTML {
        let title = t("What each threshold would have answered")
        let count = Int(report.choices)
        guard count > 0 else {
            let empty = t(
                "There is nothing to compare yet. This fills as agents reply to cases with suggested articles."
            )
            return #"<section><h2>\#(title)</h2><p class="soft">\#(empty)</p></section>"#
        }
        let numbers = [
            t("Would have answered"), t("Right"), t("Agent sent another article"),
            t("Agent sent no article"),
        ]
        let table = Table(
            label: title,
            columns: [.init(title: t("Threshold"))]
                + numbers.map { .init(title: $0, isNumber: true) },
            rows: report.thresholds.map(row)
        )
        let basis = t(
            "Based on \(count) case in which an agent replied.",
            "Based on \(count) cases in which an agent replied.",
            count: count
        )
        let meaning = t(
            "An answer counts as right if the agent sent that same article. Grey shares rest on fewer than \(Self.answersMin) answers."
        )
        return
            #"<section><h2>\#(title)</h2><p class="soft">\#(basis) \#(meaning)</p>\#(table)</section>"#
    }

    private func row(_ effect: ThresholdEffect) -> [HTML] {
        let name = Self.text(effect.thresholdThousandths)
        let isPresent = effect.thresholdThousandths == report.thresholdThousandths
        let look = effect.answered < Self.answersMin ? "soft" : ""
        return [
            isPresent ? #"<b>\#(name)</b> <span class="tag">\#(t("In use"))</span>"# : "\(name)",
            "\(effect.answered) (\(frame.share(effect.answered, of: report.choices)))",
            #"\#(effect.right) <span class="\#(look)">(\#(frame.share(effect.right, of: effect.answered)))</span>"#,
            "\(effect.another)", "\(effect.answered - effect.right - effect.another)",
        ]
    }
}
