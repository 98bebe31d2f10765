import CaseClient
import Translations
import WebPages

/// `/chat/NAME`: a page with the widget on it, as a site would have it.
struct ChatTrialPage: Component {
    static let assets = Assets(
        "trial",
        in: "/chat-assets",
        prefixes: ["Chat/trial"],
        of: ChannelRoutes.sources
    )

    let t: Language
    let widgetInfo: WidgetInfo

    var html: HTML {
        // The query gets past the browser's cache, which may be older than the widget or the color.
        let source = "/widget.js?\(widgetInfo.name)-\(widgetInfo.brand.color.dropFirst())"
        return Self.page(
            t,
            title: widgetInfo.company.isEmpty
                ? t("Chat with us") : t("Chat with \(widgetInfo.company)"),
            """
            <p>\(t("Press the button in the corner to start a conversation."))</p>\
            <script async src="\(source)" data-widget="\(widgetInfo.name)"></script>
            """
        )
    }

    static func failure(_ t: Language, isMissing: Bool) -> HTML {
        let text =
            isMissing
            ? t("There is no chat at this address.")
            : t("The chat is not available right now. Please try again later.")
        return page(t, title: t("Chat with us"), "<p>\(text)</p>")
    }

    private static func page(_ t: Language, title: String, _ content: HTML) -> HTML {
        """
        <!doctype html><html lang="\(t.code)"><meta charset="utf-8">\
        <meta name="viewport" content="width=device-width, initial-scale=1">\
        <meta name="robots" content="noindex"><title>\(title)</title>\(assets.styleLink)\
        <main><h1>\(title)</h1>\(content)</main></html>
        """
    }
}
