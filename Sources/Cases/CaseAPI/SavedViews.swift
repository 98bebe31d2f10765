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
            ($0.queue, $0.owner, $0.tag) = (queue, owner, tag)
            ($0.channel, $0.words, $0.order) = (channel, words, order ?? .work)
        }
    }

    /// False if a count would have to read each case, or the archive.
    package var isCountable: Bool { words.isEmpty && tag.isEmpty && !statuses.contains(.archived) }
}
