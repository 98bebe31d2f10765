/// Takes over outgoing mail: an SMTP server, or a directory.
package protocol MailDestination: Sendable {
    /// Hands an email over, and blocks the thread until the outcome is known. `sender` and
    /// `recipient` are the envelope: the first gets bounces and may be empty, and the second differs
    /// from the To header in a Cc copy.
    func send(_ mail: OutgoingMail, from sender: String, to recipient: String) -> MailRelay.Outcome
}

extension MailRelay: MailDestination {
    package func send(_ mail: OutgoingMail, from sender: String, to recipient: String) -> Outcome {
        let address = OutgoingMail.ascii(mail.sender.address)
        let domain = address.split(separator: "@").last.map(String.init) ?? ""
        return send(mail.bytes, from: sender, orFrom: address, to: recipient, domain: domain)
    }
}
