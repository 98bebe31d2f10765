import Foundation

/// Joins JavaScript modules into one script, so that a page needs one request for them.
///
/// Each module becomes a function that runs after the modules that it imports. Indentation, and lines that begin with `//`, are
/// left out, also within a string: they are a third of a script as sent. Two other kinds of line
/// change, and both must begin in the first column:
/// - `import { a, b as c } from "../Frame/file.js";`, on one line;
/// - `export function`, `export async function`, `export class` and `export const`, with one name.
package struct ScriptBundle {
    package private(set) var text = "const modules = {};\n"
    /// Imports that are circular or lead nowhere, and other forms of import and export.
    package private(set) var errors: [String] = []

    private let sources: [String: String]
    /// The names that each added module exports.
    private var exports: [String: [String]] = [:]

    /// `sources` has each module's text by its path, such as `Frame/times.js`.
    package init(of paths: [String], in sources: [String: String]) {
        self.sources = sources
        for path in paths { add(path, importers: []) }
    }

    private mutating func add(_ path: String, importers: [String]) {
        guard exports[path] == nil else { return }
        guard let source = sources[path], !importers.contains(path) else {
            let chain = (importers + [path]).joined(separator: " imports ")
            return errors.append("\(chain), which is missing or closes a circle")
        }
        var (body, names) = ("", [String]())
        for line in source.utf8.split(separator: 10, omittingEmptySubsequences: false)
        where !line.drop(while: { $0 == 32 }).starts(with: "//".utf8) {
            var line = String(decoding: line, as: UTF8.self)
            if line.hasPrefix("import ") {
                line = binding(for: line, importers: importers + [path])
            } else if line.hasPrefix("export ") {
                line.removeFirst("export ".count)
                let words = line.split { !$0.isLetter && !$0.isNumber }.drop { $0 == "async" }
                if !["function", "class", "const"].contains(words.first) {
                    errors.append("\(path) can't export \(line)")
                }
                names += words.dropFirst().prefix(1).map(String.init)
            }
            body += line.drop { $0 == " " } + "\n"
        }
        exports[path] = names
        text += "modules[\"\(path)\"] = (() => {\n\(body)"
        text += "return { \(names.joined(separator: ", ")) };\n})();\n"
    }

    /// Adds the module that an import names. Returns the declaration that stands for the import.
    private mutating func binding(for line: String, importers: [String]) -> String {
        let parts = line.split { "{}\"".contains($0) }
        guard parts.count == 5, let importer = importers.last else {
            errors.append("\(importers.last ?? "") can't \(line)")
            return ""
        }
        let path = String(
            URL(filePath: "/\(importer)/../\(parts[3])").standardized.path.dropFirst()
        )
        add(path, importers: importers)
        for name in parts[1].split(separator: ",").compactMap({ $0.split(separator: " ").first })
        where exports[path]?.contains(String(name)) == false {
            errors.append("\(importer) imports \(name), which \(path) does not export")
        }
        return "const {\(parts[1].replacing(" as ", with: ": "))} = modules[\"\(path)\"];"
    }
}
