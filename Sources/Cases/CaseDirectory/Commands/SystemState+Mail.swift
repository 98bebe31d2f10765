import CaseModel

// Chooses the sender of outgoing email.
extension SystemState {
    /// The outgoing email settings attached to case commands. Nil if sending email is not configured.
    ///
    /// Without an address to send from, emails still enter the outbox. They wait there, and their
    /// cases show why.
    package var mailContext: MailContext? {
        guard !settings.emailRelay.isEmpty || mailboxTable.count > 0, let cluster else {
            return nil
        }
        let domain = mailSender(for: settings.defaultQueue)?.address.split(separator: "@").last
        return MailContext(
            domain: domain.map(String.init) ?? Self.unknownMailDomain,
            incarnation: cluster.incarnation
        )
    }

    /// The domain in the stored Message-ID of an email that was written before there was an address
    /// to send from. The sender replaces it.
    package static let unknownMailDomain = "unknown.invalid"

    /// The name by which customers know the company. May be empty.
    package var companyName: String { companyName(for: settings.defaultQueue) }

    /// The setting `company-name`, else the display name of the queue, else that of the queue whose
    /// address it uses. May be empty.
    package func companyName(for id: QueueID) -> String {
        guard settings.companyName.isEmpty else { return settings.companyName }
        let title = queue(id)?.title ?? ""
        return title.isEmpty ? mailSender(for: id)?.queue.title ?? "" : title
    }

    /// The help desk's own email domains, in lower case. Unless the setting names them, they are those
    /// of the queues' addresses, without the domains at which anybody can get an address.
    package var mailDomains: [String] {
        guard settings.emailDomains.isEmpty else { return settings.emailDomains }
        let addresses = queues.flatMap(\.recipients).compactMap { ContactURI.address(in: $0) }
        return addresses.compactMap { $0.split(separator: "@").last.map(String.init) }
            .filter { !PublicEmailDomains.contains($0) }
    }

    /// Returns the queue and the address from which a queue's emails are sent.
    ///
    /// Uses the first queue that has an email address: the given queue, then the default queue, then
    /// any other. Among that queue's addresses, prefers one in `writtenTo` and otherwise uses the
    /// first. Falls back to a connected mailbox that no queue lists. Returns nil if there is none.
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
                // If no email relay is configured, email can be sent only from the address of a
                // connected mailbox.
                if !settings.emailRelay.isEmpty || mailboxTable.count == 0
                    || mailbox(address) != nil
                {
                    return (queue, address)
                }
            }
        }
        guard let mailbox = mailboxes.first, let queue = queue(id) ?? queue(settings.defaultQueue)
        else { return nil }
        return (queue, mailbox.email)
    }
}
