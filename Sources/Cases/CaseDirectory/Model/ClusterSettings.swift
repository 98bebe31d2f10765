import CaseAPI
import CaseModel
import Primitives

/// Cluster-wide settings that an admin can change at run time.
package struct ClusterSettings: Hashable, Sendable {
    /// How long the customer can reopen a resolved case before it closes.
    package internal(set) var reopenWindow = TimeSpan.days(7)
    /// How long a chat's replies wait for the visitor to see them before they leave by email.
    package internal(set) var chatEmailDelay = TimeSpan.seconds(120)
    /// How long a chat's visitor waits for the built-in AI agent before the chat rings.
    package internal(set) var aiChatWait = TimeSpan.seconds(3)
    /// The schedule of the nightly job that archives closed cases.
    package internal(set) var archiveTime = ArchiveSchedule.daily(minute: 120)
    /// The cluster's time zone, by its name in the zone database.
    package var timeZone: String { rules.service.hours.timeZone }
    /// The company's SLA, business hours and automatic emails. `SystemState.rules(of:)` adds what a
    /// queue overrides.
    package internal(set) var rules = QueueRules()
    /// How long results are remembered under idempotency keys.
    package internal(set) var keyRetention = TimeSpan.days(1)
    /// How long a shard keeps the items of its change feed.
    package internal(set) var feedRetention = TimeSpan.days(7)
    /// The queue for incoming emails, chats and calls whose recipient address belongs to no queue.
    package internal(set) var defaultQueue = QueueID("default")

    /// The country calling code that is assumed for incoming phone numbers without one. Empty if
    /// not set.
    package internal(set) var countryCode = ""

    /// The rate limit for each staff member or intake channel, in API calls per second per node.
    package internal(set) var staffRate: Int64 = 2_000
    /// The rate limit for each requester, in calls per second per node.
    package internal(set) var requesterRate: Int64 = 50
    /// The limit for each requester's messages and other changes, in MiB per hour per node.
    package internal(set) var requesterBudget: Int64 = 2

    /// The load balancers that are believed about a browser's address, as `AddressRange` reads them.
    package internal(set) var trustedProxies: [String] = []

    /// Whether webhooks may reach private networks and the nodes' own machines.
    package internal(set) var allowsPrivateWebhooks = false
    /// The URL of a customer in the CRM, with placeholders; see `CRMLink`. May be empty.
    package internal(set) var crmLink = ""

    /// The destination of outgoing email: an SMTP relay's URL without a password, or the absolute
    /// path of a directory. If empty, no email is sent.
    package internal(set) var emailRelay = ""
    /// The web UI's public URL, without a path. If empty, emails contain no link to the web UI.
    package internal(set) var publicURL = ""
    /// The help desk's name as shown to customers.
    package internal(set) var companyName = ""
    /// The color of emails and public pages, as `#rrggbb`.
    package internal(set) var brandColor = Brand.usualColor
    /// The URL of the company's own site. May be empty.
    package internal(set) var website = ""
    /// The name in the From of a person's reply, with placeholders. Empty for the usual one.
    package internal(set) var senderName = ""
    /// The signature of the queues that have none of their own, with placeholders.
    package internal(set) var signature = ""
    /// The code of the language of emails to customers whose own language is not known.
    package internal(set) var language = "en"
    /// Whether customers are asked for a rating, and a solution's email asks if it helped.
    package internal(set) var asksSatisfaction = true
    /// Whether nodes mask payment card numbers in incoming texts.
    package internal(set) var masksCardNumbers = true
    /// Whether the desk offers admins the setup checklist.
    package internal(set) var showsChecklist = true
    /// The maximum number of emails per minute that the cluster sends to the relay, or 0 for no
    /// limit.
    package internal(set) var emailRate: Int64 = 0
    /// Whether a reply's return address contains a tag that identifies the reply, as in
    /// `support+ID@example.com`.
    package internal(set) var emailReturnTags = true
    /// The maximum number of automatic emails per address and hour.
    package internal(set) var automaticEmails: Int64 = 4
    /// The maximum number of acknowledgement emails per hour for the whole help desk.
    package internal(set) var acknowledgements: Int64 = 200
    /// The names that the help desk's mail server uses in Authentication-Results headers, in lower
    /// case.
    package internal(set) var trustedEmailServers: [String] = []
    /// The help desk's email domains, in lower case. If empty, the domains of the queues' addresses
    /// are used.
    package internal(set) var emailDomains: [String] = []
    /// The addresses of web forms and mailing groups that send email on behalf of customers, in
    /// lower case.
    package internal(set) var emailForms: [String] = []
    /// How many years a closed case is kept before it is erased. 0 keeps cases forever.
    package internal(set) var eraseAfterYears: UInt32 = 0
    /// The maximum number of visitors' new cases from one network address, in 10 minutes, per node.
    package internal(set) var visitorCases: Int64 = 10
    /// The maximum number of unsigned visitors' new cases in one widget, in an hour, per node.
    package internal(set) var widgetCases: Int64 = 300
    /// The budget of the cases above `widgetCases` that wait for review, in the whole cluster. See
    /// `CaseLimits.suspendedSize`.
    package internal(set) var suspendedCases: Int64 = 2_000
    /// The maximum number of lines in one chat, in a minute, per node.
    package internal(set) var visitorLines: Int64 = 30
    /// The maximum size of a visitor's message in bytes.
    package internal(set) var visitorLineBytes: Int64 = 4_096

    /// The server that computes embeddings, for better suggestions.
    package internal(set) var embeddings = ModelEndpoint()
    /// The server of the language model that writes drafts and summaries.
    package internal(set) var languageModel = ModelEndpoint()

    /// Creates the default settings.
    package init() {}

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

    struct Row: Sendable {
        let description: Description
        let read: @Sendable (ClusterSettings) -> String
        /// Parses and stores a value. Returns false if the value is invalid. Nil for a `QueueRule`,
        /// which `QueueRules` parses.
        let write: (@Sendable (inout ClusterSettings, String) -> Bool)?

        /// The value as staff may see it.
        func shown(in settings: ClusterSettings) -> String {
            let value = read(settings)
            return secretNames.contains(description.name) ? ModelEndpoint.mask(value) : value
        }
    }

    package static let reopenBounds = TimeSpan.seconds(1)...TimeSpan.days(365)
    package static let chatDelayBounds = TimeSpan.seconds(1)...TimeSpan.seconds(3_600)
    package static let aiWaitBounds = TimeSpan.seconds(1)...CaseLimits.assistantTimeMax
    package static let keyBounds = TimeSpan.days(1)...TimeSpan.days(90)
    package static let lineBounds: ClosedRange<Int64> = 100...65_536
    package static let feedBounds = TimeSpan.seconds(1)...TimeSpan.days(90)

    /// The descriptions of all settings, in the order of `rows`.
    package static var descriptions: [Description] { rows.map(\.description) }

    /// Changes one setting. An empty value restores the default.
    /// - Throws: `.notFound` for an unknown name, or `.invalid` with the setting's name and
    ///   expected format. `SystemState` and the node check separately whether a queue or time zone
    ///   exists.
    package mutating func set(_ name: String, to value: String) throws(SystemRefusal) {
        guard name != QueueRules.offsetsName else { return rules.setOffsets(value) }
        guard let row = Self.rows.first(where: { TextKey($0.description.name) == TextKey(name) })
        else {
            throw .notFound(field: "setting", id: String(name.prefix(64)))
        }
        let value = value.isEmpty ? row.description.defaultValue : value
        if let rule = QueueRule(rawValue: name) {
            do throws(SystemRefusal) {
                return try rules.set(rule, to: value)
            } catch {
                var reason = "takes \(row.description.form)"
                if case .invalid(_, let exact) = error { reason = exact }
                throw .invalid(field: name, reason: reason)
            }
        }
        guard row.write?(&self, value) == true else {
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
        let values = Self.rows.map { NamedValue($0.description.name, $0.read(self)) }
        return SettingValues(values: values + [rules.offsets])
    }

    /// Returns nil if a setting is unknown to this program or has an invalid value.
    package init?(rawValue: SettingValues) {
        self.init()
        for pair in rawValue.values {
            do { try set(pair.name, to: pair.value) } catch { return nil }
        }
    }
}
