import Synchronization

/// Stores the resume tokens that watches received in the last minute.
///
/// With these tokens, a browser's new event stream can start a few seconds in the past. The stream
/// then includes changes made while the page was loading, so the page need not be requested again.
/// Users can safely share resume tokens, because each watch is authorized by its own user's access
/// token.
final class RecentPlaces: Sendable {
    /// How far in the past a new event stream starts. A page that loads within this time misses no
    /// changes.
    static let wayMax = Duration.seconds(3)
    /// The maximum age of a token. Replaying more changes would cost more than reloading the page.
    static let ageMax = Duration.seconds(60)
    /// The minimum interval between two stored tokens.
    private static let step = Duration.seconds(1)

    private struct Place {
        let at: ContinuousClock.Instant
        let token: String
    }

    private let places = Mutex<[Place]>([])

    /// Records a resume token that a watch has just received.
    func note(_ token: String, at now: ContinuousClock.Instant = .now) {
        places.withLock { places in
            guard places.last.map({ now - $0.at >= Self.step }) ?? true else { return }
            places.removeAll { now - $0.at > Self.ageMax }
            places.append(Place(at: now, token: token))
        }
    }

    /// Returns the resume token for a new page's stream. Empty if there was no recent watch.
    func start(at now: ContinuousClock.Instant = .now) -> String {
        places.withLock { places in
            places.last { now - $0.at >= Self.wayMax && now - $0.at <= Self.ageMax }?.token ?? ""
        }
    }
}
