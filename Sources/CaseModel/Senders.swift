import ClusterPrimitives

/// People and machines that write to a case beside its customer.
extension CaseRecord {
    /// The part that staff have given a mail address in this case.
    package func kind(ofSender address: String) -> SenderKind {
        senders.first { $0.address.isSameAddress(as: address) }?.kind ?? .other
    }

    func check(_ sender: Sender) throws(CaseRefusal) {
        guard ContactURI.mail(sender.address) != nil else {
            throw .invalid(field: "address", reason: "not a mail address")
        }
        let before = kind(ofSender: sender.address)
        guard sender.kind != before else { throw .alreadyDone(action: .markSender) }
        guard sender.kind == .other || !sender.address.isSameAddress(as: requester.address) else {
            throw .invalid(field: "address", reason: "is the customer's own")
        }
        guard before != .other || senders.count < CaseLimits.sendersMax else {
            throw .tooLong(field: "senders", limit: UInt32(CaseLimits.sendersMax))
        }
        let others = copies.count { !$0.isSameAddress(as: sender.address) }
        guard sender.kind != .participant || others < CaseLimits.copiesMax else {
            throw .tooLong(field: "copies", limit: UInt32(CaseLimits.copiesMax))
        }
    }

    mutating func mark(_ sender: Sender) {
        if kind(ofSender: sender.address) == .participant {
            copies.removeAll { $0.isSameAddress(as: sender.address) }
        }
        senders.removeAll { $0.address.isSameAddress(as: sender.address) }
        if sender.kind != .other { senders.append(sender) }
        setCopies(copies, byStaff: false)
    }

    /// Drops all marks: they said how senders stand to a customer whom the case no longer has.
    mutating func forgetSenders() {
        for sender in senders { mark(Sender(address: sender.address, kind: .other)) }
    }

    /// The customer of a case that begins with this message. Only a mail that is not forged counts as its address's.
    fileprivate func author(of message: CaseMessage) -> Requester {
        func info(_ name: String) -> String? {
            message.interaction?.info.first { $0.name == name }?.value
        }
        guard !message.from.isEmpty else { return requester }
        let isBelieved = message.interaction.map { $0.channel == .email && !$0.isForged } ?? false
        // A form or a group writes for the person whom it names.
        let address = info("through") == nil ? message.from : info("from") ?? message.from
        if isBelieved, info("through") == nil, kind(ofSender: address) == .customer {
            return requester
        }
        let uri = ContactURI.mail(address)
        return Requester(
            principal: (isBelieved ? uri : nil).map { PrincipalID($0) } ?? .unverified(address),
            name: info("from-name") ?? "",
            address: uri == nil ? "" : address
        )
    }

    /// Takes the people in copy from a mail. Participants stay in when the customer leaves them out, until staff do.
    mutating func setCopies(_ addresses: [String], byStaff: Bool) {
        copies = addresses
        guard !senders.isEmpty else { return }
        if byStaff {
            return senders.removeAll {
                $0.kind == .participant && !addresses.contains(where: $0.address.isSameAddress)
            }
        }
        let participants = senders.filter { $0.kind == .participant }.map(\.address)
        let others = addresses.filter { kind(ofSender: $0) != .participant }
        copies = Array((participants + others).prefix(CaseLimits.copiesMax))
    }
}

extension CaseCommand {
    /// The second half of a split: makes a case of a message. Its first line is the title: the subject is the old matter's.
    /// - Parameters:
    ///   - message: from outside, with its raw message; `from` is empty if the customer wrote it.
    ///   - record: the case that has the message.
    ///   - queue: takes the new case.
    /// - Returns: a create by the message's channel. The new case names nothing of the old one but its id, for staff.
    package func creation(
        from message: CaseMessage,
        of record: CaseRecord,
        in queue: QueueFacts
    ) -> CaseCommand {
        var first = CaseMessage(text: message.text, interaction: message.interaction)
        // Those in copy belong to the old matter.
        first.interaction?.info.removeAll {
            [Interaction.copy, Interaction.answersOurs].contains($0.name)
        }
        let channel = message.interaction?.channel ?? .api
        let new = NewCase(
            requester: record.author(of: message),
            channel: channel,
            firstMessage: first,
            queue: queue,
            links: [CaseLink(kind: .relatedTo, other: record.id)]
        )
        return CaseCommand(
            actor: Actor(
                id: PrincipalID(IdempotencyScope.channelPrefix + channel.label),
                role: .intake,
                origin: "split by \(actor.id)"
            ),
            action: .create(new),
            // Another salt, or the new case would keep the old one's after its erasure.
            salt: Array(SHA256Digest(hashing: salt).bytes.prefix(CaseLimits.saltBytes))
        )
    }
}

extension String {
    fileprivate func isSameAddress(as other: String) -> Bool {
        ContactURI.mail(self) == ContactURI.mail(other)
    }
}
