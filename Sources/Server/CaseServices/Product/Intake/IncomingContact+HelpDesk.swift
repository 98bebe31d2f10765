import CaseDirectory
import CaseModel
import Mail

extension IncomingContact {
    /// Adds the facts that depend on the help desk's own addresses.
    mutating func relate(to state: SystemState) {
        guard let from = origin?.from else { return }
        func isOurs(_ address: String) -> Bool {
            state.isOwn(address: address) || state.settings.emailForms.contains(address)
        }
        let addressees = origin?.addressees ?? []
        let isInCc =
            copies.contains(where: isOurs) && !addressees.contains { isOurs($0.address.value) }
        let centre = MailSetup(domains: state.mailDomains)
        let isToUsAlone =
            !copies.isEmpty && copies.allSatisfy { isOurs($0) || centre.isOwnDomain(of: $0) }
        origin?.isOutsiderToUsAlone = isToUsAlone && !centre.isOwnDomain(of: from)
        // After a blind copy the other recipients do not know of us, so replies must not reach them.
        if copies.contains(where: isOurs) { copies.removeAll(where: isOurs) } else { copies = [] }
        origin?.isOwnAddress = state.isOwn(address: from)
        guard !isForged, centre.isOwnDomain(of: from) else { return }
        origin?.forwarded = ForwardedSender(subject: title, text: fullText, centre: centre)
        guard isInCc, isOwnWord, automatic == .none else { return }
        // `copies` has no mailing lists.
        let people = Set(copies)
        origin?.outsider = addressees.first { person in
            let address = person.address.value
            return people.contains(address) && !centre.isOwnDomain(of: address)
                && state.staff(withEmail: address) == nil
        }
    }
}
