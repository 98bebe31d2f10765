import CaseClient
import Hummingbird
import Translations
import WebPages

extension Area {
    /// The known customers that a field offers while the user types.
    static let completion = Area(loads: [], routes: DeskRoutes.addCompletion)
}

/// The detail of a known customer that a field takes. `completion.js` shows the options.
enum Completion: String {
    case address, name, phone
    /// Email addresses, separated by commas.
    case list
    /// An email address, whose choice also sets the form's fields `name` and `phone`.
    case customer

    static let optionsMax = 8
    /// A longer text is no beginning of a name or an address.
    static let wordsBytesMax = RequestLimits.wordsBytesMax

    /// The attributes of a field that completes.
    var attributes: HTML {
        #"autocomplete="off" aria-autocomplete="list" data-complete="\#(rawValue)""#
    }

    /// Renders the options for the text that was typed: one for each address in a field of
    /// addresses, and otherwise one for each customer.
    func options(_ customers: [Customer], typed: String, _ t: Language) -> HTML {
        let typed = typed.lowercased()
        let choices = customers.flatMap { customer -> [(Customer, address: String)] in
            if self == .customer, customer.emails.isEmpty { return [(customer, "")] }
            guard self != .name, self != .phone else {
                let value = self == .name ? customer.name : customer.phones.first ?? ""
                return value.isEmpty ? [] : [(customer, customer.emails.first ?? "")]
            }
            let begun = customer.emails.filter { $0.hasPrefix(typed) }
            // A complete address leaves nothing to offer.
            return (begun.isEmpty ? customer.emails : begun).filter { $0 != typed }
                .map { (customer, $0) }
        }
        let items = choices.prefix(Self.optionsMax).enumerated().map { index, choice -> HTML in
            let (customer, address) = choice
            let phone = customer.phones.first { $0 == typed } ?? customer.phones.first ?? ""
            let way = self == .phone || address.isEmpty ? phone : address
            let details = [way, customer.company].filter { !$0.isEmpty }.joined(separator: " · ")
            return """
                <li role="option" id="known-\(index)" data-name="\(customer.name)" data-address="\(address)" data-phone="\(phone)">\
                <b class="cut">\(customer.name)</b> <small class="cut">\(details)</small></li>
                """
        }
        guard !items.isEmpty else { return .nothing }
        return #"<ul id="known" role="listbox" aria-label="\#(t("Suggestions"))">\#(items)</ul>"#
    }
}

extension DeskRoutes {
    fileprivate func addCompletion(to router: DeskRouter) {
        page(router, "completions") { session, request, _ in
            let query = try FormValues(query: request)
            guard let field = Completion(rawValue: query["for"]),
                query["q"].utf8.count <= Completion.wordsBytesMax
            else { return html(.nothing) }
            let found = try await client.customers.search(
                query["q"],
                pageSize: UInt32(Completion.optionsMax),
                options: CaseCallOptions(token: session.token)
            )
            return html(field.options(found.customers, typed: query["q"], session.t))
        }
    }
}
