import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// Customers as staff see them. The column beside a case has its styles in `Conversation`.
    static let profiles = Area(loads: ["Conversation", "Profiles"], routes: DeskRoutes.addProfiles)
}

extension DeskRoutes {
    /// The most customers that the page for merging offers.
    private static let matchesMax: UInt32 = 20

    fileprivate func addProfiles(to router: DeskRouter) {
        staffPage(router, RouterPath(ProfileListPage.path)) { session, request, _ in
            guard session.seesCustomers else { return .redirect(to: Self.home(of: session.me)) }
            return try await listProfiles(session, Form(session.t, FormValues(query: request)))
        }
        addProfilePage(router, "") { session, customer, query in
            var page = try await profilePage(session, customer, from: query["from"])
            page.done = query["done"]
            return html(page.html)
        }
        addProfilePage(router, "/merge") { session, customer, query in
            html(try await mergePage(session, customer, query).html)
        }
        step(router, "change") { customer, form, options in
            let request = try UpdateCustomerRequest(of: customer, form)
            guard request != .with({ $0.customer = customer }) else { return customer }
            return try await client.customers.update(request, options: options).id
        }
        step(router, "merge", done: .merged) { customer, form, options in
            try await client.customers.merge(customer, with: form["with"], options: options).id
        }
        step(router, "undo-merge", done: .unmerged) { customer, form, options in
            let number = UInt64(form["number"]) ?? 0
            return try await client.customers.undoMerge(customer, number: number, options: options)
                .id
        }
        addCustomerData(to: router)
    }

    private func listProfiles(_ session: Session, _ given: Form) async throws -> Response {
        var (form, found) = (given, ListCustomersResponse())
        do throws(CaseClientError) {
            found = try await client.customers.list(
                matching: form["q"],
                pageSize: ProfileListPage.customersShown,
                pageToken: form["from"],
                options: CaseCallOptions(token: session.token)
            )
        } catch {
            guard Self.isForms(error) else { throw error }
            guard error.field == "query" else { return .redirect(to: ProfileListPage.path) }
            form.reject(error, fields: ["query": "q"])
        }
        let page = ProfileListPage(session: session, form: form, found: found)
        return html(page.html, status: form.isValid ? .ok : .badRequest)
    }

    /// Adds a page below `/customers/ID`. `body` gets the customer and the query.
    func addProfilePage(
        _ router: DeskRouter,
        _ path: String,
        _ body: @escaping @Sendable (Session, String, FormValues) async throws -> Response
    ) {
        staffPage(router, RouterPath("customers/:customer\(path)")) { session, request, context in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            do {
                return try await body(session, context.customer(), FormValues(query: request))
            } catch let error as CaseClientError where error.code == .notFound {
                let title = session.t("There is no such customer.")
                let page = ProfilePage.frame(session, title: title, "<h1>\(title)</h1>")
                return html(page, status: .notFound)
            }
        }
    }

    /// Adds a form that changes a profile, and then shows the customer's page. `perform`
    /// returns the customer's ID after the change.
    private func step(
        _ router: DeskRouter,
        _ name: String,
        done: ProfileStep? = nil,
        perform: @escaping @Sendable (String, FormValues, CaseCallOptions) async throws -> String
    ) {
        form(router, RouterPath("customers/:customer/\(name)")) { session, _, context, form in
            let customer = try context.customer()
            do {
                let options = CaseCallOptions(
                    idempotencyKey: form.given("key"),
                    token: session.token
                )
                let id = try await perform(customer, form, options)
                let path = ProfilePage.path(id)
                return .redirect(to: path + (done.map { "?done=\($0.rawValue)" } ?? ""))
            } catch let error as CaseClientError where Self.isForms(error) {
                if error.kind == .otherCustomer, let identity = form.given("identity") {
                    return .redirect(to: ProfileMergePage.path(customer, taken: identity))
                }
                let rejection = DeskPage.RejectedForm(
                    error: error,
                    action: ProfileForms.action,
                    form: form
                )
                let page = try await profilePage(withSidebar(session), customer, rejection)
                return html(page.html, status: Self.status(of: error))
            }
        }
    }

    private func profilePage(
        _ session: Session,
        _ name: String,
        _ rejection: DeskPage.RejectedForm? = nil,
        from cursor: String = ""
    ) async throws -> ProfilePage {
        let options = CaseCallOptions(token: session.token)
        async let staff = client.directory.users(options: options)
        let found = try await client.customers.get(
            name,
            pageSize: ProfilePage.casesShown,
            pageToken: cursor,
            options: options
        )
        let customer = found.customer
        var colleagues: [Customer] = []
        if session.ownsCases, (1...Completion.wordsBytesMax).contains(customer.company.utf8.count) {
            colleagues = try await client.customers.search(
                customer.company,
                pageSize: ProfilePage.colleaguesMax + 1,
                profilesOnly: true,
                options: options
            ).customers
        }
        return try await ProfilePage(
            session: session,
            forms: ProfileForms(
                session: session,
                customer: customer,
                client: client,
                rejection: rejection
            ),
            found: found,
            staff: staff,
            colleagues: colleagues.filter {
                $0.id != customer.id && $0.company.lowercased() == customer.company.lowercased()
            }
        )
    }

    private func mergePage(
        _ session: Session,
        _ name: String,
        _ query: FormValues
    ) async throws -> ProfileMergePage {
        let options = CaseCallOptions(token: session.token)
        let customer = try await client.customers.get(name, pageSize: 1, options: options).customer
        // Two profiles of one person often have the same name.
        let words = (query.given("q") ?? customer.name).trimmingCharacters(in: .whitespaces)
        var matches: [Customer] = []
        if (1...Completion.wordsBytesMax).contains(words.utf8.count) {
            matches = try await client.customers.search(
                words,
                pageSize: Self.matchesMax,
                options: options
            ).customers
        }
        return ProfileMergePage(
            session: session,
            forms: ProfileForms(
                session: session,
                customer: customer,
                client: client,
                rejection: nil
            ),
            words: words,
            matches: matches.filter { $0.id != customer.id && $0.mayHaveProfile },
            isTaken: query.given("taken") != nil
        )
    }
}

extension BasicRequestContext {
    /// The customer whom the URL names.
    func customer() throws -> String {
        try parameters.require("customer").removingPercentEncoding ?? ""
    }
}

extension UpdateCustomerRequest {
    /// Reads one of the `ProfileForms`. Details that the user has not changed are left out.
    /// - Throws: `missing` for an empty note or identity.
    fileprivate init(of customer: String, _ form: FormValues) throws(CaseClientError) {
        func typed(_ name: String) -> String? {
            form.given(name)?.trimmingCharacters(in: .whitespacesAndNewlines)
        }
        func changed(_ name: String) -> String? {
            typed(name) == typed("was-\(name)") ? nil : typed(name)
        }
        let isDeleting = form.given("delete") != nil
        for field in ["identity", "remark"] where typed(field) == "" && !isDeleting {
            throw CaseClientError(
                code: .invalidArgument,
                kind: ErrorKind.missing.rawValue,
                field: field,
                message: "\(field): is required"
            )
        }
        self.init()
        self.customer = customer
        (name, company, language) = (changed("name"), changed("company"), changed("language"))
        addIdentities = typed("identity").map { [$0] } ?? []
        removeIdentities = form.given("remove-identity").map { [$0] } ?? []
        addNote = isDeleting ? "" : typed("remark") ?? ""
        removeNote = UInt64(form["remove-remark"]) ?? 0
    }
}
