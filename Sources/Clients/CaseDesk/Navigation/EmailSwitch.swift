import CaseClient
import WebPages

/// The user's switch for email notifications. Unlike the switches beside it, the cluster stores it.
struct EmailSwitch: Component {
    let session: Session
    /// The list that a browser without scripts shows after a change.
    let view: DeskView

    var html: HTML {
        guard session.ownsCases else { return .nothing }
        let (t, me) = (session.t, session.me)
        let label = t("Email while offline")
        guard !me.email.isEmpty else {
            return """
                <label class="row"><input type="checkbox" disabled aria-describedby="no-address">\(label)</label>\
                <p id="no-address"><small>\(t("Ask an admin to add your email address."))</small></p>
                """
        }
        return """
            <form id="email-switch" method="post" action="/notifications">\(Frame.hidden("view", view.address))\
            <label class="row" title="\(me.email)"><input type="checkbox" name="email"\(me.emailNotifications ? " checked" : "")>\(label)</label>\
            <noscript><button>\(t("Save"))</button></noscript></form>
            """
    }
}
