import CaseClient
import Translations
import WebPages

/// The dialog that finds any command (Ctrl K), and the one that lists the keys. `palette.js` fills
/// both from the page's elements that have `data-command` or `data-key`.
struct Palette: Component {
    let session: Session

    private var t: Language { session.t }

    /// The sidebar's button. The style sheet hides it from a browser without scripts.
    static func button(_ t: Language) -> HTML {
        """
        <button type="button" class="bare" data-show-palette>\(Icon.search.html())\(t("Commands"))<kbd>Ctrl K</kbd></button>
        """
    }

    var html: HTML {
        let search: HTML = """
            <a href="/search" data-search="\(t("Search for “\("{}")”"))">\(Icon.search.html())\(t("Cases and customers"))</a>
            """
        let new: HTML = #"<a href="/new" data-command>\#(Icon.plus.html())\#(t("New case"))</a>"#
        return """
            <dialog class="palette" id="palette" aria-label="\(t("Commands"))" data-case="\(t("This case"))">\
            <div class="ask">\(Icon.search.html())<input role="combobox" aria-expanded="true" aria-controls="commands" autocomplete="off" \
            aria-label="\(t("Type a command or search"))" placeholder="\(t("Type a command or search"))"><kbd>Esc</kbd></div>\
            <div id="commands" role="listbox" tabindex="0" aria-label="\(t("Commands"))"></div>\
            <p class="soft" role="status" hidden>\(t("No command matches."))</p>\
            <footer><span><kbd>↑ ↓</kbd> \(t("Choose"))</span><span><kbd>Enter</kbd> \(t("Run"))</span>\
            <span class="push"><kbd>?</kbd> \(t("Keyboard shortcuts"))</span></footer>\
            <div class="stock" data-commands="\(t("General"))">\(session.seesCases ? search : nil)\(session.ownsCases ? new : nil)\
            <button type="button" data-show-keys data-key="?">\(t("Keyboard shortcuts"))</button>\(settings)</div></dialog>\(keys)
            """
    }

    private var settings: HTML {
        let pages = SettingsSection.all(for: session.me).map { (path: $0.path, title: $0.title(t)) }
        let links = pages.map { #"<a href="\#($0.path)" data-command>\#($0.title)</a>"# as HTML }
        return #"<div data-commands="\#(t("Settings"))">\#(links)</div>"#
    }

    private var keys: HTML {
        let always = [
            ("Ctrl K", t("Find any command")), ("Enter", t("Open the selected case")),
            ("Esc", t("Close a menu or leave a field")),
        ].map { "<dt>\($0.1)</dt><dd><kbd>\($0.0)</kbd></dd>" as HTML }
        return """
            <dialog class="palette" id="keys" aria-labelledby="keys-title"><form method="dialog"><header>\
            <h2 id="keys-title">\(t("Keyboard shortcuts"))</h2><button class="icon bare" aria-label="\(t("Close"))">\(Icon.close.html())</button></header>\
            <div class="keys" tabindex="0"><section><h3>\(t("Anywhere"))</h3><dl>\(always)</dl></section><div id="keys-here"></div></div>\
            <footer><label><input type="checkbox" data-single-keys>\(t("Use single-key shortcuts"))</label>\
            <span class="push">\(t("An open case adds the keys of its actions."))</span></footer></form></dialog>
            """
    }
}
