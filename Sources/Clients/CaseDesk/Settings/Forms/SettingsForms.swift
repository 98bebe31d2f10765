import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

/// The forms for the settings of the whole cluster.
extension SettingsData {
    typealias SettingsEditor = Editor<[String: String]>

    var generalEditor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            entry: SettingsEntry.settings,
            groups: [
                .init(properties: company), .init(title: t("Cases"), properties: caseTimes),
                .init(title: t("Limits of the API"), isFolded: true, properties: apiLimits),
            ],
            proposals: lacksAddress ? ["desk-address": origin] : [:]
        )
    }

    var emailEditor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            entry: SettingsEntry.settings,
            groups: [
                .init(properties: sender, footer: preview),
                .init(properties: [satisfaction]),
                .init(title: t("Mail relay and sending limits"), isFolded: true, properties: relay),
                .init(title: t("Trusted senders"), isFolded: true, properties: trust),
            ]
        )
    }

    /// Previews a queue that uses the company's signature, if there is one.
    private var preview: HTML {
        let all = (defaultQueue.map { [$0] } ?? []) + queues
        let shown = all.first(where: \.signature.isEmpty)
        let note = (shown == nil ? defaultQueue : nil).map { queue -> HTML in
            let address = url(of: .queues, named: queue.name)
            let link: HTML =
                #"<a class="link" href="\#(address)" translate="no">\#(queue.title)</a>"#
            return
                #"<p class="soon">\#(t.markup("The queue \(link) has its own signature, which the preview shows."))</p>"#
        }
        return "\(note)\(EmailPreview.frame(t, queue: shown?.name ?? ""))"
    }

    private var lacksAddress: Bool { settings["desk-address", default: ""].isEmpty }

    func setting(
        _ name: String,
        _ label: String,
        _ control: some Control,
        hint: String = "",
        invalid: String? = nil
    ) -> Property<[String: String]> {
        Property(
            name: name,
            label: label,
            control: control,
            hint: hint,
            refusals: invalid.map { [.invalid: $0] } ?? [:],
            read: { $0[name] ?? "" },
            write: { $0[name] = $1 }
        )
    }

    private var company: [Property<[String: String]>] {
        [
            setting(
                "centre-name",
                t("Company name"),
                TextControl(),
                hint: t("Customers see it in emails and on their pages.")
            ),
            setting(
                "desk-address",
                t("Public address"),
                TextControl(kind: .line("url"), attributes: lacksAddress ? "data-origin" : ""),
                hint: lacksAddress
                    ? t(
                        "Links in emails lead here. This is your browser's address: save to use it."
                    )
                    : t("Links in emails lead here, so customers must be able to reach it."),
                invalid: t(
                    "Enter an address without a path, such as \("https://help.example.com")."
                )
            ),
            setting(
                "zone",
                t("Time zone"),
                Choice.zones,
                hint: t("Business hours and reports go by it.")
            ),
            setting(
                "language",
                t("Language"),
                Choice(options: Language.all.map { ($0.code, $0.name) }),
                hint: t("Emails use it when the customer's own language is not known.")
            ),
            setting(
                "default-queue",
                t("Default queue"),
                Choice(options: queueOptions),
                hint: t("It gets the cases that match no other queue's addresses.")
            ),
            setting(
                "country-code",
                t("Country calling code"),
                NumberControl(1...999, empty: ""),
                hint: t("It completes phone numbers that have none. Sweden's is 46.")
            ),
            setting(
                "setup-checklist",
                t("Show the checklist “Get started”"),
                Toggle(on: "on", off: "off")
            ),
        ]
    }

    private var caseTimes: [Property<[String: String]>] {
        [
            setting(
                "reopen-window",
                t("Close resolved cases after"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.reopenBounds),
                hint: t("Until then, a reply from the customer reopens the case.")
            ),
            setting(
                "chat-email-delay",
                t("Email unseen chat replies after"),
                DurationControl(
                    units: [.minutes, .seconds],
                    range: ClusterSettings.chatDelayBounds
                ),
                hint: t("Replies that the visitor has not seen by then are sent as one email.")
            ),
            setting(
                "ai-chat-wait",
                t("Ring if the AI agent is silent for"),
                DurationControl(units: [.seconds], range: ClusterSettings.aiWaitBounds),
                hint: t("A chat then goes to your agents.")
            ),
            setting(
                "night",
                t("Archive closed cases every night at"),
                TimeOfDay(),
                invalid: t("Enter a time of day.")
            ),
            setting(
                "erase-after",
                t("Erase closed cases after"),
                ErasureControl(),
                hint: t(
                    "Leave it empty to keep them. A new or shorter time first waits seven nights."
                )
            ),
            setting(
                "mask-card-numbers",
                t("Mask payment card numbers"),
                Toggle(on: "on", off: "off"),
                hint: t("New messages keep only the last four digits. Attachments are not masked.")
            ),
        ]
    }

    private var apiLimits: [Property<[String: String]>] {
        let rate = NumberControl(1...1_000_000, unit: t("calls a second"))
        return [
            setting("staff-rate", t("Limit for each teammate or channel"), rate),
            setting("requester-rate", t("Limit for each customer"), rate),
            setting(
                "requester-budget",
                t("Storage for each customer"),
                NumberControl(1...1_000_000, unit: t("MB an hour")),
                hint: t("Counts messages and new cases, but no attachments or emails.")
            ),
            setting(
                "private-webhooks",
                t("Let webhooks reach private networks"),
                Toggle(on: "on", off: "off"),
                hint: t("Turn this on for a receiver in your own network or on this server.")
            ),
            setting(
                "key-retention",
                t("Recognize a repeated request for"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.keyBounds)
            ),
            setting(
                "feed-retention",
                t("Keep the feed of changes for"),
                DurationControl(units: [.days, .hours], range: ClusterSettings.feedBounds)
            ),
        ]
    }

    var placeholderHint: String {
        t("You can use \("{agent}"), \("{company}") and \("{queue}").")
    }

    private var sender: [Property<[String: String]>] {
        [
            setting(
                "sender-name",
                t("Sender name"),
                TextControl.senderName,
                hint: t("Leave it empty for the agent's first name and the company name.") + " "
                    + placeholderHint
            ),
            setting(
                "signature",
                t("Signature"),
                TextControl.signature,
                hint: t("It stands below every reply, unless the queue has its own.") + " "
                    + placeholderHint
            ),
        ]
    }

    private var satisfaction: Property<[String: String]> {
        setting(
            "satisfaction-question",
            t("Ask customers whether they are satisfied"),
            Toggle(on: "on", off: "off"),
            hint: t(
                "The email that resolves a case asks if it helped, and the customer can rate it."
            )
        )
    }

    private var relay: [Property<[String: String]>] {
        [
            setting(
                "mail-relay",
                t("Mail relay"),
                RelayControl(),
                hint: t("It sends the email of queues that have no connected mailbox.")
            ),
            setting(
                "mail-rate",
                t("Limit for the relay"),
                NumberControl(1...1_000_000, empty: "0", unit: t("emails a minute")),
                hint: t("Leave it empty for no limit.")
            ),
            setting(
                "mail-return-tags",
                t("Use tagged return addresses"),
                Toggle(on: "on", off: "off"),
                hint: t(
                    "Bounces then find their case. Your mail server must accept a + in addresses."
                )
            ),
            setting(
                "automatic-mails",
                t("Limit of acknowledgements to one address"),
                NumberControl(1...1_000, unit: t("emails an hour"))
            ),
            setting(
                "acknowledgements",
                t("Limit of all acknowledgements"),
                NumberControl(1...1_000_000, unit: t("emails an hour"))
            ),
        ]
    }

    private var trust: [Property<[String: String]>] {
        let hosts = LineList(separator: " ")
        let invalid = t("Enter at most 32 names such as example.com, one on each line.")
        let addresses = LineList(separator: " ") {
            $0
        } check: { text, t in
            ContactURI.mail(text) == nil ? t("“\(text)” is not an email address.") : nil
        }
        return [
            setting(
                "trusted-mail-server",
                t("Your mail servers"),
                hosts,
                hint: t("Their checks decide whether a sender is verified. One on each line."),
                invalid: invalid
            ),
            setting(
                "mail-domains",
                t("Your email domains"),
                hosts,
                hint: t(
                    "One on each line. Leave it empty for the domains of the queues' addresses."
                ),
                invalid: invalid
            ),
            setting(
                "mail-forms",
                t("Web forms that write for customers"),
                addresses,
                hint: t("One address on each line. Their Reply-To header names the customer.")
            ),
        ]
    }
}
