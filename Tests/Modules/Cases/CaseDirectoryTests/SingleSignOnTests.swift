import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct SingleSignOnTests {
    private var cluster = TestCluster.founded()
    private var ann = UserRecord(id: UserID("ann"), role: .agent, email: "ann@example.com")

    init() { cluster.must(.putUser(ann), Self.put(client: "desk")) }

    private static func put(client: String) -> SystemCommand {
        .put(IdentityProviderRecord(IdentityProvider(issuer: "i", clientID: client), secret: [1]))
    }

    private func token(
        _ id: String,
        _ kind: TokenKind,
        of user: String = "ann",
        from opener: String = ""
    ) -> NewToken {
        NewToken(
            id: id,
            secretHash: TestCluster.hash(id),
            user: UserID(user),
            expiresAt: cluster.now + .days(1),
            kind: kind,
            begunWith: opener
        )
    }

    private func account(_ subject: String, _ email: String = "Ann@example.com") -> ProviderAccount
    {
        ProviderAccount(issuer: "i", clientID: "desk", subject: subject, email: email)
    }

    @Test mutating func aRestoreRepeatsAnUnlinking() throws {
        cluster.must(.signInByProvider(account("1"), token("a", .signIn)))
        let linked = try #require(cluster.state.user(ann.id))
        #expect(linked.limited(by: linked) == linked)
        cluster.must(.putUser(linked.limited(by: ann)))
        #expect(cluster.state.user(ann.id)?.linkedAccount == "")
    }

    @Test mutating func aLinkOutlastsEditsButNotANewAddressOrProvider() throws {
        cluster.must(.signInByProvider(account("1"), token("a", .signIn)))
        (ann.title, ann.linkedAccount) = ("Ann", "2")
        cluster.must(.putUser(ann))
        #expect(try cluster.reloaded().staff(for: account("1", "new@example.com")).id == ann.id)
        #expect(cluster.apply(.signInByProvider(account("2"), token("b", .signIn))).refusal != nil)

        ann.email = "new@example.com"
        cluster.must(.putUser(ann))
        #expect(throws: SingleSignOnRefusal.notInvited) {
            try cluster.state.staff(for: account("1"))
        }

        cluster.must(
            .signInByProvider(account("2", ann.email), token("c", .signIn)),
            Self.put(client: "other")
        )
        #expect(cluster.state.user(ann.id)?.linkedAccount == "")
        #expect(cluster.state.token("c")?.revokedAt != nil)
        #expect(throws: SingleSignOnRefusal.expired) {
            try cluster.state.staff(for: account("2", ann.email))
        }
    }

    @Test mutating func aRestoredClusterSignsNobodyInUntilItIsOpen() throws {
        let restoration = Restoration(cut: cluster.now, latest: cluster.now)
        cluster.must(
            .restore(
                restoration,
                clusterID: [UInt8](repeating: 7, count: 16),
                members: [TestCluster.member(1)],
                keepsTokens: false
            )
        )
        #expect(throws: SingleSignOnRefusal.unavailable) {
            try cluster.state.staff(for: account("1"))
        }
        cluster.must(
            .openCluster(sendsWaiting: false),
            .signInByProvider(account("1"), token("a", .signIn))
        )
    }

    @Test mutating func requiringItLeavesOnlyItsSessionsAndTheRoleAdmins() throws {
        cluster.must(
            .issueToken(token("api", .access)),
            .beginSession(token("pasted", .session, from: "api")),
            .issueToken(token("link", .signIn)),
            .issueToken(token("key", .access, of: "root")),
            .beginSession(token("rescue", .session, of: "root", from: "key")),
            .signInByProvider(account("1"), token("code", .signIn)),
            .beginSession(token("sso", .session, from: "code"))
        )
        #expect(cluster.apply(.requireSingleSignOn(true, session: "pasted")).refusal != nil)
        cluster.must(.requireSingleSignOn(true, session: "sso"), Self.put(client: "desk"))
        let live = ["api", "pasted", "link", "key", "rescue", "sso"].filter {
            cluster.state.token($0)?.isLive(at: cluster.now) == true
        }
        #expect(live == ["api", "key", "rescue", "sso"])
        let refused: [SystemCommand] = [
            .beginSession(token("s", .session, from: "api")), .issueToken(token("l", .signIn)),
            .issueToken(token("l", .signIn, of: "root")), .renewSession("sso"),
            Self.put(client: "other"), .removeIdentityProvider,
        ]
        for command in refused { #expect(cluster.apply(command).refusal != nil, "\(command)") }
        cluster.must(
            .beginSession(token("back", .session, of: "root", from: "key")),
            .requireSingleSignOn(false, session: "back"),
            .removeIdentityProvider
        )
        #expect(cluster.state.token("sso")?.revokedAt != nil)
    }
}
