import CaseClient
import Translations
import WebPages

/// Shows staff a case's email as the customer gets it.
struct EmailPreviewPage: Component {
    let session: Session
    let email: EmailPreview
    let caseID: CaseID
    /// The entry's number, or 0 for the latest reply.
    let entry: UInt64

    var html: HTML {
        let t = session.t
        let name = email.toName.isEmpty ? email.toEmail : email.toName
        let title = name.isEmpty ? t("The customer's email") : t("The email to \(name)")
        return Frame.page(
            t,
            in: .emailPreview,
            title: title,
            reader: session.me,
            body: """
                <body><main class="email-page"><header class="row"><h1>\(title)</h1>\
                <a class="button push" href="/desk/mine/\(caseID)">\(Icon.back.html())\(t("Back to the case"))</a></header>\
                <iframe class="email-frame" title="\(t("Preview of an email"))" sandbox \
                src="/email/frame?case=\(caseID)&amp;entry=\(entry)"></iframe>\
                <small>\(t("The links in a preview open nothing. Only the customer gets the real ones."))</small>\
                <details><summary class="button">\(t("As plain text"))</summary><pre translate="no">\(email.text)</pre></details></main></body>
                """
        )
    }
}

extension EmailPreview {
    /// The HTML part below the lines that a mail program shows. It needs a sandbox, and a policy
    /// that allows inline styles.
    func document(_ t: Language) -> HTML {
        func mailbox(_ name: String, _ address: String) -> String {
            name.isEmpty || address.isEmpty ? name + address : "\(name) <\(address)>"
        }
        let lines = [
            (t("From", context: "an email's header"), mailbox(fromName, fromEmail)),
            (t("To", context: "an email's header"), mailbox(toName, toEmail)),
            (t("Subject"), subject),
            (t("Attachments"), attachments.map(\.fileName).joined(separator: ", ")),
        ]
        let rows = lines.filter { !$0.1.isEmpty }.map { label, value -> HTML in
            #"<dt>\#(label)</dt><dd style="margin:0;font-weight:600" translate="no">\#(value)</dd>"#
        }
        // The sandbox refuses new windows, so with this `base` the links do nothing.
        let header: HTML = """
            <base target="_blank"><dl lang="\(t.code)" style="display:grid;grid-template-columns:auto 1fr;gap:2px 12px;\
            margin:0;padding:12px 16px;background:#8882;font:14px/1.4 system-ui,sans-serif;overflow-wrap:anywhere">\(rows)</dl>
            """
        let body = html.firstRange(of: "<body").flatMap {
            html[$0.upperBound...].firstIndex(of: ">")
        }
        let start = body.map(html.index(after:)) ?? html.startIndex
        return HTML(stringLiteral: html[..<start] + header.text + html[start...])
    }
}
