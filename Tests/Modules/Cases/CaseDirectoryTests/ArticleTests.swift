import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct ArticleTests {
    private var cluster = TestCluster.founded()
    private let eva = UserID("eva")
    private let sam = UserID("sam")
    private let bot = UserID("bot")
    private let lamp = ArticleRecord(name: "lamp", title: "The lamp", text: "Change the fuse.")

    init() {
        cluster.must(
            .putUser(.agent("eva")),
            .putUser(UserRecord(id: sam, role: .supervisor, teams: [TeamID("default")])),
            .putUser(UserRecord(id: bot, role: .aiAgent, queues: [QueueID("default")]))
        )
    }

    private func put(_ edit: (inout ArticleRecord) -> Void) -> SystemCommand {
        var article = lamp
        edit(&article)
        return .put(article)
    }

    /// Stores articles of Eva's without commands, which would take seconds.
    private mutating func fill(_ count: Int, text: String = "") {
        for number in 0..<count {
            let article = ArticleRecord(
                name: "a\(number)",
                title: "A",
                text: text,
                version: 1,
                updatedBy: eva
            )
            cluster.state.setArticle(article, isPresent: true)
        }
    }

    private var earlierVersions: [UInt64] {
        get throws {
            try cluster.rows.filter { $0.key.kind == RecordKind.articleVersion.rawValue }
                .map { try ArticleRecord(version: $0.value).version }.sorted()
        }
    }

    @Test mutating func onlyARealChangeMakesAVersion() throws {
        let directoryVersion = cluster.state.directoryVersion
        cluster.apply(put { $0.questions = ["No light?"] }, by: eva)
        let same = put {
            ($0.text, $0.questions) = ("Change the fuse.\r\n", ["No\n light? ", "", "No light?"])
        }
        #expect(cluster.apply(same, by: sam).refusal == nil)
        #expect(cluster.apply(.addQuestion("No light?", article: "lamp"), by: sam).refusal == nil)
        #expect(cluster.state.articles.map(\.updatedBy) == [eva])
        #expect(cluster.state.articlesVersion == 1)

        cluster.apply(.addQuestion("It is dark", article: "lamp"), by: sam)
        let stored = try #require(cluster.state.article("lamp"))
        #expect(stored.questions == ["No light?", "It is dark"])
        #expect(stored.version == 2 && stored.updatedBy == sam)
        #expect(cluster.state.directoryVersion == directoryVersion)
        #expect(try cluster.reloaded() == cluster.state)
    }

    @Test mutating func aChangeToAnOlderVersionIsRefused() {
        cluster.must(.put(lamp), put { ($0.text, $0.version) = ("Second", 1) })
        #expect(cluster.apply(put { $0.version = 1 }).refusal == .articleChanged(current: 2))
        cluster.must(.remove(.article, "lamp"))
        #expect(
            cluster.apply(put { $0.version = 2 }).refusal
                == .notFound(field: "article.slug", id: "lamp")
        )
    }

    @Test mutating func theLastVersionsAreKeptAndRemovalLeavesNoWords() throws {
        for number in 1...25 {
            let command = put { ($0.text, $0.questions) = ("secret \(number)", ["secret"]) }
            cluster.apply(command, by: sam)
        }
        #expect(try earlierVersions == Array(5...24))
        for number in 26...50 {
            cluster.apply(.addQuestion("secret \(number)", article: "lamp"), by: eva)
        }
        #expect(try earlierVersions == Array(5...25) + Array(30...49))
        #expect(cluster.apply(.remove(.article, "lamp"), by: sam).refusal == nil)
        #expect(try earlierVersions == [])
        #expect(cluster.state.lastChange.number == 51)
        #expect(!cluster.rows.values.contains { $0.contains(Array("secret".utf8)) })
    }

    @Test mutating func anAgentCannotChangeTheWordsThatCustomersGet() {
        let forbidden = SystemRefusal.forbidden(role: .agent)
        #expect(cluster.apply(.put(lamp), by: eva).refusal == nil)
        #expect(cluster.apply(put { $0.isPublic = true }, by: eva).refusal == forbidden)
        #expect(cluster.apply(put { $0.aiApproved = true }, by: eva).refusal != nil)
        #expect(cluster.apply(.remove(.article, "lamp"), by: eva).refusal == forbidden)
        #expect(cluster.apply(put { $0.isPublic = true }, by: sam).refusal == nil)
        #expect(cluster.apply(.put(lamp), by: eva).refusal == forbidden)
        #expect(cluster.apply(.addQuestion("Dark?", article: "lamp"), by: eva).refusal == nil)
        for command in [put { $0.name = "own" }, .addQuestion("Dark!", article: "lamp")] {
            #expect(cluster.apply(command, by: bot).refusal == .forbidden(role: .aiAgent))
        }
    }

    @Test mutating func aBadArticleIsRefusedForItsField() {
        func long(_ count: Int) -> String { String(repeating: "x", count: count) }
        let commands = [
            ("slug", put { $0.name = "" }), ("slug", put { $0.name = "a/b" }),
            ("title", put { $0.title = " " }), ("title", put { $0.title = long(257) }),
            ("language", put { $0.language = "Swedish" }),
            ("language", put { $0.language = "sv-" }),
            ("category", put { $0.category = "Billing /" }),
            ("category", put { $0.category = "1 / 2 / 3 / 4 / 5 / 6 / 7" }),
            ("position", put { $0.position = 1_000_001 }),
            ("ai_approved", put { $0.aiApproved = true }),
            ("ai_approved", put { ($0.isPublic, $0.aiApproved, $0.text) = (true, true, "\n") }),
            ("questions", put { $0.questions = (0...1_000).map { "\($0)" } }),
            ("questions", put { $0.questions = (0..<33).map { "\($0)" + long(1_000) } }),
        ]
        for (field, command) in commands {
            let refusal = cluster.apply(command).refusal
            #expect(refusal?.description.hasPrefix("article.\(field):") == true, "\(field)")
        }
    }

    @Test mutating func theNumberOfArticlesIsLimited() {
        fill(SystemLimits.articlesMax - 1)
        cluster.must(put { $0.name = "last" })
        #expect(cluster.apply(.put(lamp)).refusal == .tooMany(field: "articles", limit: 2_000))
        cluster.must(put { ($0.name, $0.text) = ("a0", "Changed") })
    }

    @Test mutating func theSizeOfAllArticlesIsLimited() {
        let text = String(repeating: "x", count: 64 << 10)
        fill(511, text: text)
        let (last, limit) = (put { $0.text = text }, UInt32(32 << 20))
        let forAgents = SystemRefusal.tooLong(field: "articles", limit: 31 << 20)
        #expect(cluster.apply(last, by: eva).refusal == forAgents)
        #expect(cluster.apply(last, by: sam).refusal == nil)
        let more = put { $0.name = "more" }
        #expect(cluster.apply(more).refusal == .tooLong(field: "articles", limit: limit))
        #expect(cluster.apply(put { $0.text = "Shorter" }, by: eva).refusal == nil)
        cluster.must(more, .remove(.article, "lamp"), .remove(.article, "more"), last)
    }

    @Test mutating func anAgentCannotFillTheStoreWithEarlierVersions() {
        for number in 10..<35 { cluster.must(put { $0.text = "Text \(number)" }) }
        #expect(cluster.state.articleTotals.keptBytes == 20 * 7)
        var large = ArticleRecord(name: "large", title: "Large", version: 2)
        large.keptSizes = [256 << 20]
        cluster.state.setArticle(large, isPresent: true)
        let full = SystemRefusal.tooLong(field: "articles", limit: 256 << 20)
        #expect(cluster.apply(.put(lamp), by: eva).refusal == full)
        cluster.must(.remove(.article, "large"))
        #expect(cluster.apply(.put(lamp), by: eva).refusal == nil)
    }

    @Test mutating func oneAgentCannotTakeTheLastPlaces() {
        let bo = UserID("bo")
        cluster.must(.putUser(.agent("bo")))
        fill(SystemLimits.articlesOpenMax)
        let (more, changed) = (put { $0.name = "more" }, put { ($0.name, $0.text) = ("a0", "New") })
        #expect(cluster.apply(more, by: eva).refusal == .tooMany(field: "articles", limit: 10))
        #expect(cluster.apply(changed, by: eva).refusal == nil)
        #expect(cluster.apply(more, by: bo).refusal == nil)
        #expect(cluster.apply(.put(lamp), by: sam).refusal == nil)
    }

    @Test func everyTitleGivesAValidNameOfItsOwn() {
        #expect(Article.name(for: "Var är mitt paket?") == "var-ar-mitt-paket")
        #expect(Article.name(for: "Refund_not_showing_up?") == "refund_not_showing_up")
        let long = String(repeating: "word ", count: 40)
        let names = ["", "?", "返品", "配送", "Доставка 1", "Возврат 1", long + "a", long + "b"]
            .map(Article.name(for:))
        #expect(names.allSatisfy { Article.isName($0) && Article.name(for: $0) == $0 })
        #expect(Set(names).count == names.count)
    }
}
