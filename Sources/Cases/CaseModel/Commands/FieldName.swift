/// The field names used by `CaseEvent.fieldChanged`. Custom fields have a prefix, so that one
/// called "title" cannot clash with the built-in title.
package enum FieldName {
    package static let title = "title"
    /// The ID of the customer who may read the case and reply.
    package static let requester = "requester"
    /// The requester's name, as they give it.
    package static let requesterName = "requester.name"
    /// The requester's email address for replies.
    package static let requesterEmail = "requester.address"
    /// The requester's phone number.
    package static let requesterPhone = "requester.phone"
    /// The verification of the customer. Events store the address as the value.
    package static let requesterVerified = "requester.verified"
    /// A chat's guest has signed in on the site. Events store the site's ID of the user as the value.
    package static let requesterSignedIn = "requester.signed-in"
    /// The visitor has ended the chat.
    package static let chatEnded = "chat.ended"
    /// The priority. Events store its label as the value.
    package static let priority = "priority"
    /// The case's ID in another system.
    package static let externalID = "external_id"
    /// The flag that marks the customer's final message as unread.
    package static let unread = "unread"
    /// The prefix of custom field names.
    package static let customPrefix = "fields."

    /// A custom field's name in an event.
    package static func custom(_ name: String) -> String { customPrefix + name }
}
