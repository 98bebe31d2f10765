/// The events that one watcher of the feed received.
struct FeedHistory: Sendable {
    struct Event: Hashable, Sendable {
        var caseID: String
        var version: UInt64
    }

    /// The events in order of arrival.
    var events: [Event] = []

    /// Checks that each version of each case arrived exactly once and in order. `final` holds every
    /// case's final version.
    func violations(of follower: String, final: [String: UInt64]) -> [Violation] {
        var last: [String: UInt64] = [:]
        var found: [Violation] = []
        func report(_ event: Event, _ message: String, _ position: Int) {
            let near = events[max(0, position - 6)...min(events.count - 1, position)]
                .filter { $0.caseID == event.caseID }
            found.append(
                Violation(
                    check: "feed",
                    subject: "\(follower), case \(event.caseID)",
                    message: message,
                    operations: near.map { "version \($0.version)" }
                )
            )
        }
        for (position, event) in events.enumerated() {
            let before = last[event.caseID] ?? 0
            if event.version <= before {
                report(event, "version \(event.version) comes after \(before)", position)
            } else if event.version > before + 1 {
                report(event, "version \(event.version) comes right after \(before)", position)
            }
            last[event.caseID] = max(before, event.version)
        }
        for (id, version) in final.sorted(by: { $0.key < $1.key }) where last[id] ?? 0 < version {
            found.append(
                Violation(
                    check: "feed",
                    subject: "\(follower), case \(id)",
                    message: "it ends with version \(last[id] ?? 0) of \(version)"
                )
            )
        }
        return found
    }
}
