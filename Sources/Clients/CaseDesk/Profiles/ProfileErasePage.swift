import CaseClient
import Translations
import WebPages

/// The pages of erasing a customer: the question before, the progress, and the result.
struct ProfileErasePage {
    let session: Session

    private var t: Language { session.t }

    /// Asks for confirmation. `found` counts the cases in the trash too.
    func question(_ found: CustomerResponse, _ form: Form) -> HTML {
        let customer = found.customer
        let (name, count) = (t.name(of: customer), Int(found.caseCount))
        let identities = customer.identities.map { identity -> HTML in
            let (icon, text) = t.words(forIdentity: identity)
            return #"<li>\#(icon.html())<span class="cut" translate="no">\#(text)</span></li>"#
        }
        let scope = t(
            "This erases the profile and \(count) case, with all messages and attachments. It can't be undone.",
            "This erases the profile and \(count) cases, with all messages and attachments. It can't be undone.",
            count: count
        )
        let path = ProfilePage.path(customer.id)
        return page(
            t("Erase \(name)?"),
            """
            <p>\(scope)</p><ul class="ways">\(identities)</ul><form class="form" method="post" action="\(path)/erase" novalidate>\
            \(form.field("sure", t("Erase this customer for good"), .checkbox))\
            <footer><button class="danger">\(t("Erase this customer"))</button><a class="button" href="\(path)">\(t("Cancel"))</a></footer></form>
            """
        )
    }

    /// Says how far a request has come with a customer who has very many cases.
    func progress(_ erasure: CustomerErasure) -> HTML {
        let count = Int(erasure.remaining)
        return page(
            t("The customer is not fully erased yet"),
            """
            <p role="status">\(t("\(count) case remains.", "\(count) cases remain.", count: count))</p>\
            <form method="post" action="\(ProfilePage.path(erasure.customer))/erase">\(Frame.hidden("sure", "on"))\
            <button class="primary">\(t("Continue"))</button></form>
            """
        )
    }

    /// Lists the data that the erasure could not reach.
    func result(_ erasure: CustomerErasure) -> HTML {
        func item(_ sentence: String, _ names: [HTML] = []) -> HTML {
            "<li>\(sentence)\(names.map { " \($0)" as HTML })</li>"
        }
        func names(_ all: [String]) -> [HTML] {
            [#"<b translate="no">\#(all.joined(separator: ", "))</b>"#]
        }
        var left = [
            item(
                t("Emails in the mailboxes at your email provider. Delete them there."),
                names(erasure.mailboxes)
            ),
            item(
                erasure.hasBackup
                    ? t("The backup, until its older copies expire.")
                    : t("Any copies of the data directory, and exported files.")
            ),
        ]
        if !erasure.otherCases.isEmpty {
            let links = erasure.otherCases.map {
                #"<a class="link" href="\#(DeskView.mine.path)/\#($0)">\#($0)</a>"# as HTML
            }
            left.append(
                item(t("Other customers' cases that mention them. Redact those messages."), links)
            )
        }
        if !erasure.requesters.isEmpty {
            left.append(
                item(t("Their account. An admin can remove it."), names(erasure.requesters))
            )
        }
        return page(
            t("The customer is erased"),
            """
            <p role="status">\(t("Their profile and all their cases are gone."))</p><h2>\(t("Their data may remain in"))</h2>\
            <ul class="remains">\(left)</ul><p><a class="button" href="\(DeskView.mine.path)">\(t("My cases"))</a></p>
            """
        )
    }

    private func page(_ title: String, _ content: HTML) -> HTML {
        ProfilePage.frame(
            session,
            title: title,
            #"<header><h1>\#(title)</h1></header><div class="form">\#(content)</div>"#
        )
    }
}
