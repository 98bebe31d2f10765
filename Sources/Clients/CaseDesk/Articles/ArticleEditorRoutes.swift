import CaseClient
import Hummingbird
import WebPages

/// The entry of a case that a form is filled from. The address names it by number, so that no
/// customer's words stand in a URL.
private struct CaseSource {
    /// The number of entries before a reply among which the customer's message is looked for.
    static let entriesMax: UInt64 = 100
    /// The most characters of a customer's message that are offered as a question.
    static let questionCharactersMax = 300

    let id: CaseID
    /// 0 for the customer's first message.
    let entry: UInt64

    init?(_ query: FormValues) throws {
        guard let text = query.given("case") else { return nil }
        (id, entry) = (try CaseID(checking: text), UInt64(query["entry"]) ?? 0)
    }

    var query: String { "?case=\(id)&entry=\(entry)" }
    var path: String { "\(DeskView.mine.path)/\(id)" }
}

extension DeskRoutes {
    /// The number of articles with one title for which the desk finds a name.
    private static let namesTriedMax = 20

    func addArticleEditor(to router: DeskRouter) {
        articlePage(router, "new-article") { frame, _, query in
            let (session, source) = (frame.session, try CaseSource(query))
            guard session.writesArticles else { throw HTTPError(.forbidden) }
            let (question, reply) = try await words(of: source, session)
            let values = ["text": reply, "questions": question, "language": session.t.code]
            return editor(frame, Form(session.t, FormValues(values)), of: nil, from: source).html
        }
        articleForm(router, "new-article", create)
        articlePage(router, "articles/:name/edit") { frame, context, _ in
            let session = frame.session
            let article = try await client.articles.get(context.article(), options: session.call)
            guard session.mayEdit(article) else { throw HTTPError(.forbidden) }
            return editor(frame, Form(session.t, FormValues(article)), of: article, from: nil).html
        }
        articleForm(router, "articles/:name/edit", save)
        articlePage(router, "articles/:name/question") { frame, context, query in
            let (session, source) = (frame.session, try CaseSource(query))
            guard session.writesArticles else { throw HTTPError(.forbidden) }
            let article = try await client.articles.get(context.article(), options: session.call)
            let values = FormValues(["question": try await words(of: source, session).question])
            return editor(frame, Form(session.t, values), of: article, "question", from: source)
                .question
        }
        articleForm(router, "articles/:name/question", addQuestion)
    }

    private func articleForm(
        _ router: DeskRouter,
        _ path: RouterPath,
        _ body:
            @escaping @Sendable (Session, BasicRequestContext, Form, CaseSource?) async throws ->
            Response
    ) {
        form(router, path) { session, request, context, values in
            let source = try CaseSource(FormValues(query: request))
            return try await body(session, context, Form(session.t, values), source)
        }
    }

    private func editor(
        _ frame: ArticleFrame,
        _ form: Form,
        of article: Article?,
        _ step: String = "edit",
        from source: CaseSource?
    ) -> ArticleEditor {
        let path = article.map { ArticleFrame.path($0.slug) }
        return ArticleEditor(
            frame: frame,
            form: form,
            stored: article,
            action: (path.map { "\($0)/\(step)" } ?? ArticleFrame.new) + (source?.query ?? ""),
            key: client.makeKey(),
            origin: source?.path ?? path ?? ArticleFrame.home,
            quotesCase: source != nil
        )
    }

    /// Returns the entry as a reply if staff wrote it, and the customer's last message up to it.
    private func words(
        of source: CaseSource?,
        _ session: Session
    ) async throws -> (question: String, reply: String) {
        guard let source else { return ("", "") }
        let entries = try await client.cases.listEntries(
            source.id,
            after: source.entry - min(source.entry, CaseSource.entriesMax),
            pageSize: UInt32(CaseSource.entriesMax),
            options: session.call
        ).entries.filter { (source.entry == 0 || $0.number <= source.entry) && !$0.text.isEmpty }
        func isCustomers(_ entry: Entry) -> Bool {
            entry.kind == .created || entry.kind == .reply && entry.role == .requester
        }
        let asked =
            source.entry == 0 ? entries.first(where: isCustomers) : entries.last(where: isCustomers)
        let question = (asked?.shownText ?? "").prefix(CaseSource.questionCharactersMax)
        let reply = entries.last { $0.number == source.entry && !isCustomers($0) }
        // An article can't keep the reply's images.
        let text = (reply?.text ?? "").replacing(/!\[[^\[\]\n]*\]\(attachment:[^()\s]*\)/, with: "")
        return (question.split(whereSeparator: \.isWhitespace).joined(separator: " "), text)
    }

    @Sendable private func create(
        _ session: Session,
        _: BasicRequestContext,
        _ given: Form,
        _ source: CaseSource?
    ) async throws -> Response {
        var (form, article) = (given, Article())
        let stem = Article.name(for: form.required("title"))
        let key = form["key"].isEmpty ? client.makeKey() : form["key"]
        article.take(&form, openedWith: Article())
        // Each name has its own key, so a form that is sent twice ends at the same name.
        for number in 1...Self.namesTriedMax where form.isValid {
            article.slug = number == 1 ? stem : Article.name(for: "\(stem)-\(number)")
            do throws(CaseClientError) {
                let options = CaseCallOptions(
                    idempotencyKey: "\(key)-\(number)",
                    token: session.token
                )
                try await client.articles.put(article, createOnly: true, options: options)
                return .redirect(to: article.pathAfterSaving)
            } catch {
                guard Self.isForms(error) else { throw error }
                if error.kind != .exists || number == Self.namesTriedMax {
                    form.reject(article: error)
                }
            }
        }
        let page = editor(try await articleFrame(session), form, of: nil, from: source)
        return html(page.html, status: .badRequest)
    }

    /// Saves over a newer version if that differs only in its switches and example questions.
    @Sendable private func save(
        _ session: Session,
        _ context: BasicRequestContext,
        _ given: Form,
        _: CaseSource?
    ) async throws -> Response {
        var form = given
        _ = form.required("title")
        let stored = try await client.articles.get(context.article(), options: session.call)
        let base = try await version(UInt64(form["version"]) ?? 0, of: stored.slug, session)
        var new = stored
        new.take(&form, openedWith: base ?? Article())
        let isOvertaken =
            base?.hasWords(of: stored) != true && !new.hasWords(of: stored)
            && UInt64(form["replaces"]) != stored.version
        if form.isValid, !isOvertaken {
            do throws(CaseClientError) {
                try await client.articles.put(new, options: session.call)
                return .redirect(to: new.pathAfterSaving)
            } catch {
                guard Self.isForms(error) else { throw error }
                form.reject(article: error)
            }
        }
        var page = editor(try await articleFrame(session), form, of: stored, from: nil)
        page.isOvertaken = isOvertaken
        return html(page.html, status: isOvertaken ? .conflict : .badRequest)
    }

    @Sendable private func addQuestion(
        _ session: Session,
        _ context: BasicRequestContext,
        _ given: Form,
        _ source: CaseSource?
    ) async throws -> Response {
        var form = given
        let (name, question) = (try context.article(), form.required("question"))
        if form.isValid {
            do throws(CaseClientError) {
                try await client.articles.addQuestion(question, to: name, options: session.call)
                return .redirect(to: source?.path ?? "\(ArticleFrame.path(name))?done=question")
            } catch {
                guard Self.isForms(error) else { throw error }
                form.reject(error, fields: ["questions": "question"])
            }
        }
        let article = try await client.articles.get(name, options: session.call)
        let page = editor(
            try await articleFrame(session),
            form,
            of: article,
            "question",
            from: source
        )
        return html(page.question, status: .badRequest)
    }
}

extension Article {
    fileprivate var pathAfterSaving: String {
        let step: ArticlePage.Step = self.public ? .published : .saved
        return "\(ArticleFrame.path(slug))?done=\(step.rawValue)"
    }
}

extension Form {
    fileprivate mutating func reject(article error: CaseClientError) {
        switch error.field {
        case "article.ai_approved": reject("text", t("This field is required."))
        case "article.text" where error.message.contains(ArticleImage.folder):
            reject("text", t("An image is no longer stored. Remove it, and add it again."))
        case "article.text" where error.kind == .invalid:
            reject("text", t("This text is too complex to show. Split it into several articles."))
        case "articles": reject("", t("There is no room for more articles. Delete one first."))
        default: reject(error, fields: ["slug": "title", "version": ""])
        }
    }
}
