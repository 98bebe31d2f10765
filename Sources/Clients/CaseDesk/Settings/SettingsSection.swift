import CaseClient
import Translations

/// A part of the settings. Its folder in `Sections` holds its data, forms, routes, audit words,
/// styles and scripts.
struct SettingsSection: Equatable, Sendable {
    /// A new section is a folder and a line here. Each group lists its sections in this order.
    static let all: [SettingsSection] = [
        .general,
        .brand,
        .hours,
        .people,
        .teams,
        .singleSignOn,
        .mailboxes,
        .email,
        .automaticEmails,
        .chat,
        .form,
        .telephone,
        .blocked,
        .queues,
        .slas,
        .fields,
        .replies,
        .triggers,
        .tokens,
        .webhooks,
        .crm,
        .integrations,
        .models,
        .limits,
        .visitors,
        .retention,
        .security,
        .backup,
        .storage,
        .importing,
        .audit,
    ]

    /// The last part of the section's URL.
    let name: String
    let group: SettingsGroup
    private let heading: Phrase
    private let sentence: Phrase?
    /// Supervisors manage the rules of daily work, and admins everything.
    let isForSupervisors: Bool
    let pages: any SectionPages.Type

    init(
        _ name: String,
        in group: SettingsGroup,
        title: Phrase,
        summary: Phrase? = nil,
        isForSupervisors: Bool = false,
        _ pages: any SectionPages.Type
    ) {
        self.name = name
        self.group = group
        self.heading = title
        self.sentence = summary
        self.isForSupervisors = isForSupervisors
        self.pages = pages
    }

    static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    /// The sections that a user may open.
    static func all(for me: User) -> [SettingsSection] { all.filter { $0.isOpen(to: me) } }

    func isOpen(to me: User) -> Bool {
        me.isAdmin || (isForSupervisors && me.role == .supervisor)
    }

    var path: String { "/settings/\(name)" }

    func title(_ t: Language) -> String { t(heading) }

    /// The sentence below the page's title. Empty if the title says it all.
    func summary(_ t: Language) -> String { sentence.map { t($0) } ?? "" }
}

/// A heading of the menu and of the overview.
enum SettingsGroup: CaseIterable {
    case company, people, channels, workflow, apps, advanced

    func words(_ t: Language) -> (title: String, summary: String) {
        switch self {
        case .company: (t("Company"), t("Who you are, and when you are open"))
        case .people: (t("People"), t("Who works here"))
        case .channels: (t("Channels"), t("How customers reach you"))
        case .workflow: (t("Workflow"), t("How cases are sorted and answered"))
        case .apps: (t("Apps"), t("Connections to other systems"))
        case .advanced: (t("Advanced"), t("Limits, data and records"))
        }
    }
}

/// The data of one section, and the pages and routes that use it.
///
/// Most sections adopt `SettingsFormPages` or `EntryPages`, which bring the routes.
protocol SectionPages: SettingsContent {
    /// Reads only what the section's pages show.
    static func load(_ calls: SettingsCalls) async throws -> Self
    static func add(_ routes: SectionRoutes)
    /// The audit log's words for the changes that the section makes.
    static var audit: [AuditDescriptions] { get }
}
