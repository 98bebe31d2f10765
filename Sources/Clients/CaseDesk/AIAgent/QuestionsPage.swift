import CaseClient
import Translations
import WebPages

/// Lists the questions that no article answers, the most frequent first.
struct QuestionsPage {
    let frame: AIAgentFrame
    let found: OpenQuestionsResponse

    private var t: Language { frame.t }

    var html: HTML {
        let groups = found.groups.compactMap(group)
        let list: HTML =
            groups.isEmpty
            ? "<p>\(t("There are no unanswered questions in this period."))</p>"
            : #"<ul class="open-questions">\#(groups)</ul>"#
        let limit: HTML = #"<p class="soft">\#(t("Only the newest cases are shown."))</p>"#
        let about = t(
            "The AI agent or an agent found no article for these questions. A question leaves the list once a new or changed article matches it."
        )
        return frame.page(
            .questions,
            #"<section><p class="soft">\#(about)</p>\#(list)\#(found.isLimited ? limit : nil)</section>"#
        )
    }

    private func group(_ group: QuestionGroup) -> HTML? {
        guard let newest = group.questions.first else { return nil }
        func line(_ question: OpenQuestion) -> HTML {
            let mark: HTML = #" <span class="tag">\#(t("The answer did not help"))</span>"#
            return """
                <a id="question-\(question.caseID)" href="/desk/all/\(question.caseID)" dir="auto" translate="no">\(question.text)</a> \
                <small>\(t.markup("asked \(Frame.time(question.createdAtMs, .short))"))</small>\(question.wasAnswered ? mark : nil)
                """
        }
        let others = group.questions.dropFirst().map { "<li>\(line($0))</li>" as HTML }
        let count = others.count
        let similar: HTML = """
            <details><summary>\(t("\(count) similar question", "\(count) similar questions", count: count))</summary><ul>\(others)</ul></details>
            """
        return """
            <li><div><p>\(line(newest))</p>\(others.isEmpty ? nil : similar)</div>\
            <a class="button" href="\(ArticleFrame.new)?case=\(newest.caseID)&amp;entry=\(newest.entry)" \
            aria-describedby="question-\(newest.caseID)">\(t("Write an article"))</a></li>
            """
    }
}
