import CaseClient
import WebPages

/// The links above a list that save it as a view, or edit the view that it shows.
struct ViewLinks: Component {
    let session: Session
    let content: Desk.Content

    var html: HTML {
        let (view, t) = (content.view, session.t)
        var links: [HTML] = []
        if let saved = view.saved, session.mayEdit(saved) {
            links.append(link(ViewForm.path(editing: saved), t("Edit view")))
        }
        // Any list can begin a view. Only a filtered one has the link in sight.
        let isFiltered = !view.narrowings.isEmpty || view.filter(for: "me").isSearch
        let save = view.asSaved.map { link(ViewForm.path(saving: $0), t("Save as view")) }
        if let save, isFiltered, view.saved == nil || !view.narrowings.isEmpty {
            return #"<div class="chosen">\#(links + [save])</div>"#
        }
        let stock: HTML = #"<div class="stock">\#(save)</div>"#
        return links.isEmpty ? stock : #"<div class="chosen">\#(links)</div>\#(stock)"#
    }

    private func link(_ path: String, _ title: String) -> HTML {
        #"<a class="link" href="\#(path)" data-command>\#(title)</a>"#
    }
}

extension DeskView {
    /// The list as a view without a name. Nil if it has a filter that no view can hold.
    fileprivate var asSaved: SavedView? {
        let query = filter(for: "me").query
        var view = SavedView(
            statuses: query.statuses.filter { $0 != .deleted },
            priority: query.priorities.first,
            queue: query.queue,
            assignee: query.assignee,
            tag: query.tag,
            channel: query.channel,
            query: query.query,
            order: query.order
        )
        // The view must list what the list does.
        var rest = view.list
        if query.statuses.isEmpty { (rest.statuses, view.statuses) = ([], offeredStatuses) }
        guard rest == query else { return nil }
        if view.order == .activeFirst { view.order = .newest }
        return view
    }
}

extension SearchAddress {
    /// The search as a view without a name. The menus become its filters, and the typed text stays
    /// as it is, so the view holds what the search finds.
    var asSaved: SavedView {
        var rest = self
        for choice in Choice.allCases where choice != .days { rest = rest.choosing(choice, "") }
        let status = choices[.status].flatMap { CaseStatus(label: $0) }
        return SavedView(
            statuses: status.map { [$0] } ?? DeskView(.all).offeredStatuses,
            queue: choices[.queue] ?? "",
            assignee: choices[.assignee] ?? "",
            channel: choices[.channel].flatMap { CaseChannel(label: $0) },
            query: rest.query,
            order: .newest
        )
    }
}
