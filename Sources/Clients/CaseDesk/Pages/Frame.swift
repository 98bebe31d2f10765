import CaseClient
import Foundation

/// The parts that all pages share.
enum Frame {
    /// Wraps `body` in a complete page. `reader` is the signed-in user; data that the browser
    /// stores is private to that user. `isDesk` is true for the list of cases and the conversation.
    static func page(
        _ phrases: Phrases,
        title: String,
        reader: Principal? = nil,
        isDesk: Bool = false,
        body: HTML
    ) -> HTML {
        """
        <!doctype html><html lang="\(phrases.code)" data-unanswered="\(phrases.noAnswer)" data-late="\(phrases.late)"
        \(reader.map { keeper(of: $0) } ?? .nothing)><head><meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1"><title>\(title) – CaseCluster</title>
        <link rel="icon" href="data:,"><link rel="stylesheet" href="\(Asset.style.path)">
        \(isDesk ? .nothing : #"<link rel="stylesheet" href="\#(Asset.pagesStyle.path)">"#)\(Asset.loading)</head>\(body)</html>
        """
    }

    /// Returns the HTML attributes for storing drafts in the browser: the user's name and the
    /// encryption key. A user who signed in through the link in a mail gets a separate set of
    /// drafts.
    private static func keeper(of reader: Principal) -> HTML {
        let name = reader.onlyCase.isEmpty ? reader.name : "\(reader.name) \(reader.onlyCase)"
        return
            #"data-reader="\#(name)" data-draft-key="\#(Data(reader.draftKey).base64EncodedString())""#
    }

    /// Display formats for a timestamp.
    enum TimeForm: String {
        /// Date and time.
        case full
        /// The time if the date is today, otherwise the date.
        case short
        /// Minutes remaining or overdue. Shown in red when overdue.
        case due
    }

    /// Renders a timestamp given in milliseconds. The script converts it to the user's time zone
    /// and format.
    static func time(_ milliseconds: Int64, _ form: TimeForm = .full) -> HTML {
        guard milliseconds > 0 else { return .nothing }
        let date = Date(timeIntervalSince1970: Double(milliseconds) / 1_000)
        let text = date.ISO8601Format()
        let mark: HTML = form == .full ? .nothing : #" data-form="\#(form.rawValue)""#
        return """
            <time datetime="\(text)"\(mark)>\(String(text.prefix(16)).replacing("T", with: " "))</time>
            """
    }

    /// The place where the script shows drafts that can no longer be sent, to be copied.
    static func keptDrafts(_ phrases: Phrases) -> HTML {
        #"<label id="kept" hidden>\#(phrases("Your unsent text", "Din oskickade text"))</label>"#
    }

    /// Renders a case's status as an icon and a label.
    static func status(_ status: CaseStatus?, _ phrases: Phrases) -> HTML {
        #"<span class="row status">\#(Icon.of(status).html())\#(phrases.word(for: status))</span>"#
    }

    /// Renders an avatar with the initials of `name`.
    static func face(_ name: String, isOurs: Bool, isLarge: Bool = false) -> HTML {
        let words = name.split { !$0.isLetter && !$0.isNumber }
        let initials = (words.prefix(1) + words.dropFirst().suffix(1)).compactMap(\.first)
        let cssClass = "\(isOurs ? " us" : "")\(isLarge ? " big" : "")"
        return
            #"<span class="face\#(cssClass)" aria-hidden="true">\#(String(initials).uppercased())</span>"#
    }

    /// Shows a problem, or nothing if `text` is empty.
    static func alert(_ text: String) -> HTML {
        text.isEmpty ? .nothing : #"<p class="late" role="alert">\#(text)</p>"#
    }

    static func hidden(_ name: String, _ value: String) -> HTML {
        #"<input type="hidden" name="\#(name)" value="\#(value)">"#
    }
}

/// The customer's response to a solution, chosen through one of the two links in the solution mail.
enum SolutionAnswer: String, CaseIterable {
    case works
    case fails
}

enum SignInPage {
    /// Renders the page that opens when a customer clicks the link in a mail to accept or reject a
    /// solution. The customer must confirm with a button, because mail scanners also open links.
    /// The browser resubmits the form until a node responds, so the typed text is not lost.
    static func html(_ phrases: Phrases, key: String, _ answer: SolutionAnswer) -> HTML {
        Frame.page(
            phrases,
            title: phrases.yourCase,
            body: """
                <body class="mine"><main><h1>\(phrases.yourCase)</h1>
                <form class="ask-you" method="post" action="/signin" id="signin" data-live><input name="token" type="hidden">
                \(Frame.hidden("key", key))\(Frame.hidden("answer", answer.rawValue))
                <textarea name="text" maxlength="2000" aria-label="\(phrases.writeAnswer)" placeholder="\(phrases.writeAnswer)"></textarea>
                <button class="primary">\(answer == .works ? phrases.itWorks : phrases.notYet)</button></form></main></body>
                """
        )
    }

    /// Tells a customer that their words were not sent, because the case has ended.
    static func closed(_ phrases: Phrases) -> HTML {
        let notSent = phrases("Your text was not sent.", "Din text skickades inte.")
        return Frame.page(
            phrases,
            title: phrases.yourCase,
            body:
                #"<body class="mine"><main><p role="alert">\#(notSent) \#(phrases.closedNow)</p></main></body>"#
        )
    }

    /// Renders the sign-in page. A sign-in link carries its token in the URL fragment, which
    /// browsers do not send, so a script copies the token into the form. `key` is the idempotency
    /// key for creating the session.
    static func html(
        _ phrases: Phrases,
        key: String,
        isWrong: Bool = false,
        isForCustomers: Bool = false
    ) -> HTML {
        let title = isForCustomers ? phrases.yourCase : phrases.signIn
        let hint = isForCustomers ? phrases.caseHint : phrases.tokenHint
        let field: HTML =
            isForCustomers
            ? #"<input name="token" type="hidden">"#
            : #"<label>\#(phrases.signInAs)<input name="token" type="password" required autocomplete="off"></label>"#
        let alertMarkup: HTML =
            isWrong ? #"<p class="late" role="alert">\#(phrases.tokenUnknown)</p>"# : .nothing
        return Frame.page(
            phrases,
            title: title,
            body: """
                <body class="mine"><main><h1>\(title)</h1>\(alertMarkup)
                <form class="ask-you" method="post" action="/signin" id="signin"><p>\(hint)</p>\(field)\(Frame.hidden("key", key))
                <button class="primary">\(isForCustomers ? phrases.openIt : phrases.signIn)</button></form></main></body>
                """
        )
    }
}

enum ErrorPage {
    /// Renders an error page. If the user (`reader`) has lost access to a case while writing on it,
    /// their unsent draft appears below the error.
    static func html(
        _ phrases: Phrases,
        _ error: CaseClientError,
        reader: Principal? = nil
    ) -> HTML {
        let title = error.code == .notFound ? phrases.gone : phrases.failed
        let reason = error.code == .notFound ? "" : phrases.refusal(error)
        return Frame.page(
            phrases,
            title: title,
            reader: reader,
            body: """
                <body class="mine"><main><h1>\(title)</h1><p>\(reason)</p>
                \(Frame.keptDrafts(phrases))<p><a class="button" href="/">\(phrases.goOn)</a></p></main></body>
                """
        )
    }
}
