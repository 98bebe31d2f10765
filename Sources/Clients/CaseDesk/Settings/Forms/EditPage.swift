import Hummingbird
import Translations
import WebPages

/// A settings page with one form.
struct EditPage<Subject: Sendable>: SettingsContent {
    let request: SettingsRequest
    let editor: Editor<Subject>
    /// The page's URL, to which its form posts.
    let address: String
    /// The URL that says "Saved".
    var saved: String
    var title: String?
    var submit: String?
    var before: HTML = .nothing
    var after: HTML = .nothing
    /// The buttons beside the title.
    var actions: HTML = .nothing
    /// Stands beside all the rest if the window is wide, as a preview does.
    var aside: HTML?
    /// True if the form has a file input.
    var isMultipart = false

    /// The response to a form that was saved.
    var done: Response { .redirect(to: request.back ?? saved) }

    func html(_ form: Form? = nil, notice: HTML = .nothing) -> HTML {
        let form = form ?? editor.form(t)
        let markup = form.html(
            action: address,
            key: key,
            submit: submit ?? t("Save"),
            attributes: isMultipart ? #"data-plain enctype="multipart/form-data""# : "data-plain",
            editor.fields(form)
        )
        let content: HTML = "\(before)\(markup)\(after)"
        return SettingsPage(
            request: request,
            title: title,
            actions: actions,
            notice: notice,
            content: aside.map { #"<div class="beside"><div>\#(content)</div>\#($0)</div>"# }
                ?? content
        ).html
    }
}
