/// How `CaseEvent.fieldChanged` names the fields. A custom field carries a prefix, so that one called
/// "title" is not mistaken for the title.
package enum FieldName {
    package static let title = "title"
    /// The requester's principal: it may read the case and answer.
    package static let requester = "requester"
    /// The requester's name, as they give it.
    package static let requesterName = "requester.name"
    /// Where to answer by mail.
    package static let requesterAddress = "requester.address"
    /// Where to call.
    package static let requesterPhone = "requester.phone"
    /// The priority, by its label.
    package static let priority = "priority"
    /// The customer's last words, until somebody has read them.
    package static let unread = "unread"
    /// Before a custom field's own name.
    package static let customPrefix = "fields."

    /// A custom field's name in an event.
    package static func custom(_ name: String) -> String { customPrefix + name }
}
