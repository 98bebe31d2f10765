import CaseModel
import Primitives

/// Sums over the current articles, so that no request has to go through them all.
package struct ArticleTotals: Sendable, Equatable {
    /// The size of the texts and example questions.
    fileprivate(set) var bytes = 0
    /// The same for their earlier versions.
    fileprivate(set) var keptBytes = 0
    package fileprivate(set) var publicCount = 0
    /// The number of articles that the AI agent may offer.
    package fileprivate(set) var offerCount = 0

    fileprivate mutating func add(_ article: ArticleRecord, times: Int) {
        bytes += times * article.bytes
        keptBytes += times * Int(article.keptSizes.reduce(0, +))
        publicCount += article.isPublic ? times : 0
        offerCount += article.mayBeOffered ? times : 0
    }
}

extension SystemState {
    /// All articles, sorted by name. The internal ones are among them.
    package var articles: [ArticleRecord] { articleTable.sorted }

    package var articleCount: Int { articleTable.count }

    /// Grows with every change of an article, so that a node knows when its index is out of date.
    package var articlesVersion: UInt64 { meta.articlesVersion }

    package func article(_ name: String) -> ArticleRecord? { articleTable[TextKey(name)] }

    mutating func setArticle(_ article: ArticleRecord, isPresent: Bool) {
        if let old = self.article(article.name) { articleTotals.add(old, times: -1) }
        if isPresent { articleTotals.add(article, times: 1) }
        setRow(of: article, isPresent: isPresent)
    }

    /// True if the current text of a public article names the image.
    package func isPublic(image: SHA256Digest) -> Bool {
        articleTable.count { $0.isPublic && $0.images.contains(image) } > 0
    }

    /// Stores the article as its next version, unless nothing differs.
    mutating func put(
        _ article: ArticleRecord,
        by author: UserID?
    ) throws(SystemRefusal) -> String {
        var new = article
        try new.validate(in: self)
        try checkCapacity(for: new)
        let old = self.article(new.name)
        let isAgent = author.flatMap { user($0) }?.mayPublish == false
        let growth = new.bytes - (old?.bytes ?? 0)
        let room = isAgent ? SystemLimits.allArticlesOpenBytesMax : SystemLimits.allArticlesBytesMax
        guard growth <= 0 || articleTotals.bytes + growth <= room else {
            throw .tooLong(field: "articles", limit: UInt32(room))
        }
        if old == nil, articleTable.count >= SystemLimits.articlesOpenMax, isAgent {
            let own = articleTable.count(where: { $0.updatedBy == author })
            try Validation.count(own + 1, max: SystemLimits.articlesOfAgentMax, field: "articles")
        }
        if new.version != 0, new.version != old?.version {
            guard let old else { throw .notFound(field: "article.slug", id: new.name) }
            throw .articleChanged(current: old.version)
        }
        if let old {
            (new.version, new.updatedBy, new.updatedAt) = (
                old.version, old.updatedBy, old.updatedAt
            )
            (new.textVersions, new.keptSizes) = (old.textVersions, old.keptSizes)
            guard new.encodedBytes != old.encodedBytes else { return new.name }
            let keptMax = SystemLimits.articleVersionsOpenBytesMax
            guard !isAgent || articleTotals.keptBytes < keptMax else {
                throw .tooLong(field: "articles", limit: UInt32(keptMax))
            }
            store(.articleVersion(old))
        }
        (new.version, new.updatedBy, new.updatedAt) = ((old?.version ?? 0) + 1, author, meta.now)
        if old?.hasWords(of: new) != true {
            let earlier = (old?.textVersions ?? []).suffix(Int(SystemLimits.articleVersionsKept))
            new.textVersions = earlier + [new.version]
        }
        let kept = new.keptVersions
        for version in old?.keptVersions ?? [] where !kept.contains(version) {
            forget(version, of: new.name)
        }
        new.keptSizes = []
        if let old {
            let sizes = zip(old.keptVersions + [old.version], old.keptSizes + [UInt64(old.bytes)])
            new.keptSizes = sizes.filter { kept.contains($0.0) }.map { $0.1 }
        }
        store(new.record)
        meta.articlesVersion += 1
        return new.name
    }

    mutating func add(
        _ question: String,
        toArticle name: String,
        by author: UserID?
    ) throws(SystemRefusal) -> String {
        guard var article = article(name) else { throw .notFound(field: "slug", id: name) }
        guard question.utf8.contains(where: { $0 > 0x20 }) else {
            throw .invalid(field: "question", reason: "is empty")
        }
        article.questions.append(question)
        // A question approves no text, so a sample stays one.
        return try put(article, by: article.isSample ? nil : author)
    }

    mutating func removeArticle(named name: String) throws(SystemRefusal) -> String {
        guard let article = article(name) else { throw .notFound(field: "name", id: name) }
        for version in article.keptVersions { forget(version, of: name) }
        erase(article.record)
        meta.articlesVersion += 1
        return name
    }

    private mutating func forget(_ version: UInt64, of name: String) {
        mutations.append(SystemMutation(key: ArticleRecord.key(of: name, version), value: nil))
    }
}
