import CaseDirectory
import CaseModel
import Primitives

/// Decides which new cases the built-in AI agent gets. All others go to people as usual.
extension SystemState {
    /// True if the queue has the AI agent switched on, and there is an article that it may send.
    func assistantServes(_ id: QueueID) -> Bool {
        queue(id)?.hasAssistant == true && articles.contains(where: \.isSendable)
    }

    /// Returns the time that the AI agent gets for each message of a new case, or nil if the case is
    /// not for it.
    func assistantLimit(for new: NewCase, by actor: Actor) -> TimeSpan? {
        // A follow-up goes on with a conversation, and another team may want a shared email.
        guard assistantServes(new.queue.id), !actor.role.isStaff, !new.isSample, new.call == nil,
            new.links.isEmpty, new.alsoFor.isEmpty, new.priority != .urgent,
            new.triggerRun?.noAssistant != true
        else { return nil }
        guard new.chatWidget.isEmpty else { return settings.aiChatWait }
        return hasSafeAddress(new, by: actor) ? CaseLimits.assistantTimeMax : nil
    }

    /// True if an automatic reply reaches the person who asked, and nobody else.
    private func hasSafeAddress(_ new: NewCase, by actor: Actor) -> Bool {
        if actor.role == .requester { return new.channel == .api }
        guard mailFacts != nil, !isOwn(address: new.requester.address) else { return false }
        // A form's address was only typed, unless the site has signed it.
        guard new.visitor == nil else {
            return !new.isUnverified
        }
        guard let mail = new.firstMessage.interaction, mail.channel == .email,
            mail.info.contains(NamedValue("from", new.requester.address)),
            !new.channelInfo.contains(where: { $0.name == CaseRecord.answersTo })
        else { return false }
        return mail.info.allSatisfy { detail in
            switch detail.name {
            case "automatic", "automatic-answer", "through", Interaction.forwardedFrom: false
            case Interaction.sender: detail.value == Interaction.notProved
            default: true
            }
        }
    }
}
