import CaseModel
import Primitives

/// Parses a raw email (RFC 5322, including nonconforming email) into an `IncomingContact`.
///
/// Any email with a readable sender is accepted, and malformed content is parsed as far as possible.
/// Parsing is pure and thread-safe.
package enum MailParser {
    /// Parses one email.
    ///
    /// - Parameters:
    ///   - bytes: the raw email with LF or CRLF line endings, at most `IntakeLimits.mailBytesMax`.
    ///   - centre: the trusted mail servers, and the forms that send on behalf of others.
    /// - Returns: the contact. The same input always gives the same result.
    /// - Throws: `.tooLarge` or `.noSender`. Retrying the same bytes fails again.
    package static func parse(
        _ bytes: [UInt8],
        centre: MailSetup = MailSetup()
    ) throws(IntakeError) -> IncomingContact {
        try parseAndBlank(bytes, centre: centre).contact
    }

    /// Returns the contact, and the email with our tokens overwritten. Everything in the contact
    /// except its key and digest comes from those bytes. Card numbers are masked before the digest.
    private static func parseAndBlank(
        _ bytes: [UInt8],
        centre: MailSetup
    ) throws(IntakeError) -> (contact: IncomingContact, blanked: [UInt8]) {
        guard bytes.count <= IntakeLimits.mailBytesMax else {
            throw .tooLarge(bytes: bytes.count, limit: IntakeLimits.mailBytesMax)
        }
        let units = IntakeLimits.workMax + IntakeLimits.workPerByte * bytes.count
        var (mail, contact, isSpent) = WorkBudget.limiting(to: units) {
            let mail = PreparedMail(bytes, masksCardNumbers: centre.masksCardNumbers)
            let contact = mail.isMasked ? Self.contact(of: mail, centre, readsBody: true) : nil
            return (mail, contact, WorkBudget.isSpent || !mail.isMasked)
        }
        let fileBytes = contact?.files.values.reduce(0) { $0 + $1.count } ?? 0
        if isSpent || fileBytes > IntakeLimits.fileBytesMax(ofMail: bytes.count) {
            contact = WorkBudget.limiting(to: IntakeLimits.workMax / 8) {
                Self.contact(of: mail, centre, readsBody: false)
            }
        }
        guard let contact else { throw .noSender }
        return (contact, contact.hasCardInRaw ? [] : mail.bytes)
    }

    /// An email with its card numbers masked and our tokens overwritten.
    private struct PreparedMail {
        let bytes: [UInt8]
        let digest: SHA256Digest
        /// False if masking was given up. Then only the sender, the subject and the IDs are kept.
        let isMasked: Bool

        init(_ given: [UInt8], masksCardNumbers: Bool) {
            let (masked, isComplete) =
                masksCardNumbers ? MailCardMasker.masked(given) : (given, true)
            (bytes, digest) = (LinkSecrets.overwritten(masked), SHA256Digest(hashing: masked))
            isMasked = isComplete
        }
    }

    /// Returns nil if the email has no sender. Without `readsBody`, the raw text becomes an
    /// attachment. Any step may have been skipped once the budget is spent.
    private static func contact(
        of mail: PreparedMail,
        _ centre: MailSetup,
        readsBody: Bool
    ) -> IncomingContact? {
        let bytes = mail.bytes
        let headers = HeaderBlock(parsing: bytes)
        let content = mail.isMasked ? bytes[headers.bodyStart...] : []
        let charset = charset(headers, content)
        let sender = SenderReader(headers, charset: charset, centre: centre)
        var structure =
            readsBody
            ? MIMEReader.read(headers: headers, body: content, charset: charset)
            : MIMEStructure(root: .leaf(.plain([])), isOpaque: true)
        let subject = headers.first("subject").map {
            EncodedWords.decode(Array($0.prefix(IntakeLimits.headerWordBytesMax)), charset: charset)
        }
        let recipients = recipients(in: headers)
        let returned = recipients.compactMap { OutboundMessageID.messageID(in: $0.value) }
        if structure.isOpaque { structure.root = unread(mail, body: content) }
        // An unread email has little to read, and must be shown even if its header spent the budget.
        var body =
            structure.isOpaque
            ? WorkBudget.limiting(to: .max) { BodyText(structure.root) } : BodyText(structure.root)
        let report = MailReport(
            headers,
            structure.root,
            text: body.text,
            body: content,
            returned: returned
        )
        // Require a sender, except for delivery reports, which sometimes have none.
        guard let from = sender ?? report.map({ _ in .mailSystem }) else { return nil }
        // The email inside a delivery report is our own.
        if report == nil { body.openAttachedMails() }
        let automatic =
            report == nil ? AutomaticMail.kind(of: headers, body: structure.root) : .bounce

        // `MailCardMasker` reads the usual encodings. This catches the rest, such as `winmail.dat`.
        var hasCardInRaw = !mail.isMasked
        func masked(_ text: String, isHTML: Bool = false) -> String {
            guard centre.masksCardNumbers else { return text }
            let masked = CardNumbers.masked(text, isHTML: isHTML)
            hasCardInRaw = hasCardInRaw || !masked.hasSameBytes(as: text)
            return masked
        }
        func maskedText(_ text: String) -> String {
            masked(TextHygiene.truncated(text, bytesMax: IntakeLimits.textBytesMax))
        }
        let title = TextHygiene.line(
            LinkSecrets.blanked(masked(subject ?? "")),
            bytesMax: IntakeLimits.titleBytesMax
        )
        let (fullText, attachedText) = (maskedText(body.text), maskedText(body.attachedText))
        var author = from.sender
        if author.displayName != author.address.value {
            author.displayName = masked(author.displayName)
        }
        var attachments = body.attachments
        for index in attachments.indices {
            attachments[index].fileName = masked(attachments[index].fileName)
        }
        var digest = mail.digest
        if hasCardInRaw {
            let envelope = author.address.value.utf8 + (headers.first("date") ?? [])
            digest = SHA256Digest(hashing: envelope + (title + fullText + attachedText).utf8)
        }
        let ownID = headers.all("message-id").compactMap(MailThreading.messageID).first
        let key = ownID ?? MailThreading.digestPrefix + digest.description
        let references = MailThreading.references(
            of: headers,
            further: (report?.thread ?? []) + (report?.mails ?? []) + returned,
            excluding: key
        )
        let isReply = !references.isEmpty || QuotePhrases.isReplySubject(title)
        let reply = ReplyText.newPart(
            of: fullText,
            isReply: isReply,
            // Treat email from a web form as forwarded email, so that its text is kept whole.
            // Otherwise the form's fields could be mistaken for quoted headers and removed.
            isForward: !isReply && from.isOnBehalf
                || QuotePhrases.isForwardSubject(title, text: fullText)
        )
        func withAttachedMails(_ text: String) -> String {
            let texts = [text, attachedText].filter { !TextHygiene.isBlank($0) }
            return TextHygiene.truncated(
                texts.joined(separator: "\n\n"),
                bytesMax: IntakeLimits.textBytesMax
            )
        }
        let shown = withAttachedMails(reply)
        var contact = IncomingContact(
            channel: .email,
            externalKey: key,
            sender: author,
            origin: from.origin,
            recipients: recipients,
            copies: CcRecipients.addresses(
                in: headers,
                sender: from.sender.address.value,
                centre: centre
            ),
            title: IncomingContact.title(
                title,
                text: reply,
                name: attachments.first?.fileName ?? author.displayName
            ),
            text: shown.isEmpty ? IncomingContact.defaultText : shown,
            fullText: withAttachedMails(fullText),
            sentAt: headers.first("date").flatMap {
                EmailDate.parse(String(decoding: $0, as: UTF8.self))
            },
            references: references,
            caseIDHint: MailThreading.caseID(in: title),
            automatic: automatic,
            report: report,
            allowsAutomaticAnswer: automatic == .none && AutomaticMail.isAnswerable(headers),
            attachments: attachments,
            language: language(headers, text: reply),
            details: details(headers, structure),
            rawByteCount: bytes.count,
            rawDigest: digest,
            html: masked(body.html(newText: reply) ?? "", isHTML: true),
            files: body.files
        )
        if centre.isOwnDomain(of: from.origin.from) {
            contact.origin?.addressees = CcRecipients.addressees(in: headers, charset: charset).map
            {
                SenderReader.sender(name: masked($0.name), address: $0.address)
            }
        }
        contact.hasCardInRaw = hasCardInRaw
        contact.isThroughList = AutomaticMail.isThroughList(headers)
        contact.isAutomaticResponse = AutomaticMail.isResponse(headers, body: structure.root)
        assert(contact.externalKey.utf8.count <= IntakeLimits.keyBytesMax)
        assert(contact.text.utf8.count <= IntakeLimits.textBytesMax)
        return contact
    }

    /// Returns what is shown of an email that is too expensive to read: a notice, the beginning of its
    /// body, and all of it as a file.
    private static func unread(_ mail: PreparedMail, body: ArraySlice<UInt8>) -> MIMENode {
        guard mail.isMasked else {
            let notice = "[This email is too complex to check for card numbers, and was not kept.]"
            return .leaf(.plain(Array(notice.utf8)))
        }
        let notice = "[This email is too complex to show. Its raw text is attached.]\n\n"
        var file = MIMELeaf.plain(Array(mail.bytes.prefix(CaseLimits.fileBytesMax)))
        (file.fileName, file.disposition) = ("original-email.txt", "attachment")
        let text = MIMELeaf.plain(Array(notice.utf8) + body.prefix(IntakeLimits.unreadTextBytesMax))
        return .multipart(subtype: "mixed", reportType: nil, [.leaf(text), .leaf(file)])
    }

    /// Parses one email and prepares it for storage: our tokens are overwritten, and if the email is
    /// too large, the contents of its largest attachments are dropped. The contact has all of them
    /// in `files`, and its `left-out` detail names those that the raw email lacks.
    ///
    /// - Parameters:
    ///   - bytes: see `parse(_:centre:)`.
    ///   - centre: see `parse(_:centre:)`.
    ///   - keptBytesMax: the maximum size of `kept`.
    /// - Returns: the contact parsed from the complete email, and the bytes to store.
    /// - Throws: the same errors as `parse(_:centre:)`.
    package static func parse(
        _ bytes: [UInt8],
        centre: MailSetup,
        keptBytesMax: Int
    ) throws(IntakeError) -> (contact: IncomingContact, kept: [UInt8]) {
        var (contact, blanked) = try parseAndBlank(bytes, centre: centre)
        guard blanked.count > keptBytesMax else { return (contact, blanked) }
        let (kept, smallestBytes) = LargeMail.reduced(blanked, bytesMax: keptBytesMax)
        blanked = []
        // Base64 and its line breaks make a file up to 38% larger.
        let names = contact.attachments.filter { $0.byteCount * 7 / 5 >= smallestBytes }.map(
            \.fileName
        )
        contact.details.append(
            ContactDetail(
                name: "left-out",
                value: TextHygiene.line(
                    names.isEmpty ? "the end of the email" : names.joined(separator: ", "),
                    bytesMax: IntakeLimits.titleBytesMax
                )
            )
        )
        return (contact, kept)
    }

    /// Returns the first ASCII-compatible charset that the body declares. It is the best guess for
    /// headers that declare no charset.
    private static func charset(_ headers: HeaderBlock, _ body: ArraySlice<UInt8>) -> String? {
        let named =
            HTMLText.declaredCharsets(in: headers.first("content-type") ?? [])
            + HTMLText.declaredCharsets(in: Array(body.prefix(HTMLText.headBytesMax)))
        return named.first(where: CharsetDecoder.appliesToOtherText)
    }

    /// Returns the recipients. Headers such as Delivered-To are read first, because To and Cc do
    /// not show Bcc recipients or forwarding targets.
    private static func recipients(in headers: HeaderBlock) -> [ContactAddress] {
        var seen: Set<String> = []
        var recipients: [ContactAddress] = []
        let fields = ["x-original-to", "delivered-to", "envelope-to", "to", "cc"]
        for mailbox in MailAddresses.mailboxes(of: fields, in: headers) {
            guard recipients.count < IntakeLimits.recipientsMax else { return recipients }
            guard let address = MailAddresses.normalised(mailbox.address, needsDomain: true),
                seen.insert(address).inserted
            else { continue }
            recipients.append(ContactAddress(kind: .email, value: address))
        }
        return recipients
    }

    /// Describes any content that was skipped because of a limit. The raw email stored with the case
    /// still contains it.
    private static func details(
        _ headers: HeaderBlock,
        _ structure: MIMEStructure
    ) -> [ContactDetail] {
        var details: [ContactDetail] = []
        if headers.omittedCount > 0 {
            details.append(
                ContactDetail(name: "omittedHeaderFields", value: String(headers.omittedCount))
            )
        }
        if structure.omittedParts > 0 {
            details.append(
                ContactDetail(name: "omittedParts", value: String(structure.omittedParts))
            )
        }
        if structure.isOpaque {
            details.append(ContactDetail(name: "structure", value: "not read"))
        }
        return details
    }

    private static func language(_ headers: HeaderBlock, text: String) -> String? {
        LanguageHint.code(ofText: text)
            ?? headers.keyword("content-language").flatMap(LanguageHint.code(ofTag:))
    }
}
