import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct IdempotencyTests {
    private let team = SystemCommand.put(TeamRecord(id: TeamID("x")))

    @Test func repeatedKeyReturnsTheFirstResultWithoutEffect() throws {
        var cluster = TestCluster.founded()
        let first = cluster.ask(team, key: "k", content: "1")
        cluster.advance(.seconds(60))
        cluster.must(.remove(TeamID("x")))
        let version = cluster.state.directoryVersion
        #expect(cluster.ask(team, key: "k", content: "1") == first)
        #expect(cluster.state.team(TeamID("x")) == nil)
        #expect(cluster.state.directoryVersion == version)
        cluster.state = try cluster.reloaded()
        #expect(cluster.ask(team, key: "k", content: "1") == first)
    }

    @Test func refusalsAreRememberedWithoutTheInput() {
        var cluster = TestCluster.founded()
        let remove = SystemCommand.remove(TeamID("x"))
        let first = cluster.ask(remove, key: "k")
        #expect(first.refusal == .notFound(field: "name", id: "x"))
        cluster.must(team)
        #expect(cluster.ask(remove, key: "k").refusal == .notFound(field: "name", id: ""))
        #expect(cluster.state.team(TeamID("x")) != nil)
    }

    @Test func keyReusedWithDifferentContentIsRefused() {
        var cluster = TestCluster.founded()
        let first = cluster.ask(team, key: "k", content: "1")
        #expect(cluster.ask(team, key: "k", content: "2").refusal == .keyReused)
        #expect(cluster.ask(team, key: "k", content: "1") == first)
        #expect(cluster.ask(team, key: "k2", content: "2").refusal == nil)
    }

    @Test func resultsExpireByReplicatedTimeAndNotBefore() {
        var cluster = TestCluster.founded()
        let remove = SystemCommand.remove(TeamID("x"))
        let first = cluster.ask(remove, key: "k")
        cluster.must(team)
        cluster.advance(TimeSpan(milliseconds: 86_400_000 - 1))
        #expect(cluster.ask(remove, key: "k") == first.withoutInput)
        cluster.advance(TimeSpan(milliseconds: 1))
        #expect(cluster.ask(remove, key: "k").refusal == nil)
        #expect(cluster.state.team(TeamID("x")) == nil)
    }

    @Test func expiredResultsAreRemoved() throws {
        var cluster = TestCluster.founded()
        for number in 0..<50 { cluster.ask(team, key: "k\(number)") }
        #expect(cluster.state.results.count == 50)
        cluster.advance(.days(2))
        for number in 0..<4 { cluster.ask(team, key: "later \(number)") }
        #expect(cluster.state.results.count == 4)
        #expect(try cluster.reloaded() == cluster.state)
        let kind = RecordKind.result.rawValue
        #expect(cluster.rows.keys.count { $0.kind == kind } == 4)
    }

    /// Returns a cluster whose table of results is full of one user's keys.
    private func filled(by name: String) -> TestCluster {
        var cluster = TestCluster.founded()
        let token = NewToken(
            id: "t-eve",
            secretHash: TestCluster.hash("eve"),
            user: UserID("eve")
        )
        cluster.must(.putUser(.agent("eve")), .putUser(.agent("bo")), .issueToken(token))
        let holder = TestCluster.hash(name).prefix64
        for number in 0..<SystemLimits.resultsMax {
            cluster.advance(TimeSpan(milliseconds: 1))
            let result = RememberedResult(
                digest: TestCluster.hash("\(number)"),
                requestHash: .zero,
                at: cluster.now,
                result: .refused(.keyReused),
                holder: holder
            )
            cluster.state.results.insert(result)
        }
        return cluster
    }

    @Test func aFullTableRefusesOnlyCallersAboveTheirShare() {
        var cluster = filled(by: "eve")
        func goAway(_ name: String, key: String) -> SystemRefusal? {
            let id = UserID(name)
            let scope = IdempotencyScope(user: id, method: "/m", key: key, requestHash: .zero)
            return cluster.apply(.setPresence(id, .away), by: id, scope: scope).refusal
        }
        #expect(goAway("eve", key: "1") == .tooMany(field: "idempotency keys", limit: 100_000))
        #expect(goAway("bo", key: "1") == nil && goAway("bo", key: "2") == nil)
        #expect(cluster.ask(team, key: "1").refusal == nil)
        #expect(cluster.ask(.revokeToken("t-eve"), key: "2").refusal == nil)
        #expect(cluster.ask(team, key: "2", content: "other").refusal == .keyReused)
        #expect(goAway("eve", key: "1") != nil)
        cluster.advance(.days(1))
        #expect(goAway("eve", key: "1") == nil)
    }

    @Test func anAdminWhoseKeysAreUsedUpCanStillRevokeAToken() {
        var cluster = filled(by: TestCluster.admin.rawValue)
        #expect(cluster.ask(team, key: "1").refusal != nil)
        #expect(cluster.ask(.revokeToken("t-eve"), key: "2").refusal == nil)
        #expect(cluster.state.token(ofHash: TestCluster.hash("eve"))?.revokedAt != nil)
    }

    @Test func badScopes() {
        var cluster = TestCluster.founded()
        func scope(_ user: String, _ method: String, _ key: String) -> IdempotencyScope {
            IdempotencyScope(
                user: UserID(user),
                method: method,
                key: key,
                requestHash: .zero
            )
        }
        let long = String(repeating: "k", count: 1_001)
        let admin = TestCluster.admin
        let foreign = cluster.apply(team, by: admin, scope: scope("other", "/m", "k")).refusal
        #expect(
            foreign == .invalid(field: "user", reason: "is not the one whose key it is")
        )
        let method = cluster.apply(team, by: admin, scope: scope("root", long, "k")).refusal
        #expect(method == .tooLong(field: "method", limit: 128))
        #expect(cluster.state.results.count == 0)
    }

    @Test func timeNeverGoesBack() {
        var cluster = TestCluster.founded()
        cluster.advance(.seconds(10))
        cluster.must(team)
        cluster.now = TestCluster.start
        cluster.must(.put(TeamRecord(id: TeamID("y"))))
        #expect(cluster.state.now == TestCluster.start + .seconds(10))
    }
}
