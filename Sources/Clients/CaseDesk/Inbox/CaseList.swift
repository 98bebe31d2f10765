import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// One page of a view's cases, under the headings of their groups.
struct CaseList: Component {
    let session: Session
    let content: Desk.Content
    var rejection: DeskPage.RejectedForm?

    /// The `RejectedForm.action` of the form that reassigns all cases.
    static let reassignAction = "relieve"

    private var t: Language { session.t }
    private var view: DeskView { content.view }
    private var filter: CaseFilter { view.filter(for: session.me.name) }

    var title: String {
        switch view.kind {
        case .assignee(let name): t.staffName(content.name(of: name))
        case .customer(let name): content.cases.first.map(t.customer) ?? name
        case .queue(let name): content.allQueues.first { $0.name == name }?.title ?? name
        default: t.title(of: view.kind)
        }
    }

    var html: HTML {
        let order = filter.order
        let rows = content.cases.map { record -> (rank: String, html: HTML) in
            let rank = record.rank(in: order)
            let row = CaseRow(
                record: record,
                t: t,
                isForAssignee: record.assignee == session.me.name,
                now: session.now
            )
            return (
                rank, row.html(in: view, rank: rank, isOpen: record.id == content.opened?.record.id)
            )
        }
        let groups = headings.map { rank, title -> (rank: String, html: HTML) in
            (rank, #"<li class="group" data-rank="\#(rank)">\#(title)</li>"#)
        }
        // Live updates insert no rows outside the first and last sort key of this page. A search
        // can return an empty page. The bounds are then "~" and "0", which no row satisfies.
        let first = content.isFirstPage ? "" : rows.map(\.rank).min() ?? "~"
        let last = content.nextPage.isEmpty ? "" : rows.map(\.rank).max() ?? "0"
        let controls = ListControls(t: t, content: content, rejection: rejection)
        let bulk = BulkBar(
            session: session,
            path: view.path,
            isTrash: filter.query.statuses == [.deleted]
        )
        return """
            <section class="cases" id="cases" aria-label="\(t("Cases"))" data-commands="\(t("This list"))" data-view="\(view.address)" \
            \(filter.isSearch ? "data-search " : "")data-first="\(first)" data-last="\(last)" \
            data-now="\(Int64(session.now.timeIntervalSince1970 * 1_000))"><header>\(bulk.selectAll)<h2 class="cut">\(title)</h2>\
            <button type="button" id="arrived" data-words="\(t("\("{}") new"))" hidden></button>\(controls)</header>\
            \(controls.chosen)\(ViewLinks(session: session, content: content))\(reassignment)<ul>\((groups + rows).sorted { $0.rank < $1.rank }.map(\.html))</ul>\
            <p class="soft">\(nothing)</p><div id="reach" role="status">\(reach)\(more)</div>\(bulk)\
            <div class="stock"><button type="button" data-step="1" data-key="J">\(t("Next case"))</button>\
            <button type="button" data-step="-1" data-key="K">\(t("Previous case"))</button></div></section>
            """
    }

    /// The groups' sort keys and titles. The style sheet hides the title of an empty group.
    private var headings: [(String, String)] {
        if filter.order == .activeFirst { return [(Case.rank(1), t("Closed", context: "cases"))] }
        guard filter.order == .work, view.kind != .unassigned else { return [] }
        return WorkStage.allCases.map { stage in
            let title =
                switch stage {
                case .unassigned: t("Unassigned")
                case .toAnswer: t("To answer")
                case .offered: view.kind == .mine ? t("Offered to you") : t("Offered to an agent")
                case .toFollowUp: t("To follow up")
                case .pending: t("Waiting on customer")
                case .parked: t("Parked", context: "cases")
                case .done:
                    filter.includesUnread ? t("Closed with a comment") : t("Resolved and closed")
                }
            return (Case.rank(Int64(stage.rawValue) * 2), title)
        }
    }

    private var nothing: String {
        if let queue = view.saved?.queue, !queue.isEmpty,
            !content.allQueues.contains(where: { $0.name == queue })
        {
            return t("The queue of this view has been removed.")
        }
        if !content.nextPage.isEmpty { return t("Nothing found so far.") }
        if !view.narrowings.isEmpty { return t("No cases match these filters.") }
        return filter.isSearch ? t("No cases found.") : t("No cases.")
    }

    /// The link to the next page. If a search has few results so far, the link gets the attribute
    /// `data-on`, which makes the browser script follow it automatically.
    private var more: HTML {
        guard !content.nextPage.isEmpty else { return .nothing }
        let isShort = content.reach != nil && content.cases.count < Desk.listRows
        return """
            <p><a class="button" href="\(view.path)?from=\(content.nextPage)"\(isShort ? " data-on" : "") \
            data-command>\(t("Next page"))</a></p>
            """
    }

    /// Says how far back the search has read, and whether cases may be missing.
    private var reach: HTML {
        let progress = content.reach.map { reach -> HTML in
            let since = Frame.time(reach.sinceMs, .short)
            let words =
                reach.ended
                ? t.markup("Searched all open cases, and closed ones back to \(since).")
                : t.markup("Searched open cases back to \(since).")
            return #"<p class="soft">\#(words)</p>"#
        }
        guard content.isIncomplete else { return progress ?? .nothing }
        let warning = t("Results may be incomplete: the search index is catching up.")
        return #"<p class="soft">\#(warning)</p>\#(progress)"#
    }

    /// The form with which a supervisor reassigns all of an agent's cases.
    private var reassignment: HTML {
        guard case .assignee(let name) = view.kind, session.me.role == .supervisor,
            view.narrowings.isEmpty, !content.cases.isEmpty
        else { return .nothing }
        let colleagues = content.assignees.filter { $0.name != name && $0.role != .aiAgent }
        let options = [("", t("Back to the queue"))] + colleagues.map { ($0.name, $0.title) }
        var form = Form(t)
        if let rejection, rejection.action == Self.reassignAction {
            form.values = rejection.form
            let name = rejection.error.field.hasSuffix("reason") ? "reason" : "agent"
            form.reject(name, t.refusal(rejection.error, namesField: false))
        }
        var (agent, reason) = (
            form.field("agent", t("Assign to"), .select(options)),
            form.field("reason", t("Reason (optional)"))
        )
        (agent.id, reason.id) = ("all-agent", "all-reason")
        return """
            <div class="chosen"><details class="move"\(form.isValid ? "" : " open")><summary data-command>\(t("Reassign all"))</summary>\
            <form method="post" action="/relieve/\(DeskView.encoded(name))" data-live>\(agent)\(reason)\
            <button class="primary">\(t("Reassign all"))</button></form></details></div>
            """
    }
}
