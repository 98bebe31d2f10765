import ArgumentParser
import CaseClient

extension ArticleCommand {
    struct Import: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add or update articles from Markdown files, or from a TSV file.",
            discussion: """
                A Markdown file is one article, named after the file. Its title is the heading on \
                its first line. Front matter may give title, language, public, ai_approved and a \
                list of questions, as "export" writes them.

                A TSV file has the header "topic", a tab, and "text". Each topic is one article, \
                and its rows are example questions. If no topic has more than one row, the rows \
                are the articles' texts instead. The topic - is skipped.

                An existing article keeps whatever the file does not give, and its example \
                questions. An internal one is published only if the file has its title and text. \
                No article is removed. If some articles are refused, the others are imported, and \
                the exit status is 2.
                """
        )

        @Argument(
            help: "A folder of .md files, one such file, or a TSV file (- for standard input)."
        )
        var file: String

        @Option(help: "Says whether the rows of a TSV file are questions or texts.")
        var rows: TopicFile.Rows?

        @OptionGroup var switches: Switches
        @OptionGroup var global: GlobalOptions

        func validate() throws { try Switches.check(global) }

        func run(_ session: Session) async throws {
            let found =
                Files.isDirectory(file) || MarkdownFile.isOne(file)
                ? try MarkdownFile.articles(at: file) : try TopicFile(file).articles(rows: rows)
            let knowledge = session.client.articles
            let known = Set(try await knowledge.list().map(\.slug))
            var (added, changed, unchanged, refused) = (0, 0, 0, 0)
            var meter = ProgressMeter(isShown: Terminal.isWatched)
            for (done, (source, given)) in found.enumerated() {
                meter.show("\(done) of \(found.count) articles")
                var change = given
                switches.apply(to: &change)
                do throws(CaseClientError) {
                    let old =
                        known.contains(change.name) ? try await knowledge.get(change.name) : nil
                    if let old, change.publishesOtherWords(of: old) {
                        Terminal.note(
                            """
                            casectl: \(source): \(change.name): is internal, and its title or text \
                            is not from this file; read it, publish it with "casectl article \
                            set \(change.name) --public", and import again
                            """
                        )
                        refused += 1
                        continue
                    }
                    let new = change.applied(to: old)
                    switch try await knowledge.put(new, createOnly: old == nil) {
                    case old?.version: unchanged += 1
                    case 1: added += 1
                    default: changed += 1
                    }
                } catch {
                    guard Self.concernsOneArticle(error) else { throw error }
                    Terminal.note("casectl: \(source): \(change.name): \(error)")
                    refused += 1
                }
            }
            meter.end("imported")
            try session.show(
                ["added": added, "changed": changed, "unchanged": unchanged, "refused": refused],
                "\(added) added, \(changed) changed, \(unchanged) unchanged, \(refused) refused\n"
            )
            if refused > 0 { throw Failure(.someFailed) }
        }

        private static func concernsOneArticle(_ error: CaseClientError) -> Bool {
            [.invalidArgument, .aborted, .alreadyExists, .notFound].contains(error.code)
        }
    }

    struct Export: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Write each article to a Markdown file, in the form that import reads."
        )

        @Argument(help: "A new or empty folder.") var folder: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let names = try await session.client.articles.list().map(\.slug)
            try Files.createDirectory(folder)
            guard try Files.names(in: folder).isEmpty else {
                throw Failure(.badInput, "\(folder): is not empty", hints: ["name a new folder"])
            }
            for name in names {
                let text = MarkdownFile.text(of: try await session.client.articles.get(name))
                try Files.create("\(folder)/\(name).md", with: text, mode: 0o644)
            }
            try session.show(["exported": names.count], "\(names.count) exported to \(folder)\n")
        }
    }
}

extension ArticleChange {
    /// True if the change makes `stored` public with a title or a text that it does not give. Any
    /// agent may have written those, and the importer has not seen them.
    fileprivate func publishesOtherWords(of stored: Article) -> Bool {
        func words(_ article: Article) -> [[Substring]] {
            [article.title, article.text].map { $0.split(whereSeparator: \.isWhitespace) }
        }
        return isPublic == true && !stored.public
            && words(applied(to: stored)) != words(applied(to: nil))
    }
}

/// An article from a file, and its place there, such as `known.tsv:12`.
typealias FoundArticle = (source: String, change: ArticleChange)

extension Files {
    /// Reads a UTF-8 file's lines, without a byte order mark and without carriage returns.
    static func lines(_ path: String, bytesMax: Int) throws(Failure) -> [String] {
        var bytes = try read(path, bytesMax: bytesMax)[...]
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { bytes = bytes.dropFirst(3) }
        var lines: [String] = []
        for line in bytes.split(separator: 0x0A, omittingEmptySubsequences: false) {
            let plain = line.last == 0x0D ? line.dropLast() : line
            guard let text = String(validating: plain, as: UTF8.self) else {
                throw Failure(.badInput, "\(name(path)):\(lines.count + 1): is not UTF-8")
            }
            lines.append(text)
        }
        return lines
    }
}
