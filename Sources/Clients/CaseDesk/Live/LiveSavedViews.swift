import CaseClient
import NIOCore
import WebPages

/// Keeps one stream's saved views: their filters, and their counts in the sidebar.
///
/// A view's count depends on its reader's rights, so streams can't share a read as `LiveCounts`
/// does. Each stream has a budget instead. One whose lists name no saved view reads nothing.
struct LiveSavedViews: Sendable {
    /// A stream reads its views once in this time on average, after a burst of `burstMax` reads.
    private static let pause = Duration.seconds(2)
    private static let burstMax = 8
    /// A list follows a change of its view within this time.
    private static let ageMax = Duration.seconds(10)

    private let client: CaseClient
    private let session: Session
    private var views: [CountedView] = []
    private var readAt: ContinuousClock.Instant?
    /// The time at which the budget is full again.
    private var restedAt = ContinuousClock.now
    /// True if a count may have changed since it was read.
    private var isBehind = false
    private var isUnsent = false

    init(_ client: CaseClient, _ session: Session) {
        (self.client, self.session) = (client, session)
    }

    /// Returns the lists with the filters of their saved views. Those of deleted views are left out.
    mutating func resolve(_ lists: [LiveView], for events: [WatchEvent]) async throws -> [LiveView]
    {
        guard !events.isEmpty, session.seesCases,
            lists.contains(where: { $0.view.savedName != nil })
        else { return lists }
        if readAt.map({ $0 + Self.ageMax < .now }) ?? true { try await read() }
        return lists.compactMap { $0.view.resolved(among: views.map(\.view)) }
            .map { LiveView($0, for: session.me) }
    }

    /// Returns the events with new counts. A count that the budget does not allow now comes with a
    /// later batch or heartbeat.
    mutating func counts(after events: [WatchEvent]) async throws -> ByteBuffer {
        let filters = views.filter { $0.count != nil }.map {
            DeskView($0.view).filter(for: session.me.name)
        }
        // A read for this very batch has counted its changes already.
        let isMoved = events.contains { event in filters.contains { $0.mayBeMoved(by: event) } }
        isBehind = (isBehind || isMoved) && !isUnsent
        if isBehind, restedAt < .now + Self.pause * Self.burstMax {
            (isBehind, restedAt) = (false, max(restedAt, .now) + Self.pause)
            try await read()
        }
        var text = ByteBuffer()
        guard isUnsent else { return text }
        isUnsent = false
        for counted in views {
            guard let count = counted.count else { continue }
            let markup = Navigation.count(DeskView(counted.view), count)
            text.writeImmutableBuffer(ServerEvent("count", markup).bytes)
        }
        return text
    }

    private mutating func read() async throws {
        let request = DeskRequest.with { $0.views = true }
        views = try await client.cases.desk(request, options: .init(token: session.token)).views
        (readAt, isUnsent) = (.now, true)
    }
}
