import CaseClient
import Foundation
import Hummingbird
import Translations

/// The signed-in user. The session token is stored in a cookie, so any node can verify or end the
/// session, and this process keeps no session state.
struct Session: Sendable {
    let token: String
    let me: User
    let t: Language
    /// The current cluster time on this node, which may differ from the machine's clock.
    let now: Date

    /// Empty unless the route has loaded it: see `staffPage`.
    var sidebar = Sidebar()

    /// True for the roles that can be assigned cases.
    var ownsCases: Bool { me.role == .agent || me.role == .supervisor }
    /// True for the staff who have lists of cases.
    var seesCases: Bool { ownsCases || me.role == .reviewer || me.role == .aiAgent }

    /// Whether the team's queues appear among this user's views.
    func hasView(ofTeam team: String) -> Bool {
        me.role == .supervisor || me.teams.contains(team)
    }

    /// Returns the session cookie's name. The `__Host-` prefix keeps other subdomains from setting
    /// the cookie, but browsers accept it only over HTTPS.
    static func cookieName(isSecure: Bool) -> String { isSecure ? "__Host-session" : "session" }

    /// The cookie with the language of the email whose link has opened a case.
    static let languageCookieName = "link-language"

    /// Returns the name of the cookie that the link in an email sets.
    static func linkCookieName(isSecure: Bool) -> String { isSecure ? "__Secure-link" : "link" }

    /// Creates the session cookie. `expiresAt` is the token's expiry time in milliseconds, and
    /// `now` is the node's time.
    ///
    /// With `onlyCase` it is a link's cookie, which browsers send only to that case's page. Opening a
    /// link therefore signs nobody in or out.
    static func cookie(
        _ token: String,
        onlyCase: CaseID? = nil,
        expiresAt: Int64,
        now: Date,
        isSecure: Bool
    ) throws -> Cookie {
        let left = Double(expiresAt) / 1_000 - now.timeIntervalSince1970
        return try Cookie.validated(
            name: onlyCase == nil
                ? cookieName(isSecure: isSecure) : linkCookieName(isSecure: isSecure),
            value: token,
            maxAge: Int(max(0, left)),
            path: onlyCase.map { "/my/\($0)" } ?? "/",
            secure: isSecure,
            httpOnly: true,
            sameSite: .lax
        )
    }
}
