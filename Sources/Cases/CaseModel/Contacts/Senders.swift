import Primitives

/// Manages the email addresses, other than the customer's, that write to a case.
extension CaseRecord {
    /// Returns how staff have classified `address` on this case.
    package func kind(ofSender address: String) -> SenderKind {
        senders.first { $0.email.isSameAddress(as: address) }?.kind ?? .other
    }

    func check(_ sender: Sender) throws(CaseRefusal) {
        guard ContactURI.mail(sender.email) != nil else {
            throw .invalid(field: "email", reason: "is not an email address")
        }
        let before = kind(ofSender: sender.email)
        guard sender.kind == .other || !sender.email.isSameAddress(as: requester.email) else {
            throw .invalid(field: "email", reason: "is the customer's own")
        }
        guard before != .other || senders.count < CaseLimits.sendersMax else {
            throw .tooLong(field: "senders", limit: UInt32(CaseLimits.sendersMax))
        }
        let others = cc.count { !$0.isSameAddress(as: sender.email) }
        guard sender.kind != .participant || others < CaseLimits.copiesMax else {
            throw .tooLong(field: "cc", limit: UInt32(CaseLimits.copiesMax))
        }
    }

    mutating func mark(_ sender: Sender) {
        if kind(ofSender: sender.email) == .participant {
            cc.removeAll { $0.isSameAddress(as: sender.email) }
        }
        senders.removeAll { $0.email.isSameAddress(as: sender.email) }
        if sender.kind != .other { senders.append(sender) }
        setCopies(cc, byStaff: false)
    }

    /// Clears the roles that staff gave to sender addresses. Called when the case's customer
    /// changes, because the roles related to the previous customer.
    mutating func forgetSenders() {
        for sender in senders { mark(Sender(email: sender.email, kind: .other)) }
    }

    /// Returns the requester for a new case split off from `message`. The sender's address is
    /// trusted only for email that is not forged.
    fileprivate func author(of message: CaseMessage) -> Requester {
        func info(_ name: String) -> String? {
            message.interaction?.info.first { $0.name == name }?.value
        }
        guard !message.from.isEmpty else {
            return message.isUnverified ? requester.asClaimed : requesterOfNewCase
        }
        let isBelieved = message.interaction.map { $0.channel == .email && !$0.isForged } ?? false
        // If a web form or mailing group relayed the email, use the address of the original author.
        let address = info("through") == nil ? message.from : info("from") ?? message.from
        if isBelieved, info("through") == nil, kind(ofSender: address) == .customer {
            return requesterOfNewCase
        }
        let uri = ContactURI.mail(address)
        return Requester(
            identity: (isBelieved ? uri : nil).map { UserID($0) } ?? .unverified(address),
            name: info("from-name") ?? "",
            email: uri == nil ? "" : address
        )
    }

    /// Sets the case's Cc list from an email. An address that staff marked as a participant stays
    /// on the list even if a customer's email omits it. Only staff can remove such an address.
    mutating func setCopies(_ addresses: [String], byStaff: Bool) {
        cc = addresses
        guard !senders.isEmpty else { return }
        if byStaff {
            return senders.removeAll {
                $0.kind == .participant && !addresses.contains(where: $0.email.isSameAddress)
            }
        }
        let participants = senders.filter { $0.kind == .participant }.map(\.email)
        let others = addresses.filter { kind(ofSender: $0) != .participant }
        cc = Array((participants + others).prefix(CaseLimits.copiesMax))
    }
}

extension CaseCommand {
    /// Builds the command that creates a new case from a message that is split off an existing
    /// case. The title is the message's first line, because its subject describes the old case.
    /// - Parameters:
    ///   - message: an incoming message with its raw bytes. `from` is empty if the customer wrote
    ///     it.
    ///   - record: the case that contains the message.
    ///   - queue: the queue for the new case.
    /// - Returns: a create command whose actor is the intake channel that delivered the message.
    ///   The new case links to the old one, but only staff can see the link.
    package func creation(
        from message: CaseMessage,
        of record: CaseRecord,
        in queue: QueueRef
    ) -> CaseCommand {
        var first = CaseMessage(text: message.text, interaction: message.interaction)
        first.isUnverified = message.isUnverified
        // Remove the message's Cc recipients, so that the new case does not inherit them.
        first.interaction?.info.removeAll {
            [Interaction.copy, Interaction.answersOurs].contains($0.name)
        }
        // The new case's SLAs start now: the message has had its own on the old case.
        first.interaction?.arrivedAt = .zero
        let channel = message.interaction?.channel ?? .api
        let new = NewCase(
            requester: record.author(of: message),
            channel: channel,
            firstMessage: first,
            queue: queue,
            links: [CaseLinkRecord(kind: .relatedTo, other: record.id)],
            isSample: record.isSample && message.from.isEmpty
        )
        return CaseCommand(
            actor: Actor(
                id: UserID(IdempotencyScope.channelPrefix + channel.label),
                role: .intake,
                origin: "split by \(actor.id)"
            ),
            action: .create(new),
            // Give the split-off case its own salt. If the two cases shared one, erasing the source
            // case would not destroy its salt.
            salt: Array(SHA256Digest(hashing: salt).bytes.prefix(CaseLimits.saltBytes))
        )
    }
}

extension String {
    func isSameAddress(as other: String) -> Bool {
        ContactURI.mail(self) == ContactURI.mail(other)
    }
}
