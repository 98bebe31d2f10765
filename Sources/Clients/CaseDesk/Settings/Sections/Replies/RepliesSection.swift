import CaseClient
import CaseDirectory
import CaseLabels
import CommonMark
import Translations
import WebPages

extension SettingsSection {
    static let replies = SettingsSection(
        "saved-replies",
        in: .workflow,
        title: Phrase("Saved replies and macros"),
        summary: Phrase(
            "Agents insert these texts into their replies. One with steps is a macro, and also changes the case."
        ),
        isForSupervisors: true,
        SavedReplyPages.self
    )
}

/// The saved replies. One with steps is a macro.
struct SavedReplyPages: EntryPages {
    /// A saved reply's row shows this many characters of its text.
    private static let excerptLength = 120

    let request: SettingsRequest
    let replies: [SavedReply]
    let queues: [Queue]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, replies: calls.replies(), queues: calls.queues())
    }

    var entries: [SavedReply] { replies }
    var addLabel: String { t("Add saved reply") }
    var auditLabels: [AuditLabel] { editor(of: SavedReply()).auditLabels }

    var list: HTML {
        table(
            [t("Name"), t("Text"), t("Steps")],
            replies.map { reply in
                let excerpt = Markdown(message: reply.text).excerpt(count: Self.excerptLength)
                return [
                    link(reply.name, .replies, reply.name),
                    SettingsPage.name(excerpt),
                    "\(String(items: reply.steps.all.map { t.label(of: $0, among: queues) }))",
                ]
            },
            empty: t("There are no saved replies yet.")
        ).html
    }

    func page(of reply: SavedReply) -> EditPage<SavedReply> {
        entryPage(reply, title: reply.name, remove: t("Remove saved reply"))
    }

    func obstacle(toRemoving name: String, _ calls: SettingsCalls) async throws -> String? {
        try await calls.obstacle(ofTrigger: { $0.savedReply == name })
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who, what) = (said.t, said.who, said.what)
        return said.choose(
            added: t.markup("\(who) added the saved reply \(what)."),
            removed: t.markup("\(who) removed the saved reply \(what)."),
            changed: t.markup("\(who) changed the saved reply \(what).")
        )
    }

    func editor(of reply: SavedReply?) -> Editor<SavedReply> {
        let properties: [Property<SavedReply>] = [
            Property(
                "name",
                t("Name"),
                TextControl(isRequired: true),
                \.name,
                hint: t("Agents find it by typing / and this name in a reply.")
            ),
            Property(
                "text",
                t("Text"),
                TextControl(
                    kind: .richText(RichText()),
                    bytesMax: RequestLimits.savedReplyBytesMax
                ),
                \.text,
                hint: t(
                    "\("{customer}") becomes the customer's name, \("{first_name}") their first name, \("{agent}") the agent's name, and \("{number}") the case number."
                )
            ),
        ]
        return Editor(
            subject: reply ?? SavedReply(),
            isNew: reply == nil,
            groups: [
                .init(properties: properties),
                .init(title: t("Steps (make it a macro)"), properties: steps),
            ],
            finish: { new, form in
                form.rejectDuplicate(new.name, was: reply?.name, among: replies.map(\.name))
                guard new.text.isEmpty else { return }
                if new.steps.isEmpty {
                    form.reject("text", t("Write a text, or choose a step."))
                } else if new.steps.status == .pending {
                    form.reject("text", t("Pending needs a text, for the customer to answer."))
                }
            }
        )
    }

    private var steps: [Property<SavedReply>] {
        let same: [Field.Option] = [("", t("No change"))]
        let limit = RequestLimits.stepsMax
        let tooMany = t("Enter at most \(limit) tags.")
        return [
            Property(
                "add-tags",
                t("Add tags"),
                TagList(),
                \.steps.addTags,
                hint: t("Separate tags with commas."),
                refusals: [.tooMany: tooMany]
            ),
            Property(
                "remove-tags",
                t("Remove tags"),
                TagList(),
                \.steps.removeTags,
                refusals: [
                    .tooMany: tooMany, .invalid: t("A macro can't add and remove the same tag."),
                ]
            ),
            Property(
                name: "priority",
                label: t("Set priority"),
                control: Choice(
                    options: same
                        + Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) },
                    hasNames: false
                ),
                read: { $0.steps.priority?.label ?? "" },
                write: { $0.steps.priority = Priority(label: $1) }
            ),
            Property(
                "queue",
                t("Transfer to queue"),
                Choice(options: same + queues.fieldOptions),
                \.steps.queue
            ),
            Property(
                name: "status",
                label: t("Set status"),
                control: Choice(
                    options: same + MacroSteps.statuses.map { ($0.label, t.word(for: $0)) },
                    hasNames: false
                ),
                refusals: [
                    .invalid: t(
                        "A transfer makes the case New. Choose a queue or a status, not both."
                    )
                ],
                read: { $0.steps.status?.label ?? "" },
                write: { $0.steps.status = CaseStatus(label: $1) }
            ),
        ]
    }
}

/// Tags on one line, with commas between them.
private struct TagList: Control {
    func stored(from form: inout Form, named name: String) -> String {
        LineList().stored(from: &form, named: name)
    }

    func html(_ field: Field) -> HTML { TextControl().html(field) }
}

extension SavedReply: SettingsEntry {}
