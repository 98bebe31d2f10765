import CaseClient
import CaseLabels
import Foundation
import Translations
import WebPages

/// The parts that all pages share.
enum Frame {
    /// Wraps `body` in a complete page. `reader` is the signed-in user; data that the browser
    /// stores is private to that user. The page loads the assets of `area`.
    static func page(
        _ t: Language,
        in area: Area,
        title: String,
        site: String = "CaseCluster",
        reader: User? = nil,
        head: HTML = .nothing,
        body: HTML
    ) -> HTML {
        """
        <!doctype html><html lang="\(t.code)" data-unanswered="\(t("No connection. Your text is saved, and will be sent once when the server responds."))"
        data-unreadable="\(t("The file can't be read. Choose it again."))"
        data-units="\(RelativeTime.units(t).joined(separator: "|"))"
        \(reader.map { keeper(of: $0) } ?? .nothing)><head><meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1"><title>\(title) – \(site)</title>
        <link rel="icon" href="data:,">\(area.assets.links)\(head)</head>\(body)</html>
        """
    }

    /// Returns the HTML attributes for storing drafts in the browser: the user's name and the
    /// encryption key. A user who signed in through the link in an email gets a separate set of
    /// drafts.
    private static func keeper(of reader: User) -> HTML {
        let name = reader.onlyCase.isEmpty ? reader.name : "\(reader.name) \(reader.onlyCase)"
        return
            #"data-reader="\#(name)" data-draft-key="\#(Data(reader.draftKey).base64EncodedString())""#
    }

    /// Display formats for a timestamp.
    enum TimeForm: String {
        /// Date and time.
        case full
        /// The time if the date is today, otherwise the date.
        case short
    }

    /// Returns a size in kB, MB or GB. It is rounded up to a whole kB.
    static func size(_ bytes: UInt64) -> String {
        switch bytes {
        case ..<1_000_000: "\((bytes + 999) / 1_000) kB"
        case ..<1_000_000_000: "\(Double(bytes / 100_000) / 10) MB"
        default: "\(Double(bytes / 100_000_000) / 10) GB"
        }
    }

    /// Renders a timestamp given in milliseconds. The script converts it to the user's time zone
    /// and format. Without the script it is in UTC, and the short form is the date.
    static func time(_ milliseconds: Int64, _ form: TimeForm = .full) -> HTML {
        guard milliseconds > 0 else { return .nothing }
        let date = Date(timeIntervalSince1970: Double(milliseconds) / 1_000)
        let text = date.ISO8601Format()
        let mark: HTML = form == .full ? .nothing : #" data-form="\#(form.rawValue)""#
        let full = String(text.prefix(16)).replacing("T", with: " ") + " UTC"
        let shown = form == .full ? full : String(text.prefix(10))
        return #"<time datetime="\#(text)"\#(mark)>\#(shown)</time>"#
    }

    /// The place where the script shows drafts that can no longer be sent, to be copied.
    static func keptDrafts(_ t: Language) -> HTML {
        #"<label id="kept" hidden>\#(t("Your unsent text"))</label>"#
    }

    /// Renders a case's status as an icon and a label.
    static func status(_ status: CaseStatus?, _ t: Language) -> HTML {
        #"<span class="row status">\#(Icon.of(status).html())\#(t.word(for: status))</span>"#
    }

    /// Renders an avatar with the initials of `name`.
    static func face(_ name: String, isOurs: Bool, isLarge: Bool = false) -> HTML {
        let words = name.split { !$0.isLetter && !$0.isNumber }
        let initials = (words.prefix(1) + words.dropFirst().suffix(1)).compactMap(\.first)
        // A phone number has no initials.
        var sign: HTML =
            name.contains(where: \.isLetter)
            ? "\(String(initials).uppercased())" : Icon.person.html()
        if isOurs, Language.namesOfAIAgent.contains(name) { sign = Icon.program.html() }
        let cssClass = "\(isOurs ? " us" : "")\(isLarge ? " big" : "")"
        return
            #"<span class="face\#(cssClass)" aria-hidden="true">\#(sign)</span>"#
    }

    /// Shows a problem, or nothing if `text` is empty.
    static func alert(_ text: String) -> HTML {
        text.isEmpty ? .nothing : #"<p class="late" role="alert">\#(text)</p>"#
    }

    /// Folds away a server's own words, which are English in every language.
    static func technicalDetails(_ text: String, _ t: Language, id: String) -> HTML? {
        guard !text.isEmpty else { return nil }
        return """
            <details class="technical" id="\(id)"><summary>\(t("Technical details"))</summary>\
            <span lang="en" translate="no">\(text)</span></details>
            """
    }

    static func hidden(_ name: String, _ value: String) -> HTML {
        #"<input type="hidden" name="\#(name)" value="\#(value)">"#
    }
}
