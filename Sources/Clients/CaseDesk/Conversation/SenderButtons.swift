import CaseClient
import Translations
import WebPages

/// The menu below a third-party email, with which staff classify its sender.
struct SenderButtons {
    let t: Language
    let record: Case
    /// The case's customer. Nil for an AI agent.
    let profile: Customer?
    let view: DeskView
    let client: CaseClient

    func html(below entry: Entry) -> HTML {
        if entry.kind == .created { return originalSender(of: entry) }
        guard entry.kind == .reply, entry.author.type == .thirdParty, !entry.author.email.isEmpty
        else { return .nothing }
        if let link = record.links.first(where: { $0.entry == entry.number }) {
            let other = Frame.link(to: link.id, link.number.label)
            return "<small>\(t.markup("Split into case \(other)"))</small>"
        }
        let mayMark = record.allows(.markSender)
        func mark(_ kind: SenderKind, _ title: String) -> [HTML] {
            mayMark ? [#"<button name="as" value="\#(kind.label)">\#(title)</button>"#] : []
        }
        let (address, customer) = (entry.author.email, t.customer(of: record))
        let isInProfile = profile?.emails.contains(address.lowercased()) == true
        let split: [HTML] =
            record.allows(.split)
            ? [
                #"<button formaction="/cases/\#(record.id)/split">\#(t("Split into a new case"))</button>"#
            ] : []
        let choices: HTML
        if let sender = record.senders.first(where: {
            $0.email.lowercased() == address.lowercased()
        }) {
            let role =
                switch sender.kind {
                case .customer: t("Another address of \(customer)")
                case .automated: t("Automated sender")
                default: t("Added as Cc")
                }
            let added: HTML? =
                sender.kind == .customer && isInProfile ? Frame.hidden("in-profile", "on") : nil
            choices =
                "<small>\(role)</small>\(added)\(mark(.other, t("Undo")))\(sender.kind == .participant ? split : [])"
        } else {
            // A stranger may have typed an unverified customer's address.
            let mayAdd = profile?.mayHaveProfile == true && !isInProfile && !record.isUnverified
            let own =
                mayAdd
                ? t("Add \(address) to the profile of \(customer)") : t("Treat as \(customer)")
            // The buttons show the sender's address, because display names can be forged.
            let items =
                mark(.customer, own)
                + mark(.participant, t("Add \(address) as Cc")) + split
                + mark(.automated, t("Mark as automated sender"))
            let label =
                isInProfile
                ? t("Another address of \(customer)") : t("This sender is not the customer")
            let adds: HTML? = mayAdd ? Frame.hidden("to-profile", "on") : nil
            choices = "\(adds)\(Menu(label: label, items: items))"
        }
        return """
            <form class="sender row" method="post" action="/cases/\(record.id)/mark-sender?\(entry.number)" data-live>\
            \(ActionForms.frame(record, view, client, hasVersion: false))\(Frame.hidden("address", address))\
            \(Frame.hidden("entry", "\(entry.number)"))\(choices)</form>
            """
    }

    /// Offers to make the sender of an email that a colleague has forwarded the customer. The forward
    /// then becomes internal, with the colleague's remark.
    private func originalSender(of entry: Entry) -> HTML {
        guard let address = entry.detail("forwarded_from"), record.allows(.update),
            entry.author.email == record.requester.email
        else { return .nothing }
        let (name, subject) = (
            entry.detail("forwarded_name") ?? "", entry.detail("forwarded_subject")
        )
        let sender = name.isEmpty ? address : "\(name) (\(address))"
        let title = subject?.isEmpty == false ? Frame.hidden("title", subject ?? "") : .nothing
        return """
            <form class="sender row" method="post" action="/cases/\(record.id)/update?forwarded" data-live>\
            \(ActionForms.frame(record, view, client, hasVersion: false))\(Frame.hidden("address", address))\
            \(Frame.hidden("name", name))\(Frame.hidden("phone", ""))\(title)\
            <button class="primary">\(t("Make \(sender) the customer"))</button>
            <small>\(t("This forward then becomes an internal note."))</small></form>
            """
    }
}

extension Desk {
    /// Makes the customer's profile follow the choice in a sender's menu, once the case has it. A
    /// form that is sent again finishes this step.
    /// - Returns: the page that offers a merge, if the address is in another profile.
    func updateProfile(afterMarking form: FormValues, on caseID: CaseID) async throws -> String? {
        var request = UpdateCustomerRequest.with { $0.customer = "\(caseID)" }
        switch SenderKind(label: form["as"]) {
        case .customer where form.given("to-profile") != nil:
            request.addIdentities = [form["address"]]
        case .other where form.given("in-profile") != nil:
            request.removeIdentities = [form["address"]]
        default: return nil
        }
        do throws(CaseClientError) {
            let options = CaseCallOptions(idempotencyKey: form["key"], token: session.token)
            try await client.customers.update(request, options: options)
        } catch {
            guard error.kind == .otherCustomer else { throw error }
            return ProfileMergePage.path(request.customer, taken: form["address"])
        }
        return nil
    }
}
