import CaseClient
import Translations
import WebPages

/// The end of a case's sidebar: suggested articles, their search, and a language model's help.
///
/// The page has only the empty bar, so that a case never waits for it. `aids.js` loads this folder's
/// script, which fills the list with an `ArticleList`, and the panel with an `AssistantPanel`.
struct SuggestionBar: Component {
    let t: Language
    let opened: Desk.Opened

    var html: HTML {
        let aids = opened.assistance
        guard aids.hasArticles || aids.hasLanguageModel else {
            return .nothing
        }
        let assets = Area.suggestions.assets.paths
        // A new number makes the script ask for new suggestions.
        let question = opened.entries.last(where: \.isQuestion).map { "\($0.number)" } ?? ""
        let list: HTML? = aids.hasArticles ? #"<div class="articles"></div>"# : nil
        let tasks = aids.hasLanguageModel ? ModelTask.allCases : []
        return """
            <section id="aids" aria-label="\(t("Suggested articles"))" data-path="/suggestions/\(opened.record.id)" \
            data-question="\(question)" data-style="\(assets.style)" data-script="\(assets.script)" hidden\(Frame.keep(if: opened.isContinuation))>\
            <div class="panel" aria-live="polite"></div>\(list)<footer>\(aids.hasArticles ? search : nil)\(tasks.map(button))</footer>\
            <template data-name="failed">\(AssistantPanel(t: t).error(t("No answer came. Please try again.")))</template></section>
            """
    }

    private var search: HTML {
        let label = t("Search articles")
        return """
            <label class="seek">\(Icon.search.html())<input type="search" aria-label="\(label)" placeholder="\(label)" \
            maxlength="200" autocomplete="off" data-key="H" data-command="\(label)"><kbd aria-hidden="true">H</kbd></label>
            """
    }

    private func button(_ task: ModelTask) -> HTML {
        let (label, key, progress) =
            switch task {
            case .draft: (t("Draft a reply"), "D", t("Drafting a reply…"))
            case .summary: (t("Summarize"), "B", t("Summarizing…"))
            }
        return """
            <button class="bare" data-task="\(task.rawValue)" data-key="\(key)">\(label)<kbd aria-hidden="true">\(key)</kbd></button>\
            <template data-name="\(task.rawValue)"><div class="row"><span>\(progress)</span><progress aria-label="\(progress)"></progress>\
            <button class="bare" title="\(t("Cancel")) (Esc)">\(t("Cancel"))</button></div></template>
            """
    }
}

/// A job for the language model. Its raw value ends its URL.
enum ModelTask: String, CaseIterable {
    case draft, summary
}
