extension SavedReply {
    /// The first word in braces that ``text(customer:agent:)`` does not fill in, such as `{name}` or
    /// `{{ticket.id}}`. Nil if there is none.
    public var unknownPlaceholder: String? {
        text.firstMatch(of: /\{(?!(?:customer|first_name|agent)\})\{? ?[\w.\-]{1,40} ?\}\}?/)
            .map { String($0.output) }
    }

    /// Returns the text with `{customer}`, `{first_name}` and `{agent}` filled in. Without a
    /// customer's name, the space before its placeholder goes too.
    public func text(customer: Greeting, agent: String) -> String {
        text.replacing("{agent}", with: agent).replacing(/( ?)\{(customer|first_name)\}/) { match in
            let name = match.2 == "customer" ? customer.name : customer.firstName
            return name.isEmpty ? "" : String(match.1) + name
        }
    }

    /// True if the text has a placeholder for the customer's name.
    public var namesCustomer: Bool { text.contains("{customer}") || text.contains("{first_name}") }
}
