import CaseClient
import CaseLabels
import Foundation
import Translations

/// The side panel with a case's customer and properties. Users with permission edit each value in
/// place.
struct CaseFacts {
    let session: Session
    let content: Desk.Content
    let opened: Desk.Opened
    let client: CaseClient
    let actionForms: ActionForms

    private var t: Language { session.t }
    private var record: Case { opened.record }

    var html: HTML {
        let name = t.customer(of: record)
        let requester = record.requester
        let ways = [(Icon.mail, requester.address), (.call, requester.phone)].filter {
            !$0.1.isEmpty && $0.1 != name
        }
        let lines = ways.map { way -> HTML in
            #"<li>\#(way.0.html())<span class="cut">\#(way.1)</span></li>"#
        }
        var facts: [(String, HTML)] = [
            (t("Channel"), "\(t.word(for: record.channel))"),
            (t("Priority"), priority), (t("Queue"), queue), (t("Tags"), tags),
        ]
        if let survey = record.survey {
            facts.append((t("Rating"), "\(survey.rating) / 5 \(survey.text)"))
        }
        facts += record.fields.map { ($0.name, "\($0.value)") }
        return """
            <div id="customer"><section><div class="who">\(Frame.face(name, isOurs: false, isLarge: true))<b>\(name)</b></div>
            <ul class="ways">\(lines)</ul>\(customer)</section>
            <dl>\(facts.map { "<dt>\($0.0)</dt><dd>\($0.1)</dd>" as HTML })</dl>\(others)
            <small>\(t("Case")) \(record.id)</small></div>
            """
    }

    /// Renders a value that opens a small edit form, or plain text if the user may not change it.
    /// `part` distinguishes forms that post the same action.
    private func change(
        _ action: String,
        _ part: String,
        _ value: HTML,
        _ fields: HTML
    ) -> HTML {
        guard record.actions.contains(action) else { return value }
        return """
            <details class="move value" name="move"><summary title="\(t("Change"))">\(value)\(Icon.down.html())</summary>
            <form method="post" action="/cases/\(record.id)/\(action)?\(part)" data-live>\
            \(ActionForms.frame(record, content.view, client, hasVersion: false))\(fields)</form></details>
            """
    }

    private func field(_ name: String, _ title: String, _ value: String, _ type: String) -> HTML {
        #"<label>\#(title)<input name="\#(name)" type="\#(type)" value="\#(value)"></label>"#
    }

    private var save: HTML { #"<button class="primary">\#(t("Save"))</button>"# }

    /// The title above the conversation.
    var title: HTML {
        let value: HTML = #"<span class="cut" id="title">\#(record.title)</span>"#
        let input: HTML = """
            <label>\(t("Subject (the customer sees it)"))<input name="title" value="\(record.title)" required></label>\(save)
            """
        return change("update", "title", value, input)
    }

    private var priority: HTML {
        let cssClass =
            record.priority == .urgent ? "late" : record.priority == .high ? "soon" : ""
        let value: HTML =
            #"<span class="\#(cssClass)">\#(t.word(for: record.priority))</span>"#
        let choices = [Priority.urgent, .high, .normal, .low].map { priority -> HTML in
            let mark: HTML = priority == record.priority ? #" aria-current="true""# : .nothing
            return """
                <button name="priority" value="\(priority.label)"\(mark)>\(t.word(for: priority))</button>
                """
        }
        return change("update", "priority", value, #"<div class="choices">\#(choices)</div>"#)
    }

    /// The queue field. Choosing another queue transfers the case.
    private var queue: HTML {
        let title = content.allQueues.first { $0.name == record.queue }?.title ?? record.queue
        guard let fields = actionForms.fields(of: "transfer-to-queue") else { return "\(title)" }
        return change("transfer-to-queue", "queue", "\(title)", fields)
    }

    private var tags: HTML {
        let mayRemove = record.actions.contains("remove-tag")
        let tags = record.tags.map { tag -> HTML in
            guard mayRemove else { return #"<span class="tag">\#(tag)</span>"# }
            return """
                <form class="tag" method="post" action="/cases/\(record.id)/remove-tag" data-live>\
                \(ActionForms.frame(record, content.view, client, hasVersion: false))\(Frame.hidden("text", tag))\(tag)\
                <button class="bare" aria-label="\(t("Remove")) \(tag)" title="\(t("Remove"))">\(Icon.close.html())</button></form>
                """
        }
        guard record.actions.contains("add-tag") else { return "\(tags)" }
        let input: HTML = """
            <label>\(t("New tag"))<input name="text" maxlength="80" required></label>\(save)
            """
        let add: HTML = #"<span class="unseen">\#(t("New tag"))</span>\#(Icon.plus.html())"#
        return "\(tags)\(change("add-tag", "new", add, input))"
    }

    private var customer: HTML {
        guard record.actions.contains("update") else { return .nothing }
        let requester = record.requester
        return change(
            "update",
            "customer",
            "\(t("Change the customer"))",
            """
            \(field("name", t("Name"), requester.name, "text"))\(field("address", t("Mail address"), requester.address, "email"))
            \(field("phone", t("Phone"), requester.phone, "tel"))\(field("title", t("Subject (the customer sees it)"), record.title, "text"))
            <small>\(t("A customer with a new address sees only what is written from now on."))</small>\(save)
            """
        )
    }

    private var others: HTML {
        guard !opened.others.isEmpty else { return .nothing }
        let rows = opened.others.map { other -> HTML in
            let link: HTML =
                other.isOutline
                ? #" title="\#(t("Another team has it"))""#
                : #" href="/desk/\#(content.view.address)/\#(other.id)""#
            let icon =
                other.isOutline
                ? Icon.people.html(t("Another team has it"))
                : Icon.of(other.status).html(t.word(for: other.status))
            return """
                <li><a\(link)>\(icon)<b class="cut">\(other.title)</b>\(Frame.time(other.shownAt, .short))</a></li>
                """
        }
        let view = DeskView.customer(record.requester.principal.rawValue)
        let all: HTML =
            opened.hasMoreOthers
            ? #"<a class="link" href="/desk/\#(view.address)">\#(t("All cases of this customer"))</a>"#
            : .nothing
        return
            #"<div class="others"><h2>\#(t("Other cases"))</h2><ul>\#(rows)</ul>\#(all)</div>"#
    }
}
