import CaseClient
import Hummingbird
import WebPages

extension Area {
    /// The @mentions in internal notes. The inbox loads their styles and script.
    static let mentions = Area(loads: [], routes: DeskRoutes.addMentions)
}

extension DeskRoutes {
    fileprivate func addMentions(to router: DeskRouter) {
        page(router, "cases/:case/mentionable") { session, request, context in
            let people = try await client.cases.mentionable(
                on: CaseID(checking: context.parameters.require("case")),
                matching: FormValues(query: request)["q"],
                options: CaseCallOptions(token: session.token)
            )
            let items = people.prefix(Completion.optionsMax).enumerated().map {
                index,
                person -> HTML in
                """
                <li role="option" id="known-\(index)" data-mention="@\(person.name) ">\
                <b class="cut">\(person.title)</b> <small class="cut">@\(person.name)</small></li>
                """
            }
            let label = session.t("Mention a teammate")
            return html(
                items.isEmpty
                    ? .nothing
                    : #"<ul id="known" role="listbox" aria-label="\#(label)">\#(items)</ul>"#
            )
        }
        // Showing a case changes nothing, so its page reports the reading with a request of its own.
        form(router, "cases/:case/mention") { session, _, context, form in
            let options = CaseCallOptions(token: session.token)
            try await client.cases.readMention(
                on: CaseID(checking: context.parameters.require("case")),
                through: UInt64(form["through"]) ?? 0,
                options: options
            )
            guard form["only"] == "count" else { return .redirect(to: DeskView.mentions.path) }
            let query = DeskView.mentions.filter(for: session.me.name).countQuery
            let count = try await client.cases.count([query], options: options).first ?? 0
            return html(Navigation.count(.mentions, count))
        }
    }
}
