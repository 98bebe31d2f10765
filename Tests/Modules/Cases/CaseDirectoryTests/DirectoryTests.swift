import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct DirectoryTests {
    @Test func teamsAndQueues() {
        var cluster = TestCluster.founded()
        let before = cluster.state.directoryVersion
        cluster.must(
            .put(TeamRecord(id: TeamID("kundtjänst"), title: "Kundtjänst")),
            .put(
                WorkQueue(
                    id: QueueID("faktura"),
                    team: TeamID("kundtjänst"),
                    recipients: ["Faktura@Example.com", "+46 8-123 45 67", "widget:shop"],
                    requiredSkills: ["sv", "billing", "sv"]
                )
            )
        )
        let state = cluster.state
        #expect(state.directoryVersion == before + 2)
        #expect(
            state.queue(QueueID("faktura"))?.recipients == [
                "mailto:faktura@example.com", "tel:+4681234567", "widget:shop",
            ]
        )
        #expect(state.queue(QueueID("faktura"))?.requiredSkills == ["billing", "sv"])
        func route(_ recipients: [String], _ channel: CaseChannel) -> String? {
            state.queueRef(forRecipients: recipients, channel: channel)?.id.rawValue
        }
        #expect(route(["x@y.z", "FAKTURA@example.COM"], .email) == "faktura")
        #expect(route(["Faktura+77+x@example.com"], .email) == "faktura")
        #expect(route(["+faktura@example.com", "faktura@x+y.example.com"], .email) == "default")
        #expect(state.isOwn(address: "faktura+77@example.com"))
        #expect(route(["+46 (8) 1234567"], .phone) == "faktura")
        #expect(route(["shop"], .chat) == "faktura")
        #expect(route(["widget:shop"], .chat) == "faktura")
        #expect(route(["mailto:faktura@example.com"], .api) == "faktura")
        #expect(route(["shop"], .email) == "default")
        #expect(route([], .phone) == "default")
        #expect(
            state.queueRef(forRecipients: ["shop"], channel: .chat)?.team.rawValue == "kundtjänst"
        )
    }

    /// An AI agent may send replies without review only in queues that allow this.
    @Test func aiAgentMaySendOnlyInQueuesThatAllowIt() {
        var cluster = TestCluster.founded()
        let queues = ["a", "b"].map { QueueID($0) }
        func put(_ id: QueueID, _ sends: Bool) {
            let queue = WorkQueue(id: id, team: TeamID("default"), aiAutoReply: sends)
            cluster.must(.put(queue))
        }
        for (id, sends) in zip(queues, [false, true]) { put(id, sends) }
        cluster.must(
            .putUser(UserRecord(id: UserID("bot"), role: .aiAgent, queues: queues))
        )
        #expect(cluster.state.actor(UserID("bot"))?.sendsIn == [queues[1]])
        put(queues[0], true)
        put(queues[1], false)
        #expect(cluster.state.actor(UserID("bot"))?.sendsIn == [queues[0]])
    }

    @Test func referencedEntriesCannotBeRemoved() {
        var cluster = TestCluster.founded()
        cluster.must(
            .put(TeamRecord(id: TeamID("a"))),
            .put(TeamRecord(id: TeamID("b"))),
            .put(WorkQueue(id: QueueID("q"), team: TeamID("a"))),
            .putUser(.agent("anna", teams: ["b"])),
            .putUser(
                UserRecord(id: UserID("bot"), role: .aiAgent, queues: [QueueID("q")])
            )
        )
        let refusals: [(SystemCommand, SystemRefusal)] = [
            (.remove(TeamID("a")), .inUse(field: "name", id: "a", by: "queue q")),
            (.remove(TeamID("b")), .inUse(field: "name", id: "b", by: "user anna")),
            (.remove(TeamID("c")), .notFound(field: "name", id: "c")),
            (.remove(QueueID("q")), .inUse(field: "name", id: "q", by: "user bot")),
            (.remove(QueueID("x")), .notFound(field: "name", id: "x")),
            (
                .remove(QueueID("default")),
                .inUse(field: "name", id: "default", by: "setting default-queue")
            ),
        ]
        for (command, refusal) in refusals { #expect(cluster.apply(command).refusal == refusal) }
        cluster.must(
            .removeUser(UserID("bot")),
            .removeUser(UserID("anna")),
            .remove(QueueID("q")),
            .remove(TeamID("a")),
            .remove(TeamID("b"))
        )
        #expect(cluster.state.teams.map(\.id.rawValue) == ["default"])
    }

    static let badEntries: [(SystemRefusal, @Sendable (inout UserRecord) -> Void)] = [
        (.invalid(field: "user.name", reason: "is empty"), { $0.id = UserID("") }),
        (
            .invalid(field: "user.name", reason: "must not begin with mailto:"),
            { $0.id = UserID("mailto:a@b") }
        ),
        (
            .tooLong(field: "user.name", limit: 320),
            { $0.id = UserID(String(repeating: "a", count: 321)) }
        ),
        (
            .tooLong(field: "user.display_name", limit: 256),
            { $0.title = String(repeating: "a", count: 257) }
        ),
        (
            .invalid(field: "user.display_name", reason: "has a control character"),
            { $0.title = "a\nb" }
        ),
        (
            .invalid(field: "user.role", reason: "is the coordinator's own"),
            { $0.role = .system }
        ),
        (
            .invalid(field: "user.teams", reason: "does not go with the role aiAgent"),
            { $0.role = .aiAgent }
        ),
        (
            .invalid(field: "user.queues", reason: "does not go with the role agent"),
            { $0.queues = [QueueID("default")] }
        ),
        (
            .invalid(field: "user.emails", reason: "does not go with the role agent"),
            { $0.contacts = ["a@b"] }
        ),
        (
            .invalid(field: "user.skills", reason: "does not go with the role reviewer"),
            {
                $0.role = .reviewer
                $0.skills = ["sv"]
            }
        ),
        (
            .invalid(field: "user.case_limit", reason: "does not go with the role reviewer"),
            { $0.role = .reviewer }
        ),
        (
            .invalid(field: "user.case_limit", reason: "takes 0 to 1000"),
            { $0.caseLimit = 1_001 }
        ),
        (.unknown("team", field: "user.teams"), { $0.teams = [TeamID("x")] }),
        (
            .invalid(
                field: "user.skills",
                reason: "takes letters, digits and ASCII signs without spaces or combining marks"
            ),
            { $0.skills = ["two words"] }
        ),
    ]

    @Test(arguments: badEntries.indices)
    func badEntriesNameTheField(position: Int) {
        let (expected, spoil) = Self.badEntries[position]
        var entry = UserRecord.agent("anna")
        spoil(&entry)
        var cluster = TestCluster.founded()
        let before = cluster.state.directoryVersion
        #expect(cluster.apply(.putUser(entry)).refusal == expected)
        #expect(cluster.state.directoryVersion == before)
    }

    @Test func badQueuesNameTheField() {
        var cluster = TestCluster.founded()
        let team = TeamID("default")
        cluster.must(.put(WorkQueue(id: QueueID("q"), team: team, recipients: ["a@b"])))
        let cases: [(WorkQueue, SystemRefusal)] = [
            (
                WorkQueue(id: QueueID("r"), team: TeamID("x")),
                .unknown("team", field: "queue.team")
            ),
            (
                WorkQueue(id: QueueID("r"), team: team, recipients: ["A@B"]),
                .exists(field: "queue.addresses", id: "q")
            ),
            (
                WorkQueue(id: QueueID("r"), team: team, recipients: ["nonsense"]),
                .invalid(
                    field: "queue.addresses",
                    reason: "takes email addresses, numbers as +4681234567, and widget:name"
                )
            ),
            (
                WorkQueue(
                    id: QueueID("r"),
                    team: team,
                    recipients: (0...64).map { "a\($0)@b" }
                ),
                .tooMany(field: "queue.addresses", limit: 64)
            ),
            (
                WorkQueue(id: QueueID(""), team: team),
                .invalid(field: "queue.name", reason: "is empty")
            ),
        ]
        for (queue, refusal) in cases {
            #expect(cluster.apply(.put(queue)).refusal == refusal)
        }
        // A queue's email addresses can be changed or removed. Another queue can then use a removed
        // address.
        cluster.must(
            .put(WorkQueue(id: QueueID("q"), team: team, recipients: ["c@d", "a@b"])),
            .put(WorkQueue(id: QueueID("q"), team: team)),
            .put(WorkQueue(id: QueueID("r"), team: team, recipients: ["a@b"]))
        )
    }

    @Test func requestersAreMatchedByVerifiedContacts() {
        var cluster = TestCluster.founded()
        cluster.must(
            .putUser(.requester("kund-1", contacts: ["Kund@Example.com", "+46701234567"]))
        )
        let state = cluster.state
        #expect(state.requester(forAddress: "kund@EXAMPLE.com")?.rawValue == "kund-1")
        #expect(state.requester(forPhone: "+46 70 123 45 67")?.rawValue == "kund-1")
        #expect(state.requester(forAddress: "A@b.c")?.rawValue == "mailto:a@b.c")
        #expect(state.requester(forPhone: "+1 202 555 0100")?.rawValue == "tel:+12025550100")
        #expect(state.requester(forVisitor: "v 1")?.rawValue == "visitor:v%201")
        #expect(state.requester(forAddress: "no address") == nil)
        #expect(state.requester(forPhone: "0701234567") == nil)
        let taken = cluster.apply(
            .putUser(.requester("kund-2", contacts: ["kund@example.com"]))
        )
        #expect(taken.refusal == .exists(field: "user.emails", id: "kund-1"))
        cluster.must(
            .putUser(.requester("kund-1", contacts: ["+46701234567"])),
            .putUser(.requester("kund-2", contacts: ["kund@example.com"]))
        )
        #expect(cluster.state.requester(forAddress: "kund@example.com")?.rawValue == "kund-2")
        cluster.must(.removeUser(UserID("kund-2")))
        let loose = cluster.state.requester(forAddress: "kund@example.com")
        #expect(loose?.rawValue == "mailto:kund@example.com")
    }

    @Test func lastAdminCannotBeRemovedOrDemoted() {
        var cluster = TestCluster.founded()
        let root = TestCluster.admin
        #expect(cluster.apply(.removeUser(root)).refusal == .lastAdmin)
        let demoted = UserRecord(id: root, role: .supervisor)
        #expect(cluster.apply(.putUser(demoted)).refusal == .lastAdmin)
        let second = UserID("root2")
        cluster.must(.putUser(UserRecord(id: second, role: .admin)))
        // The first admin still cannot be demoted or removed, because the second admin has no token
        // to sign in with yet.
        #expect(cluster.apply(.putUser(demoted)).refusal == .lastAdmin)
        #expect(cluster.apply(.removeUser(root)).refusal == .lastAdmin)
        let token = NewToken(id: "t-2", secretHash: TestCluster.hash("2"), user: second)
        cluster.must(.issueToken(token), .putUser(demoted))
        #expect(cluster.apply(.removeUser(second)).refusal == .lastAdmin)
    }

    @Test func puttingTheSameAgainChangesNothing() {
        var cluster = TestCluster.founded()
        cluster.must(.putUser(.agent("anna")))
        let version = cluster.state.directoryVersion
        cluster.must(
            .putUser(.agent("anna", teams: ["default", "default"])),
            .put(TeamRecord(id: TeamID("default"))),
            .put(WorkQueue(id: QueueID("default"), team: TeamID("default")))
        )
        #expect(cluster.state.directoryVersion == version)
    }

    /// A removed user's name cannot be reused. Cases refer to users by name, so a new user with
    /// that name would inherit the former user's cases.
    @Test func userNameIsNeverReused() throws {
        var cluster = TestCluster.founded()
        let anna = UserID("anna")
        let requester = UserRecord(id: anna, role: .requester, contacts: ["anna@example.com"])
        cluster.must(.putUser(requester), .removeUser(anna))
        for role in [Role.requester, .agent] {
            let again = cluster.apply(.putUser(UserRecord(id: anna, role: role))).refusal
            guard case .invalid(field: "user.name", _) = again else {
                Issue.record("\(role): \(String(describing: again))")
                return
            }
        }
        #expect(try cluster.reloaded() == cluster.state)
        #expect(cluster.state.hasKnown(anna))
        // A removed user's email address can be reused, although their name cannot.
        let other = UserRecord(
            id: UserID("anna2"),
            role: .requester,
            contacts: ["anna@example.com"]
        )
        cluster.must(.putUser(other))
    }

    @Test func presence() {
        var cluster = TestCluster.founded()
        let anna = UserID("anna")
        cluster.must(
            .putUser(.agent("anna")),
            .putUser(.agent("bo")),
            .putUser(UserRecord(id: UserID("eva"), role: .supervisor))
        )
        #expect(cluster.state.agentInfo(anna)?.isAvailable == false)
        #expect(cluster.apply(.setPresence(anna, .available), by: anna).refusal == nil)
        #expect(cluster.state.agentInfo(anna)?.isAvailable == true)
        let bo = cluster.apply(.setPresence(anna, .away), by: UserID("bo")).refusal
        #expect(bo == .forbidden(role: .agent))
        let eva = cluster.apply(.setPresence(anna, .away), by: UserID("eva")).refusal
        #expect(eva == nil)
        #expect(cluster.state.presence(of: anna) == .away)
        let nobody = cluster.apply(.setPresence(TestCluster.admin, .away)).refusal
        #expect(nobody == .notFound(field: "name", id: "root"))
        cluster.must(.removeUser(anna))
        #expect(cluster.state.presences.isEmpty)
        #expect(cluster.state.agentInfo(anna) == nil)
    }

    @Test func rightsAreCheckedWhenApplied() {
        var cluster = TestCluster.founded()
        let anna = UserID("anna")
        cluster.must(.putUser(.agent("anna")))
        let team = SystemCommand.put(TeamRecord(id: TeamID("x")))
        #expect(cluster.apply(team, by: anna).refusal == .forbidden(role: .agent))
        #expect(cluster.apply(team, by: TestCluster.admin).refusal == nil)
        let ghost = cluster.apply(team, by: UserID("ghost")).refusal
        #expect(ghost == .notFound(field: "user", id: "ghost"))
        let internalOnly = cluster.apply(.beginEpoch(cluster.epoch), by: TestCluster.admin).refusal
        #expect(internalOnly == .forbidden(role: .admin))
    }
}

@Suite(.short) struct AssigneeNoticeTests {
    private let anna = UserID("anna")

    @Test func everyShardIsNotifiedOfAssigneeGoneAndBack() throws {
        var cluster = TestCluster.founded(shards: 3)
        cluster.must(.putUser(.agent("anna")))
        #expect(cluster.state.notices.isEmpty)
        cluster.must(.putUser(UserRecord(id: anna, role: .reviewer)))
        let gone = try #require(cluster.state.pendingNotices.first)
        #expect(gone.kind == .gone && gone.user == anna)
        for shard in 0..<UInt16(3) {
            #expect(cluster.state.pendingNotices.count == 1)
            cluster.must(done(gone, shard, cluster), done(gone, shard, cluster))
        }
        #expect(cluster.state.pendingNotices.isEmpty)
        #expect(cluster.state.notices.count == 1)
        #expect(try cluster.reloaded() == cluster.state)

        cluster.must(.putUser(.agent("anna")))
        let back = try #require(cluster.state.pendingNotices.first)
        #expect(back.kind == .back && back.generation > gone.generation)
        // A late confirmation of the agent's removal is ignored, because the agent has since been
        // added again.
        cluster.must(done(gone, 0, cluster))
        #expect(cluster.state.pendingNotices == [back])
        for shard in 0..<UInt16(3) { cluster.must(done(back, shard, cluster)) }
        #expect(cluster.state.notices.isEmpty)
    }

    @Test func changeToANonOwningRoleCreatesAGoneNotice() {
        var cluster = TestCluster.founded()
        cluster.must(.putUser(.agent("anna")), .setPresence(anna, .available))
        cluster.must(.putUser(UserRecord(id: anna, role: .reviewer)))
        #expect(cluster.state.pendingNotices.map(\.kind) == [.gone])
        #expect(cluster.state.presence(of: anna) == .offline)
        cluster.must(.putUser(UserRecord(id: anna, role: .supervisor)))
        #expect(cluster.state.pendingNotices.map(\.kind) == [.back])
        cluster.must(.removeUser(anna))
        #expect(cluster.state.pendingNotices.map(\.kind) == [.gone])
    }

    @Test func removingARequesterCreatesNoNotice() {
        var cluster = TestCluster.founded()
        cluster.must(
            .putUser(.requester("r", contacts: ["a@b"])),
            .removeUser(UserID("r"))
        )
        #expect(cluster.state.notices.isEmpty)
        let unknown = cluster.apply(.removeUser(UserID("r"))).refusal
        #expect(unknown == .notFound(field: "name", id: "r"))
    }

    private func done(
        _ notice: AssigneeNotice,
        _ shard: UInt16,
        _ cluster: TestCluster
    )
        -> SystemCommand
    {
        .noticeShardDone(
            user: notice.user,
            generation: notice.generation,
            shard: ShardID(shard),
            epoch: cluster.epoch
        )
    }
}
