import Synchronization

/// Stores the resume tokens that watches received in the last minute.
///
/// With these tokens, a browser's new event stream can start a few seconds in the past. The stream
/// then includes changes made while the page was loading, so the page need not be requested again.
/// Users can safely share resume tokens, because each watch is authorized by its own user's access
/// token.
final class RecentCursors: Sendable {
    /// A new event stream starts at least this far in the past, so that it includes the changes
    /// made while the page was loading.
    static let rewindMin = Duration.seconds(3)
    /// The maximum age of a resume token. Replaying the changes since an older token would cost
    /// more than reloading the page.
    static let ageMax = Duration.seconds(60)
    /// At most one resume token is stored per this interval.
    private static let step = Duration.seconds(1)

    private struct Cursor {
        let at: ContinuousClock.Instant
        let token: String
    }

    private let cursors = Mutex<[Cursor]>([])

    /// Records a resume token that a watch has just received.
    func note(_ token: String, at now: ContinuousClock.Instant = .now) {
        cursors.withLock { cursors in
            guard cursors.last.map({ now - $0.at >= Self.step }) ?? true else { return }
            cursors.removeAll { now - $0.at > Self.ageMax }
            cursors.append(Cursor(at: now, token: token))
        }
    }

    /// Returns the resume token from which a newly loaded page starts its live updates. Empty if no
    /// recorded token has a suitable age.
    func start(at now: ContinuousClock.Instant = .now) -> String {
        cursors.withLock { cursors in
            cursors.last { now - $0.at >= Self.rewindMin && now - $0.at <= Self.ageMax }?.token
                ?? ""
        }
    }
}
