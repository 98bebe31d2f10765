import CaseClient
import Translations
import WebPages

/// The page on which staff find the customer who is the same person as another one.
struct ProfileMergePage {
    let session: Session
    let forms: ProfileForms
    /// The text of the search field.
    let words: String
    let matches: [Customer]
    /// True if the user tried to add `words` to the profile, but another profile has it.
    let isTaken: Bool

    private var t: Language { session.t }

    /// The URL to which a form leads when `identity` belongs to another profile.
    static func path(_ customer: String, taken identity: String) -> String {
        "\(ProfilePage.path(customer))/merge?taken=1&q=\(DeskView.encoded(identity))"
    }

    var html: HTML {
        let name = t.name(of: forms.customer)
        let (title, back) = (
            t("Merge \(name) with another customer"), ProfilePage.path(forms.customer.id)
        )
        let taken: HTML? =
            isTaken
            ? #"<p class="soon" role="status">\#(t("\(words) is in another customer's profile. If they are the same person, merge the two."))</p>"#
            : nil
        let field = Form(t, FormValues(["q": words]))
            .field("q", t("Name, company, email address or phone number"), .line("search"))
        let empty: HTML? =
            matches.isEmpty && !words.isEmpty
            ? #"<p class="soft">\#(t("No other customer matches."))</p>"# : nil
        return ProfilePage.frame(
            session,
            title: title,
            """
            <header><h1>\(title)</h1></header><div id="notice" role="alert" hidden></div><div class="form">\(taken)\
            <p>\(t("The two become one customer, with the contact details, notes and cases of both. The customer gets no new access, and you can undo it."))</p>\
            <form class="lookup" action="\(back)/merge">\(field)<button>\(t("Search"))</button></form>\
            <ul class="matches">\(matches.map(row))</ul>\(empty)<p><a class="button" href="\(back)">\(t("Cancel"))</a></p></div>
            """
        )
    }

    private func row(_ other: Customer) -> HTML {
        let name = t.name(of: other)
        let details = [other.company] + other.identities.map { t.words(forIdentity: $0).text }
        return """
            <li class="row">\(Frame.face(name, isOurs: false))<p><a class="link" href="\(ProfilePage.path(other.id))">\(name)</a><br>\
            <small translate="no">\(details.filter { !$0.isEmpty }.joined(separator: " · "))</small></p>\(forms.mergeButton(other))</li>
            """
    }
}
