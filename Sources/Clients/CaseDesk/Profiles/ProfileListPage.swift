import CaseClient
import Translations
import WebPages

/// The list of customers, with its search field.
struct ProfileListPage: Component {
    static let path = "/customers"
    /// The number of customers on one page, and the most that a search finds.
    static let customersShown: UInt32 = 50

    let session: Session
    /// The fields `q` and `from`: the search, and the page token.
    let form: Form
    let found: ListCustomersResponse

    private var t: Language { session.t }

    var html: HTML {
        var field = form.field(
            "q",
            t("Name, company, address or number"),
            .line("search"),
            attributes: #"maxlength="\#(SearchPage.wordsMax)" autocomplete="off" data-key="F""#
        )
        field.suffix = "<button>\(t("Search"))</button>"
        return ProfilePage.frame(
            session,
            title: t("Customers"),
            """
            <header><h1>\(t("Customers"))</h1></header>\
            <form class="form" action="\(Self.path)" role="search" aria-label="\(t("Customers"))">\(field)</form>\
            <section id="all-customers">\(table)\(footer)</section>
            """
        )
    }

    private var table: Table {
        var empty = t("No customers yet. Everybody who writes or calls appears here.")
        if !form["q"].isEmpty || !form["from"].isEmpty { empty = t("No customers found.") }
        if !found.nextPageToken.isEmpty { empty = t("Nothing found so far.") }
        return Table(
            label: t("Customers, by their newest case"),
            columns: [
                .init(title: t("Name")), .init(title: t("Email address or phone number")),
                .init(title: t("Company")), .init(title: t("Last contact")),
                .init(title: t("Cases"), isNumber: true),
            ],
            rows: found.customers.map(row),
            empty: form.isValid ? empty : ""
        )
    }

    private func row(_ customer: Customer) -> [HTML] {
        let name = t.name(of: customer)
        let doubt: HTML? = customer.isUnverified ? Frame.unverified(t) : nil
        let ways = (customer.emails.prefix(1) + customer.phones.prefix(1)).joined(
            separator: " · "
        )
        let contact = RelativeTime(
            at: customer.lastContactAtMs,
            past: t("\(RelativeTime.gap) ago"),
            t: t,
            now: session.now
        )
        return [
            """
            <a class="row" href="\(ProfilePage.path(customer.id))" translate="no">\(Frame.face(name, isOurs: false))\
            <b class="cut">\(name)</b>\(doubt)</a>
            """,
            #"<span translate="no">\#(ways)</span>"#,
            #"<span translate="no">\#(customer.company)</span>"#,
            customer.lastContactAtMs == 0 ? "–" : contact.html, "\(customer.caseCount ?? 0)",
        ]
    }

    private var footer: HTML? {
        guard form["q"].isEmpty else {
            guard found.customers.count == Self.customersShown else { return nil }
            return #"<p class="soft">\#(t("There may be more. Type more of the name."))</p>"#
                as HTML
        }
        let first: HTML? =
            form["from"].isEmpty
            ? nil : #"<a class="button" href="\#(Self.path)">\#(t("First page"))</a>"#
        let next: HTML? =
            found.nextPageToken.isEmpty
            ? nil
            : #"<a class="button" href="\#(Self.path)?from=\#(found.nextPageToken)" data-command>\#(t("Next page"))</a>"#
        return #"<p class="row">\#(first)\#(next)</p>"# as HTML
    }
}

extension Session {
    /// True for the roles that may read customers' pages.
    var seesCustomers: Bool { ownsCases || me.role == .reviewer }
}
