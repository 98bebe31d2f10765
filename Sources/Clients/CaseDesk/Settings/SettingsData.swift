import CaseClient
import Foundation
import Translations
import WebPages

/// The request for a settings page, and what the cluster has stored. Forms and pages are functions
/// of it. A list that the section does not need stays empty.
struct SettingsData: Sendable {
    private static let backBytesMax = 200

    let session: Session
    var section: SettingsSection
    /// The parameters of the URL.
    var query = FormValues()
    /// The `scheme://host:port` under which the browser reached the desk.
    var origin = ""
    /// The browser's network address, as the limits on visitors see it.
    var browserAddress = ""
    /// A new idempotency key for the page's forms.
    var key = ""

    /// The directory's version before the lists were read.
    var version: UInt64 = 0
    var settings: [String: String] = [:]
    var queues: [Queue] = []
    var teams: [Team] = []
    /// People and programs, without customers.
    var staff: [Principal] = []
    var replies: [SavedReply] = []
    var fields: [CustomField] = []
    /// In the order in which they run.
    var triggers: [Trigger] = []
    /// The result of "Test" on a trigger's form.
    var triggerTest: TestTriggerResponse?
    var widgets: [Widget] = []
    var webhooks: [Webhook] = []
    /// The deliveries of the webhook that the URL names.
    var deliveries = WebhookDeliveries()
    /// True if the help desk can send email to the visitors of `widget`.
    var sendsEmail = true
    /// The tokens that are still valid.
    var tokens: [Token] = []
    var status: StatusResponse?
    /// The removal that the user has just made, and may undo.
    var removal: DirectoryChange?

    var t: Language { session.t }

    var defaultQueue: Queue? { queues.first { $0.name == settings["default-queue"] } }
    /// The widget that the URL names, or the first if it names none.
    var widget: Widget? { widgets.first { query["name"].isEmpty || $0.name == query["name"] } }
    var defaultTeam: String { defaultQueue?.team ?? "" }
    var queueOptions: [Field.Option] { queues.map { ($0.name, $0.title) } }
    var teamOptions: [Field.Option] { teams.map { ($0.name, $0.title) } }

    /// The page that sent the user here, such as the setup checklist. Only a path of this site is
    /// accepted, so that a link can't make a saved form lead to another site.
    var back: String? {
        let path = query["back"]
        let isPlain = path.utf8.allSatisfy {
            (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\")
        }
        let isLocal = path.hasPrefix("/") && !path.hasPrefix("//")
        return isPlain && isLocal && path.utf8.count <= Self.backBytesMax ? path : nil
    }

    /// Returns a URL that keeps the way `back`. The default is this section's page.
    func url(_ path: String? = nil, _ parameters: KeyValuePairs<String, String> = [:]) -> String {
        let pairs = parameters.map { ($0.key, $0.value) } + (back.map { [("back", $0)] } ?? [])
        let unreserved = CharacterSet(charactersIn: "-._~@/").union(.alphanumerics)
        let query = pairs.map {
            "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: unreserved) ?? "")"
        }
        return (path ?? section.path) + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
    }

    func url(of section: SettingsSection, named name: String) -> String {
        url(section.path, ["name": name])
    }
}

extension Team {
    /// The display name, or `name` if there is none.
    var title: String { displayName.isEmpty ? name : displayName }
}
