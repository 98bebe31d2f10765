import Primitives

// Email and chat meet the rules at two points. Both are received as a `CaseMessage` in a `create`
// or `reply`, and both are sent through `ReplyChannel`. No transition names a channel.

/// The way by which a public message from the help desk reaches the customer.
enum ReplyChannel {
    /// The shard queues a delivery to the address, and one to each Cc and Bcc recipient.
    case email(MailContext, to: String, copies: [NamedValue])
    /// The widget shows the message. A timer emails it unless the visitor sees it.
    case chat(ChatReply)
    /// The customer reads the message on their page.
    case page

    /// Marks `message` for sending. It becomes the history entry `entry` of the case `id`.
    func send(_ message: inout CaseMessage, of id: CaseID, entry: UInt64, at: Timestamp) {
        switch self {
        case .email(let mail, let address, let copies):
            message.interaction =
                mail.interaction(to: address, copies: copies, of: id, entry: entry, at: at)
        case .chat(let reply): message.chat = reply
        case .page: break
        }
    }
}

extension CommandContext {
    /// Sends each public message in `events` by the case's channel. Refuses a staff message that
    /// cannot reach the customer.
    func sent(_ events: [CaseEvent]) throws(CaseRefusal) -> [CaseEvent] {
        guard actor.role.speaksForCompany || actor.role == .system else { return events }
        guard
            record.reachesCustomer || actor.role == .system
                || !events.contains(where: \.isPublicText)
        else { throw .unreachable(action: command.action.name) }
        let channel = try replyChannel()
        if case .page = channel { return events }
        return zip((record.entryCount + 1)..., events).map { number, event in
            guard case .commentAdded(var message, false) = event else { return event }
            channel.send(&message, of: record.id, entry: number, at: at)
            return .commentAdded(message, byThirdParty: false)
        }
    }

    private func replyChannel() throws(CaseRefusal) -> ReplyChannel {
        if repliesInChat { return .chat(chatReply) }
        guard let mail = command.mail, let address = record.mailAddress else { return .page }
        // Automatic and AI replies go only to the customer.
        let copies =
            actor.role.isPerson || actor.role == .integration
            ? try command.copies.recipients(besides: address, inherited: record.cc) : []
        return .email(mail, to: address, copies: copies)
    }
}
