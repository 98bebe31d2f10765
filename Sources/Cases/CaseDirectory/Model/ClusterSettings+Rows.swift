import CaseAPI
import CaseModel
import Primitives

extension ClusterSettings {
    /// Each setting's name, documentation and parser. The stored settings have this order.
    static let rows: [Row] = [
        row(
            "reopen-window",
            "a duration from 1s to 365d",
            "7d",
            "How long a case resolved from now on waits for the customer before it closes.",
            { $0.reopenWindow.description },
            { assign(span($1, in: reopenBounds), to: &$0.reopenWindow) }
        ),
        row(
            "archive-time",
            "a time of day, as 02:00, or a period, as every 5s (1s to 7d)",
            "02:00",
            "When the archive run archives what was closed before.",
            { $0.archiveTime.description },
            { assign(ArchiveSchedule($1), to: &$0.archiveTime) }
        ),
        row(
            .timeZone,
            "a name of the zone database, as Europe/Stockholm",
            "The time zone of business hours, reports and the archive run."
        ),
        row(
            .businessHours,
            "days and times, as mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00, or always",
            "The business hours, which SLA targets and reminders count. A queue may have its own."
        ),
        row(
            .holidays,
            "at most \(RequestLimits.holidaysMax) days with commas between them, as 2026-12-25, or none",
            "The days on which the company is closed. A queue may have its own."
        ),
        row(
            .slaTargets,
            "targets with commas between them, as first_response 4h, urgent first_response 30m, or none",
            "The SLA targets for first_response, next_response and resolution, in business hours. A queue may have its own."
        ),
        row(
            .alertWhenOverdue,
            "on or off",
            "Supervisors are alerted when a case is overdue. A queue may decide otherwise."
        ),
        row(
            .sendAcknowledgement,
            "on or off",
            "Each email that opens a case is acknowledged. A queue may decide otherwise."
        ),
        row(
            .acknowledgementText,
            "a text of at most \(RequestLimits.valueBytesMax) bytes, or nothing",
            "The acknowledgement; may hold {first_name}, {customer}, {number} and {agent}. Empty: a standard text in the customer's language."
        ),
        row(
            .remindAfter,
            "a duration from 1s to 90d, or never",
            "The working days after which a customer who has not replied is reminded, once. A queue may have its own."
        ),
        row(
            .reminderText,
            "a text of at most \(RequestLimits.lineBytesMax) bytes, or nothing",
            "The reminder. Empty: a standard text in the customer's language."
        ),
        row(
            .noReplyTimeout,
            "a duration from 1s to 90d",
            "The working days after which a pending case, or one parked without a date, returns to its assignee. A queue may have its own."
        ),
        row(
            "key-retention",
            "a duration from 24h to 90d",
            "1d",
            "How long a command sent again under its idempotency key gets its first answer.",
            { $0.keyRetention.description },
            { assign(span($1, in: keyBounds), to: &$0.keyRetention) }
        ),
        row(
            "feed-retention",
            "a duration from 1s to 90d",
            "7d",
            "How far back a consumer of the feed may resume.",
            { $0.feedRetention.description },
            { assign(span($1, in: feedBounds), to: &$0.feedRetention) }
        ),
        row(
            "default-queue",
            "the id of a queue that exists",
            "default",
            "Where a contact goes that no queue's addresses, numbers or widgets claim.",
            { $0.defaultQueue.rawValue },
            { assign(queueID($1), to: &$0.defaultQueue) }
        ),
        row(
            "country-code",
            "one to three digits, as 46, or nothing",
            "",
            "The country that a number without + belongs to, in chats and calls taken in.",
            { $0.countryCode },
            { assign(countryCode($1), to: &$0.countryCode) }
        ),
        row(
            "staff-rate",
            "a number from 1 to 1000000",
            "2000",
            "Calls a second that each of the staff, and each channel, may make on a node; ten seconds' at once.",
            { String($0.staffRate) },
            { assign(rate($1), to: &$0.staffRate) }
        ),
        row(
            "requester-rate",
            "a number from 1 to 1000000",
            "50",
            "Calls a second that each requester may make on a node; ten seconds' at once.",
            { String($0.requesterRate) },
            { assign(rate($1), to: &$0.requesterRate) }
        ),
        row(
            "requester-budget",
            "a number from 1 to 1000000",
            "2",
            "Megabytes an hour that each requester may store on a node, without attachments. A change counts as 1 kB and three times its text, a new case as 33 kB.",
            { String($0.requesterBudget) },
            { assign(rate($1), to: &$0.requesterBudget) }
        ),
        row(
            "trusted-proxies",
            "addresses or networks, as 10.0.0.0/8, with spaces between them, or nothing",
            "",
            "The proxies and load balancers that are believed about a visitor's address and use of HTTPS.",
            { $0.trustedProxies.joined(separator: " ") },
            { assign(words($1) { AddressRange($0) != nil }, to: &$0.trustedProxies) }
        ),
        row(
            "visitor-cases",
            "a number from 1 to 1000000",
            "10",
            "New cases by chat or web form that one network address may begin on a node in 10 minutes.",
            { String($0.visitorCases) },
            { assign(rate($1), to: &$0.visitorCases) }
        ),
        row(
            "widget-cases",
            "a number from 1 to 1000000",
            "300",
            "New cases that one widget takes on a node in an hour; further ones are suspended. Signed-in visitors don't count.",
            { String($0.widgetCases) },
            { assign(rate($1), to: &$0.widgetCases) }
        ),
        row(
            "suspended-cases",
            "a number from 1 to 1000000",
            "2000",
            "Cases above widget-cases that may wait in the Trash for review; each 64 KiB counts as one more.",
            { String($0.suspendedCases) },
            { assign(rate($1), to: &$0.suspendedCases) }
        ),
        row(
            "visitor-lines",
            "a number from 1 to 1000000",
            "30",
            "Messages that a visitor may send in one chat on a node in a minute.",
            { String($0.visitorLines) },
            { assign(rate($1), to: &$0.visitorLines) }
        ),
        row(
            "visitor-line-bytes",
            "a number from 100 to 65536",
            "4096",
            "The size of a visitor's message in a chat, in bytes, at most.",
            { String($0.visitorLineBytes) },
            {
                assign(
                    Int64($1).flatMap { lineBounds.contains($0) ? $0 : nil },
                    to: &$0.visitorLineBytes
                )
            }
        ),
        row(
            "email-relay",
            "a directory's absolute path, smtp://HOST:PORT or smtps://HOST:PORT, with USER@ before the host to sign in, or nothing",
            "",
            "The mail server that sends email to customers (see casenode --email-secret-file), or a directory that gets it as .eml files; empty: none is sent.",
            { $0.emailRelay },
            { assign(relayURL($1) ?? directory($1), to: &$0.emailRelay) }
        ),
        row(
            "public-url",
            "https://HOST or http://HOST, or nothing",
            "",
            "Where customers reach the desk: emails to them end with a link to their case; empty: without one.",
            { $0.publicURL },
            { assign(site($1), to: &$0.publicURL) }
        ),
        row(
            "company-name",
            "a name of at most 256 bytes, or nothing",
            "",
            "The company name, in emails and on the customers' pages.",
            { $0.companyName },
            { assign($1.utf8.count <= 256 ? $1 : nil, to: &$0.companyName) }
        ),
        row(
            "brand-color",
            "a color, as #2257c4",
            Brand.usualColor,
            "The color of emails, the help center, web forms, chats and the customers' pages.",
            { $0.brandColor },
            { assign(Brand.canonicalColor($1), to: &$0.brandColor) }
        ),
        row(
            "website",
            "a link, as https://www.example.com, or nothing",
            "",
            "The company's own site. The logo and the company name link to it.",
            { $0.website },
            { assign(link($1), to: &$0.website) }
        ),
        row(
            "sender-name",
            "one line of at most 256 bytes, or nothing",
            "",
            "The sender of a person's reply; may hold {agent}, {company} and {queue}. Empty: as in Eva at Tallvik Fibre.",
            { $0.senderName },
            { assign(line($1), to: &$0.senderName) }
        ),
        row(
            "signature",
            "a text of at most \(SystemLimits.signatureBytesMax) bytes, or nothing",
            "",
            "The signature below replies by email, unless the writer or the queue has one; may hold {agent}, {company} and {queue}.",
            { $0.signature },
            {
                assign(
                    $1.utf8.count <= SystemLimits.signatureBytesMax ? $1 : nil,
                    to: &$0.signature
                )
            }
        ),
        row(
            "language",
            "a language's code, as sv",
            "en",
            "The language of emails to customers whose own language is not known.",
            { $0.language },
            { assign(languageCode($1), to: &$0.language) }
        ),
        row(
            "satisfaction-question",
            "on or off",
            "on",
            "A solution's email asks whether it solved the problem. It, the chat and the customer's page ask for a satisfaction rating.",
            { $0.asksSatisfaction ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.asksSatisfaction) }
        ),
        row(
            "mask-card-numbers",
            "on or off",
            "on",
            "Payment card numbers in new messages are masked to their last four digits before they are stored. Attachments are not masked.",
            { $0.masksCardNumbers ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.masksCardNumbers) }
        ),
        row(
            "private-webhooks",
            "on or off",
            "off",
            "Webhooks may reach private networks and the nodes' own machines. Link-local addresses stay refused.",
            { $0.allowsPrivateWebhooks ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.allowsPrivateWebhooks) }
        ),
        row(
            "crm-link",
            "a link with {email}, {phone}, {name} or {company} after its host, as https://crm.example.com/find?q={email}, or nothing",
            "",
            "The link \"Open in CRM\" on a customer's profile.",
            { $0.crmLink },
            { assign($1.isEmpty || CRMLink($1) != nil ? $1 : nil, to: &$0.crmLink) }
        ),
        row(
            "setup-checklist",
            "on or off",
            "on",
            "The desk offers admins the setup checklist until all its steps are done.",
            { $0.showsChecklist ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.showsChecklist) }
        ),
        row(
            "chat-email-delay",
            "a duration from 1s to 1h",
            "2m",
            "How long after the last reply in a chat the replies that the visitor has not seen leave as one email.",
            { $0.chatEmailDelay.description },
            { assign(span($1, in: chatDelayBounds), to: &$0.chatEmailDelay) }
        ),
        row(
            "ai-chat-wait",
            "a duration from 1s to 1m",
            "3s",
            "How long a chat's visitor waits for the built-in AI agent before the chat goes to people.",
            { $0.aiChatWait.description },
            { assign(span($1, in: aiWaitBounds), to: &$0.aiChatWait) }
        ),
        row(
            "embedding-url",
            ModelEndpoint.urlForm,
            "",
            "A server with OpenAI's embeddings API, for better suggestions. It gets articles and customers' questions. A change removes embedding-key.",
            { $0.embeddings.url },
            { $0.embeddings.setURL($1) }
        ),
        row(
            "embedding-model",
            "one line of at most 256 bytes, or nothing",
            "",
            "The model's name at embedding-url. A server with one model needs none.",
            { $0.embeddings.model },
            { assign(line($1), to: &$0.embeddings.model) }
        ),
        row(
            "embedding-key",
            ModelEndpoint.keyForm(after: "embedding-url"),
            "",
            "The API key for embedding-url. It is stored encrypted, and never shown.",
            { $0.embeddings.sealedKeyText },
            { $0.embeddings.setSealedKey($1) }
        ),
        row(
            "model-url",
            ModelEndpoint.urlForm,
            "",
            "A server with OpenAI's chat API, for drafts and summaries. It gets a case's messages when an agent asks. A change removes model-key.",
            { $0.languageModel.url },
            { $0.languageModel.setURL($1) }
        ),
        row(
            "model-name",
            "one line of at most 256 bytes, or nothing",
            "",
            "The model's name at model-url. A server with one model needs none.",
            { $0.languageModel.model },
            { assign(line($1), to: &$0.languageModel.model) }
        ),
        row(
            "model-key",
            ModelEndpoint.keyForm(after: "model-url"),
            "",
            "The API key for model-url. It is stored encrypted, and never shown.",
            { $0.languageModel.sealedKeyText },
            { $0.languageModel.setSealedKey($1) }
        ),
        row(
            "email-rate",
            "a number from 0 to 1000000",
            "0",
            "Emails a minute that the email relay gets at most, shared by the nodes; 0: as many as it takes.",
            { String($0.emailRate) },
            { assign($1 == "0" ? 0 : rate($1), to: &$0.emailRate) }
        ),
        row(
            "email-return-tags",
            "on or off",
            "on",
            "Replies come back to support+ID@example.com, so that each report finds its case; off: your server takes no + there.",
            { $0.emailReturnTags ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.emailReturnTags) }
        ),
        row(
            "automatic-emails",
            "a number from 1 to 1000",
            "4",
            "Acknowledgements that one email address gets in an hour, at most.",
            { String($0.automaticEmails) },
            { assign(rate($1).flatMap { $0 <= 1_000 ? $0 : nil }, to: &$0.automaticEmails) }
        ),
        row(
            "acknowledgements",
            "a number from 1 to 1000000",
            "200",
            "Acknowledgements that leave in an hour altogether, at most: as many as the busiest hour brings cases by email.",
            { String($0.acknowledgements) },
            { assign(rate($1), to: &$0.acknowledgements) }
        ),
        row(
            "trusted-email-server",
            "host names, as mx.example.com, with spaces between them, or nothing",
            "",
            "The name at the head of the Authentication-Results that your mail server adds; empty: no sender counts as verified.",
            { $0.trustedEmailServers.joined(separator: " ") },
            { assign(words($1) { isHost($0) }, to: &$0.trustedEmailServers) }
        ),
        row(
            "email-domains",
            "domains, as example.com, with spaces between them, or nothing",
            "",
            "Your own email domains: their forms write for customers, whom Reply-To names; empty: those of the queues' addresses.",
            { $0.emailDomains.joined(separator: " ") },
            { assign(words($1) { isHost($0) }, to: &$0.emailDomains) }
        ),
        row(
            "email-forms",
            "email addresses with spaces between them, or nothing",
            "",
            "Forms and groups elsewhere that write for customers, whom Reply-To names.",
            { $0.emailForms.joined(separator: " ") },
            { assign(words($1) { ContactURI.mail($0) != nil }, to: &$0.emailForms) }
        ),
        row(
            "erase-after",
            "whole years from 1y to 100y, or never",
            "never",
            "Erases cases for good this long after they were closed, and equally old profiles without a case. A new or shorter period first waits for \(SystemState.erasureDelayNights) archive runs.",
            { $0.eraseAfterYears == 0 ? "never" : "\($0.eraseAfterYears)y" },
            { assign(years($1), to: &$0.eraseAfterYears) }
        ),
    ]

    private static func row(
        _ name: String,
        _ form: String,
        _ defaultValue: String,
        _ purpose: String,
        _ read: @escaping @Sendable (ClusterSettings) -> String,
        _ write: @escaping @Sendable (inout ClusterSettings, String) -> Bool
    ) -> Row {
        Row(
            description: Description(
                name: name,
                form: form,
                defaultValue: defaultValue,
                purpose: purpose
            ),
            read: read,
            write: write
        )
    }

    private static func row(_ rule: QueueRule, _ form: String, _ purpose: String) -> Row {
        Row(
            description: Description(
                name: rule.rawValue,
                form: form,
                defaultValue: QueueRules().text(of: rule),
                purpose: purpose
            ),
            read: { $0.rules.text(of: rule) },
            write: nil
        )
    }

    private static func assign<Value>(_ value: Value?, to setting: inout Value) -> Bool {
        guard let value else { return false }
        setting = value
        return true
    }
}
