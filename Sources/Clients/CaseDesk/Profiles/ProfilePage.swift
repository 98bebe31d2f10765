import CaseClient
import CaseLabels
import Translations
import WebPages

/// A customer's page: their profile, and their cases over all channels.
struct ProfilePage {
    /// The number of cases on one page.
    static let casesShown: UInt32 = 50
    /// The most other customers of the same company that are shown.
    static let colleaguesMax: UInt32 = 10

    let session: Session
    let forms: ProfileForms
    let found: CustomerResponse
    /// The staff, for the names of the cases' assignees.
    let staff: [User]
    /// The other customers of the same company.
    let colleagues: [Customer]
    /// The step that led to this page. See `ProfileStep`.
    var done = ""

    /// The URL of a customer's page. `customer` is their ID, an identity, or one of their cases' IDs.
    static func path(_ customer: String) -> String { "/customers/\(DeskView.encoded(customer))" }

    /// Wraps the content of any page about a customer.
    static func frame(_ session: Session, title: String, _ content: HTML) -> HTML {
        Frame.page(
            session.t,
            in: .profiles,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .customers)
                .body(title, #"<main class="page person">\#(content)</main>"#)
        )
    }

    private var t: Language { session.t }
    private var customer: Customer { forms.customer }
    private var name: String { t.name(of: customer) }
    private var path: String { Self.path(customer.id) }

    var html: HTML {
        let title: HTML = #"<span class="cut">\#(name)</span>"#
        let company: HTML? =
            customer.company.isEmpty ? nil : #"<p class="soft">\#(customer.company)</p>"#
        // Anybody may have typed a name that comes from an unverified case.
        let isTyped = customer.profileName.isEmpty && found.cases.allSatisfy(\.isUnverified)
        let doubt: HTML? = isTyped ? found.cases.first?.unverifiedMark(t) : nil
        return Self.frame(
            session,
            title: name,
            """
            <header>\(Frame.face(name, isOurs: false, isLarge: true))<div><h1>\(title)</h1>\(company)\(doubt)</div>\(buttons)</header>\
            \(notice)\(forms.result(of: done)?.html)<div class="split"><section>\(cases)</section>\
            <div class="beside">\(details)\(identities)\(notes)\(merges)\(others)\(history)</div></div>
            """
        )
    }

    private var notice: HTML {
        guard let rejection = forms.rejection, !rejection.hasFieldError(t) else {
            return #"<div id="notice" role="alert" hidden></div>"#
        }
        return #"<div id="notice" role="alert">\#(t.refusal(rejection.error))</div>"#
    }

    private var buttons: HTML? {
        let crm = customer.crmLink(look: "button", t)
        guard forms.mayEdit else { return crm.map { #"<div class="row push">\#($0)</div>"# } }
        let write = customer.emails.first.map { address -> HTML in
            let query =
                "address=\(DeskView.encoded(address))&name=\(DeskView.encoded(customer.name))"
            return
                #"<a class="button" href="/new/email?\#(query)" data-command>\#(Icon.mail.html())\#(t("New email"))</a>"#
        }
        let call = customer.phones.first.map { number -> HTML in
            #"<a class="button" href="tel:\#(number)" data-command>\#(Icon.call.html())\#(t("Call", context: "verb"))</a>"#
        }
        var items: [HTML] = [
            #"<a class="button" href="\#(path)/merge" data-command>\#(t("Merge with another customer"))</a>"#
        ]
        if session.me.role == .supervisor {
            items += [
                #"<form method="post" action="\#(path)/export"><button data-command>\#(t("Export all data"))</button></form>"#,
                #"<a class="button" href="\#(path)/erase" data-command>\#(t("Erase this customer"))</a>"#,
            ]
        }
        let more = Menu(label: t("More"), icon: .more, key: ".", items: items)
        return #"<div class="row push">\#(crm)\#(write)\#(call)\#(more)</div>"#
    }

    // MARK: Cases

    private var cases: HTML {
        let count = Int(found.caseCount)
        let table = Table(
            label: t("Cases over all channels"),
            columns: [
                .init(title: t("Subject")), .init(title: t("Status")), .init(title: t("Assignee")),
                .init(title: t("Updated"), isNumber: true), .init(title: t("Case"), isNumber: true),
            ],
            rows: found.cases.map(row),
            empty: t("This customer has no cases that you can see.")
        )
        let next: HTML? =
            found.nextPageToken.isEmpty
            ? nil
            : #"<p><a class="button" href="\#(path)?from=\#(DeskView.encoded(found.nextPageToken))">\#(t("Next page"))</a></p>"#
        return """
            <header class="row"><h2>\(t("Cases over all channels"))</h2>\
            <small class="push">\(t("\(count) case", "\(count) cases", count: count))</small></header>\(table)\(next)\(t.casesOfOtherTeams(found.otherTeamsCaseCount))
            """
    }

    private func row(_ record: Case) -> [HTML] {
        let isLive = record.status.isLive
        let title: HTML = isLive ? "<b>\(record.title)</b>" : "\(record.title)"
        let status =
            record.isMerged ? t("Merged", context: "status") : t.word(for: record.status)
        let rating = record.satisfactionRating.map { " · \($0.rating) / 5" } ?? ""
        return [
            #"<a class="row" href="\#(DeskView.mine.path)/\#(record.id)">\#(record.channelIcon(t))<span class="cut">\#(title)</span>\#(record.unverifiedMark(t))</a>"#,
            #"<span class="\#(isLive ? "" : "soft")">\#(status)\#(rating)</span>"#,
            "\(staff.first { $0.name == record.assignee }?.title ?? record.assignee)",
            "<small>\(Frame.time(record.shownAt, .short))</small>",
            "<small>\(record.number)</small>",
        ]
    }

    // MARK: The profile

    private func section(_ title: String, _ content: HTML) -> HTML {
        "<section><h2>\(title)</h2>\(content)</section>"
    }

    private var identities: HTML {
        let items = customer.identities.enumerated().map { forms.identity($1, at: $0) }
        return section(
            t("Contact details"),
            #"<ul class="ways">\#(items)</ul>\#(forms.addIdentity)"#
        )
    }

    private var notes: HTML? {
        guard forms.mayEdit || !customer.notes.isEmpty else { return nil }
        return section(
            t("Customer notes"),
            "\(customer.notes.reversed().map(forms.note))\(forms.addNote)"
        )
    }

    private var details: HTML? {
        let language: HTML? =
            customer.language.isEmpty
            ? nil : "<p>\(t("Language: \(t.name(ofLanguage: customer.language))"))</p>"
        let external: HTML? =
            customer.externalID.isEmpty
            ? nil
            : #"<p>\#(t("External ID")): <span translate="no">\#(customer.externalID)</span></p>"#
        guard forms.mayEdit || language != nil || external != nil else { return nil }
        let edit = forms.details("\(t("Edit profile"))")
        return section(t("Customer profile"), "\(language)\(external)\(edit)")
    }

    private var merges: HTML? {
        guard forms.mayEdit, !customer.merges.isEmpty else { return nil }
        let items = customer.merges.reversed().map { merge -> HTML in
            let undo = forms.undoButton(merge)
            let identities = merge.identities.map { t.words(forIdentity: $0).text }
            let words = ([merge.name] + identities).filter { !$0.isEmpty }.joined(separator: " · ")
            let author = merge.author.name.isEmpty ? merge.author.id : merge.author.name
            return """
                <form class="row" method="post" action="\(undo.action)" data-live>\(undo.fields)<p>\(words)<br>\
                <small>\(author) · \(Frame.time(merge.createdAtMs, .short))</small></p><button class="push">\(undo.label)</button></form>
                """
        }
        return section(t("Merged profiles"), "\(items)")
    }

    /// The profile's changes, latest first.
    private var history: HTML? {
        guard !customer.history.isEmpty else { return nil }
        let items = customer.history.reversed().map { line -> HTML in
            let author = line.author.name.isEmpty ? line.author.id : line.author.name
            return
                "<li>\(t.words(for: line))<br><small>\(author) · \(Frame.time(line.createdAtMs))</small></li>"
        }
        return section(t("Profile history"), #"<ol id="profile-history">\#(items)</ol>"#)
    }

    private var others: HTML? {
        guard !colleagues.isEmpty else { return nil }
        let items = colleagues.map { other -> HTML in
            let name = t.name(of: other)
            return """
                <li><a class="row" href="\(Self.path(other.id))">\(Frame.face(name, isOurs: false))<span class="cut">\(name)</span></a></li>
                """
        }
        return section(t("Others at \(customer.company)"), #"<ul class="ways">\#(items)</ul>"#)
    }
}
