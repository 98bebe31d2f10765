import CaseClient
import Translations
import WebPages

/// The pages "New email" and "New case". Each has its own address, and so its own draft: a note never
/// becomes an email.
struct NewCasePage: Component {
    let session: Session
    let new: NewCaseForm
    let queues: [Queue]
    let replies: [SavedReply]
    /// The idempotency key.
    let key: String

    private var t: Language { session.t }
    private var form: Form { new.form }

    var html: HTML {
        let notice = form.errors[""].map { #"<div id="notice" role="alert">\#($0)</div>"# as HTML }
        let title = new.isEmail ? t("New email") : t("New case")
        return Frame.page(
            t,
            in: .composer,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .new).body(
                title,
                #"<main class="page narrow"><header><h1>\#(title)</h1></header>\#(notice)\#(editor)</main>"#
            )
        )
    }

    private var editor: HTML {
        func tab(_ address: String, _ label: String, isChosen: Bool) -> HTML {
            #"<a class="kind" href="\#(address)"\#(isChosen ? " aria-current=page" : "")>\#(label)</a>"#
        }
        let tools = EditingTools(t: t, replies: replies, agent: session.me.title)
        let prompt = new.isEmail ? t("Write to the customer") : t("Write an internal note")
        let text = form.field(
            "text",
            t("Message"),
            .richText(EditingTools.editor),
            attributes: #"placeholder="\#(prompt)""#
        )
        let delay = SendDelay(t: t, sent: t("Email sent"), refused: t("Email not sent"))
        let submit = new.isEmail ? t("Send") : t("Create case")
        return """
            <form class="editor start\(new.isEmail ? "" : " is-note")" method="post" action="\(new.isEmail ? "/new/email" : "/new")" \
            novalidate data-live>\(Frame.hidden("key", key))
            <header>\(tab("/new/email", t("Email"), isChosen: new.isEmail))\(tab("/new", t("Internal note"), isChosen: !new.isEmail))\
            <small class="as-note">\(t("The customer sees only the subject"))</small></header>
            <div class="heads">\(fields)\(new.customFields.map(\.html))</div>\(text)\(tools.panels)
            <footer><span id="ways"><button class="primary" title="\(submit) (Ctrl Enter)">\(submit)</button>\
            <button type="reset" class="bare">\(t("Discard"))</button>\(new.isEmail ? delay.html : nil)</span>\(tools.buttons)</footer></form>
            """
    }

    private var fields: HTML {
        let focus: HTML = form.isValid ? " autofocus" : .nothing
        let (name, address) = (Completion.name.attributes, Completion.address.attributes)
        let other: HTML = #"autocomplete="off""#
        // The first queue is the usual choice: one of the user's own, which customers write to.
        func rank(_ queue: Queue) -> Int {
            (session.hasView(ofTeam: queue.team) ? 0 : 2) + (queue.hasEmail ? 0 : 1)
        }
        let sorted = queues.sorted { rank($0) < rank($1) }
        let queue = form.field("queue", t("Queue"), .select(sorted.map { ($0.name, $0.title) }))
        let subject = form.field("title", t("Subject"), isRequired: new.isEmail, attributes: other)
        guard new.isEmail else {
            return """
                \(form.field("name", t("Name"), attributes: "\(name)\(focus)"))\(form.field("phone", t("Phone"), .line("tel"), attributes: Completion.phone.attributes))\
                \(form.field("address", t("Email"), .line("email"), attributes: address))\(queue)\(subject)
                """
        }
        return """
            \(form.field("address", t("To", context: "email"), .line("email"), isRequired: true, attributes: "\(address)\(focus)"))\
            \(form.field("name", t("Name"), attributes: name))\(CcFields.html(form))\(queue)\(subject)
            """
    }
}
