import CaseAPI
import CommonMark
import Translations

/// The words with which a person's reply quotes the knowledge base.
package struct ArticleQuote: Sendable {
    /// The address under which customers reach the help center. Without one, a quote has no link.
    private let site: String
    /// The code of the customers' language, for an article that names none.
    private let language: String

    /// `fallbackSite` stands in for an empty setting `public-url`.
    package init(_ settings: [Setting], fallbackSite: String = "") {
        func value(_ name: String) -> String { settings.first { $0.name == name }?.value ?? "" }
        site = value("public-url").isEmpty ? fallbackSite : value("public-url")
        language = value("language")
    }

    /// Returns the article in Markdown. A public article ends with its link. Images keep their
    /// paths, for which the node attaches the files.
    package func text(of article: Article) -> String {
        let t = Language.named(article.language) ?? Language.named(language) ?? .english
        let page = article.public ? HelpLink.path(of: article.slug) : "/articles/\(article.slug)"
        // A message would show an anchor's definition as text.
        let anchors = /(?: ?\{#[^\s{}]{1,200}\}){1,20}$/.anchorsMatchLineEndings()
        let words = article.text.replacing(anchors, with: "")
        // A path or an anchor leads nowhere in an email.
        let text = Markdown.rewriting(words) { link -> String? in
            let address = link.address
            if link.isImage, ArticleImage.digest(ofPath: address) != nil { return nil }
            if address.hasPrefix("#") { return site + page + address }
            return address.hasPrefix("/") && !address.hasPrefix("//") ? site + address : nil
        }
        let link = article.public ? HelpLink.url(of: article.slug, at: site) : nil
        return (text.isEmpty ? article.title.escapedAsMarkdown : text)
            + (link.map { "\n\n" + t("Read more: \($0)") } ?? "")
    }
}
