import CaseClient
import NIOCore
import Synchronization
import WebPages

/// Caches the HTML list rows of changed cases, so that each case is read and rendered once for all
/// users.
///
/// A user gets a cached row only if their own event stream reported exactly that version of the
/// case, which proves that they may see it. If the cached version is newer, the row is sent when
/// their stream reports that version.
final class LiveRows: Sendable {
    /// The maximum number of cached cases. Above it, the older half is dropped.
    static let casesMax = 4_096
    /// The age at which a case is dropped, so that the cache's size follows the load.
    private static let ageMax = Duration.seconds(300)
    private static let sweepInterval = Duration.seconds(60)

    /// The properties of a user that affect a row's HTML. Used as the cache key for rendered rows.
    private struct Readers: Hashable {
        let language: String
        let isAssignee: Bool
    }

    private struct Known {
        let version: UInt64
        let readAt = ContinuousClock.now
        /// The case, or nil if the user could no longer read it. In that event, a change after
        /// `version` must have removed their access.
        let record: Case?
        /// The lines that led to this version, if it is a live chat's.
        let lines: NewChatMessages?
        /// The events of `lines`, by language.
        var lineEvents: [String: ByteBuffer] = [:]
        var rows: [Readers: ByteBuffer] = [:]
        var ranks: [ListOrder: String] = [:]
    }

    private let client: CaseClient
    private let cases = Mutex<[String: Known]>([:])
    private let sweptAt = Mutex(ContinuousClock.now)
    /// The running reads, each with the version that was reported before it began.
    private let reads = Mutex<[String: (version: UInt64, task: Task<Void, any Error>)]>([:])
    private let receipts = SharedReads<String, NewChatMessages?>(pause: .milliseconds(10))

    init(_ client: CaseClient) { self.client = client }

    /// Starts reading a case, unless the event's version or a newer one is cached or being read.
    func read(_ event: WatchEvent, _ session: Session) -> Task<Void, any Error>? {
        let (caseID, version) = (event.idText, event.version)
        guard cases.withLock({ $0[caseID]?.version ?? 0 }) < version else { return nil }
        return reads.withLock { reads in
            if let running = reads[caseID], running.version >= version { return running.task }
            let task = Task { [self] in
                defer { endRead(of: caseID, version) }
                try await load(event, session)
            }
            reads[caseID] = (version, task)
            return task
        }
    }

    private func endRead(of caseID: String, _ version: UInt64) {
        reads.withLock { reads in
            if reads[caseID]?.version == version { reads[caseID] = nil }
        }
    }

    private func load(_ event: WatchEvent, _ session: Session) async throws {
        let found = try await get(event.idText, session)
        var lines: NewChatMessages?
        if let found, let old = record(event.idText), old.version < found.version {
            lines = try await NewChatMessages.read(from: old, to: found, client, session)
        }
        let version = found?.version ?? event.version
        let known = Known(version: version, record: found, lines: lines)
        cases.withLock { cases in
            guard version > cases[event.idText]?.version ?? 0 else { return }
            sweep(&cases, at: known.readAt)
            cases[event.idText] = known
        }
    }

    private func sweep(_ cases: inout [String: Known], at now: ContinuousClock.Instant) {
        let isFull = cases.count >= Self.casesMax
        guard isFull || now >= sweptAt.withLock({ $0 }) + Self.sweepInterval else { return }
        let limit =
            isFull ? cases.values.map(\.readAt).sorted()[cases.count / 2] : now - Self.ageMax
        cases = cases.filter { $0.value.readAt > limit }
        sweptAt.withLock { $0 = now }
    }

    private func get(_ caseID: String, _ session: Session) async throws -> Case? {
        do throws(CaseClientError) {
            return try await client.cases.get(
                CaseID(checking: caseID),
                options: CaseCallOptions(token: session.token)
            )
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    /// Returns the row of the case that `event` changed, with its rank in each of `views`. Returns
    /// nil if the case has changed again since, because a later event will update the row.
    func row(
        of event: WatchEvent,
        _ reading: Task<Void, any Error>?,
        in views: [LiveView],
        _ session: Session
    ) async throws -> ServerEvent? {
        do {
            try await reading?.value
        } catch {
            // `reading` is shared between users and may have failed because another user's token
            // expired. Retry with this user's token.
            try await load(event, session)
        }
        // A sweep may have dropped the case since `read`, and no later event need come.
        if cases.withLock({ $0[event.idText] == nil }) { try await load(event, session) }
        let readers = Readers(
            language: session.t.code,
            isAssignee: event.assignee == session.me.name
        )
        return cases.withLock { cases in
            guard let index = cases.index(forKey: event.idText),
                cases.values[index].version == event.version,
                let record = cases.values[index].record
            else { return nil }
            let ranks = views.map { view -> (String, String?) in
                guard view.filter.matches(record, alertsUser: event.alertsYou) else {
                    return (view.address, nil)
                }
                let order = view.filter.order
                let rank = cases.values[index].ranks[order] ?? record.rank(in: order)
                cases.values[index].ranks[order] = rank
                return (view.address, rank)
            }
            if let row = cases.values[index].rows[readers] {
                return ServerEvent(ranks: ranks, row: row)
            }
            let markup = CaseRow(
                record: record,
                t: session.t,
                isForAssignee: readers.isAssignee,
                now: session.now
            )
            let row = ServerEvent.fields(markup.html())
            cases.values[index].rows[readers] = row
            return ServerEvent(ranks: ranks, row: row)
        }
    }

    /// Returns the event of the lines that `event` has added to a live chat. It follows the rule for
    /// rows, so call `row` first.
    func lines(of event: WatchEvent, _ session: Session) -> ByteBuffer? {
        cases.withLock { cases in
            guard let index = cases.index(forKey: event.idText),
                cases.values[index].version == event.version, let lines = cases.values[index].lines
            else { return nil }
            let language = session.t.code
            let bytes = cases.values[index].lineEvents[language] ?? lines.event(session).bytes
            cases.values[index].lineEvents[language] = bytes
            return bytes
        }
    }

    /// Returns the event with the state of a chat's last reply, after the hint that its visitor has
    /// seen one. The hint proves that the user may see the case. Nil makes the page fetch an update.
    func receipt(after hint: WatchEvent, _ session: Session) async -> ServerEvent? {
        guard let record = record(hint.idText) else { return nil }
        let reading = receipts.begin(hint.idText) { [client] in
            try await NewChatMessages.read(from: record, to: record, client, session)
        }
        guard case .success(let lines?) = await reading.result else { return nil }
        return lines.event(session)
    }

    /// Returns the cached case, if any.
    func record(_ caseID: String) -> Case? { cases.withLock { $0[caseID]?.record } }
}

/// A list that one of a browser's tabs shows.
struct LiveView: Sendable {
    /// The most lists that one stream keeps up to date. Further tabs rely on the page's refresh.
    static let countMax = 16

    let view: DeskView
    let address: String
    let filter: CaseFilter

    init(_ view: DeskView, for me: User) {
        (self.view, address, filter) = (view, view.address, view.filter(for: me.name))
    }
}
