import CaseClient
import CaseLabels
import Translations
import WebPages

/// A webhook's failing and set-aside events, its form, its signing secret and its latest deliveries.
struct WebhookPage {
    /// While a receiver is down, every shard has a failing event. They must not hide the form.
    private static let failingMax = 3

    let data: WebhookPages
    let webhook: Webhook

    private var t: Language { data.t }

    var page: EditPage<Webhook> {
        let remove = SettingsPage.confirmed(
            t("Remove webhook"),
            t("Events that wait are never sent. This can't be undone."),
            data.removeButton(t("Remove \(webhook.name)"), for: webhook)
        )
        var page = data.entryPage(
            webhook,
            title: webhook.name,
            remove: nil,
            before: "\(state)\(failing)\(setAside)",
            after: #"\#(secret)\#(latest)<section class="apart">\#(remove)</section>"#
        )
        page.saved = data.url(nil, ["name": webhook.name, "saved": "yes"])
        page.actions = button(t("Send a test"), "test")
        return page
    }

    private func button(
        _ label: String,
        _ step: String,
        _ fields: KeyValuePairs<String, String> = [:],
        look: String = ""
    ) -> HTML {
        SettingsPage.button(
            label,
            action: data.url("\(data.section.path)/\(step)", ["name": webhook.name]),
            fields,
            look: look
        )
    }

    private var secret: HTML {
        let replace = SettingsPage.confirmed(
            t("New secret"),
            t(
                "For one more day, events are signed with the old secret too. Give the receiver the new one before then, and at once if the old one has leaked."
            ),
            button(
                t("Replace secret"),
                "secret",
                ["replaces": "\(webhook.secretRenewedAtMs)"],
                look: "danger"
            )
        )
        return """
            <section class="apart"><h2>\(t("Signing secret"))</h2>\
            <p class="soft">\(t("With it, the receiver can verify that an event comes from you."))</p>\
            \(button(t("Show secret"), "secret"))\(replace)</section>
            """
    }

    private var state: HTML {
        let count = Int(clamping: data.deliveries.waiting)
        let lines = [
            webhook.paused ? t("This webhook is paused, and sends no events.") : nil,
            count > 0
                ? t("\(count) change is waiting.", "\(count) changes are waiting.", count: count)
                : nil,
            data.settings["public-url"] == ""
                ? t(
                    "A link to a case may not work for the receiver until you enter the public URL under General."
                ) : nil,
        ].compactMap { $0 }
        return lines.isEmpty
            ? .nothing : #"<p class="callout">\#(lines.joined(separator: " "))</p>"#
    }

    private var failing: HTML {
        let events = data.deliveries.failing
        guard !events.isEmpty else {
            return webhook.error.isEmpty
                ? .nothing
                : SettingsPage.failure(t("No events are sent."), because: webhook.error)
        }
        let table = Table(
            label: t("Failing events"),
            columns: columns + [.init(title: t("Actions"), isNumber: true, isTitleHidden: true)],
            rows: events.prefix(Self.failingMax).map { row($0) + [skip($0)] }
        )
        let rest = events.count - Self.failingMax
        let more: HTML? = rest > 0 ? #"<p class="soft">\#(t("\(rest) more"))</p>"# : nil
        return """
            <section><h2>\(t("Failing events"))</h2>\
            <p class="soft">\(t("They are tried again at least once a minute, and later events wait behind them."))</p>\(table)\(more)</section>
            """
    }

    private func skip(_ delivery: WebhookDelivery) -> HTML {
        let skip = button(t("Skip this event"), "skip", ["event": delivery.eventID], look: "danger")
        return SettingsPage.confirmed(t("Skip"), t("It will never be sent."), skip)
    }

    private var setAside: HTML {
        let events = data.deliveries.setAside
        guard !events.isEmpty else { return .nothing }
        let actions = [t("Resend"), t("Skip")].map {
            Table.Column(title: $0, isNumber: true, isTitleHidden: true)
        }
        let table = Table(
            label: t("Events set aside"),
            columns: columns + actions,
            rows: events.map { (event: WebhookDelivery) -> [HTML] in
                row(event) + [button(t("Resend"), "resend", ["event": event.eventID]), skip(event)]
            }
        )
        let words = t(
            "The receiver refused these three times, but took later events. With 100 on this list, later events wait."
        )
        return
            #"<section><h2>\#(t("Events set aside"))</h2><p class="soft">\#(words)</p>\#(table)</section>"#
    }

    private var latest: HTML {
        let table = Table(
            label: t("Latest deliveries"),
            columns: columns,
            rows: data.deliveries.latest.map(row),
            empty: t("Nothing has been sent yet.")
        )
        return
            #"<section class="apart"><h2>\#(t("Latest deliveries"))</h2>\#(table)</section>"#
    }

    private var columns: [Table.Column] {
        [t("Event"), t("Result"), t("Time")].map { Table.Column(title: $0) }
    }

    private func row(_ delivery: WebhookDelivery) -> [HTML] {
        let title = WebhookEventType(rawValue: delivery.type)?.title(t) ?? t("Test event")
        let number =
            delivery.caseNumber == .zero ? delivery.customerID : delivery.caseNumber.description
        let ids = [number, delivery.eventID].filter { !$0.isEmpty }.joined(
            separator: " · "
        )
        let (look, result, words) =
            delivery.error.isEmpty
            ? ("fine", t("Delivered"), "HTTP \(delivery.status)")
            : ("late", t("Attempt \(delivery.attempt) failed"), delivery.error)
        return [
            #"\#(title)<small translate="no">\#(ids)</small>"#,
            #"<span class="\#(look)">\#(result)</span><small lang="en" translate="no">\#(words)</small>"#,
            Frame.time(delivery.createdAt),
        ]
    }
}
