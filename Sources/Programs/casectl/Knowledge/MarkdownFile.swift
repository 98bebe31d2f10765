import CaseClient
import FoundationEssentials

/// An article as a Markdown file.
///
/// The front matter is the part of YAML that such files use: `key: value` on one line, and lists.
/// Other programs' keys are ignored, so that the pages of a static site can be imported as they are.
enum MarkdownFile {
    /// Leaves room for the front matter. The cluster checks the size of each part.
    private static let bytesMax = 256 << 10
    /// The depth to which folders are searched. A link to a folder may lead in a circle.
    private static let depthMax = 8
    private static let fence = "---"

    static func isOne(_ path: String) -> Bool { stem(of: path) != nil }

    /// Reads one file, or those in a folder and below it. `billing/refunds.md` is named
    /// `billing-refunds`.
    static func articles(at path: String) throws(Failure) -> [FoundArticle] {
        guard Files.isDirectory(path) else {
            return [(path, try read(path, as: String(path.split(separator: "/").last ?? "")))]
        }
        let folder = path.hasSuffix("/") ? path : path + "/"
        var found: [FoundArticle] = []
        var sources: [String: String] = [:]
        for file in try files(in: folder, depth: 0) {
            let change = try read(folder + file, as: file)
            if let other = sources.updateValue(file, forKey: change.name) {
                throw Failure(.badInput, "\(folder)\(file): gives the same slug as \(other)")
            }
            found.append((folder + file, change))
        }
        guard !found.isEmpty else { throw Failure(.notFound, "\(path): has no .md file") }
        return found
    }

    static func text(of article: Article) -> String {
        func quoted(_ text: String) -> String { JSONValue.string(text).text }
        let lines = [
            fence, "title: \(quoted(article.title))", "language: \(quoted(article.language))",
            "public: \(article.public)", "ai_approved: \(article.aiApproved)", "questions:",
        ]
        let questions = article.questions.map { "  - \(quoted($0))" }
        return (lines + questions + [fence, "", article.text, ""]).joined(separator: "\n")
    }

    private static func stem(of path: String) -> String? {
        [".md", ".markdown"].first(where: path.lowercased().hasSuffix)
            .map { String(path.dropLast($0.count)) }
    }

    /// Returns the paths from `folder`, which ends in a slash.
    private static func files(in folder: String, depth: Int) throws(Failure) -> [String] {
        var paths: [String] = []
        for name in try Files.names(in: folder) where !name.hasPrefix(".") {
            if !Files.isDirectory(folder + name) {
                if isOne(name) { paths.append(name) }
            } else if depth < depthMax {
                paths += try files(in: "\(folder)\(name)/", depth: depth + 1).map {
                    "\(name)/\($0)"
                }
            } else {
                throw Failure(.badInput, "\(folder)\(name): is more than \(depthMax) folders deep")
            }
        }
        return paths
    }

    private static func read(_ path: String, as file: String) throws(Failure) -> ArticleChange {
        var lines = try Files.lines(path, bytesMax: bytesMax)[...]
        let stem = stem(of: file) ?? file
        let words = (stem.split(separator: "/").last ?? "").split { $0 == "_" || $0 == "-" }
        var change = ArticleChange(
            name: Article.name(for: stem),
            defaultTitle: words.joined(separator: " ")
        )
        if lines.first?.trimmed == fence {
            guard let end = lines.dropFirst().firstIndex(where: { $0.trimmed == fence }) else {
                throw Failure(.badInput, "\(path):1: the front matter has no closing \(fence)")
            }
            try readFrontMatter(lines[1..<end], of: path, into: &change)
            lines = lines[(end + 1)...]
        }
        lines = lines.drop { $0.trimmed.isEmpty }
        if change.title == nil, let heading = lines.first, heading.hasPrefix("# ") {
            change.title = heading.dropFirst().trimmed
            lines = lines.dropFirst().drop { $0.trimmed.isEmpty }
        }
        change.text = lines.joined(separator: "\n")
        return change
    }

    private static func readFrontMatter(
        _ lines: ArraySlice<String>,
        of path: String,
        into change: inout ArticleChange
    ) throws(Failure) {
        var key = ""
        for (index, line) in zip(lines.indices, lines) {
            let place = "\(path):\(index + 1)"
            if line.trimmed.hasPrefix("- ") {
                guard key == "questions" else { continue }
                change.questions.append(try scalar(line.trimmed.dropFirst().trimmed, at: place))
            } else if line.first?.isLetter == true, let colon = line.firstIndex(of: ":") {
                key = line[..<colon].lowercased()
                let value = line[colon...].dropFirst().trimmed
                switch key {
                case "title": change.title = try scalar(value, at: place)
                case "language", "lang": change.language = try scalar(value, at: place)
                case "public": change.isPublic = try flag(value, at: place)
                case "ai_approved": change.aiApproved = try flag(value, at: place)
                case "questions" where !value.isEmpty && value != "[]":
                    throw Failure(.badInput, "\(place): put each question on a line, after \"- \"")
                default: break
                }
            }
        }
    }

    private static func scalar(_ value: String, at place: String) throws(Failure) -> String {
        switch value.first {
        case "\"":
            do { return try JSONDecoder().decode(String.self, from: Data(value.utf8)) } catch {
                throw Failure(.badInput, "\(place): the text in quotes is not valid")
            }
        case "'" where value.count > 1 && value.last == "'":
            return String(value.dropFirst().dropLast()).replacing("''", with: "'")
        case "|", ">": throw Failure(.badInput, "\(place): write the value on one line")
        default: return value
        }
    }

    private static func flag(_ value: String, at place: String) throws(Failure) -> Bool {
        switch value.lowercased() {
        case "true", "yes": return true
        case "false", "no": return false
        default: throw Failure(.badInput, "\(place): takes true or false")
        }
    }
}
