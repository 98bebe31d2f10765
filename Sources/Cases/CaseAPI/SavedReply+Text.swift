import Primitives

extension SavedReply {
    /// The changes that go with the text. With any, the reply is a macro.
    public var steps: MacroSteps {
        get {
            var steps = MacroSteps()
            (steps.addTags, steps.removeTags) = (addTags, removeTags)
            (steps.priority, steps.queue, steps.status) = (priority, queue, status)
            return steps
        }
        set {
            (addTags, removeTags) = (newValue.addTags, newValue.removeTags)
            (priority, queue, status) = (newValue.priority, newValue.queue, newValue.status)
        }
    }

    /// The first word in braces that ``text(customer:agent:number:)`` does not fill in, such as
    /// `{name}` or `{{ticket.id}}`. Nil if there is none.
    public var unknownPlaceholder: String? {
        text.firstMatch(of: /\{(?!(?:customer|first_name|agent|number)\})\{? ?[\w.\-]{1,40} ?\}\}?/)
            .map { String($0.output) }
    }

    /// Returns the text with `{customer}`, `{first_name}`, `{agent}` and `{number}` filled in.
    /// The text is Markdown, and a name adds no markup to it.
    /// Without a customer's name, the space before its placeholder goes too. Without `number`, its
    /// placeholder stays, and the cluster fills it in when it creates the case.
    public func text(customer: Greeting, agent: String, number: CaseNumber? = nil) -> String {
        let text = self.text.replacing("{number}", with: number?.digits ?? "{number}")
        let signed = text.replacing("{agent}", with: agent.escapedAsMarkdown)
        return signed.replacing(/( ?)\{(customer|first_name)\}/) { match in
            let name = match.2 == "customer" ? customer.name : customer.firstName
            return name.isEmpty ? "" : String(match.1) + name.escapedAsMarkdown
        }
    }

    /// True if the text has a placeholder for the customer's name.
    public var namesCustomer: Bool { text.contains("{customer}") || text.contains("{first_name}") }
}
