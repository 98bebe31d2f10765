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
        let (name, number) = ("{first_name}", "#{number}")
        // Any reply can make a case pending, also "I will get back to you".
        let texts = [
            t(
                "We wrote to you about case \(number). If we asked you something, please reply to this email. If you are waiting for us, there is nothing you need to do."
            ),
            t(
                "Case \(number) has been waiting for a few days. If we asked you something and you still need help, please reply to this email. If you are waiting for us, there is nothing you need to do."
            ),
        ]
        return zip(triggers(t), texts).map { trigger, text in
            SavedReply(name: trigger.savedReply, text: t("Hello \(name),") + "\n\n" + text)
        }
    }

    /// Returns a template's saved reply in another language. Nil for a text that somebody has written
    /// or edited.
    package static func translation(of text: String, into t: Language) -> String? {
        let indexes = Language.all.compactMap { language in
            pendingReminders.savedReplies(language).firstIndex { $0.text == text }
        }
        return indexes.first.map { pendingReminders.savedReplies(t)[$0].text }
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
            // Customers write in any language. An urgent case must not fall to high.
            let lists = Language.all.map { t in t("cancel, cancellation", context: "trigger words")
            }
            let words = Set(lists.flatMap { $0.split(separator: ", ") }.map { String($0) }).sorted()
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

extension Trigger {
    /// True for a wait that does not say in which statuses. "Unassigned" says so, unless it emails.
    package var lacksStatus: Bool {
        runsOn == .timeInStatus && statuses.isEmpty
            && (assignees != [Self.unassigned] || !savedReply.isEmpty)
    }
}
