import CaseClient
import Hummingbird
import Translations

// A requested link works only with a secret that the asking browser keeps in a cookie.
extension DeskRoutes {
    /// How long a browser keeps the secret that its requested links need. It outlasts the links.
    private static let browserSecretSeconds = 3_600

    private var browserCookieName: String { isSecure ? "__Host-sign-in" : "sign-in" }

    func requestLink(
        _ audience: SignInPage.Audience,
        _ request: Request,
        _ form: Form
    ) async throws -> Response {
        var form = form
        // Keep an earlier secret, so that asking again does not end the link that is on its way.
        let known = request.cookies[browserCookieName]?.value ?? ""
        let isOurs = known.utf8.count == 64 && known.allSatisfy { $0.isASCII && $0.isHexDigit }
        let secret = isOurs ? known : Self.makeBrowserSecret()
        let email = form.required("email")
        do throws(CaseClientError) {
            if form.isValid {
                try await client.access.requestLink(
                    .with {
                        ($0.email, $0.forCustomer) = (email, audience == .customer)
                        ($0.browserSecret, $0.language) = (secret, form.t.code)
                    }
                )
            }
        } catch {
            guard error.field == "email" else { throw error }
            form.rejectAddress()
        }
        let page = try await signInPage(audience, form)
        guard form.isValid, page.welcome.emailsLinks else {
            return html(page.html, status: .badRequest)
        }
        var response = html(page.sent)
        response.setCookie(
            try Cookie.validated(
                name: browserCookieName,
                value: secret,
                maxAge: Self.browserSecretSeconds,
                path: "/",
                secure: isSecure,
                httpOnly: true,
                sameSite: .lax
            )
        )
        return response
    }

    /// Returns 256 random bits as 64 hexadecimal digits.
    private static func makeBrowserSecret() -> String {
        (0..<64).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
    }

    @Sendable func openLink(_ request: Request, _ form: Form) async throws -> Response {
        // Without a script, an invitation's token is pasted into the same field.
        guard form["token"].hasPrefix("ccm_") else { return try await signIn(form) }
        do {
            let token = try await client.access.openLink(
                form["token"],
                browserSecret: request.cookies[browserCookieName]?.value ?? "",
                options: CaseCallOptions(idempotencyKey: form["key"])
            )
            return try await startSession(token, form)
        } catch let error as CaseClientError where error.isWrongToken {
            let t = form.t
            return try await refuse(
                SignInPage.Audience(rawValue: form["for"]) ?? .staff,
                t,
                t(
                    "This link has expired, was already used, or was requested in another browser. Ask for a new one here."
                )
            )
        }
    }
}
