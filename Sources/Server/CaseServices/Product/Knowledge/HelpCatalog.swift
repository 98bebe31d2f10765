import CaseAPI
import CaseDirectory

/// The public articles in the help center's order, and the tree of their categories. A node builds
/// it once for each change, so that a page costs only as much as it shows.
struct HelpCatalog: Sendable {
    struct Category: Sendable {
        /// Empty for the help center's home.
        var slug = ""
        var name = ""
        /// The positions in `categories` of those that it lies in, without the home, and its own.
        var path: [Int] = []
        var subcategories: [Int] = []
        /// The positions in `articles` of its own articles.
        var articles: [Int] = []
        /// The first articles and their number, with those of the subcategories.
        var first: [Int] = []
        var count = 0
    }

    /// The number of articles that stand for a category in its parent's page.
    private static let firstMax = 5
    /// The number of articles that are shown beside one, which is among them.
    private static let neighborsMax = 7

    /// The directory's `articlesVersion`.
    let version: UInt64
    let articles: [ArticleRecord]
    /// The home comes first.
    private(set) var categories = [Category()]
    private var categoryBySlug = ["": 0]
    /// Each article's category, and its position among that category's own articles.
    private var homeBySlug: [String: (category: Int, index: Int)] = [:]
    private var articlesByExternalID: [String: [ArticleRecord]] = [:]

    init(_ state: SystemState) {
        version = state.articlesVersion
        articles = state.articles.filter(\.isPublic)
            .map { (key: Article.orderKey(position: $0.position, title: $0.title), article: $0) }
            .sorted { $0.key < $1.key }.map(\.article)
        var known: [String: Int] = [:]
        for (number, article) in articles.enumerated() {
            var current = 0
            for name in article.categoryLevels {
                // "Billing" and "billing" are one category, with the first article's spelling.
                let key = "\(current) \(name.lowercased())"
                current = known[key] ?? addCategory(name, to: current)
                known[key] = current
                categories[current].count += 1
                if categories[current].count <= Self.firstMax {
                    categories[current].first.append(number)
                }
            }
            homeBySlug[article.name] = (current, categories[current].articles.count)
            categories[current].articles.append(number)
            if !article.externalID.isEmpty {
                articlesByExternalID[article.externalID, default: []].append(article)
            }
        }
    }

    /// Names that give one slug, such as "C#" and "C++", are numbered.
    private mutating func addCategory(_ name: String, to parent: Int) -> Int {
        let stem = (parent == 0 ? "" : categories[parent].slug + "/") + Article.name(for: name)
        let new = categories.count
        var (slug, number) = (stem, 1)
        while categoryBySlug[slug] != nil {
            number += 1
            slug = "\(stem)-\(number)"
        }
        categories.append(Category(slug: slug, name: name, path: categories[parent].path + [new]))
        categories[parent].subcategories.append(new)
        categoryBySlug[slug] = new
        return new
    }

    func category(_ slug: String) -> Category? { categoryBySlug[slug].map { categories[$0] } }

    func articles(importedAs id: String) -> [ArticleRecord] { articlesByExternalID[id] ?? [] }

    /// The category at a position in `categories`, with its first articles.
    func preview(of position: Int) -> PublicCategory {
        var preview = PublicCategory(categories[position])
        preview.articles = categories[position].first.map { PublicArticle(articles[$0]) }
        return preview
    }

    func breadcrumb(to category: Category) -> [PublicCategory] {
        category.path.map { PublicCategory(categories[$0]) }
    }

    /// The last category has the article with its neighbors. Empty if the article has no category.
    func breadcrumb(toArticle slug: String) -> [PublicCategory] {
        guard let home = homeBySlug[slug], home.category > 0 else { return [] }
        let own = categories[home.category].articles
        let start = max(min(home.index - Self.neighborsMax / 2, own.count - Self.neighborsMax), 0)
        var path = breadcrumb(to: categories[home.category])
        path[path.count - 1].articles = own[start...].prefix(Self.neighborsMax)
            .map { PublicArticle(articles[$0]) }
        return path
    }
}

extension PublicCategory {
    fileprivate init(_ category: HelpCatalog.Category) {
        self.init()
        (slug, name, articleCount) = (category.slug, category.name, UInt32(category.count))
    }
}

extension PublicArticle {
    /// The article without its text.
    init(_ record: ArticleRecord) {
        self.init()
        (slug, title, language) = (record.name, record.title, record.language)
        (category, isSample) = (record.category, record.isSample)
        updatedAtMs = record.updatedAt.rawValue
    }
}
