import CaseClient
import CaseLabels
import Translations
import WebPages

/// The form of a saved view. Its fields are named as the filters of a list are, so a link can fill
/// it in.
struct ViewForm {
    private static let statuses = CaseStatus.allCases.filter { $0 != .deleted }

    var form: Form

    private var t: Language { form.t }

    /// The address of the form for a new view that begins as `view`.
    static func path(saving view: SavedView) -> String {
        "/views/new?"
            + values(of: view).map { "\($0)=\(DeskView.encoded($1))" }.joined(separator: "&")
    }

    static func path(editing view: SavedView) -> String { "/views/\(DeskView(view).address)" }

    private static func values(of view: SavedView) -> [(String, String)] {
        let values = [
            ("name", view.name), ("words", view.query), ("queue", view.queue),
            ("assignee", view.assignee), ("tag", view.tag),
            ("priority", view.priority?.label ?? ""),
            ("channel", view.channel?.label ?? ""), ("sort", view.order?.label ?? ""),
        ]
        let statuses = view.list.statuses.map { ("status.\($0.label)", $0.label) }
        return values.filter { !$1.isEmpty } + statuses
    }

    init(_ t: Language, _ values: FormValues) { form = Form(t, values) }

    init(_ t: Language, _ view: SavedView) {
        self.init(t, FormValues(Dictionary(Self.values(of: view)) { $1 }))
    }

    /// Returns the view as it was typed. It must not be saved unless `form` stays valid.
    mutating func view(shared: Bool) -> SavedView {
        let statuses = form.values.all("status.").compactMap { CaseStatus(label: $0) }
        if statuses.isEmpty { form.reject("status", t("Choose at least one status.")) }
        return SavedView(
            name: form.required("name"),
            shared: shared,
            statuses: CaseStatus.allCases.filter(statuses.contains),
            priority: Priority(label: form["priority"]),
            queue: form["queue"],
            assignee: form["assignee"],
            tag: form["tag"],
            channel: CaseChannel(label: form["channel"]),
            query: form["words"],
            order: ListOrder(label: form["sort"])
        )
    }

    mutating func reject(_ error: CaseClientError) {
        switch error.kind {
        case .exists: form.reject("name", t("This name is taken."))
        case .tooMany: form.reject("", t("There is no room for another view. Delete one first."))
        default: form.reject(error, fields: ["query": "words"])
        }
    }

    /// `mayShare` adds the choice between an own and a shared view.
    func fields(queues: [Queue], people: [User], mayShare: Bool) -> HTML {
        func choice(_ name: String, _ label: String, _ options: [Field.Option]) -> HTML {
            Choice(options: [("", t("Any"))] + options, hasNames: false).html(
                form.field(name, label)
            )
        }
        let staff = people.filter { [.agent, .supervisor, .aiAgent].contains($0.role) }
        let assignees =
            [("me", t("Me (whoever opens the view)"))] + staff.map { ($0.name, $0.title) }
        let orders: [(ListOrder, String)] = [
            (.work, t("Urgent first")), (.newest, t("Newest first")),
            (.oldest, t("Oldest first")), (.updated, t("Last updated")),
            (.due, t("SLA due")),
        ]
        let audience = form.field(
            "shared",
            t("Who has this view"),
            .select([("", t("Only me")), ("on", t("All staff"))]),
            hint: t("Everybody sees only the cases that they may read.")
        )
        let words = t("As in Search: words in any message, phrases in quotes, and filters.")
        let parts: [HTML?] = [
            form.field(
                "name",
                t("Name"),
                isRequired: true,
                attributes: #"autocomplete="off"\#(form.isValid ? " autofocus" : "")"#
            ).html,
            mayShare ? audience.html : nil,
            form.field(
                "status",
                t("Status"),
                .checkboxes(Self.statuses.map { ($0.label, t.word(for: $0)) })
            ).html,
            choice(
                "priority",
                t("Priority"),
                Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) }
            ),
            choice("queue", t("Queue"), queues.map { ($0.name, $0.title) }),
            choice("assignee", t("Assignee"), assignees),
            choice(
                "channel",
                t("Channel"),
                CaseChannel.allCases.map { ($0.label, t.word(for: $0)) }
            ),
            form.field("tag", t("Tag")).html,
            form.field("words", t("Words"), hint: words).html,
            form.field("sort", t("Sort"), .select(orders.map { ($0.label, $1) })).html,
        ]
        let note = t("A view with words, a tag or archived cases shows no count.")
        return #"\#(parts.compactMap(\.self))<p class="soft">\#(note)</p>"#
    }
}
