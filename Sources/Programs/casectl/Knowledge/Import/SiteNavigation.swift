/// The entries of a site's sidebar or table of contents, in their order.
enum SiteNavigation {
    /// A text that may name a page, with the labels of the groups around it.
    typealias Entry = (groups: [String], address: String)

    private static let outlines = ["SUMMARY.md", "_sidebar.md", "mkdocs.yml", "mkdocs.yaml"]
    private static let scripts = [
        "sidebars.js", "sidebars.ts", "sidebars.json", "docs.json", "mint.json", "zensical.toml",
        ".vitepress/config.js", ".vitepress/config.ts", ".vitepress/config.mjs",
        ".vitepress/config.mts", ".vuepress/config.js",
    ]
    /// The keys whose value is a group's label, and those whose value lists its entries.
    private static let labelKeys = ["label", "text", "title", "group"]
    private static let listKeys = ["items", "pages", "children"]
    private static let depthMax = 32

    static func entries(of site: SiteFolder) -> [Entry] {
        for folder in [site.pages, site.root] {
            for name in outlines + scripts {
                guard let lines = site.optionalLines("\(folder)/\(name)") else { continue }
                if scripts.contains(name) { return entries(inScript: lines) }
                if name.hasSuffix(".md") { return entries(inOutline: lines) }
                let nav = lines.drop { !$0.hasPrefix("nav:") }.dropFirst()
                return entries(inOutline: Array(nav.prefix { $0.first?.isLetter != true }))
            }
        }
        return []
    }

    /// Reads `## Group`, `* [Label](page.md)` and `- Label: page.md`, nested by indentation.
    static func entries(inOutline lines: [String]) -> [Entry] {
        var open: [(indent: Int, label: String, entry: Int?)] = []
        var entries: [Entry] = []
        for line in lines where line.hasPrefix("## ") || "-*".contains(line.trimmed.first ?? "#") {
            let indent = line.first == "#" ? -1 : line.prefix(while: \.isWhitespace).count
            let words = line.drop { "#-* \t".contains($0) }.trimmed
            var (label, address) = (words.prefix { $0 != "<" }.trimmed, "")
            if words.first == "[", let middle = words.firstRange(of: "](") {
                label = String(words[..<middle.lowerBound].dropFirst())
                address = words[middle.upperBound...].prefix { $0 != "\"" }.trimmed
                if address.last == ")" { address.removeLast() }
                address.removeAll { $0 == "<" || $0 == ">" }
            } else if indent >= 0 {
                let colon = words.lastIndex(of: ":")
                label = colon.map { String(words[..<$0]) } ?? label
                address = colon.map { words[$0...].dropFirst().trimmed } ?? words
                if "\"'".contains(label.first ?? " ") { label = label.quotedPart ?? label }
                address = address.quotedPart ?? address
            }
            open.removeAll { $0.indent >= indent }
            let groups = open.map(\.label).filter { !$0.isEmpty }
            // A page that has pages below it belongs to their group.
            if let parent = open.last?.entry { entries[parent].groups = groups }
            if open.count < depthMax { open.append((indent, label, entries.count)) }
            entries.append((groups, address))
        }
        return entries
    }

    /// Reads the texts and brackets of JavaScript, JSON or TOML, and runs nothing.
    static func entries(inScript lines: [String]) -> [Entry] {
        var scanner = SiteScanner(lines.joined(separator: "\n"))
        // For each open bracket: the group that it begins, and the label that stands in it.
        var open: [(group: String?, label: String?)] = []
        var (entries, key) = ([Entry](), "")
        while !scanner.isAtEnd, open.count < depthMax {
            let byte = scanner[0]
            if scanner.take("//") {
                _ = scanner.take { $0 != 10 }
            } else if scanner.take("/*") {
                _ = scanner.take(through: "*/")
            } else if byte.isAlphanumeric || byte == 34 || byte == 39 {
                if !byte.isAlphanumeric { scanner.index += 1 }
                let text = scanner.take {
                    byte.isAlphanumeric ? $0.isAlphanumeric : $0 != byte && $0 != 10
                }
                if !byte.isAlphanumeric, !scanner.isAtEnd { scanner.index += 1 }
                if scanner.take(":") || scanner.take(" =") {
                    key = text
                } else if labelKeys.contains(key), !open.isEmpty {
                    open[open.count - 1].label = text
                } else if !byte.isAlphanumeric,
                    ["", "id", "link", "slug"].contains(key) || isLabel(key)
                {
                    let isOwnPage = key == "id" && open.dropLast().last?.label != nil
                    let own = isOwnPage ? open[open.count - 2].label : nil
                    let groups = open.compactMap(\.group) + [own].compactMap { $0 }
                    if !open.isEmpty { entries.append((groups, text)) }
                }
            } else {
                scanner.index += 1
                if byte == 91 || byte == 123 {
                    let label = listKeys.contains(key) ? open.last?.label : nil
                    open.append((isLabel(key) ? key : label, nil))
                }
                if byte == 93 || byte == 125 { _ = open.popLast() }
                if byte > 32 { key = "" }
            }
        }
        return entries
    }

    /// True for a key that is meant for readers, such as `Getting started`.
    private static func isLabel(_ key: String) -> Bool { key.first?.isUppercase == true }
}
