import CaseClient
import Translations
import WebPages

/// The progress and the result of a bulk action. Its form holds the cases that can be tried again.
struct BulkResult: Component {
    let t: Language
    let bulk: BulkForm
    /// Nil before the action runs: the script then fills the frame.
    var failures: [BulkFailure]?
    /// The cases that failed, as far as they could be read.
    var records: [CaseID: Case] = [:]

    static func name(of record: Case?, _ t: Language) -> HTML {
        let title = record?.title ?? t("A case that you can't open")
        return
            #"<b class="cut">\#(title)</b><small class="cut">\#(record.map(t.customer) ?? "")</small>"#
    }

    var html: HTML {
        let (total, failed) = (bulk.targets.count, failures ?? [])
        let done = failures == nil ? 0 : total - failed.count
        let waiting = failures == nil ? bulk.targets.map(BulkForm.hidden) : []
        let mayRetry = failed.contains { $0.retry != nil }
        func count(_ done: String) -> String { t("\(done) of \(total) done") }
        return """
            <form class="form" id="bulk-result" method="post" action="\(bulk.path)" data-plain>\(bulk.frame)\(bulk.values)\
            \(Frame.hidden("step", "run"))<div id="bulk-waiting" hidden>\(waiting)</div>\
            <div class="meter"><b role="status" data-words="\(count("{}"))">\(count("\(done)"))</b>\
            <progress max="\(total)" value="\(done)" aria-labelledby="bulk-title"></progress>\
            <p id="bulk-paused" hidden>\(t("Stopped before all cases were done. Continue to finish; nothing is done twice."))</p>\
            <footer><button type="button" data-stop hidden>\(t("Stop"))</button>\
            <button class="primary" data-continue hidden>\(t("Continue"))</button>\
            <a class="button" href="\(bulk.back)" data-close>\(t("Back to the list"))</a></footer></div>\
            <section id="bulk-failed"\(failed.isEmpty ? " hidden" : "")><h2>\(t("Not done"))</h2><ul class="listed">\(failed.map(row))</ul>\
            <p><button data-retry\(mayRetry ? "" : " hidden")>\(t("Try again"))</button></p></section></form>
            """
    }

    private func row(_ failure: BulkFailure) -> HTML {
        let id = failure.target.id
        let view = bulk.back.hasPrefix("/desk/") ? bulk.back : DeskView.mine.path
        let link: HTML? = records[id].map { _ in
            #"<a class="button" href="\#(view)/\#(id)" target="_blank">\#(t("Open", context: "verb"))</a>"#
        }
        return """
            <li data-case="\(id)">\(failure.retry.map(BulkForm.hidden))\(Self.name(of: records[id], t))\
            <p>\(words(for: failure.error))</p>\(link)</li>
            """
    }

    private func words(for error: CaseClientError) -> String {
        if error.outcomeUnknown {
            return t("The server did not confirm this one. Try again; nothing is done twice.")
        }
        return switch error.kind {
        case .staleVersion: t("A message came after you selected it. Read it first.")
        case .keyReused: t("This case was already handled with other details. Check it.")
        case .missing where bulk.steps.status == .resolved:
            t("The customer needs a reply before the case can be resolved.")
        // An error without a kind did not come from a node.
        case nil: t.words(for: .cancelled)
        default: t.refusal(error)
        }
    }
}
