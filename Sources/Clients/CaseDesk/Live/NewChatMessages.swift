import CaseClient
import Translations
import WebPages

/// The latest lines of a live chat, which the stream brings, so that a page need not fetch them.
///
/// They exist only if the case has changed in no other way. A page that shows another version than
/// `since` ignores them, and fetches an update.
struct NewChatMessages: Sendable {
    /// The most lines in one event.
    static let countMax: UInt64 = 16

    /// The version that the lines continue.
    let since: UInt64
    let record: Case
    /// The last line of the version `since`, and the new ones.
    let entries: [Entry]

    /// Reads the lines between two states of a case. For one state twice, the result has no new line,
    /// and says what has become of the last reply.
    static func read(
        from old: Case,
        to record: Case,
        _ client: CaseClient,
        _ session: Session
    ) async throws -> NewChatMessages? {
        guard record.chat?.isLive == true, old.status == record.status, old.draft == nil,
            (old.entryCount...old.entryCount + countMax).contains(record.entryCount),
            old.entryCount > 0
        else { return nil }
        let page: ListEntriesResponse
        do throws(CaseClientError) {
            page = try await client.cases.listEntries(
                record.id,
                after: old.entryCount - 1,
                options: CaseCallOptions(token: session.token)
            )
        } catch {
            guard error.code == .notFound || error.code == .permissionDenied else { throw error }
            return nil
        }
        let entries = page.entries.filter { $0.number <= record.entryCount }
        guard entries.last?.number == record.entryCount,
            entries.allSatisfy({ ChatMessageList.isLine($0) && $0.articles?.article == nil })
        else { return nil }
        return NewChatMessages(since: old.version, record: record, entries: entries)
    }

    /// The event holds each part of the page that a line can change. Only the user's language
    /// affects it.
    func event(_ session: Session) -> ServerEvent {
        let t = session.t
        var log = ConversationLog(
            t: t,
            record: record,
            customer: t.customer(of: record),
            name: { t.staffName($0) },
            queues: []
        )
        log.isContinuation = true
        let question = entries.dropFirst().last(where: \.isQuestion).map { entry -> HTML in
            #"<i id="aids" data-path="/suggestions/\#(record.id)" data-question="\#(entry.number)"></i>"#
        }
        let markup: HTML = """
            <i id="moves" data-case="\(record.id)" data-since="\(since)" data-version="\(record.version)"></i>\
            <ol id="log"\(log.place(of: entries))>\(log.entries(entries))</ol>\
            \(CaseDeadline(session: session, record: record))\(PropertiesPanel.sla(of: record, session))\(question)
            """
        return ServerEvent("lines", markup)
    }
}
