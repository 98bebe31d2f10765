import CaseClient
import Translations
import WebPages

/// One of the small forms of an open case. After a refusal it comes back as it was typed, with the
/// error beside its field.
struct CaseForm {
    /// The form's id in the page. It is sent in the field `part`, because several forms can post
    /// the same action.
    let id: String
    let form: Form
    let isRefused: Bool

    /// `values` fill the form unless it is the one that was refused. `advice` has better words than
    /// the general ones for an invalid value, by the field's name.
    init(
        _ id: String,
        _ t: Language,
        values: [String: String] = [:],
        rejection: DeskPage.RejectedForm?,
        advice: [String: String] = [:]
    ) {
        let refused = rejection?.form["part"] == id ? rejection : nil
        self.id = id
        isRefused = refused != nil
        form = refused?.checked(t, advice: advice) ?? Form(t, FormValues(values))
    }

    func field(
        _ name: String,
        _ label: String,
        _ kind: Field.Kind = .line("text"),
        hint: String = "",
        isRequired: Bool = false,
        attributes: HTML = .nothing
    ) -> HTML {
        var field = form.field(
            name,
            label,
            kind,
            hint: hint,
            isRequired: isRequired,
            attributes: attributes
        )
        field.id = "\(id)-\(name)"
        return field.html
    }

    func html(action: String, attributes: HTML = .nothing, _ content: HTML) -> HTML {
        """
        <form method="post" action="\(action)" id="\(id)" novalidate data-live\(attributes)>\
        \(Frame.hidden("part", id))\(content)</form>
        """
    }
}

extension DeskPage.RejectedForm {
    /// The names of the forms' fields, where they differ from the cluster's.
    private var fieldNames: [String: String] {
        switch action {
        case "close": ["notes": "note"]
        case "add-tag": ["tag": "text", "tags": "text"]
        case ProfileForms.action: ["add_identities": "identity", "add_note": "remark"]
        case "erase": ["sure": "sure", "reason": "reason"]
        case "transfer-to-queue", "transfer-to-agent", "reassign":
            form.given("to") == nil ? [:] : ["queue": "to", "agent": "to"]
        default:
            [
                "reason": "reason", "requester_name": "name", "requester_email": "address",
                "requester_phone": "phone", "email": "address",
            ]
        }
    }

    fileprivate func checked(_ t: Language, advice: [String: String] = [:]) -> Form {
        var checked = Form(t, form)
        if error.kind == .invalid, !error.refused, let words = advice[error.fieldName] {
            checked.reject(error.fieldName, words)
        }
        if error.kind != .staleVersion { checked.reject(error, fields: fieldNames) }
        return checked
    }

    /// True if a `CaseForm` shows the error beside one of its fields.
    func isBesideField(of record: Case, _ t: Language) -> Bool {
        record.allows(slug: action) && hasFieldError(t)
    }

    /// True if the error concerns one of the form's fields.
    func hasFieldError(_ t: Language) -> Bool {
        form.given("part") != nil && checked(t).errors.keys.contains { !$0.isEmpty }
    }
}
