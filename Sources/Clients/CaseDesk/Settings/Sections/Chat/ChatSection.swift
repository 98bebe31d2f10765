import CaseClient
import Foundation
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let chat = SettingsSection(
        "chat",
        in: .channels,
        title: Phrase("Live chat"),
        summary: Phrase("Visitors chat with you on your website. Each chat is a case."),
        LiveChatPages.self
    )
}

/// A widget's chat: the line to paste, and the key with which a website names its customers.
struct LiveChatPages: WidgetPages {
    let request: SettingsRequest
    let data: WidgetData
    /// The signing key that was just made. The cluster returns it only once.
    var newKey: String?

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, data: WidgetData.load(calls))
    }

    static func add(_ routes: SectionRoutes) {
        addEntries(routes)
        routes.post("/key") { calls, form in
            let widgets = try await calls.widgets()
            let widget = try DeskRoutes.found(widgets.first { $0.name == calls.query["name"] })
            // A reload of the page with the new key must not replace a key that a site now uses.
            guard "\(widget.keyCreatedAtMs)" == form["replaces"] else {
                return .redirect(to: calls.url(nil, ["name": widget.name]))
            }
            let key = try await calls.directory.newSigningKey(
                for: widget.name,
                options: calls.options
            )
            var pages = try await load(calls)
            pages.newKey = key
            return Response(try pages.namedPage().html())
        }
    }

    func page(of widget: Widget) -> EditPage<Widget> {
        var page = widgetPage(
            widget,
            preview: "/chat/\(widget.name)/frame?preview",
            noEmail: t("No email can be sent yet, so visitors who leave won't get your reply."),
            before: chatLine(widget),
            after: identity(widget)
        )
        page.before = "\(shownKey(widget))\(page.before)"
        return page
    }

    private func chatLine(_ widget: Widget) -> HTML {
        let left: HTML = #"<code translate="no">data-position="left"</code>"#
        return """
            <section><h2>\(t("Add the chat to your website"))</h2>\
            <p class="soft">\(t("Paste this line into each page that should show the chat, or send it to the person who runs your website."))</p>\
            \(code(script(widget), id: "line", copy: t("Copy code"), try: "/chat/\(widget.name)"))\
            <p class="soft">\(t.markup("Add \(left) to put the button on the left."))</p></section>
            """
    }

    private func script(_ widget: Widget, _ attributes: String = "") -> String {
        #"<script async src="\#(base)/widget.js" data-widget="\#(widget.name)"\#(attributes)></script>"#
    }

    // MARK: Signed-in customers

    private func shownKey(_ widget: Widget) -> HTML? {
        newKey.map { key in
            """
            <section class="callout" role="status"><b>\(t("Copy this signing key now. It is shown only once."))</b>\
            <p>\(t("Keep it on your website's server. Anybody who has it can read your customers' chats, and write in their names."))</p>\
            \(code(key, id: "signing-key", copy: t("Copy key")))</section>\
            <section><h2>\(t("How your website signs"))</h2>\(signing(widget))</section>
            """
        }
    }

    private func signing(_ widget: Widget) -> HTML {
        let sample = """
            // Node.js
            import jwt from "jsonwebtoken";

            const identity = jwt.sign(
              { sub: String(user.id), email: user.email, name: user.name },
              process.env.CHAT_SIGNING_KEY,
              { algorithm: "HS256", expiresIn: "12h" });
            """
        let calls = """
            window.CaseClusterChat ??= [];
            const onSignIn = identity => CaseClusterChat.push(["identify", identity]);
            const onSignOut = () => CaseClusterChat.push(["reset"]);
            """
        return """
            <p class="soft">\(t("Your server signs a JWT for the signed-in customer, in any programming language, and puts it into the line."))</p>\
            \(code(sample, id: "signing", copy: t("Copy code")))\
            \(code(script(widget, #" data-identity="${identity}""#), id: "signed-line", copy: t("Copy code")))\
            <p class="soft">\(t("If customers sign in and out without a page load, tell the chat:"))</p>\
            \(code(calls, id: "sign-in-calls", copy: t("Copy code")))
            """
    }

    private func identity(_ widget: Widget) -> HTML {
        func button(_ label: String, look: String = "") -> HTML {
            SettingsPage.button(
                label,
                action: url("\(section.path)/key", ["name": widget.name]),
                ["replaces": "\(widget.keyCreatedAtMs)"],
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
            widget.keyCreatedAt == nil
            ? button(t("Create signing key"))
            : """
            <p>\(t.markup("The signing key was created \(Frame.time(widget.keyCreatedAtMs))."))</p>\
            \(newKey == nil ? fold(t("How your website signs"), signing(widget)) : nil)\(fold(t("Lost or leaked key"), replace))
            """
        return """
            <section class="apart"><h2>\(t("Signed-in customers"))</h2>\
            <p class="soft">\(t("Anybody can type any email address. If customers sign in on your website, it can prove who is writing. This is optional, and needs a developer."))</p>\(key)</section>
            """
    }
}
