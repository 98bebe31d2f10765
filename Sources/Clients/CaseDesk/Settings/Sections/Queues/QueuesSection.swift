import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations
import WebPages

extension SettingsSection {
    static let queues = SettingsSection(
        "queues",
        in: .workflow,
        title: Phrase("Queues"),
        summary: Phrase("Each case waits in a queue until it is assigned."),
        QueuePages.self
    )
}

/// The queues. Their hours, SLAs and automatic emails are tabs of those sections.
struct QueuePages: EntryPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]
    let teams: [Team]
    let staff: [User]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(
            request: calls.request,
            settings: calls.settings(),
            queues: calls.queues(),
            teams: calls.teams(),
            staff: calls.staff()
        )
    }

    var entries: [Queue] { queues }
    var addLabel: String { t("Add queue") }
    var auditLabels: [AuditLabel] { editor(of: Queue()).auditLabels }

    var list: HTML {
        let (options, usual) = (teams.fieldOptions, queues.defaultQueue(in: settings)?.name)
        return table(
            [t("Name"), t("Team"), t("Addresses")],
            queues.map { queue in
                let mark: HTML? =
                    queue.name == usual ? #" <span class="tag">\#(t("Default"))</span>"# : nil
                return [
                    "\(link(queue.title, .queues, queue.name))\(mark)",
                    names([queue.team], options),
                    SettingsPage.name(String(items: queue.addresses.map(Self.plain))),
                ]
            }
        ).html
    }

    func page(of queue: Queue) -> EditPage<Queue> {
        entryPage(queue, title: queue.title, remove: t("Remove queue"), before: links(of: queue))
    }

    private func links(of queue: Queue) -> HTML {
        let links = [SettingsSection.hours, .slas, .automaticEmails].map { section -> HTML in
            #"<a class="button" href="\#(url(section.path, ["queue": queue.name]))">\#(section.title(t))</a>"#
        }
        return #"<p class="buttons">\#(links)</p>"#
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? {
        if let reason = try await calls.obstacle(ofTrigger: { $0.names(queue: name) }) {
            return reason
        }
        if name == settings["default-queue"] {
            return t("This is the default queue. Choose another one under General first.")
        }
        if let macro = try await calls.replies().first(where: { $0.steps.queue == name }) {
            return t("The macro “\(macro.name)” transfers cases to this queue. Change it first.")
        }
        if let widget = try await calls.widgets().first(where: { $0.queue == name }) {
            return t(
                "The chat and web form “\(widget.name)” use this queue. Give them another queue first."
            )
        }
        return staff.first { $0.queues.contains(name) }.map {
            t("The AI agent \($0.title) works in this queue. Take it off the queue first.")
        } ?? t("This queue has cases that are not closed. Transfer or close them first.")
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        if said.change.added { return t.markup("\(who) added the queue \(what).") }
        if said.change.removed { return t.markup("\(who) removed the queue \(what).") }
        return switch said.field {
        case "display_name": t.markup("\(who) renamed the queue \(what).")
        case "signature": t.markup("\(who) changed the signature of the queue \(what).")
        case "business_hours": t.markup("\(who) changed the business hours of the queue \(what).")
        case "holidays": t.markup("\(who) changed the holidays of the queue \(what).")
        case "sla_targets": t.markup("\(who) changed the SLA targets of the queue \(what).")
        case "addresses": t.markup("\(who) changed the addresses of the queue \(what).")
        case "team": t.markup("\(who) changed the team of the queue \(what).")
        default: t.markup("\(who) changed the queue \(what).")
        }
    }

    /// Returns the form for a queue's name, team and assignment, or for a new queue.
    func editor(of queue: Queue?) -> Editor<Queue> {
        let new = Queue.with { $0.team = queues.defaultQueue(in: settings)?.team ?? "" }
        return Editor(
            subject: queue ?? new,
            isNew: queue == nil,
            groups: queue == nil
                ? [.init(properties: basics)]
                : [
                    .init(properties: basics), .init(title: t("Replies"), properties: replying),
                    .init(title: t("Assignment"), properties: assignment),
                    .init(title: t("AI agent"), properties: [builtInAIAgent]),
                    .init(title: t("Other AI agents"), isFolded: true, properties: aiAgents),
                ],
            finish: { changed, form in
                form.rejectDuplicate(changed.title, was: queue?.title, among: queues.map(\.title))
                if changed.aiFirst, !changed.aiAutoReply, queue?.aiFirst != true {
                    form.reject("ai-first", t("This needs AI agents that reply without review."))
                }
            }
        )
    }

    /// Shows a queue's address without its scheme, except a chat widget's.
    static func plain(address: String) -> String {
        ContactURI.address(in: address) ?? String(address.trimmingPrefix("tel:"))
    }

    private var basics: [Property<Queue>] {
        let countryCode = settings["country-code"] ?? ""
        let addresses = LineList(shown: { Self.plain(address: $0) }) { text, t in
            ContactURI.normalized(text, countryCode: countryCode) == nil
                ? t("“\(text)” is not an email address or a phone number with its country code.")
                : nil
        }
        return [
            .displayName(t, read: { $0.title }, write: { $0.displayName = $1 }),
            Property(
                "team",
                t("Team"),
                Choice(options: teams.fieldOptions),
                \.team,
                hint: t("Its members see the queue's cases and are assigned them.")
            ),
            Property(
                "addresses",
                t("Addresses"),
                addresses,
                \.addresses,
                hint: t(
                    "Emails and calls to these addresses and numbers arrive here. One on each line."
                ),
                refusals: [
                    .exists: t("Another queue has one of these addresses."),
                    .inUse: t("A teammate signs in with one of these addresses."),
                ]
            ),
        ]
    }

    private var replying: [Property<Queue>] {
        [
            Property(
                name: "keep-open",
                label: t("Keep a case Open after a reply, instead of Pending"),
                control: Toggle(),
                read: { $0.keepOpen ? "true" : "" },
                write: { $0.keepOpen = !$1.isEmpty }
            ),
            Property(
                "signature",
                t("Signature"),
                TextControl.signature,
                \.signature,
                hint: t("Leave it empty for the company's signature.") + " "
                    + TextControl.placeholderHint(t)
            ),
        ]
    }

    private var assignment: [Property<Queue>] {
        [
            Property(
                "chats-only",
                t("Auto-assign chats only"),
                \.chatsOnly,
                hint: t("Other cases wait under Unassigned until an agent takes them.")
            ),
            skills(
                t("Required skills"),
                \.skills,
                known: queues.flatMap(\.skills) + staff.flatMap(\.skills),
                hint: t("Only agents who have all of them are assigned cases automatically.")
            ),
            Property(
                "accept-timeout",
                t("Time to accept a call or chat"),
                DurationControl(
                    units: [.minutes, .seconds],
                    range: SystemLimits.acceptTimeoutBounds
                ),
                \.acceptTimeout,
                hint: t("Then it is offered to the next agent.")
            ),
            Property(
                "unassign-after",
                t("Unassign an offline assignee's case after"),
                DurationControl(units: [.hours, .minutes], range: SystemLimits.slaTargetBounds),
                \.unassignAfter,
                hint: t("This applies while the customer waits. Only business hours count.")
            ),
        ]
    }

    private var builtInAIAgent: Property<Queue> {
        Property(
            "ai-agent",
            t("Let the AI agent offer articles"),
            \.aiAgent,
            hint: t(
                "Emails get up to three articles in their acknowledgement, and go to your agents as usual. In a chat it replies first, and escalates unless the visitor says that an article helped."
            )
        )
    }

    private var aiAgents: [Property<Queue>] {
        [
            Property(
                "ai-auto-reply",
                t("Let AI agents reply without review"),
                \.aiAutoReply,
                hint: t(
                    "Customers then get whatever a model invents or is talked into. Otherwise AI agents write drafts."
                )
            ),
            Property("ai-first", t("Offer new cases to AI agents first"), \.aiFirst),
        ]
    }
}

extension Queue: SettingsEntry {
    func identifier(avoiding taken: Set<String>) -> String {
        SettingsCalls.identifier(displayName, or: "queue", taken)
    }
}

extension [Queue] {
    var fieldOptions: [Field.Option] { map { ($0.name, $0.title) } }

    func defaultQueue(in settings: SettingTexts) -> Queue? {
        first { $0.name == settings["default-queue"] }
    }
}

extension SettingsContent {
    /// A choice among the `known` skills, with a field for new ones.
    func skills<Subject>(
        _ label: String,
        _ path: any WritableKeyPath<Subject, [String]> & Sendable,
        known: [String],
        hint: String
    ) -> Property<Subject> {
        let options: [Field.Option] = Set(known).sorted().map { ($0, $0) }
        return Property(
            "skills",
            label,
            Choices(options: options, more: t("New skills, separated by commas")),
            path,
            hint: hint,
            refusals: [.invalid: t("Use only letters, digits and simple signs.")]
        )
    }
}
