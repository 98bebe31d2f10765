import CaseModel
import ClusterPrimitives

extension SystemCommand {
    /// The coordinator's epoch, in the commands that it sends.
    package var epoch: Epoch? {
        switch self {
        case .placeShards(_, let epoch), .beginEpoch(let epoch),
            .planNight(_, _, let epoch), .nightShardDone(_, _, let epoch),
            .nightFinished(_, let epoch), .noticeShardDone(_, _, _, let epoch):
            epoch
        case .initialize, .addMember, .updateMember, .removeMember, .replaceMember, .reportShard,
            .setSettings,
            .putTeam, .removeTeam, .putQueue, .removeQueue, .putReply, .putPrincipal,
            .removePrincipal,
            .setPresence, .issueToken, .revokeToken, .beginSession, .endSession,
            .beginIncarnation, .raiseClusterVersion, .reportVersion:
            nil
        }
    }
}

/// Who may have which system command carried out.
///
/// Checked by the node before it proposes, and again when the command is applied: between the two,
/// the directory may have changed.
package enum SystemAccess {
    /// Whether a principal of that role may. The cluster itself (no principal) may do everything.
    package static func permits(
        _ command: SystemCommand,
        by principal: PrincipalID,
        role: Role
    ) -> Bool {
        switch command {
        case .addMember, .updateMember, .removeMember, .replaceMember, .setSettings,
            .raiseClusterVersion,
            .putTeam, .removeTeam, .putQueue, .removeQueue,
            .putPrincipal, .removePrincipal, .issueToken, .revokeToken:
            role == .admin
        case .putReply: role == .admin || role == .supervisor
        case .setPresence(let subject, _):
            role == .supervisor
                || role.mayOwn && TextKey(subject.rawValue) == TextKey(principal.rawValue)
        case .beginSession(let token):
            TextKey(token.principal.rawValue) == TextKey(principal.rawValue)
        case .endSession(let subject, _): TextKey(subject.rawValue) == TextKey(principal.rawValue)
        case .initialize, .placeShards, .reportShard, .beginEpoch, .beginIncarnation,
            .planNight, .nightShardDone, .nightFinished, .noticeShardDone, .reportVersion:
            false
        }
    }
}

extension SystemState {
    /// Why a principal may not have a command carried out now; nil if it may.
    package func refusal(of command: SystemCommand, by principal: PrincipalID?) -> SystemRefusal? {
        guard let principal else { return nil }
        guard let entry = self.principal(principal) else {
            return .notFound(field: "principal", id: principal.rawValue)
        }
        return SystemAccess.permits(command, by: principal, role: entry.role)
            ? nil : .forbidden(role: entry.role)
    }
}
