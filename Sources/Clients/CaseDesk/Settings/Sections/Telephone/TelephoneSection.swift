import CaseChannels
import CaseClient
import Foundation
import Hummingbird
import Translations
import WebPages

extension SettingsSection {
    static let telephone = SettingsSection(
        "telephone",
        in: .channels,
        title: Phrase("Telephone"),
        summary: Phrase("Your phone system reports its calls, and each call gets a case."),
        TelephonePages.self
    )
}

/// Shows the URL to which a phone system posts its events, and the latest of them.
struct TelephonePages: SectionPages {
    /// The channel that owns the tokens which this page creates.
    static let channel = "phone-system"

    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let staff: [User]
    let tokens: [Token]
    let lines: [CallLog.Line]
    let wrongTokenAt: Date?
    /// A token that was just created. The cluster does not keep it.
    var secret: String?
    var notice: HTML = .nothing

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            queues: calls.queues(),
            staff: calls.staff(),
            tokens: calls.tokens(),
            lines: calls.desk.callLog.lines,
            wrongTokenAt: calls.desk.callLog.wrongTokenAt
        )
    }

    /// The audit log has the section's changes as those of a channel and its tokens.
    static var audit: [AuditDescriptions] { [] }

    static func add(_ routes: SectionRoutes) {
        routes.get { calls, _ in Response(try await load(calls).html) }
        // The response is a page and not a redirect, because it shows a secret.
        routes.post { calls, _ in
            var secret: String?
            let error = try await DeskRoutes.failure { secret = try await newToken(calls) }
            var page = try await load(calls)
            page.secret = secret
            page.notice = error.map { SettingsPage.failure(calls.t.refusal($0)) } ?? .nothing
            return Response(page.html, after: error)
        }
    }

    /// Issues a token to the phone system's channel, which is added first if there is none.
    private static func newToken(_ calls: SettingsCalls) async throws -> String {
        let staff = try await calls.staff()
        var holder = staff.first { $0.role == .intake && $0.name.hasPrefix(channel) }
        if holder == nil {
            // The identifier follows from the English name, so that it is found in any language.
            let new = User.with { ($0.displayName, $0.role) = ("Phone system", .intake) }
            holder = try await calls.add(new, among: staff)
        }
        let name = try DeskRoutes.found(holder).name
        return try await calls.directory.issueToken(for: name, options: calls.options).secret
    }

    var html: HTML {
        SettingsPage(request: request, notice: notice, content: "\(webhook)\(checks)\(events)").html
    }

    private func webhookURL(_ token: String) -> String {
        let address = settings["public-url"] ?? ""
        let base = address.isEmpty ? request.origin : address
        return "\(base.hasSuffix("/") ? String(base.dropLast()) : base)/calls/\(token)"
    }

    private var webhook: HTML {
        let holders = staff.filter { $0.role == .intake }
        let holder = holders.first { holder in
            holder.name.hasPrefix(Self.channel)
                && tokens.contains { $0.user == holder.name }
        }
        let manage = holder.map {
            #"<a class="button" href="\#(url(of: .integrations, named: $0.name))">\#(t("Revoke a URL"))</a>"#
                as HTML
        }
        let create = SettingsPage.button(
            holder == nil ? t("Create webhook URL") : t("Create another URL"),
            action: url(),
            look: holder == nil ? "primary" : ""
        )
        let shown: HTML =
            secret.map { secret in
                let label = t("Copy this URL now. It is shown only once.")
                return SettingsPage.secret(webhookURL(secret), label, copy: t("Copy URL"), t)
            } ?? #"<p><code translate="no">\#(webhookURL("TOKEN"))</code></p>"#
        let sipgate: HTML = #"<code translate="no">?sipgate</code>"#
        return """
            <section><h2>\(t("Webhook URL"))</h2>\(shown)\
            <p class="soft">\(t.markup("Enter it in your phone system as the webhook for call events. If the system offers integrations, choose Zammad's, which has the same format. For sipgate, add \(sipgate) at the end. The guide's page “Telephone” has recipes for Asterisk and Kamailio."))</p>\
            <div class="buttons">\(create)\(manage)</div></section>
            """
    }

    /// The settings on other pages that decide whether a call finds its customer, queue and agent.
    private var checks: HTML {
        let agents = staff.filter { $0.role == .agent || $0.role == .supervisor }
        let (known, all) = (agents.count { !$0.phones.isEmpty }, agents.count)
        let code = settings["country-code"] ?? ""
        let hasNumbers = queues.contains { $0.addresses.contains { $0.hasPrefix("tel:") } }
        let rows: [(section: SettingsSection, state: String)] = [
            (
                .general,
                code.isEmpty
                    ? t("Set the country code, so that national numbers are recognised.")
                    : t("National numbers get the country code +\(code).")
            ),
            (
                .people,
                t(
                    "Agents with a phone number or extension: \(known) of \(all). The agent who answers gets the case."
                )
            ),
            (
                .queues,
                hasNumbers
                    ? t("A call goes to the queue that has the dialled number among its addresses.")
                    : t(
                        "All calls go to the default queue. To route a number, add it to a queue's addresses."
                    )
            ),
        ]
        let items = rows.map {
            #"<p>\#($0.state) <a class="link" href="\#($0.section.path)">\#($0.section.title(t))</a></p>"#
                as HTML
        }
        return "<section><h2>\(t("Routing"))</h2>\(items)</section>"
    }

    private var events: HTML {
        let table = Table(
            label: t("Latest events"),
            columns: [t("Time"), t("Event"), t("From"), t("To"), t("Answered at"), t("Result")]
                .map { .init(title: $0) },
            rows: lines.map { line in
                let event = line.event
                return [Self.time(line.at)]
                    + [event.name, event.from, event.to, event.answerer].map(SettingsPage.name)
                    + [result(line.outcome)]
            },
            empty: t("No events have arrived yet. Make a test call, and refresh this page.")
        )
        let wrong = wrongTokenAt.map {
            #"<p class="soon">\#(t.markup("A request with a wrong token was refused: \(Self.time($0))"))</p>"#
                as HTML
        }
        return """
            <section id="events"><h2>\(t("Latest events"))</h2>\
            <p class="soft">\(t("The last \(CallLog.linesMax) events that this node has received since it started."))</p>\
            \(wrong)\(table)<div class="buttons"><a class="button" href="\(url())">\(t("Refresh"))</a></div></section>
            """
    }

    private func result(_ outcome: CallLog.Outcome) -> HTML {
        switch outcome {
        case .waiting: return #"<span class="soon">\#(t("Waiting for the cluster"))</span>"#
        case .ignored: return "\(t("No case needed"))"
        case .filed(let id, let number):
            let name = SettingsPage.name(number.description)
            return session.ownsCases
                ? #"<a class="link" href="/desk/mine/\#(id)">\#(name)</a>"# : name
        case .refused(let reason):
            return """
                <span class="late">\(t("Refused"))</span><br><small lang="en" translate="no">\(reason)</small>
                """
        }
    }

    private static func time(_ date: Date) -> HTML {
        Frame.time(Int64(date.timeIntervalSince1970 * 1_000), .short)
    }
}
