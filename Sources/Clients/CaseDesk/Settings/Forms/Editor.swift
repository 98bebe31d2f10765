import CaseClient
import Primitives
import Translations
import WebPages

/// A form that changes some properties of a subject, and leaves all others as they are.
///
/// A submission is merged with the stored subject, property by property. A property that the user
/// did not touch keeps its stored value, even if a colleague has changed it meanwhile. One that both
/// have changed is refused once, and shows the colleague's value.
struct Editor<Subject: Sendable>: Sendable {
    struct Group: Sendable {
        var title = ""
        /// True for properties that few teams need.
        var isFolded = false
        let properties: [Property<Subject>]
        /// Stands below the fields.
        var footer: HTML?
    }

    /// The subject as it is stored, or the defaults of a new one.
    let subject: Subject
    var isNew = false
    let groups: [Group]
    /// Values that the form proposes in place of the stored ones, by the names of their fields.
    var proposals: [String: String] = [:]
    /// Checks and completes the changed subject, where one property depends on another.
    var finish: @Sendable (inout Subject, inout Form) -> Void = { _, _ in }

    private var properties: [Property<Subject>] { groups.flatMap(\.properties) }
    var auditLabels: [AuditLabel] { properties.map { AuditLabel($0) } }

    /// The form as it first appears.
    func form(_ t: Language) -> Form {
        var form = Form(t)
        for property in properties { showStored(property, in: &form) }
        for (name, value) in proposals { form.values[name] = value }
        return form
    }

    /// Returns the subject with the user's changes. It must not be saved unless `form` stays valid.
    func apply(_ form: inout Form) -> Subject {
        var changed = subject
        for property in properties {
            let (typed, baseline) = (
                form.values.parts(of: property.name), form.values.given(property.baseline)
            )
            let isUntouched = baseline.map { $0 == Self.digest(typed) } ?? typed.isEmpty
            if isUntouched { showStored(property, in: &form) }
            // A new entry's defaults are checked too, because a required value has none.
            guard isNew || !isUntouched else { continue }
            let value = property.control.stored(from: &form, named: property.name)
            let stored = property.read(subject)
            let current = Self.digest(property.control.inputs(for: stored, named: property.name))
            if !isNew, let baseline, baseline != current, value != stored {
                form.reject(property.name, Self.conflict(property, stored, form.t))
                form.values[property.baseline] = current
            }
            property.write(&changed, value)
        }
        finish(&changed, &form)
        return changed
    }

    /// Puts the cluster's refusal beside the field that caused it.
    func reject(_ error: CaseClientError, in form: inout Form) {
        let name = error.fieldName
        guard error.kind != .lastAdmin, let property = properties.first(where: { $0.isNamed(name) })
        else { return form.reject("", form.t.refusal(error)) }
        let own = error.kind.flatMap { property.refusals[$0] }
        let early = error.kind == .invalid && !error.refused ? property.earlyRefusal : nil
        form.reject(property.name, early ?? own ?? form.t.refusal(error, namesField: false))
    }

    func fields(_ form: Form) -> HTML {
        "\(groups.filter { !$0.properties.isEmpty }.map { html(of: $0, form) })"
    }

    private func html(of group: Group, _ form: Form) -> HTML {
        let fields = group.properties.map { property -> HTML in
            let field = form.field(property.name, property.label, hint: property.hint)
            let baseline = form.values.given(property.baseline).map {
                Frame.hidden(property.baseline, $0)
            }
            return
                #"<div data-property="\#(property.name)"\#(property.attributes)>\#(property.control.html(field))\#(baseline)</div>"#
        }
        guard group.isFolded else {
            let title: HTML? = group.title.isEmpty ? nil : "<h2>\(group.title)</h2>"
            return "<section>\(title)\(fields)\(group.footer)</section>"
        }
        let hasError = form.errors.keys.contains { key in
            group.properties.contains { key == $0.name || key.hasPrefix("\($0.name).") }
        }
        return """
            <details class="fold"\(hasError ? " open" : "")><summary>\(Icon.down.html())\(group.title)</summary>\
            <section>\(fields)\(group.footer)</section></details>
            """
    }

    private func showStored(_ property: Property<Subject>, in form: inout Form) {
        let inputs = property.control.inputs(for: property.read(subject), named: property.name)
        form.values.replaceParts(of: property.name, with: inputs)
        form.values[property.baseline] = Self.digest(inputs)
    }

    private static func conflict(
        _ property: Property<Subject>,
        _ stored: String,
        _ t: Language
    ) -> String {
        let words = property.control.summary(of: stored, t)
        return t("A colleague has just changed this to “\(words)”. Save again to replace it.")
    }

    /// Leaves out empty inputs, because a browser sends an empty field but not an unticked box.
    private static func digest(_ inputs: [String: String]) -> String {
        let text = inputs.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }
            .map { "\($0.key)=\($0.value)" }.joined(separator: "\0")
        return String(SHA256Digest(hashing: Array(text.utf8)).prefix64, radix: 36)
    }
}
