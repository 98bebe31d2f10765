import ClusterPrimitives

extension MailFacts {
    /// The mail that an entry leaves by.
    func interaction(
        to address: String,
        copies: [String] = [],
        of id: CaseID,
        entry: UInt64,
        at: Timestamp
    ) -> Interaction {
        Interaction(
            channel: .email,
            externalKey: "\(id).\(entry).\(incarnation)@\(domain)",
            sentAt: at,
            info: copies.map { NamedValue(Interaction.copy, $0) },
            sentTo: address
        )
    }
}

/// The Message-ID of a mail of ours: case, entry, incarnation, and a mark that nobody can guess.
///
/// The mark is an HMAC with the cluster's secret, so that no table is needed to check it. Entries keep the id without it:
/// whoever reads a history learns nothing that would let a forged mail pass for an answer.
package struct SentMail: Hashable, Sendable {
    /// Hexadecimal digits of a mark: 80 bits.
    private static let markDigits = 20

    package let caseID: CaseID
    /// The entry's number; 0 stands for the case itself, which all of its mails refer to.
    package let entry: UInt64
    /// 0 for the customer's mail, else the place of a copy's address among the entry's, from 1: a report on a copy must not
    /// pass for one on the answer.
    package var copy: UInt32
    /// The cluster's when the entry was written.
    package let incarnation: UInt64
    /// Empty in an id as entries keep it.
    private let mark: String

    package init(caseID: CaseID, entry: UInt64, incarnation: UInt64) {
        self.caseID = caseID
        self.entry = entry
        copy = 0
        self.incarnation = incarnation
        mark = ""
    }

    /// Nil for another system's Message-ID. Without angle brackets.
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

    /// The id as it leaves, in a domain of the centre.
    package func messageID(domain: some StringProtocol, secret: [UInt8]) -> String {
        "\(name).\(Self.mark(of: name, secret))@\(domain)"
    }

    /// Bytes before the `@` that mail servers take (RFC 5321, 4.5.3.1.1).
    private static let localPartBytesMax = 64

    /// The address that a mail comes back to: `support+ID@example.com`, where ID is its Message-ID up to the `@`. So a report
    /// belongs to its mail whatever it says. `address` itself where that would be too long.
    package static func returnAddress(_ address: String, messageID: String) -> String {
        guard let at = address.lastIndex(of: "@") else { return address }
        let local = "\(address[..<at])+\(messageID.prefix { $0 != "@" })"
        return local.utf8.count <= localPartBytesMax ? local + address[at...] : address
    }

    /// The Message-ID of the mail that comes back to this address; nil for any other address.
    package static func messageID(in returnAddress: String) -> String? {
        guard let at = returnAddress.lastIndex(of: "@"),
            let plus = returnAddress[..<at].lastIndex(of: "+")
        else { return nil }
        let id = String(returnAddress[returnAddress.index(after: plus)...])
        return SentMail(messageID: id) == nil ? nil : id
    }

    /// Whether a node of this cluster made the id, so that whoever names it has got the mail.
    package func isGenuine(secret: [UInt8]) -> Bool {
        !secret.isEmpty && mark == Self.mark(of: name, secret)
    }

    private var name: String {
        "\(caseID).\(entry)\(copy > 0 ? "-\(copy)" : "").\(incarnation)"
    }

    private static func mark(of name: String, _ secret: [UInt8]) -> String {
        // The secret seals tokens too: the first words keep the two uses apart.
        let message = Array("message-id \(name)".utf8)
        let digest = SHA256Digest(authenticating: message, key: secret)
        return Hex.encode(digest.bytes.prefix(markDigits / 2))
    }
}

extension CaseEvent {
    /// Everybody on the case may read it, its customer first.
    var isPublicText: Bool {
        if case .commentAdded(_, byThirdParty: false) = self { true } else { false }
    }

    /// The text and the mail that it leaves by; nil for everything else.
    package var outgoingMail: (text: String, mail: Interaction)? {
        guard case .commentAdded(let message, false) = self, let mail = message.interaction,
            !mail.sentTo.isEmpty
        else { return nil }
        return (message.text, mail)
    }
}

extension CaseRecord {
    /// Where a public text to the customer goes by mail, however they made contact: no other channel takes answers out.
    /// Nil where no address is known.
    package var mailAddress: String? {
        let wanted = channelInfo.first { $0.name == Self.answersTo }?.value
        let address = wanted ?? requester.address
        return ContactURI.mail(address) != nil ? address : nil
    }

    /// Whether the customer can read an answer: in a mail, or on a page that they sign in to. A caller or a chat's visitor whose
    /// address nobody knows can't. Of a requester with nothing but a name, whoever made the case knows the way.
    package var reachesCustomer: Bool {
        let principal = requester.principal.rawValue.utf8
        let isStranger =
            principal.starts(with: "tel:".utf8) || principal.starts(with: "visitor:".utf8)
            || !requester.phone.isEmpty && principal.starts(with: "unverified:".utf8)
        return !isStranger || mailAddress != nil
    }

    /// The name in `channelInfo` of the address to which the first mail wanted its answers, where it is not its sender's.
    package static let answersTo = "answers-to"

    /// Whether a mail that did not arrive leaves the customer without an answer: what a machine wrote, what went to an
    /// address that the case no longer has, and what came before the solution does not.
    func misses(_ report: DeliveryReport) -> Bool {
        let isCurrent = report.isAwaited || report.recipient == mailAddress
        return report.isAnswer && isCurrent && report.entry > solutionAfter
    }
}
