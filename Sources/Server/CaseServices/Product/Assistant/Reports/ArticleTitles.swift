import CaseAPI

extension ServiceContext {
    /// Replaces the titles that a caller gave. Customers read them, so only a public article has one.
    func titled(_ use: ArticleUse) -> ArticleUse {
        var use = use
        use.article?.title = ""
        for index in use.offered.indices { use.offered[index].title = "" }
        return use
    }
}
