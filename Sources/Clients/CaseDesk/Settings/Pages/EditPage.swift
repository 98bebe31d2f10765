import CaseClient
import Translations
import WebPages

/// A settings page with one form.
struct EditPage {
    let data: SettingsData
    let editor: any SettingsForm
    /// The page's URL, to which its form posts.
    let address: String
    /// The URL that says "Saved".
    let saved: String
    var title: String?
    var submit: String?
    var before: HTML = .nothing
    var after: HTML = .nothing
    /// The buttons beside the title.
    var actions: HTML = .nothing
    /// Stands beside all the rest if the window is wide, as a preview does.
    var aside: HTML?

    func html(_ form: Form? = nil, notice: HTML = .nothing) -> HTML {
        let form = form ?? editor.form(data.t)
        let markup = form.html(
            action: address,
            key: data.key,
            submit: submit ?? data.t("Save"),
            attributes: "data-plain",
            editor.fields(form)
        )
        let content: HTML = "\(before)\(markup)\(after)"
        return SettingsPage(
            data: data,
            title: title,
            actions: actions,
            notice: notice,
            content: aside.map { #"<div class="beside"><div>\#(content)</div>\#($0)</div>"# }
                ?? content
        ).html
    }
}

extension SettingsData {
    /// Returns the section's form for the queue or entry that the URL names. Nil if that is gone,
    /// or if the section has no such form.
    var editPage: EditPage? {
        let name = query["name"]
        switch section {
        case .general: return page(generalEditor)
        case .email: return page(emailEditor)
        case .visitors: return page(visitorEditor)
        case .models: return modelsPage
        case .crm: return page(crmEditor)
        case .webhooks: return webhook.map { WebhookPage(data: self, webhook: $0).page }
        case .chat, .form:
            return widget.map { WidgetPage(data: self, widget: $0).page }
                ?? (name.isEmpty ? newPage : nil)
        case .hours, .slas, .automaticEmails: return rulesPage
        case .queues:
            return queues.first { $0.name == name }.map {
                entryPage($0.title, editor(of: $0), t("Remove queue"), before: links(of: $0))
            }
        case .teams:
            return teams.first { $0.name == name }.map {
                entryPage($0.title, editor(of: $0), t("Remove team"), after: members(of: $0))
            }
        case .fields:
            return fields.first { $0.name == name }.map {
                entryPage($0.title, editor(of: $0), t("Remove custom field"), before: usage(of: $0))
            }
        case .replies:
            return replies.first { $0.name == name }.map {
                entryPage($0.name, editor(of: $0), t("Remove saved reply"))
            }
        case .triggers:
            return triggers.first { $0.name == name }.map {
                entryPage($0.name, editor(of: $0), t("Remove trigger"))
            }
        case .people, .integrations:
            return staff.first { $0.name == name }.map {
                entryPage(
                    $0.title,
                    $0.isProgram ? editor(ofProgram: $0) : editor(ofPerson: $0),
                    name == session.me.name ? nil : t("Remove \($0.title)"),
                    after: access(of: $0)
                )
            }
        case .blocked, .mailboxes, .telephone, .tokens, .backup, .audit: return nil
        }
    }

    /// The form that adds an entry to this section's list.
    var newPage: EditPage? {
        let new: any SettingsForm
        switch section {
        case .people: new = editor(ofPerson: nil)
        case .integrations: new = editor(ofProgram: nil)
        case .teams: new = editor(of: Team?.none)
        case .queues: new = editor(of: Queue?.none)
        case .fields: new = editor(of: CustomField?.none)
        case .replies: new = editor(of: SavedReply?.none)
        case .triggers: new = editor(of: Trigger?.none)
        case .webhooks: new = editor(of: Webhook?.none)
        case .chat, .form: new = editor(of: Widget?.none)
        default: return nil
        }
        // Without any widget, this form is the section's own page.
        let isFirstWidget = section.subject == "widget" && widgets.isEmpty
        return EditPage(
            data: self,
            editor: new,
            address: url("\(section.path)/new"),
            saved: url(nil, ["saved": "yes"]),
            title: isFirstWidget ? nil : addLabel,
            submit: section == .people
                ? t("Send invitation") : isFirstWidget ? t("Create and show the code") : t("Add")
        )
    }

    private func page(_ editor: some SettingsForm) -> EditPage {
        EditPage(data: self, editor: editor, address: url(), saved: url(nil, ["saved": "yes"]))
    }

    /// The company's rules, or those of the queue that the URL names, with a tab for each.
    private var rulesPage: EditPage? {
        let name = query["queue"]
        func tab(_ address: String, _ label: HTML, isChosen: Bool) -> HTML {
            let mark: HTML? = isChosen ? #" aria-current="page""# : nil
            return #"<a href="\#(address)"\#(mark)>\#(label)</a>"#
        }
        let company = tab(url(), "\(t("Company"))", isChosen: name.isEmpty)
        let others = queues.map { queue -> HTML in
            let note = differs(queue) ? t("Different") : t("As the company")
            return tab(
                url(nil, ["queue": queue.name]),
                "\(SettingsPage.name(queue.title)) <small>(\(note))</small>",
                isChosen: queue.name == name
            )
        }
        let tabs: HTML =
            #"<nav class="queue-tabs" aria-label="\#(t("Queues"))">\#(company)\#(others)</nav>"#
        guard !name.isEmpty else {
            var companys = page(rulesEditor(in: section))
            companys.before = tabs
            return companys
        }
        guard let queue = queues.first(where: { $0.name == name }) else { return nil }
        return EditPage(
            data: self,
            editor: rulesEditor(in: section, of: queue),
            address: url(nil, ["queue": name]),
            saved: url(nil, ["queue": name, "saved": "yes"]),
            before: tabs
        )
    }

    private func entryPage(
        _ title: String,
        _ editor: some SettingsForm,
        _ removeLabel: String?,
        before: HTML = .nothing,
        after: HTML = .nothing
    ) -> EditPage {
        let name = query["name"]
        let remove = removeLabel.map { label -> HTML in
            let action = url("\(section.path)/remove", ["name": name])
            let button = SettingsPage.button(label, action: action, ["key": key], look: "danger")
            return #"<section class="apart">\#(button)</section>"#
        }
        return EditPage(
            data: self,
            editor: editor,
            address: url(nil, ["name": name]),
            saved: url(nil, ["saved": "yes"]),
            title: title,
            before: before,
            after: "\(after)\(remove)"
        )
    }

    private func links(of queue: Queue) -> HTML {
        let links = [SettingsSection.hours, .slas, .automaticEmails].map { section -> HTML in
            #"<a class="button" href="\#(url(section.path, ["queue": queue.name]))">\#(section.title(t))</a>"#
        }
        return #"<p class="buttons">\#(links)</p>"#
    }

    private func members(of team: Team) -> HTML {
        let members = staff.filter { $0.teams.contains(team.name) }
        return """
            <section class="apart"><h2>\(t("Members"))</h2>\
            <p class="soft">\(t("Open a person to change their teams."))</p>\(peopleTable(members))</section>
            """
    }

    func obstacle(toRestoring error: CaseClientError) -> String {
        switch error.kind {
        case .exists, .inUse:
            t("It can't be restored, because its name or an address is in use again.")
        case .notFound where error.field != "name":
            t("It can't be restored before the teams, queues and people that it refers to.")
        default: t.refusal(error)
        }
    }

    /// Says why the cluster did not remove the entry that the URL names.
    func obstacle(toRemoval error: CaseClientError) -> String {
        let name = query["name"]
        guard error.kind == .inUse else { return t.refusal(error) }
        if let trigger = triggers.first(where: { $0.uses(name, of: section) }) {
            return t("The trigger “\(trigger.name)” uses this. Change the trigger first.")
        }
        if section == .teams {
            return queues.first { $0.team == name }.map {
                t("The queue \($0.title) belongs to this team. Give it another team first.")
            } ?? t("This team still has members. Move them to other teams first.")
        }
        if name == defaultQueue?.name {
            return t("This is the default queue. Choose another one under General first.")
        }
        if let macro = replies.first(where: { $0.steps.queue == name }) {
            return t("The macro “\(macro.name)” transfers cases to this queue. Change it first.")
        }
        if let widget = widgets.first(where: { $0.queue == name }) {
            return t(
                "The chat and web form “\(widget.name)” use this queue. Give them another queue first."
            )
        }
        return staff.first { $0.queues.contains(name) }.map {
            t("The AI agent \($0.title) works in this queue. Take it off the queue first.")
        } ?? t("This queue has cases that are not closed. Transfer or close them first.")
    }
}
