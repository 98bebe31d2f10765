/// The values of `Webhook.events`. A change that fits several is named for the first.
public enum WebhookEventType: String, CaseIterable, Sendable {
    case created = "case.created"
    case customerReplied = "case.customer_replied"
    case agentReplied = "case.agent_replied"
    case noteAdded = "case.note_added"
    case rated = "case.rated"
    case resolved = "case.resolved"
    case statusChanged = "case.status_changed"
    /// The case has another owner or queue.
    case assigned = "case.assigned"
    /// Any other change, such as one of a tag, the priority or a custom field.
    case updated = "case.updated"
    /// The case is in the trash, or the webhook's account may no longer see it.
    case removed = "case.removed"
    case erased = "case.erased"
}
