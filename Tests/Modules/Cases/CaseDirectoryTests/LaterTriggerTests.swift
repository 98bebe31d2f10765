import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// Triggers on changes and on time: their checks, and which of them match.
@Suite(.short) struct LaterTriggerTests {
    private typealias Change = (inout Trigger) -> Void

    private var cluster = TestCluster.founded()

    init() {
        var webhook = WebhookRecord(name: "room", url: "https://chat.example", secret: [7])
        webhook.progress = .init(incarnation: 1, positions: [0, 0, 0, 0])
        cluster.must(
            .put(WorkQueue(id: QueueID("billing"), team: TeamID("default"))),
            .put(CustomField(name: "plan")),
            .put(SavedReply(name: "First", text: "Are you there?")),
            .put(SavedReply(name: "Last", text: "Are you still there?")),
            .putUser(.agent("eva")),
            .put(webhook)
        )
    }

    private func trigger(_ name: String = "a", _ when: TriggerWhen, _ change: Change) -> Trigger {
        var trigger = Trigger(name: name, when: when, addTags: ["done"])
        if when == .timeInStatus { trigger.hours = 24 }
        change(&trigger)
        return trigger
    }

    /// Eva's urgent case with a tag and a field.
    private func record(_ status: CaseStatus = .open) -> CaseRecord {
        var record = CaseRecord(
            id: CaseID(tick: 5_000_000, shard: ShardID(0), sequence: 1),
            requester: Requester(
                identity: UserID("mailto:ann@shop.example"),
                email: "ann@shop.example"
            ),
            queue: QueueID("default"),
            team: TeamID("default"),
            at: cluster.now
        )
        (record.status, record.assignee, record.priority) = (status, UserID("eva"), .urgent)
        (record.tags, record.fields) = (["VIP"], [NamedValue("plan", "Pro")])
        return record
    }

    private func names(
        after events: [CaseEvent] = [],
        _ kinds: Set<TriggerWhen> = [],
        saying text: String = ""
    ) -> [String] {
        let values = TriggerValues(record())
        let change = TriggerEvent(
            kinds: kinds,
            events: events,
            text: text,
            values: values,
            at: cluster.now
        )
        return TriggerSet(cluster.state.triggers).candidates(
            for: change,
            of: record(),
            cluster.state
        )
        .matching(company: "Acme").map(\.name)
    }

    private func due(since: Timestamp, ran: [UInt64] = []) -> [Trigger] {
        TriggerSet(cluster.state.triggers)
            .due(record(.pending), since: since, ran: ran, at: cluster.now, cluster.state)
    }

    @Test mutating func aTriggerThatCanNeverActIsRefusedForItsField() {
        let cases: [(String, TriggerWhen, Change)] = [
            ("changes", .updated, { _ in }), ("changes", .rated, { $0.changes = [.status] }),
            ("hours", .timeInStatus, { $0.hours = 0 }),
            ("hours", .timeInStatus, { $0.hours = 8_761 }),
            ("hours", .overdue, { $0.hours = 1 }),
            ("include_due", .rated, { $0.includeDue = true }),
            ("words", .timeInStatus, { $0.words = ["lamp"] }),
            ("header", .customerReplied, { $0.header = "X-Spam" }),
            ("ratings", .created, { $0.ratings = [1] }), ("ratings", .rated, { $0.ratings = [6] }),
            ("statuses", .customerReplied, { $0.statuses = [.pending] }),
            ("statuses", .timeInStatus, { $0.statuses = [.closed] }),
            ("not_statuses", .rated, { $0.notStatuses = [.resolved, .closed, .archived] }),
            ("not_queues", .overdue, { ($0.queues, $0.notQueues) = (["billing"], ["billing"]) }),
            ("not_tags", .overdue, { ($0.tags, $0.notTags) = (["a"], ["a"]) }),
            ("not_priorities", .overdue, { $0.notPriorities = Array(Priority.allCases) }),
            ("assignees", .agentReplied, { $0.assignees = ["none"] }),
            ("assignees", .timeInStatus, { ($0.statuses, $0.assignees) = ([.new], ["eva"]) }),
            ("assignees", .overdue, { $0.assignees = ["zoe"] }),
            ("queues", .overdue, { $0.queues = ["sales"] }),
            ("field_values", .overdue, { $0.fieldValues = [NamedValue("size", "1")] }),
            ("queue", .rated, { $0.queue = "billing" }), ("trash", .overdue, { $0.trash = true }),
            ("no_ai_agent", .customerReplied, { $0.noAIAgent = true }),
            ("remove_tags", .overdue, { $0.removeTags = ["done"] }),
            ("assignee", .overdue, { $0.assignee = "zoe" }), ("note", .overdue, { $0.note = " " }),
            ("webhook", .overdue, { $0.webhook = "crm" }),
            ("saved_reply", .overdue, { $0.savedReply = "Second" }),
        ]
        for (field, when, change) in cases {
            let refusal = cluster.apply(.put(trigger("a", when, change))).refusal
            #expect(
                refusal?.description.hasPrefix("trigger.\(field): ") == true,
                "\(field), \(when)"
            )
        }
    }

    @Test mutating func aTriggerKeepsTheItemsThatItNamesButNotAPerson() throws {
        let user = trigger("a", .overdue) {
            ($0.notQueues, $0.webhook, $0.assignee) = (["billing"], "room", "eva")
            $0.notFieldValues = [NamedValue("plan", "")]
        }
        cluster.must(.put(user))
        let removals: [SystemCommand] = [
            .remove(QueueID("billing")), .remove(.field, "plan"), .remove(.webhook, "room"),
        ]
        for removal in removals {
            #expect(cluster.apply(removal).refusal?.description.contains("trigger a") == true)
        }
        cluster.must(
            .put(WebhookRecord(name: "chat", url: "https://chat.example"), renaming: "room")
        )
        cluster.must(.removeUser(UserID("eva")))
        var saved = try #require(cluster.state.item(Trigger.self, named: "a"))
        #expect(saved.webhook == "chat")
        saved.disabled = true
        cluster.must(.put(saved))
    }

    @Test mutating func aTriggerNotifiesOnlyAWebhookThatTakesItsEvent() {
        var webhook = WebhookRecord(name: "room", url: "https://chat.example")
        webhook.events = ["customer.erased"]
        let notifier = trigger("a", .overdue) { $0.webhook = "room" }
        cluster.must(.put(notifier))
        let narrowed = cluster.apply(.put(webhook)).refusal
        #expect(narrowed?.description.hasPrefix("webhook.events: ") == true)
        cluster.must(.remove(.trigger, "a"), .put(webhook))
        let refusal = cluster.apply(.put(notifier)).refusal
        #expect(refusal?.description.hasPrefix("trigger.webhook: ") == true)
    }

    @Test mutating func eachConditionHoldsWithIsAndFailsWithIsNot() {
        let pairs: [(Change, Change)] = [
            ({ $0.statuses = [.new, .open] }, { $0.notStatuses = [.open] }),
            ({ $0.notStatuses = [.new] }, { $0.statuses = [.new] }),
            ({ $0.queues = ["default"] }, { $0.notQueues = ["default"] }),
            ({ $0.assignees = ["eva"] }, { $0.notAssignees = ["eva"] }),
            ({ $0.notAssignees = ["none"] }, { $0.assignees = ["none"] }),
            ({ $0.priorities = [.urgent] }, { $0.notPriorities = [.urgent] }),
            ({ ($0.tags, $0.notTags) = (["vip", "x"], ["y"]) }, { $0.notTags = ["vip", "x"] }),
            (
                { $0.fieldValues = [NamedValue("plan", "pro")] },
                { $0.notFieldValues = [NamedValue("plan", "Pro")] }
            ),
            (
                { $0.notFieldValues = [NamedValue("plan", "")] },
                { $0.fieldValues = [NamedValue("plan", "")] }
            ),
            ({ $0.notCompanies = ["Other"] }, { $0.notCompanies = ["ACME"] }),
            ({ $0.notRatings = [1] }, { $0.ratings = [1] }),
            ({ $0.words = ["cancel"] }, { $0.words = ["refund"] }),
            ({ $0.from = ["shop.example"] }, { $0.from = ["other.example"] }),
        ]
        for (number, pair) in pairs.enumerated() {
            let holds = trigger("\(number)", .customerReplied, pair.0)
            let fails = trigger("not \(number)", .customerReplied, pair.1)
            cluster.must(.put(holds), .put(fails))
        }
        let text = "I am cancelling."
        #expect(names([.customerReplied], saying: text) == pairs.indices.map { "\($0)" })
        #expect(names([.agentReplied], saying: text).isEmpty)
    }

    @Test mutating func anUpdateRunsOnlyTheTriggersThatNameWhatChanged() {
        let urgent = trigger("urgent", .updated) {
            ($0.changes, $0.priorities) = ([.priority], [.urgent])
        }
        let vip = trigger("vip", .updated) { ($0.changes, $0.tags) = ([.tags], ["vip"]) }
        let other = trigger("any", .updated) { $0.changes = [.tags, .fields] }
        cluster.must(.put(urgent), .put(vip), .put(other))
        let raised = CaseEvent.fieldChanged(name: FieldName.priority, from: "low", to: "urgent")
        let field = CaseEvent.fieldChanged(name: FieldName.custom("plan"), from: "", to: "Pro")
        let tagged = CaseEvent.tagChanged(tag: "VIP", added: true)
        #expect(names(after: [raised]) == ["urgent"])
        #expect(names(after: [tagged]) == ["vip", "any"])
        #expect(names(after: [.tagChanged(tag: "other", added: true)]) == ["any"])
        #expect(names(after: [field]) == ["any"])
        #expect(names(after: [.fieldChanged(name: FieldName.title, from: "a", to: "b")]).isEmpty)

        var values = TriggerValues(record())
        values.undo([raised, field, tagged])
        #expect(values.priority == .low && values.tags.isEmpty && values.fields.isEmpty)
    }

    @Test mutating func aWaitThatEndedBeforeItsTriggerBeganIsLeftOutUnlessIncluded() throws {
        let old = cluster.now
        cluster.advance(.days(2))
        let recent = cluster.now
        var wait = trigger("a", .timeInStatus) { $0.statuses = [.pending] }
        cluster.must(.put(wait))
        #expect(due(since: old).isEmpty && due(since: recent).isEmpty)
        cluster.advance(.seconds(25 * 3_600))
        // Another name and other actions leave the trigger's beginning and ID as they are.
        let id = try #require(due(since: recent).first).id
        (wait.name, wait.addTags) = ("b", ["late"])
        cluster.must(.put(wait, renaming: "a"))
        #expect(due(since: recent).map(\.id) == [id] && due(since: recent, ran: [id]).isEmpty)
        wait.includeDue = true
        cluster.must(.put(wait))
        #expect(due(since: old).map(\.includeDue) == [false])
        (wait.includeDue, wait.disabled) = (false, true)
        cluster.must(.put(wait))
        wait.disabled = false
        cluster.must(.put(wait))
        #expect(due(since: old).isEmpty && due(since: recent).isEmpty)
    }

    @Test mutating func waitsThatEndTogetherSendOnlyTheLongestOnesEmail() {
        let first = trigger("first", .timeInStatus) { $0.savedReply = "First" }
        let last = trigger("last", .timeInStatus) { ($0.hours, $0.savedReply) = (120, "Last") }
        cluster.must(.put(first), .put(last))
        var waiting = record(.pending)
        cluster.advance(.days(6))
        let both = due(since: waiting.createdAt)
        func email(_ due: [Trigger], after ran: [Trigger] = []) -> String? {
            TriggerActions(due: due, of: waiting, ran: ran, cluster.state).email?.name
        }
        let (short, long) = (Array(both.prefix(1)), Array(both.dropFirst()))
        #expect(email(both) == "Last" && email(short) == "First")
        #expect(email(long, after: short) == "Last" && email(short, after: long) == nil)
        waiting.pendingReason = .external(party: "The carrier", reason: "")
        #expect(email(both) == nil)
    }
}
