import CaseClient
import Foundation

/// The side panel with a case's customer and properties. Users with permission edit each value in
/// place.
struct CaseFacts {
    let session: Session
    let content: Desk.Content
    let opened: Desk.Opened
    let client: CaseClient
    let actionForms: ActionForms

    private var phrases: Phrases { session.phrases }
    private var record: Case { opened.record }

    var html: HTML {
        let name = phrases.customer(of: record)
        let requester = record.requester
        let ways = [(Icon.mail, requester.address), (.call, requester.phone)].filter {
            !$0.1.isEmpty && $0.1 != name
        }
        let lines = ways.map { way -> HTML in
            #"<li>\#(way.0.html())<span class="cut">\#(way.1)</span></li>"#
        }
        var facts: [(String, HTML)] = [
            (phrases.channel, "\(phrases.word(for: record.channel))"),
            (phrases.priority, priority), (phrases.queue, queue), (phrases.tags, tags),
        ]
        if let survey = record.survey {
            facts.append((phrases.rating, "\(survey.rating) / 5 \(survey.text)"))
        }
        facts += record.fields.map { ($0.name, "\($0.value)") }
        return """
            <div id="customer"><section><div class="who">\(Frame.face(name, isOurs: false, isLarge: true))<b>\(name)</b></div>
            <ul class="ways">\(lines)</ul>\(customer)</section>
            <dl>\(facts.map { "<dt>\($0.0)</dt><dd>\($0.1)</dd>" as HTML })</dl>\(others)
            <small>\(phrases.number) \(record.id)</small></div>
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
            <details class="move value" name="move"><summary title="\(phrases.change)">\(value)\(Icon.down.html())</summary>
            <form method="post" action="/cases/\(record.id)/\(action)?\(part)" data-live>\
            \(ActionForms.frame(record, content.view, client, hasVersion: false))\(fields)</form></details>
            """
    }

    private func field(_ name: String, _ title: String, _ value: String, _ type: String) -> HTML {
        #"<label>\#(title)<input name="\#(name)" type="\#(type)" value="\#(value)"></label>"#
    }

    private var save: HTML { #"<button class="primary">\#(phrases.save)</button>"# }

    /// The title above the conversation.
    var title: HTML {
        let value: HTML = #"<span class="cut" id="title">\#(record.title)</span>"#
        let input: HTML = """
            <label>\(phrases.publicSubject)<input name="title" value="\(record.title)" required></label>\(save)
            """
        return change("update", "title", value, input)
    }

    private var priority: HTML {
        let cssClass =
            record.priority == .urgent ? "late" : record.priority == .high ? "soon" : ""
        let value: HTML =
            #"<span class="\#(cssClass)">\#(phrases.word(for: record.priority))</span>"#
        let choices = [Priority.urgent, .high, .normal, .low].map { priority -> HTML in
            let mark: HTML = priority == record.priority ? #" aria-current="true""# : .nothing
            return """
                <button name="priority" value="\(priority.label)"\(mark)>\(phrases.word(for: priority))</button>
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
                <button class="bare" aria-label="\(phrases.remove) \(tag)" title="\(phrases.remove)">\(Icon.close.html())</button></form>
                """
        }
        guard record.actions.contains("add-tag") else { return "\(tags)" }
        let input: HTML = """
            <label>\(phrases.newTag)<input name="text" maxlength="80" required></label>\(save)
            """
        let add: HTML = #"<span class="unseen">\#(phrases.newTag)</span>\#(Icon.plus.html())"#
        return "\(tags)\(change("add-tag", "new", add, input))"
    }

    private var customer: HTML {
        guard record.actions.contains("update") else { return .nothing }
        let requester = record.requester
        return change(
            "update",
            "customer",
            "\(phrases.changeCustomer)",
            """
            \(field("name", phrases.name, requester.name, "text"))\(field("address", phrases.address, requester.address, "email"))
            \(field("phone", phrases.phone, requester.phone, "tel"))\(field("title", phrases.publicSubject, record.title, "text"))
            <small>\(phrases("A customer with a new address sees only what is written from now on.", "En kund med ny adress ser bara det som skrivs från och med nu."))</small>\(save)
            """
        )
    }

    private var others: HTML {
        guard !opened.others.isEmpty else { return .nothing }
        let rows = opened.others.map { other -> HTML in
            let link: HTML =
                other.isOutline
                ? #" title="\#(phrases.otherTeams)""#
                : #" href="/desk/\#(content.view.address)/\#(other.id)""#
            let icon =
                other.isOutline
                ? Icon.people.html(phrases.otherTeams)
                : Icon.of(other.status).html(phrases.word(for: other.status))
            return """
                <li><a\(link)>\(icon)<b class="cut">\(other.title)</b>\(Frame.time(other.shownAt, .short))</a></li>
                """
        }
        let view = DeskView.customer(record.requester.principal.rawValue)
        let all: HTML =
            opened.hasMoreOthers
            ? #"<a class="link" href="/desk/\#(view.address)">\#(phrases.allOfTheirs)</a>"#
            : .nothing
        return
            #"<div class="others"><h2>\#(phrases.otherCases)</h2><ul>\#(rows)</ul>\#(all)</div>"#
    }
}
