import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations

/// The forms that each change a part of a queue.
extension SettingsData {
    /// Returns the form for a queue's name, team and assignment, or for a new queue.
    func editor(of queue: Queue?) -> Editor<Queue> {
        let new = Queue.with { $0.team = defaultTeam }
        return Editor(
            subject: queue ?? new,
            entry: SettingsEntry.queue,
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
                if changed.aiFirst, !changed.aiSendsUnseen, queue?.aiFirst != true {
                    form.reject("ai-first", t("This needs AI agents that reply without review."))
                }
            }
        )
    }

    func hoursEditor(of queue: Queue) -> Editor<Queue> {
        let companyZone = settings["zone"] ?? ""
        let properties: [Property<Queue>] = [
            Property("hours", t("Business hours"), WeekGrid(), \.hours),
            Property(
                name: "zone",
                label: t("Time zone"),
                control: Choice.zones,
                read: { $0.zone.isEmpty ? companyZone : $0.zone },
                write: { $0.zone = $1 }
            ),
            Property(
                "holidays",
                t("Holidays"),
                Holidays(),
                \.holidays,
                hint: t("The queue is closed all day on these dates.")
            ),
        ]
        return editor(of: queue, [.init(properties: properties)])
    }

    func slaEditor(of queue: Queue) -> Editor<Queue> {
        let supervisors = staff.filter { $0.role == .supervisor }.map { ($0.name, $0.title) }
        let targets = Property<Queue>(
            "sla",
            t("SLA targets"),
            SLAGrid(),
            \.serviceLevels,
            hint: t(
                "An empty field means no target. A priority's own target replaces the one for all."
            ),
            apiNames: ["service_levels"]
        )
        var alerts = [
            Property<Queue>(
                "alert",
                t("Alert supervisors when a case is overdue"),
                \.callsForHelp,
                hint: t("The owner keeps the case. Urgent cases always alert supervisors."),
                apiNames: ["calls_for_help"]
            )
        ]
        if !supervisors.isEmpty {
            alerts.append(
                Property(
                    "helpers",
                    t("Supervisors to alert"),
                    Choices(options: supervisors),
                    \.helpers,
                    hint: t("If none is chosen, all supervisors of the queue's team are alerted.")
                )
            )
        }
        return editor(
            of: queue,
            [
                .init(properties: [targets]),
                .init(title: t("Supervisor alerts"), properties: alerts),
            ]
        )
    }

    func automaticEmailEditor(of queue: Queue) -> Editor<Queue> {
        let range = SystemLimits.slaTargetBounds
        let acknowledgement = Property<Queue>(
            "acknowledges",
            t("Acknowledge each email that opens a case"),
            \.acknowledges,
            hint: t("The customer learns at once that the email has arrived.")
        )
        let reminders: [Property<Queue>] = [
            Property(
                "remind-after",
                t("Remind the customer after"),
                DurationControl(units: [.days, .hours], range: range, empty: "never"),
                \.remindAfter,
                hint: t("Only working days count. Leave it empty to send no reminder.")
            ),
            Property(
                "reminder",
                t("Reminder text"),
                TextControl(kind: .paragraphs, bytesMax: RequestLimits.lineBytesMax),
                \.reminder,
                hint: t("Leave it empty for a standard text in the customer's language.")
            ),
            Property(
                "silence-after",
                t("Return the case to its owner after"),
                DurationControl(units: [.days, .hours], range: range),
                \.silenceAfter,
                hint: t("This also applies to a case that is parked without a date.")
            ),
        ]
        return editor(
            of: queue,
            [
                .init(title: t("Acknowledgement"), properties: [acknowledgement]),
                .init(title: t("When the customer does not reply"), properties: reminders),
            ]
        )
    }

    private func editor(of queue: Queue, _ groups: [Editor<Queue>.Group]) -> Editor<Queue> {
        Editor(subject: queue, entry: SettingsEntry.queue, groups: groups)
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
                Choice(options: teamOptions),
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
                apiNames: ["recipients"],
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
                name: "pends",
                label: t("Set a case to Pending after a reply"),
                control: Toggle(),
                apiNames: ["comment_pends"],
                read: { $0.commentPends != false ? "true" : "" },
                write: { $0.commentPends = !$1.isEmpty }
            ),
            Property(
                "signature",
                t("Signature"),
                TextControl.signature,
                \.signature,
                hint: t("Leave it empty for the company's signature.") + " " + placeholderHint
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
                hint: t("Only agents who have all of them are assigned cases automatically.")
            ),
            Property(
                "offer-time",
                t("Time to accept a call or chat"),
                DurationControl(units: [.minutes, .seconds], range: SystemLimits.offerTimeBounds),
                \.offerTime,
                hint: t("Then it is offered to the next agent.")
            ),
            Property(
                "absent-time",
                t("Unassign an offline owner's case after"),
                DurationControl(units: [.hours, .minutes], range: SystemLimits.slaTargetBounds),
                \.absentTime,
                hint: t("This applies while the customer waits. Only business hours count.")
            ),
        ]
    }

    private var builtInAIAgent: Property<Queue> {
        Property(
            "ai-agent",
            t("Let the AI agent answer first"),
            \.aiAgent,
            hint: t(
                "It answers new emails and chats only by quoting articles that may be sent automatically. It escalates everything else to this queue's agents."
            )
        )
    }

    private var aiAgents: [Property<Queue>] {
        [
            Property(
                "ai-sends-unseen",
                t("Let AI agents reply without review"),
                \.aiSendsUnseen,
                hint: t(
                    "Customers then get whatever a model invents or is talked into. Otherwise AI agents write drafts."
                )
            ),
            Property("ai-first", t("Offer new cases to AI agents first"), \.aiFirst),
        ]
    }

    /// A choice among the skills that queues and people have, with a field for new ones.
    func skills<Subject>(
        _ label: String,
        _ path: any WritableKeyPath<Subject, [String]> & Sendable,
        hint: String
    ) -> Property<Subject> {
        let known = Set(queues.flatMap(\.skills) + staff.flatMap(\.skills)).sorted()
        return Property(
            "skills",
            label,
            Choices(options: known.map { ($0, $0) }, more: t("New skills, separated by commas")),
            path,
            hint: hint,
            apiNames: ["required_skills"],
            refusals: [.invalid: t("Use only letters, digits and simple signs.")]
        )
    }
}
