/// The addresses of the help center's pages.
package enum HelpLink {
    /// The path of the list and the search.
    package static let home = "/help"

    /// The path of a public article's page. An article's slug needs no escaping.
    package static func path(of id: String) -> String { "\(home)/\(id)" }

    /// The path of a category's page. A category's slug needs no escaping either.
    package static func path(ofCategory slug: String) -> String { "\(home)/categories/\(slug)" }

    /// The link for an email or a reply, or nil if `site`, the setting `public-url`, is empty.
    package static func url(of id: String, at site: String) -> String? {
        site.isEmpty ? nil : site + path(of: id)
    }
}
