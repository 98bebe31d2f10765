import CaseClient
import CommonMark

/// One Markdown file of a site, as an article.
struct SitePage {
    /// The key in the front matter of a file whose text is an article's already.
    private static let verbatimKey = "verbatim"
    /// A page may use one variable thousands of times.
    private static let variableBytesMax = 512
    private static let indexNames = ["index", "_index", "readme"]
    private static let draftKeys = ["draft", "private", "internal"]

    /// The absolute path.
    let file: String
    /// The folders below that of all pages, and the file's name.
    let path: [String]
    let settings: FrontMatter
    /// True for a page that readers found only by a link. It is a draft until a page links to it.
    private(set) var isUnlisted = false
    var article: FoundArticle

    var isIndex: Bool { Self.indexNames.contains(Self.stem(path[path.count - 1])) }

    /// The address that the front matter gives the page, from the folder of all pages.
    var ownAddress: String? {
        guard let given = settings["permalink", "slug", "url"] ?? textID, !given.contains(":")
        else { return nil }
        let isRooted = given.first == "/" || settings["permalink", "url"] != nil
        let folders = path.dropLast(isIndex && textID == nil ? 2 : 1)
        return isRooted ? given : (folders + [given]).joined(separator: "/")
    }

    /// Docusaurus's name for the file. A number is the id in an earlier help center.
    var textID: String? { settings["id"].flatMap { UInt64($0) == nil ? $0 : nil } }

    init(_ file: String, in site: SiteFolder, source: String) throws(Failure) {
        self.file = file
        path = file.dropFirst(site.pages.count).split(separator: "/").map(String.init)
        var lines = try site.lines(file)[...]
        let settings = try FrontMatter(takingFrom: &lines)
        self.settings = settings
        let isVerbatim = try settings.flag(Self.verbatimKey) == true
        let isSite = site.generator != nil

        var names = path.dropLast() + [String(path[path.count - 1].prefix(Self.stem(file).count))]
        if names.count > 1, Self.indexNames.contains(Self.stem(file)) { names.removeLast() }
        if isSite { names = Self.withoutUsualFolders(names.map(Self.withoutNumber))[...] }
        let words = Self.words(names.last ?? "")
        if let id = settings["id"], UInt64(id) == nil { names = names.dropLast() + [id] }
        if let given = settings["slug", "permalink", "url"], !given.contains(":") {
            let parts = given.replacing(".html", with: "").split(separator: "/").map(String.init)
            if !parts.isEmpty { names = Self.withoutUsualFolders(parts)[...] }
        }
        var change = ArticleChange(
            name: Article.name(for: names.joined(separator: "/")),
            defaultTitle: settings["sidebar_label", "linktitle"] ?? words,
            questions: settings.values["questions"] ?? []
        )
        change.title = settings["title"]
        change.language = settings["language", "lang"]?.replacing("_", with: "-")
        change.isPublic = try settings.flag("public")
        change.aiApproved = try settings.flag("ai_approved")
        change.externalID =
            settings["external_id"] ?? settings["id"].flatMap { UInt64($0) }?.description
        article = FoundArticle(source: source, change: change, isVerbatim: isVerbatim)
        // Anything but a clear no keeps a page from customers.
        func says(_ key: String) -> Bool {
            !["false", "no", "off"].contains(settings[key]?.lowercased() ?? "no")
        }
        let isDraft =
            try settings.flag("published") == false || path.contains("_drafts")
            || Self.draftKeys.contains(where: says) || settings["status"]?.lowercased() == "draft"
        isUnlisted = !isDraft && (says("hidden") || says("unlisted"))
        article.isDraft = isDraft || isUnlisted
        if isVerbatim {
            article.change.text = lines.dropFirst(lines.first == "" ? 1 : 0).joined(separator: "\n")
            article.change.category = settings["category"] ?? ""
            article.change.position = settings["position"].flatMap { UInt32($0) } ?? 0
        } else {
            try convert(lines.joined(separator: "\n"), in: site)
        }
    }

    private mutating func convert(_ page: String, in site: SiteFolder) throws(Failure) {
        var context = SiteText.Context(generator: site.generator)
        context.isMDX = site.generator == .docusaurus || file.hasSuffix("x")
        for (key, values) in site.configuration.values where values.count == 1 {
            context.variables["site." + key] = values[0]
            if key.hasPrefix("extra.") { context.variables[String(key.dropFirst(6))] = values[0] }
        }
        for (key, values) in settings.values { context.variables["page." + key] = values.first }
        let folders = [
            SiteFolder.parent(of: file), site.root + "/_includes", site.root + "/overrides",
            site.pages, site.root,
        ]
        context.variables = context.variables.filter { $1.utf8.count <= Self.variableBytesMax }
        context.include = { name in
            guard SiteFolder.isMarkdown(name) || name.hasSuffix(".html") else { return nil }
            let paths = folders.map { "\($0)/\(name.replacing("@site/", with: ""))" }
            guard var lines = paths.lazy.compactMap(site.optionalLines).first?[...],
                (try? FrontMatter(takingFrom: &lines)) != nil
            else { return nil }
            return lines.joined(separator: "\n")
        }
        let converted = try SiteText(page, context: context)
        guard converted.text.utf8.count <= SiteFolder.pageBytesMax else {
            throw Failure(.badInput, "has more than \(SiteFolder.pageBytesMax) bytes; split it")
        }
        (article.losses, article.anchors) = (converted.losses, converted.anchors)
        var lines = converted.text.split(separator: "\n", omittingEmptySubsequences: false)
            .drop { $0.isEmpty }
        let isUnderlined = lines.dropFirst().first?.hasPrefix("===") == true
        let start = lines.prefix(isUnderlined ? 2 : 1)
        if let heading = Markdown(start.joined(separator: "\n")).headings.first,
            article.change.title.map({ $0.letters == heading.text.letters }) ?? (heading.level == 1)
        {
            article.change.title = article.change.title ?? heading.text.ifAny()
            for id in [heading.anchor, Markdown.slug(ofHeading: heading.text)] {
                article.anchors[id] = ""
            }
            for (id, anchor) in article.anchors where anchor == heading.anchor {
                article.anchors[id] = ""
            }
            lines = lines.dropFirst(start.count).drop { $0.isEmpty }
        }
        // GitBook shows the description below the title.
        let lead = site.generator == .gitBook ? settings["description"] : nil
        let leading = lead.map { Markdown.escaped(text: $0) + "\n\n" } ?? ""
        article.change.text = leading + lines.joined(separator: "\n")
    }

    /// The file that `export` writes for an article.
    static func text(of article: Article) -> String {
        // The signs that `FrontMatter` counts are escaped, so that any number of them is read back.
        func quoted(_ text: String) -> String {
            let signs: Set<UInt32> = [0x2A, 0x5B, 0x7B, 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF]
            let parts = text.unicodeScalars.map { scalar -> String in
                guard signs.contains(scalar.value) || (0x7F...0x9F).contains(scalar.value) else {
                    return scalar == "\"" || scalar == "\\" ? "\\\(scalar)" : String(scalar)
                }
                return "\\u" + String(("000" + String(scalar.value, radix: 16)).suffix(4))
            }
            return "\"\(parts.joined())\""
        }
        let texts = [
            ("slug", article.slug), ("title", article.title), ("language", article.language),
            ("category", article.category), ("external_id", article.externalID),
        ]
        var lines = ["---"] + texts.filter { !$1.isEmpty }.map { "\($0): \(quoted($1))" }
        lines += ["position: \(article.position)", "public: \(article.public)"]
        lines += ["ai_approved: \(article.aiApproved)", "\(verbatimKey): true", "questions:"]
        lines += article.questions.map { "  - \(quoted($0))" }
        return (lines + ["---", "", article.text, ""]).joined(separator: "\n")
    }

    // MARK: Names

    /// The last part of a path in lower case, without the extension of a page.
    static func stem(_ path: String) -> String {
        let name = (path.split(separator: "/").last ?? "").lowercased()
        let end = [".md", ".markdown", ".mdx", ".html", ".htm"].first(where: name.hasSuffix)
        return String(name.dropLast(end?.count ?? 0))
    }

    /// Drops the start of `02-setup`, `2024-05-01-news` and `_docs`, but not of `301-redirects`.
    static func withoutNumber(_ name: String) -> String {
        let number = name.prefix { $0.isNumber || "-_. ".contains($0) }
        let start = number[
            ..<(number.lastIndex { !$0.isNumber }.map(number.index(after:)) ?? number.startIndex)
        ]
        let isOrder = start.count <= 3 || start.count == 11 || start.first == "0"
        return isOrder && start.count < name.count ? String(name.dropFirst(start.count)) : name
    }

    static func withoutUsualFolders(_ names: [String]) -> [String] {
        let folders = names.dropLast().drop { SiteFolder.usualFolders.contains($0.lowercased()) }
        return Array(folders + names.suffix(1))
    }

    static func words(_ name: String) -> String {
        name.split { $0 == "_" || $0 == "-" }.joined(separator: " ")
    }

    /// The form in which all addresses of a page are equal: `Docs/Billing/index.html` and
    /// `docs/billing/` give `["docs", "billing"]`.
    static func key(_ address: some StringProtocol) -> [String] {
        var names: [String] = []
        for name in address.lowercased().split(separator: "/") where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(String(name)) }
        }
        guard let last = names.popLast().map(stem) else { return [] }
        return indexNames.contains(last) ? names : names + [last]
    }
}
