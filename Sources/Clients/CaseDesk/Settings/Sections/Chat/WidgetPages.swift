import CaseClient
import CaseDirectory
import Foundation
import Hummingbird
import Translations
import WebPages

/// The stored data behind the pages of the chat and the web form.
struct WidgetData: Sendable {
    let settings: SettingTexts
    let queues: [Queue]
    let widgets: [Widget]
    /// True if the help desk can send email to the visitors of the widget that the page shows.
    var sendsEmail = true

    static func load(_ calls: SettingsCalls) async throws -> Self {
        var data = try await Self(
            settings: calls.settings(),
            queues: calls.queues(),
            widgets: calls.widgets()
        )
        let name = calls.query["name"]
        if let shown = data.widgets.first(where: { name.isEmpty || $0.name == name }) {
            data.sendsEmail = try await calls.client.visitors.describe(widget: shown.name)
                .sendsEmail
        }
        return data
    }
}

/// A widget is a chat and a web form. Both sections show its form, between their own lines to paste
/// and beside a live preview.
protocol WidgetPages: EntryPages where Entry == Widget {
    var data: WidgetData { get }
}

extension WidgetPages {
    var entries: [Widget] { data.widgets }
    var addLabel: String { t("Add another widget") }
    private var settings: SettingTexts { data.settings }
    private var queues: [Queue] { data.queues }

    /// The address under which visitors reach the desk.
    var base: String {
        settings["public-url"].flatMap { $0.isEmpty ? nil : $0 } ?? request.origin
    }

    /// Most companies have one widget, so the section opens the first instead of a list.
    func overview(notice: HTML) -> HTML {
        (entries.first.map { page(of: $0) } ?? newPage).html(notice: notice)
    }

    /// The tabs of the widgets, if there are several.
    var list: HTML {
        guard entries.count > 1, let shown = entry ?? entries.first else { return .nothing }
        let links = entries.map { other -> HTML in
            let mark: HTML? = other.name == shown.name ? #" aria-current="page""# : nil
            return
                #"<a href="\#(url(of: section, named: other.name))"\#(mark) translate="no">\#(other.name)</a>"#
        }
        return #"<nav class="queue-tabs" aria-label="\#(t("Widgets"))">\#(links)</nav>"#
    }

    /// Without any widget, this form is the section's own page.
    var newPage: EditPage<Widget> {
        entries.isEmpty
            ? newPage(title: nil, submit: t("Create and show the code"))
            : newPage(title: addLabel, submit: t("Add"))
    }

    static func added(_ widget: Widget, _ calls: SettingsCalls) async throws -> Response {
        .redirect(to: calls.url(nil, ["name": widget.name, "saved": "yes"]))
    }

    /// `preview` is the path of the preview's page, and `noEmail` says what is lost without email.
    func widgetPage(
        _ widget: Widget,
        preview: String,
        noEmail: String,
        before: HTML,
        after: HTML
    ) -> EditPage<Widget> {
        var page = entryPage(
            widget,
            title: nil,
            remove: t("Remove chat and web form"),
            before: "\(list)\(warnings(of: widget, noEmail: noEmail))\(before)",
            after: after
        )
        page.saved = url(nil, ["name": widget.name, "saved": "yes"])
        page.actions = addButton(look: "button")
        page.aside = """
            <section class="preview"><h2>\(t("Preview"))</h2>\
            <iframe src="\(preview)" title="\(t("Preview"))" data-preview="\(section.name)" inert></iframe></section>
            """
        return page
    }

    func code(_ text: String, id: String, copy: String, try path: String? = nil) -> HTML {
        let link = path.map {
            #"<a class="button" href="\#($0)" target="_blank">\#(t("Try it"))</a>"# as HTML
        }
        return SettingsPage.snippet(text, id: id, copy: copy, t, more: link)
    }

    /// Names the reasons why a pasted line would not work, which a site shows only in its console.
    private func warnings(of widget: Widget, noEmail: String) -> [HTML] {
        func warning(_ text: String, _ label: String, _ url: String) -> HTML {
            #"<div class="outcome needed">\#(Icon.warning.html())<p>\#(text) <a class="link" href="\#(url)">\#(label)</a></p></div>"#
        }
        let here = url(of: section, named: widget.name)
        func link(to section: SettingsSection) -> String {
            var request = request
            request.query["back"] = here
            return request.url(section.path)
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
            found.append(warning(reason, t("Set the public URL"), link(to: .general)))
        }
        if !data.sendsEmail {
            found.append(warning(noEmail, t("Connect your mailbox"), link(to: .mailboxes)))
        }
        return found
    }

    // MARK: Form

    /// Returns the form for a widget, or for a new one.
    func editor(of widget: Widget?) -> Editor<Widget> {
        let taken = Set(entries.map(\.name))
        let new = Widget.with {
            ($0.name, $0.queue) = (
                SettingsCalls.identifier("support", or: "", taken),
                queues.defaultQueue(in: settings)?.name ?? ""
            )
        }
        let name = Property<Widget>(
            "name",
            t("Name"),
            TextControl(isRequired: true),
            \.name,
            hint: t("It becomes part of the links, and can't be changed later.")
        )
        let brand: HTML =
            #"<a class="link" href="\#(SettingsSection.brand.path)">\#(SettingsSection.brand.title(t))</a>"#
        let shared: HTML = """
            <p class="soft">\(t("The chat and the web form share these settings.")) \
            \(t.markup("Their color and logo are set under \(brand)."))</p>
            """
        return Editor(
            subject: widget ?? new,
            isNew: widget == nil,
            groups: widget == nil
                ? [.init(properties: placement + [name])]
                : [
                    .init(title: t("Appearance"), properties: appearance, footer: shared),
                    .init(title: t("Sites and queue"), properties: placement),
                ]
        )
    }

    private var placement: [Property<Widget>] {
        [
            Property(
                "sites",
                t("Your websites"),
                LineList(),
                \.sites,
                hint: t(
                    "Only these may show the chat and the form. One on each line, such as \("https://www.example.com"), exactly as in the browser's address bar. \("https://*.example.com") covers all subdomains."
                ),
                refusals: [
                    .invalid: t(
                        "Enter addresses such as \("https://www.example.com"), one on each line."
                    )
                ]
            ),
            Property(
                "queue",
                t("Queue"),
                Choice(options: queues.fieldOptions),
                \.queue,
                hint: t("It gets the chats and the form's messages.")
            ),
        ]
    }

    private var appearance: [Property<Widget>] {
        let bytesMax = RequestLimits.lineBytesMax
        return [
            Property(
                "greeting",
                t("Greeting"),
                TextControl(kind: .paragraphs, bytesMax: bytesMax),
                \.greeting,
                hint: t("Leave it empty for a greeting in each visitor's language.")
            ),
            Property(
                "privacy-link",
                t("Link to your privacy policy"),
                TextControl(kind: .line("url"), bytesMax: bytesMax),
                \.privacyLink,
                refusals: [
                    .invalid: t("Enter a link such as \("https://www.example.com/privacy").")
                ]
            ),
        ]
    }

    // MARK: Audit log

    var auditLabels: [AuditLabel] { editor(of: Widget()).auditLabels }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the widget \(what)."),
            removed: t.markup("\(who) removed the widget \(what)."),
            changed: said.change.isNewSigningKey
                ? t.markup("\(who) created a signing key for the widget \(what).")
                : t.markup("\(who) changed the widget \(what).")
        )
    }
}

extension Widget: SettingsEntry {
    func identifier(avoiding taken: Set<String>) -> String {
        SettingsCalls.identifier(name, or: "support", taken)
    }
}
