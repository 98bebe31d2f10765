import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

/// A condition with "is" or "is not". Its values show only once one of those is chosen.
///
/// The stored text is empty, or the values' own after `is:` or `not:`.
struct ConditionControl: Control {
    let values: any Control
    /// True if no value is a condition too, as for a custom field that is not set.
    var mayBeEmpty = false

    static func stored(wanted: String?, unwanted: String?) -> String {
        wanted.map { "is:\($0)" } ?? unwanted.map { "not:\($0)" } ?? ""
    }

    static func parts(of stored: String) -> (test: String, values: String) {
        let test = ["is", "not"].first { stored.hasPrefix("\($0):") }
        return (test ?? "", String(stored.dropFirst(test.map { $0.count + 1 } ?? 0)))
    }

    func inputs(for stored: String, named name: String) -> [String: String] {
        let (test, text) = Self.parts(of: stored)
        return values.inputs(for: text, named: "\(name).value").merging([name: test]) { $1 }
    }

    func stored(from form: inout Form, named name: String) -> String {
        let test = form[name]
        guard test == "is" || test == "not" else { return "" }
        let text = values.stored(from: &form, named: "\(name).value")
        if text.isEmpty, !mayBeEmpty { form.reject(name, form.t("Choose at least one value.")) }
        return "\(test):\(text)"
    }

    func html(_ field: Field) -> HTML {
        let t = field.form.t
        var test = field
        test.kind = .select([
            ("", t("Any", context: "condition")), ("is", t("is", context: "condition")),
            ("not", t("is not", context: "condition")),
        ])
        var inner = field.form.field("\(field.name).value", t("Values of “\(field.label)”"))
        inner.isLabelHidden = true
        return #"<div class="condition">\#(test.html)\#(values.html(inner))</div>"#
    }

    func words(for stored: String, _ t: Language) -> String {
        values.words(for: Self.parts(of: stored).values, t)
    }
}

/// The statuses, each shown only at the moments at which a case can have it.
struct StatusChoices: Control {
    private let choices: Choices

    init(_ t: Language) {
        let statuses = CaseStatus.allCases.filter { $0 != .deleted }
        choices = Choices(options: statuses.map { ($0.label, t.word(for: $0)) })
    }

    func inputs(for stored: String, named name: String) -> [String: String] {
        choices.inputs(for: stored, named: name)
    }

    func stored(from form: inout Form, named name: String) -> String {
        choices.stored(from: &form, named: name)
    }

    func words(for stored: String, _ t: Language) -> String { choices.words(for: stored, t) }

    func html(_ field: Field) -> HTML {
        let boxes = choices.options.map { option -> HTML in
            let name = "\(field.name).\(option.value)"
            let mark = field.form[name].isEmpty ? "" : " checked"
            let moments = TriggerWhen.allCases.filter {
                $0.statuses.map(\.label).contains(option.value)
            }
            return """
                <label\(moments.attribute)><input type="checkbox" name="\(name)" value="\(option.value)"\(mark)>\(option.label)</label>
                """
        }
        var field = field
        field.kind = .group("\(boxes)")
        return field.html
    }
}

extension [TriggerWhen] {
    /// Makes `triggers.css` show an element only while one of these moments is chosen.
    var attribute: HTML { #" data-when="\#(map(\.label).joined(separator: " "))""# }
}
