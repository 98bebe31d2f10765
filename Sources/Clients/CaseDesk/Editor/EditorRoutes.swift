import CaseClient
import CaseModel
import HTTP1Transport
import Hummingbird
import WebPages

extension Area {
    /// The routes behind `RichText`. The areas that have such a field load this folder.
    static let editor = Area(loads: [], routes: DeskRoutes.addEditor)
}

extension DeskRoutes {
    /// A draft may have more images than a message can take, until its author removes some.
    private static let imagesMax = 100

    fileprivate func addEditor(to router: DeskRouter) {
        // A browser keeps a draft as Markdown, and has no parser for it.
        form(router, "markdown") { session, _, _, values in
            guard session.me.role != .requester else { throw HTTPError(.forbidden) }
            guard values["text"].utf8.count <= CaseLimits.textBytesMax else {
                throw HTTPError(.contentTooLarge)
            }
            let editor = RichText(hasHeadings: !values["article"].isEmpty)
            let images = values["images"].split(separator: "\n", maxSplits: Self.imagesMax)
            let markup = editor.markup(of: values["text"], images: images.map(String.init))
            return html(HTML(stringLiteral: markup))
        }
        router.post("article-images") { request, _ in
            try await signedIn(request) { session in
                guard session.writesArticles else { throw HTTPError(.forbidden) }
                let path = try await HTTP1Connection.withBody(
                    of: request,
                    upTo: ArticleImage.bytesMax
                ) { body in
                    try await client.articles.addImage(
                        Array(body.readableBytesView),
                        options: CaseCallOptions(token: session.token)
                    )
                }
                return Self.plain(path)
            }
        }
    }
}
