import CaseClient
import Translations

/// Shows all recipients of a reply, above the send button.
struct Recipients {
    let t: Language
    let record: Case
    let view: DeskView
    let client: CaseClient
    /// The submitted values, if the form is shown again after an error. They preserve the agent's
    /// changes to the recipients.
    var typed: FormValues?

    /// The name prefixes of the form fields that remove or add a Cc recipient. They are followed by
    /// the recipient's address rather than a list position, so a saved draft stays correct if the
    /// Cc list grows.
    static let without = "without-"
    static let copy = "cc-"
    /// The name prefix of the hidden fields that list the case's Cc recipients as they were shown.
    /// The field `shown` itself says that the form has this list.
    static let shown = "shown"

    /// Renders the customer and the Cc recipients. The agent can click a Cc recipient to include or
    /// exclude them. Each checkbox starts unchecked and reverses that recipient's default, so a
    /// saved draft holds only the agent's changes.
    func html(id: HTML) -> HTML {
        guard !record.answersTo.isEmpty else {
            return
                #"<div class="people as-reply soon"\#(id)><span>\#(t("No mail goes to this customer: they read answers on their page."))</span></div>"#
        }
        func name(_ prefix: String, _ address: String, isNew: Bool = false) -> HTML {
            let name = prefix + address
            let isChecked = isNew || typed?.given(name) != nil
            return #"name="\#(name)"\#(isChecked ? " checked" as HTML : .nothing)"#
        }
        let copies = record.copies.map { address -> HTML in
            let field = "\(Self.shown)-\(address)"
            // A recipient who arrived while the agent wrote is left out until the agent adds them.
            let isNew = typed?.given(Self.shown) != nil && typed?.given(field) == nil
            return """
                <label class="in" title="\(t("Leave out"))"><input type="checkbox" \(name(Self.without, address, isNew: isNew)) value="\(address)"
                aria-label="\(t("Leave out")) \(address)"><span class="cut">\(address)</span>\(Frame.hidden(field, address))</label>
                """
        }
        let offer: HTML =
            otherWriter.map {
                """
                <label class="out" title="\(t("Also to"))"><input type="checkbox" \(name(Self.copy, $0)) value="\($0)"
                aria-label="\(t("Also to")) \($0)"><span class="cut">\($0)</span></label>
                """
            } ?? .nothing
        return """
            <div class="people as-reply"\(id)><span class="cut">\(t("to")) \(record.answersTo)</span>\(copies)\(offer)\
            \(Frame.hidden(Self.shown, "yes"))</div>
            """
    }

    /// The address of the last message's sender, if it is not already a recipient of replies.
    private var otherWriter: String? {
        guard let last = record.lastMessage, last.customers, last.from.contains("@"),
            !last.from.hasPrefix("mailto:"), last.from != record.answersTo,
            !record.copies.contains(last.from)
        else { return nil }
        return last.from
    }

    /// The notice shown when no reply can reach the customer. It offers to call them or to add an
    /// address.
    var missing: HTML {
        guard record.noWay else { return #"<div id="unreached" hidden></div>"# }
        let call: HTML =
            record.requester.phone.isEmpty
            ? .nothing
            : """
            <a class="button" href="tel:\(record.requester.phone)">\(Icon.call.html())\(t("Call back")) \(record.requester.phone)</a>
            """
        return """
            <div id="unreached"><div class="unreached" id="people"><b>\(t("No answer would reach them: no mail address is known."))</b>\(call)
            <form class="row" method="post" action="/cases/\(record.id)/add-address" data-live>
            \(ActionForms.frame(record, view, client))<input name="address" type="email" required aria-label="\(t("Mail address"))"
            placeholder="\(t("Mail address"))"><button>\(t("Add an address"))</button></form></div></div>
            """
    }
}

extension CaseOperation {
    /// Returns this operation with the Cc recipients that the form showed, and no others.
    func inCopy(_ form: FormValues) -> CaseOperation {
        let (added, removed) = (form.all(Recipients.copy), form.all(Recipients.without))
        guard form.given(Recipients.shown) != nil else {
            return inCopy(to: added, without: removed)
        }
        let kept = form.all("\(Recipients.shown)-").filter { !removed.contains($0) }
        return inCopy(to: added + kept, without: removed).withoutOtherCopies()
    }
}
