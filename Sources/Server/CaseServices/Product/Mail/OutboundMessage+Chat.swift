import CaseModel
import CaseStore
import Primitives

/// Gathers the replies that a chat's visitor has not seen into one email.
extension ReadOutboundMessage {
    /// The most text that one email carries. Its link opens the whole conversation.
    private static let repliesBytesMax = 2 * CaseLimits.textBytesMax

    /// Makes `outbound` the email with the chat replies between entry `after` and its own entry. It
    /// comes from the author of the last one.
    func addReplies(
        after: UInt64,
        to outbound: inout OutboundMessage,
        _ shard: ShardReader
    ) throws {
        let replies = try replies(after: after, shard)
        guard let last = replies.last else { return }
        var fileBytes: UInt64 = 0
        for reply in replies {
            let files = reply.event.interaction?.attachments ?? []
            let bytes = files.reduce(0) { $0 + $1.size }
            var part = ForwardedMessage(entry: reply.number, text: reply.event.message)
            if fileBytes + bytes <= CaseLimits.fileBytesMax {
                fileBytes += bytes
                part.attachments = files
            } else {
                // Mail servers refuse a larger email. The files are on the case's page.
                part.text += files.map { "\n\n[\($0.fileName.escapedAsMarkdown)]" }.joined()
            }
            outbound.replies.append(part)
        }
        outbound.text = outbound.replies.map(\.text).filter { !$0.isEmpty }.joined(
            separator: "\n\n"
        )
        outbound.by = last.by
        outbound.isAutomatic = !replies.contains { $0.role.isPerson }
        outbound.solves = outbound.record.status == .resolved
        outbound.isByAI = replies.contains { $0.role == .aiAgent }
        outbound.answered = try answered(by: last, for: nil, of: outbound.record, shard)
    }

    /// Returns the newest replies that fit into `repliesBytesMax`, oldest first.
    private func replies(after start: UInt64, _ shard: ShardReader) throws -> [HistoryEntry] {
        var (found, bytes, after): (ArraySlice<HistoryEntry>, Int, UInt64) = ([], 0, start)
        while after + 1 < entry {
            let limit = Int(entry - after - 1)
            let page = try shard.entries(of: id, after: after, limit: limit, includeStaff: false)
            guard let last = page.last else { break }
            after = last.number
            for reply in page where reply.number < entry && reply.isChatReply {
                // The built-in AI agent's lines stay in the chat, also beside a person's.
                guard reply.by != .assistant else { continue }
                found.append(reply)
                bytes += reply.event.message.utf8.count
                while bytes > Self.repliesBytesMax {
                    bytes -= found.removeFirst().event.message.utf8.count
                }
            }
        }
        return Array(found)
    }
}

extension HistoryEntry {
    /// True for a reply that went to a live chat.
    var isChatReply: Bool {
        if case .commentAdded(let message, false) = event { message.chat != nil } else { false }
    }
}
