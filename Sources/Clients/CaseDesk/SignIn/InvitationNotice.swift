import CaseClient
import Translations
import WebPages

/// Tells an admin that an invitation was emailed, or why not, and then shows its link to copy.
struct InvitationNotice {
    let invitation: InviteResponse
    let person: User
    /// The `scheme://host:port` of this node or its proxy, for the time before the public URL is set.
    let deskOrigin: String
    /// True if single sign-on is required. The link then has no secret, and does not expire.
    let leadsToProvider: Bool

    func html(_ t: Language) -> HTML {
        guard !invitation.emailed else {
            let words =
                leadsToProvider
                ? t("The invitation was sent to \(person.email).")
                : t("The invitation was sent to \(person.email). It works once, for 7 days.")
            return #"<section id="invitation" role="status"><p>\#(words)</p></section>"#
        }
        let name = person.displayName.isEmpty ? person.name : person.displayName
        if leadsToProvider, person.email.isEmpty {
            return SettingsPage.failure(t("\(name) needs an email address for single sign-on."))
        }
        let label =
            leadsToProvider
            ? t("Give this link to \(name), who then signs in with single sign-on.")
            : t("Give this link to \(name). It works once, for 7 days, and is shown only now.")
        let link =
            invitation.link.isEmpty ? "\(deskOrigin)/signin#\(invitation.secret)" : invitation.link
        let reason = invitation.notSentReason.map { obstacle -> HTML in
            #"<p class="soon">\#(Self.reason(obstacle, name: name, t))</p>"#
        }
        return """
            <section id="invitation" role="status">\(reason)
            <label for="invitation-link">\(label)</label>
            <div class="row"><input id="invitation-link" readonly value="\(link)">
            <button type="button" data-copy="\(link)" data-copied="\(t("Copied"))">\(t("Copy link"))</button></div></section>
            """
    }

    private static func reason(_ obstacle: NotSentReason, name: String, _ t: Language) -> String {
        switch obstacle {
        case .noEmail: t("No email was sent, because \(name) has no email address.")
        case .noMailbox: t("No email was sent, because no mailbox is connected yet.")
        case .noPublicURL: t("No email was sent, because the public URL is not set yet.")
        case .clusterClosed: t("No email was sent, because the restored cluster is not open yet.")
        case .sendingFailed: t("No email was sent, because the mail server did not accept it.")
        }
    }
}
