import CaseAPI
import CaseModel
import Primitives

extension MailboxRecord: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .mailbox,
        plural: "mailboxes",
        countMax: SystemLimits.mailboxesMax,
        isVersioned: false,
        isRestorable: false,
        fixedNameReason: "it is the account at the mail server: connect the other mailbox instead"
    )
    package var name: String { email }

    package var withoutSecrets: Self {
        var mailbox = self
        (mailbox.secret, mailbox.smtpSecret) = ([], [])
        return mailbox
    }

    package func validate(in state: SystemState) throws(SystemRefusal) {
        try Validation.size(encodedBytes, max: SystemLimits.mailboxBytesMax, field: "mailboxes")
    }
}

extension EmailProviderRecord: RenamableItem {
    package static let directoryKind = DirectoryKind(
        subject: .provider,
        plural: "providers",
        countMax: SystemLimits.mailboxesMax,
        isVersioned: false,
        isRestorable: false
    )

    package var name: String {
        get { definition.name }
        set { definition.name = newValue }
    }

    package var withoutSecrets: Self {
        var provider = self
        provider.secret = []
        return provider
    }

    package func validate(in state: SystemState) throws(SystemRefusal) {
        try IDText.checkTitle(name, field: "provider.name")
        try Validation.size(encodedBytes, max: SystemLimits.mailboxBytesMax, field: "providers")
    }

    package func referrer(in state: SystemState) -> String? {
        mailboxes(in: state).first.map { "mailbox \($0.email)" }
    }

    package func references(renamedTo newName: String, in state: SystemState) -> [SystemRecord] {
        mailboxes(in: state).map {
            var mailbox = $0
            mailbox.provider = newName
            return mailbox.record
        }
    }

    /// The mailboxes that sign in at this provider.
    package func mailboxes(in state: SystemState) -> [MailboxRecord] {
        state.mailboxTable.sorted(where: { $0.provider.hasSameBytes(as: name) })
    }

    /// The built-in OAuth providers. The admin only has to supply the credentials of their OAuth
    /// application. A release may safely change this list, because applying log entries never reads
    /// it.
    static let predefined: [EmailProviderRecord] = [
        EmailProvider(
            name: "google",
            authorizeURL:
                "https://accounts.google.com/o/oauth2/v2/auth?access_type=offline&prompt=consent",
            tokenURL: "https://oauth2.googleapis.com/token",
            scopes: "https://mail.google.com/",
            imap: "imaps://imap.gmail.com",
            smtp: "smtps://smtp.gmail.com"
        ),
        EmailProvider(
            name: "microsoft",
            authorizeURL: "https://login.microsoftonline.com/common/oauth2/v2.0/authorize",
            tokenURL: "https://login.microsoftonline.com/common/oauth2/v2.0/token",
            scopes:
                "offline_access https://outlook.office.com/IMAP.AccessAsUser.All https://outlook.office.com/SMTP.Send",
            imap: "imaps://outlook.office365.com",
            smtp: "smtp://smtp.office365.com:587"
        ),
    ].map { EmailProviderRecord($0) }
}

extension SystemState {
    package var mailboxes: [MailboxRecord] { mailboxTable.sorted }

    package func mailbox(_ address: String) -> MailboxRecord? { mailboxTable[TextKey(address)] }

    /// Stored and predefined providers, sorted by name.
    package var mailProviders: [EmailProviderRecord] {
        (providerTable.sorted
            + EmailProviderRecord.predefined.filter { providerTable[TextKey($0.name)] == nil })
            .sorted {
                $0.name < $1.name
            }
    }

    /// Returns the queue that receives email for `address`, or the default queue if there is none.
    package func queueID(ofMailbox address: String) -> QueueID {
        queueRef(forRecipients: [address], channel: .email)?.id ?? settings.defaultQueue
    }

    mutating func put(_ mailbox: MailboxRecord, for id: QueueID) throws(SystemRefusal) -> String {
        guard let uri = ContactURI.mail(mailbox.email) else {
            throw .invalid(field: "mailbox.email", reason: "is not an email address")
        }
        guard var queue = queue(id) else {
            throw .unknown("queue", field: "mailbox.queue")
        }
        try mailbox.validate(in: self)
        try checkIsNotStaffEmail(uri, field: "mailbox.email")
        try checkCapacity(for: mailbox)
        if let other = queueID(ofRecipient: uri), other != id {
            throw .exists(field: "mailbox.queue", id: other.rawValue)
        }
        if !queue.recipients.contains(uri) {
            queue.recipients.append(uri)
            _ = try put(queue)
        }
        var mailbox = mailbox
        if let known = self.mailbox(mailbox.email) {
            (mailbox.emptiedAt, mailbox.needsRereading) = (known.emptiedAt, known.needsRereading)
        } else if let restoration, isClosed {
            // Read the mailbox again from the restore point. The original cluster may have fetched
            // emails from it after that point, and the restored data lacks them.
            (mailbox.emptiedAt, mailbox.needsRereading) = (restoration.cut, true)
        }
        store(.mailbox(mailbox))
        return mailbox.email
    }

    mutating func update(
        _ old: MailboxRecord,
        to new: MailboxRecord
    ) throws(SystemRefusal) -> String {
        var (old, new) = (old, new)
        // The reader changes `begun` for each email. That must not defeat other nodes' updates.
        if old.begun == new.begun, let begun = mailbox(new.email)?.begun {
            (old.begun, new.begun) = (begun, begun)
        }
        guard mailbox(new.email) == old else {
            throw .directoryChanged(current: meta.directoryVersion)
        }
        store(.mailbox(new))
        return new.email
    }
}
