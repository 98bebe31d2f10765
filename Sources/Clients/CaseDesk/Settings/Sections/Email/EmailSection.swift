import CaseClient
import CaseDirectory
import CaseModel
import Translations
import WebPages

extension SettingsSection {
    static let email = SettingsSection(
        "email",
        in: .channels,
        title: Phrase("Outgoing email"),
        EmailPages.self
    )
}

/// The sender and the signature of emails, the email relay, and the senders to trust.
struct EmailPages: SettingsFormPages {
    let request: SettingsRequest
    let settings: SettingTexts
    let queues: [Queue]

    static func load(_ calls: SettingsCalls) async throws -> Self {
        try await Self(request: calls.request, settings: calls.settings(), queues: calls.queues())
    }

    var editor: SettingsEditor {
        SettingsEditor(
            subject: settings,
            groups: [
                .init(properties: sender, footer: preview),
                .init(properties: [satisfaction]),
                .init(title: t("Email relay"), isFolded: true, properties: relay),
                .init(title: t("Trusted senders"), isFolded: true, properties: trust),
            ]
        )
    }

    static func sentence(_ said: AuditSentence) -> HTML? {
        let (t, who) = (said.t, said.who)
        return switch said.field {
        case "signature": t.markup("\(who) changed the company's signature.")
        case "sender-name": t.markup("\(who) changed the sender name.")
        case "email-relay": t.markup("\(who) changed the email relay.")
        default: nil
        }
    }

    /// Previews a queue that uses the company's signature, if there is one.
    private var preview: HTML {
        let usual = queues.defaultQueue(in: settings)
        let all = (usual.map { [$0] } ?? []) + queues
        let shown = all.first(where: \.signature.isEmpty)
        let note = (shown == nil ? usual : nil).map { queue -> HTML in
            let address = url(of: .queues, named: queue.name)
            let link: HTML =
                #"<a class="link" href="\#(address)" translate="no">\#(queue.title)</a>"#
            return
                #"<p class="soon">\#(t.markup("The queue \(link) has its own signature, which the preview shows."))</p>"#
        }
        return "\(note)\(EmailPreview.frame(t, queue: shown?.name ?? ""))"
    }

    private var sender: [Property<SettingTexts>] {
        [
            setting(
                "sender-name",
                t("Sender name"),
                TextControl.senderName,
                hint: t("Leave it empty for the agent's first name and the company name.") + " "
                    + TextControl.placeholderHint(t)
            ),
            setting(
                "signature",
                t("Signature"),
                TextControl.signature,
                hint: t("It stands below every reply, unless the writer or the queue has one.")
                    + " "
                    + TextControl.placeholderHint(t)
            ),
        ]
    }

    private var satisfaction: Property<SettingTexts> {
        setting(
            "satisfaction-question",
            t("Ask customers whether they are satisfied"),
            Toggle(on: "on", off: "off"),
            hint: t(
                "The email that resolves a case asks if it helped, and for a rating. So do the chat and the customer's page."
            )
        )
    }

    private var relay: [Property<SettingTexts>] {
        [
            setting(
                "email-relay",
                t("Email relay"),
                RelayControl(),
                hint: t("It sends the email of queues that have no connected mailbox.")
            ),
            setting(
                "email-return-tags",
                t("Use tagged return addresses"),
                Toggle(on: "on", off: "off"),
                hint: t(
                    "Bounces then find their case. Your mail server must accept a + in addresses."
                )
            ),
        ]
    }

    private var trust: [Property<SettingTexts>] {
        let hosts = LineList(separator: " ")
        let invalid = t("Enter at most 32 names such as example.com, one on each line.")
        let addresses = LineList(separator: " ") {
            $0
        } check: { text, t in
            ContactURI.mail(text) == nil ? t("“\(text)” is not an email address.") : nil
        }
        return [
            setting(
                "trusted-email-server",
                t("Your mail servers"),
                hosts,
                hint: t("Their checks decide whether a sender is verified. One on each line."),
                invalid: invalid
            ),
            setting(
                "email-domains",
                t("Your email domains"),
                hosts,
                hint: t(
                    "One on each line. Leave it empty for the domains of the queues' addresses."
                ),
                invalid: invalid
            ),
            setting(
                "email-forms",
                t("Web forms that write for customers"),
                addresses,
                hint: t("One address on each line. Their Reply-To header names the customer.")
            ),
        ]
    }
}

/// The email relay: an SMTP server, or a folder that gets the emails as files.
struct RelayControl: Control {
    private static let schemes = ["smtp", "smtps"]

    func inputs(for stored: String, named name: String) -> [String: String] {
        guard let scheme = Self.schemes.first(where: { stored.hasPrefix("\($0)://") }) else {
            return [name: stored.isEmpty ? "" : "folder", "\(name).folder": stored]
        }
        var server = stored.dropFirst("\(scheme)://".count)
        var inputs = [name: scheme]
        if let at = server.lastIndex(of: "@") {
            inputs["\(name).user"] = String(server[..<at])
            server = server[at...].dropFirst()
        }
        if let colon = server.lastIndex(of: ":"), let port = UInt16(server[colon...].dropFirst()) {
            inputs["\(name).port"] = "\(port)"
            server = server[..<colon]
        }
        inputs["\(name).host"] = String(server)
        return inputs
    }

    func stored(from form: inout Form, named name: String) -> String {
        let t = form.t
        guard Self.schemes.contains(form[name]) else {
            guard !form[name].isEmpty else { return "" }
            let folder = form.required("\(name).folder")
            if !folder.hasPrefix("/") {
                form.reject("\(name).folder", t("Enter a full path, which begins with /."))
            }
            return folder
        }
        let host = form.required("\(name).host")
        if host.contains(where: { $0.isWhitespace || "/@".contains($0) }) {
            form.reject("\(name).host", t("Enter a server name, such as mail.example.com."))
        }
        let usual = form[name] == "smtps" ? "465" : "587"
        let port = NumberControl(1...65_535, empty: usual).stored(
            from: &form,
            named: "\(name).port"
        )
        let user = form["\(name).user"]
        return "\(form[name])://\(user.isEmpty ? "" : "\(user)@")\(host):\(port)"
    }

    func html(_ field: Field) -> HTML {
        var field = field
        let (form, name, t) = (field.form, field.name, field.form.t)
        field.kind = .select([
            ("", t("No relay")), ("smtp", t("SMTP server with STARTTLS")),
            ("smtps", t("SMTP server with TLS")), ("folder", t("A folder, for trying things out")),
        ])
        let secret = t("Each node reads the password from its --email-secret-file.")
        return """
            \(field)<div data-relay="server">\(form.field("\(name).host", t("Server")))\
            \(form.field("\(name).port", t("Port"), attributes: #"inputmode="numeric""#))\
            \(form.field("\(name).user", t("User name"), hint: secret))</div>\
            <div data-relay="folder">\(form.field("\(name).folder", t("Folder")))</div>
            """
    }
}
