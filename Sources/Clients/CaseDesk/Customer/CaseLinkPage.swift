import Translations
import WebPages

/// The customer's response to a solution, chosen through one of the two buttons in its email.
enum SolutionAnswer: String, CaseIterable {
    case works
    case fails

    /// The words of the button that confirms the response.
    func label(_ t: Language) -> String {
        self == .works ? t("Yes, this solved it") : t("No, I still need help")
    }
}

/// The page that a link in an email about a case opens.
///
/// The customer confirms with a button, because mail scanners open links too. The token is in the
/// URL's fragment, which browsers never send, so a script copies it and fetches the subject.
struct CaseLinkPage: Component {
    let frame: CustomerFrame
    /// Nil for the link that only opens the case.
    let answer: SolutionAnswer?
    let form: Form
    let key: String

    private var t: Language { frame.t }

    var html: HTML {
        let pasted = form.field("link", t("Paste the link from our email"))
        // The script repeats a form with `data-live` until a node responds, so no text is lost.
        return frame.page(
            title: t("Your case"),
            """
            <h1 id="subject">\(t("Your case"))</h1>\
            <form class="ask-you" method="post" action="/signin" id="case-link"\(answer == nil ? "" : " data-live")>\
            \(Frame.hidden("token", form["token"]))\(Frame.hidden("key", key))\
            \(Frame.hidden("answer", answer?.rawValue ?? ""))\(Frame.alert(form.errors[""] ?? ""))\
            \(request)\(form["token"].isEmpty ? "<noscript>\(pasted)</noscript>" as HTML : nil)\
            <button class="primary">\(button)</button></form>\
            <p><a class="link" href="/my/signin">\(t("See all your cases"))</a></p>
            """
        )
    }

    private var request: HTML {
        guard let answer else { return "<p>\(t("Read the conversation, and write to us."))</p>" }
        let (heading, label) =
            answer == .works
            ? (
                t("Good to hear! Confirm below, and we close the case."),
                t("Anything to add? (optional)")
            )
            : (
                t("Sorry about that. Confirm below, and we continue."),
                t("What is still wrong? (optional)")
            )
        let field = form.field("text", label, .paragraphs, attributes: #"maxlength="2000""#)
        return "<h2>\(heading)</h2>\(field)"
    }

    private var button: String { answer?.label(t) ?? t("View your case") }
}
