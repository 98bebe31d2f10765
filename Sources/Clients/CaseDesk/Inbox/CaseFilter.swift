import CaseClient

/// The cases of a list, as a value. The page's query, the live updates of its rows and its count in
/// the sidebar all follow from it, so every filter is live.
struct CaseFilter: Hashable, Sendable {
    /// The statuses of cases that are not resolved yet.
    static let live: [CaseStatus] = SavedView.defaultStatuses

    /// The conditions and the order. People are named, never "me".
    var query = ListRequest()
    /// True if the list also holds closed cases whose last comment is unread. They are not counted.
    var includesUnread = false
    /// The person whom `query.mentionsMe` means.
    var user = ""

    /// The queries whose results together are the list.
    var queries: [ListRequest] {
        guard includesUnread else { return [query] }
        return [
            query,
            query.with { ($0.statuses, $0.hasUnreadFeedback) = ([.closed, .archived], true) },
        ]
    }

    /// The query that counts the list. It is the same in whatever order the list is shown.
    var countQuery: ListRequest { query.with { if $0.order != .due { $0.order = nil } } }

    var order: ListOrder { query.order ?? .newest }

    /// True if the filter names words or a customer. Only the cluster can check these, because it
    /// knows spellings and a customer's other addresses. Such a list keeps its rows up to date,
    /// but gains none until it is read again.
    var isSearch: Bool { !query.query.isEmpty || !query.requester.isEmpty }

    /// Returns whether the cluster would list a case, given that the user may see it. `alertsUser`
    /// is true if the case has a supervisor alert for the user. See `isSearch` for the exception.
    func matches(_ record: Case, alertsUser: Bool) -> Bool {
        let isUnread = includesUnread && record.hasUnreadFeedback && record.stage == .done
        let hasStatus =
            query.statuses.isEmpty
            ? record.status != .deleted : query.statuses.contains(record.status)
        // A deleted case without a due time has been erased, unless it waits for review.
        let isSuspended = record.spam.map { $0.reason == .suspended && !$0.source.isEmpty } ?? false
        let isErased = record.status == .deleted && record.nextTimerAtMs == 0 && !isSuspended
        return (hasStatus && !isErased || isUnread && [.closed, .archived].contains(record.status))
            && (query.priorities.isEmpty || query.priorities.contains { $0 == record.priority })
            && (query.queue.isEmpty || query.queue == record.queue)
            && (query.team.isEmpty || query.team == record.team)
            && (query.assignee.isEmpty || query.assignee == record.assignee)
            && (query.tag.isEmpty || record.tags.contains { $0.utf8.elementsEqual(query.tag.utf8) })
            && (query.channel == nil || query.channel == record.channel)
            && (query.alerted.isEmpty || alertsUser)
            && (!query.mentionsMe || record.mention(of: user) != nil)
            && (order != .due || record.slaTargetMs != nil)
    }

    /// Returns whether a change may have moved its case into the list or out of it.
    ///
    /// An event tells only a case's status, assignee, queue, team and alert. If the filter asks for
    /// more, each change of a case that meets these conditions may have moved it.
    func mayBeMoved(by event: WatchEvent) -> Bool {
        var coarse = CaseFilter()
        (coarse.query.statuses, coarse.query.assignee) = (query.statuses, query.assignee)
        (coarse.query.queue, coarse.query.team) = (query.queue, query.team)
        coarse.query.alerted = query.alerted
        let isExact = coarse.query == countQuery
        guard event.before != nil || !isExact else { return false }
        let isIn = coarse.matches(event.after)
        let wasIn = event.before.map(coarse.matches) ?? isIn
        return isExact ? wasIn != isIn : wasIn || isIn
    }

    private func matches(_ place: PreviousState) -> Bool {
        guard let status = place.status else { return false }
        var record = Case()
        (record.status, record.assignee) = (status, place.assignee)
        (record.queue, record.team) = (place.queue, place.team)
        return matches(record, alertsUser: place.alertsYou)
    }
}

extension DeskView {
    /// Returns the cases that this view shows to the user with this name.
    func filter(for user: String) -> CaseFilter {
        var query = ListRequest.with { $0.order = sort.order }
        let owned: [CaseStatus] = [.assigned, .open, .parked, .pending]
        switch kind {
        case .mine: (query.assignee, query.statuses) = (user, owned)
        case .assignee(let name): (query.assignee, query.statuses) = (name, owned)
        case .unassigned: query.statuses = [.new, .escalated]
        case .resolved: (query.assignee, query.statuses) = (user, [.resolved, .closed])
        case .allResolved: query.statuses = [.resolved, .closed]
        case .all, .inProgress: query.statuses = offeredStatuses
        case .due: query.order = .due
        case .alerts: query.alerted = user
        case .mentions: (query.mentionsMe, query.statuses) = (true, offeredStatuses)
        case .trash: query.statuses = [.deleted]
        case .queue(let name): (query.queue, query.statuses) = (name, CaseFilter.live)
        case .search(let words): (query.query, query.order) = (words, .activeFirst)
        case .customer(let name): (query.requester, query.order) = (name, .activeFirst)
        case .saved:
            query = (saved ?? SavedView()).list
            if query.assignee == "me" { query.assignee = user }
        }
        for (choice, value) in choices {
            switch choice {
            case .status: query.statuses = CaseStatus.allCases.filter { $0.label == value }
            case .priority: query.priorities = Priority.allCases.filter { $0.label == value }
            case .queue: query.queue = value
            case .assignee: query.assignee = value
            case .tag: query.tag = value
            case .channel: query.channel = CaseChannel(label: value)
            case .sort: break
            }
        }
        return CaseFilter(
            query: query,
            includesUnread: kind == .mine && choices[.status] == nil,
            user: query.mentionsMe ? user : ""
        )
    }
}

extension Case {
    /// The earlier of the SLA targets for the next reply and for the solution.
    var slaTargetMs: Int64? { [responseDueAtMs, resolutionDueAtMs].filter { $0 > 0 }.min() }

    /// Returns the case's sort key in a list. Keys compare as texts, in the cluster's order.
    func rank(in order: ListOrder) -> String {
        let number = Int64(id.rawValue)
        switch order {
        case .oldest: return Self.rank(number)
        case .newest: return Self.rank(-number)
        case .updated: return Self.rank(-updatedAtMs, -number)
        case .due: return Self.rank(slaTargetMs ?? .max, number)
        case .activeFirst:
            return closedAtMs > 0 ? Self.rank(1, -closedAtMs, -number) : Self.rank(0, -number)
        case .queue:
            return Self.rank(-Int64(priority?.rawValue ?? 0), -Int64(turn), queuedAtMs, number)
        case .work:
            let group = Int64((stage ?? .toAnswer).rawValue) * 2
            guard stage != .done else { return Self.rank(group, -updatedAtMs, -number) }
            let (first, level) = (priority == .urgent ? group : group + 1, priority?.rawValue ?? 0)
            return Self.rank(first, rankedAtMs == 0 ? .max : rankedAtMs, -Int64(level), number)
        }
    }

    /// Writes each number with 13 digits of base 36, so that texts sort as the numbers do.
    static func rank(_ numbers: Int64...) -> String {
        numbers.map { number in
            let digits = String(UInt64(bitPattern: number) ^ (1 << 63), radix: 36)
            return String(repeating: "0", count: 13 - digits.utf8.count) + digits
        }.joined()
    }
}

extension WatchEvent {
    /// The case's status and assignment after the change. Empty if the user can no longer see it.
    fileprivate var after: PreviousState {
        guard !removed else { return PreviousState() }
        return .with {
            ($0.status, $0.assignee, $0.queue, $0.team) = (status, assignee, queue, team)
            $0.alertsYou = alertsYou
        }
    }
}

extension ListRequest {
    func with(_ change: (inout ListRequest) -> Void) -> ListRequest {
        var query = self
        change(&query)
        return query
    }
}
