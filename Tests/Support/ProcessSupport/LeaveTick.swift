import Primitives

/// Waits until the tick of a new case's id is over, so that the next case sorts after it. Within a
/// tick, ids sort by their shards. `now` is the time of the node that created the case.
package func leaveTick(of id: CaseID?, at now: Timestamp) async throws {
    guard let id else { return }
    let rest = id.madeAt.rawValue + CaseID.tickMilliseconds - now.rawValue
    if rest > 0 { try await Task.sleep(for: .milliseconds(min(rest, CaseID.tickMilliseconds))) }
}
