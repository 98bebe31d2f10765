import CaseClient
import CommonMark
import Translations
import WebPages

/// An article as its readers get it, with its switches, example questions and versions beside it.
struct ArticlePage {
    /// The outcome of the step that led to the page.
    enum Step: String {
        case saved, published, restored, question, stale
    }

    let frame: ArticleFrame
    let article: Article
    /// The versions that are kept, newest first.
    let versions: [Article]
    /// The idempotency key of the page's forms.
    let key: String
    var usage: ArticleUsage?
    /// The earlier version to show in place of the current text.
    var earlier: Article?
    /// A version that was asked for, and is not kept any more.
    var missingVersion: UInt64?
    var step: Step?

    private var session: Session { frame.session }
    private var t: Language { session.t }
    private var path: String { ArticleFrame.path(article.slug) }
    private var shown: Article { earlier ?? article }
    /// Makes a form fail if the article is no longer the one that the user saw.
    private var precondition: HTML { Frame.hidden("version", "\(article.version)") }

    var html: HTML {
        frame.page(
            title: shown.title,
            current: article.slug,
            """
            <div class="article-panes"><main class="article">\(header)\(notice)\(Self.body(shown.text, shown.language, t))\(strip?.html)</main>\
            <aside class="article-facts" aria-label="\(t("About this article"))">\(audience)\(usage?.html)\(questions)\(history)</aside></div>
            """
        )
    }

    /// Renders an article's text.
    static func body(_ text: String, _ language: String, _ t: Language) -> HTML {
        guard !text.isEmpty else { return #"<p class="prose soft">\#(t("No text yet"))</p>"# }
        // The prefix keeps a heading's anchor apart from the ids of the desk's own elements.
        let prefixed = Markdown(text).html(opensNewTab: true, hasAnchors: true)
            .replacing(" id=\"", with: " id=\"in-").replacing(" href=\"#", with: " href=\"#in-")
        let markup = HTML(stringLiteral: prefixed)
        return #"<div class="prose" lang="\#(language)" translate="no">\#(markup)</div>"#
    }

    private var header: HTML {
        let edit: HTML = #"<a class="button" href="\#(path)/edit" data-key="E">\#(t("Edit"))</a>"#
        let delete: HTML = """
            <details class="move"><summary class="bare" aria-label="\(t("Delete"))" title="\(t("Delete"))">\(Icon.bin.html())</summary>\
            <form method="post" action="\(path)/delete">\(Frame.hidden("key", key))\
            <p>\(t("This deletes the article and all its versions. It can't be undone. Replies that quote it stay as they are."))</p>\
            <button class="danger">\(t("Delete this article"))</button></form></details>
            """
        let actions: HTML =
            "\(session.publishesArticles ? delete : nil)\(session.mayEdit(article) ? edit : nil)"
        let language: HTML? =
            shown.language.isEmpty ? nil : "<span>\(t.name(ofLanguage: shown.language))</span>"
        let category: HTML? =
            article.category.isEmpty ? nil : #"<span translate="no">\#(article.category)</span>"#
        let (when, who) = (Frame.time(shown.updatedAtMs), name(of: shown))
        let changed =
            shown.updatedBy.isEmpty ? when : t.markup("Changed by \(who), \(when)")
        return """
            <header><div class="row">\(frame.back)<h1 translate="no">\(shown.title)</h1>\(earlier == nil ? actions : nil)</div>\
            <p><b>\(article.public ? t("Public") : t("Internal"))</b>\(category)\(language)<small class="push">\(changed)</small></p></header>
            """
    }

    private func name(of version: Article) -> HTML {
        #"<span translate="no">\#(version.updatedByName)</span>"#
    }

    private var notice: HTML? {
        if step == .stale { return Frame.alert(t.words(for: .directoryChanged)) }
        if let missingVersion {
            let text = t("Version \(missingVersion) is not kept any more. This is the current one.")
            return #"<p class="article-note">\#(text)</p>"#
        }
        guard let earlier else { return nil }
        let restore: HTML = """
            <form method="post" action="\(path)/versions/\(earlier.version)">\(precondition)\
            <button class="primary">\(t("Restore this version"))</button></form>
            """
        return """
            <div class="article-note"><p>\(t("This is version \(earlier.version), not the current one."))</p>\
            <a class="button" href="\(path)">\(t("Current version"))</a>\(session.mayEdit(article) ? restore : nil)</div>
            """
    }

    private var strip: Strip? {
        switch step {
        case .saved: Strip(text: "\(t("The article is saved."))")
        case .published: Strip(text: "\(t("The article is published."))")
        case .restored: Strip(text: "\(t("The version is restored."))")
        case .question: Strip(text: "\(t("The question is added."))")
        case .stale, nil: nil
        }
    }

    private var audience: HTML? {
        guard earlier == nil else { return nil }
        let link: HTML =
            #"<a class="link" href="\#(HelpLink.path(of: article.slug))" target="_blank">\#(t("See it in the help center"))</a>"#
        let forPublic: HTML =
            article.public
            ? "\(t("Anybody can read it.")) \(link)"
            : "\(t("Only staff can read it. It is never sent to a customer."))"
        let maySend = article.public && !article.text.isEmpty
        let forAutomatic =
            article.aiApproved
            ? t("It sends this text word for word, in the queues where it is switched on.")
            : maySend
                ? t("Only people send this text.")
                : t("Only a public article with a text can be sent.")
        let limit: HTML? =
            session.publishesArticles
            ? nil
            : "<small>\(t("Supervisors and admins publish articles, and change the public ones."))</small>"
        return """
            <section><h2>\(t("Audience"))</h2>\(toggle("public", t("Public"), isOn: article.public))<small>\(forPublic)</small>\
            \(toggle("automatic", t("The AI agent may offer it"), isOn: article.aiApproved, isPossible: maySend))\
            <small>\(forAutomatic)</small>\(limit)</section>
            """
    }

    private func toggle(
        _ name: String,
        _ label: String,
        isOn: Bool,
        isPossible: Bool = true
    ) -> HTML {
        let isOpen = isPossible && session.publishesArticles
        return """
            <form class="row" method="post" action="\(path)/switches">\(precondition)<b>\(label)</b>\
            <button class="switch push" name="\(name)" value="\(isOn ? "off" : "on")" aria-pressed="\(isOn ? "true" : "false")" \
            aria-label="\(label)"\(isOpen ? "" : " disabled")></button></form>
            """
    }

    private var questions: HTML {
        let rows = shown.questions.reversed().map { "<li>\($0)</li>" as HTML }
        let list: HTML =
            rows.isEmpty
            ? "<small>\(t("Add a few ways in which customers ask this. They never see them."))</small>"
            : #"<ul class="questions" tabindex="0" aria-label="\#(t("Example questions"))" translate="no">\#(rows)</ul>"#
        var field = Form(t).field(
            "question",
            t("New example question"),
            attributes: #"placeholder="\#(t("New example question"))" autocomplete="off""#
        )
        (field.isLabelHidden, field.suffix) = (true, "<button>\(t("Add"))</button>")
        let add: HTML =
            #"<form method="post" action="\#(path)/question" novalidate>\#(field)</form>"#
        return """
            <section><h2>\(t("Example questions"))<span class="count">\(rows.count)</span></h2>\
            \(session.writesArticles && earlier == nil ? add : nil)\(list)</section>
            """
    }

    private var history: HTML {
        let rows = versions.map { version -> HTML in
            let address =
                version.version == article.version ? path : "\(path)/versions/\(version.version)"
            let mark: HTML? = version.version == shown.version ? #" aria-current="true""# : nil
            return """
                <li><a href="\(address)"\(mark)><b>\(t("Version \(version.version)"))</b>\
                <small class="cut" translate="no">\(version.updatedByName)</small>\
                <small class="push">\(Frame.time(version.updatedAtMs, .short))</small></a></li>
                """
        }
        return #"<section><h2>\#(t("Versions"))</h2><ul class="versions">\#(rows)</ul></section>"#
    }
}
