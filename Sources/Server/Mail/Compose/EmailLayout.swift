import CaseModel
import Foundation

/// The body of one of our emails. The text part and the HTML part are made from the same blocks, so
/// they say the same.
///
/// The HTML is one column without pictures. It sets no colour for the page or for its text, so a
/// mail program's dark mode applies. Styles are inline, because many mail programs drop `<style>`.
package struct EmailLayout: Sendable {
    /// A link that is a button in the HTML, and stands whole on its own line in the text.
    package struct Button: Sendable {
        let label: String
        let url: String

        package init(_ label: String, _ url: String) { (self.label, self.url) = (label, url) }
    }

    /// One paragraph or more. Blocks without content are left out.
    package enum Block: Sendable {
        /// A text by staff, with the markup of `ReplyFormat`.
        case text(String)
        /// An article of the knowledge base. The link is the title in the HTML, and the line below
        /// it in the text. `text` has no markup, and may be empty.
        case article(title: String, url: String?, text: String)
        /// A text without markup, for sentences that hold a name.
        case plain(String)
        /// A bold line, such as the question above buttons.
        case heading(String)
        /// Buttons in one row. The first is the primary one.
        case buttons([Button])
        /// Small print, without markup.
        case note(String)
        case quote(QuotedMessage)
    }

    /// The name above the HTML, and in the footer of both parts. May be empty.
    package var company: String
    /// The code for the HTML's `lang`, such as `sv`.
    package var languageCode: String
    package var blocks: [Block]
    /// Follows the company's name in the footer, such as a case's number. May be empty.
    package var reference = ""
    /// The last line, such as a case's tag. May be empty.
    package var footer = ""
    /// The index, among the email's files, of the first file of a quoted message.
    package var firstQuotedFile = 0

    package init(company: String, languageCode: String, _ blocks: [Block]) {
        (self.company, self.languageCode, self.blocks) = (company, languageCode, blocks)
    }

    private var senderLine: String {
        [company, reference].filter { !$0.isEmpty }.joined(separator: " | ")
    }

    private var footerLines: String {
        [senderLine, footer].filter { !$0.isEmpty }.joined(separator: "\n")
    }

    // MARK: Text

    var text: String {
        (blocks.map(Self.text) + [footerLines]).filter { !$0.isEmpty }.joined(separator: "\n\n")
            + "\n"
    }

    private static func text(of block: Block) -> String {
        switch block {
        case .text(let text), .plain(let text), .heading(let text), .note(let text): text
        case .article(let title, let url, let text):
            [title, url ?? "", text].filter { !$0.isEmpty }.joined(separator: "\n")
        case .buttons(let buttons):
            buttons.map { "\($0.label):\n\($0.url)" }.joined(separator: "\n\n")
        case .quote(let quote):
            (quote.heading + [""] + lines(of: quote.text).map { "> \($0)" }).joined(separator: "\n")
        }
    }

    private static func lines(of text: String) -> [Substring] {
        text.utf8.split(separator: 10, omittingEmptySubsequences: false).map {
            Substring($0.last == 13 ? $0.dropLast() : $0)
        }
    }

    // MARK: HTML

    private static let head = """
        <meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">\
        <meta name="color-scheme" content="light dark"><style>:root{color-scheme:light dark}\
        img{max-width:100%;height:auto}ul,ol{margin:4px 0}\
        @media(prefers-color-scheme:dark){.soft{color:#b3afa7!important}}</style>
        """
    private static let column = """
        max-width:600px;margin:0 auto;padding:16px;overflow-wrap:anywhere;font-size:16px;\
        line-height:1.5;font-family:-apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif
        """
    /// A grey that shows on white and on black.
    private static let rule = "solid #a8a49b"
    private static let soft = "color:#625f58;font-size:14px"

    /// Returns the HTML, and the indexes of the files that it shows as pictures.
    var html: (markup: String, pictures: Set<Int>) {
        var pictures: Set<Int> = []
        var body = Self.div(
            Self.lines(company),
            "padding:0 0 12px;border-bottom:1px \(Self.rule);font-size:18px;font-weight:600"
        )
        for block in blocks where !Self.text(of: block).isEmpty {
            body += html(of: block, &pictures)
        }
        // The last line is for programs, so it must not compete with the case's number.
        let tag =
            footer.isEmpty ? "" : #"<span style="font-size:11px">\#(Self.lines(footer))</span>"#
        body += Self.div(
            [Self.lines(senderLine), tag].filter { !$0.isEmpty }.joined(separator: "<br>"),
            "padding:12px 0 0;border-top:1px \(Self.rule)",
            isSoft: true
        )
        let markup = """
            <!doctype html><html lang="\(ReplyFormat.escaped(languageCode.utf8))">\
            <head>\(Self.head)</head><body style="margin:0"><div style="\(Self.column)">
            \(body)</div></body></html>

            """
        return (markup, pictures)
    }

    private func html(of block: Block, _ pictures: inout Set<Int>) -> String {
        switch block {
        case .text(let text): return Self.div(ReplyFormat.blocks(text), "white-space:pre-wrap")
        case .article(let title, let url, let text):
            let name = Self.lines(title)
            let link = url.flatMap(ReplyFormat.linkAttributes).map { "<a\($0)>\(name)</a>" }
            return Self.div(link ?? name, "font-weight:600") + Self.div(Self.lines(text))
        case .plain(let text): return Self.div(Self.lines(text))
        case .heading(let text): return Self.div(Self.lines(text), "font-weight:600")
        case .note(let text): return Self.div(Self.lines(text), isSoft: true)
        case .buttons(let buttons):
            let row = buttons.enumerated().map { Self.html(of: $1, isPrimary: $0 == 0) }
            return Self.div(row.joined(separator: " "))
        case .quote(let quote):
            let content =
                quote.html.isEmpty ? Self.lines(quote.text) : embedded(quote.html, &pictures)
            let style = "margin:8px 0 0;padding:0 0 0 12px;border-left:2px \(Self.rule)"
            return Self.div(
                Self.lines(quote.heading.joined(separator: "\n"))
                    + #"<blockquote type="cite" dir="auto" style="\#(style)">\#(content)</blockquote>"#,
                isSoft: quote.html.isEmpty
            )
        }
    }

    /// Borders give a button its size, because Outlook ignores the padding of a link.
    private static func html(of button: Button, isPrimary: Bool) -> String {
        let (ground, ink) = isPrimary ? ("#2257c4", "#ffffff") : ("#e3e7ee", "#1f1e1c")
        return """
            <a href="\(ReplyFormat.escaped(button.url.utf8))" style="display:inline-block;\
            margin:0 4px 8px 0;border:solid \(ground);border-width:10px 18px;border-radius:6px;\
            background:\(ground);color:\(ink);font-weight:600;text-decoration:none">\
            \(ReplyFormat.escaped(button.label.utf8))</a>
            """
    }

    private static func div(_ content: String, _ style: String = "", isSoft: Bool = false) -> String
    {
        guard !content.isEmpty else { return "" }
        let styles = ["margin:0 0 16px", style, isSoft ? soft : ""].filter { !$0.isEmpty }
        return """
            <div dir="auto"\(isSoft ? #" class="soft""# : "") \
            style="\(styles.joined(separator: ";"))">\(content)</div>

            """
    }

    private static func lines(_ text: String) -> String {
        lines(of: text).map { ReplyFormat.escaped($0.utf8) }.joined(separator: "<br>")
    }

    /// Turns the desk's form of sanitized HTML into that of an email. The searches match only real
    /// attributes, because the sanitizer has escaped every quotation mark in the text.
    private func embedded(_ clean: String, _ pictures: inout Set<Int>) -> String {
        let pieces = clean.replacingOccurrences(of: " data-src=\"", with: " src=\"")
            .replacingOccurrences(of: "<details><summary>…</summary>", with: "<div>")
            .replacingOccurrences(of: "</details>", with: "</div>")
            .replacingOccurrences(of: "<div data-p", with: "<div style=\"margin:1em 0\" data-p")
            .components(separatedBy: " data-file=\"")
        var html = pieces[0]
        for piece in pieces.dropFirst() {
            let digits = piece.prefix(while: \.isNumber)
            let index = firstQuotedFile + Int(UInt16(digits) ?? 0)
            pictures.insert(index)
            html += " src=\"cid:\(OutgoingMail.contentID(ofFile: index))"
            html += piece.dropFirst(digits.count)
        }
        return html
    }
}

extension OutgoingMail {
    /// Sets the text part and the HTML part. The caller adds the files.
    package mutating func setBody(_ layout: EmailLayout) {
        let rendered = layout.html
        (text, html, pictures) = (layout.text, rendered.markup, rendered.pictures)
    }
}
