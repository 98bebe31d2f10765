import Translations

/// The customer's response to a solution, chosen through one of the two links in the solution mail.
enum SolutionAnswer: String, CaseIterable {
    case works
    case fails
}

enum SignInPage {
    /// Renders the page that opens when a customer clicks the link in a mail to accept or reject a
    /// solution. The customer must confirm with a button, because mail scanners also open links.
    /// The browser resubmits the form until a node responds, so the typed text is not lost.
    static func html(_ t: Language, key: String, _ answer: SolutionAnswer) -> HTML {
        Frame.page(
            t,
            in: .signIn,
            title: t("Your case"),
            body: """
                <body class="mine"><main><h1>\(t("Your case"))</h1>
                <form class="ask-you" method="post" action="/signin" id="signin" data-live><input name="token" type="hidden">
                \(Frame.hidden("key", key))\(Frame.hidden("answer", answer.rawValue))
                <textarea name="text" maxlength="2000" aria-label="\(t("Write an answer"))" placeholder="\(t("Write an answer"))"></textarea>
                <button class="primary">\(answer == .works ? t("Yes, this solved it") : t("No, I still need help"))</button></form></main></body>
                """
        )
    }

    /// Tells a customer that their words were not sent, because the case has ended.
    static func closed(_ t: Language) -> HTML {
        let notSent = t("Your text was not sent.")
        return Frame.page(
            t,
            in: .signIn,
            title: t("Your case"),
            body:
                #"<body class="mine"><main><p role="alert">\#(notSent) \#(t("This case is closed. If you need more help, reply to one of our emails."))</p></main></body>"#
        )
    }

    /// Renders the sign-in page. A sign-in link carries its token in the URL fragment, which
    /// browsers do not send, so a script copies the token into the form. `key` is the idempotency
    /// key for creating the session.
    static func html(
        _ t: Language,
        key: String,
        isWrong: Bool = false,
        isForCustomers: Bool = false
    ) -> HTML {
        let title = isForCustomers ? t("Your case") : t("Sign in")
        let hint =
            isForCustomers
            ? t("Read our answers, and write to us.")
            : t("Open the link that your admin gave you, or paste your access token.")
        let field: HTML =
            isForCustomers
            ? #"<input name="token" type="hidden">"#
            : #"<label>\#(t("Access token"))<input name="token" type="password" required autocomplete="off"></label>"#
        let alertMarkup: HTML =
            isWrong
            ? #"<p class="late" role="alert">\#(t("That token is not known, or has ended."))</p>"#
            : .nothing
        return Frame.page(
            t,
            in: .signIn,
            title: title,
            body: """
                <body class="mine"><main><h1>\(title)</h1>\(alertMarkup)
                <form class="ask-you" method="post" action="/signin" id="signin"><p>\(hint)</p>\(field)\(Frame.hidden("key", key))
                <button class="primary">\(isForCustomers ? t("Open") : t("Sign in"))</button></form></main></body>
                """
        )
    }
}
