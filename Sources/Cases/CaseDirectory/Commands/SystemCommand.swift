import CaseModel
import Primitives

extension SystemCommand {
    /// The sender's epoch if this is a coordinator command, otherwise nil.
    package var epoch: Epoch? {
        switch self {
        case .placeShards(_, let epoch), .beginEpoch(let epoch),
            .planNight(_, _, let epoch), .nightShardDone(_, _, let epoch),
            .nightFinished(_, let epoch), .noticeShardDone(_, _, _, let epoch):
            epoch
        default: nil
        }
    }
}

/// The authorization rules for system commands.
///
/// They are checked before a command is proposed and again when it is applied, because the
/// directory may change in between.
package enum SystemAccess {
    /// Returns whether the user may run the command. The cluster's own commands have no
    /// user and are not checked.
    package static func permits(_ command: SystemCommand, by entry: UserRecord) -> Bool {
        let (user, role) = (entry.id, entry.role)
        return switch command {
        case .addMember, .updateMember, .drainMember, .removeMember, .replaceMember, .setSettings,
            .raiseClusterVersion, .issueToken, .revokeToken, .putBackup, .stopBackup, .requestDrill,
            .openCluster, .decommissionMember, .readmitMember, .skipEvent, .rotateTokenKey,
            .requestVerification, .requireSingleSignOn, .putStorage, .stopStorage:
            entry.isAdmin
        case .beginImport: entry.isAdmin && role == .supervisor
        case .setPresence(let subject, _):
            role == .supervisor
                || role.mayOwn && TextKey(subject.rawValue) == TextKey(user.rawValue)
        case .setPreferences(let subject, let preferences):
            (entry.isAdmin || TextKey(subject.rawValue) == TextKey(user.rawValue))
                && (role.hasTeams || role == .admin || !preferences.reachesCustomers)
        case .beginSession(let token), .signInByProvider(_, let token):
            TextKey(token.user.rawValue) == TextKey(user.rawValue)
        case .endSession(let subject, _): TextKey(subject.rawValue) == TextKey(user.rawValue)
        case .putItem(.article(let article), _):
            entry.mayPublish || role == .agent && !article.isPublic
        case .putView(let view, _), .removeView(let view): view.isEditable(by: entry)
        case .addQuestion: entry.mayPublish || role == .agent
        // Commands that edit no item are the cluster's own.
        default:
            command.target?.type.directoryKind.editors.contains {
                $0 == .admin ? entry.isAdmin : $0 == role
            } ?? false
        }
    }
}

extension SystemState {
    /// Returns the reason why the user may not run the command, or nil if it is permitted.
    package func refusal(of command: SystemCommand, by user: UserID?) -> SystemRefusal? {
        guard let user else { return nil }
        guard let entry = self.user(user) else {
            return .notFound(field: "user", id: user.rawValue)
        }
        if case .putItem(.article(let new), _) = command, article(new.name)?.isPublic == true,
            !entry.mayPublish
        {
            return .forbidden(role: entry.role)
        }
        return SystemAccess.permits(command, by: entry) ? nil : .forbidden(role: entry.role)
    }
}
