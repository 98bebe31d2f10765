import CaseClient
import CaseDirectory
import Translations
import WebPages

extension SettingsSection {
    static let fields = SettingsSection(
        "fields",
        in: .workflow,
        title: Phrase("Custom fields"),
        summary: Phrase("Agents fill these in beside each conversation. Customers never see them."),
        CustomFieldPages.self
    )
}

/// The definitions of custom fields.
struct CustomFieldPages: EntryPages {
    let request: SettingsRequest
    let fields: [CustomField]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, fields: calls.fields())
    }

    var entries: [CustomField] { fields }
    var addLabel: String { t("Add custom field") }
    var auditLabels: [AuditLabel] { editor(of: CustomField.with { $0.kind = .choice }).auditLabels }

    var list: HTML {
        table(
            [t("Name"), t("Type"), t("Key")],
            fields.map { field in
                [
                    link(field.title, .fields, field.name),
                    "\(fieldKinds.words(for: field.kind?.label ?? "", t))",
                    #"<code translate="no">\#(field.name)</code>"#,
                ]
            },
            empty: t("There are no custom fields yet.")
        ).html
    }

    func page(of field: CustomField) -> EditPage<CustomField> {
        entryPage(
            field,
            title: field.title,
            remove: t("Remove custom field"),
            before: usage(of: field)
        )
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? {
        try await calls.obstacle(ofTrigger: { $0.names(field: name) })
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the custom field \(what)."),
            removed: t.markup("\(who) removed the custom field \(what)."),
            changed: t.markup("\(who) changed the custom field \(what).")
        )
    }

    private var fieldKinds: Choice {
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
    private func usage(of field: CustomField) -> HTML {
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

extension CustomField: SettingsEntry {
    func identifier(avoiding taken: Set<String>) -> String {
        SettingsCalls.identifier(displayName, or: "field", taken)
    }
}
