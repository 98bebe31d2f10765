import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

/// The form of a trigger: its name, "When" with the test, and "Then".
extension TriggerPages {
    /// The test lists this many of its matches.
    private static let matchesMax = 50
    /// A list has at most 100 items, and none is longer than an address.
    private static let listBytesMax = 100 * SystemLimits.idBytesMax

    /// Returns the form for a trigger, or for a new one.
    func editor(of trigger: Trigger?) -> Editor<Trigger> {
        let name = Property<Trigger>.displayName(t, read: { $0.name }, write: { $0.name = $1 })
        let when = t("When all of these are true")
        return Editor(
            subject: trigger ?? Trigger(),
            isNew: trigger == nil,
            groups: [
                .init(properties: [name] + (trigger == nil ? [] : [position])),
                .init(title: when, properties: conditions, footer: test),
                .init(title: t("Then"), properties: actions),
                .init(title: t("Set custom fields"), isFolded: true, properties: fields.map(value)),
            ],
            finish: { changed, form in
                form.rejectDuplicate(changed.name, was: trigger?.name, among: triggers.map(\.name))
                if !changed.headerValue.isEmpty { _ = form.required("header") }
                if !changed.hasCondition {
                    form.reject("words", t("Fill in at least one condition."))
                }
                if !changed.hasAction {
                    form.reject("queue", t("Choose at least one action."))
                }
            }
        )
    }

    var conditions: [Property<Trigger>] {
        let channels = CaseChannel.allCases.map { ($0.label, t.word(for: $0)) }
        return [
            lines(
                "words",
                t("The subject or message contains"),
                \.words,
                hint: t(
                    "Words or phrases, separated by commas or lines. Any one is enough. Other forms of a word match too, unless it is in quotes."
                ),
                invalid: t("Each word or phrase needs a letter or a digit.")
            ),
            lines(
                "from",
                t("From", context: "trigger"),
                \.from,
                hint: t("Email addresses, domains or phone numbers, separated by commas or lines."),
                invalid: t("Enter addresses or domains, such as ann@example.com or example.com.")
            ),
            lines(
                "to",
                t("To", context: "trigger"),
                \.to,
                hint: t("Your addresses or phone numbers, separated by commas or lines."),
                invalid: t("Enter email addresses, or phone numbers with their country code.")
            ),
            Property(
                name: "channels",
                label: t("Channel"),
                control: Choices(options: channels),
                read: { String(items: $0.channels.map(\.label)) },
                write: { $0.channels = $1.items.compactMap(CaseChannel.init(label:)) }
            ),
            lines(
                "companies",
                t("The customer's company"),
                \.companies,
                splitsAtCommas: false,
                hint: t("As it is written in their profile, one on each line."),
                invalid: t("This value is not valid.")
            ),
            Property(
                "header",
                t("Email header"),
                TextControl(),
                \.header,
                refusals: [
                    .invalid: t("Enter a header's name without the colon, such as X-Spam-Flag.")
                ]
            ),
            Property("header-value", t("The header contains"), TextControl(), \.headerValue),
            Property("outside-hours", t("It arrives outside business hours"), \.outsideHours),
        ]
    }

    private var actions: [Property<Trigger>] {
        let unchanged = [("", t("Don't change"))]
        let priorities = Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) }
        return [
            Property(
                "queue",
                t("Queue"),
                Choice(options: unchanged + queues.fieldOptions),
                \.queue
            ),
            Property(
                name: "priority",
                label: t("Priority"),
                control: Choice(options: unchanged + priorities, hasNames: false),
                read: { $0.priority?.label ?? "" },
                write: { $0.priority = Priority(label: $1) }
            ),
            Property(
                name: "add-tags",
                label: t("Add tags"),
                control: TextControl(bytesMax: Self.listBytesMax),
                hint: t("Separate them with commas."),
                read: { String(items: $0.addTags) },
                write: { $0.addTags = Self.items(of: $1) { $0 == "," } }
            ),
            acknowledgement,
            Property("no-ai-agent", t("Skip the AI agent"), \.noAIAgent),
            Property(
                "trash",
                t("Move to the Trash as spam"),
                \.trash,
                hint: t("No email is sent. Supervisors can restore the case for 30 days.")
            ),
        ]
    }

    /// One list sets two values of the trigger. "-" stands for no acknowledgement.
    private var acknowledgement: Property<Trigger> {
        let texts = replies.filter { !$0.text.isEmpty }.map {
            ($0.name, t("Saved reply: \($0.name)"))
        }
        let options = [("", t("As the queue says")), ("-", t("Send no acknowledgement"))] + texts
        return Property(
            name: "acknowledgement",
            label: t("Acknowledgement"),
            control: Choice(options: options),
            hint: t(
                "“As the queue says” means the queue that the case ends up in, after all triggers."
            ),
            apiNames: ["no_acknowledgement"],
            read: { $0.noAcknowledgement ? "-" : $0.acknowledgement },
            write: { ($0.noAcknowledgement, $0.acknowledgement) = ($1 == "-", $1 == "-" ? "" : $1) }
        )
    }

    private var position: Property<Trigger> {
        Property(
            name: "position",
            label: t("Position"),
            control: NumberControl(1...max(1, triggers.count)),
            read: { "\($0.position)" },
            write: { $0.position = UInt32($1) ?? 0 }
        )
    }

    private func value(of field: CustomField) -> Property<Trigger> {
        let control: any Control =
            switch field.kind {
            case .choice:
                Choice(options: [("", t("Don't change"))] + field.choices.map { ($0, $0) })
            case .date: TextControl(kind: .line("date"))
            default: TextControl()
            }
        return Property(
            name: "field:\(field.name)",
            label: field.title,
            control: control,
            apiNames: [field.name],
            read: { $0.fields.first { $0.name == field.name }?.value ?? "" },
            write: { trigger, value in
                trigger.fields.removeAll { $0.name == field.name }
                if !value.isEmpty { trigger.fields.append(NamedValue(field.name, value)) }
            }
        )
    }

    /// A list with one item a line. Commas separate items too, except in names like "Acme, Inc.".
    private func lines(
        _ name: String,
        _ label: String,
        _ path: any WritableKeyPath<Trigger, [String]> & Sendable,
        splitsAtCommas: Bool = true,
        hint: String,
        invalid: String
    ) -> Property<Trigger> {
        Property(
            name: name,
            label: label,
            control: TextControl(
                kind: .paragraphs,
                bytesMax: Self.listBytesMax,
                attributes: #"spellcheck="false""#
            ),
            hint: hint,
            refusals: [.invalid: invalid],
            // A phrase from `casectl` may have a comma. Saving the form must not split it.
            read: {
                $0[keyPath: path].map { splitsAtCommas ? $0.replacing(",", with: " ") : $0 }
                    .joined(separator: "\n")
            },
            write: {
                $0[keyPath: path] = Self.items(of: $1) {
                    $0.isNewline || splitsAtCommas && $0 == ","
                }
            }
        )
    }

    private static func items(of text: String, separatedBy isEnd: (Character) -> Bool) -> [String] {
        text.split(whereSeparator: isEnd)
            .map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
            .filter { !$0.isEmpty }
    }

    /// The button "Test" and its result. The unseen button comes first, so that Enter still saves.
    private var test: HTML? {
        guard session.me.role == .supervisor else { return nil }
        let action = url("\(section.path)/test", ["name": query["name"]])
        return """
            <div class="row"><button class="unseen" tabindex="-1" aria-hidden="true"></button>\
            <button formaction="\(action)" data-command>\(t("Test"))</button>\
            <small>\(t("Lists the recent cases that match. Nothing is changed."))</small></div>\(triggerTest.map(matches))
            """
    }

    private func matches(_ test: TestTriggerResponse) -> HTML {
        let table = Table(
            label: t("Matching cases"),
            columns: [.init(title: t("Subject")), .init(title: t("Created"), isNumber: true)],
            rows: test.matches.prefix(Self.matchesMax).map { match in
                // A new tab keeps the unsaved form.
                [
                    """
                    <a class="link" href="/desk/all/\(match.id.description)" target="_blank" translate="no">\(match.title)</a>\
                    <small translate="no">\(match.from)</small>
                    """,
                    Frame.time(match.createdAtMs),
                ]
            }
        )
        let count = t("Matches among the last \(test.tested) cases: \(test.matches.count)")
        let cut: HTML? =
            test.matches.count > Self.matchesMax
            ? #"<p class="soft">\#(t("These are the newest \(Self.matchesMax) of \(test.matches.count)."))</p>"#
            : nil
        return
            #"<div class="card" id="matches" tabindex="-1" autofocus><h3>\#(count)</h3>\#(table)\#(cut)</div>"#
    }
}
