import CaseClient
import Foundation

/// A list of the desk, as an address names it: `mine`, `waiting`, `solved`, `queue.support`, `owner.eva`, `find.ann%20berg`.
enum DeskView: Hashable, Sendable {
    case mine
    case waiting
    case solved
    /// Solved and closed cases of any owner: a reviewer's list.
    case allSolved
    /// Promised cases, the first to be late on top.
    case due
    /// Cases whose customers may want nothing more.
    case over
    /// Cases that call the reader for help. For supervisors.
    case help
    /// Deleted cases that can still be restored. For supervisors.
    case bin
    case queue(String)
    /// A colleague's cases in hand.
    case owner(String)
    /// With these words in title or customer.
    case find(String)
    /// All of a customer's.
    case customer(String)

    init?(_ text: String) {
        switch text {
        case "mine": self = .mine
        case "waiting": self = .waiting
        case "solved": self = .solved
        case "all-solved": self = .allSolved
        case "due": self = .due
        case "over": self = .over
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

    /// Fits a path.
    var address: String {
        switch self {
        case .mine: "mine"
        case .waiting: "waiting"
        case .solved: "solved"
        case .allSolved: "all-solved"
        case .due: "due"
        case .over: "over"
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

    /// The order of a list, from its top.
    enum Order: String, CaseIterable {
        /// The latest change first.
        case latest
        /// The next one to be served first.
        case turn
        /// The first to be late.
        case due
        /// By what a case asks of its owner.
        case stage
        /// Cases that have not ended, the newest on top; below them the others, the last one to end on top.
        case found
    }

    var order: Order {
        switch self {
        case .waiting, .queue: .turn
        case .due: .due
        case .mine, .owner: .stage
        case .solved, .allSolved, .over, .bin, .help: .latest
        case .find, .customer: .found
        }
    }

    /// A colleague's cases in hand.
    var isColleagues: Bool { if case .owner = self { true } else { false } }

    var query: CaseFilter {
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
            case .over:
                $0.mayBeOver = true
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

/// Reads everything that a person's desk shows. Each call carries that person's token: there is no second way past the rules.
struct Desk: Sendable {
    /// Cases in the list.
    static let listRows: UInt32 = 50
    /// Cases in somebody's own list, which is ordered by what they ask, and so stands on one page.
    static let ownRows: UInt32 = 200
    /// Entries of a conversation, the latest; all of them on demand.
    static let entriesShown: UInt64 = 100
    /// Entries at most, also on demand.
    static let entriesMax: UInt64 = 2_000
    /// Cases of the same customer beside one.
    static let othersShown: UInt32 = 6

    /// A case that is open on the desk.
    struct Opened: Sendable {
        var record: CaseDetails
        var entries: [CaseEntry]
        /// Of the same customer, what has not ended first.
        var others: [CaseDetails]
        /// There are more than these.
        var hasMoreOthers: Bool
        /// Colleagues who look at it, too.
        var readers: [String]
        var replies: [StandardReply]
    }

    struct Content: Sendable {
        var view: DeskView
        /// The opened case and its surroundings, without list and counts.
        var isOnlyCase: Bool
        /// Its list begins with the first case.
        var isFirstPage: Bool
        var counts: [DeskView: UInt64]
        /// Those with a view of their own: of this person's teams.
        var queues: [QueueEntry]
        var allQueues: [QueueEntry]
        var colleagues: [Principal]
        var cases: [CaseDetails]
        /// Where the list goes on; empty at its end.
        var nextPage: String
        /// How far a search has looked, where it goes on.
        var reach: CaseListReach?
        var opened: Opened?

        func name(of principal: String) -> String {
            colleagues.first { $0.name == principal }?.title ?? principal
        }
    }

    let client: CaseClient
    let session: Session

    var options: CaseCallOptions { CaseCallOptions(token: session.token) }

    /// Where to look for what somebody types in: a case's id, or a customer's name, address or number.
    func find(_ words: String) async throws -> String {
        let words = words.trimmingCharacters(in: .whitespacesAndNewlines)
        do {
            return "mine/\(try await client.get(words, options: options).id)"
        } catch {
            guard error.code == .invalidArgument || error.code == .notFound else { throw error }
            return DeskView.find(words).address
        }
    }

    /// Actions that the reader has on a case that has just changed; nil for one that they can't see any more.
    func actions(on caseID: String) async throws -> [String]? {
        do throws(CaseClientError) {
            return try await client.get(caseID, options: options).actions
        } catch {
            guard error.code == .notFound || error.code == .permissionDenied else { throw error }
            return nil
        }
    }

    /// Reads a page with one query. `place` is the list's page token; `onlyCase` leaves out the list and the counts.
    func load(
        _ view: DeskView,
        _ caseID: String?,
        from place: String = "",
        whole: Bool = false,
        onlyCase: Bool = false
    ) async throws -> Content {
        let counted: [DeskView] = session.me.role == .supervisor ? [.mine, .help] : [.mine]
        let query = DeskQuery.with {
            if !onlyCase {
                ($0.lists, $0.counts) = (lists(of: view, from: place), counted.map(\.query))
            }
            // In a large centre the people outweigh the rest of the page.
            $0.principals = caseID != nil || view.isColleagues || view == .over
            $0.caseID = caseID ?? ""
            $0.entries = whole ? Self.entriesMax : Self.entriesShown
            $0.customersCases = Self.othersShown + 1
        }
        let page = try await client.desk(query, options: options)
        let list = page.lists.first ?? CaseListPage()
        var cases = page.lists.flatMap(\.cases)
        if view == .over, session.me.role == .agent {
            // Colleagues end their own cases.
            let machines = page.principals.principals.filter { $0.role == .aiAgent }
            let owners = Set(machines.map(\.name) + ["", session.me.name])
            cases.removeAll { !owners.contains($0.owner) }
        }
        var counts = Dictionary(uniqueKeysWithValues: zip(counted, page.counts))
        for line in page.waiting { counts[.queue(line.queue)] = line.count }
        return Content(
            view: view,
            isOnlyCase: onlyCase,
            isFirstPage: place.isEmpty,
            counts: counts,
            queues: page.queues.queues.filter { counts[.queue($0.name)] != nil },
            allQueues: page.queues.queues,
            colleagues: page.principals.principals,
            cases: cases,
            nextPage: list.nextPageToken,
            reach: list.hasReach ? list.reach : nil,
            opened: page.hasOpened ? opened(in: page) : nil
        )
    }

    /// A view's list. "My cases" also shows ended cases with a customer's comment that the owner has not read.
    private func lists(of view: DeskView, from place: String) -> [CaseFilter] {
        let list = view.query.with {
            $0.pageSize = view.order == .stage ? Self.ownRows : Self.listRows
            $0.pageToken = place
        }
        guard view == .mine, place.isEmpty else { return [list] }
        let unread = list.with {
            ($0.statuses, $0.unread, $0.pageSize) = ([.closed, .archived], true, Self.listRows)
        }
        return [list, unread]
    }

    /// Solves cases whose customers want nothing more, without a mail: as before where they answered a solution. One that has
    /// changed since it was shown, or is somebody else's by now, stays as it is.
    func solve(_ cases: [(id: String, version: UInt64)], key: String) async throws {
        for (id, version) in cases.sorted(by: { $0.id < $1.id }) {
            for (name, action) in [
                ("thanks", .thanks),
                ("solution", .proposeSolution(note: session.phrases.nothingMore)),
            ] as [(String, CaseOperation)] {
                do throws(CaseClientError) {
                    try await client.execute(
                        action,
                        on: id,
                        expecting: version,
                        options: CaseCallOptions(
                            idempotencyKey: "\(key) \(id) \(name)",
                            token: session.token
                        )
                    )
                    break
                } catch {
                    guard error.refused else { throw error }
                }
            }
        }
    }

    private func opened(in page: DeskContents) -> Opened {
        let others = page.customersCases.cases.filter { $0.id != page.opened.id }
        return Opened(
            record: page.opened,
            entries: page.history.entries,
            others: Array(others.prefix(Int(Self.othersShown))),
            hasMoreOthers: others.count > Self.othersShown
                || !page.customersCases.nextPageToken.isEmpty,
            readers: page.viewers,
            replies: page.replies.replies
        )
    }

    /// The latest entries of a case.
    func entries(of record: CaseDetails, whole: Bool = false) async throws -> [CaseEntry] {
        let shown = min(record.entryCount, whole ? Self.entriesMax : Self.entriesShown)
        var entries: [CaseEntry] = []
        for try await entry in client.entries(
            of: record.id,
            after: record.entryCount - shown,
            options: options
        ) { entries.append(entry) }
        return entries
    }

}

extension CaseFilter {
    func with(_ change: (inout CaseFilter) -> Void) -> CaseFilter {
        var query = self
        change(&query)
        return query
    }
}
