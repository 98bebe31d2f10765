import CaseClient
import Translations
import WebPages

/// The tools of a form with the class `editor`: formatting, attachments and saved replies. Scripts
/// make them work, so they are hidden without scripts.
struct EditingTools {
    /// The kind of the form's text. Its toolbar stands among `buttons`.
    static let editor = RichText(hasImages: true, hasToolbar: false)

    let t: Language
    let replies: [SavedReply]
    /// The name for `{agent}` in saved replies. The script fills in the customer's `Greeting`, which
    /// can change while the form is open.
    let agent: String
    /// The queues, for the words of a macro's steps. Nil if the form can't run steps; it then offers
    /// no macros.
    var queues: [Queue]?
    /// See `Desk.Opened.omitsReplies`.
    var omitsReplies = false

    /// The parts that appear around the text while they have something to show.
    var panels: HTML {
        let options = replies.enumerated().filter { $1.steps.isEmpty || queues != nil }.map {
            index,
            reply -> HTML in
            let steps = reply.steps.all.map {
                MacroField.token($0, t.label(of: $0, among: queues ?? []))
            }
            return """
                <li role="option" id="saved-\(index)" \(RichText.attribute(for: reply.text)) data-steps="\(steps.joined(separator: " "))" translate="no"><b>\(reply.name)</b></li>
                """
        }
        let list: HTML =
            options.isEmpty
            ? #"<p class="soft">\#(t("There are no saved replies yet. A supervisor adds them in Settings."))</p>"#
            : #"<ul role="listbox" id="saved-list" aria-label="\#(t("Saved replies"))">\#(options)</ul>"#
        return """
            <div id="saved" data-agent="\(agent)" hidden\(Frame.keep(if: omitsReplies))>\(omitsReplies ? .nothing : list)</div>\
            <div class="attach" data-remove="\(t("Remove \("{}")"))" data-limit="\(t("At most 20 files, of 25 MB in all."))"><span></span></div>
            """
    }

    var buttons: HTML {
        let (attach, saved) = (t("Attach files"), t("Saved replies"))
        return """
            <span class="tools">\(Self.editor.toolbar(t))<label class="button icon bare" title="\(attach)" data-command="\(attach)">\
            \(Icon.clip.html())<input class="unseen" type="file" multiple aria-label="\(attach)"></label>\
            <button type="button" class="icon bare" aria-label="\(saved)" title="\(saved) (/)" data-saved data-command>\
            \(Icon.texts.html())</button></span>\
            <small id="draft" class="unseen" hidden>\(t("Draft saved"))</small>
            """
    }
}
