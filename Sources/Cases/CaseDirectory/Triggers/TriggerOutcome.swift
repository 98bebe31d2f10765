import CaseAPI
import CaseModel
import Primitives

/// The values that a case's creator has chosen, and that no trigger changes.
package struct ExplicitValues: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    package static let queue = Self(rawValue: 1)
    package static let priority = Self(rawValue: 2)
    /// The creator wants the case, so it is not spam.
    package static let notSpam = Self(rawValue: 4)
}

/// The triggers' decisions that are not values of the case.
package struct TriggerOutcome: Equatable, Sendable {
    package enum Acknowledgement: Equatable, Sendable {
        case withheld
        /// The saved reply's text, with its placeholders.
        case savedReply(String)
    }

    /// The triggers that acted, in order.
    package var triggers: [Trigger] = []
    /// Nil if the queue decides.
    package var acknowledgement: Acknowledgement?

    package init() {}
}

extension NewCase {
    /// Lets those candidates act whose conditions on the case's values hold, in order. Each sees the
    /// values that those before it have set. The first to set a value wins, and tags add up as far as
    /// a case has room. The case keeps its own fields and the values in `chosen`. It becomes spam if a
    /// trigger says so, or its sender is blocked.
    package mutating func apply(
        _ candidates: [Trigger],
        keeping chosen: ExplicitValues,
        by creator: UserID? = nil,
        _ state: SystemState
    ) -> TriggerOutcome {
        var (outcome, settled) = (TriggerOutcome(), chosen)
        var triggers: [Trigger] = []
        let addressedTo = queue.id
        for trigger in candidates where trigger.accepts(TriggerValues(self, by: creator)) {
            triggers.append(trigger)
            if let target = state.queueRef(QueueID(trigger.queue)), settled.insert(.queue).inserted
            {
                queue = target
                alsoFor.removeAll { $0.team == target.team }
            }
            if let earned = priority(from: trigger, state), settled.insert(.priority).inserted {
                priority = earned
            }
            tags.removeAll { trigger.removeTags.contains($0) }
            for tag in trigger.addTags where tags.count < CaseLimits.tagsMax && !tags.contains(tag)
            {
                tags.append(tag)
            }
            for field in trigger.fields where fields.count < CaseLimits.fieldsMax {
                if !fields.contains(where: { $0.name == field.name }) { fields.append(field) }
            }
            outcome.acknowledgement = outcome.acknowledgement ?? trigger.acknowledgement(in: state)
        }
        // A follow-up goes on with a conversation, which is never spam.
        if !chosen.contains(.notSpam), !isSample, !isFollowUp {
            spam =
                state.block(of: requester).map { Spam(reason: .blockedSender, source: $0.name) }
                ?? triggers.first(where: \.trash).map { Spam(reason: .trigger, source: $0.name) }
        }
        guard !triggers.isEmpty else { return outcome }
        outcome.triggers = triggers
        triggerRun = TriggerRun(
            names: triggers.map(\.name),
            addressedTo: addressedTo,
            noAssistant: triggers.contains { $0.noAIAgent || !$0.assignee.isEmpty }
        )
        return outcome
    }

    /// Returns the trigger's priority, unless the sender has not earned it. A forged email earns
    /// none above normal. An address that is only claimed earns none by being somebody's.
    private func priority(from trigger: Trigger, _ state: SystemState) -> Priority? {
        guard let wanted = trigger.priority, wanted == .high || wanted == .urgent else {
            return trigger.priority
        }
        let details = firstMessage.interaction?.info ?? []
        let isUnverified = [Interaction.forged, Interaction.ownAddress].contains {
            details.contains(NamedValue(Interaction.sender, $0))
        }
        let isClaimed = !state.vouchesForSender(of: self) || claimsNumber(in: trigger, state)
        return isUnverified || trigger.favorsCustomer && isClaimed ? nil : wanted
    }

    /// True if the trigger names the case's phone number, which the customer may merely have typed.
    private func claimsNumber(in trigger: Trigger, _ state: SystemState) -> Bool {
        guard let number = ContactURI.phone(requester.phone) else { return false }
        let own = state.user(requester.identity)?.contacts ?? [requester.identity.rawValue]
        return !own.contains(number)
            && trigger.from.contains { ContactURI.normalized($0) == number }
    }
}

extension Trigger {
    /// True if the trigger gives a high priority because of who the customer is.
    var favorsCustomer: Bool {
        (priority == .high || priority == .urgent) && !(from.isEmpty && companies.isEmpty)
    }

    fileprivate func acknowledgement(in state: SystemState) -> TriggerOutcome.Acknowledgement? {
        guard !noAcknowledgement else { return .withheld }
        let text = state.item(SavedReply.self, named: savedReply)?.text ?? ""
        return text.isEmpty ? nil : .savedReply(text)
    }
}
