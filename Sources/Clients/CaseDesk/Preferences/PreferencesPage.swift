import CaseClient
import Translations
import WebPages

/// The page on which people change their own name, signature, language and notifications.
struct PreferencesPage: Component {
    static let path = "/profile"

    let session: Session
    let form: Form
    let key: String
    var isSaved = false

    private var t: Language { session.t }
    private var me: User { session.me }

    /// The form's values as they are stored.
    static func values(of me: User) -> FormValues {
        FormValues(["name": me.title, "signature": me.signature, "language": me.language])
    }

    var html: HTML {
        let title = t("Your profile")
        let saved: HTML? =
            isSaved
            ? #"<p class="row fine" role="status">\#(Icon.check.html())\#(t("Saved"))</p>"# : nil
        let account = [t.word(for: me.role), me.email].filter { !$0.isEmpty }
        let details = form.html(
            action: Self.path,
            key: key,
            submit: t("Save"),
            attributes: "data-plain",
            fields
        )
        let main: HTML = """
            <main class="page narrow preferences"><header>\(Frame.face(me.title, isOurs: true, isLarge: true))\
            <div><h1>\(title)</h1><p class="soft">\(account.joined(separator: " · "))</p></div></header>\
            \(saved)\(details)\(session.seesCases ? notifications : nil)</main>
            """
        return Frame.page(
            t,
            in: .preferences,
            title: title,
            reader: me,
            body: Navigation(session: session, destination: .none).body(title, main)
        )
    }

    private var fields: HTML {
        let name = form.field(
            "name",
            t("Name"),
            hint: t("Colleagues and customers see it."),
            isRequired: true,
            attributes: #"autocomplete="name""#
        )
        let signature = form.field(
            "signature",
            t("Signature"),
            .richText(RichText()),
            hint: t(
                "It ends your emails in place of the company's signature. \("{agent}") becomes your name, and \("{company}") the company's."
            )
        )
        let languages: [Field.Option] = Language.all.map { ($0.code, $0.name) }
        let language = form.field(
            "language",
            t("Language"),
            .select([("", t("Automatic"))] + languages),
            hint: t(
                "For your desk in every browser, and for emails to you. With Automatic, the desk follows your browser and emails the company's language."
            ),
            attributes: #"translate="no""#
        )
        return "\(name)\(session.ownsCases ? signature.html : nil)\(language)"
    }

    /// The browser stores these switches: see `alerts.js`.
    private var notifications: HTML {
        func field(_ name: String, _ title: String) -> HTML {
            #"<label><input type="checkbox" data-alert="\#(name)">\#(title)</label>"#
        }
        let refused = t(
            "Your browser blocks notifications. Allow them in its settings for this site."
        )
        return """
            <section id="alerts"><h2>\(t("Notifications"))</h2><fieldset class="field with-script"><legend>\(t("In this browser"))</legend>\
            \(field("title", t("Count in the tab's title")))\(field("notification", t("Desktop notification")))\
            <p id="alerts-refused" class="late" role="alert" hidden>\(refused)</p>\(field("sound", t("Sound")))\
            \(field("chat", t("Ring for chats")))</fieldset>\(session.ownsCases ? emailSwitch : nil)</section>
            """
    }

    private var emailSwitch: HTML {
        let hint =
            me.email.isEmpty
            ? t("Ask an admin to add your email address.")
            : t("Assignments, replies and mentions are sent to \(me.email).")
        let state = me.email.isEmpty ? " disabled" : me.emailNotifications ? " checked" : ""
        let save: HTML? =
            me.email.isEmpty ? nil : "<noscript><button>\(t("Save"))</button></noscript>"
        return """
            <form id="email-switch" class="field" method="post" action="/notifications" data-plain>\
            <label><input type="checkbox" name="email" aria-describedby="email-hint"\(state)>\(t("Email while offline"))</label>\
            <small id="email-hint">\(hint)</small>\(save)</form>
            """
    }
}
