import CCurl
import Curl
import Glibc

/// The SMTP relay for all outgoing email, accessed through libcurl.
///
/// With a user name or `smtps://`, the relay must offer TLS with a certificate that the system
/// trusts. With `smtp://` and no user name, TLS is used only if offered, as is usual between email
/// servers.
package struct MailRelay: Sendable {
    /// The result of an attempt to send an email.
    package enum Outcome: Equatable, Sendable {
        /// The relay accepted the email and is now responsible for delivering it.
        case taken
        /// The relay rejected this email permanently, with the given response.
        case refused(String)
        /// The relay rejected this email temporarily, with the given response. Retry later.
        case postponed(String)
        /// The relay is unreachable or currently accepts no email, for the given reason. Retry
        /// later.
        case unavailable(String)
        /// The relay refused the sign-in, for the given reason. Retry only after minutes.
        case denied(String)
    }

    /// The timeout for sending one email, in seconds.
    ///
    /// The send timeout is a trade-off. If it is too short, a slow relay may accept the email after
    /// we give up, and our retry sends a duplicate. RFC 5321, 4.5.3.2.6, therefore suggests ten
    /// minutes. But if the sending node crashes, the retry is delayed by the whole timeout, so we
    /// use less.
    package static let secondsMax = 120
    /// The maximum number of bytes kept from the relay's response.
    static let wordsBytesMax = 500

    private let url: String
    private let account: MailAccount?

    /// Whether the relay wants a user name and a password or token.
    package var signsIn: Bool { account != nil }

    package init(url: String, account: MailAccount) { (self.url, self.account) = (url, account) }

    /// - Parameters:
    ///   - url: `smtp://HOST:PORT`, or `smtps://` for implicit TLS. To authenticate, put `USER@` or
    ///     `USER;AUTH=XOAUTH2@` before the host.
    ///   - secret: the user's password, or the access token for XOAUTH2.
    package init(url: String, secret: String) {
        let scheme = url.prefix { $0 != "/" } + "//"
        let rest = url.dropFirst(scheme.count)
        guard let at = rest.lastIndex(of: "@") else {
            (self.url, account) = (url, nil)
            return
        }
        let login = rest[..<at].split(separator: ";", maxSplits: 1)
        self.url = "\(scheme)\(rest[rest.index(after: at)...])"
        account = login.first.map {
            MailAccount(
                user: String($0),
                secret: secret,
                options: login.dropFirst().first.map(String.init)
            )
        }
    }

    /// Sends an email and blocks the thread until the relay responds, for at most `secondsMax`.
    /// - Parameters:
    ///   - mail: the raw mail, with CRLF line endings.
    ///   - sender: the envelope sender, which receives bounces. May be empty.
    ///   - substitute: the fallback for relays that reject an empty sender, such as Amazon SES.
    ///     Empty for no fallback.
    ///   - recipient: the envelope recipient.
    ///   - domain: the name to send in EHLO. Some relays reject a container's unqualified host
    ///     name.
    /// - Returns: the outcome, based on the relay's response.
    package func send(
        _ mail: [UInt8],
        from sender: String,
        orFrom substitute: String = "",
        to recipient: String,
        domain: String
    ) -> Outcome {
        let before = uselocale(Self.unicode)
        defer { uselocale(before) }
        let handle = Curl.handle("\(url)/\(domain)", secondsMax: Self.secondsMax)
        defer { curl_easy_cleanup(handle) }
        let recipients = curl_slist_append(nil, "<\(recipient)>")
        defer { curl_slist_free_all(recipients) }
        let exchange = Exchange(mail)
        ccurl_set_text(handle, CURLOPT_MAIL_FROM, sender.isEmpty ? "" : "<\(sender)>")
        ccurl_set_pointer(handle, CURLOPT_MAIL_RCPT, recipients)
        ccurl_set_number(handle, CURLOPT_UPLOAD, 1)
        signIn(handle)
        let context = Unmanaged.passUnretained(exchange).toOpaque()
        ccurl_set_pointer(handle, CURLOPT_READDATA, context)
        ccurl_set_transfer(handle, CURLOPT_READFUNCTION) { bytes, size, count, context in
            guard let bytes, let context else { return 0 }
            return Unmanaged<Exchange>.fromOpaque(context).takeUnretainedValue()
                .give(bytes, size * count)
        }
        ccurl_listen(
            handle,
            { _, kind, bytes, count, context in
                guard let bytes, let context else { return 0 }
                let line = UnsafeRawBufferPointer(start: bytes, count: count)
                let exchange = Unmanaged<Exchange>.fromOpaque(context).takeUnretainedValue()
                if kind == CURLINFO_HEADER_OUT { exchange.said(line) }
                if kind == CURLINFO_HEADER_IN { exchange.received(line) }
                return 0
            },
            context
        )
        let result = withExtendedLifetime(exchange) { curl_easy_perform(handle) }
        if result != CURLE_OK, sender.isEmpty, !substitute.isEmpty, exchange.command == "MAIL",
            exchange.words.hasPrefix("5")
        {
            return send(mail, from: substitute, to: recipient, domain: domain)
        }
        return outcome(result, exchange)
    }

    private func signIn(_ handle: UnsafeMutableRawPointer) {
        guard let account else {
            // `smtps://` verifies the server's certificate. `smtp://` uses TLS if offered, without
            // verification.
            guard !url.hasPrefix("smtps://") else { return }
            ccurl_set_number(handle, CURLOPT_USE_SSL, Int(CURLUSESSL_TRY.rawValue))
            ccurl_set_number(handle, CURLOPT_SSL_VERIFYPEER, 0)
            ccurl_set_number(handle, CURLOPT_SSL_VERIFYHOST, 0)
            return
        }
        account.signIn(handle)
    }

    /// Classifies the result. Errors at RCPT or DATA concern only this email. A rejected greeting,
    /// login or sender would affect all email, so the relay counts as unavailable.
    private func outcome(_ result: CURLcode, _ exchange: Exchange) -> Outcome {
        guard result != CURLE_OK else { return .taken }
        switch exchange.command {
        case "RCPT", "DATA":
            if exchange.words.hasPrefix("5") { return .refused(exchange.words) }
            // 421 means that the relay is closing the connection, which is not specific to this
            // email.
            if exchange.words.hasPrefix("4"), !exchange.words.hasPrefix("421") {
                return .postponed(exchange.words)
            }
        // Code 552 in response to MAIL FROM means that this email is too large, so retrying would
        // not help.
        case "MAIL" where exchange.words.hasPrefix("552"): return .refused(exchange.words)
        default: break
        }
        let words = account?.withoutSecret(exchange.words) ?? exchange.words
        let error = MailServerError(result, at: url, words: words)
        return error.isDenied ? .denied(error.description) : .unavailable(error.description)
    }

    /// A UTF-8 locale, which libcurl needs to convert non-ASCII domains to Punycode (`xn--…`). It
    /// never changes, so threads can share it.
    private nonisolated(unsafe) static let unicode = newlocale(1 << LC_CTYPE, "C.UTF-8", nil)

}

/// The state of one SMTP session: the email to upload and the relay's error response.
private final class Exchange {
    private let mail: [UInt8]
    private var given = 0
    private(set) var words = ""
    /// The last SMTP command sent before the error response.
    private(set) var command = ""

    init(_ mail: [UInt8]) { self.mail = mail }

    func give(_ buffer: UnsafeMutablePointer<CChar>, _ capacity: Int) -> Int {
        let count = min(capacity, mail.count - given)
        guard count > 0 else { return 0 }
        mail.withUnsafeBytes { bytes in
            UnsafeMutableRawBufferPointer(start: buffer, count: capacity)
                .copyBytes(from: bytes[given..<given + count])
        }
        given += count
        return count
    }

    func said(_ line: UnsafeRawBufferPointer) {
        if words.isEmpty { command = String(decoding: line.prefix(4), as: UTF8.self).uppercased() }
    }

    func received(_ line: UnsafeRawBufferPointer) {
        let text = TextHygiene.line(
            String(decoding: line, as: UTF8.self),
            bytesMax: MailRelay.wordsBytesMax
        )
        // Remember the relay's first 4xx or 5xx response. A later one, such as the response to
        // QUIT, must not overwrite it.
        if words.isEmpty, text.hasPrefix("4") || text.hasPrefix("5") { words = text }
    }
}
