import CaseDirectory
import Mail
import Primitives

/// An automatic email that belongs to no case, and so bypasses the outbox.
struct DirectEmail: Sendable {
    var message: OutgoingMail
    /// The Message-ID without its domain.
    let mark: String
    /// Nil if only the relay sends for the default queue.
    let mailbox: MailboxRecord?
    fileprivate let from, to: String

    /// The mailbox, if its own server sends the email.
    var ownServer: MailboxRecord? { mailbox?.usesRelay == false ? mailbox : nil }
}

extension MailAccounts {
    /// Returns an email from the default queue, without subject and body. Its Message-ID begins with
    /// `mark`. Nil if that queue has no address.
    func automaticMail(to address: String, mark prefix: String) -> DirectEmail? {
        let state = context.system.machine.state
        guard let sender = state.mailSender(for: state.settings.defaultQueue)?.address else {
            return nil
        }
        let (from, to) = (OutgoingMail.ascii(sender), OutgoingMail.ascii(address))
        let mark = prefix + Hex.encode(ServiceContext.randomBytes(12))
        let message = OutgoingMail(
            sender: .init(name: state.companyName, address: from),
            recipient: .init(name: "", address: to),
            subject: "",
            text: "",
            messageID: mark + from.drop { $0 != "@" },
            date: context.clock.now(),
            isAutomatic: true
        )
        return DirectEmail(
            message: message,
            mark: mark,
            mailbox: state.mailbox(sender),
            from: from,
            to: to
        )
    }

    /// Makes one attempt to send the email.
    func sendAtOnce(_ mail: DirectEmail) async -> MailRelay.Outcome {
        // Ask for no bounce, which would bring the email back, unless the server may demand a return
        // address.
        let from = mail.ownServer == nil ? "" : mail.from
        do {
            return try await sending(from: mail.mailbox) { relay in
                try await blocking { relay.send(mail.message, from: from, to: mail.to) }
            }
        } catch {
            return .unavailable("\(error)")
        }
    }
}
