import CaseClient
import Translations
import WebPages

extension SettingsSection {
    static let form = SettingsSection(
        "form",
        in: .channels,
        title: Phrase("Web form"),
        summary: Phrase("Each message becomes a case, which you answer by email."),
        WebFormPages.self
    )
}

/// A widget's web form: its link, and the code that shows it on a website.
struct WebFormPages: WidgetPages {
    let request: SettingsRequest
    let data: WidgetData

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, data: WidgetData.load(calls))
    }

    /// The chat has the words for a widget.
    static var audit: [AuditDescriptions] { [] }

    func page(of widget: Widget) -> EditPage<Widget> {
        widgetPage(
            widget,
            preview: "/form/\(widget.name)",
            noEmail: t("No email can be sent yet, so you can't reply to the form's messages."),
            before: formLines(widget),
            after: ownForm(widget)
        )
    }

    private func formLines(_ widget: Widget) -> HTML {
        let url = "\(base)/form/\(widget.name)"
        let frame =
            #"<iframe src="\#(url)" title="\#(t("Contact us"))" width="100%" height="780" frameborder="0"></iframe>"#
        return """
            <section><h2>\(t("Link to the form"))</h2>\(code(url, id: "link", copy: t("Copy link"), try: "/form/\(widget.name)"))</section>\
            <section><h2>\(t("Or show it on your website"))</h2>\(code(frame, id: "line", copy: t("Copy code")))</section>
            """
    }

    private func ownForm(_ widget: Widget) -> HTML {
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
}
