import CaseClient
import Translations
import WebPages

/// The page on which staff or customers ask for a sign-in link, and which those links open.
///
/// A link's secret is in its fragment, which browsers do not send. `link.js` therefore moves it into
/// one of the page's templates.
struct SignInPage {
    enum Audience: String {
        case staff
        case customer

        var path: String { self == .staff ? "/signin" : "/my/signin" }
        /// The URL that the form with the email address posts to.
        var requestPath: String { self == .staff ? "/signin/email" : path }
    }

    let audience: Audience
    let welcome: WelcomeResponse
    /// The fields `email` and `token`. An error without a field is about a link that did not work.
    var form: Form
    /// The idempotency key of the session.
    let key: String

    private var t: Language { form.t }

    var html: HTML {
        Self.frame(
            t,
            company: welcome.company,
            for: audience,
            title: audience == .staff ? t("Sign in") : t("See your cases"),
            """
            <div data-sign-in>\(Frame.alert(form.errors[""] ?? ""))\(byEmail)\(audience == .staff ? otherWays : nil)</div>
            \(templates)
            """
        )
    }

    /// The page after a request. It must not reveal whether the address is known.
    var sent: HTML {
        let address = form["email"]
        let words =
            audience == .staff
            ? t("If \(address) belongs to an account, a sign-in link is on its way.")
            : t("A sign-in link is on its way to \(address).")
        return Self.frame(
            t,
            company: welcome.company,
            for: audience,
            title: t("Check your email"),
            """
            <div data-sign-in><p role="status">\(words)</p>
            <p>\(t("Open it in this browser within 10 minutes. It works once."))</p>
            <p class="soft">\(t("No email? Look in your spam folder. An address gets at most three links an hour."))</p>
            <p><a class="link" href="\(audience.path)">\(t("Try again"))</a></p></div>\(templates)
            """
        )
    }

    /// Wraps the content of a page for somebody who is not signed in.
    static func frame(
        _ t: Language,
        company: String,
        for audience: Audience = .staff,
        title: String,
        _ content: HTML
    ) -> HTML {
        let fallback = audience == .staff ? "CaseCluster" : t("Customer support")
        let site = company.isEmpty ? fallback : company
        return Frame.page(
            t,
            in: .signIn,
            title: title,
            site: site,
            body: """
                <body class="mine sign-in"><header class="top"><b translate="no">\(site)</b></header>
                <main><h1>\(title)</h1>\(content)</main></body>
                """
        )
    }

    private var byEmail: HTML {
        guard welcome.emailsLinks else { return "<p>\(withoutEmail)</p>" }
        let intro =
            audience == .staff
            ? t("We email you a link. You need no password.")
            : t("We email you a link to all your cases, where you can also start a new one.")
        let email = form.field(
            "email",
            t("Email address"),
            .line("email"),
            isRequired: true,
            attributes: #"autocomplete="email" maxlength="254""#
        )
        return """
            <p>\(intro)</p><form class="form" method="post" action="\(audience.requestPath)" novalidate>\(email)
            <button class="primary">\(t("Email me a sign-in link"))</button></form>
            """
    }

    private var withoutEmail: String {
        guard audience == .staff else {
            return t("We can't email you a sign-in link at the moment. Please contact us directly.")
        }
        return welcome.awaitsSetup
            ? t("This desk has no account yet. Open the setup link that casenode printed.")
            : t("This desk can't email sign-in links yet. Ask an admin to create one for you.")
    }

    private var otherWays: HTML {
        let token = form.field(
            "token",
            t("Access token"),
            .line("password"),
            hint: t(
                "If no admin can sign in, use the file admin.token in a node's data directory."
            ),
            isRequired: true,
            attributes: #"autocomplete="off""#
        )
        let forCustomers: HTML = """
            <p><a class="link" href="\(Audience.customer.path)">\(t("Are you a customer? See your cases"))</a></p>
            """
        return """
            <details\(form.errors["token"] == nil ? "" : " open")><summary>\(t("Use an access token"))</summary>
            <form class="form" method="post" action="/signin" novalidate>\(Frame.hidden("key", key))\(Frame.hidden("typed", "yes"))
            \(token)<button>\(t("Sign in"))</button></form></details>\(welcome.emailsLinks ? forCustomers : nil)
            """
    }

    /// An invitation waits for a click, because a mail scanner would use it up. A requested link
    /// needs none: it works only with the cookie of the browser that asked.
    private var templates: HTML {
        func template(_ kind: String, _ action: String, _ words: String) -> HTML {
            """
            <template data-link="\(kind)"><p>\(words)</p><form class="form" method="post" action="\(action)">\(Frame.hidden("key", key))\
            \(Frame.hidden("for", audience.rawValue))<input type="hidden" name="token"><button class="primary">\(t("Sign in"))</button></form></template>
            """
        }
        return """
            \(template("invitation", "/signin", t("Welcome! This link signs you in, in this browser.")))\
            \(template("requested", "/signin/link", t("Signing you in…")))
            <noscript><p class="soft">\(t("Sign-in links need JavaScript. Without it, paste the text after # as the token."))</p>
            <form class="form" method="post" action="/signin/link">\(Frame.hidden("key", key))\(Frame.hidden("for", audience.rawValue))
            <label>\(t("Token from the link"))<input name="token" autocomplete="off"></label><button>\(t("Sign in"))</button></form></noscript>
            """
    }
}
