import CaseAPI
import Translations

/// Ready-made triggers, which the desk and `casectl` add in the user's language.
package enum TriggerTemplate: String, CaseIterable, Sendable {
    case pendingReminders = "pending-reminders"
    case badRating = "bad-rating"
    case cancellation
    /// Its target is a queue.
    case unassigned
    /// Its target is a webhook.
    case urgentToChat = "urgent-to-chat"

    package func title(_ t: Language) -> String {
        switch self {
        case .pendingReminders: t("Pending reminders")
        case .badRating: t("Bad rating")
        case .cancellation: t("Customer wants to cancel")
        case .unassigned: t("Unassigned too long")
        case .urgentToChat: t("Urgent cases to a chat room")
        }
    }

    package func summary(_ t: Language) -> String {
        switch self {
        case .pendingReminders:
            t("Emails a customer who has not replied after 24 hours, and again after 5 days.")
        case .badRating: t("Alerts supervisors when a customer gives a bad rating.")
        case .cancellation: t("Raises the priority when a customer's reply says “cancel”.")
        case .unassigned: t("Moves a case to another queue after 2 business hours unassigned.")
        case .urgentToChat: t("Tells Slack or another chat room when a case becomes urgent.")
        }
    }

    /// The saved replies that the triggers send. They must be added first.
    package func savedReplies(_ t: Language) -> [SavedReply] {
        guard self == .pendingReminders else { return [] }
        let (name, number) = ("{first_name}", "{number}")
        let texts = [
            t(
                "We wrote to you about case \(number). If you have anything to add, just reply to this email."
            ),
            t(
                "We have not heard from you about case \(number) for five days. If you still need help, just reply to this email."
            ),
        ]
        return zip(triggers(t), texts).map { trigger, text in
            SavedReply(name: trigger.savedReply, text: t("Hello \(name),") + "\n\n" + text)
        }
    }

    /// `target` is the name of the queue or the webhook, for a template that has one.
    package func triggers(_ t: Language, target: String = "") -> [Trigger] {
        switch self {
        case .pendingReminders:
            let first = t("Pending reminder after 24 hours")
            let second = t("Pending reminder after 5 days")
            return [Self.reminder(first, after: 24), Self.reminder(second, after: 120)]
        case .badRating:
            return [Trigger(name: title(t), when: .rated, ratings: [1, 2], alertSupervisors: true)]
        case .cancellation:
            // Customers write in English to any desk. An urgent case must not fall to high.
            let own = t("cancel, cancellation", context: "trigger words").split(separator: ", ")
            let words = Set(own.map { String($0) } + ["cancel"]).sorted()
            return [
                Trigger(
                    name: title(t),
                    when: .customerReplied,
                    words: words,
                    priorities: [.low, .normal],
                    priority: .high
                )
            ]
        case .unassigned:
            return [
                Trigger(
                    name: title(t),
                    when: .timeInStatus,
                    hours: 2,
                    businessHours: true,
                    statuses: [.new, .escalated],
                    notQueues: [target],
                    queue: target
                )
            ]
        case .urgentToChat:
            // A case that is urgent from its start is never updated to urgent.
            var new = Trigger(name: t("New urgent case"), priorities: [.urgent], webhook: target)
            var raised = new
            (new.when, raised.when, raised.changes) = (.created, .updated, [.priority])
            raised.name = t("Priority changed to urgent")
            return [new, raised]
        }
    }

    private static func reminder(_ name: String, after hours: UInt32) -> Trigger {
        Trigger(
            name: name,
            when: .timeInStatus,
            hours: hours,
            statuses: [.pending],
            savedReply: name
        )
    }

    /// The target of `unassigned` if the user names none. It belongs to the default queue's team.
    package static func newQueue(among queues: [Queue], _ t: Language) -> Queue {
        var queue = Queue()
        (queue.name, queue.displayName) = ("overflow", t("Overflow"))
        queue.team = (queues.first { $0.name == "default" } ?? queues.first)?.team ?? ""
        return queue
    }

    /// The target of `urgentToChat` for a chat room's URL. It gets no other events.
    package static func newWebhook(url: String, _ t: Language) -> Webhook {
        var webhook = Webhook()
        (webhook.name, webhook.url, webhook.format) = (t("Chat room"), url, .text)
        webhook.events = [WebhookEventType.triggered.rawValue]
        return webhook
    }
}
