import CaseModel
import Primitives

/// An incoming email, chat or call, parsed from its raw bytes. The same bytes give an equal value on
/// every machine, in every locale and time zone.
package struct IncomingContact: Equatable, Sendable {
    package enum Way: String, CaseIterable, Sendable {
        case email
        /// A web chat's transcript.
        case chat
        /// A telephone call's record.
        case call
    }

    /// Whether a message was sent automatically, and if so, what kind of message it is.
    package enum AutomaticKind: String, CaseIterable, Sendable {
        /// The message appears to be written by a person.
        case none
        /// A vacation notice, a receipt or another program's message.
        case autoReply
        /// A delivery report for a sent email. See `report`.
        case bounce
    }

    package var channel: Way
    /// Identifies the contact within its channel. For email, it is the Message-ID without angle
    /// brackets, or `sha256:` and the digest of the bytes if there is none. Chats and calls use
    /// `chat:` or `call:` and their ID. At most `IntakeLimits.keyBytesMax` bytes.
    package var externalKey: String
    /// The person who contacted the help desk. For email from a web form, this is the person named
    /// in the form. Anyone can type that name, so it does not authorize writing to the person's
    /// existing cases. `origin` has the email's actual sender.
    package var sender: ContactSender
    /// For email only: the actual sender and how well they are authenticated.
    package var origin: MailOrigin?
    /// The destination addresses without duplicates, in order of precedence for choosing a queue.
    package var recipients: [ContactAddress]
    /// For email only: the To and Cc addresses, except the sender and mailing lists. The help desk's
    /// own addresses and groups are still included.
    package var copies: [String] = []
    /// The subject, or the first line of the text if there is no subject. Always a single non-empty
    /// line.
    package var title: String
    /// The new text, without an email's quoted history. Never empty: it falls back to `defaultText`.
    package var text: String
    /// The complete text, including quoted history. May be empty.
    package var fullText: String
    /// The send time that the message itself states, or nil if it cannot be parsed.
    package var sentAt: Timestamp?
    /// The IDs of earlier messages in the thread, oldest first, in the format of `externalKey`.
    package var references: [String]
    /// The case ID found in the email's subject or in the chat or call record. Its check character
    /// is valid. The ID is only a hint and grants no access to the case.
    package var caseIDHint: CaseID?
    /// The case number in a call record. An email or a chat never has one: anybody can write those,
    /// and a number can be guessed.
    package var caseNumberHint: CaseNumber?
    /// Whether a program wrote the message. A person's reply through a mailing list does not count
    /// as automatic.
    package var automatic: AutomaticKind
    /// A delivery report's content; nil for anything else.
    package var report: MailReport?
    /// Whether an automatic reply is allowed. False for machine-written email, list email and email
    /// that opts out.
    package var allowsAutomaticAnswer: Bool
    /// The attachments, in their original order.
    package var attachments: [MailAttachment]
    /// A two-letter language code such as `sv` or `en`, or nil if unknown.
    package var language: String?
    /// Channel-specific metadata, such as widget, direction or recording. Names and order are
    /// stable.
    package var details: [ContactDetail]
    /// The size of the raw input.
    package var rawByteCount: Int
    /// The digest of the raw input.
    package var rawDigest: SHA256Digest
    /// An email's sanitized HTML body. Empty if the plain `text` is sufficient.
    package var html = ""
    /// The contents of the attachments, keyed by digest.
    package var files: [SHA256Digest: [UInt8]] = [:]
    /// The time at which an email reached its mailbox, according to the mail server. The mailbox's
    /// reader sets it, because the raw bytes do not prove it.
    package var arrivedAt: Timestamp?
    /// True if a card number was found only in the decoded text, so that the raw email still has it.
    var hasCardInRaw = false
    /// True if a mailing list or group has passed the email on.
    package var isThroughList = false
    /// True if the email's headers say that a program sent it in response to another email.
    package var isAutomaticResponse = false
    /// True for an email of the built-in samples. No parser sets it.
    package var isSample = false

    /// The title without reply prefixes such as "Re:" and without our case ID tag.
    package var topic: String {
        let topic = QuotePhrases.topic(of: title)
        return topic.isEmpty ? title : topic
    }

    /// Whether `text` contains anything that the customer wrote or said. `text` is all or part of
    /// this email, chat or call. Automatic email, chat lines written by staff and outbound calls do
    /// not count.
    package func hasCustomersWord(in text: String) -> Bool {
        switch channel {
        case .email: automatic == .none
        case .chat: ChatTranscript.hasVisitor(in: text)
        case .call: details.contains(ContactDetail(name: "direction", value: "inbound"))
        }
    }

    /// Returns the first non-empty candidate: the subject, the first line of `text`, or `name` (a
    /// file's or person's name).
    package static func title(_ subject: String, text: String, name: String) -> String {
        let titles = [subject, LastMessageRecord.firstLine(text), name]
        return titles.first { !$0.isEmpty } ?? defaultText
    }

    /// The placeholder for an email, chat or call without text, because a case's message must not be
    /// blank.
    package static let defaultText = "(no text)"
}

extension IncomingContact {
    /// Creates the contact of a chat or call, which has no thread and no attachments. `locale` is a
    /// language tag such as `sv-SE`. Without one, the language is guessed from the text.
    package init(
        record bytes: [UInt8],
        channel: Way,
        id: String,
        sender: ContactSender,
        recipient: ContactAddress?,
        title: String,
        text: String,
        sentAt: Timestamp,
        caseIDHint: CaseID?,
        locale: String?,
        details: [ContactDetail]
    ) {
        self.init(
            channel: channel,
            externalKey: "\(channel.rawValue):\(id)",
            sender: sender,
            recipients: recipient.map { [$0] } ?? [],
            title: title,
            text: text.isEmpty ? Self.defaultText : text,
            fullText: text,
            sentAt: sentAt,
            references: [],
            caseIDHint: caseIDHint,
            automatic: .none,
            allowsAutomaticAnswer: true,
            attachments: [],
            language: locale.flatMap(LanguageHint.code(ofTag:)) ?? LanguageHint.code(ofText: text),
            details: details,
            rawByteCount: bytes.count,
            rawDigest: SHA256Digest(hashing: bytes)
        )
    }
}

/// An address on any channel. It is normalised for comparison: email addresses are lowercase, and
/// phone numbers are in E.164 format.
package struct ContactAddress: Hashable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        /// `anna@example.com`, in lower case.
        case email
        /// A number such as `+46701234567`, or the digits of an internal extension.
        case phone
        /// A channel-specific ID for a chat visitor, or for a caller who withheld their number.
        case visitor
        /// A chat widget's name.
        case widget
    }

    package var kind: Kind
    /// At most `IntakeLimits.nameBytesMax` bytes.
    package var value: String

    /// `value` must already be normalised for `kind`.
    package init(kind: Kind, value: String) {
        self.kind = kind
        self.value = value
    }
}

package struct ContactSender: Hashable, Sendable {
    /// The name given by the sender, or the address if there is none. Never empty.
    package var displayName: String
    /// The address that replies are sent to.
    package var address: ContactAddress
    /// True if the channel has verified the address, as for a signed-in chat visitor. Always false
    /// for email, because From can be forged.
    package var isVerified: Bool

    package init(displayName: String, address: ContactAddress, isVerified: Bool) {
        self.displayName = displayName
        self.address = address
        self.isVerified = isVerified
    }
}

/// The metadata of an attachment. Its content is in `IncomingContact.files`.
package struct MailAttachment: Hashable, Sendable {
    /// The file name without directories or control characters. Unnamed files get a name such as
    /// `attachment-2`.
    package var fileName: String
    /// The lowercase media type, such as `image/png`.
    package var mediaType: String
    /// The size of the decoded content.
    package var byteCount: Int
    /// The digest of the decoded content.
    package var digest: SHA256Digest

    package init(fileName: String, mediaType: String, byteCount: Int, digest: SHA256Digest) {
        (self.fileName, self.mediaType) = (fileName, mediaType)
        (self.byteCount, self.digest) = (byteCount, digest)
    }
}

/// One item of channel-specific metadata.
package struct ContactDetail: Hashable, Sendable {
    /// The field's name in the channel's record format, such as `widget` or `direction`.
    package var name: String
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}
