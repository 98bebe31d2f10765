import CaseChannels
import CaseClient
import Translations
import WebPages

/// The frame of every page for customers. It has the company's brand, and never names this product.
struct CustomerFrame {
    let t: Language
    /// May be empty.
    var company = ""
    var brand = Brand()
    /// The signed-in customer.
    var reader: User?

    func page(title: String, _ content: HTML, linksToList: Bool = true) -> HTML {
        Frame.page(
            t,
            in: .customer,
            title: title,
            site: name,
            reader: reader,
            head: brand.styleLink,
            body: """
                <body class="mine branded"><header class="top">\(brand.mark(of: name))<span class="push"></span>\
                \(linksToList ? listLink : nil)\(signOut)</header><main>\(content)</main></body>
                """
        )
    }

    var name: String { company.isEmpty ? t("Customer support") : company }

    /// The link in an email opens one case. The list needs a sign-in, which proves the address.
    private var listLink: HTML? {
        reader.map {
            #"<a class="button bare" href="\#($0.onlyCase.isEmpty ? "/my" : "/my/signin")">\#(t("Your cases"))</a>"#
        }
    }

    private var signOut: HTML? {
        guard let reader else { return nil }
        let path = reader.onlyCase.isEmpty ? "/signout" : "/my/\(reader.onlyCase)/signout"
        return """
            <form method="post" action="\(path)"><button class="icon bare" aria-label="\(t("Sign out"))" \
            title="\(t("Sign out"))">\(Icon.out.html())</button></form>
            """
    }
}

extension CustomerFrame {
    init(_ session: Session) { self.init(session.t, reader: session.me) }

    init(_ t: Language, reader: User) {
        self.init(t: t, company: reader.company, brand: reader.brand ?? Brand(), reader: reader)
    }

    init(_ t: Language, _ welcome: WelcomeResponse) {
        self.init(t: t, company: welcome.company, brand: welcome.brand)
    }
}

extension Case {
    /// True if the case waits for the customer to reply, or to say whether it is solved.
    var awaitsCustomer: Bool {
        status == .resolved || waitingOnCustomer
    }

    var hasEnded: Bool { status == .closed || status == .archived }

    /// The status in a customer's words. Queues, assignees and parking are the company's business.
    func customerStatus(_ t: Language) -> String {
        switch status {
        case .new, .escalated, .assigned: t("Received", context: "a case, to its customer")
        case .pending where awaitsCustomer: t("Waiting for your reply")
        case .resolved: t("Resolved", context: "a case, to its customer")
        case _ where isMerged: t("Merged", context: "a case, to its customer")
        case .closed, .archived: t("Closed", context: "a case, to its customer")
        default: t("In progress", context: "a case, to its customer")
        }
    }

    /// The subject. A case whose title is internal has its number instead, which is in English.
    func customerSubject(_ t: Language) -> String {
        title == "Case \(number)" ? t("Case \(number)") : title
    }
}
