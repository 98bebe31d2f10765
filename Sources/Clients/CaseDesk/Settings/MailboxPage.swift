import CaseClient
import CaseLabels
import Foundation
import Translations

/// The admin's page for connecting and testing mailboxes.
struct MailboxPage: Sendable {
    private static let refusedShownMax: UInt32 = 10

    let client: CaseClient
    let session: Session
    /// The address to which an OAuth provider sends the browser back.
    let redirect: String

    private var options: CaseCallOptions { CaseCallOptions(token: session.token) }
    private var t: Language { session.t }

    /// Connects the mailbox described in the form. Returns the OAuth provider's URL if the admin
    /// must sign in there.
    func connect(_ form: FormValues) async throws -> String? {
        let mailbox = Mailbox.with {
            ($0.address, $0.queue, $0.user) = (form["address"], form["queue"], form["user"])
            ($0.imap, $0.smtp, $0.provider) = (form["imap"], form["smtp"], form["provider"])
            ($0.smtpUser, $0.usesRelay) = (form["smtp-user"], !form["relay"].isEmpty)
            $0.imports = form["imports"]
        }
        guard !mailbox.provider.isEmpty else {
            try await client.mailboxes.connect(
                mailbox,
                password: form["password"],
                smtpPassword: form["smtp-password"],
                options: options
            )
            return nil
        }
        let provider = MailProvider.with {
            ($0.name, $0.clientID, $0.scopes) = (mailbox.provider, form["client"], form["scopes"])
            ($0.authorizeURL, $0.tokenURL) = (form["authorize"], form["token"])
            ($0.imap, $0.smtp) = (mailbox.imap, mailbox.smtp)
        }
        try await client.mailboxes.put(provider, clientSecret: form["secret"], options: options)
        return try await client.mailboxes.authorizationURL(
            for: mailbox,
            redirect: redirect,
            options: options
        )
    }

    /// Renders the page. After a failed submission, shows `problem` and refills the form from
    /// `typed`, except for secrets.
    func html(
        _ typed: FormValues = FormValues(),
        problem: String = "",
        test: TestMailboxResponse? = nil
    ) async throws -> HTML {
        let listed = try await client.mailboxes.list(options: options)
        let (mailboxes, providers) = (listed.mailboxes, listed.providers)
        let settings = try await client.cluster.settings(options: options)
        let usual = settings.first { $0.name == "default-queue" }?.value
        let hasRelay = settings.contains { $0.name == "mail-relay" && !$0.value.isEmpty }
        let refused = try await refusedSection()
        let queues = try await client.directory.queues(options: options).map {
            #"<option value="\#($0.name)"\#($0.name == typed.given("queue") ?? usual ? " selected" : "")>\#($0.title)</option>"#
                as HTML
        }
        let forms = (providers + [nil, MailProvider()]).map {
            form($0, queues, typed, hasRelay: hasRelay)
        }
        let title = t("Mailboxes")
        return Frame.page(
            t,
            in: .settings,
            title: title,
            reader: session.me,
            body: Navigation(session: session, destination: .mailboxes).body(
                title,
                """
                <main class="page narrow"><header><h1>\(title)</h1></header>\(Frame.alert(problem))
                \(mailboxes.map { section($0, typed, $0.address == typed["address"] ? test : nil) })
                <section><h2>\(t("Connect a mailbox"))</h2><p>\(t("Every new email becomes a case, and then moves to the folder “Cases”. If the inbox holds older emails, you choose which to import. Nothing is deleted."))</p>
                \(forms)</section>\(refused)</main>
                """
            )
        )
    }

    /// Lists the latest emails that became no case.
    private func refusedSection() async throws -> HTML {
        let mails: [RefusedMail]
        do {
            mails = try await client.intake.refusedMails(
                limit: Self.refusedShownMax,
                options: options
            )
        } catch {
            // The list needs every shard. Mailboxes must stay manageable while one is down.
            return Frame.alert(error.message)
        }
        guard !mails.isEmpty else { return .nothing }
        let rows = mails.map { "<li>\(Frame.time($0.atMs)) \($0.from) \($0.reason)</li>" as HTML }
        return """
            <section><h2>\(t("Refused emails"))</h2><p class="soft">\(t("These became no case. Move one from the folder “Refused” to the inbox to try it again."))</p>
            <ul>\(rows)</ul></section>
            """
    }

    /// Asks which of the emails from before the connection become cases. After an answer, only the
    /// wider choices remain, folded away.
    private func backlog(of mailbox: Mailbox) -> HTML {
        let inbox = mailbox.inbox
        guard inbox.all > 0 else { return .nothing }
        let choices = [
            ("today", t("From today"), inbox.today),
            ("unread", t("Unread"), inbox.unread),
            ("all", t("All"), inbox.all),
        ]
        let buttons = choices.filter { $0.0 != mailbox.imports }.map {
            #"<button name="imports" value="\#($0)">\#($1) (\#($2))</button>"# as HTML
        }
        let form: HTML =
            #"<form method="post" action="/mailboxes/import" class="line" data-plain>\#(Frame.hidden("address", mailbox.address))\#(buttons)</form>"#
        guard mailbox.imports.isEmpty else {
            return
                #"<details><summary class="link">\#(t("Import older emails"))</summary>\#(form)</details>"#
        }
        let question = t("Emails in the inbox: \(inbox.all). Which of them should become cases?")
        return """
            <p><b>\(question)</b><br>\(t("Until you choose, only new emails and the unread ones since yesterday do. The others stay in the inbox."))</p>\(form)
            """
    }

    private func section(
        _ mailbox: Mailbox,
        _ typed: FormValues,
        _ test: TestMailboxResponse?
    ) -> HTML {
        let steps = test?.steps.map { step -> HTML in
            #"<li class="row">\#(Icon.check.html())\#(step.words(t)) <small>\#(String(Double(step.milliseconds / 100) / 10)) s</small></li>"#
        }
        // While a mailbox test is running, files.js polls for progress by resubmitting the test
        // form.
        let isRunning = test?.done == false
        return """
            <section><h2>\(mailbox.address)</h2><p class="soft">\(mailbox.provider.isEmpty ? mailbox.imap : mailbox.provider.capitalized) · \(t("Queue")) \(mailbox.queue) ·
            \(t("connected")) \(Frame.time(mailbox.connectedAtMs))</p>\(Frame.alert(mailbox.problem))\(backlog(of: mailbox))
            <form method="post" action="/mailboxes/test" class="line" data-plain \(isRunning ? "data-poll" : "")>\(Frame.hidden("address", mailbox.address))
            \(Frame.hidden("key", isRunning ? typed["key"] : client.makeKey()))<label>\(t("Your own address"))<input name="me" type="email" value="\(typed["me"])" required></label>
            <button>\(isRunning ? t("Testing …") : t("Send me a test mail"))</button>
            <button class="bare" formnovalidate formaction="/mailboxes/remove">\(t("Disconnect"))</button></form>
            <ol>\(steps ?? [])</ol>\(Frame.alert(test?.problem ?? ""))</section>
            """
    }

    /// Renders the form for connecting a mailbox. `provider` is an existing OAuth provider, an
    /// empty entry to add a provider, or nil to sign in with a password.
    private func form(
        _ provider: MailProvider?,
        _ queues: [HTML],
        _ typed: FormValues,
        hasRelay: Bool
    ) -> HTML {
        let title =
            provider.map {
                $0.name.isEmpty
                    ? t("Other provider (OAuth)")
                    : $0.name.capitalized
            } ?? t("Other mailbox (IMAP)")
        let isTyped = typed["form"] == title
        func field(
            _ name: String,
            _ label: String,
            _ type: String = "text",
            value: String = "",
            isRequired: Bool = true
        ) -> HTML {
            #"<label>\#(label)<input name="\#(name)" type="\#(type)" value="\#(isTyped && type != "password" ? typed[name] : value)" autocomplete="off" \#(isRequired ? "required" : "")></label>"#
        }
        var fields = [
            field("address", t("Mail address"), "email"),
            #"<label>\#(t("Queue"))<select name="queue">\#(queues)</select></label>"#,
        ]
        if provider?.name.isEmpty ?? true {
            fields += [
                field("imap", t("IMAP server")),
                field(
                    "smtp",
                    t("SMTP server"),
                    isRequired: !hasRelay || provider != nil
                ),
            ]
        }
        if let provider {
            fields +=
                provider.name.isEmpty
                ? [
                    field("provider", t("Provider's name")),
                    field("authorize", "Authorization URL", "url"),
                    field("token", "Token URL", "url"), field("scopes", "Scopes"),
                ] : [Frame.hidden("provider", provider.name)]
            fields += [
                "<p>\(advice(provider.name)) \(t("Enter this redirect address there:")) <code>\(redirect)</code></p>",
                field("client", "Client ID", value: provider.clientID),
                field("secret", "Client secret", "password", isRequired: provider.clientID.isEmpty),
            ]
        } else {
            fields += [
                field(
                    "user",
                    t("User name, if not the address"),
                    isRequired: false
                ), field("password", t("Password"), "password"),
            ]
        }
        var sending = [
            field(
                "smtp-user",
                provider == nil
                    ? t("User name for sending")
                    : t("For a shared mailbox: the person who signs in and sends"),
                isRequired: false
            )
        ]
        if provider == nil {
            let label = t("Password for sending")
            sending.append(field("smtp-password", label, "password", isRequired: false))
        }
        if hasRelay {
            let isChosen = isTyped && !typed["relay"].isEmpty
            sending.append(
                #"<label class="row"><input type="checkbox" name="relay" value="yes" \#(isChosen ? "checked" : "")>\#(t("Send through the mail relay"))</label>"#
            )
        }
        fields.append(
            #"<h3>\#(t("If sending needs another sign-in (optional)"))</h3>\#(sending)"#
        )
        return """
            <details name="connect" \(isTyped ? "open" : "")><summary class="button">\(title)</summary><form method="post" action="/mailboxes/connect" class="sheet" data-plain>
            \(Frame.hidden("form", title))\(fields)<footer><button class="primary">\(provider == nil ? t("Connect") : t("Sign in"))</button></footer></form></details>
            """
    }

    private func advice(_ provider: String) -> String {
        switch provider {
        case "google":
            t(
                "In the Google Cloud console, create an internal OAuth client of the type “Web application”."
            )
        case "microsoft":
            t(
                "In Microsoft Entra, register a multitenant web application, and allow IMAP and authenticated SMTP for the mailbox."
            )
        default:
            t("Register a web application with the provider.")
        }
    }
}
