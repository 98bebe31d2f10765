extension SavedReply {
    /// Longer names are messages.
    private static let nameBytesMax = 100

    /// The first word in braces that ``text(customer:agent:)`` does not fill in, such as `{name}` or
    /// `{{ticket.id}}`. Nil if there is none.
    public var unknownPlaceholder: String? {
        text.firstMatch(of: /\{(?!(?:customer|first_name|agent)\})\{? ?[\w.\-]{1,40} ?\}\}?/)
            .map { String($0.output) }
    }

    /// Returns the text with `{customer}`, `{first_name}` and `{agent}` filled in. Without a
    /// customer's name, the space before its placeholder goes too.
    ///
    /// Anybody can write a link as the name beside a stranger's address, and a bulk reply leaves
    /// unread. A name with markup, an address or a domain in it therefore counts as none.
    public func text(customer: String, agent: String) -> String {
        let isName =
            customer.utf8.count <= Self.nameBytesMax
            && !customer.contains(/[\[\]*@\/:]|\.\p{L}{2}/)
        let name = isName ? customer.split(separator: " ").joined(separator: " ") : ""
        // Directories write "Berg, Ann".
        let first = name.split(separator: ",").last?.split(separator: " ").first ?? ""
        return text.replacing("{agent}", with: agent).replacing(/( ?)\{(customer|first_name)\}/) {
            name.isEmpty ? "" : "\($0.1)\($0.2 == "customer" ? name[...] : first)"
        }
    }
}
