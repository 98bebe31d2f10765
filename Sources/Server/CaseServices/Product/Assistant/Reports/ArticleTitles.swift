import CaseAPI
import CaseDirectory

extension ServiceContext {
    /// Replaces the titles that a caller gave. Customers read them, so only a public article has
    /// one. An article without a version gets its present one.
    func titled(_ use: ArticleUse) -> ArticleUse {
        let state = system.machine.state
        func titled(_ given: ArticleReference) -> ArticleReference {
            guard let article = state.article(given.slug) else {
                return ArticleReference(slug: given.slug, version: given.version)
            }
            return ArticleReference(
                slug: given.slug,
                title: article.isPublic ? article.title : "",
                version: given.version == 0 ? article.version : given.version
            )
        }
        var use = use
        (use.article, use.offered) = (use.article.map(titled), use.offered.map(titled))
        return use
    }
}
