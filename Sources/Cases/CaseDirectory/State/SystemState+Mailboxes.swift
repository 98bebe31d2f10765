import CaseModel
import Primitives

extension MailProvider {
    /// The built-in OAuth providers. The admin only has to supply the credentials of their OAuth
    /// application. A release may safely change this list, because applying log entries never reads
    /// it.
    static let predefined = [
        MailProvider(
            name: "google",
            authorizeURL:
                "https://accounts.google.com/o/oauth2/v2/auth?access_type=offline&prompt=consent",
            tokenURL: "https://oauth2.googleapis.com/token",
            scopes: "https://mail.google.com/",
            imap: "imaps://imap.gmail.com",
            smtp: "smtps://smtp.gmail.com"
        ),
        MailProvider(
            name: "microsoft",
            authorizeURL: "https://login.microsoftonline.com/common/oauth2/v2.0/authorize",
            tokenURL: "https://login.microsoftonline.com/common/oauth2/v2.0/token",
            scopes:
                "offline_access https://outlook.office.com/IMAP.AccessAsUser.All https://outlook.office.com/SMTP.Send",
            imap: "imaps://outlook.office365.com",
            smtp: "smtp://smtp.office365.com:587"
        ),
    ]
}

extension SystemState {
    package var mailboxes: [Mailbox] { mailboxTable.sorted }

    package func mailbox(_ address: String) -> Mailbox? { mailboxTable[TextKey(address)] }

    /// Stored and predefined providers, sorted by name.
    package var mailProviders: [MailProvider] {
        (providerTable.sorted
            + MailProvider.predefined.filter { providerTable[TextKey($0.name)] == nil }).sorted {
                $0.name < $1.name
            }
    }

    /// Returns the queue that receives mail for `address`, or the default queue if there is none.
    package func queueID(ofMailbox address: String) -> QueueID {
        queueFacts(forRecipients: [address], channel: .email)?.id ?? settings.defaultQueue
    }

    mutating func put(_ mailbox: Mailbox, for id: QueueID) throws(SystemRefusal) -> String {
        guard let uri = ContactURI.mail(mailbox.address) else {
            throw .invalid(field: "address", reason: "is not a mail address")
        }
        guard var queue = queue(id) else { throw .notFound(field: "queue", id: id.rawValue) }
        try Self.checkRoom(for: mailbox, mailbox.address, in: mailboxTable, field: "mailboxes")
        if !queue.recipients.contains(uri) {
            queue.recipients.append(uri)
            _ = try put(queue)
        }
        var mailbox = mailbox
        if let known = self.mailbox(mailbox.address) {
            (mailbox.emptiedAt, mailbox.needsRereading) = (known.emptiedAt, known.needsRereading)
        } else if let restoration, isClosed {
            // Read the mailbox again from the restore point. The original cluster may have fetched
            // mails from it after that point, and the restored data lacks them.
            (mailbox.emptiedAt, mailbox.needsRereading) = (restoration.cut, true)
        }
        store(.mailbox(mailbox))
        return mailbox.address
    }

    mutating func removeMailbox(_ address: String) throws(SystemRefusal) -> String {
        guard let known = mailbox(address) else { throw .notFound(field: "address", id: address) }
        erase(.mailbox(known))
        return address
    }

    mutating func update(_ old: Mailbox, to new: Mailbox) throws(SystemRefusal) -> String {
        var (old, new) = (old, new)
        // The reader changes `begun` for each email. That must not defeat other nodes' updates.
        if old.begun == new.begun, let begun = mailbox(new.address)?.begun {
            (old.begun, new.begun) = (begun, begun)
        }
        guard mailbox(new.address) == old else {
            throw .directoryChanged(current: meta.directoryVersion)
        }
        store(.mailbox(new))
        return new.address
    }

    mutating func put(_ provider: MailProvider) throws(SystemRefusal) -> String {
        try IDText.checkTitle(provider.name, field: "name")
        try Self.checkRoom(for: provider, provider.name, in: providerTable, field: "providers")
        store(.provider(provider))
        return provider.name
    }

    private static func checkRoom<Record: ProtoMessage>(
        for record: Record,
        _ name: String,
        in table: Table<TextKey, Record>,
        field: String
    ) throws(SystemRefusal) {
        guard record.encodedBytes.count <= SystemLimits.mailboxBytesMax else {
            throw .tooLong(field: field, limit: UInt32(SystemLimits.mailboxBytesMax))
        }
        guard table[TextKey(name)] != nil || table.count < SystemLimits.mailboxesMax else {
            throw .tooMany(field: field, limit: UInt32(SystemLimits.mailboxesMax))
        }
    }
}
