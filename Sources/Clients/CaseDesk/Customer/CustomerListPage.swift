import CaseClient
import Translations
import WebPages

/// A customer's cases: the live ones, then the closed ones.
struct CustomerListPage: Component {
    let session: Session
    let list: ListResponse

    private var t: Language { session.t }

    var html: HTML {
        let isWhole = session.me.onlyCase.isEmpty
        let new: HTML? =
            isWhole
            ? #"<a class="button primary push" href="/my/new">\#(Icon.plus.html())\#(t("New case"))</a>"#
            : nil
        let more: HTML? =
            list.nextPageToken.isEmpty
            ? nil
            : #"<p><a class="button" href="/my?from=\#(list.nextPageToken)">\#(t("Show older cases"))</a></p>"#
        let signIn: HTML? =
            isWhole
            ? nil : #"<p><a class="link" href="/my/signin">\#(t("See all your cases"))</a></p>"#
        return CustomerFrame(session).page(
            title: t("Your cases"),
            """
            <header class="row"><h1>\(t("Your cases"))</h1>\(new)</header>\
            \(group(t("Current cases"), list.cases.filter { !$0.hasEnded }))\
            \(group(t("Earlier cases"), list.cases.filter(\.hasEnded)))\(more)\(signIn)\
            \(isWhole ? Self.unverifiedHint(t) : nil)
            """,
            linksToList: false
        )
    }

    /// Says why a case may be missing. Every customer gets it, so it tells of no stranger's case.
    static func unverifiedHint(_ t: Language) -> HTML? {
        let words = t("A chat or form appears here once you have answered our email about it.")
        return #"<p class="soft">\#(words)</p>"#
    }

    private func group(_ heading: String, _ cases: [Case]) -> HTML? {
        guard !cases.isEmpty else { return nil }
        let rows = cases.map { record -> HTML in
            """
            <li><a href="/my/\(record.id)"><b class="cut" translate="no">\(record.customerSubject(t))</b>\
            \(Frame.time(record.shownAt, .short))<span class="\(record.awaitsCustomer ? "tag" : "soft")">\
            \(record.customerStatus(t))</span><small translate="no">\(record.number)</small></a></li>
            """
        }
        return #"<section class="many"><h2>\#(heading)</h2><ul>\#(rows)</ul></section>"#
    }
}

/// The form with which a signed-in customer starts a case.
struct CustomerNewCasePage: Component {
    let session: Session
    let form: Form
    let key: String
    /// True if the page stands in for an empty list of cases.
    var replacesList = false

    var html: HTML {
        let t = session.t
        return CustomerFrame(session).page(
            title: t("New case"),
            """
            <h1>\(t("New case"))</h1><form class="composer" method="post" action="/my" novalidate>\
            \(Frame.hidden("key", key))\(Frame.alert(form.errors[""] ?? ""))\
            \(form.field("title", t("Subject"), isRequired: true))\
            \(form.field("text", t("How can we help?"), .paragraphs, isRequired: true))\
            <footer><button class="primary">\(t("Send"))</button></footer>\
            \(MessageBody.filePicker(t, takesPhotos: true))</form>\
            \(replacesList ? CustomerListPage.unverifiedHint(t) : nil)
            """
        )
    }
}
