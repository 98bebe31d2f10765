import CaseClient
import CommonMark
import Foundation
import Translations
import WebPages

/// Renders the body of a message: its formatted text, its collapsed quoted text and its
/// attachments.
struct MessageBody {
    /// The maximum number of attachments that get a preview. Further images are listed as files.
    private static let picturesMax = 50
    private static let endingCharactersMax = 12
    private static let blockBytesMax = 8_000

    let t: Language
    let caseID: CaseID
    let entry: Entry
    /// The text or its HTML with its @mentions highlighted, if it has any.
    var highlighted: HTML?
    /// The first part of its files' paths: `my` on a customer's page.
    var root = "cases"

    private var path: String { "/\(root)/\(caseID)/entries/\(entry.number)" }

    var html: HTML {
        guard !entry.isRedacted else {
            return #"<p class="text soft"><i>\#(t("This message was removed."))</i></p>"#
        }
        if let articles {
            return #"<section class="text rich staff articles">\#(articles)</section>"#
        }
        guard entry.plainText == nil else {
            return #"<section class="text rich staff">\#(formatted())</section>\#(files)"#
        }
        guard entry.html.isEmpty else {
            let remote: HTML =
                entry.html.contains("<img data-src=")
                ? #"<small><a class="link" href="\#(path)/pictures" data-beside>\#(t("Load pictures from the internet (the sender may notice)"))</a></small>"#
                : .nothing
            // Let staff see the email's plain-text version too, because it may say something
            // different from the HTML. AI agents and forwarded emails use the plain text.
            let plain = entry.hasOriginalEmail ? fold(t("As plain text")) : .nothing
            return
                #"<section class="text rich">\#(formatted())</section>\#(plain)\#(remote)\#(files)"#
        }
        let quotation = entry.detail("quoted_lines").map { _ in fold(t("Show quoted text")) }
        return
            #"<p class="text">\#(highlighted ?? Self.blocks(of: entry.text))</p>\#(quotation)\#(files)"#
    }

    /// An AI agent's message or an acknowledgement as the customer reads it: with the article that
    /// it quotes, or those that it offers.
    private var articles: HTML? {
        let isAcknowledgement = entry.role == .intake
        guard let use = entry.articles,
            isAcknowledgement || entry.role == .aiAgent && entry.channel != .email
        else { return nil }
        if let article = use.article {
            let title: HTML? =
                article.title.isEmpty
                ? nil
                : #"<p translate="no"><b><a href="\#(HelpLink.path(of: article.slug))" target="_blank">\#(article.title)</a></b></p>"#
            let text = Markdown(entry.text).html(topHeading: 3, opensNewTab: true)
            return "\(title)\(HTML(stringLiteral: text))"
        }
        let titles = use.offered.map { article -> HTML in
            #"<li dir="auto"><a href="\#(HelpLink.path(of: article.slug))" target="_blank">\#(article.title)</a></li>"#
        }
        guard !titles.isEmpty else { return nil }
        let text = Markdown(message: entry.text).html(topHeading: 3, opensNewTab: true)
        let words: HTML? = isAcknowledgement ? HTML(stringLiteral: text) : nil
        return "\(words)<p>\(t("These articles may help"))</p><ul>\(titles)</ul>"
    }

    /// Renders a long text as several blocks, which end at line breaks where there are any. A browser
    /// orders the right-to-left runs of one block in time that grows with the square of their number.
    static func blocks(of text: String) -> HTML {
        guard text.utf8.count > blockBytesMax else { return "\(text)" }
        var rest = Array(text.utf8)[...]
        var blocks: [HTML] = []
        while !rest.isEmpty {
            var end = min(rest.endIndex, rest.startIndex + blockBytesMax)
            if end < rest.endIndex, let last = rest[..<end].lastIndex(of: 10) { end = last + 1 }
            while end < rest.endIndex, rest[end] & 0xC0 == 0x80 { end -= 1 }
            blocks.append(
                #"<span class="block">\#(String(decoding: rest[..<end], as: UTF8.self))</span>"#
            )
            rest = rest[end...]
        }
        return "\(blocks)"
    }

    /// Renders a collapsed section that loads the email's full plain text when it is expanded.
    private func fold(_ title: String) -> HTML {
        #"<details class="quoted" id="text-\#(caseID)-\#(entry.number)" data-source="\#(path)/text"><summary>\#(title)</summary><p></p></details>"#
    }

    /// Returns the message's HTML for display. The string replacements below match only real tags,
    /// because the node has sanitized the HTML and escaped every `<` in its text.
    func formatted(loadsPictures: Bool = false) -> HTML {
        var text = highlighted?.text ?? entry.html
        for (position, file) in zip(1..., entry.attachments) where file.isRedacted {
            let image = "<img data-attachment=\"\(position)\""
            text = text.replacingOccurrences(of: image, with: "<img hidden")
        }
        text = text.replacingOccurrences(
            of: "<img data-attachment=\"",
            with: "<img loading=\"lazy\" src=\"\(path)/attachments/"
        )
        text = text.replacingOccurrences(
            of: "<details>",
            with: "<details class=\"quoted\" id=\"quote-\(caseID)-\(entry.number)\">"
        )
        if loadsPictures {
            text = text.replacingOccurrences(of: "<img data-src=", with: "<img src=")
        }
        return HTML(stringLiteral: text)
    }

    /// The positions of the attachments that the message's HTML shows in their places.
    private var placedPictures: Set<Int> {
        let start = "img data-attachment=\"".utf8
        let tags = entry.html.utf8.split(separator: UInt8(ascii: "<")).filter {
            $0.starts(with: start)
        }
        return Set(
            tags.compactMap {
                Int(Substring($0.dropFirst(start.count).prefix { $0 != UInt8(ascii: "\"") }))
            }
        )
    }

    var files: HTML {
        guard !entry.attachments.isEmpty else { return .nothing }
        let placed = placedPictures
        // An email's pictures stay in the list, because its sender may have made them tiny.
        let listed = zip(1..., entry.attachments).filter { position, _ in
            entry.plainText == nil || !placed.contains(position)
        }
        guard !listed.isEmpty else { return .nothing }
        let items = listed.map { position, file -> HTML in
            guard !file.isRedacted else {
                return #"<li class="soft"><i>\#(t("Attachment removed"))</i></li>"#
            }
            let address = "\(path)/attachments/\(position)"
            let isPicture = file.isPicture
            let isShown = isPicture && position <= Self.picturesMax && !placed.contains(position)
            let picture: HTML =
                isShown ? #"<img src="\#(address)" alt="" loading="lazy">"# : .nothing
            let isSound = entry.call != nil || file.contentType.hasPrefix("audio/")
            // The browser loads only a voicemail in advance, to show its length.
            let player: HTML? =
                isSound
                ? #"<audio controls preload="\#(entry.call == nil ? "none" : "metadata")" src="\#(address)" aria-label="\#(file.fileName)"></audio>"#
                : nil
            // The extension decides what opens a saved file, so it stands apart from the sender's name.
            let ending = file.fileName.split(separator: ".").dropFirst().last.map {
                "\($0.prefix(Self.endingCharactersMax).uppercased()) · "
            }
            let size = Frame.size(UInt64(file.size))
            // The attribute `download` would save an error page as the file. A new tab shows the
            // error, and closes by itself if the file arrives.
            let save: HTML = #"href="\#(address)?download=yes" target="_blank""#
            let failure = t("This picture can't be shown right now.")
            let show: HTML = #"href="\#(address)" data-beside data-picture="\#(failure)""#
            return """
                <li>\(player)<a \(isPicture ? show : save)>\(picture)<span>\(file.fileName)</span></a>
                <a class="link" \(save) aria-label="\(t("Download \(file.fileName)"))">\(t("Download")) · \(ending ?? "")\(size)</a></li>
                """
        }
        return #"<ul class="files">\#(items)</ul>"#
    }

    /// Renders the buttons for attaching files to a form. files.js lists the chosen files next to
    /// the buttons.
    static func filePicker(
        _ t: Language,
        takesPhotos: Bool = false
    ) -> HTML {
        let photo: HTML =
            takesPhotos
            ? #"<label class="button bare">\#(t("Take a photo"))<input class="unseen" type="file" accept="image/*" capture="environment"></label>"#
            : .nothing
        return """
            <div class="attach" data-remove="\(t("Remove \("{}")"))" data-limit="\(t("At most 20 files, of 25 MB in all."))"><label class="button bare">\(Icon.clip.html())\(t("Attach files"))<input
            class="unseen" type="file" multiple></label>\(photo)<span></span></div>
            """
    }
}
