import Glibc

/// The folder of a static site, which may be a stranger's. The import reads all files through this
/// type, and it reads none outside the site.
final class SiteFolder {
    enum Generator { case docusaurus, jekyll, gitBook, other }

    /// The starts of the names of configuration files, and the folders that can hold the pages.
    private static let generators: [(file: String, pages: [String], kind: Generator)] = [
        ("docusaurus.config.", ["docs"], .docusaurus), ("mkdocs.y", ["docs", "doc", ""], .other),
        ("zensical.toml", ["docs"], .other), ("nanoc.yaml", ["content"], .other),
        ("hugo.", ["content"], .other), ("config.toml", ["content"], .other),
        ("config.y", ["content"], .other), ("archetypes", ["content"], .other),
        ("astro.config.", ["src/content/docs"], .other),
        ("book.toml", ["src"], .other), ("_config.y", [""], .jekyll),
        (".gitbook", [""], .gitBook), ("SUMMARY.md", [""], .gitBook),
        (".vitepress", ["src", ""], .other), (".vuepress", [""], .other),
        ("mint.json", [""], .other), ("docs.json", [""], .other), ("_sidebar.md", [""], .other),
    ]
    /// The folders in which a repository keeps its site. Their names are no part of a slug.
    static let usualFolders = [
        "docs", "doc", "content", "articles", "pages", "posts", "website", "site", "help", "en",
    ]
    /// The files and folders of a generator's site that are no pages, in lower case.
    private static let skipped = [
        "_site", "_includes", "_layouts", "_partials", "_snippets", "assets", "404.md",
        "404.html", "summary.md", "_sidebar.md", "_navbar.md",
    ]
    /// Those that are none at the top of a repository.
    private static let skippedAtTop = [
        "vendor", "snippets", "contributing.md", "code_of_conduct.md", "license.md", "agents.md",
        "claude.md",
    ]
    /// The endings of pages that generators publish, and that the import can't read.
    private static let otherPages = [".html", ".htm", ".rst", ".adoc", ".textile", ".ipynb"]
    static let pageBytesMax = 512 << 10
    private static let depthMax = 12
    /// The number of levels above the named folder in which its site's configuration may lie.
    private static let ancestorsMax = 4

    /// An absolute path without links, as are `pages` and `named`.
    private(set) var root: String
    /// The folder that holds all pages.
    private(set) var pages: String
    /// The file or folder whose pages are imported.
    let named: String
    /// Nil for a folder that is no generator's.
    private(set) var generator: Generator?
    private(set) var configuration = FrontMatter()
    /// Docusaurus's `static`, if it lies beside a `docs` that was copied without its configuration.
    private var staticFolder: String?
    /// The files that were left out although they matter to the site, each with the reason.
    private(set) var ignored: [String: String] = [:]

    init(_ path: String) throws(Failure) {
        guard let real = Self.real(path) else { throw Failure(.notFound, "\(path): no such file") }
        let folder = Files.isDirectory(real) ? real : Self.parent(of: real)
        (named, root, pages) = (real, folder, folder)
        // The pages of a site mean the site. A folder that merely lies below one does not.
        var ancestor = folder
        for _ in 0...Self.ancestorsMax {
            if let found = Self.site(at: ancestor) {
                let first = String(folder.dropFirst(ancestor.count + 1).prefix { $0 != "/" })
                let isCollection =
                    found.kind == .jekyll
                    && (first.first == "_" || Self.usualFolders.contains(first))
                let isInPages = found.pages != ancestor && Self.has(found.pages, folder)
                if first.isEmpty || isCollection || isInPages {
                    adopt(found, at: ancestor)
                    return
                }
            }
            ancestor = Self.parent(of: ancestor)
        }
        guard real == folder else { return }
        if folder.hasSuffix("/docs") { staticFolder = Self.parent(of: folder) + "/static" }
        let marks = [".git", ".github", ".gitignore", "package.json", "README.md", "static"]
        guard marks.contains(where: { Files.exists("\(folder)/\($0)") }) else { return }
        // A repository's own files have names in capitals. Any other is an article.
        let stems = try Files.names(in: folder).filter(Self.isMarkdown).map {
            $0.prefix { $0 != "." }
        }
        guard
            !stems.contains(where: { $0.contains(where: \.isLowercase) && $0.letters != "readme" })
        else { return }
        let inner = Self.usualFolders.map { "\(folder)/\($0)" }.filter { Self.real($0) == $0 }
        for site in inner {
            guard let found = Self.site(at: site) else { continue }
            adopt(found, at: site)
            return
        }
        pages = inner.first { $0.hasSuffix("/docs") || $0.hasSuffix("/content") } ?? folder
    }

    private func adopt(
        _ site: (file: String, pages: String, kind: Generator),
        at top: String
    ) {
        (root, pages, generator) = (top, site.pages, site.kind)
        configuration =
            settings(in: site.file) ?? settings(in: top + "/.gitbook.yaml") ?? configuration
        let own = configuration["docs_dir", "root", "source"].flatMap { Self.real("\(top)/\($0)") }
        if let own, Self.has(top, own), Self.has(own, named) || Self.has(named, own) { pages = own }
    }

    private static func site(at folder: String) -> (file: String, pages: String, kind: Generator)? {
        // A folder above the named one may be closed to the user, and is then no site.
        let names = (try? Files.names(in: folder)) ?? []
        for (start, folders, kind) in generators {
            guard let file = names.first(where: { $0.hasPrefix(start) }) else { continue }
            let paths = folders.map { $0.isEmpty ? folder : "\(folder)/\($0)" }
            guard let pages = paths.first(where: { real($0) == $0 }) else { continue }
            return ("\(folder)/\(file)", pages, kind)
        }
        return nil
    }

    /// Reads a configuration. It only gives hints, so one that is no valid YAML is read line by line.
    func settings(in path: String) -> FrontMatter? {
        guard let lines = optionalLines(path) else { return nil }
        if path.hasSuffix(".toml") { return FrontMatter(toml: lines) }
        let isScript = ["js", "ts"].contains(where: path.hasSuffix)
        return (isScript ? nil : try? FrontMatter(yaml: lines))
            ?? FrontMatter(toml: lines, separator: ":")
    }

    /// The folders in which an address that begins with a slash is looked for.
    var assetFolders: [String] {
        let folders = [pages, root].flatMap { folder in
            ["/static", "/public", "/.vuepress/public", "", "/assets", "/content"].map {
                folder + $0
            }
        }
        return folders + [staticFolder].compactMap { $0 }
    }

    /// Returns the paths of the Markdown files below `folder`, and adds what it can't search.
    func files(
        in folder: String,
        depth: Int = 0,
        refusals: inout [(source: String, reason: String)]
    ) -> [String] {
        var paths: [String] = []
        do throws(Failure) {
            guard depth <= Self.depthMax else {
                throw Failure(.badInput, "is too many folders deep")
            }
            for name in try Files.names(in: folder) where !name.hasPrefix(".") {
                let (path, lower) = ("\(folder)/\(name)", name.lowercased())
                let isRepositorys =
                    Self.skippedAtTop.contains(lower)
                    || lower == "readme.md" && generator == .jekyll
                let isNoPage =
                    Self.skipped.contains(lower) && folder == pages
                    || isRepositorys && folder == root
                if lower == "node_modules" || generator != nil && isNoPage && path != named {
                    continue
                }
                if !Files.isDirectory(path) {
                    if Self.isMarkdown(name) { paths.append(path) }
                    if Self.otherPages.contains(where: lower.hasSuffix), Self.has(named, path) {
                        ignored[path] = "is not Markdown"
                    }
                } else if let real = Self.real(path), real != path {
                    // A link within the site leads to pages that are found anyway, or in a circle.
                    if !Self.has(root, real) { refusals.append((path, "leads out of the site")) }
                } else {
                    paths += files(in: path, depth: depth + 1, refusals: &refusals)
                }
            }
        } catch { refusals.append((folder, error.description)) }
        return paths
    }

    /// Returns the path without links, if it is that of an ordinary file of the site.
    func checked(_ path: String) throws(Failure) -> String {
        guard let real = Self.real(path) else { throw Failure(.notFound, "no such file") }
        guard real == named || [root, staticFolder ?? root].contains(where: { Self.has($0, real) })
        else { throw Failure(.notPermitted, "lies outside the site") }
        // A link named `faq.md` must not publish `.git/config` or `.env`.
        guard
            real.split(whereSeparator: "./".contains).last
                == path.split(whereSeparator: "./".contains).last
        else { throw Failure(.notPermitted, "is a link to another kind of file") }
        var status = stat()
        guard stat(real, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw Failure(.badInput, "is no ordinary file")
        }
        return real
    }

    func lines(_ path: String) throws(Failure) -> [String] {
        try Files.lines(checked(path), bytesMax: Self.pageBytesMax)
    }

    /// Reads a file that a site need not have.
    func optionalLines(_ path: String) -> [String]? {
        guard Files.exists(path), !Files.isDirectory(path) else { return nil }
        do {
            return try lines(path)
        } catch {
            ignored[path] = error.description.replacing("\(path): ", with: "")
                .replacing("\(path):", with: "line ")
            return nil
        }
    }

    static func isMarkdown(_ path: String) -> Bool {
        [".md", ".markdown", ".mdx"].contains(where: path.lowercased().hasSuffix)
    }

    static func has(_ folder: String, _ path: String) -> Bool {
        (path + "/").utf8.starts(with: (folder + "/").utf8)
    }

    static func parent(of path: String) -> String {
        String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)])
    }

    private static func real(_ path: String) -> String? {
        guard !path.utf8.contains(0), let resolved = realpath(path, nil) else { return nil }
        defer { free(resolved) }
        return String(cString: resolved)
    }
}
