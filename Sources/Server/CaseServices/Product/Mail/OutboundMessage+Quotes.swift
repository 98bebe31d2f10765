import CaseModel
import CaseStore
import CommonMark
import Foundation
import Primitives

extension ForwardedMessage {
    /// Takes a history entry's text, author and date.
    init(_ entry: HistoryEntry, of record: CaseRecord) {
        let mail = entry.event.interaction
        func info(_ name: String) -> String? { mail?.info.first { $0.name == name }?.value }
        var (name, address) = (info("from-name") ?? "", info("from") ?? "")
        var customer = entry.role == .requester ? entry.by : nil
        // The chat, the form and an integration create a case in their own name, with the
        // customer's words.
        if case .created(let new) = entry.event,
            entry.via != nil || entry.by.rawValue.hasPrefix(IdempotencyScope.channelPrefix)
        {
            customer = new.requester.identity
        }
        if address.isEmpty, let customer {
            address = ContactURI.address(in: customer.rawValue) ?? ""
            let isVisitors = entry.event.isUnverified && entry.number > record.publicAfter
            if customer == record.requester.identity || isVisitors {
                (name, address) = (record.requester.name, record.requester.email)
            }
        }
        let times = [mail?.sentAt, mail?.arrivedAt].compactMap { $0 }
        self.init(
            entry: entry.number,
            text: entry.markdown?.plainText() ?? entry.event.message,
            from: name.isEmpty || address.isEmpty ? name + address : "\(name) <\(address)>",
            by: entry.by,
            at: times.first { $0 > .zero } ?? entry.at
        )
    }
}

extension ReadOutboundMessage {
    /// The limits of the history for a new Cc recipient. The newest messages are kept.
    private static let historyMax = 20
    private static let historyBytesMax = 256 << 10

    func forwarded(
        by mail: Interaction,
        of record: CaseRecord,
        _ shard: ShardReader
    ) throws -> ForwardedMessage? {
        guard let mark = mail.info.first(where: { $0.name == Interaction.forwards }) else {
            return nil
        }
        guard let number = UInt64(mark.value), number > 0,
            let found = try shard.entries(of: id, after: number - 1, limit: 1, includeStaff: true)
                .first
        else { return ForwardedMessage() }
        var message = ForwardedMessage(found, of: record)
        message.attachments = found.event.interaction?.attachments ?? []
        message.html = found.event.interaction?.html ?? ""
        if let markdown = found.markdown, markdown.hasMarkup { message.html = markdown.html() }
        // The HTML names pictures by position, and the email leaves redacted files out.
        if message.attachments.contains(where: \.isRedacted) { message.html = "" }
        // The text of a reply omits the quoted history. The HTML must not tell a third party more.
        if number > 1, let fold = message.html.range(of: "<details>") {
            message.html.removeSubrange(fold.lowerBound...)
        }
        return message
    }

    /// Returns the messages from before `address` joined the conversation, newest first. Empty if
    /// one of our emails has gone to the address already.
    ///
    /// Reads the customer's view, so it holds no notes, forwards or third parties' replies.
    func history(
        for address: String,
        of record: CaseRecord,
        _ shard: ShardReader
    ) throws -> [ForwardedMessage] {
        var (messages, hasJoined, isKnown): ([ForwardedMessage], Bool, Bool) = ([], false, false)
        try forEachPublicEntry(before: entry, shard) { found in
            if found.isCopied(to: address) {
                hasJoined = true
                isKnown = isKnown || found.event.outgoingMail != nil
            }
            guard !hasJoined, found.isConversation, !found.isWithheld(on: record) else { return }
            messages = messages.suffix(Self.historyMax - 1) + [ForwardedMessage(found, of: record)]
        }
        guard !isKnown else { return [] }
        var bytes = 0
        return Array(
            messages.reversed().prefix {
                bytes += $0.text.utf8.count
                return bytes <= Self.historyBytesMax
            }
        )
    }

    /// Returns the message to quote below `reply`: the customer's last one, or for a reminder the
    /// question that it repeats. A Cc or Bcc recipient (`copy`) gets it only if it went to them too.
    func answered(
        by reply: HistoryEntry,
        for copy: String?,
        of record: CaseRecord,
        _ shard: ShardReader
    ) throws -> ForwardedMessage? {
        var last: HistoryEntry?
        try forEachPublicEntry(before: entry, shard) {
            if $0.isConversation, $0.role.isStaff == (reply.role == .system) { last = $0 }
        }
        guard let last, !last.isWithheld(on: record), copy.map(last.isCopied) ?? true else {
            return nil
        }
        // A forger may have named the customer in From and themselves in Reply-To. That address gets
        // back only its own email, and not what the customer has since written on their page.
        let isElsewhere = record.mailAddress != record.requester.email
        guard !isElsewhere || last.number == 1 || last.role.isStaff else { return nil }
        return ForwardedMessage(last, of: record)
    }

    /// Visits what the customer may read of the `entriesMax` entries before `end`, oldest first.
    func forEachPublicEntry(
        before end: UInt64,
        _ shard: ShardReader,
        _ visit: (HistoryEntry) -> Void
    ) throws {
        var after = end - min(end, Self.entriesMax)
        while after + 1 < end {
            let limit = Int(end - after - 1)
            let page = try shard.entries(of: id, after: after, limit: limit, includeStaff: false)
            guard let last = page.last else { return }
            after = last.number
            for found in page where found.number < end { visit(found) }
        }
    }
}

extension HistoryEntry {
    /// True if no reply may repeat anything of this entry. A stranger could otherwise send their words
    /// to anybody in the company's name.
    func isWithheld(on record: CaseRecord) -> Bool { record.isUnverified && event.isUnverified }

    fileprivate func isCopied(to address: String) -> Bool {
        event.interaction?.copies.contains { $0.lowercased() == address.lowercased() } == true
    }

    /// True for the customer's messages and staff's replies. False for acknowledgements, reminders
    /// and the text with which staff created the case.
    var isConversation: Bool {
        switch event {
        case .created(let new): !role.isStaff && !new.firstMessage.text.isEmpty
        case .commentAdded(let message, false):
            (role.isStaff || role == .requester) && !message.text.isEmpty
        default: false
        }
    }
}
