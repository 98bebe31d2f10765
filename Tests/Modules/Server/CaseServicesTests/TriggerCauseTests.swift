import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseServices

/// The changes that run triggers, and how they are judged when several have piled up on one case.
@Suite(.short) struct TriggerCauseTests {
    private static let queue = QueueID("default")
    private let run = CaseEvent.triggered(
        TriggerRun(names: ["A"], addressedTo: TriggerCauseTests.queue)
    )
    private let record = CaseRecord(
        id: CaseID(tick: 1, shard: ShardID(0), sequence: 0),
        requester: Requester(identity: UserID("mailto:ann@example.org")),
        queue: TriggerCauseTests.queue,
        team: TeamID("default"),
        at: .zero
    )

    private func reply(_ text: String = "Hello", _ details: String...) -> CaseEvent {
        let mail = Interaction(channel: .email, info: details.map { NamedValue($0, "yes") })
        return .commentAdded(CaseMessage(text: text, interaction: mail), byThirdParty: false)
    }

    private func priority(_ from: String, _ to: String) -> CaseEvent {
        .fieldChanged(name: FieldName.priority, from: from, to: to)
    }

    private func cause(_ changes: [(Role, [CaseEvent])], of record: CaseRecord) -> TriggerCause? {
        let versions = zip(UInt64(2)..., changes).map { number, change in
            CaseVersion(number: number, at: .zero, role: change.0, events: change.1)
        }
        return TriggerCause(versions[...], of: record)
    }

    @Test func noTriggerRunsOnATriggerAnImportAReportOrAnAutomaticReply() {
        let reopened = CaseEvent.statusChanged(
            from: .pending,
            to: .open,
            action: .reply,
            reason: ""
        )
        let restored = CaseEvent.statusChanged(
            from: .deleted,
            to: .open,
            action: .restore,
            reason: ""
        )
        let silent: [(Role, [CaseEvent])] = [
            (.system, [run, priority("normal", "urgent")]),
            (.requester, [reply("Old", "imported"), reopened]),
            (.system, [.deliveryEnded(DeliveryReport(entry: 2, failure: "gone")), reopened]),
            (.intake, [.noteAdded(text: "Out of office", interaction: nil)]),
            (.requester, [reply("Out of office", "automatic")]),
            (.supervisor, [restored]),
        ]
        for change in silent { #expect(cause([change], of: record) == nil, "\(change)") }
        #expect(
            cause([(.requester, [reply(), reopened])], of: record)?.event.kinds == [
                .customerReplied
            ]
        )
        #expect(cause([(.agent, [reply()])], of: record)?.event.kinds == [.agentReplied])
        #expect(
            cause([(.system, [.sla(.answer, isLate: true)])], of: record)?.event.kinds == [.overdue]
        )
        let creation = CaseVersion(number: 1, at: .zero, role: .agent, events: [reply(), reopened])
        #expect(TriggerCause([creation][...], of: record) == nil)
    }

    @Test func aChangeSeesItsOwnValuesAndWhatTriggersHaveDoneSince() throws {
        var now = record
        (now.priority, now.tags) = (.urgent, ["answered", "later"])
        let changes: [(Role, [CaseEvent])] = [
            (.agent, [priority("normal", "high")]),
            (.agent, [priority("high", "urgent"), .tagChanged(tag: "later", added: true)]),
            (.system, [run, .tagChanged(tag: "answered", added: true)]),
        ]
        let first = try #require(cause(changes, of: now))
        #expect(first.event.values.priority == .high && first.event.values.tags == ["answered"])

        var order = TriggerOrder(
            run: TriggerRun(addressedTo: TriggerCauseTests.queue),
            addTags: ["a"],
            priority: .low
        )
        order.removeTags = ["later"]
        first.dropOutdated(from: &order)
        #expect(order.removeTags.isEmpty)
        #expect(order.priority == nil && order.addTags == ["a"], "the agent's later choice stays")
        #expect(order.run.refused.first == RefusedAction(action: "priority", reason: .outdated))
    }

    @Test func aBacklogSendsNoEmailThatTheConversationHasOvertaken() {
        func obstacle(_ changes: [(Role, [CaseEvent])]) -> TriggerRefusal? {
            cause(changes, of: record)?.obstacleToEmail(on: record)
        }
        let asks: (Role, [CaseEvent]) = (.requester, [reply()])
        #expect(obstacle([asks, asks]) == nil)
        let exchange = CaseEvent.fieldChanged(name: FieldName.requester, from: "ann", to: "ben")
        #expect(obstacle([asks, (.agent, [exchange])]) == .outdated)
        #expect(obstacle(Array(repeating: asks, count: 21)) == .outdated)
        #expect(obstacle([asks, (.agent, [reply()])]) == .outdated)
        #expect(obstacle([(.agent, [reply()]), asks]) == .outdated)
        #expect(obstacle([(.requester, [reply("From a list", "automatic-answer")])]) == .sender)
    }

    @Test func aScanAsksOnlyForTheWaitsThatHaveEndedSinceTheLast() {
        let triggers = (UInt32(1)...200).map { hours in
            Trigger(name: "\(hours)", when: .timeInStatus, hours: hours, statuses: [.pending])
        }
        let now = Timestamp.zero + .days(20_000)
        let set = TriggerSet(triggers)
        let ranges = set.stays(endedFrom: now - .seconds(60), through: now, [])
        #expect(ranges.count == 200 && ranges.allSatisfy { $0.through - $0.from == .seconds(61) })
        #expect(
            set.stays(endedFrom: nil, through: now, []).map(\.through) == [now - .seconds(3_600)]
        )
    }
}
