import CaseDirectory

/// The sample articles, from the folder `Articles`. `Deploy/demo` imports the same files.
///
/// The cluster itself writes them, so they have no author. An article that a person has edited has
/// one, and is no sample any more.
struct SampleArticles: Sendable {
    private static let folder = "Product/Samples/Articles/"

    let context: ServiceContext

    /// Adds the missing articles. Returns false, and adds none, if people have written articles:
    /// their customers must not find made-up answers among the real ones.
    func add() async throws -> Bool {
        try await context.catchUpDirectory()
        let state = context.system.machine.state
        guard state.articles.allSatisfy(\.isSample) else { return false }
        for path in embeddedFiles.keys.sorted() where path.hasPrefix(Self.folder) {
            let name = String(path.dropFirst(Self.folder.count).dropLast(".md".count))
            guard state.article(name) == nil, let file = embeddedFiles[path] else { continue }
            try await context.proposeSystem(.put(Self.article(name, file)))
        }
        return true
    }

    func remove() async throws {
        try await context.catchUpDirectory()
        for article in context.system.machine.state.articles where article.isSample {
            do {
                try await context.proposeSystem(.remove(.article, article.name))
            } catch {
                // A refusal is no failure if a simultaneous call has removed the article.
                try await context.catchUpDirectory()
                if context.system.machine.state.article(article.name) != nil { throw error }
            }
        }
    }

    /// Reads one of our own files, whose front matter is as plain as it can be.
    private static func article(_ name: String, _ file: String) -> ArticleRecord {
        let lines = file.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
        let front = lines.prefix { $0 != "---" }
        func values(after start: String) -> [String] {
            front.filter { $0.hasPrefix(start) }.map { String($0.dropFirst(start.count)) }
        }
        return ArticleRecord(
            name: name,
            title: values(after: "title: ").joined(),
            text: lines.dropFirst(front.count + 1).joined(separator: "\n"),
            language: values(after: "language: ").joined(),
            isPublic: front.contains("public: true"),
            aiApproved: front.contains("ai_approved: true"),
            questions: values(after: "  - "),
            category: values(after: "category: ").joined(),
            position: UInt32(values(after: "position: ").joined()) ?? 0
        )
    }
}
