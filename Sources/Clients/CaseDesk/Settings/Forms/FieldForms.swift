import CaseClient
import CaseDirectory
import Translations
import WebPages

/// The form that defines a custom field.
extension SettingsData {
    var fieldKinds: Choice {
        let options: [(FieldKind, String)] = [
            (.text, t("Text")), (.number, t("Number", context: "type of field")),
            (.choice, t("Choice")), (.date, t("Date")),
        ]
        return Choice(options: options.map { ($0.label, $1) }, hasNames: false)
    }

    /// Returns the form for a field, or for a new one.
    func editor(of field: CustomField?) -> Editor<CustomField> {
        var properties: [Property<CustomField>] = [
            .displayName(t, read: { $0.title }, write: { $0.displayName = $1 })
        ]
        if field == nil { properties.append(fieldKind) }
        if field == nil || field?.kind == .choice { properties.append(fieldChoices) }
        if field != nil { properties.append(fieldPosition) }
        return Editor(
            subject: field ?? .with { $0.kind = .text },
            entry: SettingsEntry.field,
            isNew: field == nil,
            groups: [.init(properties: properties)],
            finish: { changed, form in
                form.rejectDuplicate(changed.title, was: field?.title, among: fields.map(\.title))
                // The form of a new field hides the choices of another kind, but still sends them.
                if changed.kind != .choice {
                    changed.choices = []
                } else {
                    _ = form.required("choices")
                }
            }
        )
    }

    /// Says what can't be changed about a field, and how to search it.
    func usage(of field: CustomField) -> HTML {
        let kind = fieldKinds.words(for: field.kind?.label ?? "", t)
        let filter: HTML = #"<code translate="no">\#(field.name):…</code>"#
        return
            #"<p class="soft">\#(t.markup("Type: \(kind). Search for \(filter) to find cases by this field."))</p>"#
    }

    private var fieldKind: Property<CustomField> {
        Property(
            name: "kind",
            label: t("Type"),
            control: fieldKinds,
            hint: t("It can't be changed later."),
            read: { $0.kind?.label ?? "" },
            write: { $0.kind = FieldKind(label: $1) }
        )
    }

    /// A choice may have commas, which a `LineList` would take for separators.
    private var fieldChoices: Property<CustomField> {
        Property(
            name: "choices",
            label: t("Choices"),
            control: TextControl(kind: .paragraphs, bytesMax: 2 * SystemLimits.choicesBytesMax),
            hint: t("One on each line. Cases keep a value that you remove here."),
            refusals: [.tooMany: t("Enter at most \(RequestLimits.choicesMax) choices.")],
            read: { $0.choices.joined(separator: "\n") },
            write: { field, text in
                var seen: Set<String> = [""]
                field.choices = text.split(whereSeparator: \.isNewline)
                    .map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
                    .filter { seen.insert($0).inserted }
            }
        )
    }

    private var fieldPosition: Property<CustomField> {
        Property(
            name: "position",
            label: t("Position"),
            control: NumberControl(1...Int(SystemLimits.fieldPositionMax)),
            hint: t("Fields with lower numbers come first."),
            read: { "\($0.position)" },
            write: { $0.position = UInt32($1) ?? 0 }
        )
    }
}
