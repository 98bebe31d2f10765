import CaseClient
import Foundation
import Translations
import WebPages

/// The numbered steps that register the desk with an email provider, and then connect a mailbox.
///
/// The consoles' labels stay in English in every language, as the consoles mostly are.
struct OAuthSteps {
    /// A sentence, and the value to copy or the fields that go with it.
    private typealias Step = (text: HTML, below: HTML?)

    let t: Language
    /// Has no name if the cluster does not know the provider yet.
    let provider: EmailProvider
    let redirect: String

    /// `client` has the fields for the application's id and secret, and `mailbox` those of the last step.
    func html(client: HTML, mailbox: HTML) -> HTML {
        var steps: [Step]
        switch provider.name {
        case "google": steps = google(client)
        case "microsoft": steps = microsoft(client)
        default:
            steps = [
                (
                    t.markup(
                        "Register a web application with the provider, with this redirect URI:"
                    ), redirectURI
                ),
                (t.markup("Enter the values that the provider gives you."), client),
            ]
        }
        steps.append(
            (
                t.markup(
                    "Enter the mailbox's address. Then sign in as that mailbox, and allow the access."
                ), mailbox
            )
        )
        let items = steps.map { step -> HTML in "<li><p>\(step.text)</p>\(step.below)</li>" }
        let done: HTML? =
            provider.clientID.isEmpty
            ? nil
            : SettingsPage.success(
                t("The application is registered. Go on with step \(steps.count).")
            )
        return #"\#(done)<ol class="numbered">\#(items)</ol>"#
    }

    private func google(_ client: HTML) -> [Step] {
        let console = "https://console.cloud.google.com"
        let project = link("Google Cloud", "\(console)/projectcreate")
        let platform = link("Google Auth Platform", "\(console)/auth/overview")
        let access = link("Data Access", "\(console)/auth/scopes")
        let clients = link("Clients", "\(console)/auth/clients")
        return [
            (
                t.markup(
                    "Sign in to \(project) with an account of your Google Workspace, and create a project."
                ), nil
            ),
            (
                t.markup(
                    "In \(platform), press “Get started”, and choose the audience “Internal”. With “External”, the connection ends after a week."
                ), nil
            ),
            (
                t.markup("Under \(access), add this scope:"),
                SettingsPage.snippet(provider.scopes, id: "scopes", copy: t("Copy scope"), t)
            ),
            (
                t.markup(
                    "Under \(clients), create a client of the type “Web application”, with this authorized redirect URI:"
                ), redirectURI
            ),
            (t.markup("Paste the new client's ID and secret here."), client),
        ]
    }

    private func microsoft(_ client: HTML) -> [Step] {
        let entra = link(
            "Microsoft Entra",
            "https://entra.microsoft.com/#view/Microsoft_AAD_RegisteredApps/ApplicationsListBlade"
        )
        let admin = link("Microsoft 365 admin center", "https://admin.microsoft.com/#/users")
        // The console lists a permission by the last part of its scope.
        let permissions = provider.scopes.split(separator: " ").map { scope -> HTML in
            let name = String(scope.split(separator: "/").last ?? scope)
            return #"<code translate="no">\#(name)</code>"#
        }
        return [
            (
                t.markup(
                    "In \(entra), press “New registration”, and allow accounts in any organization (multitenant)."
                ), nil
            ),
            (
                t.markup(
                    "Choose the platform “Web”, enter this redirect URI, and press “Register”:"
                ), redirectURI
            ),
            (
                t.markup(
                    "Under “API permissions”, add these delegated permissions of Microsoft Graph:"
                ), #"<p class="buttons" id="scopes">\#(permissions)</p>"# as HTML
            ),
            (
                t.markup(
                    "In the \(admin), open the mailbox's user, “Mail”, “Manage email apps”, and tick “IMAP” and “Authenticated SMTP”."
                ), nil
            ),
            (
                t.markup(
                    "Back in Entra, copy the “Application (client) ID” from “Overview”. Under “Certificates & secrets”, create a client secret, and copy its “Value”."
                ), client
            ),
        ]
    }

    /// Providers accept plain HTTP only for `localhost`.
    private var redirectURI: HTML {
        let snippet = SettingsPage.snippet(redirect, id: "redirect", copy: t("Copy URI"), t)
        let url = URL(string: redirect)
        guard url?.scheme != "https", url?.host() != "localhost" else { return snippet }
        let general: HTML =
            #"<a class="link" href="\#(SettingsSection.general.path)">\#(t("Set the public URL"))</a>"#
        let reason = t("Providers accept only an address with HTTPS, or localhost.")
        return #"\#(snippet)<p class="soon">\#(reason) \#(general)</p>"#
    }

    /// A new tab keeps what is typed here.
    private func link(_ name: String, _ url: String) -> HTML {
        #"<a class="link" href="\#(url)" target="_blank" rel="noreferrer" translate="no">\#(name)</a>"#
    }
}
