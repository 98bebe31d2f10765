import CaseModel
import ClusterPrimitives

/// Who looks at which case now, so that two people don't answer at once. Lost with the coordinator; the next look says it
/// again.
package struct CaseLooks: Sendable {
    /// A look counts for so long after it was last told.
    package static let lifetime = TimeSpan.seconds(60)
    /// Cases that are looked at at a time; of further ones nothing is said.
    package static let casesMax = 20_000

    private var readers: [CaseID: [PrincipalID: Timestamp]] = [:]
    private var tidiedAt = Timestamp.zero

    /// Notes a look. Returns the others who look at the same case, by name.
    package mutating func note(
        _ reader: PrincipalID,
        at id: CaseID,
        now: Timestamp
    ) -> [PrincipalID] {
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
