import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct TokenTests {
    private let anna = UserID("anna")

    private func cluster() -> TestCluster {
        var cluster = TestCluster.founded()
        cluster.must(
            .put(TeamRecord(id: TeamID("b"))),
            .put(TeamRecord(id: TeamID("a"))),
            .putUser(.agent("anna", teams: ["b", "a", "b"]))
        )
        return cluster
    }

    private func token(_ id: String, expiresAt: Timestamp? = nil) -> NewToken {
        NewToken(
            id: id,
            secretHash: TestCluster.hash(id),
            user: anna,
            expiresAt: expiresAt
        )
    }

    @Test(.long) func aFullTableOfSessionsLeavesEverybodyOne() {
        var cluster = TestCluster.founded()
        let end = cluster.now + .days(1)
        func session(_ id: String, of user: UserID) -> NewToken {
            NewToken(
                id: id,
                secretHash: TestCluster.hash(id),
                user: user,
                expiresAt: end,
                kind: .session,
                begunWith: "t-root"
            )
        }
        for number in 0..<SystemLimits.sessionsMax {
            let new = session("s\(number)", of: UserID("c\(number)"))
            let token = cluster.state.accessToken(new, role: .requester)
            cluster.state.mutations = []
            cluster.state.store(.token(token))
        }
        cluster.state.mutations = []
        for id in ["first", "second"] {
            cluster.must(.beginSession(session(id, of: TestCluster.admin)))
            let held = cluster.state.tokens(of: TestCluster.admin).filter { $0.kind == .session }
            #expect(held.map(\.id) == [id])
        }
    }

    @Test func tokenYieldsIdentityAndRights() {
        var cluster = cluster()
        cluster.must(.issueToken(token("t1")))
        let state = cluster.state
        let actor = state.authenticate(tokenHash: TestCluster.hash("t1"), at: cluster.now)
        #expect(actor?.id == anna && actor?.role == .agent)
        #expect(actor?.teams.map(\.rawValue) == ["a", "b"])
        #expect(actor?.directoryVersion == state.directoryVersion)
        #expect(state.authenticate(tokenHash: TestCluster.hash("t2"), at: cluster.now) == nil)
    }

    @Test func actorHasAIQueueTeamsOrRequesterAliases() {
        var cluster = cluster()
        cluster.must(
            .put(WorkQueue(id: QueueID("q2"), team: TeamID("b"))),
            .put(WorkQueue(id: QueueID("q1"), team: TeamID("a"))),
            .putUser(
                UserRecord(
                    id: UserID("bot"),
                    role: .aiAgent,
                    queues: [QueueID("q2"), QueueID("q1")]
                )
            ),
            .putUser(.requester("kund", contacts: ["+4681234567", "K@example.com"]))
        )
        let bot = cluster.state.actor(UserID("bot"))
        #expect(bot?.teams.map(\.rawValue) == ["a", "b"])
        #expect(bot?.queues.map(\.rawValue) == ["q1", "q2"])
        let aliases = cluster.state.actor(UserID("kund"))?.aliases.map(\.rawValue)
        #expect(aliases == ["mailto:k@example.com", "tel:+4681234567"])
        #expect(cluster.state.agentInfo(UserID("bot"))?.teams.map(\.rawValue) == ["a", "b"])
    }

    @Test func expiryRevocationAndUserRemovalInvalidateTokens() {
        var cluster = cluster()
        let end = cluster.now + .seconds(10)
        cluster.must(.issueToken(token("t1", expiresAt: end)), .issueToken(token("t2")))
        func works(_ id: String, _ at: Timestamp) -> Bool {
            cluster.state.authenticate(tokenHash: TestCluster.hash(id), at: at) != nil
        }
        #expect(works("t1", end + TimeSpan(milliseconds: -1)) && !works("t1", end))
        // Once the cluster's time has passed the expiry, the token is refused even if it is checked
        // with an earlier time.
        cluster.advance(.seconds(11))
        cluster.must(.put(TeamRecord(id: TeamID("later"))))
        #expect(!works("t1", TestCluster.start))
        #expect(works("t2", cluster.now))
        cluster.must(.revokeToken("t2"), .revokeToken("t2"))
        #expect(!works("t2", cluster.now))
        #expect(cluster.state.token("t2")?.revokedAt == cluster.now)
        cluster.must(.issueToken(token("t3")), .removeUser(anna))
        #expect(!works("t3", cluster.now))
        #expect(cluster.state.tokens.map(\.id) == ["t-root"])
    }

    /// Changing a user's role invalidates their tokens, so an old token cannot restore lost
    /// permissions.
    @Test func roleChangeInvalidatesTokens() {
        var cluster = cluster()
        cluster.must(
            .issueToken(token("t1")),
            .putUser(UserRecord(id: anna, role: .supervisor)),
            .putUser(.agent("anna"))
        )
        let actor = cluster.state.authenticate(
            tokenHash: TestCluster.hash("t1"),
            at: cluster.now
        )
        #expect(actor == nil)
    }

    @Test func refusals() {
        var cluster = cluster()
        cluster.must(.issueToken(token("t1")), .issueToken(token("t1")))
        var other = token("t1")
        other.secretHash = TestCluster.hash("x")
        #expect(
            cluster.apply(.issueToken(other)).refusal == .exists(field: "token.id", id: "t1")
        )
        var twin = token("t2")
        twin.secretHash = TestCluster.hash("t1")
        let same = cluster.apply(.issueToken(twin)).refusal
        #expect(same == .exists(field: "token.secret_hash", id: "t1"))
        var stranger = token("t3")
        stranger.user = UserID("nobody")
        let unknown = cluster.apply(.issueToken(stranger)).refusal
        #expect(unknown == .unknown("user", field: "user"))
        let past = cluster.apply(.issueToken(token("t4", expiresAt: cluster.now))).refusal
        #expect(past == .invalid(field: "token.expires_at", reason: "has passed"))
        let gone = cluster.apply(.revokeToken("t9")).refusal
        #expect(gone == .notFound(field: "token.id", id: "t9"))
        #expect(
            cluster.apply(.issueToken(token(""))).refusal
                == .invalid(field: "token.id", reason: "is empty")
        )
    }

    /// The last admin token cannot be revoked, because no admin could then issue another.
    @Test func lastAdminTokenCannotBeRevoked() {
        var cluster = cluster()
        let root = TestCluster.admin
        #expect(cluster.apply(.revokeToken("t-root")).refusal == .lastAdmin)
        let bo = UserID("bo")
        cluster.must(.putUser(UserRecord(id: bo, role: .admin)))
        // Give a second admin only a short-lived token and a session. Both will expire, so revoking
        // the last permanent admin token is still refused.
        let brief = cluster.now + .seconds(3_600)
        for new in [
            NewToken(
                id: "brief",
                secretHash: TestCluster.hash("1"),
                user: bo,
                expiresAt: brief
            ),
            NewToken(id: "link", secretHash: TestCluster.hash("2"), user: bo, kind: .signIn),
        ] { cluster.must(.issueToken(new)) }
        cluster.must(.beginSession(session("s", of: bo, with: "link")))
        #expect(cluster.apply(.revokeToken("t-root")).refusal == .lastAdmin)
        cluster.must(.revokeToken("brief"))
        cluster.must(
            .issueToken(NewToken(id: "own", secretHash: TestCluster.hash("3"), user: bo)),
            .revokeToken("t-root"),
            .removeUser(root)
        )
        #expect(cluster.apply(.revokeToken("own")).refusal == .lastAdmin)
    }

    /// An operator with access to a node's disk can get a new admin token, even if the admin
    /// already has the maximum number of tokens.
    @Test func recoveryTokenIsIssuedEvenAtTheTokenLimit() {
        var cluster = cluster()
        func new(_ id: String, _ kind: TokenKind) -> NewToken {
            NewToken(
                id: id,
                secretHash: TestCluster.hash(id),
                user: TestCluster.admin,
                kind: kind
            )
        }
        for number in 1..<SystemLimits.tokensPerUserMax {
            cluster.advance(.seconds(1))
            cluster.must(.issueToken(new("t\(number)", .access)))
        }
        #expect(cluster.apply(.issueToken(new("more", .access))).refusal != nil)
        cluster.must(.issueToken(new("found", .node)), .issueToken(new("found", .node)))
        let ids = cluster.state.tokens(of: TestCluster.admin).map(\.id)
        #expect(ids.count == SystemLimits.tokensPerUserMax && !ids.contains("t-root"))
        #expect(ids.contains("found"))
    }

    private func session(
        _ id: String,
        of user: UserID,
        with token: String
    ) -> NewToken {
        NewToken(
            id: id,
            secretHash: TestCluster.hash(id),
            user: user,
            expiresAt: TestCluster.start + .days(30),
            kind: .session,
            begunWith: token
        )
    }

    @Test func sessionEndsIndividuallyOrWithItsToken() {
        var cluster = cluster()
        func works(_ id: String, toSignIn: Bool = false) -> Bool {
            let hash = TestCluster.hash(id)
            return cluster.state.authenticate(tokenHash: hash, at: cluster.now, toSignIn: toSignIn)
                != nil
        }
        cluster.must(.issueToken(token("t1")))
        let version = cluster.state.directoryVersion
        let first = session("s1", of: anna, with: "t1")
        cluster.must(.beginSession(first), .beginSession(session("s2", of: anna, with: "t1")))
        #expect(works("s1") && works("s2"))
        cluster.must(.endSession(anna, "s1"), .endSession(anna, "s1"))
        #expect(!works("s1") && works("s2") && works("t1"))
        #expect(cluster.state.directoryVersion == version, "a sign-in changes no rights")
        cluster.must(.revokeToken("t1"))
        #expect(!works("s2") && !works("t1"))
        #expect(cluster.apply(.beginSession(first)).refusal != nil)
        // Signing in is refused with another user's token, and with a token that is itself a
        // session token.
        cluster.must(.issueToken(token("t2")), .beginSession(session("s3", of: anna, with: "t2")))
        for wrong in [
            session("s4", of: TestCluster.admin, with: "t2"), session("s4", of: anna, with: "s3"),
        ] { #expect(cluster.apply(.beginSession(wrong)).refusal != nil) }
        #expect(cluster.apply(.endSession(anna, "t2"), by: anna).refusal != nil)
        #expect(cluster.apply(.endSession(TestCluster.admin, "t-root"), by: anna).refusal != nil)
    }

    @Test func aLinkSignsInOnceAndOpensNothingElse() {
        var cluster = cluster()
        var link = token("link")
        link.kind = .signIn
        cluster.must(.issueToken(link))
        let hash = TestCluster.hash("link")
        #expect(cluster.state.authenticate(tokenHash: hash, at: cluster.now) == nil)
        let bearer = cluster.state.authenticate(tokenHash: hash, at: cluster.now, toSignIn: true)
        #expect(bearer?.id == anna)
        let first = session("s1", of: anna, with: "link")
        cluster.must(.beginSession(first), .beginSession(first))
        let again = cluster.apply(.beginSession(session("s2", of: anna, with: "link"))).refusal
        #expect(again == .notFound(field: "token.begun_with", id: "link"))
        // If the wrong person used a one-time sign-in link first, the admin can end that session by
        // revoking the link.
        cluster.must(.revokeToken("link"))
        let hashOfFirst = first.secretHash
        #expect(cluster.state.authenticate(tokenHash: hashOfFirst, at: cluster.now) == nil)
    }

    @Test func sessionsAreBoundedAndTheOldestEnds() throws {
        var cluster = cluster()
        cluster.must(.issueToken(token("t1")))
        let most = SystemLimits.sessionsPerUserMax
        for number in 0...most {
            cluster.advance(.seconds(1))
            cluster.must(.beginSession(session("s\(number)", of: anna, with: "t1")))
        }
        #expect(cluster.state.sessionCount == most && cluster.state.token("s0") == nil)
        #expect(cluster.state.token("s1") != nil && cluster.state.token("t1") != nil)
        #expect(try cluster.reloaded() == cluster.state)
        // The nightly job removes expired sessions.
        cluster.advance(.days(31))
        let epoch = cluster.epoch
        cluster.must(.beginEpoch(epoch), .planNight(number: 1, boundary: cluster.now, epoch: epoch))
        #expect(cluster.state.sessionCount == 0 && cluster.state.token("t1") != nil)
    }

    @Test func tokenLimitCountsOnlyValidTokens() {
        var cluster = cluster()
        for number in 0..<SystemLimits.tokensPerUserMax {
            cluster.must(.issueToken(token("t\(number)")))
        }
        let full = cluster.apply(.issueToken(token("more"))).refusal
        #expect(full == .tooMany(field: "tokens of the user", limit: 16))
        cluster.must(.revokeToken("t3"), .revokeToken("t5"), .issueToken(token("more")))
        #expect(cluster.state.tokens(of: anna).count == 15)
        #expect(cluster.state.token("t3") == nil)
    }
}
