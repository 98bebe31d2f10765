import CaseClient
import Foundation
import Hummingbird
import Translations

// The links in an email about a case. Opening one writes nothing in the cluster: its session is
// sealed into a cookie.
extension DeskRoutes {
    func addCaseLinks(to router: DeskRouter) {
        let choices: [EmailChoice?] = [nil] + EmailChoice.all.map { Optional($0) }
        for choice in choices {
            let path = choice?.path ?? "/case"
            addCaseLink(to: router, at: path, choice, in: nil)
            for language in Language.all {
                addCaseLink(to: router, at: "/\(language.code)\(path)", choice, in: language)
            }
        }
        router.post("my/:case/signout") { request, context in
            try await anonymous(request) { _ in
                let caseID = try CaseID(checking: context.parameters.require("case"))
                let link = request.cookies[Session.linkCookieName(isSecure: isSecure)]?.value
                guard let link else { return try await signOut(sessionToken(of: request)) }
                return try await signOut(link, onlyCase: caseID)
            }
        }
    }

    /// `emailed` is the language that the link names. It comes before the browser's.
    private func addCaseLink(
        to router: DeskRouter,
        at path: String,
        _ choice: EmailChoice?,
        in emailed: Language?
    ) {
        router.get(RouterPath(path)) { request, _ in
            let t = emailed ?? language(of: request)
            return html(CaseLinkPage(frame: await publicFrame(t), path: path, form: Form(t)).html)
        }
        // A mail scanner would report the link as broken.
        router.head(RouterPath(path)) { _, _ in Response(status: .ok) }
        publicForm(router, path) { form in
            try await openCaseLink(Form(emailed ?? form.t, form.values), at: path, choice, emailed)
        }
    }

    /// Returns the token of the link that opened the request's case. Nil if there is none, or if the
    /// customer has signed in and needs none.
    func linkToken(of request: Request) async -> String? {
        guard let link = request.cookies[Session.linkCookieName(isSecure: isSecure)]?.value else {
            return nil
        }
        let parts = request.uri.path.split(separator: "/")
        guard parts.count > 1, parts[0] == "my", let caseID = CaseID(String(parts[1])) else {
            return nil
        }
        return await isCustomer(sessionToken(of: request), of: caseID) ? nil : link
    }

    private func isCustomer(_ token: String, of caseID: CaseID) async -> Bool {
        guard !token.isEmpty else { return false }
        do {
            // Only the copy for staff has a stage.
            return try await client.cases.get(caseID, options: .init(token: token)).stage == nil
        } catch {
            return false  // The link's own call reports a fault of the cluster.
        }
    }

    private func openCaseLink(
        _ submitted: Form,
        at path: String,
        _ choice: EmailChoice?,
        _ emailed: Language?
    ) async throws -> Response {
        var form = submitted
        let t = form.t
        let token = String(form.required("token").split(separator: "#").last ?? "")
        guard form.isValid else {
            let page = CaseLinkPage(frame: await publicFrame(t), path: path, form: form)
            return html(page.html, status: .badRequest)
        }
        do {
            // Any other token would sign somebody in, or be used up, without a button.
            if Self.isCustomers(token), let caseID = CaseID(try await identify(token).onlyCase) {
                let session = try await client.directory.signIn(options: .init(token: token))
                let query = choice.map { "?\($0.query)" } ?? ""
                var response = Response.redirect(to: "/my/\(caseID)\(query)")
                try keep(
                    session.secret,
                    onlyCase: caseID,
                    until: session.expiresAtMs,
                    in: &response
                )
                if let emailed {
                    let cookie = try Cookie.validated(
                        name: Session.languageCookieName,
                        value: emailed.code,
                        path: "/my/\(caseID)",
                        secure: isSecure,
                        httpOnly: true,
                        sameSite: .lax
                    )
                    response.setCookie(cookie)
                }
                return response
            }
        } catch let error as CaseClientError {
            guard error.isWrongToken else { throw error }
        }
        let words = t(
            "This link does not work any more. Ask for a new link to your cases, or reply to our email."
        )
        return try await refuse(.customer, t, words)
    }
}
