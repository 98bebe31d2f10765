import Primitives

extension CopyChoice {
    /// Returns a reply's Cc and Bcc recipients, as entries of `Interaction.info`: the case's Cc list
    /// with the agent's changes. No address appears twice, and Bcc wins over Cc, because an address
    /// that has been shown can't be hidden again.
    /// - Throws: `tooLong` if the Bcc addresses bring the total above `CaseLimits.copiesMax`.
    func recipients(
        besides customer: String,
        inherited: [String] = []
    ) throws(CaseRefusal) -> [NamedValue] {
        var known = Set([customer].compactMap { ContactURI.mail($0) })
        func isNew(_ address: String) -> Bool {
            ContactURI.mail(address).map { known.insert($0).inserted } ?? false
        }
        let hidden = blind.filter(isNew)
        known.formUnion(removed.compactMap { ContactURI.mail($0) })
        let shown = (added + (isExact ? [] : inherited)).filter(isNew).prefix(CaseLimits.copiesMax)
        guard shown.count + hidden.count <= CaseLimits.copiesMax else {
            throw .tooLong(field: "bcc", limit: UInt32(CaseLimits.copiesMax))
        }
        return shown.map { NamedValue(Interaction.copy, $0) }
            + hidden.map { NamedValue(Interaction.blindCopy, $0) }
    }
}

extension CaseCommand {
    /// Refuses Bcc addresses that would get nothing, so that the sender does not rely on them.
    func checkBlindCopies(of events: [CaseEvent]) throws(CaseRefusal) {
        // A scheduled reply has been checked as the reply that it becomes.
        guard !copies.blind.isEmpty, action.name != .sendLater else { return }
        guard actor.role.isPerson || actor.role == .integration,
            events.contains(where: { $0.isPublicText && $0.outgoingMail != nil })
        else { throw .invalid(field: "bcc", reason: "needs an agent's reply by email") }
    }
}
