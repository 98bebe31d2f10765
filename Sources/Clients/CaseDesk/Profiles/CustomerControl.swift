import CaseClient
import Translations
import WebPages

/// The one control with which staff say who a case's customer is, and where replies go. Its first
/// field searches the known customers.
struct CustomerControl {
    let facts: PropertiesPanel

    private var t: Language { facts.session.t }
    private var record: Case { facts.opened.record }

    var html: HTML? {
        guard record.allows(.update) else { return nil }
        let requester = record.requester
        let shown = [
            "address": requester.email, "name": requester.name, "phone": requester.phone,
        ]
        let form = facts.form("customer", shown)
        let hasAddress = !requester.email.isEmpty
        let label = hasAddress ? t("Change the customer") : t("Add an address…")
        let icon: HTML? = hasAddress ? nil : Icon.plus.html()
        let doubt = record.isUnverified ? " data-unverified" : ""
        let address = form.field(
            "address",
            t("Email address"),
            .line("email"),
            hint: t("Replies go here. Type a name, company or number to search."),
            attributes: "\(Completion.customer.attributes)\(doubt)"
        )
        let before = shown.sorted { $0.key < $1.key }.map { Frame.hidden("was-\($0)", $1) }
        let warning: HTML? =
            hasAddress
            ? "<small>\(t("A customer with a new address sees only what is written from now on."))</small>"
            : nil
        return facts.editable(
            #"\#(icon)<span class="cut">\#(label)</span>"#,
            by: "update",
            command: label,
            form,
            """
            \(address)\(form.field("name", t("Name")))\(form.field("phone", t("Phone number"), .line("tel")))\
            \(before)\(warning)<div class="row"><button class="primary">\(t("Save"))</button>\(profileLink)</div>
            """
        )
    }

    private var profileLink: HTML? {
        guard let customer = facts.opened.customer, customer.mayHaveProfile else { return nil }
        return
            #"<a class="link push" href="\#(ProfilePage.path(customer.id))">\#(t("Profile and notes"))</a>"#
    }
}

extension FormValues {
    /// The control's number, unless it only stays on a case that had an address. The cluster takes a
    /// number that is sent for the customer's own.
    var customersPhone: String? {
        let stays = self["was-phone"] == self["phone"] && !self["was-address"].isEmpty
        return stays ? nil : given("phone")
    }
}

extension Desk {
    /// Gives the customer's profile the name that staff have corrected on a case, because the desk
    /// shows that one. A form that is sent again finishes this step.
    func renameProfile(after form: FormValues, on caseID: CaseID) async throws {
        let changed = ["address", "name", "phone"].filter { form["was-\($0)"] != form[$0] }
        // A stranger may have typed an unverified customer's address.
        guard changed == ["name"], let record = try await visible(caseID), !record.isUnverified
        else { return }
        let found = try await client.customers.get("\(caseID)", pageSize: 1, options: options)
        let name = record.requester.name
        guard found.customer.version > 0, !name.isEmpty, name != found.customer.name else { return }
        let request = UpdateCustomerRequest.with { ($0.customer, $0.name) = ("\(caseID)", name) }
        try await client.customers.update(request, options: options)
    }
}
