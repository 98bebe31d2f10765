import Primitives

extension MailContext {
    /// Builds the metadata of the outgoing email for a history entry.
    func interaction(
        to address: String,
        copies: [NamedValue] = [],
        of id: CaseID,
        entry: UInt64,
        at: Timestamp
    ) -> Interaction {
        Interaction(
            channel: .email,
            externalKey: "\(id).\(entry).\(incarnation)@\(domain)",
            sentAt: at,
            info: copies,
            sentTo: address
        )
    }
}

/// The Message-ID of an outgoing email. It consists of the case ID, the history entry's number, the
/// cluster's incarnation number and an unguessable signature (`mark`).
///
/// The signature is an HMAC with the cluster's secret, so verifying it needs no stored state. The
/// case history stores the ID without the signature, so that users who read the history cannot
/// forge a reply.
package struct OutboundMessageID: Hashable, Sendable {
    /// The length of the signature in hexadecimal digits (80 bits).
    private static let markDigits = 20

    package let caseID: CaseID
    /// The number of the history entry that was emailed. A Message-ID with entry 0 stands for the
    /// case's whole email thread, and every email of the case references it.
    package let entry: UInt64
    /// 0 for the email to the customer, otherwise the 1-based index in `Interaction.allCopies`. If
    /// the email bounces, this number shows which recipient did not get it.
    package var copy: UInt32
    /// The cluster's incarnation number when the history entry was written. The number changes when
    /// the cluster is restored from a backup.
    package let incarnation: UInt64
    /// The signature that proves that we created this Message-ID. Empty if the ID was read from the
    /// case history, which stores no signatures.
    private let mark: String

    package init(caseID: CaseID, entry: UInt64, incarnation: UInt64) {
        self.caseID = caseID
        self.entry = entry
        copy = 0
        self.incarnation = incarnation
        mark = ""
    }

    /// Parses a Message-ID without angle brackets. Returns nil if it is not in our format.
    package init?(messageID: String) {
        let parts = messageID.prefix { $0 != "@" }.split(separator: ".")
        guard parts.count == 3 || parts.count == 4, messageID.contains("@"),
            let incarnation = UInt64(parts[2])
        else { return nil }
        let numbers = parts[1].split(separator: "-", omittingEmptySubsequences: false)
        guard numbers.count <= 2, let entry = UInt64(numbers[0]),
            let copy = numbers.count == 2 ? UInt32(numbers[1]) : 0
        else { return nil }
        do {
            caseID = try CaseID(parsing: String(parts[0]))
        } catch {
            return nil
        }
        self.entry = entry
        self.copy = copy
        self.incarnation = incarnation
        mark = parts.count == 4 ? parts[3].lowercased() : ""
    }

    /// Returns the signed Message-ID for sending. `domain` is one of the help desk's domains.
    package func messageID(domain: some StringProtocol, secret: [UInt8]) -> String {
        "\(name).\(Self.mark(of: name, secret))@\(domain)"
    }

    /// The maximum length of an address before the `@` (RFC 5321, 4.5.3.1.1).
    private static let localPartBytesMax = 64

    /// Returns a bounce address such as `support+ID@example.com`, where ID is the Message-ID up to
    /// the `@`. The address alone then identifies the email that bounced. Returns `address`
    /// unchanged if the result would be too long.
    package static func returnAddress(_ address: String, messageID: String) -> String {
        guard let at = address.lastIndex(of: "@") else { return address }
        let local = "\(address[..<at])+\(messageID.prefix { $0 != "@" })"
        return local.utf8.count <= localPartBytesMax ? local + address[at...] : address
    }

    /// Extracts the Message-ID from an address built by `returnAddress`. Returns nil for any other
    /// address.
    package static func messageID(in returnAddress: String) -> String? {
        guard let at = returnAddress.lastIndex(of: "@"),
            let plus = returnAddress[..<at].lastIndex(of: "+")
        else { return nil }
        let id = String(returnAddress[returnAddress.index(after: plus)...])
        return OutboundMessageID(messageID: id) == nil ? nil : id
    }

    /// Whether the ID has a signature, valid or not. Every ID that has left a cluster has one.
    package var isSigned: Bool { !mark.isEmpty }

    /// Whether the signature is valid, which proves that a sender who quotes this ID received our
    /// email.
    package func isGenuine(secret: [UInt8]) -> Bool {
        !secret.isEmpty && mark == Self.mark(of: name, secret)
    }

    private var name: String {
        "\(caseID).\(entry)\(copy > 0 ? "-\(copy)" : "").\(incarnation)"
    }

    private static func mark(of name: String, _ secret: [UInt8]) -> String {
        // The same secret is also used to encrypt tokens. The "message-id" prefix keeps this HMAC
        // from being valid for any other purpose.
        let message = Array("message-id \(name)".utf8)
        let digest = SHA256Digest(authenticating: message, key: secret)
        return Hex.encode(digest.bytes.prefix(markDigits / 2))
    }
}

extension CaseMessage {
    /// The furthest that an SLA's start is set back. It bounds the walk through business hours.
    private static let arrivalAgeMax = TimeSpan.days(90)

    /// The time from which SLAs count for an email that waited in a mailbox until `now`, or nil.
    func arrival(before now: Timestamp) -> Timestamp? {
        guard let at = interaction?.arrivedAt, at > .zero, at < now else { return nil }
        return max(at, now - Self.arrivalAgeMax)
    }
}

extension CaseEvent {
    /// True for a reply that the customer can read.
    var isPublicText: Bool {
        if case .commentAdded(_, byThirdParty: false) = self { true } else { false }
    }

    /// The text and metadata of the email that this event sends, or nil if it sends none.
    package var outgoingMail: (text: String, mail: Interaction)? {
        // The text of this email is in the replies before it.
        if case .repliesUnseen(_, let mail?) = self { return ("", mail) }
        if case .noteAdded(let text, let mail?) = self, !mail.sentTo.isEmpty { return (text, mail) }
        guard case .commentAdded(let message, false) = self, let mail = message.interaction,
            !mail.sentTo.isEmpty
        else { return nil }
        return (message.text, mail)
    }
}

extension CaseRecord {
    /// The email address for replies to the customer, or nil if none is known. Replies are sent by
    /// email even if the case began as a call or chat.
    package var mailAddress: String? {
        let wanted = channelInfo.first { $0.name == Self.replyTo }?.value
        let address = wanted ?? requester.email
        return ContactURI.mail(address) != nil ? address : nil
    }

    /// Whether a reply can reach the customer: by email, in a live chat or on their page. False for
    /// a caller or former visitor without a known email address. True for a requester with only a
    /// name, or who writes through an integration, because the case's creator is assumed to know how
    /// to reach them.
    package var reachesCustomer: Bool {
        let user = requester.identity.rawValue.utf8
        let isStranger =
            user.starts(with: "tel:".utf8) || user.starts(with: "visitor:".utf8)
            || !requester.phone.isEmpty && user.starts(with: "unverified:".utf8)
        return !isStranger || mailAddress != nil || isLiveChat || isRelayed
    }

    /// The `channelInfo` key for the first email's Reply-To address, if it differs from the
    /// sender's.
    package static let replyTo = "reply_to"

    /// Whether the undelivered email was a reply that the customer still needs. False for automatic
    /// email, email to an outdated address, and email sent before the case's solution was proposed.
    func misses(_ report: DeliveryReport) -> Bool {
        let isCurrent = report.isAwaited || report.recipient == mailAddress
        return report.isAnswer && isCurrent && report.entry > solutionAfter
    }
}
