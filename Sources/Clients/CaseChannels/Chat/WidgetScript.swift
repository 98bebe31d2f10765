import CaseClient
import CaseLabels
import Translations
import WebPages

/// `/widget.js`: the loader, with the colors and the texts of the button.
///
/// It is a site's only request before the click, and its URL does not name the widget, so it has
/// the keys of all widgets.
struct WidgetScript {
    private struct Given: Encodable {
        /// The `key` of each widget.
        let widgets: [UInt32]
        let color: String
        let ink: String
        /// The button's label, its label with unread lines, and the notice of a failure, by language.
        let texts: [String: [String]]
        /// The browser's language, for a page whose own has no catalogue.
        let language: String
    }

    /// The loader without comments and indentation, because every page of the site loads it.
    private static let loader = ScriptBundle(of: ["Chat/loader.js"], in: ChannelRoutes.sources)
        .text.split(separator: "\n").map { $0.drop { $0 == " " } }
        .filter { !$0.hasPrefix("//") }.joined(separator: "\n")

    let t: Language
    let buttons: WidgetButtons

    func text() throws -> String {
        let palette = buttons.brand.palette
        let given = Given(
            widgets: buttons.buttons.map { Self.key($0.name) },
            color: palette.color,
            ink: palette.ink,
            texts: Dictionary(Language.all.map(Self.texts)) { first, _ in first },
            language: t.code.lowercased()
        )
        // The function keeps the loader's names out of the site's scripts.
        return "(given => {\n\(Self.loader)\n})(\(String(buffer: try given.json())));\n"
    }

    private static func texts(_ t: Language) -> (String, [String]) {
        let texts: [String] = [
            t("Chat with us"),
            t("Chat with us. Unread messages: \("{}")"),
            t("The chat is not available right now. Please try again later."),
        ]
        return (t.code.lowercased(), texts)
    }

    /// A hash of a widget's name, which is shorter and gives no list of names to spammers.
    static func key(_ name: String) -> UInt32 {
        name.utf8.reduce(UInt32(0)) { $0 &* 31 &+ UInt32($1) }
    }
}
