import CaseAPI
import CaseModel
import Primitives

// Staff addresses and the help desk's own addresses never overlap, because a sign-in link that is
// sent to one of the help desk's addresses would become a case.
extension SystemState {
    /// Returns the staff member who has this address, ignoring the case of ASCII letters.
    package func staff(withEmail address: String) -> UserRecord? {
        ContactURI.mail(address).flatMap(ContactURI.address(in:))
            .flatMap { staffByEmail[TextKey($0)] }.flatMap(user)
    }

    /// The number of staff who have an email address.
    package var staffEmailCount: Int { staffByEmail.count }

    /// The reason why no sign-in link can be emailed to anybody, or nil if they can.
    package var linkNotSentReason: NotSentReason? {
        let hasServer = !settings.emailRelay.isEmpty || mailboxTable.count > 0
        guard hasServer, mailSender(for: settings.defaultQueue) != nil else { return .noMailbox }
        guard !settings.publicURL.isEmpty else { return .noPublicURL }
        return isClosed ? .clusterClosed : nil
    }

    /// Names the queue or mailbox that receives email to `address`, such as "queue sales". Nil if
    /// the address is not the help desk's.
    package func reader(ofEmail address: String) -> String? {
        guard let uri = ContactURI.mail(address) else { return nil }
        if let queue = queueID(serving: uri) { return "queue \(queue)" }
        let spellings = [uri, ContactURI.withoutTag(uri) ?? uri]
        return mailboxTable.first { ContactURI.mail($0.email).map(spellings.contains) == true }
            .map { "mailbox \($0.email)" }
    }

    /// Refuses a normalized recipient that would receive a staff member's email, also by a plus
    /// address.
    func checkIsNotStaffEmail(_ recipient: String, field: String) throws(SystemRefusal) {
        for email in staffByEmail.sortedKeys {
            guard let uri = ContactURI.mail(email.text), let id = staffByEmail[email],
                uri == recipient || ContactURI.withoutTag(uri) == recipient
            else { continue }
            throw .inUse(field: field, id: email.text, by: "user \(id)")
        }
    }
}
