import CaseClient
import Foundation
import Translations
import WebPages

/// The settings of a widget's chat or web form: the lines to paste, the form, and a live preview.
struct WidgetPage {
    let data: SettingsData
    let widget: Widget
    /// The signing key that was just made. The cluster returns it only once.
    var newKey: String?

    private var t: Language { data.t }
    private var isChat: Bool { data.section == .chat }

    /// The address under which visitors reach the desk.
    private var base: String {
        data.settings["desk-address"].flatMap { $0.isEmpty ? nil : $0 } ?? data.origin
    }

    var page: EditPage {
        let remove = SettingsPage.button(
            t("Remove chat and web form"),
            action: data.url("\(data.section.path)/remove", ["name": widget.name]),
            ["key": data.key],
            look: "danger"
        )
        return EditPage(
            data: data,
            editor: data.editor(of: widget),
            address: data.url(nil, ["name": widget.name]),
            saved: data.url(nil, ["name": widget.name, "saved": "yes"]),
            before: "\(shownKey)\(tabs)\(warnings)\(isChat ? chatLine : formLines)",
            after: #"\#(isChat ? identity : ownForm)<section class="apart">\#(remove)</section>"#,
            actions:
                #"<a class="button" href="\#(data.url("\(data.section.path)/new"))" data-command>\#(Icon.plus.html())\#(data.addLabel)</a>"#,
            aside: preview
        )
    }

    private var tabs: HTML? {
        guard data.widgets.count > 1 else { return nil }
        let links = data.widgets.map { other -> HTML in
            let mark: HTML? = other.name == widget.name ? #" aria-current="page""# : nil
            return
                #"<a href="\#(data.url(of: data.section, named: other.name))"\#(mark) translate="no">\#(other.name)</a>"#
        }
        return #"<nav class="queue-tabs" aria-label="\#(t("Widgets"))">\#(links)</nav>"#
    }

    /// Names the reasons why a pasted line would not work, which a site shows only in its console.
    private var warnings: [HTML] {
        func warning(_ text: String, _ label: String, _ url: String) -> HTML {
            #"<div class="outcome needed">\#(Icon.warning.html())<p>\#(text) <a class="link" href="\#(url)">\#(label)</a></p></div>"#
        }
        let here = data.url(of: data.section, named: widget.name)
        func link(to section: SettingsSection) -> String {
            var data = data
            data.query["back"] = here
            return data.url(section.path)
        }
        let host = URL(string: base)?.host() ?? ""
        let isLocal = host == "localhost" || host == "::1" || host.hasPrefix("127.")
        var found: [HTML] = []
        if widget.sites.isEmpty {
            found.append(
                warning(t("No website may show it yet."), t("Add your website"), "#field-sites")
            )
        }
        if isLocal
            || base.hasPrefix("http://")
                && widget.sites.contains(where: { $0.hasPrefix("https://") })
        {
            let reason =
                isLocal
                ? t("The address in this code works only on this computer.")
                : t("Browsers block an address without HTTPS on a secure website.")
            found.append(warning(reason, t("Set the public address"), link(to: .general)))
        }
        if !data.sendsEmail {
            let reason =
                isChat
                ? t("No email can be sent yet, so visitors who leave won't get your reply.")
                : t("No email can be sent yet, so you can't reply to the form's messages.")
            found.append(warning(reason, t("Connect your mailbox"), link(to: .mailboxes)))
        }
        return found
    }

    // MARK: Lines to paste

    private var chatLine: HTML {
        """
        <section><h2>\(t("Add the chat to your website"))</h2>\
        <p class="soft">\(t("Paste this line into each page that should show the chat, or send it to the person who runs your website."))</p>\
        \(code(script(), id: "line", copy: t("Copy code"), try: "/chat/\(widget.name)"))</section>
        """
    }

    private var formLines: HTML {
        let url = "\(base)/form/\(widget.name)"
        let frame =
            #"<iframe src="\#(url)" title="\#(t("Contact us"))" width="100%" height="780" frameborder="0"></iframe>"#
        return """
            <section><h2>\(t("Link to the form"))</h2>\(code(url, id: "link", copy: t("Copy link"), try: "/form/\(widget.name)"))</section>\
            <section><h2>\(t("Or show it on your website"))</h2>\(code(frame, id: "line", copy: t("Copy code")))</section>
            """
    }

    private var ownForm: HTML {
        let sample = """
            <form method="post" enctype="multipart/form-data"
                  action="\(base)/form/\(widget.name)">
              <label>\(t("Name")) <input name="name"></label>
              <label>\(t("Email address")) <input name="email" type="email" required></label>
              <label>\(t("Message")) <textarea name="message" required></textarea></label>
              <label>\(t("Attachments")) <input name="files" type="file" multiple></label>
              <button>\(t("Send message"))</button>
            </form>
            """
        let (subject, next): (HTML, HTML) = ("<code>subject</code>", "<code>next</code>")
        return """
            <section class="apart"><details class="fold"><summary>\(Icon.down.html())\(t("Use a form of your own"))</summary><section>\
            <p class="soft">\(t.markup("A form on your website can send to this address. A field \(subject) sets the title, and a hidden field \(next) names your own thank-you page. Other fields are added to the message."))</p>\
            \(code(sample, id: "own-form", copy: t("Copy code")))</section></details></section>
            """
    }

    private func script(_ attributes: String = "") -> String {
        #"<script async src="\#(base)/widget.js" data-widget="\#(widget.name)"\#(attributes)></script>"#
    }

    private func code(_ text: String, id: String, copy: String, try path: String? = nil) -> HTML {
        let link = path.map {
            #"<a class="button" href="\#($0)" target="_blank">\#(t("Try it"))</a>"# as HTML
        }
        return """
            <div class="snippet"><pre><code id="\(id)" translate="no">\(text)</code></pre>\
            <button type="button" data-copy="\(text)" data-copied="\(t("Copied"))">\(copy)</button>\(link)</div>
            """
    }

    private var preview: HTML {
        let source = isChat ? "/chat/\(widget.name)/frame?preview" : "/form/\(widget.name)"
        return """
            <section class="preview"><h2>\(t("Preview"))</h2>\
            <iframe src="\(source)" title="\(t("Preview"))" data-preview="\(data.section.rawValue)" inert></iframe></section>
            """
    }

    // MARK: Signed-in customers

    private var shownKey: HTML? {
        newKey.map { key in
            """
            <section class="callout" role="status"><b>\(t("Copy this signing key now. It is shown only once."))</b>\
            <p>\(t("Keep it on your website's server. Anybody who has it can write in your customers' names."))</p>\
            \(code(key, id: "signing-key", copy: t("Copy key")))</section>\
            <section><h2>\(t("How your website signs"))</h2>\(signing)</section>
            """
        }
    }

    private var signing: HTML {
        let sample = """
            // Node.js
            import jwt from "jsonwebtoken";

            const identity = jwt.sign(
              { sub: String(user.id), email: user.email, name: user.name },
              process.env.CHAT_SIGNING_KEY,
              { algorithm: "HS256", expiresIn: "12h" });
            """
        return """
            <p class="soft">\(t("Your server signs a JWT for the signed-in customer, in any programming language, and puts it into the line."))</p>\
            \(code(sample, id: "signing", copy: t("Copy code")))\
            \(code(script(#" data-identity="${identity}""#), id: "signed-line", copy: t("Copy code")))
            """
    }

    private var identity: HTML {
        func button(_ label: String, look: String = "") -> HTML {
            SettingsPage.button(
                label,
                action: data.url("\(data.section.path)/key", ["name": widget.name]),
                ["replaces": "\(widget.keyMadeAtMs)"],
                look: look
            )
        }
        func fold(_ title: String, _ content: HTML) -> HTML {
            #"<details class="fold"><summary>\#(Icon.down.html())\#(title)</summary><section>\#(content)</section></details>"#
        }
        let replace: HTML = """
            <p class="soft">\(t("The old key stops working at once. Customers chat as unverified visitors until your website has the new one."))</p>\
            \(button(t("Replace signing key"), look: "danger"))
            """
        let key: HTML =
            widget.keyMadeAt == nil
            ? button(t("Create signing key"))
            : """
            <p>\(t.markup("The signing key was created \(Frame.time(widget.keyMadeAtMs))."))</p>\
            \(newKey == nil ? fold(t("How your website signs"), signing) : nil)\(fold(t("Lost or leaked key"), replace))
            """
        return """
            <section class="apart"><h2>\(t("Signed-in customers"))</h2>\
            <p class="soft">\(t("Anybody can type any email address. If customers sign in on your website, it can prove who is writing. This is optional, and needs a developer."))</p>\(key)</section>
            """
    }
}
