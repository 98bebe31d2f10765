import CaseClient
import CaseDirectory
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let blocked = SettingsSection(
        "blocked-senders",
        in: .channels,
        title: Phrase("Blocked senders"),
        summary: Phrase(
            "Their new cases go to the Trash. A reply to one of your emails always arrives."
        ),
        isForSupervisors: true,
        BlockedSenderPages.self
    )
}

/// The form that blocks a sender, and the list of blocked senders with the newest first.
struct BlockedSenderPages: SectionPages {
    /// The search finds the others.
    private static let rowsMax = 100

    let request: SettingsRequest
    let staff: [User]
    let senders: [BlockedSender]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            staff: calls.staff(),
            senders: calls.directory.blockedSenders(options: calls.options)
        )
    }

    func html(_ form: Form, notice: HTML = .nothing) -> HTML {
        let field = form.field(
            "sender",
            t("Email address, domain or phone number"),
            hint: t("A domain such as example.net blocks all its addresses and subdomains."),
            isRequired: true,
            attributes: #"autocomplete="off" spellcheck="false" autocapitalize="off""#
        )
        let block = form.html(
            action: url(),
            key: key,
            submit: t("Block"),
            attributes: "data-plain",
            field.html
        )
        let outcome = [
            ("blocked", t("The sender is blocked.")),
            ("unblocked", t("The sender is no longer blocked.")),
        ]
        .first { query.given($0.0) != nil }.map { SettingsPage.success($0.1) }
        return SettingsPage(
            request: request,
            notice: "\(domainWarning ?? outcome)\(notice)",
            content: #"\#(block)<section class="apart blocked">\#(search)\#(list)</section>"#
        ).html
    }

    /// Says how far the block of a domain reaches, which may be a public provider's.
    private var domainWarning: HTML? {
        senders.first { $0.name == query["blocked"] }.map {
            let text = t(
                "The whole domain is blocked: new cases from everybody at \($0.name) now go to the Trash. If customers use it too, unblock it and block single addresses."
            )
            return
                #"<div class="outcome needed" role="status">\#(Icon.warning.html())<p>\#(text)</p></div>"#
        }
    }

    private var search: HTML? {
        guard senders.count > Self.rowsMax || query.given("find") != nil else { return nil }
        let field = Form(t, query).field("find", t("Find a sender"), .line("search"))
        return
            #"<form class="line" action="\#(section.path)" data-plain>\#(field)<button>\#(t("Search"))</button></form>"#
    }

    private var list: HTML {
        let sought = Form(t, query)["find"].lowercased()
        let found = senders.filter { sought.isEmpty || $0.name.contains(sought) }
            .sorted { $0.blockedAtMs > $1.blockedAtMs }
        let table = Table(
            label: section.title(t),
            columns: [
                .init(title: t("Sender")),
                .init(title: t("Actions"), isNumber: true, isTitleHidden: true),
            ],
            rows: found.prefix(Self.rowsMax).map(row),
            empty: senders.isEmpty
                ? t("No sender is blocked. “Spam” on a case blocks its sender.")
                : t("No blocked sender matches.")
        )
        guard found.count > Self.rowsMax else { return table.html }
        let cut = t("These are the newest \(Self.rowsMax) of \(found.count).")
        return #"\#(table)<p class="soft">\#(cut)</p>"#
    }

    private func row(_ sender: BlockedSender) -> [HTML] {
        let who = SettingsPage.name(
            staff.first { $0.name == sender.blockedBy }?.title ?? sender.blockedBy
        )
        let origin =
            sender.caseID == nil
            ? t.markup("Blocked by \(who)") : t.markup("Marked as spam by \(who)")
        return [
            "\(SettingsPage.name(sender.name))<small>\(origin) · \(Frame.time(sender.blockedAtMs))</small>",
            """
            <form method="post" action="\(url("\(section.path)/unblock"))">\
            \(Frame.hidden("key", key))\(Frame.hidden("sender", sender.name))\
            <button>\(t("Unblock")) <span class="unseen" translate="no">\(sender.name)</span></button></form>
            """,
        ]
    }
}

extension BlockedSenderPages {
    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await load(calls).html(Form(calls.t))) }
        routes.post { calls, typed in
            var form = Form(calls.t, typed)
            let (sender, options) = (form["sender"], calls.options(key: typed["key"]))
            let error = try await DeskRoutes.failure {
                try await calls.directory.put(BlockedSender(name: sender), options: options)
            }
            guard let error else {
                // Only a domain goes into the URL: an address or a number is personal data.
                let name = BlockedSender.name(for: sender) ?? ""
                let blocked = BlockedSender.isDomain(name) ? name : "yes"
                return .redirect(to: calls.url(nil, ["blocked": blocked]))
            }
            let page = try await load(calls)
            form.reject("sender", page.obstacle(toBlocking: error))
            return Response(page.html(form), after: error)
        }
        routes.post("/unblock") { calls, form in
            let options = calls.options(key: form["key"])
            let error = try await DeskRoutes.failure {
                try await calls.directory.removeBlockedSender(form["sender"], options: options)
            }
            guard let error, error.kind != .notFound else {
                return .redirect(to: calls.url(nil, ["unblocked": "yes"]))
            }
            let notice = SettingsPage.failure(calls.t.refusal(error))
            return Response(try await load(calls).html(Form(calls.t), notice: notice), after: error)
        }
    }

    private func obstacle(toBlocking error: CaseClientError) -> String {
        switch error.kind {
        case .invalid:
            t("Enter an email address, a domain or a phone number that is not your own.")
        case .tooMany: t("The list is full. Unblock a sender first.")
        default: t.refusal(error, namesField: false)
        }
    }

    static var audit: [AuditDescriptions] {
        [
            AuditDescriptions(
                subject: "blocked-sender",
                sentence: { sentence($0) },
                showsValues: { _ in false }
            )
        ]
    }

    private static func sentence(_ said: AuditSentence) -> HTML {
        let (t, who, what) = (said.t, said.who, said.what)
        // An address or a number is customer data, which the log leaves out.
        guard !said.change.name.isEmpty else {
            return said.change.removed
                ? t.markup("\(who) unblocked a sender.") : t.markup("\(who) blocked a sender.")
        }
        return said.change.removed
            ? t.markup("\(who) unblocked the domain \(what).")
            : t.markup("\(who) blocked the domain \(what).")
    }
}
