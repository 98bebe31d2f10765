import CaseClient
import CaseLabels
import Translations
import WebPages

/// The user's name and availability at the foot of the sidebar, with the ways to their own page and
/// to sign out.
struct Account: Component {
    let session: Session
    /// The list that a browser without scripts shows after a change of availability.
    let view: DeskView

    private var t: Language { session.t }
    private var me: User { session.me }

    var html: HTML {
        let state: HTML =
            session.ownsCases ? availability : "<small>\(t.word(for: me.role))</small>"
        let profile = t("Your profile")
        let name: HTML =
            session.hasPreferences
            ? #"<a class="cut" href="\#(PreferencesPage.path)" title="\#(profile)" data-command="\#(profile)"><b>\#(me.title)</b></a>"#
            : #"<b class="cut">\#(me.title)</b>"#
        return """
            <div id="me">\(notice)\(Frame.face(me.title, isOurs: true))<div>\(name)\(state)</div>
            <form method="post" action="/signout"><button class="icon bare" aria-label="\(t("Sign out"))"
            title="\(t("Sign out"))" data-command>\(Icon.out.html())</button></form></div>
            """
    }

    private var availability: HTML {
        let assigned =
            session.me.role == .supervisor
            ? t("Escalated cases and your teams' chats are assigned to you")
            : t("New cases are assigned to you")
        let states: [(Presence, hint: String)] = [
            (.available, assigned),
            (.away, t("You get no new cases")),
            (.offline, t("Colleagues may take over your cases")),
        ]
        let buttons = states.map { state, hint -> HTML in
            let word = t.word(for: state)
            return """
                <button name="presence" value="\(state.label)" data-command="\(word)" data-hint="\(hint)">\
                \(Self.light(state))<span>\(word)<small>\(hint)</small></span></button>
                """
        }
        return """
            <details class="move more" id="availability" data-commands="\(t("Availability"))">\
            <summary title="\(t("Availability"))">\(Self.light(me.presence))\(t.word(for: me.presence))\(Icon.down.html())</summary>\
            <div><form method="post" action="/presence">\(Frame.hidden("view", view.address))\(buttons)</form>\
            <a class="button" href="\(PreferencesPage.path)">\(Icon.bell.html())\(t("Profile and notifications"))</a></div></details>
            """
    }

    /// A coloured dot that stands beside the word for an availability.
    static func light(_ presence: Presence?) -> HTML {
        #"<i class="light \#((presence ?? .offline).label)"></i>"#
    }

    /// A notice that explains why no cases are being assigned to the user, with a button to resume.
    /// It is not shown if the user chose to be away.
    private var notice: HTML {
        if me.restoreStage != nil {
            let text =
                me.restoreStage == .readOnly
                ? t("This is a backup, opened for reading.")
                : t(
                    "The system was restored. Replies are saved, but no email comes or leaves until an admin has opened it."
                )
            let command: HTML? =
                me.isAdmin && me.restoreStage == .closed
                ? #" <code translate="no">casectl cluster open</code>"# : nil
            return #"<p id="gone" role="status">\#(text)\#(command)</p>"#
        }
        guard session.ownsCases else { return .nothing }
        let (why, answer): (String, String)
        if me.presence == .offline {
            (why, answer) = (t("You are offline. Colleagues may take over your cases."), "here")
        } else if !me.available, !me.availabilitySetBy.isEmpty, me.availabilitySetBy != me.name {
            (why, answer) = (t("\(me.availabilitySetBy) has set you to Away."), "available")
        } else {
            return .nothing
        }
        return """
            <form id="gone" method="post" action="/presence" role="status"><div>\(why)<br><button name="presence"
            value="\(answer)">\(t("I'm here"))</button>\(Frame.hidden("view", view.address))</div></form>
            """
    }
}

extension Language {
    func word(for presence: Presence?) -> String {
        switch presence {
        case .available: self("Available")
        case .away: self("Away")
        case .offline, nil: self("Offline")
        }
    }
}
