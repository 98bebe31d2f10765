import Yams

/// The settings at the top of a page, or in a site's configuration, in YAML or TOML.
struct FrontMatter {
    /// Each alias can double the size of the document.
    private static let aliasesMax = 16
    /// Yams recurses for each level of nesting: a bracket, or a column at the start of a line.
    private static let levelsMax = 200
    /// Deep enough for Hugo's `menu.docs.weight`.
    private static let depthMax = 3

    /// Texts and lists of texts, by keys in lower case such as `sidebar.order`.
    private(set) var values: [String: [String]] = [:]

    init() {}

    /// Takes the front matter from the start of `lines`, if they have one.
    init(takingFrom lines: inout ArraySlice<String>) throws(Failure) {
        guard let fence = lines.first?.trimmed, fence == "---" || fence == "+++" else { return }
        let rest = lines.dropFirst()
        guard let end = rest.firstIndex(where: { $0.hasPrefix(fence) && $0.trimmed == fence })
        else {
            throw Failure(.badInput, "the front matter has no closing \(fence)")
        }
        lines = rest[(end + 1)...]
        self =
            fence == "---" ? try Self(yaml: [""] + rest[..<end]) : Self(toml: Array(rest[..<end]))
    }

    init(yaml lines: [String]) throws(Failure) {
        let text = Self.quotingColons(Self.withoutRepeatedKeys(lines)).joined(separator: "\n")
        func names(after sign: UInt8) -> [[UInt8]] {
            text.utf8.split(separator: sign, omittingEmptySubsequences: false).dropFirst()
                .map { Array($0.prefix { $0.isAlphanumeric || $0 == 45 || $0 == 95 }) }
        }
        let anchors = Set(names(after: 38)).subtracting([[]])
        let columns = lines.map { $0.utf8.prefix(while: " -?:".utf8.contains).count }.max() ?? 0
        guard names(after: 42).count(where: anchors.contains) <= Self.aliasesMax,
            max(columns, text.utf8.count { $0 == 91 || $0 == 123 }) <= Self.levelsMax
        else { throw Failure(.badInput, "the front matter has too many aliases or levels") }
        do {
            // The parser owns the anchors to which its nodes refer.
            let parser = try Yams.Parser(yaml: text, encoding: .utf8)
            let root = try parser.singleRoot()
            withExtendedLifetime(parser) { add(root, as: []) }
        } catch {
            let reason = "\(error)".prefix { $0 != "\n" }
            throw Failure(.badInput, "the front matter is not valid YAML: \(reason)")
        }
    }

    /// Quotes the plain text in `title: Refunds: how`, which YAML refuses, and in a question such as
    /// `- Refunds: how?`, which it would take for a mapping.
    private static func quotingColons(_ lines: [String]) -> [String] {
        var key: Substring = ""
        return lines.map { line in
            let isKey = line.first?.isLetter == true
            if isKey { key = line.prefix { $0 != ":" } }
            guard isKey || key == "questions" && line.trimmed.hasPrefix("- "),
                let sign = line.firstIndex(of: isKey ? ":" : "-")
            else { return line }
            let value = line[sign...].dropFirst().trimmed
            let plain = value.split(separator: " #").first ?? ""
            guard value.utf8.first.map({ $0.isAlphanumeric || $0 > 127 }) == true,
                (plain + " ").contains(": ")
            else { return line }
            return "\(line[...sign]) '\(value.replacing("'", with: "''"))'"
        }
    }

    /// Blanks all but the last value of a key. Ruby's generators allow several, and Yams does not.
    private static func withoutRepeatedKeys(_ lines: [String]) -> [String] {
        var (lines, end, seen) = (lines, lines.count, Set<Substring>())
        for index in lines.indices.reversed() where lines[index].first?.isLetter == true {
            if !seen.insert(lines[index].prefix { $0 != ":" }).inserted {
                for repeated in index..<end { lines[repeated] = "" }
            }
            end = index
        }
        return lines
    }

    private mutating func add(_ node: Yams.Node?, as path: [String]) {
        let key = path.joined(separator: ".")
        if let scalar = node?.scalar {
            let isNull = scalar.style == .plain && ["", "~", "null"].contains(scalar.string)
            if !isNull { values[key] = [scalar.string] }
        } else if let sequence = node?.sequence {
            values[key] = sequence.compactMap { $0.scalar?.string }
        } else if let mapping = node?.mapping, path.count < Self.depthMax {
            for (name, value) in mapping {
                guard let name = name.scalar?.string.lowercased() else { continue }
                add(value, as: path + [name])
            }
        }
    }

    /// Reads tables, and keys whose value is a word, a text or a list of texts. With `:` as the
    /// separator, it also finds the simple settings in a configuration that is a script.
    init(toml lines: [String], separator: Character = "=") {
        var (table, openList) = ("", String?.none)
        for line in lines.map(\.trimmed) {
            let parts = line.split(separator: separator, maxSplits: 1).map(\.trimmed)
            if let key = openList {
                if let text = line.quotedPart { values[key]?.append(text) }
                if line.contains("]") { openList = nil }
            } else if line.first == "[", separator == "=" {
                table = line.lowercased().filter { !"[] ".contains($0) } + "."
            } else if parts.count == 2, !parts[1].isEmpty {
                let key = table + (parts[0].quotedPart ?? parts[0]).lowercased()
                guard values[key] == nil else { continue }
                let value = parts[1].replacing("\\\"", with: "”")
                if value.first == "[" {
                    values[key] = value.split(separator: ",").compactMap(\.quotedPart)
                    if !value.contains("]"), separator == "=" { openList = key }
                } else {
                    let word = value.prefix { $0 != "#" && $0 != "," }.trimmed
                    let isText = value.first == "\"" || value.first == "'"
                    let text = isText ? value.quotedPart ?? "" : word
                    values[key] = [parts[1].contains("”") ? text : text.replacing("”", with: "\"")]
                }
            }
        }
    }

    /// The value of the first of these keys that has one.
    subscript(keys: String...) -> String? {
        keys.lazy.compactMap { self.values[$0]?.first?.trimmed.ifAny() }.first
    }

    func flag(_ key: String) throws(Failure) -> Bool? {
        switch self[key]?.lowercased() {
        case nil: return nil
        case "true", "yes", "on": return true
        case "false", "no", "off": return false
        default: throw Failure(.badInput, "\(key) takes true or false")
        }
    }

    /// The place among the neighbours, by any generator's name for it.
    var order: Double? {
        let menu = values.keys.filter { $0.hasPrefix("menu.") && $0.hasSuffix(".weight") }.min()
        let text =
            self["position", "sidebar_position", "nav_order", "order", "sidebar.order", "weight"]
            ?? menu.flatMap { self[$0] }
        return text.flatMap { Double($0) }.flatMap { $0.isFinite ? $0 : nil }
    }
}
