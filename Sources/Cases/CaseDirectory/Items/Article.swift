import CaseAPI
import CaseModel
import Primitives

extension ArticleRecord: DirectoryItem {
    /// Agents may put articles too, but only internal ones: see `SystemAccess`. An article has a
    /// version of its own, so that an import disturbs nobody who edits queues or people meanwhile.
    package static let directoryKind = DirectoryKind(
        subject: .article,
        plural: "articles",
        countMax: SystemLimits.articlesMax,
        editors: [.admin, .supervisor],
        isVersioned: false,
        isRestorable: false,
        fixedNameReason: "links in sent replies hold it: change title instead"
    )

    /// The audit log can't be erased, and an article's words may come from a customer's message.
    /// The log gets only the number of example questions, which shows who added one.
    package var withoutSecrets: Self {
        var article = self
        (article.text, article.textVersions, article.images) = ("", [], [])
        article.questions = questions.map { _ in "" }
        return article
    }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard Article.isName(name) else {
            throw .invalid(field: "article.slug", reason: "takes a to z, digits, - and _")
        }
        title = Self.oneLine(title)
        guard !title.isEmpty else { throw .invalid(field: "article.title", reason: "is empty") }
        try IDText.checkTitle(title, field: "article.title")
        text = Self.plainLines(text)
        images = ArticleImage.digests(in: text)
        try validateLanguage()
        try validatePlacement()
        try validateQuestions()
        guard !aiApproved || isPublic && !text.isEmpty else {
            throw .invalid(
                field: "article.ai_approved",
                reason: "needs a public article with a text"
            )
        }
    }

    private func validateLanguage() throws(SystemRefusal) {
        let parts = language.utf8.split(separator: 0x2D, omittingEmptySubsequences: false)
        let isCode =
            (2...3).contains(parts[0].count) && parts[0].allSatisfy { $0 >= 0x61 }
            && parts.allSatisfy { part in
                !part.isEmpty
                    && part.allSatisfy {
                        (0x61...0x7A).contains($0 | 0x20) || (0x30...0x39).contains($0)
                    }
            }
        guard isCode || language.isEmpty else {
            throw .invalid(field: "article.language", reason: "takes a code such as sv or pt-BR")
        }
    }

    private mutating func validatePlacement() throws(SystemRefusal) {
        (category, externalID) = (Self.oneLine(category), Self.oneLine(externalID))
        let levels = categoryLevels
        guard levels.count <= Article.categoryLevelsMax else {
            throw .tooMany(field: "article.category", limit: UInt32(Article.categoryLevelsMax))
        }
        guard !levels.contains(where: \.isEmpty) else {
            throw .invalid(field: "article.category", reason: "has a level without a name")
        }
        if !category.isEmpty { try IDText.checkTitle(category, field: "article.category") }
        guard position <= Article.positionMax else {
            throw .invalid(field: "article.position", reason: "is above \(Article.positionMax)")
        }
    }

    private mutating func validateQuestions() throws(SystemRefusal) {
        let field = "article.questions"
        var seen: Set<TextKey> = []
        questions = questions.map(Self.oneLine).filter {
            !$0.isEmpty && seen.insert(TextKey($0)).inserted
        }
        try Validation.count(questions.count, max: SystemLimits.questionsMax, field: field)
        guard bytes - text.utf8.count <= SystemLimits.questionsBytesMax else {
            throw .tooLong(field: field, limit: UInt32(SystemLimits.questionsBytesMax))
        }
    }

    /// Replaces each run of white space and control characters with one blank, and trims the ends.
    private static func oneLine(_ text: String) -> String {
        let words = text.utf8.split { $0 <= 0x20 || $0 == 0x7F }
        return String(decoding: Array(words.joined(separator: [0x20])), as: UTF8.self)
    }

    /// Drops control characters but tab and line feed, and white space at the end. A browser sends
    /// other line ends than a file has, and that is no change.
    private static func plainLines(_ text: String) -> String {
        var bytes = text.utf8.filter { $0 >= 0x20 && $0 != 0x7F || $0 == 0x09 || $0 == 0x0A }
        while let last = bytes.last, last <= 0x20 { bytes.removeLast() }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension ArticleRecord {
    /// True for a made-up article that the cluster wrote, and that no person has edited.
    package var isSample: Bool { updatedBy == nil }

    /// True if the AI agent may offer the article to a real customer.
    package var mayBeOffered: Bool { aiApproved && !isSample }

    /// The names of the category and its subcategories. A slash within a word, as in "SSL/TLS",
    /// belongs to the name.
    package var categoryLevels: [String] {
        guard !category.isEmpty else { return [] }
        let words = category.utf8.split(separator: 0x20).map { Array($0) }
        return words.split(separator: [0x2F] as [UInt8], omittingEmptySubsequences: false).map {
            String(decoding: Array($0.joined(separator: [0x20] as [UInt8])), as: UTF8.self)
        }
    }

    /// The size of the text and the example questions.
    var bytes: Int { questions.reduce(text.utf8.count) { $0 + $1.utf8.count } }

    /// The earlier versions that have a row, oldest first: the latest ones, and those that brought
    /// the latest texts. Replies link to texts, and any agent can make versions by adding questions.
    package var keptVersions: [UInt64] {
        let latest = (1..<max(version, 1)).suffix(Int(SystemLimits.articleVersionsKept))
        return textVersions.filter { $0 < latest.lowerBound } + latest
    }

    func hasWords(of other: Self) -> Bool {
        title.hasSameBytes(as: other.title) && text.hasSameBytes(as: other.text)
    }

    /// The key of an earlier version's row. The keys of one article sort together, by version.
    package static func key(of name: String, _ version: UInt64) -> SystemRecordKey {
        SystemRecord.key(.articleVersion, "\(name)/\(SystemRecord.changeKey(version).key)")
    }

    /// Decodes an earlier version from its row's value.
    package init(version row: [UInt8]) throws(ProtoDecodingError) {
        guard case .articleVersion(let article) = try SystemRecord(decoding: row) else {
            throw ProtoDecodingError(offset: 0, reason: "the row is no version of an article")
        }
        self = article
    }
}

extension UserRecord {
    /// True if the user may decide which words customers get from the knowledge base.
    package var mayPublish: Bool { isAdmin || role == .supervisor }
}
