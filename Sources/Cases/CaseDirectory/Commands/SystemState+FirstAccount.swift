import CaseModel
import Primitives

extension SystemState {
    /// True while the setup link works: the directory has never held a user besides the
    /// cluster's first admin. Once false, it stays false, because removed names are remembered.
    package var awaitsSetup: Bool {
        userTable.count == 1 && formerNames.count == 0 && restoration == nil
    }

    /// Adds the first account, all or nothing. The audit log names that account as the author.
    mutating func setUp(_ first: FirstAccount, index: LogIndex) throws(SystemRefusal) -> String {
        guard awaitsSetup, user(first.account.id) == nil,
            var queue = queue(settings.defaultQueue), var team = team(queue.team)
        else { throw .alreadyInitialized }
        var account = first.account
        account.teams = [team.id]
        if team.title.isEmpty { team.title = first.queueTitle }
        if queue.title.isEmpty { queue.title = first.queueTitle }
        // Work on a copy, because a refused command must change nothing.
        var next = self
        for command: SystemCommand in [
            .putUser(account), .setSettings(first.settings), .put(team), .put(queue),
            .issueToken(first.token),
        ] {
            let row = next.auditedRow(of: command)
            _ = try next.perform(command, by: account.id, index: index, returns: false)
            let stamped = StampedSystemCommand(
                at: meta.now,
                by: account.id,
                origin: "the setup link",
                command: command
            )
            if let row { next.recordChange(of: row, stamped, role: account.role) }
        }
        self = next
        return account.name
    }
}
