import CaseClient
import Translations
import WebPages

/// The forms that write an article, or one example question.
///
/// The editor has no switches: a supervisor approves a text as its readers get it, on `ArticlePage`.
struct ArticleEditor {
    let frame: ArticleFrame
    let form: Form
    /// Nil for a new article.
    let stored: Article?
    /// The form's address, under which the browser also keeps its draft.
    let action: String
    let key: String
    /// The page that "Cancel" leads to.
    let origin: String
    /// True if the form was filled from a case.
    var quotesCase = false
    /// True if a colleague has changed the words of `stored` since the form was opened.
    var isOvertaken = false

    private var t: Language { form.t }

    var html: HTML {
        let codes = Set(ProfileForms.languages + [form["language"]]).subtracting([""])
        let languages = codes.map { ($0, t.name(ofLanguage: $0)) }.sorted { $0.1 < $1.1 }
        let focus: HTML = form.isValid && stored == nil ? "autofocus" : .nothing
        let text = form.field(
            "text",
            t("Text"),
            .richText(RichText(hasHeadings: true)),
            hint: t("At most \(Article.textBytesMax >> 10) kB.")
        )
        let questions = form.field(
            "questions",
            t("Example questions"),
            .paragraphs,
            hint: t(
                "One on each line, in the customers' own words. Five or more make the article much easier to find. Customers never see them."
            )
        )
        let live: HTML? =
            stored?.public == true
            ? "<small>\(t("This article is public. Customers get the new text at once."))</small>"
            : nil
        return page(
            stored == nil ? t("New article") : t("Edit article"),
            submit: t("Save"),
            """
            \(Frame.hidden("version", form["version"]))\
            \(form.field("title", t("Title"), isRequired: true, attributes: #"autocomplete="off" \#(focus)"#))\
            \(text)\(questions)\(form.field("language", t("Language"), .select([("", t("Not known"))] + languages)))\(live)
            """
        )
    }

    /// The page that adds one question to `stored`.
    var question: HTML {
        let title: HTML = #"<b translate="no">\#(stored?.title ?? "")</b>"#
        let field = form.field(
            "question",
            t("Example question"),
            .paragraphs,
            hint: t("Keep only the question itself, without names or numbers."),
            isRequired: true,
            attributes: form.isValid ? "autofocus" : .nothing
        )
        return page(
            t("Add an example question"),
            submit: t("Add"),
            "<p>\(t.markup("Similar questions will then find the article \(title)."))</p>\(field)"
        )
    }

    private func page(_ title: String, submit: String, _ fields: HTML) -> HTML {
        let warning = t(
            "Remove names, addresses and order numbers. Erasing a customer does not change articles."
        )
        let note: HTML? = quotesCase ? #"<p class="article-note">\#(warning)</p>"# : nil
        return frame.page(
            title: title,
            current: stored?.slug ?? "",
            """
            <main class="article editing"><form method="post" action="\(action)" novalidate data-edits>\
            <header><div class="row"><h1>\(title)</h1><a class="button bare" href="\(origin)" data-discards>\(t("Cancel"))</a>\
            <button class="primary">\(submit)</button></div></header>\
            <div class="fields">\(Frame.hidden("key", key))\(notice)\(note)\(fields)</div></form></main>
            """
        )
    }

    /// The script copies the notice into the form that the user has, so its hidden field lets the
    /// next attempt through.
    private var notice: HTML {
        var content: HTML? = form.errors[""].map { "\($0)" }
        if isOvertaken, let stored {
            let link: HTML =
                #"<a class="link" href="\#(ArticleFrame.path(stored.slug))" target="_blank">\#(t("Read their version"))</a>"#
            let text = t(
                "Somebody else changed this article in the meantime. Save again to replace their text with yours."
            )
            content = "\(text) \(link)\(Frame.hidden("replaces", "\(stored.version)"))"
        }
        return
            #"<div id="notice" role="alert"\#(content == nil ? " hidden" : "")>\#(content)</div>"#
    }
}

extension FormValues {
    /// The editor's values for a stored article.
    init(_ article: Article) {
        self.init([
            "title": article.title, "text": article.text, "language": article.language,
            "questions": article.questions.joined(separator: "\n"), "version": "\(article.version)",
        ])
    }
}

extension Article {
    /// Takes the editor's values. `base` is the version that the editor was opened with: questions
    /// that others have added or removed since then stay so.
    mutating func take(_ form: Form, openedWith base: Article) {
        (title, text, language) = (form["title"], form.values["text"], form["language"])
        let typed = form["questions"].split(whereSeparator: \.isNewline).map(String.init)
        let (before, now) = (Set(base.questions), Set(questions))
        questions =
            typed.filter { !before.contains($0) || now.contains($0) }
            + questions.filter { !before.contains($0) }
    }

    func hasWords(of other: Article) -> Bool {
        (title, text, language) == (other.title, other.text, other.language)
    }
}
