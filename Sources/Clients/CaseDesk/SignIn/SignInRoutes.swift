import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// Signing in and out, and the pages that an email's links open.
    static let signIn = Area(loads: ["Customer", "SignIn"], routes: DeskRoutes.addSignIn)
}

extension DeskRoutes {
    fileprivate func addSignIn(to router: DeskRouter) {
        router.get("signin") { request, _ in
            html(SignInPage.html(language(of: request), key: client.makeKey()))
        }
        // The landing page of the links in mails.
        router.get("case") { request, _ in
            html(
                SignInPage.html(language(of: request), key: client.makeKey(), isForCustomers: true)
            )
        }
        // The pages that open when a customer clicks a link in a mail to accept or reject a
        // solution.
        for answer in SolutionAnswer.allCases {
            router.get("case/\(answer.rawValue)") { request, _ in
                html(SignInPage.html(language(of: request), key: client.makeKey(), answer))
            }
        }
        router.post("signin") { request, _ in try await signIn(request) }
        router.post("signout") { request, _ in try await signOut(request) }
    }

    /// The maximum size of the unauthenticated sign-in form, in bytes. It fits a token and a
    /// customer's comment on a solution.
    static let signInBytesMax = 32 << 10

    /// Exchanges the sign-in form's token for a session. If the form is submitted twice, both
    /// requests get the same session. Otherwise the second would fail for a single-use token.
    private func signIn(_ request: Request) async throws -> Response {
        let form = try await values(request, upTo: Self.signInBytesMax)
        let token = form["token"].trimmingCharacters(in: .whitespacesAndNewlines)
        do {
            let session = try await client.directory.signIn(
                options: CaseCallOptions(idempotencyKey: form["key"], token: token)
            )
            let me = try await identify(session.secret)
            if let answer = SolutionAnswer(rawValue: form["answer"]), !me.onlyCase.isEmpty {
                try await say(answer, form, on: CaseID(checking: me.onlyCase), session.secret)
            }
            var response = Response.redirect(to: Self.home(of: me))
            response.setCookie(
                try Session.cookie(
                    session.secret,
                    expiresAt: session.expiresAtMs,
                    now: now(),
                    isSecure: isSecure
                )
            )
            return response
        } catch let error as CaseClientError {
            let isWrong = error.code == .unauthenticated || error.code == .invalidArgument
            guard error.kind != .wrongStatus else {
                return html(SignInPage.closed(language(of: request)), status: .conflict)
            }
            guard isWrong else {
                return html(
                    ErrorPage.html(language(of: request), error),
                    status: Self.status(of: error)
                )
            }
            return html(
                SignInPage.html(language(of: request), key: client.makeKey(), isWrong: true),
                status: .unauthorized
            )
        }
    }

    /// Accepts or rejects a solution. If the case no longer allows this, the customer's words
    /// become a comment. Throws if the case has ended, so that the page keeps the words.
    private func say(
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

    /// Ends the session in the cluster. If that fails, the browser keeps its cookie and shows an
    /// error.
    private func signOut(_ request: Request) async throws -> Response {
        let token = request.cookies[Session.cookieName(isSecure: isSecure)]?.value ?? ""
        do throws(CaseClientError) {
            if !token.isEmpty {
                try await client.directory.signOut(options: CaseCallOptions(token: token))
            }
        } catch {
            // These two codes mean that the session has already ended or never existed, so signing
            // out can continue.
            guard error.code == .unauthenticated || error.code == .invalidArgument else {
                return html(
                    ErrorPage.html(language(of: request), error),
                    status: Self.status(of: error)
                )
            }
        }
        var response = Response.redirect(to: "/signin")
        response.setCookie(try Session.cookie("", expiresAt: 0, now: now(), isSecure: isSecure))
        return response
    }
}
