import CaseClient
import CommonMark
import Translations
import WebPages

/// The editor of every text that staff format: a `Field.Kind` whose value is Markdown.
///
/// The page has a textarea with the Markdown, which is all that a browser without scripts shows.
/// `rich-text.js` puts the formatted text in its place, so the area must load the folder `Editor`.
struct RichText {
    /// True for an article, which has headings and is read as full CommonMark. See `Markdown`.
    /// Its images are uploaded as soon as they are pasted.
    var hasHeadings = false
    /// True if a pasted or dropped image stands in the text, and is sent with the message's files.
    var hasImages = false
    /// False if the form shows `toolbar` in a place of its own, or not at all.
    var hasToolbar = true

    /// Returns Markdown as the HTML that the editor reads. `images` are the names of its pictures.
    func markup(of text: String, images: [String] = []) -> String {
        guard !text.isEmpty else { return "" }
        return (hasHeadings ? Markdown(text) : Markdown(message: text, images: images)).html(
            hasAnchors: hasHeadings
        )
    }

    /// The attribute from which a script inserts a message's Markdown into an editor.
    static func attribute(for markdown: String) -> HTML {
        #"data-html="\#(RichText().markup(of: markdown))""#
    }

    func html(around textarea: HTML, with markdown: String, _ t: Language) -> HTML {
        let headings: HTML? = hasHeadings ? " data-headings \(uploadTexts(t))" : nil
        let images: HTML? = hasImages ? " data-images" : nil
        let tools: HTML? = hasToolbar ? toolbar(t) : nil
        return """
            <rich-text data-html="\(markup(of: markdown))"\(headings)\(images) data-address="\(t("Link address"))" \
            data-apply="\(t("Apply"))" data-unlink="\(t("Remove link"))" \
            data-no-address="\(t("Enter a web address or an email address."))" \
            data-no-image="\(t("Images can stand only in replies, notes and articles."))">\
            \(tools)\(textarea)</rich-text>
            """
    }

    private func uploadTexts(_ t: Language) -> HTML {
        let size = ArticleImage.bytesMax >> 20
        return """
            data-bytes-max="\(ArticleImage.bytesMax)" data-uploading="\(t("Uploading the image…"))" \
            data-unfit="\(t("An image must be a PNG, JPEG, GIF or WebP file of at most \(size) MB."))" \
            data-full="\(t("There is no room for more images right now. Ask a supervisor."))" \
            data-failed="\(t("The image could not be uploaded. Try again."))" \
            data-description="\(t("Describe the image for people who can't see it"))"
            """
    }

    /// The buttons that format. They are one stop for Tab, and the arrow keys lead through them.
    func toolbar(_ t: Language) -> HTML {
        func button(_ format: String, _ icon: Icon, _ label: String, _ key: String) -> HTML {
            let title = key.isEmpty ? label : "\(label) (\(key))"
            return """
                <button type="button" class="icon bare" data-format="\(format)" aria-label="\(label)" \
                title="\(title)" tabindex="\(format == "bold" ? "0" : "-1")">\(icon.html())</button>
                """
        }
        var buttons = [
            button("bold", .bold, t("Bold"), "Ctrl B"),
            button("italic", .italic, t("Italic"), "Ctrl I"),
            button("link", .link, t("Link"), "Ctrl K"),
            button("bullets", .list, t("Bulleted list"), "Ctrl Shift 8"),
            button("numbers", .numbers, t("Numbered list"), "Ctrl Shift 7"),
            button("quote", .quote, t("Quote"), "Ctrl Shift 9"),
        ]
        if hasHeadings {
            buttons.append(button("heading", .heading, t("Heading"), "##"))
            buttons.append(button("code", .code, t("Code block"), ""))
            buttons.append(button("table", .table, t("Insert table or column"), ""))
            buttons.append(button("image", .image, t("Insert or describe image"), ""))
        }
        return
            #"<span class="formats" role="toolbar" aria-label="\#(t("Formatting"))">\#(buttons)</span>"#
    }
}
