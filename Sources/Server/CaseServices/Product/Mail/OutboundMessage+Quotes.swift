import CaseDirectory
import CaseModel
import CaseStore
import Foundation
import Mail
import Primitives

extension OutboundMessage {
    /// The forwarded message, or the history for a new Cc recipient. Staff without a display name
    /// appear as `team`.
    func quotes(_ state: SystemState, team: String) -> [QuotedMessage] {
        guard forwarded != nil || !history.isEmpty else { return [] }
        let zone = ZoneFiles.rules(named: state.settings.zone) ?? .utc
        func heading(_ message: ForwardedMessage) -> [String] {
            let name = state.principal(message.by)?.title ?? ""
            let local = message.at + .seconds(zone.offset(at: message.at.rawValue / 1_000))
            let time = local.description.prefix("2026-12-31T23:59".count).replacing("T", with: " ")
            return [
                "From: \(!message.from.isEmpty ? message.from : name.isEmpty ? team : name)",
                "Date: \(time) (\(state.settings.zone))",
            ]
        }
        guard let forwarded else {
            return history.map { QuotedMessage(heading: heading($0), text: $0.text) }
        }
        guard forwarded.entry > 0 else { return [] }
        return [
            QuotedMessage(
                heading: ["---------- Forwarded message ----------"] + heading(forwarded)
                    + ["Subject: \(topic)"],
                text: forwarded.text,
                html: forwarded.html
            )
        ]
    }
}

extension ForwardedMessage {
    /// Takes a history entry's text, author and date.
    init(_ entry: HistoryEntry, of record: CaseRecord) {
        let mail = entry.event.interaction
        func info(_ name: String) -> String? { mail?.info.first { $0.name == name }?.value }
        var (name, address) = (info("from-name") ?? "", info("from") ?? "")
        if address.isEmpty, entry.role == .requester {
            address = ContactURI.address(in: entry.by.rawValue) ?? ""
            if entry.by == record.requester.principal {
                (name, address) = (record.requester.name, record.requester.address)
            }
        }
        let times = [mail?.sentAt, mail?.arrivedAt].compactMap { $0 }
        self.init(
            entry: entry.number,
            text: entry.event.message,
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
        message.files = found.event.interaction?.attachments ?? []
        message.html = found.event.interaction?.html ?? ""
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
        var (messages, hasJoined): ([ForwardedMessage], Bool) = ([], false)
        var after = entry - min(entry, Self.entriesMax)
        while after + 1 < entry {
            let limit = Int(entry - after - 1)
            let page = try shard.entries(of: id, after: after, limit: limit, includeStaff: false)
            guard let last = page.last else { break }
            after = last.number
            for found in page where found.number < entry {
                let mail = found.event.interaction
                if mail?.copies.contains(where: { $0.lowercased() == address.lowercased() }) == true
                {
                    guard found.event.outgoingMail == nil else { return [] }
                    hasJoined = true
                }
                guard !hasJoined, found.isConversation else { continue }
                messages =
                    messages.suffix(Self.historyMax - 1) + [ForwardedMessage(found, of: record)]
            }
        }
        var bytes = 0
        return Array(
            messages.reversed().prefix {
                bytes += $0.text.utf8.count
                return bytes <= Self.historyBytesMax
            }
        )
    }
}

extension HistoryEntry {
    /// True for the customer's messages and staff's replies. False for acknowledgements, reminders
    /// and the text with which staff created the case.
    fileprivate var isConversation: Bool {
        switch event {
        case .created(let new): !role.isStaff && !new.firstMessage.text.isEmpty
        case .commentAdded(let message, false):
            (role.isStaff || role == .requester) && !message.text.isEmpty
        default: false
        }
    }
}
