import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// Tests the admin permission, staff addresses, the first account and the renewal of sessions.
@Suite(.short) struct AccessTests {
    private let eva = UserID("eva")
    private let sam = UserID("sam")

    private func person(
        _ id: UserID,
        _ role: Role = .agent,
        isAdmin: Bool = false,
        email: String = ""
    ) -> UserRecord {
        UserRecord(id: id, role: role, hasAdminPermission: isAdmin, email: email)
    }

    private func token(_ id: String, _ kind: TokenKind, until end: Timestamp? = nil) -> NewToken {
        NewToken(
            id: id,
            secretHash: TestCluster.hash(id),
            user: eva,
            expiresAt: end,
            kind: kind
        )
    }

    private func session(_ id: String, from opener: String) -> SystemCommand {
        var session = token(id, .session, until: TestCluster.start + SystemLimits.sessionLife)
        session.begunWith = opener
        return .beginSession(session)
    }

    private func queue(_ address: String) -> SystemCommand {
        .put(WorkQueue(id: QueueID("q"), team: TeamID("default"), recipients: [address]))
    }

    private func setUp(
        email: String = "eva@example.com",
        company: String = "Tallvik"
    )
        -> SystemCommand
    {
        .setUp(
            FirstAccount(
                account: person(eva, .supervisor, isAdmin: true, email: email),
                token: token("first", .signIn),
                settings: [NamedValue("company-name", company)],
                queueTitle: "Support"
            )
        )
    }

    // MARK: The admin permission

    @Test(arguments: [Role.agent, .supervisor, .reviewer])
    func permissionAllowsWhatTheRoleAdminMay(role: Role) {
        var cluster = TestCluster.founded()
        let commands: [SystemCommand] = [
            .put(TeamRecord(id: TeamID("t"))), .setSettings([NamedValue("company-name", "T")]),
            .issueToken(token("t1", .access)), .putUser(person(eva, role, isAdmin: true)),
        ]
        cluster.must(.putUser(person(eva, role)))
        for command in commands {
            #expect(cluster.apply(command, by: eva).refusal == .forbidden(role: role))
        }
        cluster.must(.putUser(person(eva, role, isAdmin: true)))
        for command in commands { #expect(cluster.apply(command, by: eva).refusal == nil) }
    }

    @Test(arguments: [Role.requester, .aiAgent, .intake])
    func onlyStaffHaveThePermissionOrAnAddress(role: Role) {
        var cluster = TestCluster.founded()
        for entry in [person(eva, role, isAdmin: true), person(eva, role, email: "e@example.com")] {
            #expect(cluster.apply(.putUser(entry)).refusal != nil)
        }
    }

    @Test func onlyAdminCannotLockThemselvesOut() {
        let address = "eva@example.com"
        let losses: [SystemCommand] = [
            .removeUser(eva), .putUser(person(eva, email: address)),
            .putUser(person(eva, isAdmin: true)),
            .putUser(person(eva, .reviewer, isAdmin: true, email: address)),
        ]
        for loss in losses {
            var cluster = TestCluster.founded()
            cluster.must(.putUser(person(eva, isAdmin: true, email: address)))
            #expect(cluster.apply(loss, by: eva).refusal == .lastAdmin)
            var byScript = cluster
            #expect(byScript.apply(loss, by: TestCluster.admin).refusal == nil)
            cluster.must(.putUser(person(sam, isAdmin: true)))
            #expect(cluster.apply(loss, by: eva).refusal == nil)
        }
    }

    @Test func tokenOnDiskStaysAWayIn() {
        var cluster = TestCluster.founded()
        cluster.must(.putUser(person(eva, isAdmin: true)), .issueToken(token("t1", .access)))
        #expect(cluster.apply(.removeUser(TestCluster.admin), by: eva).refusal == .lastAdmin)
        #expect(cluster.apply(.revokeToken("t-root"), by: eva).refusal == .lastAdmin)
    }

    // MARK: Staff addresses

    @Test func addressFindsOnePersonInAnyLetterCase() throws {
        var cluster = TestCluster.founded()
        cluster.must(.putUser(person(eva, email: "Eva@Example.com")))
        #expect(try cluster.reloaded().staff(withEmail: "EVA@example.com")?.id == eva)
        let second = SystemCommand.putUser(person(sam, email: "eva@example.COM"))
        #expect(cluster.apply(second).refusal == .exists(field: "user.email", id: "eva"))
        cluster.must(.removeUser(eva), second)
        #expect(cluster.state.staff(withEmail: "eva@example.com")?.id == sam)
    }

    @Test(arguments: ["help@example.com", "Help+eva@example.com"])
    func staffAddressIsNeverTheHelpDesks(address: String) {
        let mailbox = MailboxRecord(email: "help@example.com", connectedAt: .zero)
        let staff = SystemCommand.putUser(person(eva, email: address))
        for own in [queue(mailbox.email), .putMailbox(mailbox, queue: QueueID("default"))] {
            for (first, second) in [(own, staff), (staff, own)] {
                var cluster = TestCluster.founded()
                cluster.must(first)
                guard case .inUse = cluster.apply(second).refusal else {
                    Issue.record("\(second) is not refused after \(first)")
                    continue
                }
            }
        }
    }

    @Test func correctedAddressEndsTheInvitationAndItsSession() {
        var cluster = TestCluster.founded()
        cluster.must(
            .putUser(person(eva, email: "typo@example.com")),
            .issueToken(token("used", .signIn)),
            session("s1", from: "used"),
            .issueToken(token("sent", .signIn)),
            .putUser(person(eva, email: "eva@example.com"))
        )
        #expect(cluster.apply(session("s2", from: "sent")).refusal != nil)
        #expect(cluster.state.token("s1")?.isLive(at: cluster.now) == false)
    }

    // MARK: The first account

    @Test func firstAccountIsAddedOnceWithItsTeamAndCompany() throws {
        var cluster = TestCluster.founded()
        #expect(cluster.state.awaitsSetup)
        cluster.must(setUp(), session("s1", from: "first"))
        let state = try cluster.reloaded()
        #expect(state == cluster.state && !state.awaitsSetup)
        #expect(state.user(eva)?.teams == [TeamID("default")])
        #expect(state.companyName == "Tallvik" && state.queues.map(\.title) == ["Support"])
        #expect(state.lastChange.number == 5)
        #expect(cluster.apply(setUp()).refusal == .alreadyInitialized)
    }

    @Test func refusedSetupChangesNothing() {
        var cluster = TestCluster.founded()
        let before = cluster.state
        #expect(cluster.apply(setUp(company: String(repeating: "x", count: 300))).refusal != nil)
        #expect(cluster.state == before)
    }

    @Test func anyAccountEndsSetupForGood() {
        var cluster = TestCluster.founded()
        cluster.must(.putUser(person(sam)))
        #expect(cluster.apply(setUp()).refusal == .alreadyInitialized)
        cluster.must(.removeUser(sam))
        #expect(cluster.apply(setUp()).refusal == .alreadyInitialized)
    }

    // MARK: Renewal

    @Test func onlyALiveSessionFromALinkIsRenewed() {
        var cluster = TestCluster.founded()
        cluster.must(
            .putUser(person(eva)),
            .issueToken(token("link", .signIn)),
            session("s1", from: "link"),
            .issueToken(token("lasting", .access)),
            session("s2", from: "lasting")
        )
        cluster.advance(.days(29))
        cluster.must(.renewSession("s1"))
        #expect(cluster.state.token("s1")?.expiresAt == cluster.now + SystemLimits.sessionLife)
        for id in ["s2", "lasting", "link"] {
            #expect(cluster.apply(.renewSession(id)).refusal != nil)
        }
        #expect(cluster.apply(.renewSession("s1"), by: eva).refusal == .forbidden(role: .agent))
        cluster.advance(SystemLimits.sessionLife)
        #expect(cluster.apply(.renewSession("s1")).refusal != nil)
    }
}
