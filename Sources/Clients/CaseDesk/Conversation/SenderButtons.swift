import CaseClient
import Translations

/// The buttons below a third-party mail, with which staff classify its sender.
struct SenderButtons {
    let t: Language
    let record: Case
    let view: DeskView
    let client: CaseClient

    func html(below entry: CaseEntry) -> HTML {
        if entry.kind == .created { return originalSender(of: entry) }
        guard entry.field == "third-party", entry.from.contains("@") else { return .nothing }
        let name = entry.interaction.first { $0.name == "from-name" }?.value ?? entry.from
        let own = t("A matter of {name}’s own").replacing("{name}", with: name)
        if let link = record.links.first(where: { $0.entry == entry.number }) {
            return
                #"<small>\#(own): <a class="link" href="\#(link.caseID)">\#(link.caseID)</a></small>"#
        }
        // The button that adds the sender to Cc shows their mail address, because display names can
        // be forged.
        func words(for kind: SenderKind) -> String {
            t.words(for: kind, sender: entry.from, customer: t.customer(of: record))
        }
        func mark(_ kind: SenderKind, _ title: String) -> HTML {
            guard record.actions.contains("mark-sender") else { return .nothing }
            return #"<button name="as" value="\#(kind.label)">\#(title)</button>"#
        }
        let choices: HTML
        if let sender = record.senders.first(where: {
            $0.address.lowercased() == entry.from.lowercased()
        }) {
            choices = "<small>\(words(for: sender.kind))</small>\(mark(.other, t("Undo")))"
        } else {
            let marks = [SenderKind.customer, .participant, .machine].map {
                mark($0, words(for: $0))
            }
            let split: HTML =
                record.actions.contains("split")
                ? #"<button formaction="/cases/\#(record.id)/split">\#(own)</button>"# : .nothing
            choices = "\(marks)\(split)"
        }
        return """
            <form class="sender row" method="post" action="/cases/\(record.id)/mark-sender?\(entry.number)" data-live>\
            \(ActionForms.frame(record, view, client, hasVersion: false))\(Frame.hidden("address", entry.from))\
            \(Frame.hidden("entry", "\(entry.number)"))\(choices)</form>
            """
    }

    /// Offers to make the sender of a mail that a colleague has forwarded the customer. The forward
    /// then becomes internal, with the colleague's remark.
    private func originalSender(of entry: CaseEntry) -> HTML {
        guard let address = entry.fact("forwarded-from"), record.actions.contains("update"),
            entry.fact("from") == record.requester.address
        else { return .nothing }
        let (name, subject) = (entry.fact("forwarded-name") ?? "", entry.fact("forwarded-subject"))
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

extension CaseEntry {
    /// Returns a detail of the entry's mail, chat or call.
    func fact(_ name: String) -> String? { interaction.first { $0.name == name }?.value }
}
