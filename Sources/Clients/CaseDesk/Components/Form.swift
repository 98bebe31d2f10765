import CaseClient
import Foundation
import Translations
import WebPages

/// The values of a form and the errors in them.
///
/// A route fills it from stored data or from a submission, checks it, and hands it to the page. The
/// page asks it for its fields, so a refused form comes back as it was typed.
struct Form: Sendable {
    let t: Language
    var values: FormValues
    /// The messages by the names of their fields. A message about the whole form has the name "".
    private(set) var errors: [String: String] = [:]

    init(_ t: Language, _ values: FormValues = FormValues()) {
        self.t = t
        self.values = values
    }

    var isValid: Bool { errors.isEmpty }

    // MARK: Checking

    /// A field's value without the spaces around it.
    subscript(name: String) -> String {
        values[name].trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Returns a field's value, and rejects the field if it is empty.
    mutating func required(_ name: String) -> String {
        if self[name].isEmpty { reject(name, t("This field is required.")) }
        return self[name]
    }

    /// Rejects a field whose value is longer than the cluster takes.
    mutating func limit(_ name: String, bytesMax: Int) {
        if self[name].utf8.count > bytesMax { reject(name, t.tooLong(bytesMax)) }
    }

    /// Keeps only a field's first message.
    mutating func reject(_ name: String, _ message: String) {
        errors[name] = errors[name] ?? message
    }

    /// Puts the cluster's refusal beside its field, or above the form if it has no such field.
    /// `fields` has the form's names by the last part of the API's, where they differ.
    mutating func reject(_ error: CaseClientError, fields: [String: String] = [:]) {
        let last = error.fieldName
        if let name = fields[last] ?? values.given(last).map({ _ in last }) {
            reject(name, t.refusal(error, namesField: false))
        } else {
            reject("", t.refusal(error))
        }
    }

    // MARK: Rendering

    func field(
        _ name: String,
        _ label: String,
        _ kind: Field.Kind = .line("text"),
        hint: String = "",
        isRequired: Bool = false,
        attributes: HTML = .nothing
    ) -> Field {
        Field(
            form: self,
            name: name,
            label: label,
            kind: kind,
            hint: hint,
            isRequired: isRequired,
            attributes: attributes
        )
    }

    /// Renders the form around its fields. The browser's own checks are off, because their messages
    /// are in the browser's language and vanish.
    /// `key` is the idempotency key.
    func html(
        action: String,
        key: String,
        submit: String,
        attributes: HTML = .nothing,
        _ fields: HTML
    ) -> HTML {
        """
        <form class="form" method="post" action="\(action)" novalidate \(attributes)>\(Frame.hidden("key", key))\
        \(Frame.alert(errors[""] ?? ""))\(fields)<footer><button class="primary">\(submit)</button></footer></form>
        """
    }
}
