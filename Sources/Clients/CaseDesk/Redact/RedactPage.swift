import CaseClient
import Translations
import WebPages

/// Lists a case's messages and attachments, so that a supervisor can remove one for good.
///
/// It is a page of its own, because a live update must not move the choice under the pointer.
struct RedactPage: Component {
    private static let excerptCharactersMax = 300

    let session: Session
    let record: Case
    let history: ListEntriesResponse
    /// The query, or the form that was refused. Its `item` is "ENTRY.ATTACHMENT".
    let form: Form
    let key: String

    private var t: Language { session.t }
    private var view: DeskView { DeskView(form["view"]) ?? .mine }

    static func path(_ id: CaseID, _ view: DeskView, after entry: UInt64 = 0) -> String {
        let list = view == .mine ? [] : ["view=\(DeskView.encoded(view.address))"]
        let query = list + (entry == 0 ? [] : ["after=\(entry)"])
        return "/redact/\(id)" + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
    }

    var html: HTML {
        let title = t("Redact a message")
        let hint = t(
            "The original email goes too, and so does a title that came from the message. To remove quotes of it too, use Redact words. Emails that have been sent can't be recalled."
        )
        let choices: HTML = "\(history.entries.flatMap(choices))"
        let fields: HTML = """
            \(Frame.hidden("view", view.address))\(Frame.hidden("after", form["after"]))\
            \(form.field("item", t("Message or attachment"), .group(choices), hint: hint))\(otherPages)\
            \(form.field("sure", t("Remove it permanently. This can't be undone."), .checkbox, isRequired: true))
            """
        let main: HTML = """
            <main class="page narrow redacting"><header><h1>\(title)</h1>\
            <a class="button" href="/desk/\(view.address)/\(record.id)">\(Icon.back.html())\(t("Back to the case"))</a></header>
            \(form.html(action: "/redact/\(record.id)", key: key, submit: t("Redact"), fields))</main>
            """
        return Frame.page(
            t,
            in: .redact,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .none).body(title, main)
        )
    }

    /// Links to the rest of a long history, and to the cases whose messages the conversation shows.
    private var otherPages: [HTML] {
        let merged = record.sourceLinks.map {
            (Self.path($0.id, view), t("Messages of case \($0.number.label)"))
        }
        let later = history.entries.suffix(history.nextPageToken.isEmpty ? 0 : 1).map {
            (Self.path(record.id, view, after: $0.number), t("Later messages"))
        }
        return (later + merged).map { #"<a class="link" href="\#($0)">\#($1)</a>"# }
    }

    private func choices(_ entry: Entry) -> [HTML] {
        guard
            [.created, .reply, .note, .interaction, .draft, .scheduledReply].contains(entry.kind),
            !entry.isRedacted, !entry.text.isEmpty || !entry.attachments.isEmpty
        else { return [] }
        let log = ConversationLog(
            t: t,
            record: record,
            customer: t.customer(of: record),
            name: { $0 },
            queues: []
        )
        let remark: HTML? = entry.internal ? "<small>\(t("Only staff see it."))</small>" : nil
        let excerpt =
            String(entry.shownText.prefix(Self.excerptCharactersMax))
            + (entry.shownText.dropFirst(Self.excerptCharactersMax).isEmpty ? "" : "…")
        let message: HTML = """
            <label>\(radio(entry, 0))<span><span class="row"><b>\(log.author(entry))</b>\(Frame.time(entry.createdAtMs))\(remark)</span>\
            <span translate="no">\(excerpt)</span></span></label>
            """
        let files = zip(1..., entry.attachments).filter { !$1.isRedacted }.map {
            position,
            file -> HTML in
            #"<label class="file">\#(radio(entry, position))\#(Icon.clip.html())<span translate="no">\#(file.fileName)</span></label>"#
        }
        return [message] + files
    }

    private func radio(_ entry: Entry, _ attachment: Int) -> HTML {
        let value = "\(entry.number).\(attachment)"
        return
            #"<input type="radio" name="item" value="\#(value)"\#(form["item"] == value ? " checked" : "")>"#
    }
}
