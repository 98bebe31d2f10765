import CaseClient
import Translations
import WebPages

/// Lets a supervisor select or type words, see their places in a case, and remove them for good.
///
/// Both steps post, so that the words reach no address bar, browser history or proxy's log.
struct RedactWordsPage: Component {
    let session: Session
    let record: Case
    /// The entries from which words can be selected.
    let entries: [Entry]
    /// Its `words` has one phrase a line.
    let form: Form
    /// The places of the form's words. Nil until they have been found.
    let found: RedactionPreview?
    let key: String

    private var t: Language { session.t }
    private var view: DeskView { DeskView(form["view"]) ?? .mine }
    private var action: String { "/redact/\(record.id)/words" }

    static func path(_ id: CaseID, _ view: DeskView) -> String {
        "/redact/\(id)/words" + (view == .mine ? "" : "?view=\(DeskView.encoded(view.address))")
    }

    var html: HTML {
        let title = t("Redact words")
        let content: HTML = found.map(confirmation) ?? choice
        let main: HTML = """
            <main class="page narrow redacting"><header><h1>\(title)</h1>\
            <a class="button" href="/desk/\(view.address)/\(record.id)">\(Icon.back.html())\(t("Back to the case"))</a></header>
            \(content)</main>
            """
        return Frame.page(
            t,
            in: .redact,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .none).body(title, main)
        )
    }

    private var choice: HTML {
        let words = form.field(
            "words",
            t("Words to remove"),
            .paragraphs,
            hint: t("Select them below, or type them: one word or phrase on each line."),
            isRequired: true,
            attributes: #"autocomplete="off" spellcheck="false""#
        )
        let fields: HTML = "\(Frame.hidden("view", view.address))\(words)"
        let texts = entries.filter { !$0.text.isEmpty && !$0.isRedacted }.map { entry -> HTML in
            #"<p dir="auto">\#(MessageBody.blocks(of: entry.shownText))</p>"#
        }
        // A plain form leaves no draft of the words in the browser's storage.
        let find = t("Find in this case")
        return """
            \(form.html(action: action, key: key, submit: find, attributes: "data-plain", fields))\
            <section class="passages" id="selectable" translate="no"><p dir="auto"><b>\(record.title)</b></p>\(texts)</section>
            """
    }

    private func confirmation(_ found: RedactionPreview) -> HTML {
        let (places, originals) = (Int(found.matches), Int(found.originals))
        let count = t("Found in \(places) place", "Found in \(places) places", count: places)
        let excerpts = found.excerpts.map { excerpt -> HTML in
            let runs = excerpt.text.map { run -> HTML in
                run.isMatch ? "<mark>\(run.text)</mark>" : "\(run.text)"
            }
            return #"<p dir="auto">\#(runs)</p>"#
        }
        let rest = places - excerpts.count
        let deleted = t(
            "\(originals) original message holds the words, and will be deleted.",
            "\(originals) original messages hold the words, and will be deleted.",
            count: originals
        )
        let more: HTML? =
            rest > 0 ? "<p>\(t("\(rest) more place", "\(rest) more places", count: rest))</p>" : nil
        let warning: HTML? = originals > 0 ? "<p>\(deleted)</p>" : nil
        let sure = form.field(
            "sure",
            t("Remove the words permanently. This can't be undone."),
            .checkbox,
            hint: t("Emails that have been sent can't be recalled."),
            isRequired: true
        )
        let fields: HTML = """
            \(Frame.hidden("view", view.address))\(Frame.hidden("words", form["words"]))\
            \(Frame.hidden("step", "confirm"))<h2>\(count)</h2>\
            <section class="passages" translate="no">\(excerpts)</section>\(more)\(warning)\(sure)\
            <a class="link" href="\(Self.path(record.id, view))">\(t("Choose other words"))</a>
            """
        return form.html(action: action, key: key, submit: t("Redact"), fields)
    }
}
