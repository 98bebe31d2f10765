import CaseClient
import Foundation

/// A case list on the desk, as named in a URL: `mine`, `queue.support`, `search.ann%20berg`, or with
/// the user's choices, `mine;priority=urgent;sort=newest`.
///
/// The choices are part of the name, so every link and form that carries a view keeps them.
/// `filter(for:)` turns a view into the value that selects its cases.
struct DeskView: Hashable, Sendable {
    enum Kind: Hashable {
        case mine
        case unassigned
        /// The user's resolved and closed cases.
        case resolved
        /// The resolved and closed cases of all assignees. Supervisors and reviewers use this list.
        case allResolved
        case all
        /// The assigned and open cases of all assignees, which the dashboard counts as their load.
        case inProgress
        /// Cases with an SLA target, earliest first.
        case due
        /// Cases that have a supervisor alert for the user.
        case alerts
        /// Cases with an unread @mention of the user.
        case mentions
        /// Deleted cases that can still be restored.
        case trash
        /// A queue's live cases.
        case queue(String)
        /// A colleague's live cases.
        case assignee(String)
        /// Cases with these words in the title or the customer's details.
        case search(String)
        /// All cases of one customer.
        case customer(String)
        /// A saved view: one of the user's own, or a shared one.
        case saved(String, isShared: Bool)
    }

    /// A way to narrow or sort a list. The raw value names it in URLs and forms.
    enum Choice: String, CaseIterable {
        case status, priority, queue, assignee, tag, channel, sort
    }

    /// The orders that the user can choose.
    enum Sort: String, CaseIterable {
        case urgent, newest, oldest, updated

        var order: ListOrder {
            switch self {
            case .urgent: .work
            case .newest: .newest
            case .oldest: .oldest
            case .updated: .updated
            }
        }
    }

    /// The maximum size of a choice's value. It fits any name or tag.
    static let choiceBytesMax = 256

    let kind: Kind
    private(set) var choices: [Choice: String] = [:]

    /// The filter of a saved view. An address has only its name: see `resolved(among:)`.
    private(set) var saved: SavedView?

    init(_ kind: Kind) { self.kind = kind }

    init(_ view: SavedView) { (kind, saved) = (.saved(view.name, isShared: view.shared), view) }

    var savedName: (name: String, isShared: Bool)? {
        if case .saved(let name, let isShared) = kind { (name, isShared) } else { nil }
    }

    /// Returns the list with its saved view's filter, or nil if the user has no such view.
    func resolved(among views: [SavedView]) -> DeskView? {
        guard savedName != nil else { return self }
        var view = views.lazy.map { DeskView($0) }.first { $0.kind == kind }
        view?.choices = choices
        return view
    }

    static let mine = DeskView(.mine)
    static let unassigned = DeskView(.unassigned)
    static let alerts = DeskView(.alerts)
    static let mentions = DeskView(.mentions)
    static func queue(_ name: String) -> DeskView { DeskView(.queue(name)) }
    static func assignee(_ name: String) -> DeskView { DeskView(.assignee(name)) }
    static func search(_ words: String) -> DeskView { DeskView(.search(words)) }
    static func customer(_ name: String) -> DeskView { DeskView(.customer(name)) }

    var isOfColleague: Bool { if case .assignee = kind { true } else { false } }

    // MARK: Choices

    /// The statuses to which the user can narrow the list.
    var offeredStatuses: [CaseStatus] {
        switch kind {
        case .unassigned: [.new, .escalated]
        case .resolved, .allResolved: [.resolved, .closed, .archived]
        case .mentions: CaseFilter.live + [.resolved, .closed]
        case .inProgress: [.assigned, .open]
        case .trash: []
        case .due: CaseFilter.live
        case .alerts: CaseFilter.live + [.resolved, .closed, .archived]
        case .mine, .assignee: [.assigned, .open, .parked, .pending, .resolved, .closed]
        case .all, .queue, .search, .customer, .saved:
            CaseFilter.live + [.resolved, .closed, .archived]
        }
    }

    /// False for a choice that the view has made already.
    func offers(_ choice: Choice) -> Bool {
        switch (choice, kind) {
        case (.status, .trash), (.queue, .queue): false
        case (.assignee, .mine), (.assignee, .assignee), (.assignee, .resolved): false
        case (.assignee, .unassigned): false
        case (.sort, .due), (.sort, .search), (.sort, .customer), (.sort, .saved): false
        default: true
        }
    }

    /// Returns the view with one choice changed. An empty or unknown value removes the choice, so
    /// that equal lists have equal addresses.
    func choosing(_ choice: Choice, _ value: String) -> DeskView {
        let isKnown =
            switch choice {
            case .status: offeredStatuses.contains { $0.label == value }
            case .priority: Priority(label: value) != nil
            case .channel: CaseChannel(label: value) != nil
            case .sort: Sort(rawValue: value).map { $0 != defaultSort } ?? false
            case .queue, .assignee, .tag: (1...Self.choiceBytesMax).contains(value.utf8.count)
            }
        var view = self
        view.choices[choice] = isKnown && offers(choice) ? value : nil
        return view
    }

    var sort: Sort { choices[.sort].flatMap(Sort.init) ?? defaultSort }

    private var defaultSort: Sort {
        [.resolved, .allResolved, .trash, .mentions].contains(kind) ? .updated : .urgent
    }

    /// The choices that narrow the list, in the order of the filter form.
    var narrowings: [(choice: Choice, value: String)] {
        Choice.allCases.filter { $0 != .sort }.compactMap { choice in
            choices[choice].map { (choice, $0) }
        }
    }

    /// The view with its order, but without the choices that narrow it.
    var widened: DeskView { DeskView(kind).choosing(.sort, sort.rawValue) }

    // MARK: Addresses

    private static let names: [Kind: String] = [
        .mine: "mine", .unassigned: "unassigned", .resolved: "resolved",
        .allResolved: "all-resolved",
        .all: "all", .due: "due", .alerts: "alerts", .trash: "trash", .mentions: "mentions",
        .inProgress: "in-progress",
    ]

    /// Parses an `address`. Returns nil if it names no list. Unknown choices are left out.
    init?(_ address: String) {
        let parts = address.split(separator: ";")
        guard let kind = parts.first.flatMap(Self.kind) else { return nil }
        self.init(kind)
        for part in parts.dropFirst() {
            let pair = part.split(separator: "=", maxSplits: 1)
            guard pair.count == 2, let choice = Choice(rawValue: String(pair[0])) else { continue }
            self = choosing(choice, pair[1].removingPercentEncoding ?? "")
        }
    }

    private static func kind(_ text: Substring) -> Kind? {
        if let kind = names.first(where: { $0.value == text })?.key { return kind }
        let parts = text.split(separator: ".", maxSplits: 1)
        guard parts.count == 2, let name = parts[1].removingPercentEncoding else { return nil }
        return switch parts[0] {
        case "queue": .queue(name)
        case "assignee": .assignee(name)
        case "search": .search(name)
        case "customer": .customer(name)
        case "view": .saved(name, isShared: false)
        case "shared": .saved(name, isShared: true)
        default: nil
        }
    }

    /// The view's name, encoded as a URL path component.
    var address: String {
        let name =
            switch kind {
            case .queue(let name): "queue.\(Self.encoded(name))"
            case .assignee(let name): "assignee.\(Self.encoded(name))"
            case .search(let words): "search.\(Self.encoded(words))"
            case .customer(let name): "customer.\(Self.encoded(name))"
            case .saved(let name, let isShared):
                "\(isShared ? "shared" : "view").\(Self.encoded(name))"
            default: Self.names[kind] ?? ""
            }
        return Choice.allCases.reduce(name) { address, choice in
            choices[choice].map { "\(address);\(choice.rawValue)=\(Self.encoded($0))" } ?? address
        }
    }

    /// The URL of the list.
    var path: String { "/desk/\(address)" }

    static func encoded(_ name: String) -> String {
        name.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
    }
}
