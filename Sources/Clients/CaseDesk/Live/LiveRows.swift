import CaseClient
import NIOCore
import Synchronization

/// Caches the HTML list rows of changed cases, so that each case is read and rendered once for all
/// users.
///
/// A user gets a cached row only if their own event stream reported exactly that version of the
/// case, which proves that they may see it. If the cached version is newer, the row is sent when
/// their stream reports that version.
final class LiveRows: Sendable {
    /// The maximum number of cached cases. The cache is cleared when it would exceed this.
    static let casesMax = 4_096

    /// The properties of a user that affect a row's HTML. Used as the cache key for rendered rows.
    private struct Readers: Hashable {
        let language: String
        let isOwner: Bool
        let isCalled: Bool
    }

    private struct Known {
        let version: UInt64
        /// The case, or nil if the user could no longer read it. In that event, a change after
        /// `version` must have removed their access.
        let record: Case?
        var rows: [Readers: ByteBuffer] = [:]
    }

    private let client: CaseClient
    private let cases = Mutex<[String: Known]>([:])
    private let reads = SharedReads<String, Case?>(pause: .milliseconds(10))

    init(_ client: CaseClient) { self.client = client }

    /// Starts reading a case, unless the event's version or a newer one is cached.
    func read(_ event: WatchEvent, _ session: Session) -> Task<Case?, any Error>? {
        let isKnown = cases.withLock { ($0[event.caseIDText]?.version ?? 0) >= event.version }
        guard !isKnown else { return nil }
        return reads.begin(event.caseIDText) { [self] in try await get(event.caseIDText, session) }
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

    /// Returns the rendered list row for the case that `event` changed. Returns nil if the case has
    /// changed again since, because a later event will update the row.
    func row(
        of event: WatchEvent,
        _ reading: Task<Case?, any Error>?,
        _ session: Session
    ) async throws -> ByteBuffer? {
        if let reading {
            let record: Case?
            do {
                record = try await reading.value
            } catch {
                // `reading` is shared between users and may have failed because another user's
                // token expired. Retry with this user's token.
                record = try await get(event.caseIDText, session)
            }
            remember(record, event)
        }
        let readers = Readers(
            language: session.t.code,
            isOwner: event.owner == session.me.name,
            isCalled: event.needsYourHelp
        )
        return cases.withLock { cases in
            guard let known = cases[event.caseIDText], known.version == event.version,
                let record = known.record
            else { return nil }
            if let row = known.rows[readers] { return row }
            let markup = CaseRow(
                record: record,
                t: session.t,
                isOwners: readers.isOwner,
                callsReader: readers.isCalled,
                now: session.now
            ).html()
            let row = ServerEvent("case", markup).bytes
            cases[event.caseIDText]?.rows[readers] = row
            return row
        }
    }

    /// Returns the cached case, if any.
    func record(_ caseID: String) -> Case? { cases.withLock { $0[caseID]?.record } }

    private func remember(_ record: Case?, _ event: WatchEvent) {
        let version = record?.version ?? event.version
        cases.withLock { cases in
            guard version > cases[event.caseIDText]?.version ?? 0 else { return }
            if cases.count >= Self.casesMax { cases.removeAll(keepingCapacity: true) }
            cases[event.caseIDText] = Known(version: version, record: record)
        }
    }
}
