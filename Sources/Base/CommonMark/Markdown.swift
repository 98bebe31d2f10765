/// A parsed text of staff's: `Markdown(article.text).html()`, or
/// `Markdown(message: text).plainText()`. Any input is valid.
package struct Markdown: Sendable {
    /// Begins the address of an image that is a file of the message.
    package static let imageScheme = "attachment:"
    /// Begins the address of an article's image. Its SHA-256 follows, in lowercase hexadecimal.
    package static let imageFolder = "/help/images/"

    enum Element: Equatable {
        case paragraph, quotation, emphasis, strong, strikethrough
        /// `number` is set if the author's is not the next one.
        case item(number: Int?)
        case heading(level: Int)
        /// `start` is nil for bullets. A tight list has no blank lines between its items.
        case list(start: Int?, isTight: Bool)
        case link(String)
        case table
        case row(isHeader: Bool)
        /// `alignment` is `left`, `center` or `right`.
        case cell(isHeader: Bool, alignment: String?)
    }

    /// A flat list instead of a tree, so that no depth of nesting can overflow the stack.
    enum Token {
        case open(Element)
        case close(Element)
        case text(String)
        case code(String)
        case codeBlock(String, language: String)
        case image(name: String, description: String)
        case articleImage(digest: String, description: String)
        /// An explicit `{#id}`.
        case anchor(String)
        case lineBreak, rule
    }

    let tokens: [Token]
    let images: [String]
    /// The message as it was written, if nothing in it is markup.
    let verbatim: String?
    /// Nil if the text is shown whole. Otherwise some of its markup is shown as text, and this is the
    /// reason, such as "has more than 10000 table cells".
    package let exceededLimit: String?

    /// Parses an article, which is CommonMark.
    package init(_ text: String) {
        (tokens, exceededLimit) = TokenReader.read(ParserInput(text, isMessage: false))
        (images, verbatim) = ([], nil)
    }

    /// Parses a reply, a note, a signature or the like. Its author may not have meant Markdown, so
    /// the rarer kinds of markup are text.
    ///
    /// `images` has the names of the message's files in their order, with an empty one for each that
    /// is no picture.
    package init(message text: String, images: [String] = []) {
        (tokens, exceededLimit) = TokenReader.read(ParserInput(text, isMessage: true))
        self.images = images
        func ink(_ text: String) -> Int { text.utf8.count { $0 > 32 } }
        // An escape or a character reference makes the shown text shorter.
        var missing = ink(text)
        let hasOnlyText = tokens.allSatisfy { token in
            switch token {
            case .text(let words): missing -= ink(words)
            case .open(.paragraph), .close(.paragraph), .lineBreak: break
            default: return false
            }
            return true
        }
        verbatim = hasOnlyText && missing == 0 ? text : nil
    }

    /// False for a message that reads the same as plain text.
    package var hasMarkup: Bool { verbatim == nil }

    /// The name of the first image that is not among the message's pictures.
    package var missingImage: String? {
        for case .image(let name, _) in tokens where index(ofImage: name) == nil { return name }
        return nil
    }

    func index(ofImage name: String) -> Int? { name.isEmpty ? nil : images.firstIndex(of: name) }

    /// The words that stand for an image where it can't be shown.
    static func placeholder(_ name: String, _ description: String) -> String {
        "[\(description.isEmpty ? name : description)]"
    }
}
