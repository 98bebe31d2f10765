import Primitives
import Translations

/// An earlier message that an outgoing email carries along, with its author and date.
package struct QuotedMessage: Sendable {
    /// The lines above the quotation, such as `From: Ann <ann@example.net>`.
    package var heading: [String]
    package var text: String
    /// The message's sanitized HTML, or empty. Its pictures name attachments by index.
    package var html: String

    package init(heading: [String], text: String, html: String = "") {
        (self.heading, self.text, self.html) = (heading, text, html)
    }
}

extension OutgoingMail {
    package static func contentID(ofFile index: Int) -> String { "file-\(index)@casecluster" }

    /// The last line of a case's emails, which finds the case of a reply that quotes it.
    package static func tag(of id: CaseID, _ t: Language) -> String {
        "[\(MailThreading.tagWord(t)) \(id)]"
    }

    /// Returns the email without the secrets of sign-in links, for readers other than the customer.
    package func withoutLinkSecrets() -> OutgoingMail {
        var mail = self
        mail.subject = LinkSecrets.blanked(subject)
        mail.text = LinkSecrets.blanked(text)
        mail.html = html.map(LinkSecrets.blanked)
        mail.files = files.map { file in
            guard Self.mayHoldLink(file) else { return file }
            return MailFile(name: file.name, content: LinkSecrets.overwritten(file.content))
        }
        return mail
    }

    /// Pictures, PDFs and archives are compressed, so a search would find nothing in them.
    private static func mayHoldLink(_ file: MailFile) -> Bool {
        MailFile.viewableType(of: file.content) == nil && !file.content.starts(with: "PK".utf8)
            && !file.mediaType.hasPrefix("video/") && !file.mediaType.hasPrefix("audio/")
    }
}

extension IncomingContact {
    /// The most tags that are looked up for one email.
    private static let quotedTagsMax = 4
    /// A line that is longer than this is not the last line of one of our emails.
    private static let tagLineBytesMax = 80

    /// The cases whose tags a reply quotes, newest email first. They find the case if the sender's
    /// mail program drops the References header. Like `caseIDHint`, they prove nothing.
    package var quotedCaseIDs: [CaseID] {
        guard channel == .email, QuotePhrases.isReplySubject(title) else { return [] }
        var found: [CaseID] = []
        for line in fullText.utf8.split(separator: 10)
        where line.count <= Self.tagLineBytesMax && line.contains(UInt8(ascii: "[")) {
            guard let id = MailThreading.caseID(in: String(decoding: line, as: UTF8.self)),
                !found.contains(id)
            else { continue }
            found.append(id)
            if found.count == Self.quotedTagsMax { break }
        }
        return found
    }
}

extension OutgoingMail {
    /// Our own header, with all that mail servers add to it, is shorter than this.
    private static let originalHeaderBytesMax = 64 << 10

    /// Returns the Message-ID that we gave a raw email, which survives a relay's replacing it.
    package static func originalID(of raw: [UInt8]) -> String? {
        HeaderBlock(parsing: Array(raw.prefix(originalHeaderBytesMax)))
            .first(nameField.lowercased()).flatMap(MailThreading.messageID)
    }
}
