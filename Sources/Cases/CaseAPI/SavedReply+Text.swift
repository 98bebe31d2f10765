extension SavedReply {
    /// Returns the text with `{customer}`, `{first_name}` and `{agent}` filled in. Without a
    /// customer's name, the space before its placeholder goes too.
    public func text(customer: String, agent: String) -> String {
        let name = customer.split(separator: " ").joined(separator: " ")
        // Directories write "Berg, Ann".
        let first = name.split(separator: ",").last?.split(separator: " ").first ?? ""
        return text.replacing("{agent}", with: agent).replacing(/( ?)\{(customer|first_name)\}/) {
            name.isEmpty ? "" : "\($0.1)\($0.2 == "customer" ? name[...] : first)"
        }
    }
}
