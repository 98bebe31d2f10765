import CaseClient
import Foundation
import Translations

/// The agent's screen. Its regions have IDs, so the script can fetch the same URL again and replace
/// them.
struct DeskPage {
    /// A rejected form submission: the error and the values that the user typed.
    struct RejectedForm {
        let error: CaseClientError
        let action: String
        let form: FormValues
    }

    let session: Session
    let content: Desk.Content
    let client: CaseClient
    var rejection: RejectedForm?
    /// A submission of the composer that was refused.
    var reply: ReplyForm?

    private var t: Language { session.t }

    var html: HTML {
        let waiting = content.counts[.mine] ?? 0
        let title = content.opened?.record.title ?? title(of: content.view)
        let pane =
            content.opened.map {
                CasePane(
                    session: session,
                    content: content,
                    opened: $0,
                    client: client,
                    rejection: rejection,
                    reply: reply
                ).html
            } ?? empty
        let desk: HTML = """
            <div class="desk">\(content.isOnlyCase ? .nothing : cases)\(pane)</div>
            """
        return Frame.page(
            t,
            in: .inbox,
            title: waiting > 0 ? "(\(waiting)) \(title)" : title,
            reader: session.me,
            body: content.isOnlyCase
                ? "<body>\(desk)</body>"
                : Navigation(
                    session: session,
                    destination: .view(content.view),
                    queues: content.queues,
                    counts: content.counts,
                    // Show the deadlines view only if some queue has service levels.
                    hasSLA: content.allQueues.contains { !$0.serviceLevels.isEmpty }
                ).body(self.title(of: content.view), desk, isReading: content.opened != nil)
        )
    }

    private func title(of view: DeskView) -> String {
        switch view {
        case .mine: t("My cases")
        case .waiting: t("Waiting")
        case .solved, .allSolved: t("Resolved")
        case .bin: t("Bin")
        case .help: t("Needs help")
        case .due: t("Due first")
        case .owner(let name): content.name(of: name)
        case .find(let words): words
        case .customer(let name):
            content.cases.first.map { t.customer(of: $0) } ?? name
        case .queue(let name): content.allQueues.first { $0.name == name }?.title ?? name
        }
    }

    private var empty: HTML {
        #"<main class="talk"><p class="soft empty">\#(t("Choose a case."))</p></main>"#
    }

    // MARK: The list

    private var cases: HTML {
        let view = content.view
        var rows = content.cases.map { record in
            CaseRow(
                record: record,
                t: t,
                isOwners: record.owner == session.me.name,
                callsReader: view == .help,
                now: session.now
            )
        }
        let isByStage = view.order == .stage
        if isByStage { rows.sort { $0.rank(in: .stage) ?? "" < $1.rank(in: .stage) ?? "" } }
        var markup = rows.map {
            (
                rank: $0.rank(in: view.order) ?? "",
                html: $0.html(in: view, isOpen: $0.record.id == content.opened?.record.id)
            )
        }
        if isByStage {
            let headings = CaseRow.Stage.allCases.map {
                (rank: "\($0.rawValue)", html: CaseRow.heading($0, t, of: view))
            }
            markup = (headings + markup).sorted { $0.rank < $1.rank }
        }
        if view.order == .found {
            let index = markup.firstIndex { $0.rank >= CaseRow.endedRank } ?? markup.endIndex
            markup.insert((CaseRow.endedRank, CaseRow.ended(t)), at: index)
        }
        // Record the first and last sort key on this page, so that live updates insert no rows
        // outside that range. A search can return an empty page. The bounds are then "~" and "0",
        // which no row satisfies.
        let first =
            content.isFirstPage || isByStage ? nil : rows.first?.rank(in: view.order) ?? "~"
        let last =
            content.nextPage.isEmpty || isByStage ? nil : rows.last?.rank(in: view.order) ?? "0"
        return """
            <section class="cases" id="cases" aria-label="\(t("Cases"))" data-view="\(view.address)" data-list="\(list)"
            data-order="\(view.order.rawValue)" data-first="\(first ?? "")" data-last="\(last ?? "")"
            data-now="\(CaseRow.digits(Int64(session.now.timeIntervalSince1970 * 1_000)))"><header>
            <h2 class="cut">\(title(of: view))</h2>
            <button type="button" id="arrived" data-word="\(t("new"))" hidden></button>\(relief)</header>
            <ul>\(markup.map(\.html))</ul><p class="soft">\(content.reach == nil ? t("Nothing here.") : t("Nothing found so far."))</p>
            <div id="reach" role="status">\(reach)\(more)</div></section>
            """
    }

    /// The link to the next page. If a search has few results so far, the link gets the attribute
    /// `data-on`, which makes the browser script follow it automatically.
    private var more: HTML {
        guard !content.nextPage.isEmpty else { return .nothing }
        let isShort = content.reach != nil && content.cases.count < Desk.listRows
        let address = "/desk/\(content.view.address)?from=\(content.nextPage)"
        return """
            <p><a class="button" href="\(address)"\(isShort ? " data-on" : "" as HTML)>\(t("More"))</a></p>
            """
    }

    /// Says what the search has read, and how far back.
    private var reach: HTML {
        guard content.view.order == .found else { return .nothing }
        let progress = content.reach.map { reach -> HTML in
            let words = reach.ended ? t("Searched back to") : t("Searched open cases back to")
            return "<p class=\"soft\">\(words) \(Frame.time(reach.sinceMs, .short))</p>"
        }
        guard case .find = content.view else { return progress ?? .nothing }
        return
            "<p class=\"soft\">\(t("Search reads subjects and customers’ names, addresses and phone numbers. It does not read messages."))</p>\(progress ?? .nothing)"
    }

    /// The name by which live updates find this view's rows: a row belongs here if its `data-lists`
    /// attribute contains the name. Empty for a search, which shows new cases only after a reload.
    private var list: String {
        switch content.view {
        case .mine: DeskView.owner(session.me.name).address
        case .solved: CaseRow.solved(by: session.me.name)
        case .find, .customer, .allSolved: ""
        case .waiting, .due, .queue, .owner, .bin, .help: content.view.address
        }
    }

    /// The form with which a supervisor reassigns all of an agent's cases.
    private var relief: HTML {
        guard case .owner(let name) = content.view, session.me.role == .supervisor,
            !content.cases.isEmpty
        else { return .nothing }
        let colleagues = content.colleagues.filter { $0.name != name && $0.role != .aiAgent }
        let options = colleagues.map { colleague -> HTML in
            #"<option value="\#(colleague.name)">\#(colleague.title)</option>"#
        }
        let path = name.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        return """
            <details class="move"><summary>\(t("Hand over all"))</summary>
            <form method="post" action="/relieve/\(path)"><label>\(t("To whom"))<select name="agent">
            <option value="">\(t("back to the queue"))</option>\(options)</select></label>
            <label>\(t("Reason"))<input name="reason"></label>
            <button class="primary">\(t("Hand over all"))</button></form></details>
            """
    }
}
