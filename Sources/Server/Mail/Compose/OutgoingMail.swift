import CGMime
import Primitives

/// An email to a customer, with its threading information. GMime serialises it.
package struct OutgoingMail: Equatable, Sendable {
    /// A display name and an email address.
    package struct Mailbox: Hashable, Sendable {
        /// The display name. May be empty.
        package var name: String
        /// An address such as `support@example.com`.
        package var address: String

        package init(name: String, address: String) {
            self.name = name
            self.address = address
        }
    }

    /// The From mailbox.
    package var sender: Mailbox
    /// The To mailbox.
    package var recipient: Mailbox
    /// The Cc addresses. Each receives the same text in a separate email.
    package var copies: [String]
    /// The subject, as a single line.
    package var subject: String
    /// Plain text with `\n` line endings.
    package var text: String
    /// The Message-ID, which stays the same across retries. IDs in this type have no angle
    /// brackets.
    package var messageID: String
    /// The IDs of earlier emails in the thread, oldest first. The last is also used for In-Reply-To.
    package var references: [String]
    /// The thread's ID, or empty. Every email of the thread lists it first in References. It lets us
    /// match replies even if a relay replaces our Message-ID, because relays leave References
    /// unchanged.
    package var thread: String
    /// The time at which the email was written.
    package var date: Timestamp
    /// Marks the email as machine-generated, so that autoresponders do not reply to it (RFC 3834).
    package var isAutomatic: Bool
    /// An optional HTML version, sent together with the plain text.
    package var html: String?
    package var files: [MailFile] = []
    /// The indexes of the `files` that `html` shows as pictures.
    package var pictures: Set<Int> = []
    /// The address for replies, if it is not the sender's.
    package var replyTo: String?

    package init(
        sender: Mailbox,
        recipient: Mailbox,
        copies: [String] = [],
        subject: String,
        text: String,
        messageID: String,
        references: [String] = [],
        thread: String = "",
        date: Timestamp,
        isAutomatic: Bool = false
    ) {
        self.sender = sender
        self.recipient = recipient
        self.copies = copies
        self.subject = subject
        self.text = text
        self.messageID = messageID
        self.references = references
        self.thread = thread
        self.date = date
        self.isAutomatic = isAutomatic
    }

    /// Converts the domain to Punycode, which every mail server accepts: `support@bücher.example`
    /// becomes `support@xn--bcher-kva.example`.
    package static func ascii(_ address: String) -> String {
        MIMEReader.initialize
        guard !address.utf8.allSatisfy({ $0 < 0x80 }),
            let box = internet_address_mailbox_new(nil, address)
        else { return address }
        defer { cgmime_unref(box) }
        return cgmime_as_mailbox(box).flatMap { internet_address_mailbox_get_idn_addr($0) }
            .map { String(cString: $0) } ?? address
    }

    /// Adds `Re:` to `subject` unless it already has a reply prefix.
    package static func reply(to subject: String) -> String {
        QuotePhrases.isReplySubject(subject) ? subject : "Re: \(subject)"
    }

    /// A header that repeats the Message-ID. It identifies the email in delivery reports if a relay
    /// has replaced the Message-ID.
    static let nameField = "X-Case-Mail"

    /// The serialised email, with CRLF line endings.
    package var bytes: [UInt8] {
        MIMEReader.initialize
        guard let message = g_mime_message_new(1) else {
            preconditionFailure("GMime makes a message unless memory is gone")
        }
        defer { cgmime_unref(message) }
        for (kind, box) in [
            (GMIME_ADDRESS_TYPE_FROM, sender), (GMIME_ADDRESS_TYPE_TO, recipient),
        ] + copies.map({ (GMIME_ADDRESS_TYPE_CC, Mailbox(name: "", address: $0)) }) {
            let name = Self.line(box.name)
            g_mime_message_add_mailbox(
                message,
                kind,
                name.isEmpty ? nil : name,
                Self.line(box.address)
            )
        }
        g_mime_message_set_subject(message, Self.line(subject), "utf-8")
        g_mime_message_set_message_id(message, Self.line(messageID))
        if let date = g_date_time_new_from_unix_utc(Int(date.rawValue / 1_000)) {
            g_mime_message_set_date(message, date)
            g_date_time_unref(date)
        }
        let object = cgmime_message_as_object(message)
        let ids = ([thread] + references).filter { !$0.isEmpty }.map { "<\(Self.line($0))>" }
        if !references.isEmpty, let last = ids.last {
            g_mime_object_set_header(object, "In-Reply-To", last, nil)
        }
        if !ids.isEmpty {
            g_mime_object_set_header(object, "References", ids.joined(separator: " "), nil)
        }
        g_mime_object_set_header(object, Self.nameField, "<\(Self.line(messageID))>", nil)
        if isAutomatic {
            g_mime_object_set_header(object, "Auto-Submitted", "auto-replied", nil)
            // Suppress all automatic responses except failure reports.
            let unwanted = "DR, RN, NRN, OOF, AutoReply"
            g_mime_object_set_header(object, "X-Auto-Response-Suppress", unwanted, nil)
        }
        if let replyTo {
            g_mime_message_add_mailbox(
                message,
                GMIME_ADDRESS_TYPE_REPLY_TO,
                nil,
                Self.line(replyTo)
            )
        }
        var texts = [cgmime_text_part("plain", text)]
        if let html { texts.append(cgmime_text_part("html", html)) }
        var shown = [cgmime_join("alternative", texts, texts.count)]
        var attached = shown.prefix(0)
        for (index, file) in files.enumerated() {
            let part = cgmime_file_part(file.name, file.mediaType, file.content, file.content.count)
            guard pictures.contains(index) else {
                attached.append(part)
                continue
            }
            g_mime_object_set_content_id(part, Self.contentID(ofFile: index))
            g_mime_object_set_disposition(part, "inline")
            shown.append(part)
        }
        let parts = [cgmime_join("related", shown, shown.count)] + Array(attached)
        let part = cgmime_join("mixed", parts, parts.count)
        g_mime_message_set_mime_part(message, part)
        cgmime_unref(part)
        return Self.written(object)
    }

    /// Reduces `text` to one line, so that a name or title cannot inject another header.
    private static func line(_ text: String) -> String {
        TextHygiene.line(text, bytesMax: IntakeLimits.titleBytesMax)
    }

    private static func written(_ object: UnsafeMutablePointer<GMimeObject>?) -> [UInt8] {
        guard let stream = g_mime_stream_mem_new(), let options = g_mime_format_options_new() else {
            preconditionFailure("GMime makes a stream unless memory is gone")
        }
        defer {
            g_mime_format_options_free(options)
            cgmime_unref(stream)
        }
        g_mime_format_options_set_newline_format(options, GMIME_NEWLINE_FORMAT_DOS)
        g_mime_object_write_to_stream(object, options, stream)
        var count = 0
        guard let bytes = cgmime_memory_bytes(stream, &count) else { return [] }
        return Array(UnsafeBufferPointer(start: bytes, count: count))
    }
}
