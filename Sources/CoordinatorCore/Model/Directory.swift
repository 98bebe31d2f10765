import CaseModel
import ClusterPrimitives

extension DirectoryEntry {
    /// The same, with what holds where nobody said.
    package var maximum: UInt32 { caseMaximum == 0 ? SystemLimits.caseMaximumDefault : caseMaximum }
}

extension Role {
    /// May own cases.
    var mayOwn: Bool { self == .agent || self == .supervisor || self == .aiAgent }
    /// Belongs to teams by name.
    var hasTeams: Bool { self == .agent || self == .supervisor || self == .reviewer }
}

extension TokenKind {
    /// Can be used again and again, so that its bearer is never locked out.
    var isLasting: Bool { self == .access || self == .node }
}

extension AccessToken {
    /// Whether it counts at an instant.
    package func isLive(at now: Timestamp) -> Bool {
        revokedAt == nil && (expiresAt.map { $0 > now } ?? true)
    }
}
