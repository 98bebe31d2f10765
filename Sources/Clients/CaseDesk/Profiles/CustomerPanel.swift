import CaseClient
import CaseLabels
import Translations
import WebPages

/// The customer's parts of the column beside a conversation: their profile and their other cases.
struct CustomerPanel {
    /// The number of notes in the column. The customer's page has all.
    private static let notesShown = 3

    let session: Session
    let opened: Desk.Opened
    let view: DeskView

    private var t: Language { session.t }
    private var record: Case { opened.record }
    private var customer: Customer { opened.customer ?? Customer() }
    private var hasPage: Bool { opened.customer?.mayHaveProfile == true }

    private var name: String {
        // A verified customer who gave no name this time has that of their earlier cases.
        let isKnown = customer.version > 0 || record.requester.name.isEmpty && !record.isUnverified
        return isKnown && !customer.name.isEmpty ? customer.name : t.customer(of: record)
    }

    var html: HTML {
        let command = t("Open the customer's profile")
        let title: HTML =
            hasPage
            ? #"<a href="\#(ProfilePage.path(customer.id))" data-command="\#(command)" title="\#(command)"><b>\#(name)</b></a>"#
            : "<b>\(name)</b>"
        let given = record.requester.name
        let remarks = [
            customer.company,
            customer.language.isEmpty ? "" : t.name(ofLanguage: customer.language),
            given.isEmpty || given == name ? "" : t("On this case: \(given)"),
        ].filter { !$0.isEmpty }
        let below: HTML? =
            remarks.isEmpty ? nil : "<small>\(remarks.joined(separator: " · "))</small>"
        return """
            <div class="who">\(Frame.face(name, isOurs: false, isLarge: true))<div>\(title)\(below)</div></div>
            <ul class="ways">\(addresses)\(phones)\(crm)</ul>\(trust)\(notes)
            """
    }

    /// The case's own address or number comes first, because replies go there.
    private func ways(_ own: String, _ known: [String]) -> [String] {
        (own.isEmpty ? [] : [own]) + known.filter { $0.lowercased() != own.lowercased() }
    }

    private var addresses: [HTML] {
        ways(record.requester.email, customer.emails).filter { $0 != name }.map {
            #"<li>\#(Icon.mail.html())<span class="cut" title="\#($0)">\#($0)</span></li>"#
        }
    }

    /// The customer's numbers, as links that a softphone dials. A SIP name is only shown.
    private var phones: [HTML] {
        ways(record.requester.phone, customer.phones).enumerated().map { index, number in
            let isNumber = number.utf8.allSatisfy { "+0123456789".utf8.contains($0) }
            let call = t("Call the customer")
            let command: HTML? = index == 0 ? #" data-command="\#(call)""# : nil
            let shown: HTML =
                isNumber
                ? #"<a class="link cut" href="tel:\#(number)"\#(command) title="\#(call)">\#(number)</a>"#
                : #"<span class="cut" title="\#(number)">\#(number)</span>"#
            return "<li>\(Icon.call.html())\(shown)</li>"
        }
    }

    private var crm: HTML? {
        customer.crmLink(look: "link", t).map { "<li>\(Icon.link.html())\($0)</li>" }
    }

    /// Says how far the customer's name and address can be trusted.
    private var trust: HTML? {
        if let signedAs = record.visitor?.signedAs, !signedAs.isEmpty {
            return
                #"<small class="fine">\#(Icon.check.html()) \#(t("Signed in on your site as \(signedAs)"))</small>"#
        }
        guard record.isUnverified else { return nil }
        let advice = t("This may be somebody else. Tell them nothing from other cases.")
        return #"<small class="soon">\#(Frame.unverified(t)) \#(advice)</small>"#
    }

    private var notes: HTML {
        let shown = customer.notes.suffix(Self.notesShown).reversed().map { $0.html() }
        let count = customer.notes.count - shown.count
        let more: HTML? =
            count == 0
            ? nil
            : #"<a class="link soft" href="\#(ProfilePage.path(customer.id))">\#(t("\(count) earlier note", "\(count) earlier notes", count: count))</a>"#
        return "\(shown)\(more)"
    }

    /// The customer's other cases, over all their identities.
    var others: HTML? {
        let elsewhere = t.casesOfOtherTeams(opened.otherTeamsCaseCount)
        guard !opened.others.isEmpty || elsewhere != nil else { return nil }
        let rows = opened.others.map { other -> HTML in
            let words: HTML =
                other.closedAtMs > 0 ? other.moment(t, session.now) : "\(t.word(for: other.status))"
            let state: HTML = "<small>\(words)</small>"
            return """
                <li><a href="\(view.path)/\(other.id)">\(other.channelIcon(t))<b class="cut">\(other.title)</b>\(state)\
                \(other.unverifiedMark(t))</a></li>
                """
        }
        let all =
            hasPage
            ? ProfilePage.path(customer.id)
            : DeskView.customer(record.requester.identity.rawValue).path
        let command = t("All cases of this customer")
        let count = opened.customersCaseCount
        return """
            <section class="others"><header class="row"><h2>\(t("Other cases"))</h2><a class="link push" href="\(all)" \
            data-command="\(command)" title="\(command)">\(count == 0 ? t("Show all") : t("Show all \(count)"))</a></header><ul>\(rows)</ul>\(elsewhere)</section>
            """
    }
}

extension Customer {
    func crmLink(look: String, _ t: Language) -> HTML? {
        guard !crmLink.isEmpty else { return nil }
        return
            #"<a class="\#(look)" href="\#(crmLink)" target="_blank" rel="noreferrer" data-command>\#(t("Open in CRM"))</a>"#
    }
}

extension Case {
    func channelIcon(_ t: Language) -> HTML { Icon.of(channel).html(t.word(for: channel)) }
}
