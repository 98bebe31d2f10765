import CaseClient
import CaseModel
import Foundation
import Primitives
import Translations
import WebPages

/// The fields and files of a web form, and the mistakes in them.
struct WebFormMessage: Sendable {
    enum Field: String, Sendable {
        case name, email, subject, message, files
    }

    /// A message may be as long as any reply, because people paste whole letters.
    static let messageBytesMax = CaseLimits.textBytesMax
    /// The name of the button that asks for articles instead of sending.
    static let lookUpField = "_suggest"
    /// The name of the field that people can't see, and that programs fill in. Form services use
    /// the same name, so a site that moves from one keeps its honeypot.
    static let honeypotField = "_gotcha"
    static let filesMax = 10
    /// The size limit of all files together. The node holds them in memory until they are stored.
    static let fileBytesMax = 20 << 20
    /// The size limit of the name and of the subject.
    private static let lineBytesMax = RequestLimits.nameBytesMax
    /// Parts of the names of fields that a site's own form has for its own protection.
    private static let protectionWords = ["csrf", "xsrf", "captcha", "turnstile"]
    /// The whole names of other such fields, in the common web frameworks.
    private static let protectionNames: Set<String> = [
        "_token", "authenticity_token", "form_token", "__requestverificationtoken", "_wpnonce",
    ]
    private static let passwordEndings = [
        "password", "password]", "password_confirmation", "passwd", "pwd", "passwort", "lösenord",
    ]
    /// The same message counts as one within this time.
    private static let repeatSeconds: TimeInterval = 3_600

    private var texts: [Field: String] = [:]
    private(set) var files: [FormPart] = []
    /// The page of the site that should say thanks. May be empty.
    private(set) var next = ""
    /// True if the visitor asked for articles, and has not sent the message yet.
    private(set) var isLookUp = false
    private var isHoneypot = false
    var errors: [Field: String] = [:]
    /// A refusal that concerns no single field.
    var refusal: String?

    init() {}

    /// A site's own form may have further fields, such as an order number. They become the last
    /// lines of the message, so that nothing is lost. Of a secret, the line has only the name.
    /// `t` is the language of staff.
    init(_ parts: [FormPart], _ t: Language) {
        var further: [String] = []
        // These lines say nothing, so they alone make no message.
        var remarks: [String] = []
        for part in parts {
            if let fileName = part.fileName {
                var file = part
                if fileName.isEmpty { file.fileName = "file" }
                if !fileName.isEmpty || part.content.readableBytes > 0 { files.append(file) }
                continue
            }
            let name = part.name.lowercased()
            let text = part.text.trimmingCharacters(in: .whitespacesAndNewlines)
            guard !text.isEmpty else { continue }
            if let field = Field(rawValue: name) ?? (name == "text" ? .message : nil),
                field != .files, texts[field] == nil
            {
                texts[field] = text
            } else if name == "next", next.isEmpty, text.utf8.starts(with: "http".utf8) {
                next = text
            } else if name == Self.lookUpField {
                isLookUp = true
            } else if name == Self.honeypotField {
                isHoneypot = true
                remarks.append("\(part.name): \(text)")
            } else if Self.isSecret(name) {
                remarks.append("\(part.name): \(t("(not stored)"))")
            } else {
                further.append("\(part.name): \(text)")
            }
        }
        guard !self[.message].isEmpty || !further.isEmpty else { return }
        texts[.message] = [self[.message], (further + remarks).joined(separator: "\n")]
            .filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    private static func isSecret(_ name: String) -> Bool {
        protectionNames.contains(name) || protectionWords.contains { name.contains($0) }
            || passwordEndings.contains { name.hasSuffix($0) }
    }

    subscript(field: Field) -> String { texts[field] ?? "" }

    var isValid: Bool { errors.isEmpty && refusal == nil }

    /// Notes every mistake at once, because a refused form can't keep its files.
    mutating func check(_ t: Language) {
        // `ann@gmail` is a valid address, but a reply to it would be lost.
        let hasDomain = self[.email].split(separator: "@").last?.contains(".") == true
        if !hasDomain || ContactURI.mail(self[.email]) == nil {
            errors[.email] = Self.badAddress(t)
        }
        for field in [Field.email, .message] where self[field].isEmpty {
            errors[field] = t("This field is required.")
        }
        let limits: [Field: Int] = [
            .name: Self.lineBytesMax, .subject: Self.lineBytesMax, .message: Self.messageBytesMax,
        ]
        for (field, bytesMax) in limits where self[field].utf8.count > bytesMax {
            let excess =
                self[field].unicodeScalars.count
                - String(decoding: self[field].utf8.prefix(bytesMax), as: UTF8.self).unicodeScalars
                .count + 1
            errors[field] = t(
                "This text is too long. Remove about \(excess) character.",
                "This text is too long. Remove about \(excess) characters.",
                count: excess
            )
        }
        let fileBytes = files.reduce(0) { $0 + $1.content.readableBytes }
        if files.count > Self.filesMax || fileBytes > Self.fileBytesMax { rejectFiles(t) }
    }

    mutating func rejectFiles(_ t: Language) {
        errors[.files] = t("Choose fewer or smaller files.")
    }

    /// Puts the cluster's refusal beside its field, or above the form.
    mutating func reject(_ error: CaseClientError, _ t: Language) {
        switch (error.code, error.field) {
        case _ where error.kind == .quotaExceeded:
            errors[.files] = t(
                "There is no room for this attachment right now. Send your message without it."
            )
        case _ where error.kind == .tooLong && error.field == "text":
            errors[.message] = t("This is too long to send. Please shorten it.")
        case (.invalidArgument, "email"): errors[.email] = Self.badAddress(t)
        case (.invalidArgument, "attachments"), (.invalidArgument, "file_name"),
            (.invalidArgument, "content"):
            errors[.files] = t("One of these files can't be attached. It may be empty.")
        case (.invalidArgument, "name"), (.invalidArgument, "subject"), (.invalidArgument, "text"):
            errors[Field(rawValue: error.field) ?? .message] = t("This value is not valid.")
        case (.notFound, _): refusal = t("This form is no longer available.")
        case _ where error.kind == .visitorLimit:
            let minutes = Int(error.retryAfter?.components.seconds ?? 0) / 60 + 1
            let reason =
                ["visitor-cases", "requester-budget"].contains(error.field)
                ? t("Too many messages have come from your network.")
                : t("We are getting more messages than we can take.")
            refusal =
                reason + " "
                + t(
                    "Send yours again in \(minutes) minute.",
                    "Send yours again in \(minutes) minutes.",
                    count: minutes
                )
        default: refusal = Self.unavailable(t)
        }
    }

    static func unavailable(_ t: Language) -> String {
        t("The server is not responding. Try again in a moment; nothing is sent twice.")
    }

    private static func badAddress(_ t: Language) -> String {
        t("Enter an email address, such as \("name@example.com").")
    }

    /// The key comes from the content. So a double click, a reload or a retry at another node makes
    /// one case, also from a site's own form, which has no key to send.
    func request(to widget: String, language: String, now: Date) -> StartRequest {
        let period = Int(now.timeIntervalSince1970 / Self.repeatSeconds)
        let fileMarks = files.flatMap { file in
            [
                file.fileName ?? "",
                file.content.withUnsafeReadableBytes { "\(SHA256Digest(hashing: $0))" },
            ]
        }
        // A card number could be guessed from a digest of it. The cluster itself tells messages apart
        // that differ only in digits.
        let texts = [self[.name], self[.subject], self[.message]].map { $0.filter { !$0.isNumber } }
        let content = [widget, "\(period)", self[.email]] + texts + fileMarks
        return .with {
            ($0.widget, $0.form, $0.language) = (widget, true, language)
            ($0.name, $0.email) = (self[.name], self[.email])
            ($0.subject, $0.text) = (self[.subject], self[.message])
            $0.honeypot = isHoneypot
            $0.idempotencyKey = Hex.encode(
                SHA256Digest(hashing: Array(content.joined(separator: "\0").utf8)).bytes
            )
        }
    }
}
