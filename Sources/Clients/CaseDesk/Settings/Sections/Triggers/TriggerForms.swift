import CaseClient
import CaseDirectory
import CaseLabels
import Translations
import WebPages

/// The form of a trigger: its name, "When", the conditions, the actions and the test. It has the fields
/// of all moments, and `triggers.css` shows those of the chosen one, so it needs no script.
extension TriggerPages {
    /// The test lists this many of its matches.
    private static let matchesMax = 50
    /// A list has at most 100 items, and none is longer than an address.
    private static let listBytesMax = 100 * SystemLimits.idBytesMax

    /// Returns the form for a trigger, or for a new one.
    func editor(of trigger: Trigger?) -> Editor<Trigger> {
        let name = Property<Trigger>.displayName(t, read: { $0.name }, write: { $0.name = $1 })
        let subject = trigger ?? Trigger()
        let (moment, usual, rare) = (self.moment, usualConditions, rareConditions)
        let (actions, values) = (self.actions, fields.map(value))
        func isUnused(_ properties: [Property<Trigger>]) -> Bool {
            properties.allSatisfy { $0.read(subject).isEmpty }
        }
        let all = moment + usual + rare + actions
        return Editor(
            subject: subject,
            isNew: trigger == nil,
            groups: [
                .init(properties: [name] + (trigger == nil ? [] : [position]) + moment),
                .init(title: t("If all of these are true"), properties: usual),
                .init(title: t("More conditions"), isFolded: isUnused(rare), properties: rare),
                .init(title: t("Then"), properties: actions, footer: test),
                .init(
                    title: t("Set custom fields"),
                    isFolded: isUnused(values),
                    properties: values
                ),
            ],
            finish: { changed, form in
                form.rejectDuplicate(changed.name, was: trigger?.name, among: triggers.map(\.name))
                // A hidden field keeps what was typed for another moment.
                for property in all
                where Self.moments(of: property)?.contains(changed.runsOn) == false {
                    property.write(&changed, "")
                }
                complete(&changed, &form)
            }
        )
    }

    private func complete(_ trigger: inout Trigger, _ form: inout Form) {
        let (when, hadStatuses) = (trigger.runsOn, !trigger.statuses.isEmpty)
        trigger.statuses.removeAll { !when.statuses.contains($0) }
        if hadStatuses, trigger.statuses.isEmpty {
            form.reject("statuses", t("Choose at least one value."))
        }
        if trigger.lacksStatus {
            form.reject("statuses", t("Choose the status in which the case waits."))
        }
        if when == .updated, trigger.changes.isEmpty {
            form.reject("changes", t("Choose at least one value."))
        }
        if when == .timeInStatus { _ = form.required("hours") }
        if !trigger.headerValue.isEmpty { _ = form.required("header") }
        if when == .created, !trigger.hasCondition {
            form.reject("words", t("Fill in at least one condition."))
        }
        if !trigger.hasAction { form.reject("priority", t("Choose at least one action.")) }
    }

    private static func moments(of property: Property<Trigger>) -> [TriggerWhen]? {
        TriggerWhen.fitting[property.name.replacing("-", with: "_")]
    }

    /// Marks the properties that go with only some moments.
    private func fitted(_ properties: [Property<Trigger>]) -> [Property<Trigger>] {
        properties.map { property in
            var marked = property
            marked.attributes = Self.moments(of: property)?.attribute
            return marked
        }
    }

    /// All that a test needs.
    var conditions: [Property<Trigger>] { moment + usualConditions + rareConditions }

    private var moment: [Property<Trigger>] {
        let moments = TriggerWhen.allCases.map { ($0.label, t.option(for: $0)) }
        let changes = ChangedValue.allCases.map { ($0.label, t.option(for: $0)) }
        return fitted([
            Property(
                name: "when",
                label: t("When", context: "trigger"),
                control: Choice(options: moments, hasNames: false),
                read: { $0.runsOn.label },
                write: { $0.when = TriggerWhen(label: $1) }
            ),
            Property(
                name: "changes",
                label: t("One of these has changed"),
                control: Choices(options: changes),
                read: { String(items: $0.changes.map(\.label)) },
                write: { $0.changes = $1.items.compactMap(ChangedValue.init(label:)) }
            ),
            Property(
                name: "hours",
                label: t("Hours in the status"),
                control: NumberControl(1...Trigger.hoursMax, empty: ""),
                hint: t(
                    "Choose the status below. The trigger acts once each time a case stays in it so long."
                ),
                read: { $0.hours == 0 ? "" : "\($0.hours)" },
                write: { $0.hours = UInt32($1) ?? 0 }
            ),
            Property("business-hours", t("Count only business hours"), \.businessHours),
        ])
    }

    private var usualConditions: [Property<Trigger>] {
        let people = staff.filter { [.agent, .supervisor, .aiAgent].contains($0.role) }
        let assignees = options(
            people,
            keeping: (entry?.assignees ?? []) + (entry?.notAssignees ?? [])
        )
        let ratings = t.ratingWords.enumerated().map { rating -> Field.Option in
            ("\(rating.offset + 1)", rating.element)
        }
        return fitted([
            lines(
                "words",
                t("The message contains"),
                \.words,
                hint: t(
                    "Words or phrases, separated by commas or lines. Any one is enough. Other forms of a word match too, unless it is in quotes. The subject counts only when a case is created."
                ),
                invalid: t("Each word or phrase needs a letter or a digit.")
            ),
            condition(
                "statuses",
                t("Status"),
                StatusChoices(t),
                \.statuses,
                \.notStatuses,
                text: { $0.label },
                value: { CaseStatus(label: $0) }
            ),
            condition(
                "priorities",
                t("Priority"),
                Choices(options: priorities),
                \.priorities,
                \.notPriorities,
                text: { $0.label },
                value: { Priority(label: $0) }
            ),
            condition(
                "queues",
                t("Queue"),
                Choices(options: queues.fieldOptions),
                \.queues,
                \.notQueues,
                text: { $0 },
                value: { $0 }
            ),
            condition(
                "assignees",
                t("Assignee"),
                Choices(
                    options: [(Trigger.unassigned, t("Unassigned", context: "case"))] + assignees
                ),
                \.assignees,
                \.notAssignees,
                text: { $0 },
                value: { $0 }
            ),
            condition(
                "ratings",
                t("Rating"),
                Choices(options: ratings),
                \.ratings,
                \.notRatings,
                text: { "\($0)" },
                value: { UInt32($0) }
            ),
        ])
    }

    private var rareConditions: [Property<Trigger>] {
        let channels = CaseChannel.allCases.map { ($0.label, t.word(for: $0)) }
        let properties: [Property<Trigger>] = [
            tags("tags", t("Has one of these tags"), \.tags),
            tags("not-tags", t("Has none of these tags"), \.notTags),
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
            Property("outside-hours", t("It is outside business hours"), \.outsideHours),
            company,
        ]
        return fitted(properties + fields.map { condition(on: $0) })
    }

    private var actions: [Property<Trigger>] {
        let unchanged: [Field.Option] = [("", t("Don't change"))]
        let none: [Field.Option] = [("", t("None", context: "no value"))]
        let people = staff.filter { $0.role == .agent || $0.role == .supervisor }
        let texts: [Field.Option] = replies.filter { !$0.text.isEmpty }.map { ($0.name, $0.name) }
        let newReply = url("/settings/saved-replies/new")
        let write: HTML =
            #"<a class="link" href="\#(newReply)" target="_blank">\#(t("Add saved reply"))</a>"#
        let receivers: [Field.Option] = webhooks.map { ($0, $0) }
        return fitted([
            Property(
                name: "priority",
                label: t("Set the priority"),
                control: Choice(options: unchanged + priorities, hasNames: false),
                read: { $0.priority?.label ?? "" },
                write: { $0.priority = Priority(label: $1) }
            ),
            Property(
                "queue",
                t("Move to the queue"),
                Choice(options: unchanged + queues.fieldOptions),
                \.queue,
                refusals: [.invalid: t("A resolved case can't be moved to another queue.")]
            ),
            Property(
                "assignee",
                t("Assign to"),
                Choice(options: unchanged + options(people, keeping: [])),
                \.assignee
            ),
            tags("add-tags", t("Add tags"), \.addTags),
            tags("remove-tags", t("Remove tags"), \.removeTags),
            Property(
                "saved-reply",
                t("Email a saved reply to the customer"),
                Choice(options: none + texts, link: write),
                \.savedReply,
                hint: t(
                    "For a new case, it replaces the acknowledgement."
                )
            ),
            Property(
                "note",
                t("Add an internal note"),
                TextControl(kind: .paragraphs, bytesMax: RequestLimits.profileNoteBytesMax),
                \.note,
                hint: t("Write @ and a user name to notify a teammate.")
            ),
            Property(
                "webhook",
                t("Notify a webhook"),
                Choice(options: none + receivers),
                \.webhook,
                hint: t(
                    "Admins add them under Webhooks. For a chat room, choose only the event “Notified by a trigger” there, or it gets every case."
                )
            ),
            Property("alert-supervisors", t("Alert supervisors"), \.alertSupervisors),
            Property("no-acknowledgement", t("Send no acknowledgement"), \.noAcknowledgement),
            Property("no-ai-agent", t("Skip the AI agent"), \.noAIAgent),
            Property(
                "trash",
                t("Move to the Trash as spam"),
                \.trash,
                hint: t("No email is sent. Supervisors can restore the case for 30 days.")
            ),
        ])
    }

    private var priorities: [Field.Option] {
        Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) }
    }

    /// `names` stay among the options even if those people have been removed.
    private func options(_ people: [User], keeping names: [String]) -> [Field.Option] {
        let known = people.map(\.name) + [Trigger.unassigned]
        return people.map { ($0.name, $0.title) }
            + names.filter { !known.contains($0) }.map { ($0, $0) }
    }

    private func condition<Value: Sendable>(
        _ name: String,
        _ label: String,
        _ values: any Control,
        _ wanted: any WritableKeyPath<Trigger, [Value]> & Sendable,
        _ unwanted: any WritableKeyPath<Trigger, [Value]> & Sendable,
        separator: String = ", ",
        text: @escaping @Sendable (Value) -> String,
        value: @escaping @Sendable (String) -> Value?
    ) -> Property<Trigger> {
        Property(
            name: name,
            label: label,
            control: ConditionControl(values: values),
            apiNames: ["not_\(name)"],
            refusals: [
                .invalid: t("This can never be true together with the rest of the trigger.")
            ],
            read: { trigger in
                let texts = [trigger[keyPath: wanted], trigger[keyPath: unwanted]].map { list in
                    list.isEmpty ? nil : list.map(text).joined(separator: separator)
                }
                return ConditionControl.stored(wanted: texts[0], unwanted: texts[1])
            },
            write: { trigger, stored in
                let (test, typed) = ConditionControl.parts(of: stored)
                let list = Self.items(of: typed) { $0 == separator.first }.compactMap(value)
                trigger[keyPath: wanted] = test == "is" ? list : []
                trigger[keyPath: unwanted] = test == "not" ? list : []
            }
        )
    }

    /// One company a line, because of names like "Acme, Inc.".
    private var company: Property<Trigger> {
        var property = condition(
            "companies",
            t("The customer's company"),
            TextControl(kind: .paragraphs, bytesMax: Self.listBytesMax),
            \.companies,
            \.notCompanies,
            separator: "\n",
            text: { $0 },
            value: { $0 }
        )
        property.hint = t("As it is written in their profile, one on each line.")
        property.refusals = [:]
        return property
    }

    private func condition(on field: CustomField) -> Property<Trigger> {
        let name = field.name
        return Property(
            name: "if-field:\(name)",
            label: field.title,
            control: ConditionControl(
                values: control(of: field, empty: t("Not set")),
                mayBeEmpty: true
            ),
            apiNames: [name],
            read: { trigger in
                ConditionControl.stored(
                    wanted: trigger.fieldValues.first { $0.name == name }?.value,
                    unwanted: trigger.notFieldValues.first { $0.name == name }?.value
                )
            },
            write: { trigger, stored in
                let (test, value) = ConditionControl.parts(of: stored)
                trigger.fieldValues.removeAll { $0.name == name }
                trigger.notFieldValues.removeAll { $0.name == name }
                if test == "is" { trigger.fieldValues.append(NamedValue(name, value)) }
                if test == "not" { trigger.notFieldValues.append(NamedValue(name, value)) }
            }
        )
    }

    private func tags(
        _ name: String,
        _ label: String,
        _ path: any WritableKeyPath<Trigger, [String]> & Sendable
    ) -> Property<Trigger> {
        Property(
            name: name,
            label: label,
            control: TextControl(bytesMax: Self.listBytesMax),
            hint: t("Separate them with commas."),
            read: { String(items: $0[keyPath: path]) },
            write: { $0[keyPath: path] = Self.items(of: $1) { $0 == "," } }
        )
    }

    private func control(of field: CustomField, empty: String) -> any Control {
        switch field.kind {
        case .choice: return Choice(options: [("", empty)] + field.choices.map { ($0, $0) })
        case .date: return TextControl(kind: .line("date"))
        default: return TextControl(attributes: #"autocomplete="off" placeholder="\#(empty)""#)
        }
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
        Property(
            name: "field:\(field.name)",
            label: field.title,
            control: control(of: field, empty: t("Don't change")),
            apiNames: [field.name],
            read: { $0.fields.first { $0.name == field.name }?.value ?? "" },
            write: { trigger, value in
                trigger.fields.removeAll { $0.name == field.name }
                if !value.isEmpty { trigger.fields.append(NamedValue(field.name, value)) }
            }
        )
    }

    /// A list with one item a line. Commas separate items too.
    private func lines(
        _ name: String,
        _ label: String,
        _ path: any WritableKeyPath<Trigger, [String]> & Sendable,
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
                $0[keyPath: path].map { $0.replacing(",", with: " ") }.joined(separator: "\n")
            },
            write: { $0[keyPath: path] = Self.items(of: $1) { $0.isNewline || $0 == "," } }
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

extension Language {
    fileprivate func option(for when: TriggerWhen) -> String {
        switch when {
        case .created: self("A case is created")
        case .customerReplied: self("The customer replies")
        case .agentReplied: self("An agent replies")
        case .updated: self("A case is updated")
        case .rated: self("The customer rates a case")
        case .overdue: self("A case becomes overdue")
        case .timeInStatus: self("A case has had its status for some hours")
        }
    }

    fileprivate func option(for change: ChangedValue) -> String {
        switch change {
        case .status: self("Status")
        case .queue: self("Queue")
        case .assignee: self("Assignee")
        case .priority: self("Priority")
        case .tags: self("Tags")
        case .fields: self("Custom fields")
        }
    }
}
