extension SavedView {
    /// The statuses of a view that names none.
    public static let defaultStatuses: [CaseStatus] = [
        .new, .escalated, .assigned, .open, .parked, .pending,
    ]

    /// The request that lists the view's cases. The caller's own rights limit its result.
    public var list: ListRequest {
        .with {
            $0.statuses = statuses.isEmpty ? Self.defaultStatuses : statuses
            $0.priorities = priority.map { [$0] } ?? []
            ($0.queue, $0.assignee, $0.tag) = (queue, assignee, tag)
            ($0.channel, $0.query, $0.order) = (channel, query, order ?? .work)
        }
    }

    /// False if a count would have to read each case, or the archive.
    package var isCountable: Bool { query.isEmpty && tag.isEmpty && !statuses.contains(.archived) }
}
