import CaseClient
import CaseLabels
import Translations
import WebPages

/// The search field, its filters, and the cases that were found, each with its passages.
struct SearchPage {
    /// The characters that a search field takes. A much longer URL would be refused unread.
    static let wordsMax = 1_000

    /// The number of cases on a page.
    static let hitsMax: UInt32 = 30

    let session: Session
    let address: SearchAddress
    let found: SearchResponse
    let queues: [Queue]
    /// The cases into which hits are merged, and which the user may open.
    let targets: Set<CaseID>
    let isFirstPage: Bool

    private var t: Language { session.t }
    private var bulk: BulkBar { BulkBar(session: session, path: address.path) }

    var html: HTML {
        Frame.page(
            t,
            in: .search,
            title: address.words.isEmpty ? t("Search") : t("Search for “\(address.words)”"),
            reader: session.me,
            body: Navigation(session: session, destination: .search(address.words)).body(
                t("Search"),
                """
                <main class="page search"><h1 class="unseen">\(t("Search"))</h1>\(field)\
                <div class="filters">\(found.hits.isEmpty ? nil : bulk.selectAll)\(SearchAddress.Choice.allCases.map(menu))\(saving)<small class="push" role="status">\(count)</small></div>\
                <div class="results"><div>\(warnings)\(customers)<ol class="hits" id="hits">\(found.hits.map(row))</ol><div id="reach">\(end)</div></div>\
                <aside aria-label="\(t("Search tips"))">\(tips)</aside></div>\(found.hits.isEmpty ? nil : bulk.html)\
                <div class="stock"><button type="button" data-hit="1" data-key="J">\(t("Next case"))</button>\
                <button type="button" data-hit="-1" data-key="K">\(t("Previous case"))</button></div></main>
                """
            )
        )
    }

    private var field: HTML {
        let label = t("Search in everything")
        return """
            <form class="ask" action="/search" role="search" aria-label="\(label)">\(Icon.search.html())\
            <input type="search" name="q" maxlength="\(Self.wordsMax)" value="\(address.words)" aria-label="\(label)" placeholder="\(label)" data-key="/">\
            \(address.chosen.map { Frame.hidden($0.name, $0.value) })</form>
            """
    }

    // MARK: Filters

    private var saving: HTML? {
        guard !address.words.isEmpty || !address.chosen.isEmpty else { return nil }
        // No view holds cases from the Trash.
        guard address.choices[.status] != CaseStatus.deleted.label else { return nil }
        let path = ViewForm.path(saving: address.asSaved)
        return #"<a class="link" href="\#(path)" data-command>\#(t("Save as view"))</a>"#
    }

    private func menu(_ choice: SearchAddress.Choice) -> HTML {
        let (options, chosen) = (options(for: choice), address.choices[choice] ?? "")
        guard options.count > 2 || choice != .queue || !chosen.isEmpty else { return .nothing }
        let links = options.map { value, label -> HTML in
            let mark: HTML? = value == chosen ? #" aria-current="true""# : nil
            return
                #"<a class="button" href="\#(address.choosing(choice, value).path)"\#(mark)>\#(label)</a>"#
        }
        let label = options.first { $0.value == chosen }?.label ?? chosen
        return
            #"<div class="\#(chosen.isEmpty ? "" : "on")">\#(Menu(label: label, items: links))</div>"#
    }

    /// A menu's options. The first one filters nothing.
    private func options(for choice: SearchAddress.Choice) -> [Field.Option] {
        switch choice {
        case .status:
            [("", t("Any status"))]
                + CaseStatus.allCases.filter { $0 != .deleted }.map { ($0.label, t.word(for: $0)) }
                + (session.me.role == .supervisor ? [(CaseStatus.deleted.label, t("Trash"))] : [])
        case .channel:
            [("", t("Any channel"))] + CaseChannel.allCases.map { ($0.label, t.word(for: $0)) }
        case .queue: [("", t("Any queue"))] + queues.map { ($0.name, $0.title) }
        case .assignee: [("", t("Any assignee")), ("me", t("Assigned to me"))]
        case .days:
            [("", t("Any time"))]
                + SearchAddress.periods.map {
                    ("\($0)", t("Last \($0) day", "Last \($0) days", count: $0))
                }
        }
    }

    // MARK: Results

    /// The number of cases, if this page has them all. The cluster does not count the others.
    private var count: String {
        guard isFirstPage, found.nextPageToken.isEmpty else { return t("Newest first") }
        let count = found.hits.count
        return count == 0
            ? "" : t("\(count) case, newest first", "\(count) cases, newest first", count: count)
    }

    private var customers: HTML {
        guard !found.customers.isEmpty else { return .nothing }
        let rows = found.customers.map { customer -> HTML in
            let details = ([customer.company] + customer.emails + customer.phones)
                .filter { !$0.isEmpty }.joined(separator: " · ")
            return """
                <li><a href="\(ProfilePage.path(customer.id))">\(Icon.person.html())<b class="cut">\(t.name(of: customer))</b>\
                <span class="tag">\(t("Customer"))</span><p class="cut">\(details)</p></a></li>
                """
        }
        return #"<ul class="hits" id="customers" aria-label="\#(t("Customers"))">\#(rows)</ul>"#
    }

    private func row(_ hit: SearchHit) -> HTML {
        let record = hit.case
        let passages = hit.passages.map { passage -> HTML in
            let note: HTML? =
                passage.isNote ? #"<span class="tag note">\#(t("Internal note"))</span> "# : nil
            let author: HTML? = passage.author.isEmpty ? nil : "\(passage.author): "
            return "<p>\(note)\(author)\(Self.marked(passage.parts))</p>"
        }
        let customer: HTML? =
            passages.isEmpty || record.isUnverified
            ? "<p>\(t.customer(of: record)) \(record.unverifiedMark(t))</p>" : nil
        let status =
            record.isMerged ? t("Merged", context: "status") : t.word(for: record.status)
        let created = t.markup("created \(Frame.time(record.createdAtMs, .short))")
        return """
            <li>\(BulkBar.checkbox(record, t))<a href="\(path(to: hit))">\(Icon.of(record.channel).html(t.word(for: record.channel)))\
            <b class="cut">\(Self.marked(hit.title))</b><small translate="no">\(record.number)</small><span class="tag">\(status)</span>\
            <small class="when">\(created)</small>\(passages)\(customer)</a></li>
            """
    }

    /// The address that opens a case at its first passage. A merged case opens within the
    /// conversation that goes on.
    private func path(to hit: SearchHit) -> String {
        let target = hit.case.mergedInto.flatMap { targets.contains($0) ? $0 : nil }
        let path = "\(DeskView.mine.path)/\(target ?? hit.case.id)"
        guard let entry = hit.passages.map(\.entry).first(where: { $0 > 0 }) else { return path }
        let isEarlier = entry + Desk.entriesShown <= hit.case.entryCount
        let anchor = ConversationLog.anchor(entry, ofMerged: target == nil ? nil : hit.case.id)
        return "\(path)\(isEarlier ? "?all" : "")#\(anchor)"
    }

    private static func marked(_ runs: [TextRun]) -> [HTML] {
        runs.map { $0.isMatch ? "<mark>\($0.text)</mark>" : "\($0.text)" }
    }

    /// Says why cases may be missing.
    private var warnings: [HTML] {
        var lines = found.unknownFilters.map { filter -> HTML in
            "\(t("“\(filter)” has an unknown value, so it was searched as words."))"
        }
        if !found.suggestedFilters.isEmpty {
            let filters = found.suggestedFilters.joined(separator: ", ")
            lines.append("\(t("You can type: \(filters)"))")
        }
        lines += found.unsupported.map { part -> HTML in
            part.hasSuffix("*")
                ? "\(t("“\(part)” is too short. The beginning of a word needs four letters."))"
                : "\(t("“\(part)” is not supported, so it was searched as words."))"
        }
        if found.incomplete {
            let since = Frame.time(found.indexedSinceMs, .short)
            lines.append(
                found.indexedSinceMs > 0
                    ? t.markup(
                        "Results may be incomplete: the search index is being rebuilt, and reaches back to \(since)."
                    )
                    : "\(t("Results may be incomplete: the search index is catching up."))"
            )
        }
        return lines.map { #"<p class="warning">\#(Icon.warning.html())<span>\#($0)</span></p>"# }
    }

    /// Says how far the search has come, and offers the ways to go on.
    private var end: [HTML] {
        var parts: [HTML] = []
        let (hasMore, isShort) = (!found.nextPageToken.isEmpty, found.hits.count < Self.hitsMax)
        if found.hits.isEmpty, !address.words.isEmpty || !address.choices.isEmpty {
            parts.append("<p>\(hasMore ? t("Nothing found so far.") : t("No cases found."))</p>")
        }
        if hasMore, isShort {
            let since = Frame.time(found.searchedSinceMs, .short)
            parts.append(#"<p class="soft">\#(t.markup("Searched back to \(since)."))</p>"#)
        }
        if hasMore {
            parts.append(
                #"<p><a class="button" href="\#(address.path)&amp;from=\#(found.nextPageToken)" data-command>\#(t("Next page"))</a></p>"#
            )
        }
        return parts
    }

    private var tips: HTML {
        let tips = [
            (t("\"orange lamp\""), t("these words together")),
            (t("-lamp"), t("without this word")),
            (t("from:ann"), t("the customer")),
            (t("tag:outage"), t("a tag")),
            (t("queue:billing"), t("a queue")),
            (t("status:open"), t("a status")),
            (t("after:2026-03-31"), t("created later")),
            (t("before:2026-03-31"), t("created earlier")),
        ]
        let rows = tips.map { example, meaning -> HTML in "<dt>\(example)</dt><dd>\(meaning)</dd>" }
        return "<section><h2>\(t("Search tips"))</h2><dl>\(rows)</dl></section>"
    }
}
