import CaseClient
import HTTPTypes
import Hummingbird
import Primitives
import Translations
import WebPages

/// Tells a script that its message is stored.
struct WebFormReceipt: Encodable {
    /// Nil for a repeat whose case is not known.
    let `case`: String?
    /// That case's number, such as 104217.
    let number: UInt64?
    /// A sentence for the visitor.
    let message: String
}

/// Tells a script why its message was not stored.
struct WebFormRefusal: Encodable {
    /// Sentences for the visitor.
    let error: String
    /// The mistakes, by the names of their fields.
    var fields: [String: String] = [:]
    /// The queue's email address, as another way to reach the company. May be empty.
    let email: String
}

/// The pages of a web form. They work without their script, which only suggests articles.
struct WebFormPage {
    static let assets = Assets(
        "form",
        in: "/form-assets",
        prefixes: ["Brand/", "Form/"],
        of: ChannelRoutes.sources
    )

    let t: Language
    /// Has only the name if the cluster did not respond.
    let widget: WidgetInfo
    /// True if a script has posted the form, and gets JSON instead of a page.
    var isForScript = false

    var path: String { "/form/\(widget.name)" }
    private var card: CustomerCard {
        CustomerCard(t, company: widget.company, brand: widget.brand)
    }

    /// Shows the form with what was typed, and with the reasons if it was refused.
    /// `suggested` is nil unless the visitor has asked for articles.
    func form(
        _ message: WebFormMessage,
        suggested: [PublicArticle]? = nil,
        status: HTTPResponse.Status = .ok
    ) -> Response {
        let greeting =
            widget.greeting.isEmpty
            ? t("Write to us, and we will reply by email.") : widget.greeting
        let next: HTML? =
            message.next.isEmpty
            ? nil : #"<input type="hidden" name="next" value="\#(message.next)">"#
        let (count, size) = (WebFormMessage.filesMax, WebFormMessage.fileBytesMax >> 20)
        // A browser lets no page fill a file input.
        let again = message.files.isEmpty ? "" : t("Choose your files again.") + " "
        // `hidden` keeps the field from screen readers, the keyboard and autofill too.
        let honeypot: HTML = """
            <div hidden><input name="\(WebFormMessage.honeypotField)" tabindex="-1" autocomplete="off"></div>
            """
        let content: HTML = """
            <p id="greeting" data-usual="\(t("Write to us, and we will reply by email."))">\(greeting)</p>\(refusal(of: message))
            <form method="post" action="\(path)" enctype="multipart/form-data">\(next)\(honeypot)
            \(field(.name, t("Name"), of: message, #"autocomplete="name""#))
            \(field(.email, t("Email address"), of: message, #"type="email" autocomplete="email" required"#))
            \(field(.subject, t("Subject"), of: message, #"autocomplete="off""#))
            \(field(.message, t("Message"), of: message, #"rows="6" required"#))\(suggestions(suggested))
            \(field(.files, t("Attachments"), of: message, #"type="file" multiple"#, hint: again + t("Up to \(count) files, \(size) MB in all.")))
            <footer><button>\(t("Send message"))</button>\(lookUp)\(privacy)</footer></form>
            """
        return response(t("Contact us"), content, status: status, hasScript: widget.hasArticles)
    }

    /// Says that the message is stored, and what happens next.
    func confirmation(isSuspended: Bool) -> String {
        isSuspended
            ? t(
                "We are getting more messages than usual. Yours is saved and waits for review, so a reply may take a long time."
            )
            : t("We have received your message, and will reply by email.")
    }

    /// Gives a refused message back in the form, or tells a script why it was refused.
    func refuse(_ message: WebFormMessage, status: HTTPResponse.Status) throws -> Response {
        guard isForScript else { return form(message, status: status) }
        let sentences = [t("Your message has not been sent yet."), message.refusal]
        let refusal = WebFormRefusal(
            error: sentences.compactMap(\.self).joined(separator: " "),
            fields: Dictionary(uniqueKeysWithValues: message.errors.map { ($0.rawValue, $1) }),
            email: widget.email
        )
        return try Response(json: refusal, status: status)
    }

    func thanks(number: CaseNumber?, isSuspended: Bool) -> Response {
        let number = number.map {
            "<p>\(t.markup("Your case number is \("<b>\($0)</b>" as HTML)."))</p>" as HTML
        }
        let content: HTML = """
            <p role="status">\(confirmation(isSuspended: isSuspended))</p>\(number)
            <p><a href="\(path)">\(t("Send another message"))</a></p>
            """
        return response(t("Thank you"), content, status: .ok)
    }

    func failure(_ text: String, status: HTTPResponse.Status) -> Response {
        response(t("Contact us"), #"<p class="refusal" role="alert">\#(text)</p>"#, status: status)
    }

    private func refusal(of message: WebFormMessage) -> HTML? {
        guard !message.isValid else { return nil }
        let link: HTML = #"<a href="mailto:\#(widget.email)">\#(widget.email)</a>"#
        let email: HTML? =
            widget.email.isEmpty ? nil : "<p>\(t.markup("You can also write to \(link)."))</p>"
        let again = message.files.isEmpty ? nil : t("Choose your files again.")
        let reason = [message.refusal, again].compactMap(\.self).map { "<p>\($0)</p>" as HTML }
        return
            #"<div class="refusal" role="alert"><b>\#(t("Your message has not been sent yet."))</b>\#(reason)\#(email)</div>"#
    }

    private func suggestions(_ articles: [PublicArticle]?) -> HTML? {
        guard widget.hasArticles else { return nil }
        let hidden: HTML? = articles?.isEmpty == false ? nil : " hidden"
        let none: HTML? =
            articles?.isEmpty == true
            ? "<p>\(t("We found no article about this. Send your message, and we will reply."))</p>"
            : nil
        return """
            <div id="suggestions" aria-live="polite" data-source="\(path)/suggestions"><div\(hidden)>\
            <h2>\(t("These articles may help"))</h2>\
            <ul class="articles">\(HelpPage.items(articles ?? [], t, opensNewTab: true))</ul></div>\(none)</div>
            """
    }

    /// The way to suggestions without scripts. It follows the button that sends, which Enter presses.
    private var lookUp: HTML? {
        guard widget.hasArticles else { return nil }
        return """
            <noscript><button name="\(WebFormMessage.lookUpField)" value="yes" formaction="\(path)#suggestions" \
            formnovalidate>\(t("Look for an answer first"))</button></noscript>
            """
    }

    private var privacy: HTML? {
        widget.privacyLink.isEmpty
            ? nil
            : #"<a href="\#(widget.privacyLink)" target="_blank" rel="noopener">\#(t("Privacy policy"))</a>"#
    }

    private func field(
        _ field: WebFormMessage.Field,
        _ label: String,
        of message: WebFormMessage,
        _ attributes: HTML,
        hint: String = ""
    ) -> HTML {
        let (name, error) = (field.rawValue, message.errors[field])
        let state: HTML? = error == nil ? nil : #" aria-invalid="true" autofocus"#
        let shared: HTML =
            #"id="\#(name)" name="\#(name)" aria-describedby="\#(name)-notes" \#(attributes)\#(state)"#
        let control: HTML =
            switch field {
            case .message: "<textarea \(shared) dir=\"auto\">\(message[field])</textarea>"
            case .files: "<input \(shared)>"
            default: #"<input \#(shared) dir="auto" value="\#(message[field])">"#
            }
        let mark: HTML? =
            field == .email || field == .message ? nil : " <small>\(t("Optional"))</small>"
        return """
            <div><label for="\(name)">\(label)\(mark)</label>\(control)<div id="\(name)-notes">\
            \(error.map { #"<p class="error">\#($0)</p>"# as HTML })\(hint.isEmpty ? nil : "<small>\(hint)</small>" as HTML?)</div></div>
            """
    }

    private func response(
        _ title: String,
        _ content: HTML,
        status: HTTPResponse.Status,
        hasScript: Bool = false
    ) -> Response {
        let sites = (["'self'"] + widget.sites).joined(separator: " ")
        // `form-action` also governs the redirect to a site's own page of thanks.
        return card.response(
            title: title,
            head: hasScript ? Self.assets.links : Self.assets.styleLink,
            body:
                #"<main><header><p>\#(card.mark)</p><h1>\#(title)</h1></header>\#(content)</main>"#,
            status: status,
            policy: "script-src 'self'; connect-src 'self'; "
                + "form-action \(sites); frame-ancestors \(sites)"
        )
    }
}
