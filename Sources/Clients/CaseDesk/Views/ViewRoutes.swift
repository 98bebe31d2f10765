import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// The pages that save, change and delete a view. The inbox shows its cases.
    static let views = Area(loads: ["Views"], routes: DeskRoutes.addViews)
}

extension DeskRoutes {
    fileprivate func addViews(to router: DeskRouter) {
        staffPage(router, "views/:view") { session, request, context in
            let old = try editedView(context, session)
            let form =
                try old.map { ViewForm(session.t, $0) }
                ?? ViewForm(session.t, FormValues(query: request))
            return html(try await viewPage(form, old, session))
        }
        staffForm(router, "views/:view") { session, _, context, values in
            let address = DeskView(try context.parameters.require("view"))
            let old = address?.savedName.map { SavedView(name: $0.name, shared: $0.isShared) }
            var form = ViewForm(session.t, values)
            let view = form.view(shared: old?.shared ?? !values["shared"].isEmpty)
            var status = HTTPResponse.Status.badRequest
            do throws(CaseClientError) {
                if form.form.isValid {
                    try await client.directory.put(
                        view,
                        createOnly: old == nil,
                        renaming: old?.name ?? "",
                        options: CaseCallOptions(
                            idempotencyKey: values["key"],
                            token: session.token
                        )
                    )
                    return .redirect(to: DeskView(view).path)
                }
            } catch {
                guard Self.isForms(error) else { throw error }
                form.reject(error)
                status = Self.status(of: error)
            }
            return html(try await viewPage(form, old, session), status: status)
        }
        form(router, "views/:view/delete") { session, _, context, values in
            guard let view = DeskView(try context.parameters.require("view"))?.savedName else {
                throw HTTPError(.notFound)
            }
            try await client.directory.removeView(
                view.name,
                shared: view.isShared,
                options: CaseCallOptions(idempotencyKey: values["key"], token: session.token)
            )
            return .redirect(to: Self.home(of: session.me))
        }
    }

    /// Returns the view that the address names, or nil for `new`.
    private func editedView(_ context: BasicRequestContext, _ session: Session) throws -> SavedView?
    {
        let address = try context.parameters.require("view")
        guard session.seesCases else { throw HTTPError(.forbidden) }
        guard address != "new" else { return nil }
        guard let view = DeskView(address)?.resolved(among: session.sidebar.views)?.saved else {
            throw HTTPError(.notFound)
        }
        guard session.mayEdit(view) else { throw HTTPError(.forbidden) }
        return view
    }

    private func viewPage(
        _ form: ViewForm,
        _ old: SavedView?,
        _ session: Session
    ) async throws -> HTML {
        let (t, options) = (session.t, CaseCallOptions(token: session.token))
        let page = try await client.cases.desk(.with { $0.users = true }, options: options)
        let title = old == nil ? t("Save as view") : t("Edit view")
        let path = old.map(ViewForm.path(editing:)) ?? "/views/new"
        let fields = form.fields(
            queues: page.queues?.queues ?? [],
            people: page.users.users,
            mayShare: old == nil && session.me.role == .supervisor
        )
        let deletion = old.map { view -> HTML in
            let warning =
                view.shared
                ? t("All staff lose this view. Its cases stay.") : t("Its cases stay as they are.")
            return """
                <details class="move"><summary data-command>\(t("Delete view"))</summary><form method="post" action="\(path)/delete">\
                \(Frame.hidden("key", client.makeKey()))<p>\(warning)</p><button class="primary">\(t("Delete view"))</button></form></details>
                """
        }
        let main: HTML = """
            <main class="page narrow view-form"><header><h1>\(title)</h1>\(deletion)</header>\
            \(form.form.html(action: path, key: client.makeKey(), submit: t("Save"), attributes: "data-plain", fields))</main>
            """
        let destination = old.map { Navigation.Destination.view(DeskView($0)) } ?? .none
        return Frame.page(
            t,
            in: .views,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: destination).body(title, main)
        )
    }
}

extension Session {
    func mayEdit(_ view: SavedView) -> Bool { !view.shared || me.role == .supervisor }
}
