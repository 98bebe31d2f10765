import CaseAPI
import CaseModel
import Primitives

/// The schedule of the nightly job that archives closed cases.
package enum NightSchedule: Hashable, Sendable, CustomStringConvertible {
    /// Once a day at a local time, in minutes after midnight (0...1439), in the cluster's zone.
    case daily(minute: Int)
    /// At a fixed interval, counted from 1970 so that all nodes agree. Meant for tests and demos.
    case every(seconds: Int64)

    /// The longest period of `every`: a week.
    static let everySecondsMax: Int64 = 7 * 86_400

    /// Reads `02:00` or `every 5s`; nil for anything else.
    package init?(_ text: String) {
        let bytes = Array(text.utf8)
        if bytes.count == 5, bytes[2] == UInt8(ascii: ":") {
            let digits = [bytes[0], bytes[1], bytes[3], bytes[4]].map { Int($0) - 48 }
            guard digits.allSatisfy({ (0...9).contains($0) }) else { return nil }
            let hour = digits[0] * 10 + digits[1]
            let minute = digits[2] * 10 + digits[3]
            guard hour < 24, minute < 60 else { return nil }
            self = .daily(minute: hour * 60 + minute)
            return
        }
        guard text.utf8.starts(with: "every ".utf8), let span = TimeSpan(String(text.dropFirst(6))),
            span.milliseconds % 1_000 == 0,
            (1...Self.everySecondsMax).contains(span.milliseconds / 1_000)
        else { return nil }
        self = .every(seconds: span.milliseconds / 1_000)
    }

    /// The schedule in the format that `init` parses.
    package var description: String {
        switch self {
        case .daily(let minute):
            let hour = minute / 60
            let rest = minute % 60
            return "\(hour < 10 ? "0" : "")\(hour):\(rest < 10 ? "0" : "")\(rest)"
        case .every(let seconds):
            return "every \(TimeSpan.seconds(seconds))"
        }
    }
}

/// Cluster-wide settings that an admin can change at run time.
package struct ClusterSettings: Hashable, Sendable {
    /// How long the customer can reopen a resolved case before it closes.
    package private(set) var reopenWindow = TimeSpan.days(7)
    /// How long a chat's replies wait for the visitor to see them before they leave by email.
    package private(set) var chatEmailDelay = TimeSpan.seconds(120)
    /// How long a chat's visitor waits for the built-in AI agent before the chat rings.
    package private(set) var aiChatWait = TimeSpan.seconds(3)
    /// The schedule of the nightly job that archives closed cases.
    package private(set) var night = NightSchedule.daily(minute: 120)
    /// The cluster's time zone, by its name in the zone database.
    package private(set) var zone = "Etc/UTC"
    /// How long results are remembered under idempotency keys.
    package private(set) var keyRetention = TimeSpan.days(1)
    /// How long a shard keeps the items of its change feed.
    package private(set) var feedRetention = TimeSpan.days(7)
    /// The queue for incoming mails, chats and calls whose recipient address belongs to no queue.
    package private(set) var defaultQueue = QueueID("default")

    /// The country calling code that is assumed for incoming phone numbers without one. Empty if
    /// not set.
    package private(set) var countryCode = ""

    /// The rate limit for each staff member or intake channel, in API calls per second per node.
    package private(set) var staffRate: Int64 = 2_000
    /// The rate limit for each requester, in calls per second per node.
    package private(set) var requesterRate: Int64 = 50

    /// The load balancers that are believed about a browser's address, as `AddressRange` reads them.
    package private(set) var trustedProxies: [String] = []

    /// The destination of outgoing mail: an SMTP relay's URL without a password, or the absolute
    /// path of a directory. If empty, no mail is sent.
    package private(set) var mailRelay = ""
    /// The web UI's public URL, without a path. If empty, mails contain no link to the web UI.
    package private(set) var deskAddress = ""
    /// The help desk's name as shown to customers.
    package private(set) var centreName = ""
    /// The name in the From of a person's reply, with placeholders. Empty for the usual one.
    package private(set) var senderName = ""
    /// The signature of the queues that have none of their own, with placeholders.
    package private(set) var signature = ""
    /// The code of the language of emails to customers whose own language is not known.
    package private(set) var language = "en"
    /// Whether a solution's email asks if it helped, and the customer's page asks for a rating.
    package private(set) var asksSatisfaction = true
    /// Whether nodes mask payment card numbers in incoming texts.
    package private(set) var masksCardNumbers = true
    /// Whether the desk offers admins the setup checklist.
    package private(set) var showsChecklist = true
    /// The maximum number of mails per minute that the cluster sends to the relay, or 0 for no
    /// limit.
    package private(set) var mailRate: Int64 = 0
    /// Whether a reply's return address contains a tag that identifies the reply, as in
    /// `support+ID@example.com`.
    package private(set) var mailReturnTags = true
    /// The maximum number of automatic mails per address and hour.
    package private(set) var automaticMails: Int64 = 4
    /// The maximum number of acknowledgement mails per hour for the whole help desk.
    package private(set) var acknowledgements: Int64 = 200
    /// The names that the help desk's mail server uses in Authentication-Results headers, in lower
    /// case.
    package private(set) var trustedMailServers: [String] = []
    /// The help desk's mail domains, in lower case. If empty, the domains of the queues' addresses
    /// are used.
    package private(set) var mailDomains: [String] = []
    /// The addresses of web forms and mailing groups that send mail on behalf of customers, in
    /// lower case.
    package private(set) var mailForms: [String] = []
    /// How many years a closed case is kept before it is erased. 0 keeps cases forever.
    package private(set) var eraseAfterYears: UInt32 = 0
    /// The maximum number of visitors' new cases from one network address, in 10 minutes, per node.
    package private(set) var visitorCases: Int64 = 10
    /// The maximum number of unsigned visitors' new cases in one widget, in an hour, per node.
    package private(set) var widgetCases: Int64 = 300
    /// The maximum number of lines in one chat, in a minute, per node.
    package private(set) var visitorLines: Int64 = 30
    /// The maximum size of a visitor's message in bytes.
    package private(set) var visitorLineBytes: Int64 = 4_096

    /// The server that computes embeddings, for better suggestions.
    package private(set) var embeddings = ModelEndpoint()
    /// The server of the language model that writes drafts and summaries.
    package private(set) var languageModel = ModelEndpoint()

    private var piecesThreshold = Threshold(thousandths: 200)
    private var mixedThreshold = Threshold(thousandths: 200)

    /// Creates the default settings.
    package init() {}

    /// The lead from which the AI agent answers by itself, in thousandths.
    package func aiThreshold(for scoring: Scoring) -> UInt32 {
        (scoring == .mixed ? mixedThreshold : piecesThreshold).thousandths
    }

    /// The documentation of one setting.
    package struct Description: Hashable, Sendable {
        /// The name to pass to `set`.
        package var name: String
        /// Describes the accepted values, including their unit and bounds.
        package var form: String
        /// The default value, in the format that `set` accepts.
        package var defaultValue: String
        /// Explains the setting to admins.
        package var purpose: String
    }

    /// The names of the settings whose values the node seals before it proposes them.
    package static let secretNames = ["embedding-key", "model-key"]

    /// The settings as the audit log keeps them.
    var withoutSecrets: ClusterSettings {
        var settings = self
        settings.embeddings.dropSecret()
        settings.languageModel.dropSecret()
        return settings
    }

    private struct Row: Sendable {
        let description: Description
        /// The first cluster version whose programs know the setting.
        let since: ClusterVersion
        let read: @Sendable (ClusterSettings) -> String
        /// Parses and stores a value. Returns false if the value is invalid.
        let write: @Sendable (inout ClusterSettings, String) -> Bool

        /// The value as staff may see it.
        func shown(in settings: ClusterSettings) -> String {
            let value = read(settings)
            return secretNames.contains(description.name) ? ModelEndpoint.mask(value) : value
        }
    }

    /// The maximum length of a time zone name in bytes. The longest name in the zone database has
    /// 32.
    static let zoneBytesMax = 64
    /// The values that `mail-relay` takes below cluster version 5.
    static let relayURLForm =
        "smtp://HOST:PORT or smtps://HOST:PORT, with USER@ before the host to sign in, or nothing"
    private static let yearBounds: ClosedRange<UInt32> = 1...100
    package static let reopenBounds = TimeSpan.seconds(1)...TimeSpan.days(365)
    package static let chatDelayBounds = TimeSpan.seconds(1)...TimeSpan.seconds(3_600)
    package static let aiWaitBounds = TimeSpan.seconds(1)...CaseLimits.assistantTimeMax
    package static let keyBounds = TimeSpan.days(1)...TimeSpan.days(90)
    private static let rateBounds: ClosedRange<Int64> = 1...1_000_000
    package static let lineBounds: ClosedRange<Int64> = 100...65_536
    package static let feedBounds = TimeSpan.seconds(1)...TimeSpan.days(90)

    private static let rows: [Row] = [
        row(
            "reopen-window",
            "a duration from 1s to 365d",
            "7d",
            "How long a case resolved from now on waits for the customer before it closes.",
            { $0.reopenWindow.description },
            { assign(span($1, in: reopenBounds), to: &$0.reopenWindow) }
        ),
        row(
            "night",
            "a time of day, as 02:00, or a period, as every 5s (1s to 7d)",
            "02:00",
            "When the nightly run archives what was closed before.",
            { $0.night.description },
            { assign(NightSchedule($1), to: &$0.night) }
        ),
        row(
            "zone",
            "a name of the zone database, as Europe/Stockholm",
            "Etc/UTC",
            "The time zone of the night's time of day.",
            { $0.zone },
            { assign(zoneName($1), to: &$0.zone) }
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
            "trusted-proxies",
            "addresses or networks, as 10.0.0.0/8, with spaces between them, or nothing",
            "",
            "The load balancers that name a visitor's address, in X-Forwarded-For or with the PROXY protocol.",
            since: 5,
            { $0.trustedProxies.joined(separator: " ") },
            { assign(words($1) { AddressRange($0) != nil }, to: &$0.trustedProxies) }
        ),
        row(
            "visitor-cases",
            "a number from 1 to 1000000",
            "10",
            "New cases by chat or web form that one network address may begin on a node in 10 minutes.",
            since: 5,
            { String($0.visitorCases) },
            { assign(rate($1), to: &$0.visitorCases) }
        ),
        row(
            "widget-cases",
            "a number from 1 to 1000000",
            "300",
            "New cases that one widget takes on a node in an hour; signed-in visitors don't count.",
            since: 5,
            { String($0.widgetCases) },
            { assign(rate($1), to: &$0.widgetCases) }
        ),
        row(
            "visitor-lines",
            "a number from 1 to 1000000",
            "30",
            "Messages that a visitor may send in one chat on a node in a minute.",
            since: 5,
            { String($0.visitorLines) },
            { assign(rate($1), to: &$0.visitorLines) }
        ),
        row(
            "visitor-line-bytes",
            "a number from 100 to 65536",
            "4096",
            "The size of a visitor's message in a chat, in bytes, at most.",
            since: 5,
            { String($0.visitorLineBytes) },
            {
                assign(
                    Int64($1).flatMap { lineBounds.contains($0) ? $0 : nil },
                    to: &$0.visitorLineBytes
                )
            }
        ),
        row(
            "mail-relay",
            "a directory's absolute path, \(relayURLForm)",
            "",
            "The mail server that sends email to customers (see casenode --mail-secret-file), or a directory that gets it as .eml files; empty: none is sent.",
            { $0.mailRelay },
            { assign(relayURL($1) ?? directory($1), to: &$0.mailRelay) }
        ),
        row(
            "desk-address",
            "https://HOST or http://HOST, or nothing",
            "",
            "Where customers reach the desk: mails to them end with a link to their case; empty: without one.",
            { $0.deskAddress },
            { assign(site($1), to: &$0.deskAddress) }
        ),
        row(
            "centre-name",
            "a name of at most 256 bytes, or nothing",
            "",
            "The company name, in emails and on the customers' pages.",
            { $0.centreName },
            { assign($1.utf8.count <= 256 ? $1 : nil, to: &$0.centreName) }
        ),
        row(
            "sender-name",
            "one line of at most 256 bytes, or nothing",
            "",
            "The sender of a person's reply; may hold {agent}, {company} and {queue}. Empty: as in Eva at Tallvik Fibre.",
            since: 5,
            { $0.senderName },
            { assign(line($1), to: &$0.senderName) }
        ),
        row(
            "signature",
            "a text of at most \(SystemLimits.signatureBytesMax) bytes, or nothing",
            "",
            "The signature below replies by email, unless the queue has its own; may hold {agent}, {company} and {queue}.",
            since: 5,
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
            since: 5,
            { $0.language },
            { assign(languageCode($1), to: &$0.language) }
        ),
        row(
            "satisfaction-question",
            "on or off",
            "on",
            "A solution's email asks whether it solved the problem, and the customer's page asks for a satisfaction rating.",
            since: 5,
            { $0.asksSatisfaction ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.asksSatisfaction) }
        ),
        row(
            "mask-card-numbers",
            "on or off",
            "on",
            "Payment card numbers in new messages are masked to their last four digits before they are stored. Attachments are not masked.",
            since: 5,
            { $0.masksCardNumbers ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.masksCardNumbers) }
        ),
        row(
            "setup-checklist",
            "on or off",
            "on",
            "The desk offers admins the setup checklist until all its steps are done.",
            since: 5,
            { $0.showsChecklist ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.showsChecklist) }
        ),
        row(
            "chat-email-delay",
            "a duration from 1s to 1h",
            "2m",
            "How long after the last reply in a chat the replies that the visitor has not seen leave as one email.",
            since: 5,
            { $0.chatEmailDelay.description },
            { assign(span($1, in: chatDelayBounds), to: &$0.chatEmailDelay) }
        ),
        row(
            "ai-chat-wait",
            "a duration from 1s to 1m",
            "3s",
            "How long a chat's visitor waits for the built-in AI agent before the chat goes to people.",
            since: 5,
            { $0.aiChatWait.description },
            { assign(span($1, in: aiWaitBounds), to: &$0.aiChatWait) }
        ),
        row(
            "ai-threshold",
            Threshold.form,
            "0.20",
            "The AI agent answers by itself if the best article's score leads the second by this much.",
            since: 5,
            { $0.piecesThreshold.description },
            { assign(Threshold($1), to: &$0.piecesThreshold) }
        ),
        row(
            "ai-threshold-mixed",
            Threshold.form,
            "0.20",
            "As ai-threshold, for the scores that are mixed with those of the model at embedding-url.",
            since: 5,
            { $0.mixedThreshold.description },
            { assign(Threshold($1), to: &$0.mixedThreshold) }
        ),
        row(
            "embedding-url",
            ModelEndpoint.urlForm,
            "",
            "A server with OpenAI's embeddings API, for better suggestions. It gets articles and customers' questions. A change removes embedding-key.",
            since: 5,
            { $0.embeddings.url },
            { $0.embeddings.setURL($1) }
        ),
        row(
            "embedding-model",
            "one line of at most 256 bytes, or nothing",
            "",
            "The model's name at embedding-url. A server with one model needs none.",
            since: 5,
            { $0.embeddings.model },
            { assign(line($1), to: &$0.embeddings.model) }
        ),
        row(
            "embedding-key",
            ModelEndpoint.keyForm(after: "embedding-url"),
            "",
            "The API key for embedding-url. It is stored encrypted, and never shown.",
            since: 5,
            { $0.embeddings.sealedKeyText },
            { $0.embeddings.setSealedKey($1) }
        ),
        row(
            "model-url",
            ModelEndpoint.urlForm,
            "",
            "A server with OpenAI's chat API, for drafts and summaries. It gets a case's messages when an agent asks. A change removes model-key.",
            since: 5,
            { $0.languageModel.url },
            { $0.languageModel.setURL($1) }
        ),
        row(
            "model-name",
            "one line of at most 256 bytes, or nothing",
            "",
            "The model's name at model-url. A server with one model needs none.",
            since: 5,
            { $0.languageModel.model },
            { assign(line($1), to: &$0.languageModel.model) }
        ),
        row(
            "model-key",
            ModelEndpoint.keyForm(after: "model-url"),
            "",
            "The API key for model-url. It is stored encrypted, and never shown.",
            since: 5,
            { $0.languageModel.sealedKeyText },
            { $0.languageModel.setSealedKey($1) }
        ),
        row(
            "mail-rate",
            "a number from 0 to 1000000",
            "0",
            "Mails a minute that the mail relay gets at most, shared by the nodes; 0: as many as it takes.",
            { String($0.mailRate) },
            { assign($1 == "0" ? 0 : rate($1), to: &$0.mailRate) }
        ),
        row(
            "mail-return-tags",
            "on or off",
            "on",
            "Answers come back to support+ID@example.com, so that each report finds its case; off: your server takes no + there.",
            { $0.mailReturnTags ? "on" : "off" },
            { assign(["on": true, "off": false][$1], to: &$0.mailReturnTags) }
        ),
        row(
            "automatic-mails",
            "a number from 1 to 1000",
            "4",
            "Acknowledgements that one mail address gets in an hour, at most. The AI agent may send as many answers.",
            { String($0.automaticMails) },
            { assign(rate($1).flatMap { $0 <= 1_000 ? $0 : nil }, to: &$0.automaticMails) }
        ),
        row(
            "acknowledgements",
            "a number from 1 to 1000000",
            "200",
            "Acknowledgements that leave in an hour altogether, at most: as many as the busiest hour brings cases by mail. The AI agent may send as many answers.",
            { String($0.acknowledgements) },
            { assign(rate($1), to: &$0.acknowledgements) }
        ),
        row(
            "trusted-mail-server",
            "host names, as mx.example.com, with spaces between them, or nothing",
            "",
            "The name at the head of the Authentication-Results that your mail server adds; empty: no sender counts as proved.",
            { $0.trustedMailServers.joined(separator: " ") },
            { assign(words($1) { isHost($0) }, to: &$0.trustedMailServers) }
        ),
        row(
            "mail-domains",
            "domains, as example.com, with spaces between them, or nothing",
            "",
            "Your own mail domains: their forms write for customers, whom Reply-To names; empty: those of the queues' addresses.",
            { $0.mailDomains.joined(separator: " ") },
            { assign(words($1) { isHost($0) }, to: &$0.mailDomains) }
        ),
        row(
            "mail-forms",
            "mail addresses with spaces between them, or nothing",
            "",
            "Forms and groups elsewhere that write for customers, whom Reply-To names.",
            { $0.mailForms.joined(separator: " ") },
            { assign(words($1) { ContactURI.mail($0) != nil }, to: &$0.mailForms) }
        ),
        row(
            "erase-after",
            "whole years from 1y to 100y, or never",
            "never",
            "Erases cases for good this long after they were closed. A new or shorter period first waits for \(SystemState.erasureDelayNights) nightly runs.",
            since: 4,
            { $0.eraseAfterYears == 0 ? "never" : "\($0.eraseAfterYears)y" },
            { assign(years($1), to: &$0.eraseAfterYears) }
        ),
    ]

    /// The maximum number of items in a list setting, such as the list of mail domains.
    private static let wordsMax = 32

    /// Splits a list at spaces and lowercases the items for comparison. Returns nil unless all
    /// items are valid.
    private static func words(_ text: String, _ fits: (String) -> Bool) -> [String]? {
        // Lowercase only ASCII, because nodes may use different Unicode versions.
        let small = text.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
        let words = String(decoding: small, as: UTF8.self).split(separator: " ").map(String.init)
        let isShort = words.allSatisfy { $0.utf8.count <= SystemLimits.addressBytesMax }
        return words.count <= wordsMax && isShort && words.allSatisfy(fits) ? words : nil
    }

    private static func isHost(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x21...0x7E).contains($0) }
            && !text.contains { "@/:;,<>()\"".contains($0) } && !text.hasPrefix(".")
    }

    private static func row(
        _ name: String,
        _ form: String,
        _ defaultValue: String,
        _ purpose: String,
        since: ClusterVersion = .first,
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
            since: since,
            read: read,
            write: write
        )
    }

    private static func assign<Value>(_ value: Value?, to setting: inout Value) -> Bool {
        guard let value else { return false }
        setting = value
        return true
    }

    /// Parses a retention period such as `7y` or `never`. Only years are accepted, so that `7d` or
    /// `6m` typed by mistake can't erase the archived cases.
    private static func years(_ text: String) -> UInt32? {
        if text == "never" { return 0 }
        guard text.hasSuffix("y"), let years = UInt32(text.dropLast()) else { return nil }
        return yearBounds.contains(years) ? years : nil
    }

    private static func line(_ text: String) -> String? {
        text.utf8.count <= 256 && text.utf8.allSatisfy { $0 >= 0x20 } ? text : nil
    }

    /// Checks only the form, because replicas must agree and programs differ in their languages.
    private static func languageCode(_ text: String) -> String? {
        let fits = text.utf8.allSatisfy { (0x61...0x7A).contains($0 | 0x20) || $0 == 0x2D }
        return fits && (2...16).contains(text.utf8.count) ? text : nil
    }

    private static func rate(_ text: String) -> Int64? {
        Int64(text).flatMap { rateBounds.contains($0) ? $0 : nil }
    }

    private static func span(_ text: String, in bounds: ClosedRange<TimeSpan>) -> TimeSpan? {
        TimeSpan(text).flatMap { bounds.contains($0) ? $0 : nil }
    }

    /// Validates a time zone name. It is used as a file path, so it must be relative and contain no
    /// dots.
    private static func zoneName(_ text: String) -> String? {
        let signs = Array("/_+-".utf8)
        let fits = text.utf8.allSatisfy { byte in
            (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
                || signs.contains(byte)
        }
        guard fits, !text.isEmpty, text.utf8.count <= zoneBytesMax, text.utf8.first != signs[0]
        else { return nil }
        return text
    }

    /// Validates an HTTP(S) URL without a path, and removes a trailing slash.
    private static func site(_ text: String) -> String? {
        guard !text.isEmpty else { return text }
        let site = text.hasSuffix("/") ? String(text.dropLast()) : text
        let host = site.drop { $0 != "/" }.dropFirst(2)
        let isURL = site.hasPrefix("https://") || site.hasPrefix("http://")
        let isPlain = host.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        guard isURL, isPlain, !host.isEmpty, !host.contains("/"),
            text.utf8.count <= SystemLimits.addressBytesMax
        else { return nil }
        return site
    }

    /// Validates a relay URL. It must not contain a password, because all staff can read the
    /// settings.
    static func relayURL(_ text: String) -> String? {
        guard !text.isEmpty else { return text }
        let isURL = text.hasPrefix("smtp://") || text.hasPrefix("smtps://")
        let rest = text.drop { $0 != "/" }.dropFirst(2)
        let login = rest.lastIndex(of: "@").map { rest[..<$0] } ?? ""
        let isPlain = rest.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        guard isURL, isPlain, !rest.isEmpty, !login.contains(":"),
            text.utf8.count <= SystemLimits.addressBytesMax
        else { return nil }
        return text
    }

    /// Validates an absolute path without control characters. Each node finds out for itself
    /// whether the directory exists.
    private static func directory(_ text: String) -> String? {
        let isPlain = text.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7F }
        let isAbsolute = text.utf8.first == UInt8(ascii: "/")
        return isAbsolute && isPlain && text.utf8.count <= SystemLimits.addressBytesMax ? text : nil
    }

    /// ITU-T E.164: a country code has one to three digits and never begins with 0.
    private static func countryCode(_ text: String) -> String? {
        let isNumber = text.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
        return isNumber && text.utf8.count <= 3 && !text.hasPrefix("0") ? text : nil
    }

    private static func queueID(_ text: String) -> QueueID? {
        do {
            try IDText.check(text, field: "default-queue")
        } catch {
            return nil
        }
        return QueueID(text)
    }

    /// The descriptions of all settings, in the order of `rows`.
    package static var descriptions: [Description] { rows.map(\.description) }

    /// The first cluster version in which a setting can be set. `.first` for an unknown name.
    package static func version(of name: String) -> ClusterVersion {
        rows.first { TextKey($0.description.name) == TextKey(name) }?.since ?? .first
    }

    /// Changes one setting. An empty value restores the default.
    /// - Throws: `.notFound` for an unknown name, or `.invalid` with the setting's name and
    ///   expected format. `SystemState` and the node check separately whether a queue or time zone
    ///   exists.
    package mutating func set(_ name: String, to value: String) throws(SystemRefusal) {
        guard let row = Self.rows.first(where: { TextKey($0.description.name) == TextKey(name) })
        else {
            throw .notFound(field: "setting", id: String(name.prefix(64)))
        }
        let value = value.isEmpty ? row.description.defaultValue : value
        guard row.write(&self, value) else {
            throw .invalid(field: name, reason: "takes \(row.description.form)")
        }
    }

    /// Returns a setting's value in the format that `set` accepts, or nil for an unknown name. A
    /// secret is masked.
    package func value(of name: String) -> String? {
        Self.rows.first { TextKey($0.description.name) == TextKey(name) }?.shown(in: self)
    }

    /// All settings as `value(of:)` returns them, in the order of `rows`.
    package var rendered: [NamedValue] {
        Self.rows.map { NamedValue($0.description.name, $0.shown(in: self)) }
    }
}

extension ClusterSettings: ProtoWrapper {
    package var rawValue: SettingValues {
        // Omit a later version's setting unless it is set. Older nodes would reject it as unknown.
        let stored = Self.rows.filter {
            $0.since == .first || $0.read(self) != $0.description.defaultValue
        }
        return SettingValues(values: stored.map { NamedValue($0.description.name, $0.read(self)) })
    }

    /// Returns nil if a setting is unknown to this program or has an invalid value.
    package init?(rawValue: SettingValues) {
        self.init()
        for pair in rawValue.values {
            do { try set(pair.name, to: pair.value) } catch { return nil }
        }
    }
}
