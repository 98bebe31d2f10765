import CaseClient
import Hummingbird
import Translations

/// The customer's response to a solution, chosen through one of the two links in the solution mail.
enum SolutionAnswer: String, CaseIterable {
    case works
    case fails
}

/// The pages that the links in an email about a case open. The customer confirms with a button,
/// because mail scanners also open links.
enum CaseLinkPage {
    /// The browser resubmits an answer until a node responds, so the typed text is not lost.
    static func html(_ t: Language, company: String, key: String, _ answer: SolutionAnswer?) -> HTML
    {
        var fields: HTML =
            #"<p>\#(t("Read our answers, and write to us."))</p><button class="primary">\#(t("Open"))</button>"#
        if let answer {
            fields = """
                \(Frame.hidden("answer", answer.rawValue))
                <textarea name="text" maxlength="2000" aria-label="\(t("Write an answer"))" placeholder="\(t("Write an answer"))"></textarea>
                <button class="primary">\(answer == .works ? t("Yes, this solved it") : t("No, I still need help"))</button>
                """
        }
        return SignInPage.frame(
            t,
            company: company,
            title: t("Your case"),
            """
            <form class="ask-you" method="post" action="/signin" id="signin"\(answer == nil ? "" : " data-live")>
            <input name="token" type="hidden">\(Frame.hidden("key", key))\(fields)</form>
            """
        )
    }

    /// Tells a customer that their words were not sent, because the case has ended.
    static func closed(_ t: Language) -> HTML {
        let words: HTML = """
            <p role="alert">\(t("Your text was not sent.")) \(t("This case is closed. If you need more help, reply to one of our emails."))</p>
            """
        return SignInPage.frame(t, company: "", title: t("Your case"), words)
    }
}

extension DeskRoutes {
    func addCaseLinks(to router: DeskRouter) {
        for answer in [nil] + SolutionAnswer.allCases {
            router.get(RouterPath("case/\(answer?.rawValue ?? "")")) { request, _ in
                try await anonymous(request) { t in
                    let company = try await client.access.welcome().company
                    return html(
                        CaseLinkPage.html(t, company: company, key: client.makeKey(), answer)
                    )
                }
            }
        }
    }

    /// Accepts or rejects a solution. If the case no longer allows this, the customer's words
    /// become a comment. Throws if the case has ended, so that the page keeps the words.
    func say(
        _ answer: SolutionAnswer,
        _ form: FormValues,
        on caseID: CaseID,
        _ token: String
    ) async throws {
        let words = form["text"]
        do throws(CaseClientError) {
            try await client.cases.execute(
                answer == .works ? .acceptSolution(saying: words) : .rejectSolution(reason: words),
                on: caseID,
                options: CaseCallOptions(idempotencyKey: form["key"], token: token)
            )
        } catch {
            guard error.refused else { throw error }
            guard !words.allSatisfy(\.isWhitespace) else { return }
            let options = CaseCallOptions(idempotencyKey: "\(form["key"]) comment", token: token)
            try await client.cases.execute(.comment(words), on: caseID, options: options)
        }
    }
}
