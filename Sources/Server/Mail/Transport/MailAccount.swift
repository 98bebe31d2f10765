import CCurl
import Curl
import Foundation

/// A failure of a mail server or an OAuth provider, described for an admin. The description never
/// contains a secret.
package struct MailServerError: Error, CustomStringConvertible {
    package let description: String
    /// True if the server refused the sign-in. Servers ban a client that repeats it often.
    package let isDenied: Bool

    package init(_ text: String, isDenied: Bool = false) {
        description = TextHygiene.line(text, bytesMax: MailRelay.wordsBytesMax)
        self.isDenied = isDenied
    }

    /// `words` is the server's own response, or empty.
    package init(_ code: CURLcode, at url: String, words: String = "") {
        self.init(
            "\(url): \(Curl.reason(code))\(words.isEmpty ? "" : ": ")\(words)",
            // With this code the server says that it could not check the password (RFC 5530).
            isDenied: code == CURLE_LOGIN_DENIED && !words.contains("[UNAVAILABLE]")
        )
    }
}

/// The credentials for an IMAP or SMTP server. They are sent only over TLS, to a server with a
/// trusted certificate.
package struct MailAccount: Sendable {
    let user: String
    /// A password, or an access token if the options ask for XOAUTH2 or OAUTHBEARER.
    let secret: String
    let options: String?

    package init(user: String, secret: String, options: String? = nil) {
        (self.user, self.secret, self.options) = (user, secret, options)
    }

    /// Signs in with an OAuth access token.
    package init(user: String, token: String) {
        self.init(user: user, secret: token, options: "AUTH=XOAUTH2")
    }

    /// Removes the secret from the words of a server that repeats what it was sent.
    func withoutSecret(_ words: String) -> String {
        secret.isEmpty ? words : words.replacingOccurrences(of: secret, with: "…")
    }

    func signIn(_ handle: UnsafeMutableRawPointer) {
        ccurl_set_number(handle, CURLOPT_USE_SSL, Int(CURLUSESSL_ALL.rawValue))
        ccurl_set_text(handle, CURLOPT_USERNAME, user)
        if let options { ccurl_set_text(handle, CURLOPT_LOGIN_OPTIONS, options) }
        let isToken = options?.hasSuffix("XOAUTH2") == true || options?.hasSuffix("BEARER") == true
        ccurl_set_text(handle, isToken ? CURLOPT_XOAUTH2_BEARER : CURLOPT_PASSWORD, secret)
    }
}

/// The response of an OAuth 2 token endpoint (RFC 6749, 5).
package struct OAuthTokens: Sendable {
    private static let bytesMax = 64 << 10
    /// The maximum lifetime of an access token, in seconds. It is also the default if the provider
    /// specifies no lifetime.
    private static let secondsMax = 3_600

    package let access: String
    package let refresh: String?
    package let seconds: Int

    /// Requests tokens by posting an OAuth grant to the token endpoint. Blocks the thread for up to
    /// 10 seconds.
    package init(from url: String, _ parameters: [String: String]) throws {
        let handle = Curl.handle(url, secondsMax: Curl.connectSecondsMax)
        defer { curl_easy_cleanup(handle) }
        let form = Array(Curl.query(parameters).utf8)
        let (code, _, body) = Curl.request(handle, body: form, bytesMax: Self.bytesMax)
        guard code == CURLE_OK else { throw MailServerError(code, at: url) }
        // The parser's error is dropped, because it may quote a token from the response.
        guard let fields = try? JSONSerialization.jsonObject(with: Data(body)) as? [String: Any]
        else {
            throw MailServerError("\(url): the response is not JSON")
        }
        guard let access = fields["access_token"] as? String else {
            // Report only the error code, because the provider's error description may contain the
            // token.
            switch fields["error"] as? String {
            case "invalid_grant":
                throw MailServerError(
                    "the sign-in has expired or was revoked: sign in again",
                    isDenied: true
                )
            case "invalid_client":
                throw MailServerError(
                    "the provider refused the application's id or secret",
                    isDenied: true
                )
            case let error:
                throw MailServerError(
                    "the provider refused: \(error?.prefix(40) ?? "no reason given")"
                )
            }
        }
        self.access = access
        refresh = fields["refresh_token"] as? String
        seconds = max(0, min(Int("\(fields["expires_in"] ?? "")") ?? .max, Self.secondsMax))
    }
}
