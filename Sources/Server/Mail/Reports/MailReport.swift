/// A delivery status notification (RFC 3464) or a provider's spam complaint report (RFC 5965).
package struct MailReport: Equatable, Sendable {
    /// The delivery status of a sent email.
    package enum Outcome: String, CaseIterable, Sendable {
        /// Delivery failed permanently.
        case failed
        /// Delivery is delayed.
        case delayed
        /// The report says that the email was delivered, or that its recipient marked it as spam.
        case other
    }

    /// The delivery status of the email that this report is about.
    package let outcome: Outcome
    /// The Message-IDs of the email that this report is about, without angle brackets. There can be
    /// several, because relays assign their own.
    package let mails: [String]
    /// The Message-IDs of the earlier emails in the thread of the email that this report is about.
    package let thread: [String]
    /// The lowercase addresses that this report may be about, the most likely one first.
    package let recipients: [String]
    /// The reason given by the remote system, as one line. May be empty.
    package let reason: String

    /// Parses a delivery report. Returns nil if the email is not one.
    /// - Parameters:
    ///   - headers: the email's headers.
    ///   - root: the email's MIME tree.
    ///   - text: the email's human-readable text.
    ///   - body: the email's raw body.
    ///   - returned: the Message-IDs encoded in this email's recipient addresses. An outgoing email's
    ///     return address can carry its Message-ID, so that a bounce identifies that email.
    init?(
        _ headers: HeaderBlock,
        _ root: MIMENode,
        text: String,
        body: ArraySlice<UInt8>,
        returned: [String]
    ) {
        let sender = ReportSender(headers, root, comesBack: !returned.isEmpty)
        guard sender != .person || TextHygiene.isBlank(text) else { return nil }
        let content = ReportContent(
            root,
            text: text,
            subject: headers.keyword("subject") ?? "",
            body: body
        )
        switch sender {
        case .mailSystem: break
        case .nobody: guard content.hasEvidence || content.saysFailed else { return nil }
        case .office: guard content.hasEvidence else { return nil }
        // The email seems to be from a person, but has no text. If it encloses one of our emails, it
        // is an old-style spam complaint, which counts as a report.
        case .person: guard content.returnsMailOfOurs else { return nil }
        }
        outcome = content.outcome
        let named = Self.namesOfIDs.flatMap { name in
            content.fields(name).compactMap(MailThreading.messageID)
        }
        mails = Self.list(returned + (named.isEmpty ? content.mailsOfOurs : named))
        thread = Self.list(
            (content.fields("references") + content.fields("in-reply-to"))
                .flatMap(MailThreading.ids)
        )
        let failed = MailAddresses.mailboxes(of: ["x-failed-recipients"], in: headers)
        recipients = Self.list(
            (failed.map(\.address) + content.recipients)
                .compactMap { MailAddresses.normalised($0, needsDomain: true) }
        )
        reason = content.reason
    }

    private static func list(_ names: [String]) -> [String] {
        var list: [String] = []
        for name in names where list.count < namesMax && !list.contains(name) { list.append(name) }
        return list
    }

    /// The maximum length of each list of IDs or addresses. It is small because a report concerns
    /// one email.
    private static let namesMax = 8
    /// The headers that can identify the email that this delivery report is about. Message-ID alone
    /// is not enough, because relays may replace it.
    private static let namesOfIDs = [
        ASCII.lowercased(OutgoingMail.nameField), "original-message-id", "x-original-message-id",
        "message-id",
    ]
}
