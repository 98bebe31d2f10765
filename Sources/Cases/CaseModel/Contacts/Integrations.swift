import Primitives

// An integration is no person. Its own replies, notes and changes stand under its name and role. The
// customer's words that it hands in are stored as the customer's, so that every rule and reader takes
// them for that, and `AuditEntry.via` names the integration.

extension Role {
    /// True for the roles whose replies are the company's words to the customer.
    package var speaksForCompany: Bool { isStaff || self == .integration }

    /// True for the roles that read and search cases with their internal parts.
    package var readsCases: Bool { speaksForCompany || self == .reviewer }

    /// True for the roles that read and change all profiles, and say who a case's customer is.
    package var keepsProfiles: Bool { isPerson || self == .integration }
}

extension Actor {
    /// Whether an integration reaches the cases of `team`. One without teams reaches all.
    package func covers(_ team: TeamID) -> Bool { teams.isEmpty || teams.contains(team) }
}

extension CaseAction {
    /// True for a reply in which an integration hands in the customer's words.
    package var isFromCustomer: Bool {
        if case .reply(let message) = self { message.isFromCustomer } else { false }
    }
}

extension CaseCommand {
    /// Returns an integration's command as that of the words' author: a new case as a channel's, and
    /// a reply from the customer as their own. Nil for any other command, and for a case that the
    /// integration may not see.
    func relayed(on record: CaseRecord?) -> CaseCommand? {
        guard actor.role == .integration else { return nil }
        var command = self
        switch action {
        case .create:
            command.actor = Actor(id: actor.id, role: .intake, origin: actor.origin)
        case .reply(var message):
            guard message.isFromCustomer, let record, CaseMachine.maySee(actor, record) else {
                return nil
            }
            message.isFromCustomer = false
            command.action = .reply(message)
            let customer = record.requester.identity
            command.actor = Actor(id: customer, role: .requester, origin: actor.origin)
        default: return nil
        }
        command.actor.via = actor.id
        return command
    }
}
