import CaseDirectory
import CommonMark
import Translations
import WebPages

/// Converts between a stored text, such as `first_response 4h`, and the inputs that people fill in.
///
/// A control's inputs are named `name` or `name.PART`. A list is stored as the audit log writes it:
/// see `String.items`.
protocol Control: Sendable {
    func inputs(for stored: String, named name: String) -> [String: String]
    /// Rejects bad input in `form`. The result is then of no use.
    func stored(from form: inout Form, named name: String) -> String
    func html(_ field: Field) -> HTML
    /// Describes a stored text to people. Empty if there is no value.
    func words(for stored: String, _ t: Language) -> String
}

extension Control {
    func inputs(for stored: String, named name: String) -> [String: String] { [name: stored] }
    func stored(from form: inout Form, named name: String) -> String { form[name] }
    func words(for stored: String, _ t: Language) -> String { stored }

    /// The words for a stored text, short enough to stand in a sentence.
    func summary(of stored: String, _ t: Language) -> String {
        let charactersMax = 300
        let words = words(for: stored, t)
        guard !words.isEmpty else { return t("None", context: "no value") }
        return words.count > charactersMax ? "\(words.prefix(charactersMax))…" : words
    }
}

extension String {
    /// The items of a stored list. No identifier, address or date has a comma and a space in it.
    var items: [String] { split(separator: ", ").map(String.init) }

    init(items: [String]) { self = items.joined(separator: ", ") }
}

struct TextControl: Control {
    var kind = Field.Kind.line("text")
    var bytesMax = SystemLimits.titleBytesMax
    var isRequired = false
    var attributes: HTML = #"autocomplete="off""#
    /// The only words that may stand in braces. Nil if braces mean nothing in this text.
    var placeholders: [String]?

    func stored(from form: inout Form, named name: String) -> String {
        let text = isRequired ? form.required(name) : form[name]
        if text.utf8.count > bytesMax {
            form.reject(name, form.t.tooLong(bytesMax))
        } else if let placeholders {
            let used = text.matches(of: /\{[\w-]+\}/).map { String($0.output) }
            if let unknown = used.first(where: { !placeholders.contains($0) }) {
                form.reject(name, form.t("\(unknown) is not a known placeholder."))
            }
        }
        return text
    }

    func html(_ field: Field) -> HTML {
        var field = field
        (field.kind, field.isRequired, field.attributes) = (kind, isRequired, attributes)
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        if case .richText = kind { Markdown(message: stored).plainText() } else { stored }
    }
}

extension TextControl {
    static let senderName = TextControl(placeholders: ["{agent}", "{company}", "{queue}"])
    static let signature = TextControl(
        kind: .richText(RichText()),
        bytesMax: SystemLimits.signatureBytesMax,
        placeholders: senderName.placeholders
    )

    static func placeholderHint(_ t: Language) -> String {
        t("You can use \("{agent}"), \("{company}") and \("{queue}").")
    }
}

struct Toggle: Control {
    /// The stored texts.
    var on = "true"
    var off = ""

    func inputs(for stored: String, named name: String) -> [String: String] {
        [name: stored == on ? "on" : ""]
    }

    func stored(from form: inout Form, named name: String) -> String {
        form[name].isEmpty ? off : on
    }

    func html(_ field: Field) -> HTML {
        var field = field
        field.kind = .checkbox
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String { stored == on ? t("On") : t("Off") }
}

/// One of several options.
struct Choice: Control {
    let options: [Field.Option]
    /// True if the labels are names, which are the same in every language.
    var hasNames = true
    /// Stands beside the list.
    var link: HTML?

    func html(_ field: Field) -> HTML {
        var field = field
        // Without its option, the browser would replace a value that casectl has set.
        let value = field.form[field.name]
        let isListed = options.contains { $0.value == value }
        field.kind = .select(isListed ? options : [(value, value)] + options)
        if let link { field.suffix = link }
        if hasNames { field.attributes = #"translate="no""# }
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        options.first { $0.value == stored }?.label ?? stored
    }
}

/// Any number of options.
struct Choices: Control {
    let options: [Field.Option]
    /// The label of a field for further values, if people may make them up.
    var more: String?

    func inputs(for stored: String, named name: String) -> [String: String] {
        Dictionary(stored.items.map { ("\(name).\($0)", $0) }) { $1 }
    }

    /// A value has no spaces, so further values get hyphens. Their field is `name` itself.
    func stored(from form: inout Form, named name: String) -> String {
        let typed = form[name].split(separator: ",").map { text in
            let value = text.split(whereSeparator: \.isWhitespace).joined(separator: "-")
            return options.first { $0.value.lowercased() == value.lowercased() }?.value ?? value
        }
        let values = Set(form.values.all("\(name).") + typed).subtracting([""])
        return String(items: values.sorted())
    }

    func html(_ field: Field) -> HTML {
        var field = field
        guard let more else {
            field.kind = .checkboxes(options)
            return field.html
        }
        let boxes = options.map { option -> HTML in
            let name = "\(field.name).\(option.value)"
            let mark = field.form[name].isEmpty ? "" : " checked"
            return """
                <label translate="no"><input type="checkbox" name="\(name)" value="\(option.value)"\(mark)>\(option.label)</label>
                """
        }
        field.kind = .group(
            """
            \(boxes)<input name="\(field.name)" value="\(field.form[field.name])" aria-label="\(more)" \
            placeholder="\(more)" autocomplete="off">
            """
        )
        return field.html
    }

    func words(for stored: String, _ t: Language) -> String {
        String(items: stored.items.map { Choice(options: options).words(for: $0, t) })
    }
}

/// A list that people type, one item a line.
struct LineList: Control {
    /// The text between stored items.
    var separator = ", "
    /// Converts a stored item to the text that people type.
    var shown: @Sendable (String) -> String = { $0 }
    /// Returns the reason why an item is refused, or nil.
    var check: @Sendable (String, Language) -> String? = { _, _ in nil }

    func inputs(for stored: String, named name: String) -> [String: String] {
        [name: stored.split(separator: separator).map { shown("\($0)") }.joined(separator: "\n")]
    }

    func stored(from form: inout Form, named name: String) -> String {
        let items = form[name].split { $0.isNewline || $0 == "," }
            .map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
            .filter { !$0.isEmpty }
        if let reason = items.lazy.compactMap({ [form] in check($0, form.t) }).first {
            form.reject(name, reason)
        }
        return items.joined(separator: separator)
    }

    func html(_ field: Field) -> HTML {
        TextControl(kind: .paragraphs, attributes: #"spellcheck="false""#).html(field)
    }

    func words(for stored: String, _ t: Language) -> String {
        String(items: stored.split(separator: separator).map { shown("\($0)") })
    }
}
