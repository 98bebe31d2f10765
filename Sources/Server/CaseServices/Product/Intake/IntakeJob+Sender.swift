import CaseAPI
import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import Mail
import Primitives
import ShardRuntime

/// Identifies the sender, and the agent who speaks.
extension IntakeJob {
    var intakeActor: Actor { Actor(id: channel, role: .intake, origin: origin) }

    var senderNames: [UserID] {
        let sender = senderActor
        return [sender.id] + sender.aliases
    }

    /// The sender as an actor, resolved through the directory.
    var senderActor: Actor {
        let state = context.system.machine.state
        let id = senderUser(state)
        var actor = state.actor(id) ?? Actor(id: id, role: .requester)
        // A staff member who contacts the help desk by email, chat or phone is treated as a
        // customer, without an agent's rights.
        if actor.role != .requester { actor = Actor(id: id, role: .requester) }
        actor.origin = origin
        return actor
    }

    /// Returns the name in a caller's profile. Empty if there is none, or the contact is no call.
    func profileName() async -> String {
        guard contact.channel == .call, contact.sender.address.kind == .phone else { return "" }
        return await context.profileDetails(of: senderActor.id).name
    }

    private func senderUser(_ state: SystemState) -> UserID {
        let address = contact.sender.address
        guard !contact.isForged else { return .unverified(address.value) }
        let found: UserID? =
            switch (address.kind, contact.channel) {
            case (.email, .email): state.requester(forAddress: address.value)
            case (.email, _) where contact.sender.isVerified:
                state.requester(forAddress: address.value)
            case (.phone, .call): state.requester(forPhone: address.value)
            case (.phone, _) where contact.sender.isVerified:
                state.requester(forPhone: address.value)
            default: state.requester(forVisitor: contact.externalKey)
            }
        // A malformed address becomes an unverified user, which no caller can authenticate as.
        return found ?? .unverified(address.value)
    }

    /// Marks the agent who handles this call or chat as present. If the submitted call or chat
    /// names no agent, marks the case's assignee.
    func noteTalk(on caseID: String) async {
        // Ignore old calls and chats, such as imported ones. They do not show that the agent is
        // present now.
        let time = PresenceLog.contactTime
        guard let sentAt = contact.sentAt, sentAt + time > context.clock.now() else { return }
        var agent = contact.details.first { $0.name == "agent" }.map { UserID($0.value) }
        if agent == nil {
            do {
                agent = try await read(CaseID(field: "case_id", caseID))?.assignee
            } catch {
                // The case could not be read, so skip this presence update. The next record of a
                // phone call or chat will make up for it.
                return
            }
        }
        let facts = agent.flatMap { context.system.machine.state.agentInfo($0) }
        guard let facts, facts.role != .aiAgent else { return }
        let hasEnded = contact.details.contains {
            ["endedAt", "durationSeconds"].contains($0.name)
        }
        context.presence.talked(facts.id, in: contact.externalKey, hasEnded: hasEnded)
    }
}
