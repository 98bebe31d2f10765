import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The side panel with a case's customer and properties. Users with permission edit each value in
/// place.
struct PropertiesPanel: Component {
    let session: Session
    let opened: Desk.Opened
    let forms: ActionForms

    private var t: Language { session.t }
    private var record: Case { opened.record }
    private var content: Desk.Content { forms.content }

    var html: HTML {
        let panel = CustomerPanel(session: session, opened: opened, view: content.view)
        let first = [(t("Priority"), priority), (t("Queue"), queue), (t("Tags"), tags)]
        let facts: HTML =
            "\(first.map(Self.row))\(Self.sla(of: record, session))\(further.map(Self.row))"
        let copy = t("Copy the case number")
        return """
            <div id="customer"><section>\(panel.html)<div class="edits">\(CustomerControl(facts: self).html)</div></section>
            <section><h2>\(t("Case"))</h2><dl>\(facts)</dl></section>\(panel.others)
            <small class="row">\(t("Case \(record.number.description)"))<button type="button" class="icon bare with-script" data-copy="\(record.number)" data-copied="\(t("Copied"))"
            data-command aria-label="\(copy)" title="\(copy)">\(Icon.copy.html())</button></small></div>
            """
    }

    /// The name lets the morph tell the rows apart when one comes or goes.
    private static func row(_ fact: (String, HTML)) -> HTML {
        #"<dt data-name="\#(fact.0)">\#(fact.0)</dt><dd data-name="\#(fact.0)">\#(fact.1)</dd>"#
    }

    /// The row of the SLA targets. Its place is always there, because a chat's line can fill it.
    static func sla(of record: Case, _ session: Session) -> HTML {
        let t = session.t
        let deadlines = SLADeadline.all(of: record).map { deadline -> HTML in
            #"<span class="\#(deadline.cssClass(at: session.now))">\#(deadline.text(t, at: session.now))</span>"#
        }
        let content: HTML = deadlines.isEmpty ? .nothing : row((t("SLA"), "\(deadlines)"))
        return #"<div id="sla">\#(content)</div>"#
    }

    private var further: [(String, HTML)] {
        var facts: [(String, HTML)] = []
        if let wait = record.thirdPartyWait { facts.append((t("Waiting on"), "\(wait.party)")) }
        // The visitor's browser names the page, so it is no link.
        if record.visitor != nil, let page = record.channelInfo.first(where: { $0.name == "page" })
        {
            facts.append((t("Page"), "\(page.value)"))
        }
        if let survey = record.satisfactionRating {
            facts.append((t("CSAT"), "\(survey.rating) / 5 \(survey.text)"))
        }
        if !record.externalID.isEmpty {
            facts.append((t("External ID"), #"<span translate="no">\#(record.externalID)</span>"#))
        }
        return facts + customFields
    }

    /// Renders a value that opens a small form, or plain text if the user may not change it.
    /// `command` names the change in the palette.
    func editable(
        _ value: HTML,
        by action: String,
        command: String,
        key: String = "",
        _ form: CaseForm,
        _ fields: HTML
    ) -> HTML {
        guard record.allows(slug: action) else { return value }
        let shortcut: HTML? = key.isEmpty ? nil : #" data-key="\#(key)""#
        // The query keeps the drafts of forms that post the same action apart.
        let markup = form.html(
            action: "/cases/\(record.id)/\(action)?\(form.id)",
            "\(frame)\(fields)"
        )
        return """
            <details class="move value" name="move"\(form.isRefused ? " open" : "")><summary title="\(command)" \
            data-command="\(command)"\(shortcut)>\(value)\(Icon.down.html())</summary>\(markup)</details>
            """
    }

    private var frame: HTML {
        ActionForms.frame(record, content.view, forms.client, hasVersion: false)
    }

    func form(_ id: String, _ values: [String: String] = [:]) -> CaseForm {
        CaseForm("edit-\(id)", t, values: values, rejection: forms.rejection)
    }

    private func submit(_ label: String) -> HTML { #"<button class="primary">\#(label)</button>"# }

    /// The title above the conversation.
    var title: HTML {
        let form = form("title", ["title": record.title])
        let hint = t("The customer sees it.")
        let subject = form.field("title", t("Subject"), hint: hint, isRequired: true)
        return editable(
            #"<span class="cut" id="title">\#(record.title)</span>"#,
            by: "update",
            command: t("Change the subject"),
            form,
            "\(subject)\(submit(t("Save")))"
        )
    }

    private var priority: HTML {
        func word(_ priority: Priority?) -> HTML {
            let cssClass = priority == .urgent ? "late" : priority == .high ? "soon" : ""
            return #"<span class="\#(cssClass)">\#(t.word(for: priority))</span>"#
        }
        let choices = zip(1..., [Priority.urgent, .high, .normal, .low]).map {
            key,
            choice -> HTML in
            let mark: HTML? = choice == record.priority ? #" aria-current="true""# : nil
            return """
                <button name="priority" value="\(choice.label)" data-key="\(key)" data-command="\(t("Set priority to \(t.word(for: choice))"))"\(mark)>\
                \(word(choice))<kbd aria-hidden="true">\(key)</kbd></button>
                """
        }
        return editable(
            word(record.priority),
            by: "update",
            command: t("Change the priority"),
            form("priority"),
            #"<div class="choices">\#(choices)</div>"#
        )
    }

    /// Choosing another queue transfers the case.
    private var queue: HTML {
        let (title, queues) = (content.allQueues.title(of: record.queue), forms.queues)
        guard !queues.isEmpty else { return "\(title)" }
        let form = form("queue")
        return editable(
            "\(title)",
            by: "transfer-to-queue",
            command: t("Change the queue"),
            form,
            """
            \(form.field("queue", t("Transfer to"), .select(queues.map { ($0.name, $0.title) })))\
            \(form.field("reason", t("Reason (optional)")))\(submit(t("Transfer")))
            """
        )
    }

    private var tags: HTML {
        let mayRemove = record.allows(.removeTag)
        let tags = record.tags.map { tag -> HTML in
            guard mayRemove else { return #"<span class="tag">\#(tag)</span>"# }
            let remove = t("Remove the tag \(tag)")
            return """
                <form class="tag" method="post" action="/cases/\(record.id)/remove-tag" data-live>\(frame)\(Frame.hidden("text", tag))\(tag)\
                <button class="bare" data-command aria-label="\(remove)" title="\(remove)">\(Icon.close.html())</button></form>
                """
        }
        guard record.allows(.addTag) else { return "\(tags)" }
        let form = form("tags")
        let add = editable(
            #"<span class="unseen">\#(t("Add a tag"))</span>\#(Icon.plus.html())"#,
            by: "add-tag",
            command: t("Add a tag"),
            key: "L",
            form,
            """
            \(form.field("text", t("Tag"), isRequired: true, attributes: #"maxlength="80""#))\(submit(t("Add")))
            """
        )
        return "\(tags)\(add)"
    }
}
