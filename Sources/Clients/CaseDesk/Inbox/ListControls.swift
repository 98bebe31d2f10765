import CaseClient
import CaseLabels
import Translations
import WebPages

/// The menus that sort and filter a list. They are links and a plain form, so they need no script.
struct ListControls: Component {
    /// The most options in a list of names. Beyond that, the user types the name.
    private static let optionsMax = 200

    let t: Language
    let content: Desk.Content
    var rejection: DeskPage.RejectedForm?

    /// The `RejectedForm.action` of the filter form.
    static let action = "filter"

    private var view: DeskView { content.view }

    var html: HTML { "\(view.offers(.sort) ? sorts.html : nil)\(filters)" }

    private var sorts: Menu {
        let links = DeskView.Sort.allCases.map { sort -> HTML in
            let mark: HTML? = sort == view.sort ? #" aria-current="true""# : nil
            return """
                <a class="button" href="\(view.choosing(.sort, sort.rawValue).path)" data-command data-hint="\(t("Sort"))"\(mark)>\(title(of: sort))</a>
                """
        }
        return Menu(label: title(of: view.sort), items: links)
    }

    private func title(of sort: DeskView.Sort) -> String {
        switch sort {
        case .urgent: t("Urgent first")
        case .newest: t("Newest first")
        case .oldest: t("Oldest first")
        case .updated: t("Last updated")
        }
    }

    private var filters: HTML {
        var form = Form(t)
        for (choice, value) in view.choices { form.values[choice.rawValue] = value }
        if let rejection, rejection.action == Self.action {
            form.values = rejection.form
            let choice: DeskView.Choice =
                rejection.error.field.hasSuffix("queue") ? .queue : .assignee
            form.reject(choice.rawValue, t("There is none with this name."))
        }
        let offered = DeskView.Choice.allCases.filter { $0 != .sort && view.offers($0) }
        let fields = offered.map { choice -> HTML in
            var options = options(for: choice)
            // A removed colleague may still own closed cases, and must stay chosen.
            if let value = view.choices[choice], !options.contains(where: { $0.value == value }) {
                options.append((value, value))
            }
            let isTyped = choice == .tag || options.count > Self.optionsMax
            var field = form.field(
                choice.rawValue,
                title(of: choice),
                isTyped ? .line("search") : .select([("", t("Any"))] + options),
                attributes: isTyped ? #"maxlength="\#(DeskView.choiceBytesMax)""# : .nothing
            )
            field.id = "filter-\(choice.rawValue)"
            return field.html
        }
        return """
            <details class="move" id="filter"\(form.isValid ? "" : " open")><summary aria-label="\(t("Filter"))" title="\(t("Filter")) (F)" data-key="F">\(Icon.filter.html())</summary>\
            <form action="\(view.widened.path)">\(fields)<button class="primary">\(t("Apply"))</button></form></details>
            """
    }

    /// The filters in force. A click on one removes it.
    var chosen: HTML {
        guard !view.narrowings.isEmpty else { return .nothing }
        let links = view.narrowings.map { choice, value -> HTML in
            let name = options(for: choice).first { $0.value == value }?.label ?? value
            let words = "\(title(of: choice)): \(name)"
            return """
                <a class="tag" href="\(view.choosing(choice, "").path)" aria-label="\(t("Remove the filter \(words)"))">\
                <span class="cut">\(words)</span>\(Icon.close.html())</a>
                """
        }
        return """
            <div class="chosen">\(links)<a class="link" href="\(view.widened.path)" data-command>\(t("Clear filters"))</a></div>
            """
    }

    private func title(of choice: DeskView.Choice) -> String {
        switch choice {
        case .status: t("Status")
        case .priority: t("Priority")
        case .queue: t("Queue")
        case .assignee: t("Assignee")
        case .tag: t("Tag")
        case .channel: t("Channel")
        case .sort: t("Sort")
        }
    }

    private func options(for choice: DeskView.Choice) -> [Field.Option] {
        switch choice {
        case .status: view.offeredStatuses.map { ($0.label, t.word(for: $0)) }
        case .priority: Priority.allCases.reversed().map { ($0.label, t.word(for: $0)) }
        case .queue: content.allQueues.map { ($0.name, $0.title) }
        case .assignee: content.assignees.map { ($0.name, $0.title) }
        case .channel: CaseChannel.allCases.map { ($0.label, t.word(for: $0)) }
        case .tag, .sort: []
        }
    }
}
