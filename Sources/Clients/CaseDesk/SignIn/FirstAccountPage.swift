import CaseClient
import Translations
import WebPages

/// The page that the setup link opens.
struct FirstAccountPage {
    /// The fields `name`, `email` and `company`, and the link's `secret`.
    let form: Form
    let key: String

    private var t: Language { form.t }

    var html: HTML {
        func field(_ name: String, _ label: String, as kind: String, hint: String = "") -> Field {
            form.field(
                name,
                label,
                .line(name == "email" ? "email" : "text"),
                hint: hint,
                isRequired: true,
                attributes: #"autocomplete="\#(kind)" maxlength="200""#
            )
        }
        let ownAddress = t("Your own, for signing in. Not the one that customers write to.")
        let fields: HTML = """
            \(field("name", t("Your name"), as: "name"))\(field("email", t("Email address"), as: "email", hint: ownAddress))
            \(field("company", t("Company name"), as: "organization", hint: t("Customers see it in your emails.")))
            \(secret)\(Frame.hidden("zone", form["zone"]))
            """
        return SignInPage.frame(
            t,
            WelcomeResponse(),
            title: t("Set up your help desk"),
            """
            <p>\(t("Create your account. You will be a supervisor and an admin."))</p>
            \(form.html(action: "/setup", key: key, submit: t("Create account"), attributes: "data-setup", fields))
            """
        )
    }

    /// The script fills this field from the link, and hides it.
    private var secret: HTML {
        guard form["secret"].isEmpty || form.errors["secret"] != nil else {
            return Frame.hidden("secret", form["secret"])
        }
        return form.field(
            "secret",
            t("Setup code"),
            hint: t("The text after # in the link that casenode printed."),
            isRequired: true,
            attributes: #"autocomplete="off""#
        ).html
    }

    static func ended(_ t: Language, _ welcome: WelcomeResponse) -> HTML {
        SignInPage.frame(
            t,
            welcome,
            title: t("This desk is already set up"),
            """
            <p>\(t("The setup link ended when the first account was created."))</p>
            <p><a class="button primary" href="/signin">\(t("Sign in"))</a></p>
            """
        )
    }
}
