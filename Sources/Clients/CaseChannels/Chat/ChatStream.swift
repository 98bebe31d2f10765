import CaseClient
import Hummingbird
import NIOCore

/// Sends one chat's lines to its frame: those after a number, and then each new one.
///
/// A change of the case only says that there is something to read. The lines always come from the
/// history, after the last number sent, so none is left out or repeated, whichever node serves.
struct ChatStream {
    let client: CaseClient
    let visitor: ChatVisitor
    let widget: String
    /// The number of the last entry that was read.
    var after: UInt64

    /// Returns or throws when the watch ends. The frame then connects again, and so learns why.
    mutating func follow(_ writer: inout any ResponseBodyWriter) async throws {
        let request = WatchRequest.with { ($0.caseID, $0.hints) = (visitor.caseID, true) }
        var watch = try client.cases.watch(request, includesHeartbeats: true, token: visitor.token)
        watch.sender = visitor.network
        var status: CaseStatus?
        var isWithAI = false
        // The watch begins with a heartbeat. Reading only after it leaves no gap before the watch.
        for try await event in watch {
            if let hint = event.hint {
                if hint == .typing {
                    try await send([ChatSignal(type: "typing", name: event.actorName)], &writer)
                }
            } else if event.heartbeat, status != nil {
                try await send([ChatSignal(type: "ping")], &writer)
            } else {
                try await sendLines(&writer)
                // Most changes are lines, which leave the state as it is. An AI agent's answer
                // does not: the visitor may accept it.
                guard event.action != "reply" || event.status != status || isWithAI else {
                    continue
                }
                let record = try await client.cases.get(visitor.caseID, options: visitor.options())
                var state = ChatStateEvent(record)
                (status, isWithAI) = (record.status, state.isWithAI)
                if status == .escalated {
                    state.isStaffed = try await client.visitors.describe(widget: widget).repliesNow
                }
                try await send([state], &writer)
            }
        }
    }

    private mutating func sendLines(_ writer: inout any ResponseBodyWriter) async throws {
        while true {
            let page = try await client.cases.listEntries(
                visitor.caseID,
                after: after,
                includeQuoted: true,
                options: visitor.options()
            )
            try await send(page.entries.compactMap(ChatLineEvent.init), &writer)
            after = page.entries.last?.number ?? after
            guard !page.nextPageToken.isEmpty else { return }
        }
    }

    private func send(
        _ events: [some ChatEvent],
        _ writer: inout any ResponseBodyWriter
    ) async throws {
        guard !events.isEmpty else { return }
        var bytes = ByteBuffer()
        for event in events {
            bytes.writeString("data: ")
            bytes.writeImmutableBuffer(try event.json())
            bytes.writeString("\n\n")
        }
        try await writer.write(bytes)
    }
}
