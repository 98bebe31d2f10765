import CaseClient
import Foundation

/// A case list on the desk, as named in a URL: `mine`, `waiting`, `solved`, `queue.support`,
/// `owner.eva`, `find.ann%20berg`.
enum DeskView: Hashable, Sendable {
    case mine
    case waiting
    case solved
    /// The solved and closed cases of all owners. Reviewers use this list.
    case allSolved
    /// Cases with a service-level deadline, earliest first.
    case due
    /// Cases for which the signed-in supervisor has been alerted to help.
    case help
    /// Deleted cases that can still be restored. For supervisors.
    case bin
    case queue(String)
    /// A colleague's active cases.
    case owner(String)
    /// Cases with these words in the title or the customer's details.
    case find(String)
    /// All cases of one customer.
    case customer(String)

    init?(_ text: String) {
        switch text {
        case "mine": self = .mine
        case "waiting": self = .waiting
        case "solved": self = .solved
        case "all-solved": self = .allSolved
        case "due": self = .due
        case "help": self = .help
        case "bin": self = .bin
        default:
            let parts = text.split(separator: ".", maxSplits: 1)
            guard parts.count == 2, let name = parts[1].removingPercentEncoding else { return nil }
            switch parts[0] {
            case "queue": self = .queue(name)
            case "owner": self = .owner(name)
            case "find": self = .find(name)
            case "customer": self = .customer(name)
            default: return nil
            }
        }
    }

    /// The view's name, encoded as a URL path component.
    var address: String {
        switch self {
        case .mine: "mine"
        case .waiting: "waiting"
        case .solved: "solved"
        case .allSolved: "all-solved"
        case .due: "due"
        case .help: "help"
        case .bin: "bin"
        case .queue(let name): "queue.\(Self.encoded(name))"
        case .owner(let name): "owner.\(Self.encoded(name))"
        case .find(let words): "find.\(Self.encoded(words))"
        case .customer(let name): "customer.\(Self.encoded(name))"
        }
    }

    private static func encoded(_ name: String) -> String {
        name.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
    }

    /// The sort order of a list.
    enum Order: String, CaseIterable {
        /// The latest change first.
        case latest
        /// The order in which waiting cases are assigned to agents.
        case turn
        /// The earliest deadline first.
        case due
        /// Groups the cases by what their owner must do next, such as reply or accept an offer.
        case stage
        /// The order of search results. Active cases come first, newest first. Ended cases follow,
        /// most recently ended first.
        case found
    }

    var order: Order {
        switch self {
        case .waiting, .queue: .turn
        case .due: .due
        case .mine, .owner: .stage
        case .solved, .allSolved, .bin, .help: .latest
        case .find, .customer: .found
        }
    }

    /// True if the view lists a colleague's cases.
    var isColleagues: Bool { if case .owner = self { true } else { false } }

    var query: ListRequest {
        .with {
            switch self {
            case .mine:
                $0.owner = "me"
                $0.statuses = [.assigned, .open, .parked, .pending]
                $0.order = .changedDescending
            case .solved, .allSolved:
                if self == .solved { $0.owner = "me" }
                $0.statuses = [.resolved, .closed]
                $0.order = .changedDescending
            case .waiting:
                $0.statuses = [.new, .escalated]
                $0.order = .queue
            case .due: $0.order = .due
            case .help:
                $0.needsHelpFrom = "me"
                $0.order = .changedDescending
            case .bin:
                $0.statuses = [.deleted]
                $0.order = .changedDescending
            case .queue(let name):
                $0.queue = name
                $0.statuses = [.new, .escalated]
                $0.order = .queue
            case .owner(let name):
                $0.owner = name
                $0.statuses = [.assigned, .open, .parked, .pending]
                $0.order = .changedDescending
            case .find(let words):
                $0.words = words
                $0.order = .liveFirst
            case .customer(let name):
                $0.requester = name
                $0.order = .liveFirst
            }
        }
    }
}

/// Loads the data for the agents' web UI (the desk). Every call carries the signed-in user's token,
/// so the UI cannot bypass access rules.
struct Desk: Sendable {
    /// The number of cases per list page.
    static let listRows: UInt32 = 50
    /// The page size of the list of an agent's cases. The list is sorted after it is fetched, so
    /// all cases must fit on one page.
    static let ownRows: UInt32 = 200
    /// The number of recent conversation entries shown until the user asks for all.
    static let entriesShown: UInt64 = 100
    /// The maximum number of conversation entries shown, even if the user asks for the whole
    /// conversation.
    static let entriesMax: UInt64 = 2_000
    /// The number of the customer's other cases shown beside an open case.
    static let othersShown: UInt32 = 6

    /// A case that is open on the desk.
    struct Opened: Sendable {
        var record: Case
        var entries: [CaseEntry]
        /// The customer's other cases, active ones first.
        var others: [Case]
        /// True if the customer has more cases than `others` holds.
        var hasMoreOthers: Bool
        /// The colleagues who are also viewing the case.
        var readers: [String]
        var replies: [SavedReply]
    }

    struct Content: Sendable {
        var view: DeskView
        /// True if only the open case and its related data were loaded, without the list and
        /// counts.
        var isOnlyCase: Bool
        /// True if the list is on its first page.
        var isFirstPage: Bool
        var counts: [DeskView: UInt64]
        /// The queues of the user's teams. Each has its own view.
        var queues: [Queue]
        var allQueues: [Queue]
        var colleagues: [Principal]
        var cases: [Case]
        /// The token of the list's next page. Empty on the last page.
        var nextPage: String
        /// The progress of a search that has not scanned all cases yet.
        var reach: ListReach?
        var opened: Opened?

        func name(of principal: String) -> String {
            colleagues.first { $0.name == principal }?.title ?? principal
        }
    }

    let client: CaseClient
    let session: Session

    var options: CaseCallOptions { CaseCallOptions(token: session.token) }

    /// Returns the desk path for a search text, which may be a case ID or a customer's name,
    /// address or phone number.
    func find(_ words: String) async throws -> String {
        let words = words.trimmingCharacters(in: .whitespacesAndNewlines)
        do {
            return
                "mine/\(try await client.cases.get(CaseID(checking: words), options: options).id)"
        } catch {
            guard error.code == .invalidArgument || error.code == .notFound else { throw error }
            return DeskView.find(words).address
        }
    }

    /// Returns the actions that the user may perform on a case, or nil if the user can no longer
    /// see it.
    func actions(on caseID: CaseID) async throws -> [String]? {
        do throws(CaseClientError) {
            return try await client.cases.get(caseID, options: options).actions
        } catch {
            guard error.code == .notFound || error.code == .permissionDenied else { throw error }
            return nil
        }
    }

    /// Loads the data for a web page with one query. `cursor` is the page token of the case list.
    /// `onlyCase` omits the list and the counts.
    func load(
        _ view: DeskView,
        _ caseID: String?,
        from cursor: String = "",
        whole: Bool = false,
        onlyCase: Bool = false
    ) async throws -> Content {
        let counted: [DeskView] = session.me.role == .supervisor ? [.mine, .help] : [.mine]
        let query = DeskRequest.with {
            if !onlyCase {
                ($0.lists, $0.counts) = (lists(of: view, from: cursor), counted.map(\.query))
            }
            // Load the principals only when needed. In a large contact centre, that list is bigger
            // than all other data on the page.
            $0.principals = caseID != nil || view.isColleagues
            $0.caseIDText = caseID ?? ""
            $0.entries = whole ? Self.entriesMax : Self.entriesShown
            $0.customersCases = Self.othersShown + 1
        }
        let page = try await client.cases.desk(query, options: options)
        let list = page.lists.first ?? ListResponse()
        var counts = Dictionary(uniqueKeysWithValues: zip(counted, page.counts))
        for line in page.waiting { counts[.queue(line.queue)] = line.count }
        return Content(
            view: view,
            isOnlyCase: onlyCase,
            isFirstPage: cursor.isEmpty,
            counts: counts,
            queues: page.queues?.queues.filter { counts[.queue($0.name)] != nil } ?? [],
            allQueues: page.queues?.queues ?? [],
            colleagues: page.principals.principals,
            cases: page.lists.flatMap(\.cases),
            nextPage: list.nextPageToken,
            reach: list.reach,
            opened: page.opened.map { opened($0, in: page) }
        )
    }

    /// Returns the filters that select a view's cases. "My cases" also includes ended cases that
    /// have an unread customer comment.
    private func lists(of view: DeskView, from cursor: String) -> [ListRequest] {
        let list = view.query.with {
            $0.pageSize = view.order == .stage ? Self.ownRows : Self.listRows
            $0.pageToken = cursor
        }
        guard view == .mine, cursor.isEmpty else { return [list] }
        let unread = list.with {
            ($0.statuses, $0.unread, $0.pageSize) = ([.closed, .archived], true, Self.listRows)
        }
        return [list, unread]
    }

    private func opened(_ record: Case, in page: DeskResponse) -> Opened {
        let others = page.customersCases.cases.filter { $0.id != record.id }
        return Opened(
            record: record,
            entries: page.history.entries,
            others: Array(others.prefix(Int(Self.othersShown))),
            hasMoreOthers: others.count > Self.othersShown
                || !page.customersCases.nextPageToken.isEmpty,
            readers: page.viewers,
            replies: page.replies.replies
        )
    }

    /// The latest entries of a case.
    func entries(of record: Case, whole: Bool = false) async throws -> [CaseEntry] {
        let shown = min(record.entryCount, whole ? Self.entriesMax : Self.entriesShown)
        var entries: [CaseEntry] = []
        for try await entry in client.cases.entries(
            of: record.id,
            after: record.entryCount - shown,
            options: options
        ) { entries.append(entry) }
        return entries
    }

}

extension ListRequest {
    func with(_ change: (inout ListRequest) -> Void) -> ListRequest {
        var query = self
        change(&query)
        return query
    }
}
