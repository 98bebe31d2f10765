import CaseClient
import Translations
import WebPages

/// The form that blocks a sender, and the list of blocked senders with the newest first.
struct BlockedSendersPage {
    /// The search finds the others.
    private static let rowsMax = 100

    let data: SettingsData
    let senders: [BlockedSender]
    let form: Form
    var notice: HTML = .nothing

    private var t: Language { data.t }

    var html: HTML {
        let field = form.field(
            "sender",
            t("Email address, domain or phone number"),
            hint: t("A domain such as example.net blocks all its addresses and subdomains."),
            isRequired: true,
            attributes: #"autocomplete="off" spellcheck="false" autocapitalize="off""#
        )
        let block = form.html(
            action: data.url(),
            key: data.key,
            submit: t("Block"),
            attributes: "data-plain",
            field.html
        )
        let outcome = [
            ("blocked", t("The sender is blocked.")),
            ("unblocked", t("The sender is no longer blocked.")),
        ]
        .first { data.query.given($0.0) != nil }.map { SettingsPage.success($0.1) }
        return SettingsPage(
            data: data,
            notice: "\(domainWarning ?? outcome)\(notice)",
            content: #"\#(block)<section class="apart blocked">\#(search)\#(list)</section>"#
        ).html
    }

    /// Says how far the block of a domain reaches, which may be a public provider's.
    private var domainWarning: HTML? {
        senders.first { $0.name == data.query["blocked"] }.map {
            let text = t(
                "The whole domain is blocked: new cases from everybody at \($0.name) now go to the Trash. If customers use it too, unblock it and block single addresses."
            )
            return
                #"<div class="outcome needed" role="status">\#(Icon.warning.html())<p>\#(text)</p></div>"#
        }
    }

    private var search: HTML? {
        guard senders.count > Self.rowsMax || data.query.given("find") != nil else { return nil }
        let field = Form(t, data.query).field("find", t("Find a sender"), .line("search"))
        return
            #"<form class="line" action="\#(data.section.path)" data-plain>\#(field)<button>\#(t("Search"))</button></form>"#
    }

    private var list: HTML {
        let sought = Form(t, data.query)["find"].lowercased()
        let found = senders.filter { sought.isEmpty || $0.name.contains(sought) }
            .sorted { $0.blockedAtMs > $1.blockedAtMs }
        let table = Table(
            label: data.section.title(t),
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
            data.staff.first { $0.name == sender.blockedBy }?.title ?? sender.blockedBy
        )
        let origin =
            sender.caseID == nil
            ? t.markup("Blocked by \(who)") : t.markup("Marked as spam by \(who)")
        return [
            "\(SettingsPage.name(sender.name))<small>\(origin) · \(Frame.time(sender.blockedAtMs))</small>",
            """
            <form method="post" action="\(data.url("\(data.section.path)/unblock"))">\
            \(Frame.hidden("key", data.key))\(Frame.hidden("sender", sender.name))\
            <button>\(t("Unblock")) <span class="unseen" translate="no">\(sender.name)</span></button></form>
            """,
        ]
    }
}
