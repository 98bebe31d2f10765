import ArgumentParser
import CaseClient

/// Commands on the articles of the knowledge base.
struct ArticleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "article",
        abstract: "The knowledge base: write, publish, import and export articles.",
        discussion: """
            A new article is internal. Only supervisors and admins make one public, change a \
            public one, or let the AI agent offer it.

            EXAMPLES
              casectl article add returns --title "Returning a lamp" --text - < returns.md
              casectl article set returns --public --question "Can I send it back?"
              casectl article set returns --ai-approved --category "Orders / Returns"
              casectl article import help/
              casectl article versions returns
            """,
        subcommands: [
            Add.self, Show.self, List.self, Change.self, Remove.self, Versions.self, Import.self,
            Export.self, AddImage.self,
        ]
    )

    /// The options that decide who gets an article.
    struct Switches: ParsableArguments {
        @Flag(
            name: .customLong("public"),
            inversion: .prefixedNo,
            help: "Show the article to customers, in the help center, the form and the chat."
        )
        var isPublic: Bool?

        @Flag(
            inversion: .prefixedNo,
            help: "Let the AI agent offer the article. It must be public and have a text."
        )
        var aiApproved: Bool?

        // `--language` is the global option for casectl's own output.
        @Option(
            name: .customLong("written-in"),
            help: "The article's language as a code, such as sv."
        )
        var language: String?

        /// Refuses `--language`, which would seem to set the article's language and do nothing.
        static func check(_ global: GlobalOptions) throws {
            guard global.language != nil else { return }
            throw ValidationError("give the article's language with --written-in")
        }

        func apply(to change: inout ArticleChange) {
            change.isPublic = isPublic ?? change.isPublic
            change.aiApproved = aiApproved ?? (isPublic == false ? false : change.aiApproved)
            change.language = language ?? change.language
        }
    }

    struct Contents: ParsableArguments {
        @Argument(
            help: "The article's slug, which is part of its URL: a to z, digits, - and _."
        )
        var slug: String

        @Option(help: "The title. A new article's default is its slug.") var title: String?
        @Option(help: "The text in Markdown. Use - for standard input.") var text: String?
        @Option(help: "An example question to add. Repeatable.") var question: [String] = []
        @Option(help: "The category in the help center, such as 'Billing / Refunds'. '' for none.")
        var category: String?

        @Option(help: "The position in the help center, lowest first. 0 sorts last, by title.")
        var position: UInt32?

        @Option(help: "The article's ID in the help center that it came from, for redirects.")
        var externalId: String?

        @OptionGroup var switches: Switches

        func change() throws -> ArticleChange {
            var change = ArticleChange(name: slug, defaultTitle: slug, questions: question)
            (change.title, change.text) = (title, try text.map(Texts.read))
            (change.category, change.position) = (category, position)
            change.externalID = externalId
            switches.apply(to: &change)
            return change
        }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Add an article.")

        @OptionGroup var contents: Contents
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func validate() throws { try Switches.check(global) }

        func run() async throws {
            let article = try contents.change().applied(to: nil)
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                let version = try await session.client.articles.put(
                    article,
                    createOnly: true,
                    options: session.call
                )
                try session.show(article: article.slug, version: version, "is added")
            }
        }
    }

    struct Change: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change an article; options that are not given keep their values."
        )

        @OptionGroup var contents: Contents
        @Option(help: "An example question to remove. Repeatable.") var removeQuestion: [String] =
            []

        @Option(help: "Begin with the title, text, language and questions of this earlier version.")
        var restore: UInt64?

        @Option(help: "Fail unless the article has this version.") var expectVersion: UInt64?
        @OptionGroup var global: GlobalOptions

        func validate() throws { try Switches.check(global) }

        func run(_ session: Session) async throws {
            let (knowledge, change) = (session.client.articles, try contents.change())
            var article = try await knowledge.get(change.name)
            let before = article.version
            if let restore {
                article.restore(try await knowledge.get(change.name, version: restore))
            }
            if let unknown = removeQuestion.first(where: { !article.questions.contains($0) }) {
                throw Failure(.notFound, "\(change.name) has no such question: \(unknown)")
            }
            article.questions.removeAll(where: removeQuestion.contains)
            article.version = expectVersion ?? before
            var version = before
            if change.onlyAddsQuestions, restore == nil, expectVersion == nil,
                removeQuestion.isEmpty
            {
                // An agent may add questions to a public article, but may not put one.
                for question in change.questions {
                    version = try await knowledge.addQuestion(question, to: change.name)
                }
            } else {
                version = try await knowledge.put(change.applied(to: article))
            }
            let outcome = version == before ? "is as it was" : "is changed"
            try session.show(article: change.name, version: version, outcome)
        }
    }

    struct Show: SessionCommand {
        static let configuration = CommandConfiguration(abstract: "Show an article.")

        @Argument(help: "The article's slug.") var slug: String
        @Option(help: "An earlier version to show.") var atVersion: UInt64?
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let article = try await session.client.articles.get(slug, version: atVersion ?? 0)
            var lines = FieldLines()
            lines.add("slug", article.slug)
            lines.add("title", article.title)
            lines.add("category", article.category)
            lines.add("position", article.position == 0 ? "" : "\(article.position)")
            lines.add("external ID", article.externalID)
            lines.add("language", article.language)
            lines.add("public", article.public ? "yes" : "no")
            lines.add("AI approved", article.aiApproved ? "yes" : "no")
            lines.add("version", "\(article.version)")
            lines.add("changed", Times.text(article.updatedAtMs))
            lines.add("changed by", article.updatedBy)
            for question in article.questions { lines.add("question", question) }
            let text = article.text.isEmpty ? "" : "\n\(article.text)\n"
            try session.show(article.json, lines.text + printable(text, keepLines: true))
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(abstract: "List articles.")

        @Argument(help: "List only the articles that have these words.") var query: [String] = []
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.articles.list(query: query.joined(separator: " ")),
                columns: [
                    "slug", "public", "ai_approved", "language", "question_count", "category",
                    "position", "title",
                ]
            )
        }
    }

    struct Versions: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the versions of an article that are kept, the latest first.",
            discussion: "Read one with show --at-version, and bring it back with set --restore."
        )

        @Argument(help: "The article's slug.") var slug: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(
                try await session.client.articles.versions(of: slug).versions,
                columns: [
                    "version", "updated_at", "updated_by", "public", "ai_approved", "text_bytes",
                    "question_count", "title",
                ]
            )
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Permanently remove an article, with all its versions."
        )

        @Argument(help: "The article's slug.") var slug: String
        @OptionGroup var keyOption: KeyOption
        @OptionGroup var global: GlobalOptions

        func run() async throws {
            try await Session.run(global, key: keyOption.idempotencyKey) { session in
                try await session.client.articles.remove(slug, options: session.call)
                try session.show(["slug": slug], "\(slug) is removed\n")
            }
        }
    }
}

extension Session {
    fileprivate func show(article slug: String, version: UInt64, _ outcome: String) throws {
        try show(["slug": slug, "version": version], "\(slug) \(outcome) (version \(version))\n")
    }
}

/// The parts of an article that a command line or a file gives. The others keep their values.
struct ArticleChange {
    var name: String
    /// The title of a new article, if `title` is nil.
    let defaultTitle: String
    /// Example questions to add. Those that staff have added at the desk stay.
    var questions: [String] = []
    var title: String?
    var text: String?
    var language: String?
    var isPublic: Bool?
    var aiApproved: Bool?
    var category: String?
    var position: UInt32?
    var externalID: String?

    var onlyAddsQuestions: Bool {
        title == nil && text == nil && language == nil && isPublic == nil && aiApproved == nil
            && category == nil && position == nil && externalID == nil
    }

    /// Returns `stored` after the change, or a new article.
    func applied(to stored: Article?) -> Article {
        var article = stored ?? .with { ($0.slug, $0.title) = (name, defaultTitle) }
        article.title = title ?? article.title
        article.text = text ?? article.text
        article.language = language ?? article.language
        article.category = category ?? article.category
        article.position = position ?? article.position
        article.externalID = externalID ?? article.externalID
        article.public = isPublic ?? article.public
        article.aiApproved = aiApproved ?? (article.aiApproved && article.public)
        article.questions += questions
        return article
    }
}
