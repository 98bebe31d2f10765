import CaseClient
import Translations
import WebPages

extension CustomField {
    /// Returns the input for a value of this field, under the name `input`.
    func field(_ input: String, in form: Form) -> Field {
        switch kind {
        case .choice:
            // Without its option, the browser would clear a value that is no longer a choice.
            let former = form[input].isEmpty || choices.contains(form[input]) ? [] : [form[input]]
            let options = (former + choices).map { ($0, $0) }
            return form.field(input, title, .select([("", "–")] + options))
        case .date: return form.field(input, title, .line("date"))
        // A browser sends a mistyped `number` input as empty, which would clear the field.
        case .number, .text, nil:
            return form.field(input, title, attributes: #"autocomplete="off""#)
        }
    }

    /// Says what to enter instead of a value that was refused.
    func advice(_ t: Language) -> String {
        switch kind {
        case .number: t("Enter a number, such as \("1250") or \("12.50").")
        case .choice: t("Choose one of the listed values.")
        case .date: t("Enter a date such as \("2030-01-31").")
        case .text, nil: t.tooLong(RequestLimits.valueBytesMax)
        }
    }
}

extension PropertiesPanel {
    /// The defined custom fields, and after them the values whose definitions have been removed.
    var customFields: [(String, HTML)] {
        let values = opened.record.fields
        let defined = opened.fields.compactMap { field -> (String, HTML)? in
            let value = values.first { $0.name == field.name }?.value ?? ""
            guard !value.isEmpty || opened.record.allows(.update) else { return nil }
            return (field.title, editable(value, of: field))
        }
        let others = values.filter { pair in !opened.fields.contains { $0.name == pair.name } }
        return defined + others.map { ($0.name, "\($0.value)") }
    }

    private func editable(_ value: String, of field: CustomField) -> HTML {
        let t = session.t
        let form = CaseForm(
            "edit-field-\(field.name)",
            t,
            values: ["value": value],
            rejection: forms.rejection,
            advice: ["value": field.advice(t)]
        )
        var input = field.field("value", in: form.form)
        (input.id, input.isLabelHidden) = ("\(form.id).value", true)
        let shown: HTML =
            value.isEmpty
            ? #"<span class="soft">\#(t("None", context: "no value"))</span>"#
            : #"<span translate="no">\#(value)</span>"#
        return editable(
            shown,
            by: "update",
            command: t("Change “\(field.title)”"),
            form,
            #"\#(Frame.hidden("field", field.name))\#(input)<button class="primary">\#(t("Save"))</button>"#
        )
    }
}
