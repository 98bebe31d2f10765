import CaseClient
import Foundation
import Translations
import WebPages

/// A customer's details with the forms that change them in place, for the customer's page.
struct ProfileForms {
    /// The `RejectedForm.action` of these forms.
    static let action = "profile"
    /// The languages that the form offers. A profile's other language is offered too.
    static let languages = """
        ar cs da de el en es et fa fi fr he hi hu is it ja ko lt lv nl no pl pt ro ru sv th tr uk vi zh
        """.split(separator: " ").map(String.init)

    let session: Session
    let customer: Customer
    let client: CaseClient
    let rejection: DeskPage.RejectedForm?

    private var t: Language { session.t }
    var mayEdit: Bool { session.ownsCases && customer.mayHaveProfile }

    // MARK: Details

    /// Edits name, company and language. The form holds each value as it was shown too, so that
    /// saving does not take back a colleague's change of another field.
    func details(_ summary: HTML) -> HTML? {
        let shown = [
            "name": customer.name, "company": customer.company, "language": customer.language,
        ]
        let form = form("details", shown)
        let codes = Set(Self.languages + [customer.language]).subtracting([""])
        let languages = codes.map { ($0, t.name(ofLanguage: $0)) }.sorted { $0.1 < $1.1 }
        let choices = Field.Kind.select([("", t("Not known"))] + languages)
        let language = form.field("language", t("Language"), choices)
        let before = shown.sorted { $0.key < $1.key }.map { Frame.hidden("was-\($0)", $1) }
        return editable(
            summary,
            command: t("Edit profile"),
            form,
            """
            \(form.field("name", t("Name")))\(form.field("company", t("Company")))\(language)\(before)\
            \(submit(t("Save")))
            """
        )
    }

    // MARK: Identities

    var addIdentity: HTML? {
        let form = form("identity")
        let field = form.field(
            "identity",
            t("Email address or phone number"),
            hint: t("This gives no access to any case."),
            isRequired: true,
            attributes: #"autocomplete="off" autocapitalize="off""#
        )
        let label = t("Add an address or number")
        return editable(adding(label), command: label, form, "\(field)\(submit(t("Add")))")
    }

    /// An identity as a line of a list, which opens the button that removes it.
    func identity(_ identity: String, at index: Int) -> HTML {
        let (icon, text) = t.words(forIdentity: identity)
        let value: HTML = #"\#(icon.html())<span class="cut" translate="no">\#(text)</span>"#
        guard customer.identities.count > 1 else { return "<li>\(value)</li>" }
        let fields: HTML = """
            <small>\(t("Its cases stay, but no longer count as this customer's."))</small>\
            <button name="remove-identity" value="\(identity)">\(t("Remove from the profile"))</button>
            """
        return "<li>\(editable(value, form("identity-\(index)"), fields) ?? value)</li>"
    }

    // MARK: Notes

    var addNote: HTML? {
        let (form, label) = (form("remark"), t("Add a customer note"))
        return editable(adding(label), command: label, form, "\(text(form))\(submit(t("Add")))")
    }

    /// A note that can be edited and deleted.
    func note(_ note: CustomerNote) -> HTML {
        let form = form("remark-\(note.number)", ["remark": note.text])
        let fields: HTML = """
            \(Frame.hidden("remove-remark", "\(note.number)"))\(text(form))<div class="row">\(submit(t("Save")))\
            <button name="delete" value="on">\(t("Delete"))</button></div>
            """
        return note.html(editable("\(t("Edit"))", form, fields))
    }

    private func text(_ form: CaseForm) -> HTML {
        form.field(
            "remark",
            t("Customer note"),
            .paragraphs,
            hint: t("Staff see it beside each of this customer's cases."),
            isRequired: true
        )
    }

    // MARK: Merging

    func mergeButton(_ other: Customer) -> HTML {
        """
        <form method="post" action="\(path)/merge" data-live>\(frame)\(Frame.hidden("with", other.id))\
        <button>\(t("Merge profiles"))</button></form>
        """
    }

    func undoButton(_ merge: CustomerMerge) -> Strip.Button {
        Strip.Button(
            label: t("Undo"),
            action: "\(path)/undo-merge",
            fields: "\(frame)\(Frame.hidden("number", "\(merge.number)"))"
        )
    }

    /// The strip after a step, by the value of `?done=`.
    func result(of done: String) -> Strip? {
        switch ProfileStep(rawValue: done) {
        case .merged:
            Strip(text: "\(t("Profiles merged"))", button: customer.merges.last.map(undoButton))
        case .unmerged: Strip(text: "\(t("The profiles are separate again"))")
        case nil: nil
        }
    }

    // MARK: Parts

    private var path: String { ProfilePage.path(customer.id) }

    private var frame: HTML { Frame.hidden("key", client.makeKey()) }

    private func form(_ id: String, _ values: [String: String] = [:]) -> CaseForm {
        CaseForm("profile-\(id)", t, values: values, rejection: rejection)
    }

    private func submit(_ label: String) -> HTML { #"<button class="primary">\#(label)</button>"# }

    private func adding(_ label: String) -> HTML {
        #"\#(Icon.plus.html())<span class="cut">\#(label)</span>"#
    }

    /// Returns nil if the user may not change the profile. `command` names the form in the palette.
    private func editable(
        _ summary: HTML,
        command: String? = nil,
        _ form: CaseForm,
        _ fields: HTML
    ) -> HTML? {
        guard mayEdit else { return nil }
        let name = command.map { #" title="\#($0)" data-command="\#($0)""# as HTML }
        // The query keeps the drafts of the forms apart.
        let markup = form.html(action: "\(path)/change?\(form.id)", "\(frame)\(fields)")
        return """
            <details class="move value" name="move"\(form.isRefused ? " open" : "")><summary\(name)>\(summary)\
            \(Icon.down.html())</summary>\(markup)</details>
            """
    }
}

/// The steps on a profile that a strip tells of. The raw value stands in `?done=`.
enum ProfileStep: String {
    case merged = "merge-profiles"
    case unmerged = "undo-merge-profiles"
}

extension CustomerNote {
    /// The note with its author, and then `edit`.
    func html(_ edit: HTML? = nil) -> HTML {
        let author: HTML =
            "<small>\(self.author.name.isEmpty ? self.author.id : self.author.name) · \(Frame.time(createdAtMs, .short))</small>"
        return #"<div class="remark"><p>\#(text)</p>\#(author)\#(edit)</div>"#
    }
}

extension Customer {
    /// False for a customer without a proved identity, such as a caller who withheld their number.
    var mayHaveProfile: Bool { !id.hasPrefix("unverified:") }
}
