import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// The token key, and the record of customers' sessions that have ended.
@Suite(.short) struct CustomerSessionTests {
    private let ann = UserID("mailto:ann@example.com")
    private let bo = UserID("mailto:bo@example.com")

    private func session(_ id: Int, in state: SystemState) -> CustomerSession {
        CustomerSession(id: UInt64(id), serial: state.sessionSerial)
    }

    @Test func manySignOutsTakeOneBoundedRowAndAllStayEnded() throws {
        var cluster = TestCluster.founded()
        let bos = session(1, in: cluster.state)
        var ended: [CustomerSession] = []
        for number in 1...3 * SystemLimits.signOutsPerCustomerMax {
            let (tagged, next) = (
                UserID("mailto:ann+\(number)@example.com"), session(number, in: cluster.state)
            )
            #expect(!cluster.state.hasEnded(next, of: tagged))
            cluster.must(.endCustomerSessions(EndedSessions.customer(tagged), only: next))
            ended.append(next)
        }
        let state = try cluster.reloaded()
        let sizes = state.endedSessionTable.sorted.map(\.signedOut.count)
        #expect(sizes == [SystemLimits.signOutsPerCustomerMax])
        let working = ended.filter { !state.hasEnded($0, of: ann) }
        #expect(working.isEmpty)
        #expect(!state.hasEnded(bos, of: bo))
    }

    @Test func aFullTableEndsOldSessionsAndLetsEverybodySignInAgain() {
        var state = TestCluster.founded().state
        let erased = session(1, in: state)
        _ = state.endSessions(of: EndedSessions.customer(ann), only: nil)
        #expect(state.hasEnded(erased, of: ann) && !state.hasEnded(erased, of: bo))
        for number in 0..<SystemLimits.endedSessionsMax {
            let stranger = EndedSessions.customer(UserID("mailto:\(number)@example.org"))
            _ = state.endSessions(of: stranger, only: nil)
        }
        #expect(state.endedSessionTable.count <= SystemLimits.endedSessionsMax)
        #expect(state.hasEnded(erased, of: ann))
        let new = session(2, in: state)
        #expect(!state.hasEnded(new, of: ann))

        state.meta.now = state.meta.now + SystemLimits.endedSessionLife
        state.forgetExpiredCustomerSessions()
        #expect(state.endedSessionTable.count == 0)
    }

    @Test func aRotationIsAuditedWithoutItsKey() throws {
        var cluster = TestCluster.founded()
        let key = [UInt8](repeating: 0xAB, count: 32)
        #expect(cluster.apply(.rotateTokenKey(key), by: UserID("root")).refusal == nil)
        #expect(try cluster.reloaded().tokenKey == key)
        let changes = cluster.rows.filter { $0.key.kind == RecordKind.change.rawValue }
        let change = try AuditEventRecord(record: try #require(changes.first).value)
        #expect(change.subject == .tokenKey)
        #expect(try change.content.after == SystemRecord.tokenKey(TokenKey(rotations: 1)))
    }

    @Test func aRestoredAccountLosesWhatItLostLaterAndGainsNothing() {
        let agent = UserRecord(id: UserID("eva"), role: .agent, email: "eva@example.com")
        var boss = agent
        (boss.role, boss.hasAdminPermission) = (.supervisor, true)
        #expect(boss.limited(by: agent) == agent)
        #expect(agent.limited(by: boss) == agent)
        var moved = boss
        moved.email = "stranger@example.org"
        #expect(boss.limited(by: moved).email.isEmpty)
    }

    @Test(arguments: [Role.agent, .reviewer, .supervisor, .aiAgent, .integration])
    func aRoleThatWasExchangedDoesNotComeBack(role: Role) {
        var account = UserRecord(id: UserID("eva"), role: role)
        let admin = UserRecord(id: account.id, role: .admin)
        let supervisor = UserRecord(id: account.id, role: .supervisor)
        #expect(account.limited(by: admin).mustBeRemoved(becauseOf: admin))
        #expect(!account.limited(by: supervisor).mustBeRemoved(becauseOf: supervisor))
        #expect(admin.limited(by: account).mustBeRemoved(becauseOf: account))
        guard role.hasTeams else { return }
        account.hasAdminPermission = true
        #expect(admin.limited(by: account) == admin && !admin.mustBeRemoved(becauseOf: account))
        #expect(account.limited(by: admin) == admin && !admin.mustBeRemoved(becauseOf: admin))
    }

    @Test func aRestoredProgramKeepsItsTeamsAndQueues() {
        var crm = UserRecord(id: UserID("crm"), role: .integration)
        let unlimited = crm
        crm.teams = [TeamID("blue")]
        #expect(crm.limited(by: crm) == crm)
        #expect(crm.limited(by: unlimited) == crm)
        let channel = UserRecord(id: crm.id, role: .intake)
        #expect(channel.limited(by: crm) == channel)
        var bot = UserRecord(id: UserID("bot"), role: .aiAgent)
        bot.queues = [QueueID("support")]
        #expect(bot.limited(by: bot) == bot)
        var wider = bot
        wider.queues.append(QueueID("salaries"))
        #expect(wider.limited(by: bot) == bot)
        #expect(bot.limited(by: wider) == bot)
    }
}
