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

    /// Nil if the queue decides.
    package var acknowledgement: Acknowledgement?

    package init() {}
}

extension NewCase {
    /// Lets the matching triggers act, in order. The first to set a value wins, and tags add up as
    /// far as a case has room. The case keeps its own fields and the values in `chosen`. It becomes
    /// spam if a trigger says so, or its sender is blocked.
    package mutating func apply(
        _ triggers: [Trigger],
        keeping chosen: ExplicitValues,
        _ state: SystemState
    ) -> TriggerOutcome {
        var outcome = TriggerOutcome()
        // A follow-up goes on with a conversation, which is never spam.
        if !chosen.contains(.notSpam), !isSample, !isFollowUp {
            spam =
                state.block(of: requester).map { Spam(reason: .blockedSender, source: $0.name) }
                ?? triggers.first(where: \.trash).map { Spam(reason: .trigger, source: $0.name) }
        }
        guard !triggers.isEmpty else { return outcome }
        triggerRun = TriggerRun(
            names: triggers.map(\.name),
            addressedTo: queue.id,
            noAssistant: triggers.contains(where: \.noAIAgent)
        )
        let queues = triggers.lazy.compactMap { state.queueRef(QueueID($0.queue)) }
        if !chosen.contains(.queue), let target = queues.first {
            queue = target
            alsoFor.removeAll { $0.team == target.team }
        }
        let earned = triggers.compactMap { priority(from: $0, state) }
        if !chosen.contains(.priority), let first = earned.first { priority = first }
        for trigger in triggers {
            for tag in trigger.addTags where tags.count < CaseLimits.tagsMax && !tags.contains(tag)
            {
                tags.append(tag)
            }
            for field in trigger.fields where fields.count < CaseLimits.fieldsMax {
                if !fields.contains(where: { $0.name == field.name }) { fields.append(field) }
            }
            outcome.acknowledgement = outcome.acknowledgement ?? trigger.acknowledgement(in: state)
        }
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
        let isByIdentity = !trigger.from.isEmpty || !trigger.companies.isEmpty
        let isClaimed = !state.vouchesForSender(of: self) || claimsNumber(in: trigger, state)
        return isUnverified || isByIdentity && isClaimed ? nil : wanted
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
    fileprivate func acknowledgement(in state: SystemState) -> TriggerOutcome.Acknowledgement? {
        guard !noAcknowledgement else { return .withheld }
        let text = state.item(SavedReply.self, named: acknowledgement)?.text ?? ""
        return text.isEmpty ? nil : .savedReply(text)
    }
}
