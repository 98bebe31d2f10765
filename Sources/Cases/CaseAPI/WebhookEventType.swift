/// The values of `Webhook.events`. A change that fits several is named for the first.
public enum WebhookEventType: String, CaseIterable, Sendable {
    case created = "case.created"
    /// A trigger notifies this webhook.
    case triggered = "case.triggered"
    case customerReplied = "case.customer_replied"
    case thirdPartyReplied = "case.third_party_replied"
    /// The case was merged into another one, which goes on.
    case merged = "case.merged"
    case resolved = "case.resolved"
    case closed = "case.closed"
    case agentReplied = "case.agent_replied"
    case noteAdded = "case.note_added"
    case rated = "case.rated"
    case slaBreached = "case.sla_breached"
    case statusChanged = "case.status_changed"
    /// The case has another assignee or queue.
    case assigned = "case.assigned"
    /// The title, priority, tags, fields or requester changed, or no other type fits.
    case updated = "case.updated"
    /// The case is in the trash, or the webhook's account may no longer see it.
    case removed = "case.removed"
    case erased = "case.erased"
    case customerMerged = "customer.merged"
    /// A profile was created or changed.
    case customerUpdated = "customer.updated"
    case customerErased = "customer.erased"
}
