import CaseModel
import CommonMark
import Foundation

/// The body of one of our emails. The text part and the HTML part are made from the same blocks, so
/// they say the same.
///
/// The HTML is one column. It sets no colour for the page or for its text, so a mail program's dark
/// mode applies. Styles are inline, because many mail programs drop `<style>`.
package struct EmailLayout: Sendable {
    /// A link that is a button in the HTML, and stands whole on its own line in the text.
    package struct Button: Sendable {
        let label: String
        let url: String

        package init(_ label: String, _ url: String) { (self.label, self.url) = (label, url) }
    }

    /// The company's brand. Colors are `#rrggbb`.
    package struct Look: Sendable {
        package var color = Brand.usualColor
        /// The color of text on `color`.
        package var ink = "#ffffff"
        /// May be empty. The logo is never a part of the email: mail programs would list it as a
        /// file, and send it back with every reply.
        package var logoURL = ""
        /// The target of the logo and the name. May be empty.
        package var website = ""

        package init() {}
    }

    /// One paragraph or more. Blocks without content are left out.
    package enum Block: Sendable {
        /// A text by staff, in Markdown. `images` has a name for each of the email's first files,
        /// and an empty one for each that this text may not show.
        case text(String, images: [String] = [])
        /// An article of the knowledge base. The link is the title in the HTML, and the line below
        /// it in the text. `text` is Markdown, and may be empty.
        case article(title: String, url: String?, text: String)
        /// A text without markup, for sentences that hold a name.
        case plain(String)
        /// A bold line, such as the question above buttons.
        case heading(String)
        /// Buttons in one row. The first is the primary one.
        case buttons([Button])
        /// A link in small print, for a personal email.
        case link(Button)
        /// The choices of a satisfaction rating, from the worst of five to the best.
        case rating([Button])
        /// Small print, without markup.
        case note(String)
        case quote(QuotedMessage)
    }

    /// The name in the footer, and in the place of a logo. May be empty.
    package var company: String
    package var look = Look()
    /// True for a person's email. It begins with their words, and has the logo in its footer.
    package var isPersonal = false
    /// The code for the HTML's `lang`, such as `sv`.
    package var languageCode: String
    package var blocks: [Block]
    /// Follows the company's name in the footer, such as a case's number. May be empty.
    package var reference = ""
    /// The last line, which is for programs, such as a case's tag. May be empty.
    package var footer = ""
    /// The index, among the email's files, of the first file of a quoted message.
    package var firstQuotedFile = 0
    /// Stands before a link that is only a path, such as `https://help.example`.
    package var site = ""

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
        (blocks.map(text(of:)) + [footerLines]).filter { !$0.isEmpty }.joined(separator: "\n\n")
            + "\n"
    }

    private func text(of block: Block) -> String {
        switch block {
        case .text(let text, _): Markdown(message: text).plainText(site: site)
        case .plain(let text), .heading(let text), .note(let text): text
        case .article(let title, let url, let text):
            [title, url ?? "", Markdown(text).plainText(site: site, page: url ?? "")].filter {
                !$0.isEmpty
            }.joined(
                separator: "\n"
            )
        case .link(let link): "\(link.label):\n\(link.url)"
        case .buttons(let buttons), .rating(let buttons):
            buttons.map { "\($0.label):\n\($0.url)" }.joined(separator: "\n\n")
        case .quote(let quote):
            (quote.heading + [""] + Self.lines(of: quote.text).map { "> \($0)" }).joined(
                separator: "\n"
            )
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
        @media(prefers-color-scheme:dark){.soft{color:#b3afa7!important}\
        .second{background:#3a3d44!important;border-color:#3a3d44!important;color:#fff!important}}</style>
        """
    private static let column = """
        max-width:600px;padding:16px;overflow-wrap:anywhere;font-size:16px;\
        line-height:1.5;font-family:-apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif
        """
    /// A grey that shows on white and on black.
    private static let rule = "solid #a8a49b"
    private static let soft = "color:#625f58;font-size:14px"

    /// Returns the HTML, and the indexes of the files that it shows as pictures.
    var html: (markup: String, pictures: Set<Int>) {
        var pictures: Set<Int> = []
        var body = isPersonal ? "" : header
        for block in blocks where !text(of: block).isEmpty {
            body += html(of: block, &pictures)
        }
        body += htmlFooter
        let style = Self.column + (isPersonal ? "" : ";margin:0 auto")
        let markup = """
            <!doctype html><html lang="\(HTMLEscape.escaped(languageCode.utf8))">\
            <head>\(Self.head)</head><body style="margin:0"><div style="\(style)">
            \(body)</div></body></html>

            """
        return (markup, pictures)
    }

    private var header: String {
        Self.div(
            linked(logo(heightPixels: 40) ?? Self.lines(company)),
            "padding:0 0 12px;border-bottom:3px solid \(look.color);font-size:18px;font-weight:600"
        )
    }

    private var htmlFooter: String {
        let mark = isPersonal ? logo(heightPixels: 28).map { linked($0) + "<br>" } : nil
        let names = [linked(Self.lines(company)), Self.lines(reference)].filter { !$0.isEmpty }
        // Mail programs leave a hidden element out of a reply's quotation, but keep invisible text.
        let tag = """
            <br><span aria-hidden="true" style="font-size:1px;line-height:1px;color:transparent;\
            opacity:0">\(Self.lines(footer))</span>
            """
        return Self.div(
            (mark ?? "") + names.joined(separator: " | ") + (footer.isEmpty ? "" : tag),
            "padding:12px 0 0;border-top:1px \(Self.rule)",
            isSoft: true
        )
    }

    /// Outlook reads only the attribute `height`. The white ground keeps a dark logo visible in dark
    /// mode.
    private func logo(heightPixels: Int) -> String? {
        guard !look.logoURL.isEmpty else { return nil }
        return """
            <img src="\(Self.lines(look.logoURL))" alt="\(Self.lines(company))" \
            height="\(heightPixels)" style="width:auto;height:auto;max-width:\(5 * heightPixels)px;\
            max-height:\(heightPixels)px;border:4px solid #ffffff;border-radius:6px;margin-left:-4px;\
            background:#ffffff;color:#1f1e1c;vertical-align:middle">
            """
    }

    private func linked(_ content: String) -> String {
        guard !content.isEmpty, !look.website.isEmpty else { return content }
        let style = "color:inherit;text-decoration:none"
        return #"<a href="\#(Self.lines(look.website))" style="\#(style)">\#(content)</a>"#
    }

    private func html(of block: Block, _ pictures: inout Set<Int>) -> String {
        switch block {
        case .text(let text, let images):
            return html(of: Markdown(message: text, images: images), &pictures)
        case .article(let title, let url, let text):
            let name = Self.lines(title)
            let link = url.flatMap(HTMLEscape.linkAttributes).map { "<a\($0)>\(name)</a>" }
            return Self.div(link ?? name, "font-weight:600")
                + html(of: Markdown(text), page: url ?? "", &pictures)
        case .plain(let text): return Self.div(Self.lines(text))
        case .heading(let text): return Self.div(Self.lines(text), "font-weight:600")
        case .note(let text): return Self.div(Self.lines(text), isSoft: true)
        case .buttons(let buttons):
            let row = buttons.enumerated().map { html(of: $1, isPrimary: $0 == 0) }
            return Self.div(row.joined(separator: " "))
        case .link(let link):
            let (url, label) = (Self.lines(link.url), Self.lines(link.label))
            return Self.div(#"<a href="\#(url)" style="color:inherit">\#(label)</a>"#, isSoft: true)
        case .rating(let choices): return Self.div(Self.html(ofRating: choices))
        case .quote(let quote):
            let content =
                quote.html.isEmpty
                ? Self.lines(quote.text)
                : Self.embedded(quote.html, from: firstQuotedFile, &pictures)
            let style = "margin:8px 0 0;padding:0 0 0 12px;border-left:2px \(Self.rule)"
            return Self.div(
                Self.lines(quote.heading.joined(separator: "\n"))
                    + #"<blockquote type="cite" dir="auto" style="\#(style)">\#(content)</blockquote>"#,
                isSoft: quote.html.isEmpty
            )
        }
    }

    /// The faces are characters, so they show where pictures are blocked. Only a table keeps them in
    /// one row in Outlook.
    private static func html(ofRating choices: [Button]) -> String {
        let cells = zip(["😠", "😞", "😐", "😊", "😀"], choices).map { face, choice -> String in
            """
            <td width="20%" align="center" valign="top"><a href="\(lines(choice.url))" \
            style="display:block;color:inherit;font-size:13px;line-height:1.25;text-decoration:none">\
            <span aria-hidden="true" style="font-size:32px;line-height:44px">\(face)</span><br>\
            \(lines(choice.label))</a></td>
            """
        }
        return """
            <table role="presentation" cellpadding="0" cellspacing="0" width="360" \
            style="width:100%;max-width:360px;margin-top:-8px"><tr>\(cells.joined())</tr></table>
            """
    }

    /// The renderer has escaped every `<` of the text, so the searches match only real tags.
    private func html(
        of markdown: Markdown,
        page: String = "",
        _ pictures: inout Set<Int>
    ) -> String {
        var html = markdown.html(site: site, page: page)
        for (tag, style) in Self.textStyles {
            html = html.replacingOccurrences(of: "<\(tag)", with: "<\(tag) style=\"\(style)\"")
        }
        return Self.div(Self.embedded(html, from: 0, &pictures), "white-space:pre-wrap")
    }

    private static let textStyles = [
        ("blockquote", "margin:16px 0;padding:0 0 0 12px;border-left:2px \(rule)"),
        ("pre", "padding:8px 12px;border-radius:6px;background:#8882;white-space:pre-wrap"),
        ("img", "max-width:100%;height:auto;vertical-align:bottom"),
        ("h2", "margin:16px 0 8px;font-size:19px"), ("h3", "margin:16px 0 8px;font-size:17px"),
        ("table", "margin:16px 0;border-collapse:collapse;overflow-wrap:normal"),
        // The attribute tells `th` from `thead`.
        ("td", cell), (#"th scope="col""#, cell),
    ]
    private static let cell = "padding:4px 8px;border:1px \(rule);vertical-align:top"

    /// Borders give a button its size, because Outlook ignores the padding of a link.
    private func html(of button: Button, isPrimary: Bool) -> String {
        let (ground, ink) = isPrimary ? (look.color, look.ink) : ("#e3e7ee", "#1f1e1c")
        let kind = isPrimary ? "" : #" class="second""#
        return """
            <a href="\(HTMLEscape.escaped(button.url.utf8))"\(kind) style="display:inline-block;\
            margin:0 4px 8px 0;border:solid \(ground);border-width:10px 18px;border-radius:6px;\
            background:\(ground);box-shadow:0 0 0 1px #88888844;color:\(ink);font-weight:600;\
            text-decoration:none">\
            \(HTMLEscape.escaped(button.label.utf8))</a>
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
        lines(of: text).map { HTMLEscape.escaped($0.utf8) }.joined(separator: "<br>")
    }

    /// Turns the desk's form of sanitized HTML into that of an email. The searches match only real
    /// attributes, because the sanitizer has escaped every quotation mark in the text.
    private static func embedded(
        _ clean: String,
        from firstFile: Int,
        _ pictures: inout Set<Int>
    ) -> String {
        let pieces = clean.replacingOccurrences(of: " data-src=\"", with: " src=\"")
            .replacingOccurrences(of: "<details><summary>…</summary>", with: "<div>")
            .replacingOccurrences(of: "</details>", with: "</div>")
            .replacingOccurrences(of: "<div data-p", with: "<div style=\"margin:1em 0\" data-p")
            .components(separatedBy: " data-attachment=\"")
        var html = pieces[0]
        for piece in pieces.dropFirst() {
            let digits = piece.prefix(while: \.isNumber)
            let index = firstFile + Int(UInt16(digits) ?? 1) - 1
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
