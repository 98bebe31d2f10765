import Foundation

/// The translations of one language. By convention a value is named `t`: `t("Assigned to \(name)")`.
///
/// A text that the catalogue lacks stays English.
package final class Language: Sendable {
    /// The environment variable that names a folder with further catalogues, such as `de.po`. One
    /// of them replaces a built-in catalogue of the same name.
    package static let folderVariable = "CASECLUSTER_LANGUAGES"

    package static let english = Language(code: "en", Catalogue())

    /// English, then the other languages by their codes.
    package static var all: [Language] { loaded.languages }

    /// The languages that `forEmails` can return, in no order.
    package static var allForEmails: [Language] { all + emailsOnly.values }

    /// The reasons why catalogues in the folder of ``folderVariable`` were left out.
    package static var loadingErrors: [String] { loaded.errors }

    /// The BCP 47 tag, such as `sv` or `pt-BR`. It is the name of the catalogue's file.
    package let code: String
    private let catalogue: Catalogue

    init(code: String, _ catalogue: Catalogue) {
        self.code = code
        self.catalogue = catalogue
    }

    /// The language's own name for itself, such as "Svenska".
    package var name: String { self("English", context: "the name of this language") }

    /// Returns the language of a tag such as `sv` or `sv-FI`, or nil if there is no catalogue.
    package static func named(_ tag: some StringProtocol) -> Language? {
        let tag = tag.lowercased()
        let base = tag.prefix { $0 != "-" }
        return all.first { $0.code.lowercased() == tag } ?? all.first { $0.code == base }
    }

    /// Like ``named(_:)``, but also finds the languages that have only the emails to customers.
    package static func forEmails(_ code: String) -> Language? {
        named(code) ?? emailsOnly[String(code.lowercased().prefix { $0 != "-" })]
    }

    /// Returns the first language of an `Accept-Language` header that has a catalogue. Browsers list
    /// them in the order of preference.
    package static func accepted(_ header: String?) -> Language? {
        let headerBytesMax = 256
        return String(decoding: (header ?? "").utf8.prefix(headerBytesMax), as: UTF8.self)
            .split(separator: ",").lazy
            .compactMap { named($0.drop { $0 == " " }.prefix { $0 != ";" }) }.first
    }

    // MARK: Translating

    package func callAsFunction(_ text: Phrase.Literal, context: String? = nil) -> String {
        Self.fill(translation(of: text.id, context: context), with: text.values)
    }

    package func callAsFunction(_ phrase: Phrase) -> String {
        self(phrase.literal, context: phrase.context)
    }

    /// Translates a text that depends on a number. Both forms must interpolate the same values in
    /// the same order, except that `one` may leave out the last ones.
    package func callAsFunction(
        _ one: Phrase.Literal,
        _ other: Phrase.Literal,
        count: some BinaryInteger
    ) -> String {
        let form = catalogue.pluralRule.form(for: Int(clamping: count.magnitude))
        let forms = catalogue.translations[one.id] ?? []
        let english = count.magnitude == 1 ? one.id : other.id
        return Self.fill(forms.indices.contains(form) ? forms[form] : english, with: other.values)
    }

    /// Returns the translation of a `msgid`, with its placeholders.
    package func translation(of id: String, context: String? = nil) -> String {
        catalogue.translations[Catalogue.key(id, context: context)]?.first ?? id
    }

    /// Replaces `{1}` to `{9}` by `values`. Braces within the values stay as they are.
    package static func fill(_ text: String, with values: [String]) -> String {
        guard !values.isEmpty else { return text }
        var (output, rest) = ([UInt8](), Array(text.utf8)[...])
        while let byte = rest.popFirst() {
            let index = Int(rest.first ?? 0) - Int(UInt8(ascii: "1"))
            if byte == UInt8(ascii: "{"), rest.dropFirst().first == UInt8(ascii: "}"),
                values.indices.contains(index)
            {
                output += values[index].utf8
                rest = rest.dropFirst(2)
            } else {
                output.append(byte)
            }
        }
        return String(decoding: output, as: UTF8.self)
    }

    // MARK: Loading

    private static let loaded = load(from: ProcessInfo.processInfo.environment[folderVariable])

    private static let emailsFolder = "Languages/Emails/"
    private static let emailsOnly = Dictionary(
        uniqueKeysWithValues: load(embeddedFiles.filter { $0.key.hasPrefix(emailsFolder) })
            .languages.map { ($0.code, $0) }
    )

    static func load(from folder: String?) -> (languages: [Language], errors: [String]) {
        load(embeddedFiles.filter { !$0.key.hasPrefix(emailsFolder) }, and: folder)
    }

    private static func load(
        _ files: [String: String],
        and folder: String? = nil
    ) -> (languages: [Language], errors: [String]) {
        var (languages, errors) = ([String: Language](), [String]())
        func add(_ path: String, _ read: () throws -> String) {
            let code = URL(filePath: path).deletingPathExtension().lastPathComponent
            do {
                languages[code] = Language(code: code, try Catalogue(po: read()))
            } catch {
                errors.append("\(path): \(error)")
            }
        }
        for (path, text) in files { add(path) { text } }
        if let folder {
            do {
                for name in try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
                where name.hasSuffix(".po") {
                    let path = "\(folder)/\(name)"
                    add(path) { try String(contentsOfFile: path, encoding: .utf8) }
                }
            } catch {
                errors.append("\(folder): \(error.localizedDescription)")
            }
        }
        let english = languages.removeValue(forKey: "en") ?? english
        return ([english] + languages.values.sorted { $0.code < $1.code }, errors)
    }
}

extension Language: Hashable {
    package static func == (left: Language, right: Language) -> Bool { left.code == right.code }

    package func hash(into hasher: inout Hasher) { hasher.combine(code) }
}
