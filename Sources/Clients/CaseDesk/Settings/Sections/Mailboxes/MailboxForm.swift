import CaseClient
import CaseModel
import Translations
import WebPages

/// The form that connects a mailbox, or signs in to it again.
struct MailboxForm {
    /// The way of signing in.
    enum Kind {
        case provider(EmailProvider)
        case password
        /// OAuth at a provider that the cluster does not know yet.
        case newProvider

        init(id: String, among providers: [EmailProvider]) {
            let known = providers.first { Kind.provider($0).id == id }.map(Kind.provider)
            self = known ?? (id == Kind.newProvider.id ? .newProvider : .password)
        }

        var id: String {
            switch self {
            case .provider(let provider): "oauth-\(provider.name)"
            case .password: "imap"
            case .newProvider: "oauth"
            }
        }

        func title(_ t: Language) -> HTML {
            switch self {
            case .provider(let provider): SettingsPage.name(provider.name.capitalized)
            case .password: "\(t("Other mailbox (IMAP)"))"
            case .newProvider: "\(t("Other provider (OAuth)"))"
            }
        }
    }

    let data: MailboxPages
    let kind: Kind
    var form: Form
    var notice: HTML = .nothing

    private var t: Language { data.t }
    private var hasRelay: Bool { data.settings["email-relay"]?.isEmpty == false }

    /// The URL to which an OAuth provider sends the browser back. It must have the host for which
    /// the admin has a session, and be the one that is registered with the provider.
    var redirect: String {
        let address = data.settings["public-url"] ?? ""
        return (address.isEmpty ? data.request.origin : address) + "/mailboxes"
    }

    /// Creates an empty form, or one with a mailbox's values.
    init(_ data: MailboxPages, _ kind: Kind, for mailbox: Mailbox? = nil) {
        (self.data, self.kind) = (data, kind)
        form = Form(
            data.t,
            FormValues(["queue": data.queues.defaultQueue(in: data.settings)?.name ?? ""])
        )
        if case .provider(let provider) = kind { form.values["client"] = provider.clientID }
        guard let mailbox else { return }
        let values = [
            "address": mailbox.email, "queue": mailbox.queue, "imap": mailbox.imap,
            "smtp": mailbox.smtp, "user": mailbox.user, "smtp-user": mailbox.smtpUser,
            "relay": mailbox.usesRelay ? "on" : "",
        ]
        for (name, value) in values { form.values[name] = value }
    }

    init(_ data: MailboxPages, for mailbox: Mailbox, among providers: [EmailProvider]) {
        let provider = providers.first { $0.name == mailbox.provider }
        self.init(data, provider.map(Kind.provider) ?? .password, for: mailbox)
    }

    /// Creates the form that was submitted, and checks it.
    init(_ data: MailboxPages, typed: FormValues, among providers: [EmailProvider]) {
        let name = typed["provider"]
        let id = typed.given("form") == Kind.newProvider.id ? nil : name
        let known = providers.first { $0.name == id }.map(Kind.provider)
        self.init(data, known ?? (id == "" ? .password : .newProvider))
        form.values = typed
        if ContactURI.mail(form.required("address")) == nil {
            form.reject("address", t("Enter an email address, such as \("help@example.com")."))
        }
        let required =
            switch kind {
            case .password: ["imap", "password"] + (hasRelay ? [] : ["smtp"])
            case .provider(let provider): provider.clientID.isEmpty ? ["client"] : []
            case .newProvider:
                ["provider", "imap", "smtp", "authorize", "token", "scopes", "client"]
            }
        for name in required { _ = form.required(name) }
    }

    var mailbox: Mailbox {
        .with {
            ($0.email, $0.queue, $0.user) = (form["address"], form["queue"], form["user"])
            ($0.imap, $0.smtp, $0.provider) = (form["imap"], form["smtp"], form["provider"])
            ($0.smtpUser, $0.usesRelay) = (form["smtp-user"], !form["relay"].isEmpty)
            $0.imports = form["imports"]
        }
    }

    var provider: EmailProvider {
        .with {
            ($0.name, $0.clientID, $0.scopes) = (form["provider"], form["client"], form["scopes"])
            ($0.authorizeURL, $0.tokenURL) = (form["authorize"], form["token"])
            ($0.imap, $0.smtp) = (form["imap"], form["smtp"])
        }
    }

    /// Puts the cluster's refusal beside its field. A mail server's own words stand above the form.
    mutating func reject(_ error: CaseClientError) {
        guard error.limit == nil else {
            let names = [
                "client_id": "client", "client_secret": "secret", "smtp_user": "smtp-user",
                "smtp_password": "smtp-password", "authorize_url": "authorize",
                "token_url": "token", "name": "provider", "email": "address",
            ]
            return form.reject(error, fields: names)
        }
        let server = t("Enter a server name, such as mail.example.com.")
        switch (error.fieldName, kind) {
        case ("password", .password):
            form.reject("password", t("The server refused the user name or the password."))
        case ("imap", .password), ("smtp", .password), ("imap", .newProvider),
            ("smtp", .newProvider):
            form.reject(error.fieldName, server)
        case ("authorize_url", .newProvider), ("token_url", .newProvider):
            let name = String(error.fieldName.dropLast("_url".count))
            form.reject(name, t("Enter an address that begins with \("https://")."))
        case ("queue", _) where error.kind == .exists:
            form.reject("queue", t("Another queue has this address. Remove it there first."))
        case ("email", _) where error.kind == .inUse:
            form.reject("address", t("A teammate signs in with this address."))
        default: break
        }
        notice = Self.failure(error, t)
    }

    static func failure(_ error: CaseClientError, _ t: Language) -> HTML {
        let reason = error.message(without: "mailbox")
        return SettingsPage.failure(t("The mailbox could not be connected."), because: reason)
    }

    var html: HTML {
        let isPassword = if case .password = kind { true } else { false }
        let queues = Choice(options: data.queues.fieldOptions)
        let isOpen = !form["smtp-user"].isEmpty || !form["relay"].isEmpty
        let address: HTML = """
            \(field("address", t("Email address"), "email"))\(queues.html(form.field("queue", t("Queue"))))
            """
        let other: HTML = """
            <details class="fold"\(isOpen ? " open" : "")><summary>\(Icon.down.html())\(t("If sending needs another sign-in"))</summary>\
            <section>\(sending(isPassword: isPassword))</section></details>
            """
        var fields: HTML = "\(address)\(signIn)\(other)"
        if !isPassword {
            var known = EmailProvider()
            if case .provider(let provider) = kind { known = provider }
            let steps = OAuthSteps(t: t, provider: known, redirect: redirect)
            fields = steps.html(client: "\(signIn)", mailbox: "\(address)\(other)")
        }
        let markup = form.html(
            action: data.url("/mailboxes/connect"),
            key: data.key,
            submit: isPassword ? t("Connect") : t("Sign in"),
            attributes: "data-plain",
            "\(Frame.hidden("form", kind.id))\(fields)"
        )
        return SettingsPage(
            request: data.request,
            title: t("Connect a mailbox"),
            notice: notice,
            content: markup
        )
        .html
    }

    private var signIn: [HTML] {
        let relayHint = hasRelay ? t("Leave it empty to send through the email relay.") : ""
        let servers = [
            field(
                "imap",
                t("IMAP server"),
                hint: t(
                    "Its name, such as imap.example.com. For another port, add it after a colon."
                )
            ),
            field("smtp", t("SMTP server"), hint: relayHint),
        ]
        switch kind {
        case .password:
            return servers + [
                field(
                    "user",
                    t("User name"),
                    hint: t("Leave it empty if it is the email address.")
                ),
                field("password", t("Password"), "password"),
            ]
        case .provider(let provider):
            let kept = provider.clientID.isEmpty ? "" : t("Leave it empty to keep the stored one.")
            return [Frame.hidden("provider", provider.name)] + client(hint: kept)
        case .newProvider:
            return servers + [
                field("provider", t("Provider's name")),
                field("authorize", t("Authorization URL"), "url"),
                field("token", t("Token URL"), "url"), field("scopes", t("Scopes")),
            ] + client(hint: "")
        }
    }

    private func client(hint: String) -> [HTML] {
        [
            field("client", t("Client ID")),
            field("secret", t("Client secret"), "password", hint: hint),
        ]
    }

    private func sending(isPassword: Bool) -> [HTML] {
        let shared = isPassword ? "" : t("For a shared mailbox, this person signs in and sends.")
        var fields = [field("smtp-user", t("User name for sending"), hint: shared)]
        if isPassword {
            fields.append(field("smtp-password", t("Password for sending"), "password"))
        }
        if hasRelay {
            fields.append(form.field("relay", t("Send through the email relay"), .checkbox).html)
        }
        return fields
    }

    private func field(
        _ name: String,
        _ label: String,
        _ type: String = "text",
        hint: String = ""
    )
        -> HTML
    {
        let completion = type == "password" ? "new-password" : "off"
        let attributes: HTML = #"autocomplete="\#(completion)" spellcheck="false""#
        return form.field(name, label, .line(type), hint: hint, attributes: attributes).html
    }
}
