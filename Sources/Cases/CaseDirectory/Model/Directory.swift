import CaseModel
import Primitives

extension UserRecord {
    /// The effective case limit: `caseMaximum`, or the default if that is not set.
    package var effectiveCaseLimit: UInt32 {
        caseLimit == 0 ? SystemLimits.caseLimitDefault : caseLimit
    }
    /// True for the role admin, and for staff who have the admin permission.
    package var isAdmin: Bool { hasAdminPermission || role == .admin }
}

extension Role {
    /// True if a user with this role may own cases.
    package var mayOwn: Bool { self == .agent || self == .supervisor || self == .aiAgent }
    /// True for the people who are explicitly assigned to teams.
    package var hasTeams: Bool { self == .agent || self == .supervisor || self == .reviewer }
    /// True for those people, and for an integration, which can be limited to some teams.
    package var mayNameTeams: Bool { hasTeams || self == .integration }
}

extension TokenKind {
    /// True for long-lived, reusable tokens. A user who has such a token can always sign in again.
    var isLasting: Bool { self == .access || self == .node }
}

extension AccessToken {
    /// Returns true if the token is neither revoked nor expired at `now`.
    package func isLive(at now: Timestamp) -> Bool {
        revokedAt == nil && (expiresAt.map { $0 > now } ?? true)
    }
}
