import CaseModel

// Chooses the sender of outgoing mail.
extension SystemState {
    /// The outgoing mail settings attached to case commands. Nil if sending mail is not configured.
    package var mailFacts: MailFacts? {
        guard !settings.mailRelay.isEmpty || mailboxTable.count > 0, let cluster,
            let address = mailSender(for: settings.defaultQueue)?.address,
            let domain = address.split(separator: "@").last
        else { return nil }
        return MailFacts(domain: String(domain), incarnation: cluster.incarnation)
    }

    /// The help desk's own mail domains, in lower case.
    package var mailDomains: [String] {
        guard settings.mailDomains.isEmpty else { return settings.mailDomains }
        let addresses = queues.flatMap(\.recipients).compactMap { ContactURI.address(in: $0) }
        return addresses.compactMap { $0.split(separator: "@").last.map(String.init) }
    }

    /// Returns the queue and the address from which a queue's mails are sent.
    ///
    /// Uses the first queue that has a mail address: the given queue, then the default queue, then
    /// any other. Among that queue's addresses, prefers one in `writtenTo` and otherwise uses the
    /// first. Returns nil if no queue has an address; then no mail is sent.
    package func mailSender(
        for id: QueueID,
        writtenTo: [String] = []
    ) -> (queue: WorkQueue, address: String)? {
        let known = writtenTo.compactMap { ContactURI.mail($0) }
            .flatMap { [$0] + (ContactURI.withoutTag($0).map { [$0] } ?? []) }
        for queue in [queue(id), queue(settings.defaultQueue)].compactMap({ $0 }) + queues {
            let meant = known.first { queue.recipients.contains($0) }
            for recipient in (meant.map { [$0] } ?? []) + queue.recipients {
                guard let address = ContactURI.address(in: recipient) else { continue }
                // If no mail relay is configured, mail can be sent only from the address of a
                // connected mailbox.
                if !settings.mailRelay.isEmpty || mailboxTable.count == 0 || mailbox(address) != nil
                {
                    return (queue, address)
                }
            }
        }
        return nil
    }
}
