import CaseClient
import Translations
import WebPages

/// Shows the recipients that a reply has by itself, as chips above the text.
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
    /// The most addresses of a profile that a case without one offers.
    private static let offersMax = 5

    /// Renders the customer and the Cc recipients. The agent can click a Cc recipient to include or
    /// exclude them. Each checkbox starts unchecked and reverses that recipient's default, so a
    /// saved draft holds only the agent's changes.
    var html: HTML {
        guard !record.replyTo.isEmpty else {
            return
                #"<div class="people as-reply soon" id="people">\#(t("No email is sent. The customer reads it on their page."))</div>"#
        }
        func chip(_ prefix: String, _ address: String, label: String, isNew: Bool = false) -> HTML {
            let isChecked = isNew || typed?.given(prefix + address) != nil
            return """
                <label class="tag \(prefix == Self.copy ? "out" : "in")" title="\(label)"><input type="checkbox" name="\(prefix + address)" \
                value="\(address)" aria-label="\(label)"\(isChecked ? " checked" : "")>\
                <span class="cut">\(t("Cc: \(address)"))</span>\(Icon.close.html())</label>
                """
        }
        let copies = record.cc.map { address -> HTML in
            let field = "\(Self.shown)-\(address)"
            // A recipient who arrived while the agent wrote is left out until the agent adds them.
            let isNew = typed?.given(Self.shown) != nil && typed?.given(field) == nil
            let chip = chip(Self.without, address, label: t("Leave out \(address)"), isNew: isNew)
            return "\(chip)\(Frame.hidden(field, address))"
        }
        let offer = otherWriter.map { chip(Self.copy, $0, label: t("Add \($0) as Cc")) }
        return """
            <div class="people as-reply" id="people"><span class="tag" title="\(record.replyTo)">\
            <span class="cut">\(t("To: \(record.replyTo)"))</span></span>\(record.unverifiedMark(t))\(copies)\(offer)\(Frame.hidden(Self.shown, "yes"))</div>
            """
    }

    /// The Cc recipients whose chips a submitted form had switched on.
    static func chosen(in form: FormValues) -> [String] {
        let removed = Set(form.all(without))
        return form.all(copy) + form.all("\(shown)-").filter { !removed.contains($0) }
    }

    /// The address of the last message's sender, if it is not already a recipient of replies.
    private var otherWriter: String? {
        guard let last = record.lastMessage, last.fromCustomer, last.from.contains("@"),
            // A customer has an identity such as `mailto:…` or `unverified:…`, not a plain address.
            !last.from.contains(":"), last.from != record.replyTo,
            !record.cc.contains(last.from)
        else { return nil }
        return last.from
    }

    /// The notice shown when no reply can reach the customer. It offers to call them, or to give
    /// the case an address: one of the `known` ones from their profile, or a typed one.
    func missing(known: [String]) -> HTML {
        guard record.unreachable else { return #"<div id="unreached" hidden></div>"# }
        let call: HTML =
            record.requester.phone.isEmpty
            ? .nothing
            : """
            <a class="button" href="tel:\(record.requester.phone)">\(Icon.call.html())\(t("Call back \(record.requester.phone)"))</a>
            """
        let lack =
            known.isEmpty
            ? t("A reply can't reach this customer: they have no email address.")
            : t("This case has no email address yet. Choose where replies go.")
        // A caller who was answered may need nothing more.
        let words: HTML =
            record.call != nil && !record.needsCallBack
            ? "<span>\(t("To write to this caller, add their email address."))</span>"
            : "<b>\(lack)</b>\(call)"
        let offers = known.prefix(Self.offersMax).map { address -> HTML in
            """
            <form method="post" action="/cases/\(record.id)/add-address?known" data-live>\(ActionForms.frame(record, view, client))\
            \(Frame.hidden("address", address))<button>\(Icon.mail.html())<span class="cut">\(t("Reply to \(address)"))</span></button></form>
            """
        }
        return """
            <div id="unreached"><div class="unreached" id="people">\(words)\(offers)
            <form class="row" method="post" action="/cases/\(record.id)/add-address" data-live>
            \(ActionForms.frame(record, view, client))<input name="address" type="email" required aria-label="\(t("Email address"))"
            placeholder="\(t("Email address"))"><button>\(t("Add email address"))</button></form></div></div>
            """
    }
}

extension CaseOperation {
    /// Returns this operation with the Cc recipients that the form showed or that were `typed`, and
    /// no others.
    func copying(_ form: FormValues, adding typed: [String] = []) -> CaseOperation {
        let chosen = Recipients.chosen(in: form)
        let added = chosen + typed.filter { !chosen.contains($0) }
        guard form.given(Recipients.shown) != nil else {
            return withCc(added, removing: form.all(Recipients.without))
        }
        return withCc(added).replacingCc()
    }
}
