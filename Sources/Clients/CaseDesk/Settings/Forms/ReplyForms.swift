import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

/// The form of a saved reply, which is a macro if it has steps.
extension SettingsData {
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
                TextControl(kind: .paragraphs, bytesMax: RequestLimits.savedReplyBytesMax),
                \.text,
                hint: t(
                    "\("{customer}") becomes the customer's name, \("{first_name}") their first name, \("{agent}") the agent's name, and \("{number}") the case number."
                )
            ),
        ]
        return Editor(
            subject: reply ?? SavedReply(),
            entry: SettingsEntry.reply,
            isNew: reply == nil,
            groups: [
                .init(properties: properties),
                .init(title: t("Steps (make it a macro)"), properties: steps),
            ],
            finish: { new, form in
                form.rejectDuplicate(new.name, was: reply?.name, among: replies.map(\.name))
                guard new.text.isEmpty else { return }
                // The cluster would take a reply without text and steps for a removal.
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
                Choice(options: same + queueOptions),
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
