/// Determines an email's author, including when a web form or a group sent the email on their behalf.
struct SenderReader {
    /// The person who wrote the message.
    let sender: ContactSender
    /// The From address and its authentication result.
    let origin: MailOrigin

    /// True if a web form or a mailing list sent the email on behalf of `sender`.
    var isOnBehalf: Bool { !origin.from.isEmpty && origin.from != sender.address.value }

    /// The placeholder for a delivery report without a sender.
    static let mailSystem = SenderReader()

    private init() {
        sender = Self.sender(name: "Mail system", address: "mailer-daemon")
        origin = MailOrigin(from: "")
    }

    /// Reads the sender from an email's headers. Returns nil if they name none. `charset` is used to
    /// decode display names that declare no charset.
    init?(_ headers: HeaderBlock, charset: String?, centre: MailSetup) {
        func mailboxes(_ names: [String]) -> [MailAddresses.Mailbox] {
            MailAddresses.mailboxes(of: names, in: headers, charset: charset)
        }
        let authors = mailboxes(["from"])
        let named = authors + mailboxes(["sender", "reply-to", "return-path"])
        // Prefer an address with a domain, but accept a bare name such as `MAILER-DAEMON`.
        let usable =
            named.first { Self.normalised($0, needsDomain: true) != nil }
            ?? named.first { Self.normalised($0, needsDomain: false) != nil }
        guard let writer = usable, let address = Self.normalised(writer, needsDomain: false) else {
            return nil
        }
        // Trust the From header only if it has exactly one address. Otherwise the mail server may
        // have verified one address while users see another.
        let from = Set(authors.compactMap { Self.normalised($0, needsDomain: true) })
        guard from == [address] else {
            sender = Self.sender(name: writer.name, address: address)
            origin = MailOrigin(from: "")
            return
        }
        let proof = AuthenticationResults.proof(of: address, in: headers, by: centre.servers)
        // When looking for the author's address, skip the addresses that the email was delivered to.
        // They belong to the help desk or a mailing list. Cc addresses stay candidates.
        let there = mailboxes(["x-original-to", "delivered-to", "envelope-to", "to"])
            .compactMap { Self.normalised($0, needsDomain: true) }
        func other(of people: [MailAddresses.Mailbox]) -> MailAddresses.Mailbox? {
            people.first { person in
                let other = Self.normalised(person, needsDomain: true)
                return other.map { $0 != address && !there.contains($0) } ?? false
            }
        }
        let answered = other(of: mailboxes(["reply-to"]))
        guard centre.writesForOthers(address), proof != .forged else {
            let answersTo = answered.flatMap { Self.normalised($0, needsDomain: true) } ?? ""
            sender = Self.sender(name: writer.name, address: address)
            origin = MailOrigin(from: address, proof: proof, answersTo: answersTo)
            return
        }
        origin = MailOrigin(from: address, proof: proof)
        let nameBeforeVia = Self.nameBeforeVia(writer.name)
        // Some mailing lists name the original author only in Cc.
        let copied = mailboxes(["cc"]).filter { !nameBeforeVia.isEmpty && $0.name == nameBeforeVia }
        guard let person = answered ?? other(of: mailboxes(["x-original-from"]) + copied),
            let found = Self.normalised(person, needsDomain: true)
        else {
            sender = Self.sender(name: writer.name, address: address)
            return
        }
        let name = person.name.isEmpty ? nameBeforeVia : person.name
        sender = Self.sender(name: name, address: found)
    }

    static func sender(name: String, address: String) -> ContactSender {
        let name = TextHygiene.line(name, bytesMax: IntakeLimits.nameBytesMax)
        return ContactSender(
            displayName: name.isEmpty ? address : name,
            address: ContactAddress(kind: .email, value: address),
            isVerified: false
        )
    }

    private static func normalised(
        _ mailbox: MailAddresses.Mailbox,
        needsDomain: Bool
    ) -> String? {
        MailAddresses.normalised(mailbox.address, needsDomain: needsDomain)
    }

    /// Extracts `Karin Ek` from `Karin Ek via Support`, the form that mailing lists use when they
    /// rewrite the From header. Returns an empty string for other names.
    private static func nameBeforeVia(_ name: String) -> String {
        guard let range = name.firstRange(of: " via ") else { return "" }
        return String(TextHygiene.trimmed(name[..<range.lowerBound].filter { $0 != "'" }))
    }
}
