import CaseClient
import CaseDirectory
import CaseModel
import Primitives
import Translations

/// The form for a queue. `RuleForms.swift` has those for its hours, SLA and automatic emails.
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
