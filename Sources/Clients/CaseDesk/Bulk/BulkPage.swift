import CaseClient
import CaseLabels
import Translations
import WebPages

/// The steps before a bulk action runs: its fields, and the question before customers get a reply.
/// Both list the cases.
struct BulkPage {
    /// The directory's entries that the action's fields offer.
    struct Choices {
        var replies: [SavedReply] = []
        var colleagues: [User] = []
        var queues: [Queue] = []
    }

    let session: Session
    let bulk: BulkForm
    let records: [CaseID: Case]
    let choices: Choices
    /// Greets the customer of the first case, whose reply is the preview.
    var greeting = Greeting()

    private var t: Language { session.t }

    var fields: HTML {
        let label =
            bulk.kind.asksFirst ? t("Continue") : bulk.kind.title(t, count: bulk.targets.count)
        return form(inputs, submit: label, step: bulk.kind.asksFirst ? "ask" : "run")
    }

    var question: HTML {
        let text = bulk.form["text"]
        // Cases of one customer count once. A case that can't be read counts as a customer.
        let count = Set(
            bulk.targets.map { target in
                records[target.id].map(\.requester.identity.rawValue).flatMap {
                    $0.isEmpty ? nil : $0
                }
                    ?? "\(target.id)"
            }
        ).count
        let send = t("Send to \(count) customer", "Send to \(count) customers", count: count)
        let labels = bulk.steps.all.map {
            #"<li class="tag">\#(t.label(of: $0, among: choices.queues))</li>"# as HTML
        }
        let steps: HTML? = labels.isEmpty ? nil : #"<ul class="changes">\#(labels)</ul>"#
        return form(
            "\(bulk.values)\(Frame.hidden("saved", bulk.form.values["saved"]))\(text.isEmpty ? nil : preview(of: text))\(steps)",
            submit: text.isEmpty ? bulk.kind.title(t, count: bulk.targets.count) : send,
            step: "run",
            other: #"<button name="step" value="edit">\#(t("Back"))</button>"#
        )
    }

    private func preview(of text: String) -> HTML {
        let first = bulk.targets.lazy.compactMap { records[$0.id] }.first
        let reply = SavedReply.with { $0.text = text }
        let filled = reply.text(customer: greeting, agent: session.me.title, number: first?.number)
        let warning = reply.unknownPlaceholder.map { unknown -> HTML in
            let words = t(
                "\(unknown) is not a known placeholder. Customers get it as it is written."
            )
            return #"<p class="late" role="alert">\#(Icon.warning.html()) \#(words)</p>"#
        }
        return """
            <p>\(t("Each case gets this reply in its own thread, with its Cc recipients. This can't be undone."))</p>\
            <figure><figcaption class="soft">\(first.map { t("As \(t.markedCustomer(of: $0)) gets it") } ?? t("Preview"))</figcaption>\
            <blockquote class="formatted" translate="no">\(HTML(stringLiteral: RichText().markup(of: filled)))</blockquote></figure>\(warning)
            """
    }

    private func form(_ content: HTML, submit: String, step: String, other: HTML = .nothing) -> HTML
    {
        let rows = bulk.targets.map { target -> HTML in
            "<li>\(BulkForm.hidden(target))\(BulkResult.name(of: records[target.id], t))</li>"
        }
        return """
            <form class="form" method="post" action="\(bulk.path)" novalidate>\(bulk.frame)\(content)\
            <footer><button class="primary" name="step" value="\(step)">\(submit)</button>\(other)</footer>\
            <section><h2>\(t("Selected cases"))</h2><ul class="listed">\(rows)</ul></section></form>
            """
    }

    // MARK: Fields

    private func field(
        _ name: String,
        _ label: String,
        _ kind: Field.Kind,
        hint: String = ""
    ) -> HTML {
        var field = bulk.form.field(name, label, kind, hint: hint)
        // The open case's composer has fields of the same names.
        field.id = "bulk-\(name)"
        return field.html
    }

    private func select(_ name: String, _ label: String, _ options: [Field.Option]) -> HTML {
        field(name, label, .select([("", t("Choose"))] + options))
    }

    private var inputs: HTML {
        switch bulk.kind {
        case .reply: return reply
        case .macro:
            let macros = choices.replies.filter { !$0.steps.isEmpty }
            let none = t("There are no macros yet. A supervisor adds them in Settings.")
            return macros.isEmpty
                ? "<p>\(none)</p>" : select("saved", t("Macro"), macros.map { ($0.name, $0.name) })
        case .note:
            return field(
                "text",
                t("Internal note"),
                .richText(RichText()),
                hint: t("Only staff see it.")
            )
        case .close:
            let hint = t("Only staff see them. A closed case can't be reopened.")
            return field("text", t("Close notes"), .paragraphs, hint: hint)
        case .assign:
            let agents = choices.colleagues.filter { $0.role == .agent || $0.role == .supervisor }
            return select("agent", t("Assign to"), agents.map { ($0.name, $0.title) })
        case .transfer:
            return select("queue", t("Transfer to"), choices.queues.map { ($0.name, $0.title) })
        case .priority:
            let priorities = Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) }
            return select("priority", t("Priority"), priorities)
        case .tags:
            let hint = t("Separate tags with commas.")
            return """
                \(field("add-tags", t("Add tags"), .line("text"), hint: hint))\(field("remove-tags", t("Remove tags"), .line("text")))
                """
        case .resolve:
            return
                "<p>\(t("No message is sent. To answer and resolve in one step, use Reply."))</p>"
        case .spam:
            return
                "<p>\(t("The cases go to Trash. Senders of emails and callers are blocked, where that is safe."))</p>"
        case .delete: return "<p>\(t("A supervisor can restore them for 30 days."))</p>"
        case .take, .restore: return .nothing
        }
    }

    private var reply: HTML {
        let saved = choices.replies.filter { $0.steps.isEmpty }
        // The script copies the chosen text into the field. Without it, the server does.
        let texts = saved.map {
            #"<span hidden data-saved-text \#(RichText.attribute(for: $0.text))></span>"# as HTML
        }
        let list = select("saved", t("Saved reply"), saved.map { ($0.name, $0.name) })
        let hint = t(
            "\("{customer}") becomes the customer's name, \("{first_name}") their first name, \("{agent}") the agent's name, and \("{number}") the case number."
        )
        let statuses = [
            ("", t("As after any reply")),
            (CaseStatus.pending.label, t("Set to Pending")), (BulkForm.keepOpen, t("Keep open")),
            (CaseStatus.resolved.label, t("Resolve")),
        ]
        return """
            \(field("text", t("Message"), .richText(RichText()), hint: hint))\(saved.isEmpty ? nil : list)\(texts)\
            \(field("status", t("After sending"), .select(statuses)))
            """
    }
}
