import CaseClient
import Translations
import WebPages

/// The tools of a form with the class `editor`: attachments, saved replies, formatting and the
/// preview. `editor.js` and `files.js` make them work, so they are hidden without scripts.
struct EditingTools {
    let t: Language
    let replies: [SavedReply]
    /// The name for `{agent}` in saved replies. The script fills in the customer's `Greeting`, which
    /// can change while the form is open.
    let agent: String
    /// The queues, for the words of a macro's steps. Nil if the form can't run steps; it then offers
    /// no macros.
    var queues: [Queue]?

    /// The parts that appear around the text while they have something to show.
    var panels: HTML {
        let options = replies.enumerated().filter { $1.steps.isEmpty || queues != nil }.map {
            index,
            reply -> HTML in
            let text = reply.text.replacing("{agent}", with: agent)
            let steps = reply.steps.all.map {
                MacroField.token($0, t.label(of: $0, among: queues ?? []))
            }
            return """
                <li role="option" id="saved-\(index)" data-text="\(text)" data-steps="\(steps.joined(separator: " "))" translate="no"><b>\(reply.name)</b></li>
                """
        }
        let list: HTML =
            options.isEmpty
            ? #"<p class="soft">\#(t("There are no saved replies yet. A supervisor adds them in Settings."))</p>"#
            : #"<ul role="listbox" id="saved-list" aria-label="\#(t("Saved replies"))">\#(options)</ul>"#
        return """
            <div id="saved" hidden>\(list)</div>\
            <div id="preview" class="as-reply" role="group" aria-label="\(t("Preview"))" tabindex="0" hidden>\
            <small>\(t("Preview"))</small><div translate="no"></div></div>\
            <div class="attach" data-remove="\(t("Remove \("{}")"))" data-limit="\(t("At most 20 files, of 25 MB in all."))"><span></span></div>
            """
    }

    var buttons: HTML {
        func button(_ icon: Icon, _ label: String, _ key: String, _ attributes: HTML) -> HTML {
            let title = key.isEmpty ? label : "\(label) (\(key))"
            return """
                <button type="button" aria-label="\(label)" title="\(title)" \(attributes)>\(icon.html())</button>
                """
        }
        func mark(_ pattern: String) -> HTML {
            #"class="icon bare as-reply" data-mark="\#(pattern)""#
        }
        let attach = t("Attach files")
        return """
            <span class="tools"><label class="button icon bare" title="\(attach)" data-command="\(attach)">\(Icon.clip.html())\
            <input class="unseen" type="file" multiple aria-label="\(attach)"></label>\
            \(button(.texts, t("Saved replies"), "/", #"class="icon bare" data-saved data-command"#))\
            \(button(.bold, t("Bold"), "Ctrl B", mark("**|**")))\(button(.list, t("List"), "", mark("- |")))\
            \(button(.link, t("Link"), "", mark("[|](https://)")))</span>\
            <small id="draft" class="unseen" hidden>\(t("Draft saved"))</small>
            """
    }
}
