import CaseClient
import Translations
import WebPages

/// The forms that write an article, or one example question.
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
        let language = form.field(
            "language",
            t("Language"),
            .select([("", t("Not known"))] + languages)
        )
        return page(
            stored == nil ? t("New article") : t("Edit article"),
            buttons: buttons,
            state: state,
            """
            \(Frame.hidden("version", form["version"]))\
            \(form.field("title", t("Title"), isRequired: true, attributes: #"autocomplete="off" \#(focus)"#))\
            \(text)<div class="placement">\(placement)\(language)</div>\(questions)\(linkTargets)
            """
        )
    }

    /// Enter in a field presses the first button, so it never publishes an internal article.
    private var buttons: HTML {
        guard frame.session.publishesArticles else { return Self.primary(t("Save")) }
        let save: HTML? = stored?.public == true ? nil : "<button>\(t("Save"))</button>"
        return
            #"\#(save)<button class="primary" name="publish" value="on">\#(t("Publish"))</button>"#
    }

    /// Says who can read the article now, and what the buttons do about that.
    private var state: HTML {
        let isPublic = stored?.public == true
        var effect = t("Only staff can read it, until a supervisor or an admin publishes it.")
        if isPublic {
            effect = t("Customers get your changes as soon as you publish them.")
        } else if frame.session.publishesArticles {
            effect = t("Save keeps it for staff only. Publish shows it to everybody.")
        }
        return "<p><b>\(isPublic ? t("Public") : t("Internal"))</b><small>\(effect)</small></p>"
    }

    private var placement: HTML {
        let used = frame.groups.filter { !$0.category.isEmpty }
            .map { group -> HTML in #"<option value="\#(group.category)"></option>"# }
        let category = form.field(
            "category",
            t("Category"),
            hint: t("Choose one, or type a new one. For a subcategory: Billing / Refunds."),
            attributes: #"list="categories" autocomplete="off""#
        )
        let position = form.field(
            "position",
            t("Position"),
            hint: t("Lowest first. Articles without a number follow, by title."),
            attributes: #"inputmode="numeric" autocomplete="off""#
        )
        return #"\#(category)<datalist id="categories">\#(used)</datalist>\#(position)"#
    }

    /// The articles that the editor's field for a link offers.
    private var linkTargets: HTML {
        let options = frame.articles.filter(\.public).map { article -> HTML in
            #"<option value="\#(HelpLink.path(of: article.slug))" label="\#(article.title)"></option>"#
        }
        return #"<datalist id="link-targets" translate="no">\#(options)</datalist>"#
    }

    private static func primary(_ label: String) -> HTML {
        #"<button class="primary">\#(label)</button>"#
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
            buttons: Self.primary(t("Add")),
            "<p>\(t.markup("Similar questions will then find the article \(title)."))</p>\(field)"
        )
    }

    private func page(
        _ title: String,
        buttons: HTML,
        state: HTML = .nothing,
        _ fields: HTML
    ) -> HTML {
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
            \(buttons)</div>\(state)</header>\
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
            "category": article.category,
            "position": article.position == 0 ? "" : String(article.position),
        ])
    }
}

extension Article {
    /// Takes the editor's values. `base` is the version that the editor was opened with: others'
    /// changes of the questions, the category and the position since then stay.
    mutating func take(_ form: inout Form, openedWith base: Article) {
        let number: UInt32? = form["position"].isEmpty ? 0 : UInt32(form["position"])
        if let number, number <= Self.positionMax {
            if number != base.position { position = number }
        } else {
            form.reject("position", form.t("Enter a number from 1 to \(Int(Self.positionMax))."))
        }
        if form["category"] != base.category { category = form["category"] }
        if form["publish"] == "on" { self.public = true }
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
