import CaseModel
import Primitives

/// Tracks who is viewing each case, so that two agents do not reply at the same time. The
/// coordinator keeps this in memory only. A new coordinator rebuilds it as the viewers report
/// again.
package struct CaseViewers: Sendable {
    /// A user stops counting as a viewer of a case this long after their last report.
    package static let lifetime = TimeSpan.seconds(60)
    /// The maximum number of cases tracked. No viewers are reported for further cases.
    package static let casesMax = 20_000

    private var readers: [CaseID: [UserID: Timestamp]] = [:]
    private var tidiedAt = Timestamp.zero

    /// Records that `reader` is viewing a case. Returns the case's other viewers, sorted by name.
    package mutating func note(
        _ reader: UserID,
        at id: CaseID,
        now: Timestamp
    ) -> [UserID] {
        if tidiedAt + Self.lifetime <= now {
            tidiedAt = now
            readers = readers.mapValues { $0.filter { $0.value + Self.lifetime > now } }
                .filter { !$0.value.isEmpty }
        }
        guard readers.count < Self.casesMax || readers[id] != nil else { return [] }
        let others = (readers[id] ?? [:]).filter {
            $0.key != reader && $0.value + Self.lifetime > now
        }
        readers[id] = others.merging([reader: now]) { $1 }
        return others.keys.sorted { $0.rawValue < $1.rawValue }
    }
}
