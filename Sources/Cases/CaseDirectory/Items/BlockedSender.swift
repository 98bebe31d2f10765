import CaseAPI
import CaseModel
import Primitives

extension BlockedSender: RenamableItem {
    package static let directoryKind = DirectoryKind(
        subject: .blockedSender,
        plural: "blocked senders",
        countMax: SystemLimits.blockedSendersMax,
        editors: [.admin, .supervisor],
        // Agents add senders all day, which must not make an admin's open form stale.
        isVersioned: false,
        isRestorable: false
    )

    package var isDomain: Bool { Self.isDomain(name) }

    /// Returns the name under which an address, a domain or an international number is blocked. Nil
    /// for any other text. `@example.com` and `*@example.com` mean the domain.
    package static func name(for text: String) -> String? {
        guard text.utf8.count <= CaseLimits.nameBytesMax else { return nil }
        let prefix = ["@", "*@"].first { text.utf8.starts(with: $0.utf8) } ?? ""
        let host = text.utf8.dropFirst(prefix.utf8.count).map {
            (65...90).contains($0) ? $0 | 32 : $0
        }
        let domain = String(decoding: host, as: UTF8.self)
        if isDomain(domain) { return domain }
        guard prefix.isEmpty else { return nil }
        return ContactURI.normalized(text).flatMap(name(ofContact:))
    }

    /// Returns the address or number in a `mailto:` or `tel:` URI.
    static func name(ofContact uri: String) -> String? {
        guard uri.utf8.starts(with: "tel:".utf8) else { return ContactURI.address(in: uri) }
        return String(decoding: uri.utf8.dropFirst(4), as: UTF8.self)
    }

    /// True for two or more labels, of which the last begins with a letter, unlike a phone number's.
    package static func isDomain(_ text: String) -> Bool {
        let labels = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        func isLetter(_ byte: UInt8) -> Bool { (97...122).contains(byte) || byte >= 0x80 }
        return labels.count >= 2 && labels.last?.first.map(isLetter) == true
            && labels.allSatisfy { label in
                !label.isEmpty
                    && label.allSatisfy { isLetter($0) || (48...57).contains($0) || $0 == 45 }
            }
    }

    /// Returns a host and the domains above it, such as `mail.example.com`, `example.com` and `com`.
    static func domains(of host: String) -> [String] {
        let labels = host.utf8.split(separator: UInt8(ascii: "."))
        return labels.map { String(decoding: host.utf8[$0.startIndex...], as: UTF8.self) }
    }

    package func validate(in state: SystemState) throws(SystemRefusal) {
        guard Self.name(for: name)?.hasSameBytes(as: name) == true else {
            throw .invalid(
                field: "sender.name",
                reason: "takes an email address, a domain such as example.com, or a phone number"
            )
        }
        let ownDomains = state.mailDomains.flatMap(Self.domains)
        guard !state.isOwn(address: name), !ownDomains.contains(where: name.hasSameBytes) else {
            throw .invalid(field: "sender.name", reason: "is your own address or domain")
        }
    }
}

extension SystemState {
    /// Returns the entry that blocks a customer: their address with or without its plus tag, its
    /// domain or one above it, or their phone number.
    package func block(of requester: Requester) -> BlockedSender? {
        guard blockedSenderTable.count > 0 else { return nil }
        var names =
            ContactURI.phone(requester.phone).flatMap(BlockedSender.name(ofContact:)).map {
                [$0]
            } ?? []
        // Quotes around the local part name the same mailbox (RFC 5322, 3.2.4).
        for given in [requester.email, requester.email.filter { $0 != "\"" && $0 != "\\" }] {
            guard let uri = ContactURI.mail(given), let address = ContactURI.address(in: uri)
            else { continue }
            names.append(address)
            if let plain = ContactURI.withoutTag(uri).flatMap(ContactURI.address) {
                names.append(plain)
            }
            names += BlockedSender.domains(of: Self.host(of: address))
        }
        return names.lazy.compactMap { blockedSenderTable[TextKey($0)] }.first
    }

    /// Returns the entries for these identities' own addresses and numbers, and none for a domain.
    package func blocks(ofIdentities identities: [UserID]) -> [BlockedSender] {
        identities.flatMap { user($0)?.contacts ?? [$0.rawValue] }
            .compactMap(BlockedSender.name(ofContact:))
            .compactMap { blockedSenderTable[TextKey($0)] }
    }

    /// Returns the address or number that marking this case as spam blocks, if any.
    ///
    /// A spammer or an agent must not get somebody else blocked. Therefore this is nil unless the
    /// customer's own email or call began the case, as `new`. It is also nil for a registered
    /// customer, and for colleagues, who may have forwarded the spam. An email with another address
    /// in Reply-To may come from a service that writes for many customers, such as a marketplace.
    package func senderToBlock(of record: CaseRecord, createdAs new: NewCase) -> String? {
        let identity = record.requester.identity.rawValue
        let details = new.firstMessage.interaction?.info ?? []
        guard new.requester.identity == record.requester.identity, !record.isUnverified,
            !record.isSample, vouchesForSender(of: new),
            !details.contains(where: { $0.name == "reply-to" }),
            [.email, .phone].contains(new.firstMessage.interaction?.channel) || new.call != nil,
            let name = BlockedSender.name(ofContact: identity)
        else { return nil }
        let domains = BlockedSender.domains(of: Self.host(of: name))
        let isColleague =
            isOwn(address: name) || staff(withEmail: name) != nil
            || mailDomains.contains { domains.contains(where: $0.hasSameBytes) }
        return isColleague ? nil : name
    }

    /// False if the customer is unverified, if a form or group relayed their email, or if a trusted
    /// mail server could not prove its From. Without such a server, every From has to be believed.
    func vouchesForSender(of new: NewCase) -> Bool {
        let details = new.firstMessage.interaction?.info ?? []
        let isTyped = new.isUnverified || details.contains { $0.name == "through" }
        let isUnproved = details.contains { $0.name == Interaction.sender }
        return !isTyped && (!isUnproved || settings.trustedEmailServers.isEmpty)
    }

    private static func host(of address: String) -> String {
        String(decoding: address.utf8.drop { $0 != UInt8(ascii: "@") }.dropFirst(), as: UTF8.self)
    }

    /// Blocks a sender. At the limit, the oldest entry that came from a case makes room, because
    /// spammers soon change their addresses. An entry that was made by hand always stays.
    mutating func block(
        _ sender: BlockedSender,
        by actor: UserID?
    ) throws(SystemRefusal) -> String {
        var sender = sender
        sender.blockedAtMs = meta.now.rawValue
        if let actor { sender.blockedBy = actor.rawValue }
        try sender.validate(in: self)
        if let old = blockedSenderTable[TextKey(sender.name)] {
            if old.caseID == nil || sender.caseID != nil { return old.name }
        } else if blockedSenderTable.count >= SystemLimits.blockedSendersMax,
            let oldest = blockedSenderTable.sorted(where: { !$0.caseIDText.isEmpty })
                .min(by: { $0.blockedAtMs < $1.blockedAtMs })
        {
            erase(oldest.record)
        }
        return try put(sender)
    }
}
