import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import CommonMark
import Glibc
import NIOPosix
import Primitives
import RPC
import RPCServer
import WordMatch

/// Implements `casecluster.v1.Articles`. The system group decides who may change an article.
struct ArticleService: Sendable {
    static let name = "casecluster.v1.Articles"
    /// The number of a filter's words that count. Each costs a pass over all articles.
    private static let filterWordsMax = 8
    /// The number of a filter's bytes that count.
    private static let filterBytesMax = 128

    let context: ServiceContext

    func register(in router: inout RPCRouter) {
        read(&router, ArticlesMethods.get, Self.get)
        read(&router, ArticlesMethods.list, Self.list)
        read(&router, ArticlesMethods.versions, Self.versions)
        context.change(&router, ArticlesMethods.put) { request, actor throws(WireError) in
            let article = ArticleRecord(try request.requiredItem())
            let command = SystemCommand.put(article, renaming: request.renameFrom)
            return SystemChange(
                command: command,
                answer: ArticleReceipt.init,
                prepare: {
                    // The system group refuses all others, whose texts must not reach the parser.
                    if actor.role.isStaff || context.isAdmin(actor) {
                        try await Self.checkLimits(of: article.text)
                    }
                    try await context.keepImages(of: article, by: actor)
                }
            )
        }
        context.change(&router, ArticlesMethods.addQuestion) { request, _ throws(WireError) in
            SystemChange(
                command: .addQuestion(request.question, article: try named(request.slug, "slug")),
                answer: ArticleReceipt.init
            )
        }
        context.change(&router, ArticlesMethods.remove) { request, _ throws(WireError) in
            SystemChange(
                command: .remove(.article, try named(request.name, "name")),
                answer: DirectoryReceipt.init
            )
        }
    }

    /// Refuses a text that the help center could not show whole. The parser is slow on some hostile
    /// input, so it runs off the event loop.
    private static func checkLimits(of text: String) async throws {
        let reason = try await NIOThreadPool.singleton.runIfActive { () -> String? in
            let (markdown, named) = (Markdown(text), ArticleImage.digests(in: text))
            // The system group would not see such an image, and so would not keep it.
            let isPlain = Set(markdown.imageDigests).isSubset(of: named.map(\.description))
            return isPlain ? markdown.exceededLimit : "has an escape in an image's path"
        }
        if let reason { throw WireError.invalid("article.text", reason) }
    }

    /// Serves a linearizable read for staff, on a reader thread.
    private func read<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ body: @escaping @Sendable (Request, SystemMachine) throws -> Response
    ) {
        router.unary(method) { request, reply in
            context.answering(reply) { actor throws(WireError) in
                guard actor.role.readsCases || context.isAdmin(actor) else {
                    throw .forbidden(actor.role, needs: "staff, or an admin")
                }
                context.readDirectoryStore {
                    try body(request, $0)
                } _: {
                    reply.answer($0) { $0 }
                }
            }
        }
    }

    private static func current(_ slug: String, in state: SystemState) throws -> ArticleRecord {
        guard let article = state.article(try named(slug, "slug")) else {
            throw WireError(SystemRefusal.notFound(field: "slug", id: slug))
        }
        return article
    }

    @Sendable private static func get(
        _ request: GetArticleRequest,
        _ machine: SystemMachine
    ) throws -> Article {
        let state = machine.state
        let (article, wanted) = (try current(request.slug, in: state), request.version)
        if wanted == 0 || wanted == article.version { return Article(article, state) }
        // A version that is gone had the title and text of the last one that is kept before it.
        guard wanted < article.version,
            let old = try machine.versions(ofArticle: article.name, below: wanted + 1, limit: 1)
                .first
        else { throw WireError(SystemRefusal.notFound(field: "version", id: "\(wanted)")) }
        return Article(old, state)
    }

    @Sendable private static func versions(
        _ request: ArticleVersionsRequest,
        _ machine: SystemMachine
    ) throws -> ArticleVersionsResponse {
        let state = machine.state
        let article = try current(request.slug, in: state)
        let earlier = try machine.versions(
            ofArticle: article.name,
            below: article.version,
            limit: article.keptVersions.count
        )
        let paging = try Paging("versions", size: request.pageSize, token: request.pageToken)
        let below = try paging.numbers(1)?[0] ?? .max
        let older = ([article] + earlier).filter { $0.version < below }
        var response = ArticleVersionsResponse()
        response.versions = older.prefix(paging.size).map { Article(summaryOf: $0, state) }
        if older.count > paging.size {
            response.nextPageToken = paging.token(afterNumbers: older[paging.size - 1].version)
        }
        return response
    }

    @Sendable private static func list(
        _ request: ListArticlesRequest,
        _ machine: SystemMachine
    ) throws -> ListArticlesResponse {
        var paging = ListDirectoryRequest()
        (paging.pageSize, paging.pageToken) = (request.pageSize, request.pageToken)
        let page = try ItemPage(ArticlesMethods.list.path, paging)
        let state = machine.state
        let words = TextFold.fold(Array(request.query.utf8.prefix(filterBytesMax)))
            .split { $0 <= 0x20 }.prefix(filterWordsMax).map(Array.init)
        return page.cut(
            state.articles,
            of: state,
            into: \.articles,
            name: { $0.name },
            includes: { words.isEmpty || $0.contains(folded: words) },
            render: { Article(summaryOf: $0, state) }
        )
    }
}

extension ArticleRecord {
    fileprivate init(_ article: Article) {
        self.init(
            name: article.slug,
            title: article.title,
            text: article.text,
            language: article.language,
            isPublic: article.public,
            aiApproved: article.aiApproved,
            questions: article.questions,
            version: article.version,
            category: article.category,
            position: article.position,
            externalID: article.externalID
        )
    }

    /// An article has no zero byte, so libc's search fits. It is linear for any word.
    fileprivate func contains(folded words: [[UInt8]]) -> Bool {
        let all = ([name, title, category, text] + questions).joined(separator: "\n")
        let folded = TextFold.fold(Array(all.utf8)) + [0]
        return words.allSatisfy { strstr(folded, $0 + [0]) != nil }
    }
}

extension Article {
    /// The article as staff read it.
    init(_ record: ArticleRecord, _ state: SystemState) {
        self.init(summaryOf: record, state)
        (text, questions) = (record.text, record.questions)
    }

    /// The article without its text and example questions.
    init(summaryOf record: ArticleRecord, _ state: SystemState) {
        self.init()
        (slug, title, language) = (record.name, record.title, record.language)
        (self.public, aiApproved, version) = (record.isPublic, record.aiApproved, record.version)
        (category, position, externalID) = (record.category, record.position, record.externalID)
        updatedBy = record.updatedBy?.rawValue ?? ""
        let authorName = record.updatedBy.flatMap { state.user($0) }?.title ?? ""
        updatedByName = authorName.isEmpty ? updatedBy : authorName
        updatedAtMs = record.updatedAt.rawValue
        questionCount = UInt32(record.questions.count)
        textBytes = UInt32(record.text.utf8.count)
    }
}

extension ArticleReceipt {
    fileprivate init(_ receipt: SystemReceipt) {
        self.init()
        version = receipt.articleVersion
    }
}
