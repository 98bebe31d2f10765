import CaseClient
import CaseLabels
import HTTPTypes
import Hummingbird
import Translations
import WebPages

/// The templates below the list. Each is added with one button, together with what it needs.
extension TriggerPages {
    /// Renders the templates that have not been added, in any language.
    var templates: HTML? {
        let names = triggers.map(\.name)
        let missing = TriggerTemplate.allCases.filter { template in
            !Language.all.contains { language in
                template.triggers(language).allSatisfy { names.contains($0.name) }
            }
        }
        guard !missing.isEmpty else { return nil }
        let items = missing.map { row(of: $0, Form(t)) }
        return
            #"<section><h2>\#(t("Templates"))</h2><ul class="templates">\#(items)</ul></section>"#
    }

    private func row(of template: TriggerTemplate, _ form: Form) -> HTML {
        let (id, isAdmin) = ("template-\(template.rawValue)", session.me.isAdmin)
        var (target, obstacle): (HTML?, String?) = (nil, nil)
        if template == .unassigned {
            let new = TriggerTemplate.newQueue(among: queues, t)
            let offersNew = isAdmin && !queues.contains { $0.name == new.name }
            let first: [Field.Option] = offersNew ? [("", t("New queue: \(new.displayName)"))] : []
            let select = Field.Kind.select(first + queues.fieldOptions)
            target =
                form.field("queue", t("Move to the queue"), select, attributes: #"translate="no""#)
                .html
            if !isAdmin, queues.count < 2 {
                obstacle = t("An admin must add a second queue first.")
            }
        } else if template == .urgentToChat {
            let options: [Field.Option] = webhooks.map { ($0, $0) }
            let select = form.field(
                "webhook",
                t("Webhook"),
                .select(options),
                attributes: #"translate="no""#
            )
            let label =
                webhooks.isEmpty
                ? t("The chat room's webhook URL") : t("Or a new chat room's webhook URL")
            let choice: HTML? = webhooks.isEmpty ? nil : select.html
            let address: HTML? = isAdmin ? form.field("url", label, .line("url")).html : nil
            target = "\(choice)\(address)"
            if !isAdmin, webhooks.isEmpty { obstacle = t("An admin must add a webhook first.") }
        }
        let action = url("\(section.path)/template")
        let step: HTML =
            obstacle.map { #"<p class="soft">\#($0)</p>"# } ?? """
                <form method="post" action="\(action)" novalidate data-plain>\(Frame.hidden("template", template.rawValue))\
                \(target)<button aria-describedby="\(id)">\(t("Use template"))</button></form>
                """
        return """
            <li><div><b id="\(id)">\(template.title(t))</b><p class="soft">\(template.summary(t))</p></div>\(step)</li>
            """
    }

    /// Items that exist already stay as they are, so a repeated request completes an interrupted one.
    static func addTemplate(_ typed: FormValues, _ calls: SettingsCalls) async throws -> Response {
        let template = try DeskRoutes.found(TriggerTemplate(rawValue: typed["template"]))
        let (pages, t) = (try await load(calls), calls.t)
        var form = Form(t, typed)
        var target = form[template == .unassigned ? "queue" : "webhook"]
        var items: [any DirectoryResource] = template.savedReplies(t)
        if template == .unassigned, target.isEmpty {
            let queue = TriggerTemplate.newQueue(among: pages.queues, t)
            (target, items) = (queue.name, [queue])
        } else if template == .urgentToChat, target.isEmpty || !form["url"].isEmpty {
            let webhook = TriggerTemplate.newWebhook(url: form.required("url"), t)
            (target, items) = (webhook.name, [webhook])
        }
        for trigger in template.triggers(t, target: target) { items.append(trigger) }
        var status = HTTPResponse.Status.badRequest
        for item in items where form.isValid {
            let error = try await DeskRoutes.failure {
                try await item.put(
                    if: .isNew,
                    renaming: "",
                    on: calls.client,
                    options: calls.options
                )
            }
            // Another webhook of that name would get the cases.
            guard let error, error.kind != .exists || item is Webhook else { continue }
            status = DeskRoutes.status(of: error)
            if error.kind == .exists {
                form.reject(
                    "url",
                    t("The webhook “\(item.name)” exists already. Choose it, or rename it first.")
                )
            } else if error.fieldName == "url", error.kind == .invalid {
                form.reject(
                    "url",
                    t(
                        "Enter a public link such as \("https://hooks.slack.com/services/…"). To allow private networks, open Settings → Security."
                    )
                )
            } else {
                form.reject(error)
            }
        }
        guard !form.isValid else { return .redirect(to: calls.url(nil, ["saved": "yes"])) }
        let page = SettingsPage(
            request: calls.request,
            title: template.title(t),
            notice: form.errors[""].map { SettingsPage.failure($0) } ?? .nothing,
            content: #"<ul class="templates">\#(pages.row(of: template, form))</ul>"#
        )
        return Response(page.html, status: status)
    }
}
