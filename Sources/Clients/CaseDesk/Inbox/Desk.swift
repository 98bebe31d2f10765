import CaseClient
import Foundation

/// Loads the data for the agents' web UI (the desk). Every call carries the signed-in user's token,
/// so the UI cannot bypass access rules.
struct Desk: Sendable {
    /// The number of cases per list page.
    static let listRows: UInt32 = 50
    /// The page size of the list of an agent's cases, which should all be in view.
    static let ownRows: UInt32 = 200
    /// The number of recent conversation entries shown until the user asks for all.
    static let entriesShown: UInt64 = 100
    /// The maximum number of conversation entries shown, even if the user asks for the whole
    /// conversation.
    static let entriesMax: UInt64 = 2_000
    /// The number of the customer's other cases shown beside an open case.
    static let othersShown: UInt32 = 6

    /// The most bytes of saved replies that a page holds. More are fetched when the user begins to
    /// write.
    static let replyBytesMax = 8_000

    /// A case that is open on the desk.
    struct Opened: Sendable {
        var record: Case
        var entries: [Entry]
        /// The customer's other cases, active ones first.
        var others: [Case]
        /// The customer with their profile. Nil for an AI agent.
        var customer: Customer?
        /// The number of the customer's cases, with this one.
        var customersCaseCount: UInt64 = 0
        /// The number of the customer's further cases, which the user may not see.
        var otherTeamsCaseCount: UInt64 = 0
        /// The colleagues who are also viewing the case.
        var readers: [String]
        var replies: [SavedReply]
        /// The definitions of custom fields, by position.
        var fields: [CustomField]
        var assistance: WritingAids
        var merged = MergedCases()
        /// True if the browser has the conversation up to the first of `entries`.
        var isContinuation = false
        /// True if `replies` is empty because they are left out.
        var omitsReplies = false
    }

    struct Content: Sendable {
        var view: DeskView
        /// True if only the open case and its related data were loaded, without the list and
        /// counts.
        var isOnlyCase: Bool
        /// True if the list is on its first page.
        var isFirstPage: Bool
        var sidebar: Sidebar
        var allQueues: [Queue]
        var colleagues: [User]
        var cases: [Case]
        /// The token of the list's next page. Empty on the last page.
        var nextPage: String
        /// The progress of a search that has not scanned all cases yet.
        var reach: SearchProgress?
        /// True if the search index may lack some of the list's cases.
        var isIncomplete = false
        var opened: Opened?
        /// True if the browser has the menus. `colleagues` then holds only a few: see
        /// `DeskRequest.isUpdate`.
        var isUpdate = false

        /// The colleagues who can own cases.
        var assignees: [User] {
            colleagues.filter { [.agent, .supervisor, .aiAgent].contains($0.role) }
        }

        func name(of user: String) -> String {
            colleagues.first { $0.name == user }?.title ?? user
        }
    }

    let client: CaseClient
    let session: Session

    var options: CaseCallOptions { CaseCallOptions(token: session.token) }

    /// Returns the actions that the user may perform on a case, or nil if the user can no longer
    /// see it.
    func actions(on caseID: CaseID) async throws -> [String]? { try await visible(caseID)?.actions }

    /// Reads a case. Returns nil if it does not exist, or the user may not see it.
    func visible(_ caseID: CaseID) async throws -> Case? {
        do throws(CaseClientError) {
            return try await client.cases.get(caseID, options: options)
        } catch {
            guard error.code == .notFound || error.code == .permissionDenied else { throw error }
            return nil
        }
    }

    /// Loads the data for a web page with one query. `cursor` is the page token of the case list.
    /// `onlyCase` omits the list and the counts, and `shown` the parts of the case that the browser has.
    func load(
        _ view: DeskView,
        _ caseID: String?,
        from cursor: String = "",
        whole: Bool = false,
        onlyCase: Bool = false,
        shown: ShownCase? = nil
    ) async throws -> Content {
        var view = view
        if view.savedName != nil, !onlyCase {
            // A view may be deleted while somebody works in it. Their case must stay open.
            view = view.resolved(among: try await client.directory.views(options: options)) ?? .mine
        }
        var query = DeskRequest.with {
            if !onlyCase {
                $0.lists = lists(of: view, from: cursor)
                Sidebar.ask(in: &$0, for: session.me)
            }
            // Load the users only when needed. In a large company, that list is bigger
            // than all other data on the page.
            $0.users = caseID != nil || view.isOfColleague || view.offers(.assignee)
            $0.caseIDText = caseID ?? ""
            $0.entries = whole ? Self.entriesMax : Self.entriesShown
            $0.customersCases = Self.othersShown + 1
            $0.isUpdate = shown?.wantsMenus == false
        }
        var (page, isContinuation) = (DeskResponse(), false)
        if let shown, shown.after > 0 {
            var rest = query
            ShownCase.ask(from: shown.after, in: &rest)
            page = try await read(rest, of: view)
            if let record = page.opened {
                isContinuation = shown.isContinued(by: page.history.entries, of: record)
            }
        }
        if !isContinuation {
            ShownCase.ask(from: shown?.first ?? 0, in: &query)
            page = try await read(query, of: view)
        }
        let list = page.lists.first ?? ListResponse()
        var opened = page.opened.map { self.opened($0, in: page) }
        if let record = page.opened {
            opened?.merged = try await merged(into: record, whole: whole)
            // The entries of merged cases name further colleagues.
            if query.isUpdate, !record.sourceLinks.isEmpty {
                page.users.users = try await client.directory.users(options: options)
            }
        }
        opened?.isContinuation = isContinuation
        let replyBytes = page.replies.savedReplies.reduce(0) {
            $0 + $1.name.utf8.count + $1.text.utf8.count
        }
        if query.isUpdate || shown == nil && replyBytes > Self.replyBytesMax {
            opened?.replies = []
            opened?.omitsReplies = true
        }
        return Content(
            view: view,
            isOnlyCase: onlyCase,
            isFirstPage: cursor.isEmpty,
            sidebar: Sidebar(page, for: session.me),
            allQueues: page.queues?.queues ?? [],
            colleagues: page.users.users,
            cases: page.lists.flatMap(\.cases),
            nextPage: list.nextPageToken,
            reach: list.searchProgress,
            isIncomplete: list.incomplete,
            opened: opened,
            isUpdate: query.isUpdate
        )
    }

    /// A saved view outlives its queue, and then has no cases.
    private func read(_ query: DeskRequest, of view: DeskView) async throws -> DeskResponse {
        do throws(CaseClientError) {
            return try await client.cases.desk(query, options: options)
        } catch {
            guard view.saved != nil, error.field == "queue" else { throw error }
        }
        var query = query
        query.lists = []
        return try await client.cases.desk(query, options: options)
    }

    private func lists(of view: DeskView, from cursor: String) -> [ListRequest] {
        let queries = view.filter(for: session.me.name).queries
        let rows = view.kind == .mine || view.isOfColleague ? Self.ownRows : Self.listRows
        // The page token continues the first query, so only the first page has the others.
        return queries.prefix(cursor.isEmpty ? queries.count : 1).map { query in
            query.with { ($0.pageSize, $0.pageToken) = (rows, cursor) }
        }
    }

    private func opened(_ record: Case, in page: DeskResponse) -> Opened {
        let others = page.customersCases.cases.filter { $0.id != record.id }
        return Opened(
            record: record,
            entries: page.history.entries,
            others: Array(others.prefix(Int(Self.othersShown))),
            customer: page.customer,
            customersCaseCount: page.customersCaseCount,
            otherTeamsCaseCount: page.otherTeamsCaseCount,
            readers: page.viewers,
            replies: page.replies.savedReplies,
            fields: page.fields,
            assistance: page.aids ?? WritingAids()
        )
    }

    /// The latest entries of a case.
    func entries(of record: Case, whole: Bool = false) async throws -> [Entry] {
        let shown = min(record.entryCount, whole ? Self.entriesMax : Self.entriesShown)
        var entries: [Entry] = []
        for try await entry in client.cases.entries(
            of: record.id,
            after: record.entryCount - shown,
            options: options
        ) { entries.append(entry) }
        return entries
    }
}
